#!/bin/sh
# Makes a folder that stands in for a checkout of a library, from Debian's packages.
#
#     checkout.sh libraft|etcd FOLDER
set -eu

# The package has no sources, so a build gets the library's code by CFLAGS=-lraft.
make_libraft() {
    mkdir include src
    echo "AC_INIT([raft], [$(pkg-config --modversion raft)])" >configure.ac
    cp "$(pkg-config --variable=includedir raft)/raft.h" include
    echo '#include "../include/raft.h"' >src/raft.c
    echo '#error This back end needs libuv.' >src/uv.c
}

# The module has the library in raft/, and all that it imports in modules/.
make_etcd() {
    sources=/usr/share/gocode/src
    mkdir raft
    for part in "$sources"/go.etcd.io/etcd/raft/*; do
        case $part in
        */v3 | */go.mod) ;;
        *) cp -RL "$part" raft ;;
        esac
    done
    # From 3.5 on, the library's import path has a version.
    find raft -name '*.go' -exec sed -i 's|etcd/raft/v3|etcd/raft|' {} +

    printf 'module go.etcd.io/etcd\ngo 1.19\n' >go.mod
    for module in github.com/gogo/protobuf github.com/golang/protobuf \
        google.golang.org/protobuf; do
        [ -d "$sources/$module" ] || continue
        mkdir -p "modules/$module"
        cp -RL "$sources/$module/." "modules/$module"
        { echo "module $module" && sed -n '/^go /p' "$sources/$module/go.mod"; } \
            >"modules/$module/go.mod"
        echo "require $module v1.0.0" >>go.mod
        echo "replace $module => ./modules/$module" >>go.mod
    done
    GOPROXY=off go list -mod=mod ./raft >/dev/null # A module may ask for a newer Go.
}

mkdir "$2"
cd "$2"
"make_$1"
