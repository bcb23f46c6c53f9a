#!/bin/sh
# What is installed is enough: outside of this tree, and without raft/, an adapter
# is built by one line, and a program that runs scenarios by another.
# usage: install.sh MESON BUILD CC [OPTION...]
set -eu
meson=$1
build=$2
shift 2 # what is left is the compiler
source=$(cd "$(dirname "$0")/.." && pwd)

fail() {
    printf 'install: %s\n' "$*" >&2
    exit 1
}

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
DESTDIR=$scratch/root "$meson" install -C "$build" --no-rebuild --quiet \
    --tags runtime,devel >"$scratch/log" 2>&1 ||
    { cat "$scratch/log"; fail "meson install"; }
pc=$(find "$scratch/root" -name raftsim.pc)
[ -n "$pc" ] || fail "no raftsim.pc"
lib=$(dirname "$(dirname "$pc")")
raftsim=$(find "$scratch/root" -path '*/bin/raftsim')
export PKG_CONFIG_SYSROOT_DIR="$scratch/root"
export PKG_CONFIG_PATH="$lib/pkgconfig"
export LD_LIBRARY_PATH="$lib"

mkdir "$scratch/mine"
cp "$source"/nodes/tick_* "$source"/nodes/embed.c "$scratch/mine"
cd "$scratch/mine"
cat >some.json <<'END'
{"description": "The leader dies.", "duration": "3s",
 "faults": [{"at": "1s", "crash": "leader", "for": "500ms"}],
 "expect": {"elections_at_least": 2, "commits_at_least": 50}}
END

# shellcheck disable=SC2046  # words
"$@" -shared -fPIC tick_node.c tick_raft.c $(pkg-config --cflags raftsim) \
    -o tick.so || fail "an adapter by one line"
"$raftsim" run some.json --node ./tick.so --seed 5 >out || fail "$(cat out)"
hash=$(sed -n 's/^  hash *//p' out)

# shellcheck disable=SC2046
"$@" embed.c tick_node.c tick_raft.c $(pkg-config --cflags --libs raftsim) \
    -o shared || fail "a program by one line"
# Optimizing the whole library again would take most of this test's time.
# shellcheck disable=SC2046
"$@" -fno-lto embed.c tick_node.c tick_raft.c $(pkg-config --cflags raftsim) \
    "$lib/libraftsim.a" -o static || fail "a program with the static library"
for program in shared static; do
    [ "$(./$program some.json 5)" = "$hash holds" ] ||
        fail "$program ran otherwise than the command"
    if nm -g "$program" | grep -q ' raft_[a-z0-9_]*$'; then
        fail "$program has something of raft/"
    fi
done
for name in $(nm -D --defined-only "$lib/libraftsim.so" | awk '{ print $3 }'); do
    grep -rqw "$name" "$("$raftsim" --includedir)" || fail "$name is private, but exported"
done

# Meson has to find the shared library without the help of LD_LIBRARY_PATH.
LD_LIBRARY_PATH='' PATH=$(dirname "$raftsim"):$PATH "$source/docs/own_tests.py" ||
    fail "the manual's examples for a library's own tests"

# This tree is not where it was configured to be: adapters are found all the same,
# in the folder that raftsim.pc names.
nodes=$(pkg-config --variable=nodedir raftsim)
mkdir -p "$nodes"
cp tick.so "$nodes/moved.so"
"$raftsim" run some.json --node moved --seed 5 >out || fail "$(cat out)"
grep -q "hash  *$hash" out || fail "--node NAME ran another node"

# The included adapters can be built from what is installed.
build_adapter=$(find "$scratch/root" -name build-adapter)
echo '{"duration": "2s"}' >calm.json
for library in libraft etcd; do
    ! grep -q "^$library|" "$build/left-out.txt" || continue
    PKG_CONFIG_SYSROOT_DIR='' "$source/support/checkout.sh" $library $library
    case $library in libraft) flags=-lraft ;; *) flags= ;; esac
    CFLAGS=$flags "$build_adapter" $library $library $library.so ||
        fail "the adapter for a checkout of $library"
    "$raftsim" run calm.json --node ./$library.so >out || fail "$(cat out)"
done

# raft/ is a library of its own.
for compiler in "$*" "c++ -x c++ -std=c++11"; do
    command -v "${compiler%% *}" >/dev/null || continue
    # shellcheck disable=SC2046,SC2086
    $compiler -Wall -Wextra -Wpedantic -Werror "$source/nodes/server.c" \
        $(pkg-config --cflags --libs raftsim-raft) -o server ||
        fail "a server by one line with $compiler"
    [ "$(./server)" = hello ] || fail "the server with $compiler says another thing"
done
nm -D --defined-only "$lib/libraftsim_raft.so" | awk '{ print $3 }' |
    grep -v '^raft_[a-z]' && fail "these are shown, and should not be"

# The native kit's header is enough for glue, in C and in C++.
if ! grep -q '|Native kit|' "$build/left-out.txt"; then
    cat >glue.c <<'END'
#include <raftsim/native.h>
static void show(void *raft, uint64_t from, struct raftsim_view *view)
{
    (void)raft;
    (void)from;
    raftsim_state(view, RAFTSIM_FOLLOWER, 0, 0, 0);
}
int main(void)
{
    struct raftsim_glue glue = {NULL, show, NULL, NULL};
    return raftsim_serve(glue) + pause();
}
END
    cat >glue.json <<'END'
{"command": "./glue", "election_timeout_ms": [150, 300], "state": true,
 "addresses": ["127.0.0.1:{7000+node}"]}
END
    cat >idle.json <<'END'
{"description": "Nothing happens.", "duration": "1s", "workload": {"clients": 0},
 "expect": {"progress_within": "never"}}
END
    for compiler in "$*" "$* -std=c11" "c++ -x c++ -std=c++11"; do
        command -v "${compiler%% *}" >/dev/null || continue
        # shellcheck disable=SC2046,SC2086
        $compiler -Wall -Wextra -Wpedantic -Werror glue.c -pthread \
            $(pkg-config --cflags raftsim) -o glue || fail "glue with $compiler"
        "$raftsim" run idle.json --node glue.json >out 2>&1 || fail "$(cat out)"
    done
    "$@" -fsyntax-only -I"$("$raftsim" --includedir)" glue.c || fail "glue with --includedir"
fi

"$source/released/headers.sh" "$@" || fail "programs for released headers"

echo "installed, built with and run, without raft/"
