#!/usr/bin/env bash
# Installs the students' languages from conda-forge, in the versions of languages/versions.txt.
set -euo pipefail

# Remove what your class does not use. GCC is for C and C++, and Node.js is for JavaScript and TypeScript.
languages=(Python Node.js Java GCC CMake Go Rust)

export DEBIAN_FRONTEND=noninteractive
apt-get update
apt-get install -y --no-install-recommends ca-certificates curl

# isrgrade autograde looks into this folder first. Gradescope's own scripts keep the image's Python.
bash /autograder/source/languages/install.sh LANGUAGES_FOLDER "${languages[@]}"

# The build's log then shows which languages work.
chmod +x /autograder/source/isrgrade
PATH=LANGUAGES_FOLDER/bin:$PATH /autograder/source/isrgrade doctor
