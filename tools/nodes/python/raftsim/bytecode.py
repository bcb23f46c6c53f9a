"""Keeps the kit's bytecode in the user's cache, if its own folder cannot be written.

Each process would otherwise compile the kit anew. Importing this module is enough.
"""

import os
import sys
from typing import Any

KIT = os.path.dirname(__file__)

_importer: Any = sys.modules["_frozen_importlib_external"]
_beside_source = _importer.cache_from_source
_home = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")


def cache_from_source(path: str, *more: Any, **options: Any) -> Any:
    cached = _beside_source(path, *more, **options)
    if not os.fspath(path).startswith(KIT + os.sep):
        return cached
    return os.path.join(_home, "raftsim", "python", cached.lstrip(os.sep))


if os.path.isabs(_home) and not os.access(KIT, os.W_OK):
    _importer.cache_from_source = cache_from_source
