#!/usr/bin/env bash
# Usage: missing.sh [FOLDER]
# Prints each name of versions.txt that PATH does not have in the listed version. With FOLDER, it prints only those that
# the files in that folder need. It prints tsx if PATH has the listed Node.js, but lacks that tool for TypeScript.
set -euo pipefail
folder=${1:-}

# is_needed NAME reports whether FOLDER has a file for it, outside hidden folders. Without FOLDER, all are needed.
is_needed() {
  local files
  [ -n "$folder" ] || return 0
  case $1 in
    Python) files='\.py' ;;
    Node.js) files='\.[cm]?[jt]s' ;;
    tsx) files='\.[cm]?ts' ;;
    Java) files='\.(java|jar|class)' ;;
    GCC) files='\.(c|cc|cpp|cxx)' ;;
    CMake) files='/CMakeLists\.txt' ;;
    Go) files='\.go' ;;
    Rust) files='\.rs' ;;
    *) return 1 ;;
  esac
  [ -n "$(find "$folder" -mindepth 1 -name '.*' -prune -o -regextype egrep -iregex ".*$files" -print -quit)" ]
}

# is_installed VERSION COMMAND... reports whether all commands exist, and the first has that version.
is_installed() {
  local version=$1 flag=--version command answer
  shift
  for command; do
    command -v "$command" >/dev/null || return 1
  done
  [ "$1" != go ] || flag=version
  # A version manager would obey the files of the current folder, which may be a student's.
  answer=$(cd / && "$1" "$flag" 2>/dev/null </dev/null) || return 1
  [[ $answer =~ (^v|\ |go)([0-9]+(\.[0-9]+)*) && ${BASH_REMATCH[2]}. == "$version".* ]]
}

while IFS=$' \t\r' read -ra row; do
  [[ ${row[0]:-#} != \#* ]] || continue
  is_needed "${row[0]}" || continue
  if ! is_installed "${row[@]:1}"; then
    echo "${row[0]}"
  elif [ "${row[0]}" = Node.js ] && is_needed tsx && ! command -v tsx >/dev/null; then
    echo tsx
  fi
done <"$(dirname "$0")/versions.txt"
