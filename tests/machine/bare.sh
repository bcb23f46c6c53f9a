#!/bin/sh
# Proves the set-up on systems that have nothing: see usage().
set -eu
cd "$(dirname "$0")/../.."
# shellcheck source=tools/setup.sh
. tools/setup.sh

usage() {
    cat <<'END'
usage: tests/machine/bare.sh [OPTION...] [RELEASE...]

Make a minimal Debian with debootstrap, from this machine's apt settings, and try
this tree in it, with what is not committed yet. RELEASE is 12 or 13 (default: both).
Each part begins with a fresh copy of that system, and with GCC 16 from conda-forge.
It needs root or sudo, micromamba, and 8 GB below TMPDIR.

readme     the two commands of the README in their order, with CI=true
jobs       the jobs of tools/ci from their first line: with an adapter in C, then
           from their cache with a program in Python
packages   tools/debian/build, and its packages in another fresh system

--only PART     run this part alone
--user WHO      who types the README's commands: root (default); sudo, a user who
                may use it; plain, one who may not, and asks root for the packages
                that the commands name
--source HOW    what they have: clone (default), shallow, or archive (no .git)
--folder NAME   what its folder is called (default: raftsim)
--keep          leave the systems there, to look into
END
}

refuse() {
    printf 'tests/machine/bare.sh: %s\n' "$*" >&2
    usage >&2
    exit 2
}

# --- a system -----------------------------------------------------------------

# "URI SUITE" of each source of this machine that is Debian's own, for the release
# $codename. The one with the release itself comes first.
debian_sources() {
    # shellcheck disable=SC2016  # fields of apt's
    apt-get indextargets --format '$(REPO_URI) $(CODENAME)' 'Origin: Debian' \
        'Created-By: Packages' | sed "s/ [a-z]*/ $codename/" | sort -u -k 2,2
}

# Leaves it in $base. Like the image of a container, it has no lists of packages
# and starts no daemons. Without a source of Debian's, as on Ubuntu, debootstrap
# knows one.
make_base() {
    sources=$(debian_sources)
    mirror=$(say "$sources" | sed -n "s/ $codename\$//p")
    eval "$(apt-config shell http_proxy Acquire::http::Proxy \
        https_proxy Acquire::https::Proxy)"
    export http_proxy https_proxy
    case $sources in *https:*) more=--include=ca-certificates ;; *) more= ;; esac
    # shellcheck disable=SC2086  # each is a word, or none
    "$(has_system_program debootstrap)" --variant=minbase $more "$codename" "$base" \
        $mirror
    [ -z "$mirror" ] ||
        say "$sources" | sed 's/.*/deb & main/' >"$base/etc/apt/sources.list"
    apt-config dump | grep -E '^Acquire::(https?::|Check-|Retries|ForceIP)' \
        >"$base/etc/apt/apt.conf.d/50machine" || true
    for file in /etc/hosts /etc/resolv.conf /etc/apt/auth.conf /etc/apt/auth.conf.d/* \
        ${more:+/usr/local/share/ca-certificates/*.crt}; do
        [ ! -f "$file" ] || cp -L "$file" "$base$file"
    done
    [ -z "$more" ] || chroot "$base" update-ca-certificates
    echo force-unsafe-io >"$base/etc/dpkg/dpkg.cfg.d/quick"
    printf '#!/bin/sh\nexit 101\n' >"$base/usr/sbin/policy-rc.d"
    chmod +x "$base/usr/sbin/policy-rc.d"
    chroot "$base" useradd --create-home user
    rm -rf "$base"/var/lib/apt/lists/* "$base"/var/cache/apt/archives/*.deb
}

# Makes $root a fresh copy of it.
fresh() { # NAME
    [ -z "${root-}" ] || $keep || rm -rf --one-file-system "$root"
    root=$scratch/$codename-$1
    cp -a "$base" "$root"
    mkdir "$root/given"
}

# inside root|user SCRIPT [ARGUMENT...]: runs it in $root, in the home folder. Its
# mounts and processes are its own, and end with it. /given is $given.
inside() {
    who=$1
    script=$2
    shift 2
    home=/home/user
    path=/usr/local/bin:/usr/bin:/bin
    if [ "$who" = root ]; then
        home=/root
        path=/usr/local/sbin:/usr/sbin:/sbin:$path
    fi
    # shellcheck disable=SC2016  # for the inner shell
    unshare --mount --pid --fork --kill-child sh -ec '
        mount --bind "$1" "$1"
        mount -t proc proc "$1/proc"
        mount --rbind /dev "$1/dev"
        mount -t sysfs -o ro sysfs "$1/sys"
        mount --bind "$2" "$1/given"
        root=$1
        shift 2
        chroot "$root" "$@"' sh "$root" "$given" \
        setpriv --reuid "$who" --regid "$who" --init-groups \
        env -i -C "$home" HOME="$home" PATH="$path" \
        ${RAFTSIM_SEEDS:+"RAFTSIM_SEEDS=$RAFTSIM_SEEDS"} \
        ${RAFTSIM_FUZZ_SECONDS:+"RAFTSIM_FUZZ_SECONDS=$RAFTSIM_FUZZ_SECONDS"} \
        sh -ec "$script" sh "$@" </dev/null
}

root_installs() { # PACKAGE...
    inside root 'export DEBIAN_FRONTEND=noninteractive
        apt-get update
        apt-get install -y --no-install-recommends "$@"' "$@" >"$scratch/apt" 2>&1 ||
        { tail -n 20 "$scratch/apt" && return 1; }
}

# Debian 12 and 13 lack GCC 16. This one is told to use the system's headers and
# libraries, as the one in the image gcc:16 does.
fetch_gcc() {
    "$micromamba" create -y -c conda-forge -p "$scratch/gcc" --relocate-prefix /opt/gcc \
        gcc_impl_linux-64=16 gxx_impl_linux-64=16 || return
    rm -r "$scratch/gcc/x86_64-conda-linux-gnu/sysroot"
    for folder_of_specs in "$scratch"/gcc/lib/gcc/*/16*; do
        printf '*multilib:\n.:../lib:x86_64-linux-gnu ;\n\n' >"$folder_of_specs/conda.specs"
    done
}

