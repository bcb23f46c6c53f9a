"""Redirects the Raft's prints and logs. raftsim gets them if it asks, to show the last
ones with a failure. RAFTSIM_PRINTS=1 shows them all."""

import io
import os
import sys
from io import FileIO
from os import write
from typing import Any

from .scheduler import scheduler


class Prints(FileIO):
    """/dev/null, whose writes may go to standard error instead. A line that is shown
    begins with the node and its clock."""

    node = 0  # the id of this node
    is_shown = bool(os.environ.get("RAFTSIM_PRINTS"))
    is_sent = False  # whether raftsim has asked for the prints
    is_mid_line = False  # the last write did not end its line

    def fileno(self) -> int:
        return 2 if self.is_shown else super().fileno()

    def close(self) -> None:
        """Does nothing, because all log files share this stream."""

    def write(self, data: Any) -> int:
        if self.is_sent:  # between the marks of the protocol's "marks_prints"
            write(2, b"\x0e" + bytes(data).replace(b"\x0f", b"?") + b"\x0f")
        if not self.is_shown:
            return len(data)
        seconds = (scheduler.now_us - scheduler.ahead_us) / 1e6
        for line in bytes(data).splitlines(keepends=True):
            label = b"" if self.is_mid_line else b"[%d %.6f] " % (self.node, seconds)
            write(2, label + line)
            self.is_mid_line = not line.endswith(b"\n")
        return len(data)


raw: Any = Prints(os.devnull, "w")


def stream() -> Any:  # returns a new text stream for stdout, stderr or a log file
    return io.TextIOWrapper(raw, "utf-8", "backslashreplace", write_through=True)


def install() -> None:  # redirects stdout and stderr
    sys.stdout, sys.stderr = stream(), stream()
