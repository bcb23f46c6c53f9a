#!/bin/sh
# What `meson setup` makes of raftsim: as a subproject, for a distribution, and
# where programs are missing.
# usage: configure.sh MESON CC [OPTION...]
set -eu
meson=$1
shift
CC=$*
export CC
source=$(cd "$(dirname "$0")/../.." && pwd)

fail() {
    printf 'configure: %s\n' "$*" >&2
    exit 1
}

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# setup FOLDER [OPTION...]: in $scratch, with what it says in FOLDER/log.
setup() {
    folder=$scratch/$1
    shift
    mkdir -p "$folder"
    "$meson" setup "$folder" "$@" >"$folder/log" 2>&1 ||
        { cat "$folder/log"; fail "meson setup $*"; }
}

# targets FOLDER TYPE: how many there are of "executable", "shared library" ...
targets() {
    "$meson" introspect --targets "$scratch/$1" | grep -o "\"type\": \"$2\"" |
        wc -l
}

# flags FOLDER FILE: what a source file is compiled with.
flags() {
    grep -o "\"command\": \"[^\"]*$2'*\"" \
        "$scratch/$1/compile_commands.json" || fail "$2 is not compiled in $1"
}

# --- a project of somebody else -----------------------------------------------

mkdir -p "$scratch/theirs/subprojects"
ln -s "$source" "$scratch/theirs/subprojects/raftsim"
cp "$source"/tests/nodes/*.[ch] "$scratch/theirs"
cat >"$scratch/theirs/meson.build" <<'END'
project('theirs', 'c', default_options: 'c_std=c11')
simulator = dependency('raftsim', fallback: 'raftsim')
executable('embed', 'embed.c', 'tick_node.c', 'tick_raft.c',
  dependencies: simulator)
test('server', executable('server', 'server.c',
  dependencies: dependency('raftsim-raft')))
END
CFLAGS='-O0 -DNDEBUG' setup within "$scratch/theirs" --buildtype=plain \
    --force-fallback-for=raftsim,raftsim-raft
[ "$("$meson" introspect --tests "$scratch/within" | grep -o '"cmd"' |
    wc -l)" = 1 ] || fail "a subproject brings its tests"
[ "$(targets within executable)" = 2 ] || fail "a subproject brings programs"
"$meson" compile -C "$scratch/within" server >"$scratch/log" 2>&1 ||
    { cat "$scratch/log"; fail "a server with a subproject"; }
[ "$("$scratch/within/server")" = hello ] || fail "the server says another thing"
case $(flags within raft/raft.c) in
*-O3* | *-flto*) fail "CFLAGS=-O0 is not respected" ;;
esac

# compile FOLDER FILE [PROGRAM]: as the build would, with PROGRAM before the compiler.
compile() {
    python3 - "$scratch/$1" "$2" "${3-}" <<'END'
import json, re, subprocess, sys
folder, file, program = sys.argv[1:]
rows = json.load(open(folder + "/compile_commands.json"))
command = next(row["command"] for row in rows if row["file"].endswith(file))
command = re.sub(r"^\S*ccache ", "", command)
command = re.sub(r"-MF \S+ -o \S+", "-MF one.d -o one.o", command)
subprocess.run(f"{program} {command}", shell=True, cwd=folder, check=True)
END
}

compile within sim/engine/queue/event_queue.c
nm "$scratch/within/one.o" | grep -q __assert_fail ||
    fail "CFLAGS=-DNDEBUG turns the assertions off"

# With some options, ccache stores each object and never finds it again.
if command -v ccache >/dev/null; then
    (
        export CCACHE_DIR="$scratch/ccache" CCACHE_DEPEND=1
        compile within sim/engine/queue/event_queue.c ccache
        compile within sim/engine/queue/event_queue.c ccache
        ccache --print-stats | grep -q '^direct_cache_hit.1$'
    ) || fail "ccache does not know a source that it has just compiled"
fi

# --- a distribution -----------------------------------------------------------

# There is cJSON, and neither Criterion nor patch.
mkdir "$scratch/pc"
cp "$(pkg-config --variable=pcfiledir libcjson)/libcjson.pc" "$scratch/pc"
mkdir "$scratch/bin"
(
    IFS=:
    for folder in $PATH; do
        ln -s "$folder"/* "$scratch/bin" 2>/dev/null || true # the first counts
    done
)
rm -f "$scratch/bin/patch"
PATH=$scratch/bin CFLAGS='-g -O2' PKG_CONFIG_LIBDIR=$scratch/pc \
    setup plain "$source" --buildtype=plain -Ddefault_library=static
grep -q 'Test suites *: no: Criterion is missing' "$scratch/plain/log" ||
    fail "the summary does not say that Criterion is missing"
grep -q 'Mutants *: no: the program patch is missing' "$scratch/plain/log" ||
    fail "the summary does not say that patch is missing"
grep -q 'Lines of machine code *: no: libdw is missing' "$scratch/plain/log" ||
    fail "the summary does not say that libdw is missing"
grep -q 'Server raftkv *: no: libuv or SQLite is missing' "$scratch/plain/log" ||
    fail "the summary does not say what raftkv needs"
grep -q 'Adapter for libraft *: no: libraft is missing; install 0\.15 or 0\.22 (package' \
    "$scratch/plain/log" ||
    fail "the summary does not say that libraft is missing"
[ "$(targets plain 'shared library')" = 0 ] ||
    fail "default_library=static has shared libraries"
if grep -q 'C compiler.*(gcc' "$scratch/plain/log"; then
    case $(flags plain sim/checks/safety/checker.c) in
    *-O2*-O3*-flto*) ;;
    *) fail "buildtype=plain does not optimize the hot code" ;;
    esac
fi

# A libraft that is not supported is called so.
printf 'Name: raft\nDescription: x\nVersion: 0.99\n' >"$scratch/pc/raft.pc"
PKG_CONFIG_LIBDIR=$scratch/pc setup newer "$source" -Dtests=disabled \
    -Dmutants=disabled -Db_sanitize=undefined
! grep -q '^build tests/' "$scratch/newer/build.ninja" ||
    fail "-Dtests=disabled builds programs for the tests"
grep -q 'Native kit *: no: it needs Linux on x86-64, and no sanitizer' \
    "$scratch/newer/log" ||
    fail "the summary does not say why the native kit is left out"
grep -q 'Adapter for libraft *: no: libraft 0\.99 is not supported; install' \
    "$scratch/newer/log" ||
    fail "the summary does not say that libraft 0.99 is not supported"

# --- a compiler that is too old -----------------------------------------------

CC='gcc -U__GNUC__ -D__GNUC__=15' "$meson" setup "$scratch/older" "$source" \
    >"$scratch/log" 2>&1 && fail "GCC 15 is accepted"
grep -q 'raftsim needs GCC 16 or later, and this is GCC 15' "$scratch/log" ||
    fail "the error does not say that GCC 15 is too old"

echo "a subproject is two libraries, a plain build is fast, missing parts are named"
