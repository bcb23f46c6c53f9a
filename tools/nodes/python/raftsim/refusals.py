"""Refuses by name what cannot be simulated, and says how to get around it.

This guards against accidents, not against a Raft that wants to get out.
"""

import errno
import os
import signal
import sys
import traceback
from typing import Any, NoReturn

from . import problems
from .patching import is_library, replace

PROCESSES = ("Start one node in start(), and not a launcher. If the node itself uses "
             "multiprocessing, write 'multiprocessing.Process = threading.Thread' and "
             "'multiprocessing.Queue = queue.Queue' before you import it.")
STORAGE = "In start(), give your Raft a storage class that uses open() or sqlite3."


def refuse(what: str, advice: str) -> NoReturn:
    problems.mistake(f"{what} cannot be simulated; it is used{problems.here()}. {advice}")


def audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event in {"subprocess.Popen", "os.system", "os.exec", "os.posix_spawn"}:
        child_process()
    elif event == "sqlite3.connect":
        name = os.fsdecode(arguments[0])
        if ":memory:" not in name and "mode=memory" not in name:
            refuse("sqlite3.Connection() on a file", "Use sqlite3.connect().")
    elif event == "socket.__new__":
        refuse("A real socket, as for TLS,", "Turn TLS off, and use the module socket.")
    elif event == "open" and isinstance(arguments[0], str) and arguments[1]:
        if arguments[1] not in ("r", "rb") and arguments[0] != os.devnull:
            refuse("Writing a real file with io.FileIO", STORAGE)


def child_process(*arguments: Any, **options: Any) -> NoReturn:
    """Libraries run programs to learn about the machine, and do without them."""
    for frame in reversed(traceback.extract_stack()):
        if not is_library(frame.filename):
            break
        if frame.name == "<module>" or os.path.basename(frame.filename) == "platform.py":
            raise FileNotFoundError(errno.ENOENT, "no program can be run under raftsim")
    refuse("A child process", PROCESSES)


def system(command: Any) -> int:
    """A server that shows its state clears the screen first."""
    return 0 if command in ("clear", "cls") else child_process()


def alarm(*arguments: Any) -> NoReturn:
    refuse("A timer that sends a signal", "In start(), replace it by a threading.Timer.")


def real_descriptor(name: str) -> Any:
    """Nothing would ever come from one."""
    return lambda *_, **__: refuse(f"os.{name}()", "In start(), replace it by a pipe.")


def install() -> None:
    sys.addaudithook(audit)
    replace(os, fork=child_process, forkpty=child_process, system=system)
    replace(sys.modules.get("_posixsubprocess") or __import__("_posixsubprocess"),
            fork_exec=child_process)
    for name in "eventfd", "timerfd_create", "splice":
        replace(os, **{name: real_descriptor(name)})
    replace(signal, alarm=alarm, setitimer=alarm, set_wakeup_fd=lambda *_, **__: -1)
