# Shared by the scripts that set raftsim up, which source it from the top of the
# tree: installs what tools/dependencies.txt lists, and configures builds. Needs a
# POSIX shell only.
# shellcheck shell=sh

dependency_list=$PWD/tools/dependencies.txt

# In this folder, Debian's clang-22 and its tools have their names without a version.
case :$PATH: in
*:/usr/lib/llvm-22/bin:*) ;;
*) PATH=/usr/lib/llvm-22/bin:$PATH ;;
esac

# ccache then takes a source's dependencies from the compiler, which saves a run of the
# preprocessor for each source that it has not seen.
export CCACHE_DEPEND=1

say() {
    printf '%s\n' "$*"
}

fail() {
    printf '%s: %s\n' "${0##*/}" "$*" >&2
    exit 1
}

seconds() {
    date +%s
}

# --- progress -----------------------------------------------------------------

# Prints the last count that ninja, `meson test` or an inner show_progress() wrote to
# $log, if there is one.
last_count() {
    tail -n 50 "${log:?}" | LC_ALL=C sed -n \
        -e 's|^\[\([0-9]*\)/\([0-9]*\)\] .*|, \1 of \2 files built|p' \
        -e 's|^ *\([0-9][0-9]*\)/\([0-9][0-9]*\) .*|, \1 of \2 test programs done|p' \
        -e 's|^ .*: [0-9]* s\(, [0-9]* of [0-9]* [a-z ]*\)$|\1|p' |
        tail -n 1
}

# Goes on until it is killed or the script ends. A terminal has one line that is renewed
# each second, and a log gets a line every 20 seconds.
show_progress() { # LABEL
    since=$(seconds)
    turns=0
    while kill -0 $$ 2>/dev/null; do
        if is_terminal; then
            printf '\r%s: %d s%s\033[K' "$1" $(($(seconds) - since)) "$(last_count)"
        elif [ $((turns % 20)) = 19 ]; then
            say "$1: $(($(seconds) - since)) s$(last_count)"
        fi
        turns=$((turns + 1))
        sleep 1 >/dev/null 2>&1
    done
}

is_terminal() {
    [ -t 1 ] && [ "${TERM:-dumb}" != dumb ]
}

# Runs the command in a subshell with its output in $log, and shows how far it is.
with_progress() { # LABEL COMMAND...
    : >"${log:?}"
    show_progress "   $1" &
    progress_pid=$!
    shift
    outcome=0
    ("$@") >"$log" 2>&1 || outcome=$?
    { kill "$progress_pid" && wait "$progress_pid"; } 2>/dev/null || true
    ! is_terminal || printf '\r\033[K'
    return "$outcome"
}

# --- the list -----------------------------------------------------------------

purposes() {
    sed -n 's/^\[\([a-z]*\)\] .*/\1/p' "$dependency_list"
}

purpose_title() { # PURPOSE
    sed -n "s/^\[$1\] //p" "$dependency_list"
}

