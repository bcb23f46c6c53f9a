"""Makes the kit's modules importable, and lets tests stand in tables.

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
    """Its text is "error: ..." for a user's mistake, "invalid: ..." for a finding."""


def give_up(output: dict[str, str]) -> NoReturn:
    [(key, text)] = output.items()
    raise Ended(f"{key}: {text}")


def suspect(_: str, text: str) -> NoReturn:
    """Ends as raftsim does if the file does not work in its smoke run either."""
    raise Ended(f"error: {text}")


def ask(_: str, name: str) -> list[str]:
    """Knows only the plainest names. tests/tools/program has the others."""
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
