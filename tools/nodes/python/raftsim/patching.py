"""Replaces names of the standard library, and tells libraries from the user's code."""

import functools
import os
import sys
from typing import Any

LIBRARY_FOLDERS = (os.path.dirname(os.__file__) + os.sep,
                   os.path.dirname(__file__) + os.sep)

# The original and its replacement, by the id of the original.
_replaced: dict[int, tuple[object, object]] = {}


def replace(owner: object, **replacements: Any) -> None:
    """Sets attributes of a module or class, where this Python has them."""
    for name, new in replacements.items():
        if hasattr(owner, name):
            old = getattr(owner, name)
            if callable(old) and not isinstance(owner, type):
                _replaced[id(old)] = old, new
            setattr(owner, name, new)


def rebind() -> None:
    """Mends each 'from time import monotonic' that has run before replace()."""
    for name, module in list(sys.modules.items()):
        in_python = str(getattr(module, "__file__", "")).endswith(".py")
        if in_python and name.partition(".")[0] != __package__:
            names = vars(module)
            for key, value in list(names.items()):
                if id(value) in _replaced:
                    names[key] = _replaced[id(value)][1]


@functools.cache
def is_library(path: str) -> bool:
    """Returns whether a source file belongs to Python, this kit or a package."""
    return path.startswith(("<", *LIBRARY_FOLDERS)) or "-packages" + os.sep in path
