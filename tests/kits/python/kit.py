"""Test support: imports the modules of the Python kit (the adapter), and runs tables.

Importing the real package would put this process under the simulator. So an empty
package with the same folder takes its place, and an output that ends a run is raised.
"""

import importlib
import sys
import types
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any, NoReturn

FOLDER = Path(__file__).resolve().parents[3] / "tools/nodes/python/raftsim"


class Ended(BaseException):
    """Raised when the kit ends a run: "error: " is a mistake, "invalid: " a finding."""


def give_up(output: dict[str, str]) -> NoReturn:
    [(key, text)] = output.items()
    raise Ended(f"{key}: {text}")


def suspect(_: str, text: str) -> NoReturn:
    """Replaces problems.suspect(), and treats the suspicion as a confirmed mistake."""
    raise Ended(f"error: {text}")


def ask(_: str, name: str) -> list[str]:
    """Replaces pipe.ask() for the names of roles, of which it knows only three."""
    return [role for role in ("follower", "candidate", "leader") if role in name.lower()]


def module(name: str) -> Any:
    return importlib.import_module(f"raftsim.{name}")


sys.modules["raftsim"] = types.ModuleType("raftsim")
sys.modules["raftsim"].__path__ = [str(FOLDER)]
module("pipe").pipe.give_up = give_up
module("pipe").pipe.ask = ask
module("problems").suspect = suspect
module("problems").show = lambda error: None


class Table(unittest.TestCase):
    """Each row of ROWS is a test: its name, the arguments of run_row(), and the result.
    If the run has to end, the result is an Ended with the start of its text."""

    ROWS: dict[str, tuple[Any, ...]] = {}
    run_row: Callable[..., Any]

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        for name, row in vars(cls).get("ROWS", {}).items():
            setattr(cls, f"test: {name}", lambda self, row=row: self.check(*row))

    def check(self, *row: Any) -> None:
        module("scheduler").scheduler.__init__()
        module("addresses").addresses.__init__()
        *arguments, wanted = row
        try:
            got = self.run_row(*arguments)
        except Ended as ended:
            self.assertIsInstance(wanted, Ended, ended)
            self.assertEqual(str(ended)[:len(str(wanted))], str(wanted))
        else:
            self.assertEqual(got, wanted)


def mistake(text: str) -> Ended:
    return Ended(f"error: {text}")


def finding(text: str) -> Ended:
    return Ended(f"invalid: {text}")
