"""Replaces the os calls about the node's process: its id, signals, and its exit."""

import errno
import os
import sys
from typing import Any, NoReturn

from . import problems
from .machine import error
from .patching import replace
from .pipe import pipe

# The base of simulated process ids. It exceeds all real ones, so /proc has none of them.
BASE_PID = 5_000_000
PARENT_PID = 1  # the simulated result of os.getppid()


class Process:  # holds the simulated process id, which differs at each start
    id = BASE_PID

    def begin(self, node: int, incarnation: int) -> None:
        """Sets the id from the node's id and the number of this start of the node."""
        self.id = BASE_PID + 100 * incarnation + node


process = Process()


def report_exit(*arguments: Any) -> NoReturn:
    """Reports a crash, with the exception that is being handled if there is one."""
    if (handled := sys.exc_info()[1]) is not None:
        problems.crashed(handled)
    pipe.give_up({"crashed": "it ended or signalled a process" + problems.here()})


def kill(pid: int, signal: int) -> None:
    """Replaces os.kill(). Any signal but 0 to an existing process counts as a crash."""
    if abs(pid) not in (0, PARENT_PID, process.id):
        raise error(errno.ESRCH)
    if signal:
        report_exit()


def group_of(pid: int) -> int:  # replaces os.getpgid() and os.getsid()
    kill(pid, 0)
    return pid or process.id


def install() -> None:  # puts these replacements into the module os
    replace(os, getpid=lambda: process.id, getpgrp=lambda: process.id,
            getppid=lambda: PARENT_PID, getpgid=group_of, getsid=group_of,
            kill=kill, killpg=kill, _exit=report_exit, abort=report_exit)