# The lines "PACKAGE[=VERSIONS] CHECK" of these purposes, each package once.
dependency_rows() { # PURPOSE...
    awk -v wanted=" $* " '
        /^\[/ { take = index(wanted, " " substr($1, 2, length($1) - 2) " "); next }
        take && /^[a-z]/ && !seen[$1]++' "$dependency_list"
}

packages_of() { # PURPOSE...
    dependency_rows "$@" | sed 's/[= ].*//' | xargs
}

# --- what this machine has ----------------------------------------------------

has_header() {
    echo "#include <$1>" | gcc -E -
}

# It compares only the numbers that a version begins with.
is_at_least() { # VERSION LEAST
    printf '%s\n' "$2" "${1%%[!0-9.]*}" | sort -C -V
}

# The version is the first number that the command prints. It has to have a dot, because
# gccgo may print only "go version unknown linux/amd64".
has_version() { # LEAST COMMAND...
    least=$1
    shift
    is_at_least "$("$@" | sed -n '1s/^[^0-9]*\([0-9]*\.[0-9.]*\).*/\1/p')" "$least"
}

has_system_program() {
    command -v "$1" || command -v "/usr/sbin/$1" || command -v "/sbin/$1"
}

# Prints a Python that has the module. The first on the PATH may be one of pyenv
# or of a virtual environment, which does not see the distribution's packages.
python_with() { # MODULE
    folders=$PATH:/usr/bin:
    while [ -n "$folders" ]; do
        python=${folders%%:*}/python3
        folders=${folders#*:}
        "$python" -c "import $1" 2>/dev/null && say "$python" && return
    done
    return 1
}

# What an older clang can link says nothing about the libraries of this one.
clang_links() { # PROGRAM OPTION...
    has_version 22 clang -dumpversion || return 1
    probe=$(mktemp -d) || return 1
    printf '#include <stdlib.h>\n%s\n' "$1" >"$probe/probe.c"
    shift
    linked=0
    clang "$@" "$probe/probe.c" -o "$probe/probe" >/dev/null 2>&1 || linked=1
    rm -r "$probe"
    return $linked
}

can_fuzz() {
    clang_links 'int LLVMFuzzerTestOneInput(const char *b, size_t n) { return 0; }' \
        -fsanitize=fuzzer,address,undefined
}

can_compile_wasm() {
    clang_links 'int main(void) { return abs(1); }' --target=wasm32-wasi
}

# "PACKAGE[=VERSIONS]" for each package of these purposes that is not there.
missing_of() { # PURPOSE...
    dependency_rows "$@" | while read -r package check; do
        (eval "$check") </dev/null >/dev/null 2>&1 || say "$package"
    done
}

# --- what the distribution has ------------------------------------------------

has_apt() {
    command -v apt-get >/dev/null 2>&1
}

# An image of a container has none until `apt-get update`, or only those of others.
has_apt_lists() {
    [ -n "$(apt-cache madison meson 2>/dev/null)" ]
}

# Leaves in $candidates a line "PACKAGE VERSION" for each package of the list that apt
# could install, and nothing if apt has no lists. It asks for all at once, because in a
# container each call of apt-cache reads the lists anew, which takes a second.
read_candidates() {
    candidates=
    has_apt_lists || return 0
    # shellcheck disable=SC2046  # lists of words
    candidates=$(LC_ALL=C apt-cache policy $(packages_of $(purposes)) 2>/dev/null | awk '
        /^[^ ]/ { sub(/:$/, ""); name = $0 }
        /^ *Candidate: [0-9]/ { sub(/^[0-9]*:/, "", $2); print name, $2 }')
}

# The version that apt would install; nothing if it knows none.
candidate_of() { # PACKAGE
    say "$candidates" | awk -v name="$1" '$1 == name { print $2; exit }'
}

is_of_use() { # VERSION VERSIONS
    case ,$2, in
    *+,) is_at_least "$1" "${2%+}" ;;
    *,"$(say "$1" | cut -d. -f1-2)",*) ;;
    *) false ;;
    esac
}

in_words() { # VERSIONS
    say "$1" | sed 's/,/ or /g; s/+$/ or later/'
}

# Prints why the distribution cannot supply one of the packages. Fails if it can
# supply all, or if that is not known yet.
why_unavailable() { # PACKAGE[=VERSIONS]...
    if ! has_apt; then
        say "there is no apt-get; install what these Debian packages hold: $*"
        return
    fi
    [ -n "${candidates-}" ] || return 1
    for package in "$@"; do
        name=${package%%=*}
        version=$(candidate_of "$name")
        if [ -z "$version" ]; then
            say "the distribution has no package $name"
            return
        fi
        case $package in *=*) ;; *) continue ;; esac
        if ! is_of_use "$version" "${package#*=}"; then
            say "the distribution has $name $version, not $(in_words "${package#*=}")"
            return
        fi
    done
    return 1
}

# --- installing ---------------------------------------------------------------

# Succeeds if commands may be run as root, and leaves in $not_root why not. sudo asks
# for a password here, once, and not into a log.
can_be_root() {
    not_root="--no-install was given"
    [ -z "${RAFTSIM_NO_INSTALL-}" ] || return 1
    not_root="this user is not root and cannot use sudo"
    [ "$(id -u)" = 0 ] ||
        { command -v sudo >/dev/null 2>&1 && { sudo -n true 2>/dev/null || sudo -v; }; }
}

