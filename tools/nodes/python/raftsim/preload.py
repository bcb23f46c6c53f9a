"""Imports the libraries that the user's Raft imports, once, before nodes are forked.

Importing Flask takes longer than most runs. The user's files are only searched, and not
run: they may read their node's settings when they are imported.
"""

import os
import re
import sys
from contextlib import suppress
from io import FileIO
from os import access

from .busy_loops import compile_file
from .frames import sources_at
from .patching import is_library

# The packages that are safe to preload. Any other one may be the Raft itself.
PACKAGES = {"aiohttp", "fastapi", "flask", "google", "grpc", "httpx", "msgpack",
            "pydantic", "requests", "rpyc", "urllib3", "uvicorn", "werkzeug", "yaml"}
# The standard modules that are not preloaded, because their import has side effects.
WITH_EFFECTS = {"antigravity", "curses", "idlelib", "readline", "this", "tkinter",
                "turtle"}

MAX_FILES = 200  # the limit on the user's files that are searched for imports

# Patterns for an import statement, and for the path in a call run_script("PATH").
IMPORT = re.compile(r"^[ \t]*(?:from +([\w.]+) +)?import +\(?([\w., ]*)", re.MULTILINE)
RUN_SCRIPT_PATH = re.compile(r"""run_script\(\s*["']([^"']+)""")


def imports_in(source: str) -> list[tuple[str, list[str]]]:
    """Returns each imported module, with the names that are taken from it."""
    found: list[tuple[str, list[str]]] = []
    for module, listed in IMPORT.findall(source):
        names = [part.split()[0] for part in listed.split(",") if part.strip()]
        found += [(module, names)] if module else [(name, []) for name in names]
    return found


def preload(glue: str) -> None:
    """Imports safe libraries, searching from `glue`, the user's file with the Node."""
    known = (sys.stdlib_module_names | PACKAGES) - WITH_EFFECTS
    roots = [folder for folder in sys.path if not is_library(folder + os.sep)]
    paths, seen = [glue], {""}
    for path in paths:
        source = ""
        with suppress(OSError), FileIO(path) as file:
            source = file.readall().decode(errors="replace")
        for script in RUN_SCRIPT_PATH.findall(source) if path == glue else ():
            paths.append(os.path.abspath(os.path.join(os.path.dirname(glue), script)))
            roots.append(os.path.dirname(paths[-1]))
            with suppress(OSError, SyntaxError, ValueError):
                compile_file(paths[-1])
        for module, names in imports_in(source):
            top = module.partition(".")[0]
            if top in known:
                if not any(access(f"{root}/{top}.py", os.F_OK) for root in roots):
                    with suppress(Exception):
                        __import__(module, fromlist=names)
            elif top not in seen and top != __package__ and len(paths) < MAX_FILES:
                seen.add(top)
                for root in roots:
                    paths += sources_at(os.path.join(root, top))[:MAX_FILES]
