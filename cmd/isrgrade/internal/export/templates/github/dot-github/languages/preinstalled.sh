#!/usr/bin/env bash
# Usage: preinstalled.sh FOLDER
# Prints the folders in which a runner of GitHub has the versions of versions.txt, although they are not on its PATH.
# FOLDER gets the usual names of commands that have their version in their name.
set -euo pipefail
links=${1:?usage: preinstalled.sh FOLDER}
arch=${RUNNER_ARCH:-X64}

version_of() { awk -v name="$1" '$1 == name { print $2 }' "$(dirname "$0")/versions.txt"; }

for tool in Python:Python Node.js:node Go:go; do
  for folder in "${RUNNER_TOOL_CACHE:-/opt/hostedtoolcache}/${tool#*:}/$(version_of "${tool%:*}")".*/"${arch,,}/bin"; do
    [ ! -d "$folder" ] || echo "$folder"
  done
done

java=$(version_of Java)
java_home=JAVA_HOME_${java%%.*}_$arch
[ -z "${!java_home:-}" ] || echo "${!java_home}/bin"

if gcc=$(command -v "gcc-$(version_of GCC)") && gxx=$(command -v "g++-$(version_of GCC)"); then
  mkdir -p "$links"
  ln -sf "$gcc" "$links/gcc"
  ln -sf "$gcc" "$links/cc"
  ln -sf "$gxx" "$links/g++"
  ln -sf "$gxx" "$links/c++"
  echo "$links"
fi
