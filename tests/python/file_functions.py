"""Prints each built-in function that takes a path or a descriptor, and that raftsim's
Python adapter has neither replaced nor refused. It runs under that adapter."""

import _io
import fcntl
import io
import os
import posix
import re
import types

TAKES_A_FILE = re.compile(r"\b(path|file|src|dst|\w*fd\d?|filedes)\b")

# These functions touch no file, or the adapter's audit hook refuses them.
HARMLESS = {"fspath", "_path_normpath", "_path_splitroot_ex", "execv", "execve",
            "posix_spawn", "posix_spawnp", "open_code"}

for module in os, posix, io, _io, fcntl:
    for name, function in vars(module).items():
        if isinstance(function, types.BuiltinFunctionType) and name not in HARMLESS:
            if TAKES_A_FILE.search(function.__text_signature__ or function.__doc__ or ""):
                print("the original:", module.__name__, name)
print("walk holds")
