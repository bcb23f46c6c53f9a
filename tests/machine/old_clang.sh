#!/bin/sh
# A machine whose older clang can do everything still lacks each package of clang 22.
set -eu
cd "$(dirname "$0")/../.."
# shellcheck source=tools/setup.sh
. tools/setup.sh

old=$(mktemp -d)
trap 'rm -r "$old"' EXIT
for program in clang clang-format clang-tidy ld.lld llvm-profdata; do
    printf '#!/bin/sh\necho version 14.0.6\n' >"$old/$program"
    chmod +x "$old/$program"
done
PATH=$old:$PATH

checked=0
for purpose in $(purposes); do
    for package in $(packages_of "$purpose" | tr ' ' '\n' | grep -e -22); do
        missing_of "$purpose" | grep -x "$package" ||
            fail "clang 14 is taken for $package of [$purpose]"
        checked=$((checked + 1))
    done
done
[ "$checked" -gt 0 ] || fail "the list has no package of clang 22"
