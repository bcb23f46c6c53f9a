#!/usr/bin/env python3
"""Runs the unit tests of the Python kit: run.py [PATTERN of files]."""

import sys
import unittest
from pathlib import Path


def main() -> int:
    if sys.version_info < (3, 11):
        print("left out: the unit tests of the Python kit: it needs Python 3.11")
        print("Synthesis: Tested: 0 | Passing: 0")
        return 0
    tests = unittest.defaultTestLoader.discover(str(Path(__file__).parent), *sys.argv[1:])
    result = unittest.TextTestRunner().run(tests)
    failed = len(result.failures) + len(result.errors)
    print(f"Synthesis: Tested: {result.testsRun} | Passing: {result.testsRun - failed}")
    return 0 if result.testsRun and not failed else 1


if __name__ == "__main__":
    sys.exit(main())
