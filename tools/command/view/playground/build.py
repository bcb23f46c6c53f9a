#!/usr/bin/env python3
"""Compiles the simulator to WebAssembly, with clang and wasi-libc.

build.py CLANG TOP VERSION OUTPUT SOURCE...

TOP is the root of the source tree, for #include paths. This build is separate from
Meson's, which is configured for the native machine.
"""

import concurrent.futures
import os
import shutil
import subprocess
import sys
import tempfile

# For compiling and linking. Debian's wasi-libc has only the target's old name.
TARGET = ["--target=wasm32-wasi", "-Wno-deprecated", "-O2"]
CCACHE = ["ccache"] if shutil.which("ccache") else []
WARNINGS = ["-Wall", "-Wextra", "-Werror"]


def main() -> None:
    if len(sys.argv) < 6:
        sys.exit(__doc__)
    clang, top, version, output, *sources = sys.argv[1:]
    with tempfile.TemporaryDirectory() as folder:

        def compile_one(source: str) -> str:
            """Returns the object's path."""
            name = os.path.relpath(source, top).replace(os.sep, "_")
            out = os.path.join(folder, name + ".o")
            command = [*CCACHE, clang, *TARGET, *WARNINGS]
            command += ["-std=c23", "-D_GNU_SOURCE", f"-I{top}"]
            command += [f'-DRAFTSIM_VERSION="{version}"', "-c", source, "-o", out]
            subprocess.run(command, check=True)
            return out

        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            objects = list(pool.map(compile_one, sources))
        # A run needs more stack than the 64 KiB that the linker gives by default.
        link = ["-mexec-model=reactor", "-Wl,-z,stack-size=1048576", "-Wl,--strip-all"]
        subprocess.run([clang, *TARGET, *link, *objects, "-o", output], check=True)


if __name__ == "__main__":
    try:
        main()
    except subprocess.CalledProcessError:
        sys.exit(1)  # the compiler has said why
