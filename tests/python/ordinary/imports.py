"""Imports each library of the command line that is installed, and says which."""

import importlib
import sys

for name in sys.argv[1:]:
    try:
        importlib.import_module(name)
        print("imported:", name)
    except ModuleNotFoundError as error:
        if not name.startswith(error.name):
            raise
        print("left out:", name)
