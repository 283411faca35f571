#!/usr/bin/env bash
# Installs what the students' languages need. Remove the languages that your class does not use.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive
apt-get update

add() { apt-get install -y --no-install-recommends "$@"; }

# newest prints the package with the highest version among those whose names match.
newest() { apt-cache search --names-only "$1" | cut -d ' ' -f 1 | sort -V | tail -n 1; }

add python3 nodejs gcc g++ make cmake rustc

# The defaults of Ubuntu 22.04, JDK 11 and Go 1.18, reject much of what students write today.
jdk=$(newest '^openjdk-(17|21|25)-jdk-headless$')
add "${jdk:-default-jdk-headless}"

go=$(newest '^golang-1\.[0-9]+-go$')
add "${go:-golang-go}"
if [ -n "$go" ]; then
	version=${go#golang-}
	ln -sf "/usr/lib/go-${version%-go}/bin/go" /usr/local/bin/go
fi

# The build's log then shows which languages work.
chmod +x /autograder/source/isrgrade
/autograder/source/isrgrade doctor
