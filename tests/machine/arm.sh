#!/bin/sh
# Builds raftsim for 64-bit Arm, and runs the golden runs and the README's examples
# under emulation. It needs the purpose `arm` of tools/dependencies.txt.
#
# usage: arm.sh --probe && arm.sh --prepare && arm.sh
#
# --prepare unpacks the emulator and Arm's libraries into the build folder. An installed
# emulator would register itself for the whole machine. Here it is registered in a private
# namespace, which needs Linux 6.7 or later, and --probe fails if there can be none.
set -eu
cd "$(dirname "$0")/../.."
folder=$PWD/build-test/arm
root=$folder/root
build=$folder/build

# With an empty list of what is installed, apt names all that the packages need.
apt_for_arm() {
    apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 \
        -o Dir::State::lists="$folder/lists" -o Dir::State::status="$folder/status" \
        -o Dir::Cache="$folder/lists" -o Debug::NoLocking=true "$@"
}

unpack_for_arm() { # PACKAGE...
    mkdir -p "$folder/lists/partial" "$folder/lists/archives/partial"
    : >"$folder/status"
    apt_for_arm update
    apt_for_arm --download-only --no-install-recommends install "$@"
    for file in "$folder"/lists/archives/*.deb; do
        dpkg-deb --extract "$file" "$root.new"
    done
    # From Debian 13 on, the loader is only in /usr/lib.
    [ -e "$root.new/lib" ] || ln -s usr/lib "$root.new/lib"
    mv "$root.new" "$root"
    rm -r "$folder/lists"
}

register_emulator() {
    # These are the first bytes of an ELF file for 64-bit Arm, and the bits that count.
    magic='\x7fELF\x02\x01\x01\x00\x00\x00\x00\x00\x00\x00\x00\x00\x02\x00\xb7\x00'
    mask='\xff\xff\xff\xff\xff\xff\xff\x00\xff\xff\xff\xff\xff\xff\xff\xff\xfe\xff\xff\xff'
    mount -t binfmt_misc none /proc/sys/fs/binfmt_misc
    emulator=$(PATH=$folder/qemu/usr/bin:$PATH command -v qemu-aarch64-static)
    printf ':arm:M::%s:%s:%s:PF' "$magic" "$mask" "$emulator" \
        >/proc/sys/fs/binfmt_misc/register
    export QEMU_LD_PREFIX="$root"
}

# Debian's cross compiler of GCC is too old for raftsim, so it only gives its libraries.
configure_for_arm() {
    cat >"$folder/cross.ini" <<END
[binaries]
c = ['clang', '--target=aarch64-linux-gnu']
ar = 'aarch64-linux-gnu-ar'
pkgconfig = 'pkg-config'

[built-in options]
c_args = ['-idirafter', '$root/usr/include']
c_link_args = ['-Wl,-rpath-link,$root/usr/lib/aarch64-linux-gnu:$root/lib/aarch64-linux-gnu']

[properties]
needs_exe_wrapper = false
sys_root = '$root'
pkg_config_libdir = '$root/usr/lib/aarch64-linux-gnu/pkgconfig'

[host_machine]
system = 'linux'
cpu_family = 'aarch64'
cpu = 'aarch64'
endian = 'little'
END
    meson setup "$build" --cross-file "$folder/cross.ini" -Detcd=disabled \
        -Dmutants=disabled -Dplayground=disabled -Dbenchmark=disabled
}

# The README's examples call `cc`, which here has to compile for Arm.
use_cross_compiler() {
    mkdir -p "$folder/bin"
    ln -sf "$(command -v aarch64-linux-gnu-gcc)" "$folder/bin/cc"
    PATH=$folder/bin:$PATH
}

# No line of source is marked on Arm, so that example has to give the reason instead.
check_examples() {
    sed '/^UNSAFE: /,/^Repeat: /{//!d}; /^UNSAFE: /a\
...\
    No line is named, because raftsim can trace a step only on x86-64.\
...' README.md >"$folder/examples.txt"
    tests/docs/check_readme.py "$build/tools/raftsim" "$folder/examples.txt"
}

in_namespace() { # COMMAND...
    unshare --user --map-root-user --mount "$@"
}

case ${1-} in
--probe)
    in_namespace mount -t binfmt_misc none /proc/sys/fs/binfmt_misc
    exit
    ;;
--prepare)
    tests/packaged/unpack "$folder/qemu" qemu-user-static
    [ -d "$root" ] || unpack_for_arm libcjson-dev libcriterion-dev zlib1g-dev
    exit
    ;;
--in-namespace) ;;
*)
    in_namespace tests/machine/arm.sh --in-namespace
    exit
    ;;
esac

register_emulator
[ -f "$build/build.ninja" ] || configure_for_arm
ninja -C "$build" tools/raftsim tests/golden/test_golden
readelf --file-header "$build/tools/raftsim" | grep AArch64
meson test -C "$build" --no-rebuild --setup quick --print-errorlogs golden
tests/support/totals.py "$build/meson-logs/testlog-quick.json"
use_cross_compiler
check_examples
