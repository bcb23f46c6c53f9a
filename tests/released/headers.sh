#!/bin/sh
# Programs written for the last release still compile, link and run: each of its
# headers is included alone and must declare what it declared then (record/), and one
# program uses all of them, in C and in C++.
#
# usage: PKG_CONFIG_PATH=... LD_LIBRARY_PATH=... headers.sh CC [OPTION...]
# The paths lead to the libraries and their .pc files, in the build folder or installed.
set -eu
includes=$(pkg-config --cflags raftsim raftsim-raft)
libraries=$(pkg-config --libs raftsim raftsim-raft)
soversion=0 # That of both libraries in the recorded release.
source=$(cd "$(dirname "$0")/.." && pwd)

fail() {
    printf 'released: %s\n' "$*" >&2
    exit 1
}

# with FLAGS COMMAND...: pkg-config quotes its flags for a shell.
with() {
    flags=$1
    shift
    eval "\"\$@\" $flags"
}

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# Each header gets a file with its record, and each library a file with
# all its headers. Only a build with the native kit has raftsim/native.h, and
# tests/machine/install.sh sees that it does.
mkdir "$scratch/each" "$scratch/all"
echo '#include <raftsim/native.h>' >"$scratch/native.c"
has_native=yes
with "$includes" "$@" -E "$scratch/native.c" >/dev/null 2>&1 || has_native=
for record in $(cd "$source/released/record" && find . -name '*.def' | sort); do
    path=${record#./}
    header=${path%.def}.h
    [ "$header" != raftsim/native.h ] || [ -n "$has_native" ] || continue
    printf '#include "%s"\n#include "check.h"\n#include "%s"\n' "$header" "record/$path" |
        tee -a "$scratch/each/$(echo "${path%.def}" | tr / -).c" \
            >>"$scratch/all/${path%%/*}.c"
done
cat >"$scratch/some.json" <<'END'
{"description": "The leader dies.", "duration": "3s",
 "faults": [{"at": "1s", "crash": "leader", "for": "500ms"}],
 "expect": {"elections_at_least": 2, "commits_at_least": 50}}
END

# build FILES COMPILER...: a program of files of $scratch and embed.c, which is
# run. Warnings are errors, because a user may compile with -Werror.
build() {
    files=$1
    shift
    mkdir "$scratch/program"
    cd "$scratch/program"
    with "$includes" "$@" -Wall -Wextra -Wpedantic -Werror -I "$source/released" \
        -c "$scratch/$files"/*.c "$source/nodes/embed.c" || fail "$* -c"
    with "$libraries" "$@" -x none ./*.o "$scratch/node/"*.o -pthread -o user || fail "$*"
    ./user "$scratch/some.json" 5 || fail "$*: the program fails"
    readelf -d user >"$scratch/needs"
    cd "$scratch"
    rm -r "$scratch/program"
}

mkdir "$scratch/node"
(
    cd "$scratch/node"
    # The functions of sim/library.h need what its macro defines.
    cat >library.c <<'END'
#define raftsim_node_type unused_node_type
#include "sim/library.h"
static const struct sim_library library = {.name = "unused"};
SIM_EXPORT_LIBRARY(library);
END
    with "$includes" "$@" -c "$source"/nodes/tick_*.c library.c
) || fail "an adapter"
hash=$(build each "$@")

# What was compiled then still works if everything is where it was: always for
# adapters, and for programs unless the library has got another name since.
with "$includes" "$@" -DLAYOUT=1 -I "$source/released" \
    -fsyntax-only "$scratch/each/sim-node.c" ||
    fail "adapters compiled for the release would break: see sim/node.h"
for library in sim:raftsim raft:raftsim_raft; do
    folder=${library%:*}
    grep -q "lib${library#*:}\.so\.$soversion\]" "$scratch/needs" || continue
    with "$includes" "$@" -DLAYOUT=1 -I "$source/released" \
        -fsyntax-only "$scratch/all/$folder.c" ||
        fail "compiled programs would break: see ${folder}_soversion in $folder/meson.build"
done

for cxx in c++ clang++; do
    command -v $cxx >/dev/null || continue
    for standard in 11 2b; do
        [ "$(build all $cxx -x c++ -std=c++$standard)" = "$hash" ] ||
            fail "$cxx -std=c++$standard"
    done
done
echo "programs for released headers compile, link and run"
