"""Caches this package's bytecode in ~/.cache if it cannot be kept beside the source.

In a read-only folder, or with PYTHONDONTWRITEBYTECODE, each process would otherwise
compile it anew. Import this module first, and call end_imports() last.
"""

import os
import sys
from typing import Any

KIT = os.path.dirname(__file__)  # the folder of this package

_importer: Any = sys.modules["_frozen_importlib_external"]
_default_path = _importer.cache_from_source  # Python's own source-to-cache mapping
_home = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")  # cache root
_dont_write = sys.dont_write_bytecode  # the user's setting


def in_cache(cached: str) -> str:  # moves a bytecode file's path into the user's cache
    return os.path.join(_home, "raftsim", "python", cached.lstrip(os.sep))


def cache_from_source(path: str, *more: Any, **options: Any) -> Any:
    """Returns a source file's bytecode path: in the user's cache for this package, and
    for uncached modules that it imports while the user has turned writing off."""
    cached = _default_path(path, *more, **options)
    is_uncached = sys.dont_write_bytecode != _dont_write and not os.path.exists(cached)
    if not (is_uncached or os.fspath(path).startswith(KIT + os.sep)):
        return cached
    return in_cache(cached)


def end_imports() -> None:
    """Restores the user's setting for writing bytecode, after this package's imports."""
    sys.dont_write_bytecode = _dont_write


if os.path.isabs(_home) and (_dont_write or not os.access(KIT, os.W_OK)):
    _importer.cache_from_source = cache_from_source
    sys.dont_write_bytecode = False