as_root() {
    if [ "$(id -u)" = 0 ]; then
        "$@"
    else
        sudo "$@"
    fi
}

# Waits for another installation that is under way, as a new machine often has one.
apt_get() {
    as_root env DEBIAN_FRONTEND=noninteractive \
        apt-get -y --no-install-recommends -o DPkg::Lock::Timeout=300 "$@" </dev/null
}

# Those of the purposes that lack packages, and can get all of them from the
# distribution.
servable_of() { # PURPOSE...
    for purpose in "$@"; do
        missing=$(missing_of "$purpose")
        # shellcheck disable=SC2086  # a list of words
        [ -z "$missing" ] || why_unavailable $missing >/dev/null || say "$purpose"
    done
}

installable_of() { # PURPOSE...
    # shellcheck disable=SC2046  # a list of words
    missing_of $(servable_of "$@") | sed 's/=.*//' | xargs
}

# Installs what is missing for these purposes, as far as that is possible, and
# leaves in $not_installed why it was not. Nothing is fetched when nothing is
# missing that the distribution has. The output of apt goes to $log.
install_for() { # PURPOSE...
    not_installed="installing did not help"
    has_apt && [ -n "$(missing_of "$@")" ] || return 0
    read_candidates
    wanted=$(installable_of "$@")
    [ -n "$wanted" ] || return 0
    if ! can_be_root; then
        not_installed=$not_root
        return 0
    fi
    # The lists may be absent, or too old to find the packages they name.
    say "Reading the lists of packages"
    with_progress reading apt_get update || tail -n 5 "$log" >&2
    read_candidates
    wanted=$(installable_of "$@")
    [ -n "$wanted" ] || return 0
    say "Installing $wanted (the log is in $log)"
    # shellcheck disable=SC2086  # a list of words
    if ! with_progress installing apt_get install $wanted; then
        tail -n 15 "$log" >&2
        not_installed="apt-get failed (on Ubuntu, 'universe' must be enabled)"
    fi
}

# After install_for(): prints why a purpose is not served, nothing if it is. Fails
# if the distribution could have served it.
why_missing() { # PURPOSE...
    missing=$(missing_of "$@" | xargs)
    # shellcheck disable=SC2086  # a list of words
    if [ -n "$missing" ] && ! why_unavailable $missing; then
        missing=$(say "$missing" | sed 's/=[^ ]*//g')
        say "$not_installed; as root: apt-get install $missing"
        return 1
    fi
}

# After install_for(): ends the script if one of these purposes is not served.
require() { # PURPOSE...
    reason=$(why_missing "$@") || true
    [ -z "$reason" ] || fail "packages are missing: $reason"
}

# --- building -----------------------------------------------------------------

# A version manager's stand-in for python3 takes ten times as long to start as Python
# does. A build starts it dozens of times, and the tests thousands.
use_python_directly() {
    python=$(python3 -c 'import sys; print(sys.executable)') || return 0
    [ "$python" = "$(command -v python3)" ] || PATH=${python%/*}:$PATH
}

# Prints what Meson would find on this machine, as far as ninja does not watch it.
describe_machine() {
    say "$PATH ${PKG_CONFIG_PATH-}"
    cksum /var/lib/dpkg/status 2>/dev/null || true
    git rev-parse --is-shallow-repository 2>/dev/null || true
    missing_of view symbols server playground libraft etcd suites scripts native \
        browser clients valgrind
}

# configure DIRECTORY COMPILER [OPTION...]: sets a build up. One that is there looks at
# the machine again, which takes many seconds, only if that or an option has changed.
configure() {
    directory=$1
    compiler=$2
    shift 2
    conditions="$* $(describe_machine)"
    if [ ! -f "$directory/build.ninja" ]; then
        ! command -v ccache >/dev/null || compiler="ccache $compiler"
        CC=$compiler meson setup "$directory" "$@"
    elif [ "$conditions" = "$(cat "$directory/conditions.txt" 2>/dev/null)" ]; then
        ninja -C "$directory" build.ninja
    else
        meson configure --clearcache "$directory" &&
            meson setup --reconfigure "$directory" "$@"
    fi && say "$conditions" >"$directory/conditions.txt"
}
