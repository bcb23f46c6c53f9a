#!/bin/sh
# After an installation, removes all from the kits' own folders that this tree does not
# have. Go compiles every file of a folder, so a file of an earlier release would break
# its kit. The user's adapters lie beside these folders, and stay.
#
# usage: prune_kits.sh NODEDIR   (an absolute path, below $DESTDIR if that is set)
set -eu
sources=$(cd "$(dirname "$0")/../nodes" && pwd)
cd "${DESTDIR-}$1"
for kit in go python/raftsim; do
    # find does not follow a link that the user has made, perhaps into a checkout.
    [ ! -e $kit ] || find $kit -depth -exec sh -c '
        for path; do
            [ -e "$0/$path" ] || rm -d "$path" || exit
        done' "$sources" {} +
done
