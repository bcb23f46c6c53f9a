#!/bin/sh
# Programs written for a released version still compile, link and run: each
# released header is included alone and must declare what it declared then
# (tests/released/*.def), and one program uses all of them, in C and in C++.
#
# usage: PKG_CONFIG_PATH=... LD_LIBRARY_PATH=... released.sh CC [OPTION...]
# There raftsim.pc and the library are, in the build folder or installed.
set -eu
includes=$(pkg-config --cflags raftsim)
libraries=$(pkg-config --libs raftsim)
soversion=0 # of the release that was recorded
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

# One file a header, whose path a record begins with, and one of them all.
mkdir "$scratch/each" "$scratch/all"
for record in "$source"/released/*.def; do
    name=$(basename "$record" .def)
    header=$(sed -n '1s|/\* \(.*\) \*/|\1|p' "$record")
    printf '#include "%s"\n#include "check.h"\n#include "%s.def"\n' \
        "$header" "$name" | tee "$scratch/each/$name.c" >>"$scratch/all/all.c"
done
cat >"$scratch/some.json" <<'END'
{"description": "The leader dies.", "duration": "3s",
 "faults": [{"at": "1s", "crash": "leader", "for": "500ms"}],
 "expect": {"elections_at_least": 2, "commits_at_least": 50}}
END

# build FILES COMPILER...: a program of files of $scratch and user.c, which is
# run. Warnings are errors, because a user may compile with -Werror.
build() {
    files=$1
    shift
    mkdir "$scratch/program"
    cd "$scratch/program"
    with "$includes" "$@" -Wall -Wextra -Wpedantic -Werror -I "$source/released" \
        -c "$scratch/$files"/*.c "$source/released/user.c" || fail "$* -c"
    with "$libraries" "$@" -x none ./*.o "$scratch/node/"*.o -o user || fail "$*"
    ./user "$scratch/some.json" 5 || fail "$*: the program fails"
    readelf -d user >"$scratch/needs"
    cd "$scratch"
    rm -r "$scratch/program"
}

mkdir "$scratch/node"
(
    cd "$scratch/node"
    with "$includes" "$@" -c "$source"/nodes/tick_*.c
) || fail "an adapter"
hash=$(build each "$@")

# What was compiled then still works if everything is where it was: always for
# adapters, and for programs unless the library has got another name since.
with "$includes" "$@" -DLAYOUT=1 -I "$source/released" \
    -fsyntax-only "$scratch/each/node.c" ||
    fail "adapters compiled for the release would break: see sim/node.h"
if grep -q "libraftsim\.so\.$soversion\]" "$scratch/needs"; then
    with "$includes" "$@" -DLAYOUT=1 -I "$source/released" \
        -fsyntax-only "$scratch/all/all.c" ||
        fail "compiled programs would break: see sim_soversion in sim/meson.build"
fi

for cxx in c++ clang++; do
    command -v $cxx >/dev/null || continue
    for standard in 11 20; do
        [ "$(build all $cxx -x c++ -std=c++$standard)" = "$hash" ] ||
            fail "$cxx -std=c++$standard"
    done
done
echo "programs for released headers compile, link and run"
