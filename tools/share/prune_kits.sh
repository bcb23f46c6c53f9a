#!/bin/sh
# After an installation, removes all from the kits' own folders that this tree does not
# have. Go compiles every file of a folder, so a file of an earlier release would break
# its kit. The user's adapters and scenarios lie beside these folders, and stay.
#
# usage: prune_kits.sh LIB SHARE
# These are raftsim's own folders, such as /usr/lib/raftsim, below $DESTDIR if that is set.
set -eu
sources=$(cd "$(dirname "$0")/../nodes" && pwd)

# find does not follow a link that the user has made, perhaps into a checkout.
prune() { # FOLDER KIT
    [ -e "${DESTDIR-}$1/$2" ] || return 0
    (cd "${DESTDIR-}$1" && find "$2" -depth -exec sh -c '
        for path; do
            [ -e "$0/$path" ] || rm -d "$path" || exit
        done' "$sources" {} +)
}

prune "$1" go
prune "$1" python/raftsim
prune "$2/tools/nodes" go
prune "$2/tools/nodes" etcd
