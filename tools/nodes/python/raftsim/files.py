"""Replaces open(), and the os and fcntl calls on open files, by simulated ones.

A parameter `number` is a simulated descriptor as raftsim counts it: the Raft's - FIRST.
"""

import builtins
import errno
import fcntl
import io
import os
from collections.abc import Callable
from contextlib import suppress
from os import open as real_open
from typing import Any

from . import mapping
from .descriptors import FIRST, fstat, number_of, redirect, scatter, table
from .machine import error, machine
from .patching import replace
from .paths import OWN_FOLDER, NamedFile, absolute, is_folder, paths, with_inode
from .scheduler import scheduler

NULL_DEVICES = ("/dev/null", "/dev/stdout", "/dev/stderr")  # opened as /dev/null
# The flags of os.open(), apart from the access mode, for each mode letter of open().
MODE_FLAGS = {"r": 0, "w": os.O_CREAT | os.O_TRUNC, "a": os.O_CREAT | os.O_APPEND,
              "x": os.O_CREAT | os.O_EXCL}

# The open flags that go to raftsim unchanged: all common processors number them alike.
PORTABLE_FLAGS = (os.O_ACCMODE | os.O_CREAT | os.O_EXCL | os.O_TRUNC | os.O_APPEND
                  | os.O_SYNC)

READ_SIZE = 1 << 20  # the most bytes in one read of readall() or copy_range()


class OpenFile(NamedFile):  # an open file whose writes show in its memory maps
    def write(self, number: int, data: Any) -> int:
        size = super().write(number, data)
        mapping.show_change(number, -1, size)
        return size


def os_open(path: Any, flags: int, mode: int = 0o777, *, dir_fd: Any = None) -> int:
    full = absolute(path, dir_fd)
    if full in NULL_DEVICES:
        return real_open(os.devnull, os.O_RDWR)
    if flags & os.O_TMPFILE == os.O_TMPFILE:
        number = os_open(OWN_FOLDER + "/unnamed", os.O_RDWR | os.O_CREAT)
        os.remove(OWN_FOLDER + "/unnamed")
        return number
    real = paths.real(full)
    if real and flags & os.O_CREAT and flags & os.O_EXCL:
        raise error(errno.EEXIST, path)
    if is_folder(real):
        paths.provide(full)
    elif flags & os.O_CREAT:
        paths.check_new_file(full)
    elif real:
        paths.real_reads.add(full)
        if flags & (os.O_ACCMODE | os.O_TRUNC):
            paths.check_new_file(full)
        return real_open(full, flags & (os.O_DIRECTORY | os.O_NOFOLLOW))
    elif scheduler.idle is None:
        raise error(errno.ENOENT, path)
    sent = flags & PORTABLE_FLAGS | (0o200000 if flags & os.O_DIRECTORY else 0)
    number = machine.call("open", -1, paths.name(full), sent, path=path)[0]
    if flags & os.O_CREAT and paths.is_setup():
        paths.setup_files.append(full)
    table.add(number, OpenFile(flags, full))
    if flags & os.O_TRUNC:
        mapping.show_change(number, 0, 0)
    return int(number) + FIRST


class FileIO(io.RawIOBase):
    """Replaces io.FileIO, for both simulated and real descriptors."""

    number, closefd = -1, False  # `number` is here the descriptor that the Raft sees
    known_offset: int | None = None  # the file position, cached during open(); else None

    def __init__(self, file: Any, mode: str = "r", closefd: bool = True,
                 opener: Callable[[Any, int], int] | None = None) -> None:
        kinds = [char for char in mode if char not in "b+"]
        if len(kinds) != 1 or kinds[0] not in MODE_FLAGS:
            raise ValueError(f"invalid mode: {mode!r}")
        self.name, self.mode = file, kinds[0] + "b" + "+" * ("+" in mode)
        if not isinstance(file, int):
            if not closefd:
                raise ValueError("Cannot use closefd=False with file name")
            access = os.O_RDWR if "+" in mode else os.O_WRONLY * self.writable()
            file = (opener or os_open)(file, MODE_FLAGS[kinds[0]] | access)
        elif file >= FIRST:
            table.get(file - FIRST)
        self.number, self.closefd = file, closefd
        if not self.writable() and self.seekable() and is_folder(os.fstat(file)):
            self.closefd = file is not self.name
            raise error(errno.EISDIR, self.name)
        if "a" in mode and self.seekable():
            self.seek(0, os.SEEK_END)

    def fileno(self) -> int:
        if self.closed:
            raise ValueError("I/O operation on closed file")
        return self.number

    def readable(self) -> bool:
        return "r" in self.mode or "+" in self.mode

    def writable(self) -> bool:
        return "r" not in self.mode or "+" in self.mode

    def seekable(self) -> bool:
        if self.number >= FIRST:
            return isinstance(table.open.get(self.number - FIRST), NamedFile)
        with suppress(OSError):
            return self.tell() >= 0
        return False

    def readinto(self, buffer: Any) -> int | None:
        with suppress(BlockingIOError):
            return os.readv(self.fileno(), [buffer])
        return None

    def readall(self) -> bytes:
        return b"".join(iter(lambda: os.read(self.fileno(), READ_SIZE), b""))

    def write(self, data: Any) -> int | None:
        with suppress(BlockingIOError):
            return os.write(self.fileno(), data)
        return None

    def seek(self, offset: int, whence: int = 0) -> int:
        if self.known_offset is not None:
            return self.known_offset
        return os.lseek(self.fileno(), offset, whence)

    def truncate(self, size: int | None = None) -> int:
        size = self.tell() if size is None else size
        os.ftruncate(self.fileno(), size)
        return size

    def close(self) -> None:
        is_open = not self.closed
        super().close()
        if is_open and self.closefd:
            os.close(self.number)


