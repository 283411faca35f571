#!/usr/bin/env bash
# Usage: install.sh FOLDER [NAME...]
# Installs the named languages and tools of versions.txt from conda-forge, with their commands in FOLDER/bin. FOLDER
# must be a new folder with an absolute path. If a listed version cannot be installed, the script fails.
# shellcheck disable=SC2030,SC2031 # The PATH of install_go is meant to stay in its subshell.
set -euo pipefail
umask 022 # Programs may run as another user.
here=$(dirname "$0")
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

# create FOLDER PACKAGE... makes a conda environment.
create() {
  "$micromamba" create --yes --quiet --root-prefix "$scratch/conda" --override-channels --channel conda-forge \
    --prefix "$@" </dev/null || fail "cannot install ${*:2} from conda-forge"
}

# conda-forge can lag behind Go's releases, but any recent Go can fetch another release and verify it.
install_go() (
  create "$scratch/go" go-nocgo
  mkdir "$scratch/module"
  cd "$scratch/module"
  unset GOROOT
  export PATH=$scratch/go/bin:$PATH GOPATH=$scratch/gopath GOMODCACHE=$scratch/modules GOCACHE=$scratch/cache
  export GOTOOLCHAIN=auto GOFLAGS=-modcacherw
  echo 'module setup' >go.mod
  go get "go@$1" || fail "cannot fetch Go $1"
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
packages=()
go=
tsx=
for name; do
  version=$(version_of "$name")
  case $name in
    Python) packages+=("python=$version") ;;
    Node.js) packages+=("nodejs=$version") tsx=tsx ;;
    Java) packages+=("openjdk=$version") ;;
    GCC) packages+=("gcc=$version" "gxx=$version" make) ;;
    CMake) packages+=("cmake=$version" ninja make) ;;
    Go) go=$version ;;
    Rust) packages+=("rust=$version" "gcc=$(version_of GCC)") ;; # Rust links with the C compiler.
    Maven) packages+=("maven=$version" "openjdk=$(version_of Java)") ;;
    *) fail "$name is not a name in $here/versions.txt" ;;
  esac
done

scratch=$(mktemp -d)
trap 'chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
if ! micromamba=$(command -v micromamba); then
  micromamba=$scratch/micromamba
  download_micromamba
fi
echo "Installing $* in $folder"
[ "${#packages[@]}" -eq 0 ] || create "$folder" "${packages[@]}"
[ -z "$tsx" ] || install_tsx
[ -z "$go" ] || install_go "$go"

missing=$(PATH=$folder/bin:$PATH bash "$here/missing.sh")
for name; do
  ! grep -qxF "$name" <<<"$missing" || fail "$name $(version_of "$name") does not start"
done
