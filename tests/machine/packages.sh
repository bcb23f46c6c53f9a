#!/bin/sh
# Builds the Debian packages, unpacks them into an empty folder, and uses only what
# is there: the command, and an adapter built against the headers. With lintian, if it
# is installed. tests/machine/bare.sh installs them in a system that has nothing else.
#
# usage: packages.sh [DIRECTORY]    packages that are built already
set -eu
source=$(cd "$(dirname "$0")/../.." && pwd)

fail() {
    printf 'packages: %s\n' "$*" >&2
    exit 1
}

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
packages=${1:-$scratch/packages}
[ $# = 1 ] || "$source/tools/debian/build" "$packages"
for package in "$packages"/*.deb; do
    dpkg -x "$package" "$scratch/root"
done

names=$(for package in "$packages"/*.deb; do
    dpkg-deb -f "$package" Package
done | xargs)
[ "$names" = "libraftsim-dev libraftsim-raft-dev libraftsim-raft0 libraftsim1 raftkv raftsim" ] ||
    fail "other packages than expected: $names"
# Who installs the command gets no development files.
for field in Depends Recommends; do
    dpkg-deb -f "$packages"/raftsim_*.deb $field
done | grep -e -dev && fail "the command needs development files"

if command -v lintian >/dev/null; then
    # The maintainer is whoever builds them, and may have no address.
    of_maintainer=bogus-mail-host,bogus-mail-host-in-debian-changelog,root-in-contact
    lintian --allow-root --fail-on error,warning --suppress-tags "$of_maintainer" \
        "$packages"/*.deb ||
        fail "lintian is not content"
fi

export PATH="$scratch/root/usr/bin:$PATH"
version=$(sed -n "s/^  version: '\(.*\)',/\1/p" "$source/meson.build")
raftsim --version | grep -q "$version" || fail "raftsim --version: $(raftsim --version)"

"$source/tests/machine/use.sh"
[ -s "$scratch/root/usr/share/raftsim/playground.html" ] || fail "no playground"
"$source/tests/docs/check_links.py" "$scratch/root/usr/share/raftsim"
released=$(awk '{ for (i = 2; i <= NF; i++) if ($i ~ /[.]json$/) print $1 "/" $i }' \
    "$source"/tests/released/record/pages.txt)
for file in $released; do
    [ -f "$scratch/root/usr/share/doc/raftsim/guide/$file" ] || fail "$file is gone"
done
cc -shared -fPIC "-I$scratch/root/usr/include/raftsim" "$source"/tests/nodes/tick_*.c \
    -o "$scratch/mine.so"
raftsim run leader-crash --quiet --node "$scratch/mine.so"

echo "built, unpacked and used: $names"
