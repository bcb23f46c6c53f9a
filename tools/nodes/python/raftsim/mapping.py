"""Replaces mmap.mmap, so that simulated files can be mapped.

Each map really maps a copy of the file in memory. Its changes go to the simulated file
before each system call and each output to raftsim: a killed process would keep them.
"""

import errno
import mmap
import os
from collections.abc import Callable
from mmap import mmap as real_mmap
from os import close, ftruncate
from os import open as real_open
from typing import Any
from weakref import WeakSet

from . import problems
from .descriptors import FIRST, fstat, table
from .machine import error, machine
from .patching import replace
from .paths import NamedFile, paths

real_memfd_create = getattr(os, "memfd_create", None)  # None if this Python lacks it


class FileCopy:
    """The copy of a simulated file that its maps share, in the real file `memory`."""

    def __init__(self) -> None:
        self.memory = (real_memfd_create("map") if real_memfd_create else
                       real_open("/dev/shm", os.O_TMPFILE | os.O_RDWR))
        self.number = -1  # raftsim's descriptor for the file
        self.maps: WeakSet[Map] = WeakSet()  # the maps of this file that still exist
        self.mapped: Any = bytearray()  # the current content
        self.written = bytearray()  # the content that the simulated file has

    def load(self, size: int, start: int, end: int) -> None:
        """Resizes the copy to `size` bytes, and reads bytes `start` to `end` into it."""
        if size != len(self.written):
            ftruncate(self.memory, size)
            self.mapped = real_mmap(self.memory, size) if size else bytearray()
            self.written[size:] = bytes(max(0, size - len(self.written)))
        while start < min(end, size):
            count, text = machine.call("pread", self.number, end - start, start)
            part = slice(start, start + count)
            self.mapped[part] = self.written[part] = bytes.fromhex(text)
            start += count

    def write_back(self, continues: bool) -> bool:
        """Writes the changes to the file, and returns whether there were any. A kill
        keeps all or none, together with the last copy's if this write `continues` it."""
        if self.written == self.mapped:
            return False
        with memoryview(self.mapped) as mapped:
            start = self.first_change(mapped, 0, len(mapped))
            end = self.first_change(mapped, len(mapped), 0)
            while start < end:
                size = machine.call("store", self.number, mapped[start:end].hex(), start,
                                    int(continues))[0]
                self.written[start:start + size] = mapped[start:start + size]
                start += size
        return True

    def first_change(self, mapped: memoryview, near: int, far: int) -> int:
        while abs(far - near) > 1:
            middle = (near + far) // 2
            low, high = sorted((near, middle))
            is_same = self.written.startswith(mapped[low:high], low)
            near, far = (middle, far) if is_same else (near, middle)
        return near


copies: dict[int, FileCopy] = {}  # by the file's inode


def write_back() -> None:  # writes the changes in all maps to their simulated files
    machine.write_back = None
    has_stored = False
    for inode, copy in list(copies.items()):
        try:
            has_stored |= copy.write_back(has_stored)
        except OSError as failure:  # Linux would send SIGBUS
            problems.crashed(failure)
        if all(one.closed for one in copy.maps):
            del copies[inode]
            machine.close(copy.number)
            close(copy.memory)
    machine.write_back = write_back if copies else None


def show_change(number: int, offset: int, size: int) -> None:
    """Updates the maps of descriptor `number` after a write of `size` bytes at `offset`
    (-1: they end at the file position), or after a resize (`size` is 0)."""
    if copies and (found := fstat(number)).st_ino in copies:
        if table.open[number].flags & os.O_APPEND:
            offset = found.st_size - size
        elif offset < 0:
            offset = machine.call("seek", number, 0, os.SEEK_CUR)[0] - size
        copies[found.st_ino].load(found.st_size, offset, offset + size)


def with_write_back(name: str) -> Callable[..., Any]:
    """Wraps mmap's method `name` to call write_back() first, so changes stay ordered."""
    method = getattr(real_mmap, name)

    def change(self: "Map", *arguments: Any) -> Any:
        write_back()
        return method(self, *arguments)

    return change


class Map(real_mmap):  # replaces mmap.mmap
    copy: FileCopy | None = None  # the file's copy; None unless writes reach the file
    offset = 0  # where the map begins in the file, in bytes

    def __new__(cls, fileno: int, length: int, flags: int = mmap.MAP_SHARED,
                prot: int = mmap.PROT_READ | mmap.PROT_WRITE, access: int = 0,
                offset: int = 0, **options: Any) -> "Map":
        arguments = length, flags, prot, access, offset
        new: Callable[..., Map] = super().__new__
        if fileno < FIRST:
            return new(cls, fileno, *arguments, **options)
        opened, found = table.get(fileno - FIRST), fstat(fileno - FIRST)
        writes = (access == mmap.ACCESS_WRITE if access else
                  flags & mmap.MAP_SHARED and prot & mmap.PROT_WRITE)
        if not isinstance(opened, NamedFile):
            raise error(errno.ENODEV)
        if opened.flags & os.O_WRONLY or writes and not opened.flags & os.O_RDWR:
            raise error(errno.EACCES)
        copy = copies.get(found.st_ino)
        if copy is None:
            copy = FileCopy()
            copy.number = open_again(fileno - FIRST, opened)
            copy.load(found.st_size, 0, found.st_size)
            copies[found.st_ino], machine.write_back = copy, write_back
        self = new(cls, copy.memory, *arguments, **options)
        self.copy, self.offset = copy if writes else None, offset
        copy.maps.add(self)
        return self

    __setitem__, write = with_write_back("__setitem__"), with_write_back("write")
    write_byte, move = with_write_back("write_byte"), with_write_back("move")

    def resize(self, length: int) -> None:
        write_back()
        super().resize(length)
        if self.copy is not None:
            self.copy.load(self.offset + length, 0, 0)
            machine.call("truncate", self.copy.number, self.offset + length)

    def flush(self, *part: Any, **options: Any) -> None:
        super().flush(*part, **options)
        if self.copy is not None:
            machine.call("fsync", self.copy.number)


def open_again(number: int, opened: NamedFile) -> int:
    """Returns a second descriptor for the file, whose writes neither append nor sync."""
    if opened.flags == os.O_RDWR or fstat(number).st_nlink == 0:
        return int(machine.call("dup", number, -1)[0])
    return int(machine.call("open", -1, paths.name(opened.path), os.O_RDWR)[0])


def install() -> None:
    replace(mmap, mmap=Map)
