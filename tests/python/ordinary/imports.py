"""Imports the libraries of the command line, or else all modules of Python itself."""

import importlib
import sys

# These open a browser or a window, or print a poem.
WITH_EFFECTS = {"antigravity", "idlelib", "this", "turtle", "turtledemo"}

for name in sys.argv[1:] or sorted(sys.stdlib_module_names - WITH_EFFECTS):
    try:
        importlib.import_module(name)
        print("imported:", name)
    except ImportError as error:
        print("missing:", name, error)
    except Exception as error:
        print("failed:", name, repr(error))
print("end: all were tried")