give_gcc() {
    root_installs binutils
    cp -al "$scratch/gcc" "$root/opt/gcc"
    from=/opt/gcc/bin/x86_64-conda-linux-gnu
    for program in cc gcc c++ g++; do
        printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$from-$program" \
            >"$root/usr/local/bin/$program"
        chmod +x "$root/usr/local/bin/$program"
    done
    for program in gcc-ar gcov; do
        ln -s "$from-$program" "$root/usr/local/bin/$program"
    done
    rm -rf "$root"/var/lib/apt/lists/*
}

give_sudo() {
    root_installs sudo
    echo 'user ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/user"
}

# --- what is given to it ------------------------------------------------------

commit() { # GIT_OPTION...
    git "$@" add --all
    git "$@" -c user.name=test -c user.email=test@localhost -c commit.gpgsign=false \
        commit --quiet --allow-empty --no-verify -m 'As it is now'
}

make_given() {
    mkdir "$given" "$given/project"
    if [ -e .git ]; then
        # The systems cannot reach objects that this clone borrows from another.
        git -c safe.directory='*' clone --quiet --bare --no-hardlinks --dissociate \
            . "$repository"
    else
        git init --quiet --bare "$repository"
    fi
    commit --git-dir="$repository" --work-tree=.
    cp tests/machine/use.sh "$given"
    cp tests/nodes/tick_node.c "$given/project/adapter.c"
    cp tests/nodes/tick_raft.c "$given/project/raft.c"
    cp tests/nodes/tick_raft.h "$given/project"
    cp tools/nodes/template.py "$given/project"
    git init --quiet "$given/project"
    # The same commit each time, and so the same seeds for --start-from git.
    GIT_AUTHOR_DATE='@1000000000 +0000' GIT_COMMITTER_DATE='@1000000000 +0000' \
        commit -C "$given/project"
}

# Puts the tree into $root, as root's or the user's.
put_source() { # clone|shallow|archive root|user PATH
    case $1 in
    clone) git clone --quiet "file://$repository" "$root$3" ;;
    shallow) git clone --quiet --depth 1 "file://$repository" "$root$3" ;;
    archive)
        mkdir "$root$3"
        git -C "$repository" archive HEAD | tar -x -C "$root$3"
        ;;
    esac
    chroot "$root" chown -R "$2:$2" "$3"
}

# --- the parts ----------------------------------------------------------------

# A user without sudo is told what to ask root for, and then it works.
ask_root() { # COMMAND
    # shellcheck disable=SC2016  # for the inner shell
    if inside user 'cd "$1" && $2' "$folder" "$1" >"$scratch/asked" 2>&1; then
        fail "$1 worked without its packages"
    fi
    cat "$scratch/asked"
    # shellcheck disable=SC2046  # a list of words
    root_installs $(sed -n 's/.*as root: apt-get install //p' "$scratch/asked")
}

try_readme() {
    fresh readme
    give_gcc
    [ "$user" != sudo ] || give_sudo
    case $user in
    root) who=root && put_source "$source" root "/root/$folder" ;;
    *) who=user && put_source "$source" user "/home/user/$folder" ;;
    esac
    typist=$who
    commands=$(sed -n '1,/^Then use/s/^\$ \([^ ]*\).*/\1/p' README.md)
    [ "$(say "$commands" | wc -l)" = 2 ] || fail "the README has other commands"
    for command in $commands; do
        [ "$user" != plain ] || ask_root "$command"
        # shellcheck disable=SC2016  # for the inner shell
        inside "$typist" 'cd "$1" && CI=true $2' "$folder" "$command"
    done
}

