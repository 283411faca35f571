#!/usr/bin/env bash
# Usage: install.sh FOLDER [NAME...]
# Installs the named languages and tools of versions.txt from conda-forge, with their commands in FOLDER/bin. FOLDER
# must be a new folder with an absolute path. If a listed version cannot be installed, the script fails.
# A language whose line has been removed from the list is left out. The name tsx installs that tool without Node.js.
# shellcheck disable=SC2030,SC2031 # The PATH of install_go is meant to stay in its subshell.
set -euo pipefail
umask 022 # Programs may run as another user.
here=$(cd "$(dirname "$0")" && pwd)
folder=${1:?usage: install.sh FOLDER [NAME...]}
shift
[ $# -gt 0 ] || exit 0

fail() {
  echo "install.sh: $*" >&2
  exit 1
}

version_of() { awk -v name="$1" '$1 == name { print $2 }' "$here/versions.txt"; }

download_micromamba() {
  local platform checksum
  case "$(uname -sm)" in
    'Linux x86_64') platform=64 checksum=366cd9cd8be14df1ab8ed50352a82111082a36686b2d389fdb79a92c3fafb3e3 ;;
    'Linux aarch64') platform=aarch64 checksum=9f93b974adcb4d166996af969b6cd371287d1a3e52733704727884d9b74cb7a7 ;;
    *) fail "install micromamba, and put it on PATH" ;;
  esac
  curl --fail --silent --show-error --location --retry 3 --output "$micromamba" \
    "https://github.com/mamba-org/micromamba-releases/releases/download/2.9.0-0/micromamba-linux-$platform"
  echo "$checksum  $micromamba" | sha256sum --check --status || fail "the download of micromamba has a wrong checksum"
  chmod +x "$micromamba"
}

# advise NAME says how to go on if a listed version cannot be had.
advise() {
  local line
  line=$(awk -v name="$1" '$1 == name { print NR }' "$here/versions.txt")
  [ -z "$line" ] || echo "install.sh: to go on without $1 $(version_of "$1"), remove line $line of" \
    "${here##*/}/versions.txt, or write another version there" >&2
}

# conda FOLDER ARGUMENT... makes a conda environment. It writes to a log, since --quiet would hide the errors too.
conda() {
  "$micromamba" create --yes --root-prefix "$scratch/conda" --override-channels --channel conda-forge \
    --prefix "$@" </dev/null >"$scratch/log" 2>&1
}

show_log() { echo "$(<"$scratch/log")" >&2; }

# Other errors, such as those of the network, are no reason to change a version.
is_unsolvable() { grep -qi 'could not solve' "$scratch/log"; }

# need NAME PACKAGE... adds the packages of a language to the lists, unless they are there.
need() {
  local package
  for package in "${@:2}"; do
    [[ " ${packages[*]-} " == *" ${package%=} "* ]] || packages+=("${package%=}") owners+=("$1")
  done
}

# install_packages installs all packages at once. If they cannot be solved, it tries each alone to name the cause.
install_packages() {
  local i is_named='' error
  conda "$folder" "${packages[@]}" && return
  error=$(<"$scratch/log")
  is_unsolvable && for i in "${!packages[@]}"; do
    if ! conda "$scratch/trial" --dry-run "${packages[i]}" && is_unsolvable; then
      show_log
      echo "install.sh: cannot install ${packages[i]} from conda-forge" >&2
      advise "${owners[i]}"
      is_named=yes
    fi
  done
  [ -z "$is_named" ] || exit 1
  echo "$error" >&2
  fail "cannot install ${packages[*]} from conda-forge"
}

# conda-forge can lag behind Go's releases, but any recent Go can fetch another release and verify it.
install_go() (
  if ! conda "$scratch/go" go-nocgo; then
    show_log
    fail "cannot install Go from conda-forge"
  fi
  mkdir "$scratch/module"
  cd "$scratch/module"
  unset GOROOT
  export PATH=$scratch/go/bin:$PATH GOPATH=$scratch/gopath GOMODCACHE=$scratch/modules GOCACHE=$scratch/cache
  export GOTOOLCHAIN=auto GOFLAGS=-modcacherw
  echo 'module setup' >go.mod
  if ! go get "go@$1"; then
    echo "install.sh: cannot fetch Go $1" >&2
    advise Go
    exit 1
  fi
  release=go$(awk '$1 == "go" { print $2 }' go.mod)
  goroot=$(GOTOOLCHAIN=$release go env GOROOT)
  mkdir -p "$folder/bin"
  cp -RL "$goroot" "$folder/go"
  ln -s ../go/bin/go ../go/bin/gofmt "$folder/bin"
)

# tsx is for the TypeScript that Node.js cannot run itself.
install_tsx() {
  # npm is to trust the certificates of the system, as the other downloads do.
  NODE_EXTRA_CA_CERTS=${NODE_EXTRA_CA_CERTS:-/etc/ssl/certs/ca-certificates.crt} PATH=$folder/bin:$PATH \
    npm install --global --prefix "$folder" --cache "$scratch/npm" --loglevel error tsx || fail "cannot install tsx"
}

[[ $folder == /* && ! -e $folder ]] || fail "$folder must be an absolute path that does not exist yet"
names=()
packages=()
owners=() # the name in versions.txt for each of the packages
go=
tsx=
for name; do
  version=$(version_of "$name")
  case $name:$version in
    tsx:) tsx=tsx ;;
    Python: | Node.js: | Java: | GCC: | CMake: | Go: | Rust: | Maven:)
      echo "Leaving out $name, which has no line in versions.txt"
      continue
      ;;
    Python:*) need Python "python=$version" ;;
    Node.js:*) need Node.js "nodejs=$version" && tsx=tsx ;;
    Java:*) need Java "openjdk=$version" ;;
    GCC:*) need GCC "gcc=$version" "gxx=$version" make ;;
    CMake:*) need CMake "cmake=$version" ninja make ;;
    Go:*) go=$version ;;
    Rust:*) need Rust "rust=$version" && need GCC "gcc=$(version_of GCC)" ;; # Rust links with the C compiler.
    Maven:*) need Maven "maven=$version" && need Java "openjdk=$(version_of Java)" ;;
    *) fail "$name is not a name in $here/versions.txt" ;;
  esac
  names+=("$name")
done
[ "${#names[@]}" -gt 0 ] || exit 0
set -- "${names[@]}"

scratch=$(mktemp -d)
trap 'chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
if [ "$*" != tsx ] && ! micromamba=$(command -v micromamba); then
  micromamba=$scratch/micromamba
  download_micromamba
fi
echo "Installing $* in $folder"
[ "${#packages[@]}" -eq 0 ] || install_packages
[ -z "$tsx" ] || install_tsx
[ -z "$go" ] || install_go "$go"

missing=$(PATH=$folder/bin:$PATH bash "$here/missing.sh")
for name; do
  ! grep -qxF "$name" <<<"$missing" || fail "$name $(version_of "$name") does not start"
done
