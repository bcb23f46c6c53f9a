"""Redirects the Raft's prints and logs: discarded, or shown with RAFTSIM_PRINTS=1."""

import io
import os
import sys
from io import FileIO
from os import write
from typing import Any

from .scheduler import scheduler


class Prints(io.RawIOBase):
    """Standard error, with the node and its clock before each line."""

    node = 0  # the id of this node
    is_mid_line = False  # the last write did not end its line

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return 2

    def close(self) -> None:
        """Does nothing, because all log files share this stream."""

    def write(self, data: Any) -> int:
        seconds = (scheduler.now_us - scheduler.ahead_us) / 1e6
        for line in bytes(data).splitlines(keepends=True):
            label = b"" if self.is_mid_line else b"[%d %.6f] " % (self.node, seconds)
            write(2, label + line)
            self.is_mid_line = not line.endswith(b"\n")
        return len(data)


shown = Prints() if os.environ.get("RAFTSIM_PRINTS") else None  # None: no output


def stream() -> Any:  # returns a new text stream for stdout, stderr or a log file
    raw: Any = shown or FileIO(os.devnull, "w")
    return io.TextIOWrapper(raw, "utf-8", "backslashreplace", write_through=bool(shown))


def install() -> None:  # redirects stdout and stderr
    sys.stdout, sys.stderr = stream(), stream()