# job github|gitlab [VARIABLE=VALUE...]. Both run as root in an image. On GitHub, it
# has to have git.
job() {
    service=$1
    fresh "$service-$#"
    "$(python_with yaml)" tests/machine/jobs.py "$@" RAFT_RUNS=120 >"$given/job.sh"
    give_gcc
    if [ "$service" = github ]; then
        root_installs git
        put_source archive user /opt/action
    fi
    install -d -m 777 "$given/cache-$codename-$service"
    began=$(seconds)
    # shellcheck disable=SC2016  # for the inner shell
    inside root 'cp -R /given/project . && cd project
        export RAFTSIM_URL=file:///given/raftsim.git RAFTSIM_REVISION=$1 \
            RAFTSIM_ACTION=/opt/action JOB_CACHE=/given/cache-$2 JOB_BEFORE=HEAD
        sh /given/job.sh
        sh /given/use.sh' "$(git -C "$repository" rev-parse HEAD)" \
        "$codename-$service" >"$scratch/job" 2>&1 ||
        { tail -n 60 "$scratch/job" && return 1; }
    tail -n 1 "$scratch/job"
    say "$*: $(($(seconds) - began)) s, with 100 runs"
}

try_jobs() {
    for service in gitlab github; do
        job "$service"
        grep -q '^Building raftsim' "$scratch/job" || fail "nothing was built"
        job "$service" RAFT_BUILD=true 'RAFT_NODE=python3 template.py'
        grep -q '^Using the build in' "$scratch/job" || fail "the cache was not used"
    done
}

try_packages() {
    fresh builder
    give_gcc
    put_source archive root /root/raftsim
    # shellcheck disable=SC2016  # for the inner shell
    inside root 'raftsim/tools/debian/build "/given/packages-$1"' "$codename"
    fresh packages
    root_installs "/given/packages-$codename/$(cd "$given/packages-$codename" &&
        echo raftsim_*.deb)"
    inside user 'sh /given/use.sh && test -s /usr/share/raftsim/playground.html'
}

# --- the test -----------------------------------------------------------------

case " $* " in *" -h "* | *" --help "*) usage && exit ;; esac
micromamba=${MAMBA_EXE:-$(command -v micromamba)} || fail "GCC 16 is fetched with micromamba"
if [ "$(id -u)" != 0 ]; then
    can_be_root || fail "debootstrap and chroot need root"
    export MAMBA_EXE="$micromamba"
    exec sudo --preserve-env=MAMBA_EXE,TMPDIR,RAFTSIM_SEEDS,RAFTSIM_FUZZ_SECONDS \
        tests/machine/bare.sh "$@"
fi

parts="readme jobs packages"
user=root
source=clone
folder=raftsim
keep=false
codenames=
while [ $# -gt 0 ]; do
    case $1/${2-} in
    --only/readme | --only/jobs | --only/packages) parts=$2 && shift ;;
    --user/root | --user/sudo | --user/plain) user=$2 && shift ;;
    --source/clone | --source/shallow | --source/archive) source=$2 && shift ;;
    --folder/?*) folder=$2 && shift ;;
    --keep/*) keep=true ;;
    12/*) codenames="$codenames bookworm" ;;
    13/*) codenames="$codenames trixie" ;;
    *) refuse "unknown or incomplete argument: $1" ;;
    esac
    shift
done

umask 022
scratch=$(mktemp -d)
trap '$keep && say "The systems are in $scratch" || rm -rf --one-file-system "$scratch"' EXIT
trap 'exit 130' INT TERM
log=$scratch/log
given=$scratch/given
repository=$given/raftsim.git
install_for bare git scripts
require bare git scripts
has_apt_lists || apt_get update >"$log" 2>&1
make_given
fetch_gcc >"$log" 2>&1 || { tail -n 20 "$log" && fail "GCC 16 could not be fetched"; }

for codename in ${codenames:-bookworm trixie}; do
    say "== $codename: debootstrap"
    base=$scratch/$codename
    set +e
    (set -e && make_base) >"$log" 2>&1
    made=$?
    set -e
    [ $made = 0 ] || { tail -n 20 "$log" && fail "the system could not be made"; }
    for part in $parts; do
        say "== $codename: $part"
        "try_$part"
    done
done
say "bare systems: all works"
