"""Keeps the kit's bytecode in the user's cache, if it cannot be kept beside the source.

That is so in a folder that cannot be written, and with PYTHONDONTWRITEBYTECODE, which
many containers set. Each process would otherwise compile the kit anew, and the modules
of Python that it imports. Import this module first, and call end_imports() last.
"""

import os
import sys
from typing import Any

KIT = os.path.dirname(__file__)

_importer: Any = sys.modules["_frozen_importlib_external"]
_beside_source = _importer.cache_from_source
_home = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")
_is_unwanted = sys.dont_write_bytecode


def in_cache(cached: str) -> str:
    return os.path.join(_home, "raftsim", "python", cached.lstrip(os.sep))


def cache_from_source(path: str, *more: Any, **options: Any) -> Any:
    cached = _beside_source(path, *more, **options)
    is_lacking = sys.dont_write_bytecode != _is_unwanted and not os.path.exists(cached)
    if not (is_lacking or os.fspath(path).startswith(KIT + os.sep)):
        return cached
    return in_cache(cached)


def end_imports() -> None:
    """The user's own files are treated as the user has asked."""
    sys.dont_write_bytecode = _is_unwanted


if os.path.isabs(_home) and (_is_unwanted or not os.access(KIT, os.W_OK)):
    _importer.cache_from_source = cache_from_source
    sys.dont_write_bytecode = False