def open_file(file: Any, mode: str = "r", buffering: int = -1,
              encoding: str | None = None, errors: str | None = None,
              newline: str | None = None, closefd: bool = True,
              opener: Callable[[Any, int], int] | None = None) -> Any:  # replaces open()
    if "b" in mode and ("t" in mode or encoding or errors or newline is not None):
        raise ValueError("binary mode doesn't take an encoding, errors or newline")
    if "b" not in mode and buffering == 0:
        raise ValueError("can't have unbuffered text I/O")
    file = file if isinstance(file, int) else os.fspath(file)
    raw = FileIO(file, mode.replace("t", ""), closefd, opener)
    if buffering == 0:
        return raw
    layers: Any = io
    if raw.number >= FIRST and table.open[raw.number - FIRST].flags & os.O_DSYNC:
        # Its writes block, and the buffers in C would hold a real lock meanwhile.
        layers = __import__("_pyio")
    layer = (layers.BufferedRandom if "+" in mode else
             layers.BufferedReader if "r" in mode else layers.BufferedWriter)
    is_new = opener is None and not isinstance(file, int) and "a" not in mode
    raw.known_offset = 0 if is_new or not raw.seekable() else raw.tell()
    stream = layer(raw, buffering if buffering > 1 else io.DEFAULT_BUFFER_SIZE)
    if "b" not in mode:
        stream = layers.TextIOWrapper(stream, encoding or "utf-8", errors, newline,
                                      buffering == 1)
        stream.mode = mode
    raw.known_offset = None
    return stream


def pread(number: int, size: int, offset: int) -> bytes:
    return bytes.fromhex(machine.call("pread", number, size, offset)[1])


def pwrite(number: int, data: Any, offset: int) -> int:
    size: int = machine.call("pwrite", number, memoryview(data).hex(), offset)[0]
    mapping.show_change(number, offset, size)
    return size


def pwritev(number: int, buffers: Any, offset: int, flags: int = 0) -> int:
    size = pwrite(number, b"".join(buffers), offset)
    if flags and flags & (os.RWF_DSYNC | os.RWF_SYNC):
        fsync(number)
    return size


def resize(call: str, number: int, size: int) -> None:
    """Sets the size in bytes if `call` is "truncate"; "allocate" only grows the file."""
    machine.call(call, number, size)
    mapping.show_change(number, 0, 0)


def truncate(path: Any, length: int) -> None:
    with FileIO(path, "w", not isinstance(path, int),
                lambda name, _: os_open(name, os.O_WRONLY)) as file:
        file.truncate(length)


def fsync(number: int) -> None:
    machine.call("fsync", number)


def sync() -> None:
    with suppress(OSError):
        machine.call("sync")


def status_of(number: int) -> os.stat_result:  # replaces os.fstat()
    opened, found = table.open[number], fstat(number)
    return with_inode(found, opened.path) if isinstance(opened, NamedFile) else found


def copy_range(src: int, dst: int, count: int, offset_src: int | None = None,
               offset_dst: int | None = None) -> int:  # replaces os.copy_file_range()
    at = os.lseek(src, 0, os.SEEK_CUR) if offset_src is None else offset_src
    data = os.pread(src, min(count, READ_SIZE), at)
    size = os.write(dst, data) if offset_dst is None else os.pwrite(dst, data, offset_dst)
    if offset_src is None:
        os.lseek(src, size, os.SEEK_CUR)
    return size


def flock(file: Any, operation: int) -> None:
    """Locks a simulated file. Ignores a real one, whose lock other nodes would see."""
    while (number := number_of(file) - FIRST) >= 0:
        try:
            machine.call("flock", number, operation & ~fcntl.LOCK_NB)
            return
        except BlockingIOError:
            if operation & fcntl.LOCK_NB:
                raise
        scheduler.block((scheduler.spinning,), None)


def lockf(file: Any, *arguments: Any) -> None:
    """Only checks the descriptor, because lockf() excludes only other processes."""
    os.fstat(number_of(file))


def closerange(low: int, high: int) -> None:
    """Closes only simulated descriptors, because real ones connect to raftsim."""
    for number in [number for number in table.open if low <= number + FIRST < high]:
        table.close(number)


def raise_not_a_terminal(*arguments: Any) -> None:
    raise error(errno.ENOTTY)


def install() -> None:  # puts these replacements into os, fcntl, io and builtins
    calls: dict[str, Callable[..., Any]] = {
        "pread": pread, "pwrite": pwrite, "pwritev": pwritev, "fstat": status_of,
        "preadv": lambda number, views, offset, flags=0: scatter(
            lambda size: pread(number, size, offset), views),
        "lseek": lambda number, *target: machine.call("seek", number, *target)[0],
        "ftruncate": lambda number, size: resize("truncate", number, size),
        "posix_fallocate": lambda number, at, size: resize("allocate", number, at + size),
        "posix_fadvise": lambda *_: None, "device_encoding": lambda number: None,
        "fsync": fsync, "fdatasync": fsync,
        **dict.fromkeys(("get_terminal_size", "grantpt", "ptsname", "tcgetpgrp",
                         "tcsetpgrp", "ttyname", "unlockpt"), raise_not_a_terminal)}
    for name, simulated in calls.items():
        redirect(os, name, simulated)
    replace(os, open=os_open, truncate=truncate, sync=sync, copy_file_range=copy_range,
            sendfile=lambda out_fd, in_fd, offset, count: copy_range(in_fd, out_fd, count,
                                                                     offset),
            lockf=lockf, closerange=closerange)
    replace(fcntl, flock=flock, lockf=lockf)
    replace(io, open=open_file, FileIO=FileIO)
    replace(builtins, open=open_file)
