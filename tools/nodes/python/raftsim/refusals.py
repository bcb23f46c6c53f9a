"""Ends the run, with advice, if the Raft uses something that cannot be simulated.

This guards against accidents, not against a Raft that wants to get out.
"""

import errno
import os
import signal
import sys
import traceback
from collections.abc import Callable
from typing import Any, NoReturn

from . import problems
from .patching import LIBRARY_FOLDERS, is_library, replace

# Advice for a Raft that uses child processes.
PROCESSES = ("Start one node in start(), and not a launcher. If the node itself uses "
             "multiprocessing, write 'multiprocessing.Process = threading.Thread' and "
             "'multiprocessing.Queue = queue.Queue' before you import it.")
# Advice for a Raft with a storage engine in C.
STORAGE = "In start(), give your Raft a storage class that uses open() or sqlite3."

# The functions of os that are not simulated, and the advice for each.
REFUSED_FUNCTIONS = {
    "symlink": "In start(), replace it by os.link() or shutil.copy().",
    **dict.fromkeys(("mkfifo", "eventfd_read", "eventfd_write"),
                    "In start(), replace it by code that uses os.pipe()."),
    **dict.fromkeys(("eventfd", "timerfd_create", "splice"),
                    "In start(), replace it by a pipe."),
    **dict.fromkeys(("chroot", "mknod", "getxattr", "setxattr", "removexattr", "statx",
                     "openpty", "posix_openpt", "login_tty", "setns", "pidfd_open",
                     "timerfd_gettime", "timerfd_gettime_ns", "timerfd_settime",
                     "timerfd_settime_ns"),
                    "In start(), replace that call."),
}

# The audit events which show that an unreplaced function is changing a real file.
FILE_EDIT_EVENTS = {"open", "os.chmod", "os.chown", "os.link", "os.mkdir", "os.remove",
                    "os.removexattr", "os.rename", "os.rmdir", "os.setxattr",
                    "os.symlink", "os.truncate", "os.utime", "sqlite3.connect"}
WRITING_FLAGS = os.O_ACCMODE | os.O_CREAT | os.O_TRUNC  # open() flags that change a file
EXEMPT_PATHS = LIBRARY_FOLDERS[1], "<frozen importlib"  # code that may change real files


def refuse(what: str, advice: str) -> NoReturn:  # ends the run: `what` is unsupported
    problems.mistake(f"{what} cannot be simulated; it is used{problems.here()}. {advice}")


def refusal(what: str, advice: str) -> Callable[..., NoReturn]:
    """Returns a function that calls refuse(what, advice), whatever its arguments."""
    return lambda *arguments, **options: refuse(what, advice)


refuse_tls = refusal("TLS", "Configure your Raft without it.")  # stands in for TLS calls


def audit(event: str, arguments: tuple[Any, ...]) -> None:
    """The audit hook, which refuses real processes, sockets and changes of files."""
    if event in {"subprocess.Popen", "os.system", "os.exec", "os.posix_spawn"}:
        child_process()
    elif event == "socket.__new__":
        refuse("A real socket, as for TLS,", "Turn TLS off, and use the module socket.")
    elif event in FILE_EDIT_EVENTS:
        path = arguments[0]
        if event == "open" and (isinstance(path, int) or path == os.devnull
                                or not arguments[2] & WRITING_FLAGS):
            return
        if not sys._getframe(1).f_code.co_filename.startswith(EXEMPT_PATHS):
            refuse(f"The original {event}(), which would change a real file,",
                   "Call it by its public name, and import raftsim first.")


def child_process(*arguments: Any, **options: Any) -> NoReturn:
    """Refuses a child process. A library that probes the machine gets ENOENT instead."""
    for frame in reversed(traceback.extract_stack()):
        if not is_library(frame.filename):
            break
        if frame.name == "<module>" or os.path.basename(frame.filename) == "platform.py":
            raise FileNotFoundError(errno.ENOENT, "no program can be run under raftsim")
    refuse("A child process", PROCESSES)


def system(command: Any) -> int:
    """Replaces os.system(). It ignores clearing the screen, and refuses all else."""
    return 0 if command in ("clear", "cls") else child_process()


def install() -> None:  # adds the audit hook, and replaces the refused functions
    sys.addaudithook(audit)
    for name, advice in REFUSED_FUNCTIONS.items():
        replace(os, **{name: refusal(f"os.{name}()", advice)})
    replace(__import__("_posixshmem"), shm_open=refusal("Shared memory", PROCESSES))
    replace(os, fork=child_process, forkpty=child_process, system=system)
    replace(sys.modules.get("_posixsubprocess") or __import__("_posixsubprocess"),
            fork_exec=child_process)
    alarm = refusal("A timer that sends a signal",
                    "In start(), replace it by a threading.Timer.")
    replace(signal, alarm=alarm, setitimer=alarm, set_wakeup_fd=lambda *_, **__: -1)
