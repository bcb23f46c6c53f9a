#!/bin/sh
# A build follows the machine. ./tools/quickstart and ./tools/test --all --set-up run in a
# copy of the tree, on a machine on which libuv comes and goes. Its apt, sudo and
# the compiling are stand-ins; Meson and the scripts are real.
# usage: order.sh RAFTSIM
set -eu
unset RAFTSIM_NO_INSTALL # this machine is a stand-in
source=$(cd "$(dirname "$0")/../.." && pwd)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
RAFTSIM=$(realpath "$1")
export MACHINE="$scratch/machine" RAFTSIM
REAL_NINJA=$(command -v ninja)
REAL_PKG_CONFIG=$(command -v pkg-config)
export REAL_NINJA REAL_PKG_CONFIG
mkdir -p "$MACHINE/bin" "$scratch/a tree"
tar -C "$source" -c LICENSE README.md meson.build meson_options.txt raft scenarios sim \
    tests tools | tar -x -C "$scratch/a tree"
cd "$scratch/a tree"

# Looking for the packages that no build uses would take most of the time.
awk '/^\[/ { skip = /^.(python|installed|browser|clients|shards|clang|fuzzers|linters)/ }
    /^\[/ || !skip' "$source/tools/dependencies.txt" >tools/dependencies.txt

stand_in() { # PROGRAM
    { echo '#!/bin/sh' && cat; } >"$MACHINE/bin/$1"
    chmod +x "$MACHINE/bin/$1"
}

# The distribution has libuv, Meson and Node.js, and nothing else; SQLite is installed.
stand_in apt-cache <<'END'
echo "$1" >>"$MACHINE/apt-cache.log"
[ -e "$MACHINE/lists" ] || exit 0
case $* in
'madison meson') echo meson ;;
policy*libuv1-dev*)
    [ -e "$MACHINE/not-packaged" ] && version='(none)' || version=1:1.44.2-1
    printf '%s:\n  Candidate: %s\n' libuv1-dev "$version" meson 1.0.1-5 \
        nodejs "${NODEJS_PACKAGE:-(none)}"
    ;;
esac
END
stand_in apt-get <<'END'
echo "$*" >>"$MACHINE/apt.log"
case $* in
*update) : >"$MACHINE/lists" ;;
*install*libuv1-dev*) [ ! -e "$MACHINE/offline" ] && : >"$MACHINE/libuv" ;;
esac
END
stand_in sudo <<'END'
case $1 in -*) ;; *) exec "$@" ;; esac
END
stand_in pkg-config <<'END'
case " $* " in
*" libuv "*) [ -e "$MACHINE/libuv" ] || exit 1 ;;
*" sqlite3 "*) ;;
*) exec "$REAL_PKG_CONFIG" "$@" ;;
esac
case $* in *--modversion*) echo 9.0 ;; esac
END
stand_in ninja <<'END'
[ "$*" = "-C build tools/raftsim" ] || exec "$REAL_NINJA" "$@"
ln -sf "$RAFTSIM" build/tools/raftsim
END
PATH=$MACHINE/bin:$PATH

fail() {
    cat "$scratch/out"
    echo "order: $*"
    exit 1
}

# set_up CI CODE [OPTION]: the last lines of the output are left in $scratch/last.
set_up() {
    code=0
    : >"$MACHINE/apt-cache.log"
    env "CI=$1" ./tools/test --all --set-up ${3:+"$3"} >"$scratch/out" 2>&1 || code=$?
    [ "$code" = "$2" ] || fail "exit code $code with CI=$1, not $2"
    [ "$(wc -l <"$MACHINE/apt-cache.log")" -le 4 ] ||
        fail "apt-cache is asked more than twice before the update and twice after it"
    sed -n '/ s in all/,$p' "$scratch/out" >"$scratch/last"
}

has_server() {
    grep -q tools/server/main.c build/compile_commands.json
}

says() {
    grep -q "^left out: $1" "$scratch/last" || fail "not named: $1"
}

./tools/quickstart >"$scratch/out" 2>&1 || fail "quickstart failed"
! has_server || fail "a server without libuv"
[ ! -e /var/lib/dpkg/status ] || grep -q /var/lib/dpkg/status build/build.ninja ||
    fail "ninja alone would not notice a package"

# The script installs it, although apt has no lists yet.
set_up true 0
has_server || fail "libuv was installed, and build/ does not know"
! grep -q raftkv: "$scratch/last" || fail "the server is named, although it is built"
says 'the linters: the first release'
says 'Upgrade test: the first release is not in this clone'

# It is gone, and cannot be installed.
rm "$MACHINE/libuv"
: >"$MACHINE/offline"
set_up true 1
! has_server || fail "libuv is gone, and build/ does not know"
says 'the server raftkv: apt-get failed.*apt-get install libuv1-dev (FAILED'

# It could be installed, but the user declines. Outside CI that is no failure.
rm "$MACHINE/offline" "$MACHINE/apt.log"
set_up '' 0 --no-install
says 'the server raftkv: --no-install was given.*apt-get install libuv1-dev$'

# The distribution does not have it: that is no failure, and nothing is fetched.
: >"$MACHINE/not-packaged"
set_up true 0
says 'the server raftkv: the distribution has no package libuv1-dev'
[ ! -e "$MACHINE/apt.log" ] || fail "apt-get was called: $(cat "$MACHINE/apt.log")"

# A program that is too old counts as missing. Only a package that is new enough helps.
stand_in node <<'END'
echo v9.11.2
END
export NODEJS_PACKAGE=18.19.0+dfsg-6
set_up '' 0 --no-install
says '.*Node.js: the distribution has nodejs 18.19.0+dfsg-6, not 26 or later$'
NODEJS_PACKAGE=100.0.0-1
set_up '' 0 --no-install
says '.*Node.js: --no-install was given.*apt-get install nodejs$'
stand_in node <<'END'
echo version unknown linux/amd64
END
set_up '' 0 --no-install
says '.*Node.js: --no-install was given.*apt-get install nodejs$'
rm "$MACHINE/bin/node"
unset NODEJS_PACKAGE

# It comes by hand, but the build was told to do without the server.
: >"$MACHINE/libuv"
meson configure build -Dserver=disabled >"$scratch/out"
set_up true 1
says 'Server raftkv: in build/: disabled (FAILED'

# A stage that fails shows its output, even if that is not all text.
stand_in meson <<'END'
printf 'a zero\0\nthe reason\n'
exit 1
END
rm -r build
set_up '' 1 --no-install
grep -aqx 'the reason' "$scratch/out" || fail "the output of a failed stage is not shown"
echo "packages that come and go are noticed, and what is left out is named"
