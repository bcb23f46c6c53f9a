"""Replaces names in the standard library, and distinguishes libraries from user code."""

import functools
import gc
import os
import sys
from types import FunctionType, SimpleNamespace
from typing import Any

LIBRARY_FOLDERS = (os.path.dirname(os.__file__) + os.sep,  # Python's standard library
                   os.path.dirname(__file__) + os.sep)  # this package, raftsim

# For each function or class that replace() has replaced: id(old) -> (old, new).
_replaced: dict[int, tuple[object, Any]] = {}


def replace(owner: object, **replacements: Any) -> None:
    """Replaces attributes of the module or class `owner`. Skips those that it lacks."""
    for name, new in replacements.items():
        if hasattr(owner, name):
            old = getattr(owner, name)
            if callable(old) and old is not new and not isinstance(owner, type):
                _replaced[id(old)] = old, new
            setattr(owner, name, new)


def replacement_of(value: Any) -> Any:  # returns `value` itself if it has none
    while id(value) in _replaced:  # it may have been replaced twice
        value = _replaced[id(value)][1]
    return value


def rebind() -> None:
    """Applies the replacements to references taken earlier, as by 'from time import
    monotonic' or a default argument. Only Python's importer keeps the originals."""
    importer: Any = sys.modules["_frozen_importlib_external"]
    importer._os = SimpleNamespace(**vars(importer._os))
    importer._io = SimpleNamespace(**vars(importer._io))
    importer._io.open_code = importer._io.FileIO
    for able in os.supports_dir_fd, os.supports_fd, os.supports_follow_symlinks:
        able.update([_replaced[id(old)][1] for old in able if id(old) in _replaced])
    for name, module in list(sys.modules.items()):
        in_python = str(getattr(module, "__file__", "")).endswith(".py")
        in_kit = name.partition(".")[0] == __package__
        if in_python and not in_kit or name in ("posix", "_io"):
            names = vars(module)
            for key, value in list(names.items()):
                if id(value) in _replaced:
                    names[key] = replacement_of(value)
    for thing in gc.get_objects():
        if type(thing) is FunctionType and thing.__defaults__:
            if not str(thing.__module__).startswith(f"{__package__}."):
                thing.__defaults__ = tuple(map(replacement_of, thing.__defaults__))


@functools.cache
def is_library(path: str) -> bool:
    """Returns whether a source file is Python's, raftsim's or an installed package's."""
    return path.startswith(("<", *LIBRARY_FOLDERS)) or "-packages" + os.sep in path
