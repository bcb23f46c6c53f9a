"""A virtual file system (VFS) for SQLite, on the node's simulated disk and clock.

SQLite holds real mutexes while it calls this layer, so nothing here may block. It works
on images in memory, and notes each system call that its own layer for Unix would make.
databases.py makes those calls, in their order, before a statement returns.
"""

import ctypes
import os
import time
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from ctypes import POINTER, c_char_p, c_int, c_int64, c_void_p
from typing import Any

from . import problems
from .paths import absolute, paths, sync
from .randomness import entropy
from .scheduler import scheduler

# The constants of sqlite3.h, without the prefix SQLITE_.
BUSY, CANTOPEN, NOTFOUND, SHORT_READ = 5, 14, 12, 522  # result codes
OPEN_READWRITE, OPEN_CREATE, OPEN_DELETEONCLOSE, OPEN_MAIN_DB = 2, 4, 8, 0x100
OPEN_ANY_JOURNAL = 0x800 | 0x4000 | 0x80000  # main or super journal, or WAL
SHARED, RESERVED, PENDING, EXCLUSIVE = 1, 2, 3, 4  # levels of file locks
SHM_UNLOCK, SHM_EXCLUSIVE = 1, 8  # flags for locks on the WAL index
POWERSAFE_OVERWRITE = 0x1000  # device flag: a write does not damage nearby bytes
UNIX_EPOCH_JULIAN_MS = 210_866_760_000_000  # 1970 as a Julian day number, in ms


class Image:  # the contents of one file, in memory
    def __init__(self, data: bytes = b"") -> None:
        self.data = bytearray(data)
        self.handles: list[Handle] = []  # SQLite's open handles of this file
        self.regions: list[Any] = []  # shared memory: its write-ahead log (WAL) index


class Handle:
    """One of SQLite's open files. A temporary one has no path. `syncs_folder` says
    whether its next fsync also syncs the folder, as for a new journal."""

    def __init__(self, image: Image, path: str, flags: int) -> None:
        self.image, self.path = image, path
        self.number: int | None = None  # its descriptor, from its first change on
        self.is_changed = False  # whether a system call was ever queued for it
        self.syncs_folder = bool(flags & OPEN_CREATE and flags & OPEN_ANY_JOURNAL)
        self.level = 0  # the level of its file lock: 0 for none, or SHARED to EXCLUSIVE
        self.slots: dict[int, bool] | None = None  # WAL index locks; True: exclusive
        image.handles.append(self)

    def later(self, call: Callable[..., object], *arguments: Any) -> None:
        """Queues call(descriptor, *arguments) in `layer.calls`."""
        if not self.path:
            return
        if not self.is_changed:
            self.is_changed = True
            layer.calls.append(self.open)
        layer.calls.append(lambda: call(self.number, *arguments))

    def open(self) -> None:
        self.number = os.open(self.path, os.O_RDWR | os.O_CREAT)

    def others(self) -> list["Handle"]:
        return [other for other in self.image.handles if other is not self]

    def close(self) -> None:
        self.image.handles.remove(self)
        if self.is_changed:
            self.later(os.close)

    def read(self, buffer: int, size: int, offset: int) -> int:
        data = bytes(self.image.data[offset:offset + size])
        ctypes.memmove(buffer, data.ljust(size, b"\0"), size)
        return SHORT_READ if len(data) < size else 0

    def write(self, buffer: int, size: int, offset: int) -> None:
        data = ctypes.string_at(buffer, size)
        self.image.data += bytes(max(0, offset - len(self.image.data)))
        self.image.data[offset:offset + size] = data
        self.later(write_all, data, offset)

    def truncate(self, size: int) -> None:
        self.image.data[size:] = bytes(max(0, size - len(self.image.data)))
        self.later(os.ftruncate, size)

    def sync(self, flags: int) -> None:
        self.later(os.fsync)
        if self.syncs_folder:
            self.syncs_folder = False
            self.later(lambda _: sync(os.path.dirname(self.path)))

    def file_size(self, size: Any) -> None:
        size[0] = len(self.image.data)

    def lock(self, level: int) -> int:
        """Raises the lock level. The user's state() cannot wait, so may always read."""
        highest = max((other.level for other in self.others()), default=0)
        if level == SHARED:
            if highest >= PENDING and scheduler.current is not scheduler.observer:
                return BUSY
        elif highest >= RESERVED:
            return BUSY
        elif level == EXCLUSIVE and highest:
            self.level = PENDING
            return BUSY
        self.level = max(self.level, level)
        return 0

    def unlock(self, level: int) -> None:
        self.level = min(self.level, level)

    def is_reserved(self, result: Any) -> None:
        result[0] = any(handle.level >= RESERVED for handle in self.image.handles)

    def map_index(self, region: int, size: int, extends: int, address: Any) -> None:
        regions, self.slots = self.image.regions, self.slots or {}
        while extends and len(regions) <= region:
            regions.append(ctypes.create_string_buffer(size))
        address[0] = ctypes.addressof(regions[region]) if region < len(regions) else None

    def lock_index(self, first: int, count: int, flags: int) -> int:
        slots, exclusive = range(first, first + count), bool(flags & SHM_EXCLUSIVE)
        self.slots = {n: kind for n, kind in (self.slots or {}).items() if n not in slots}
        if flags & SHM_UNLOCK:
            return 0
        if any(slot in slots and (exclusive or kind) for other in self.others()
               for slot, kind in (other.slots or {}).items()):
            return BUSY
        self.slots.update(dict.fromkeys(slots, exclusive))
        return 0

    def unmap_index(self, deletes: int) -> None:
        self.slots = None
        if all(handle.slots is None for handle in self.image.handles):
            self.image.regions.clear()


def write_all(number: int, data: bytes, offset: int) -> None:  # `number`: a descriptor
    while data:
        size = os.pwrite(number, data, offset)
        data, offset = data[size:], offset + size


def remove(path: str) -> None:  # ignores a missing file
    with suppress(FileNotFoundError):
        os.remove(path)


class Layer:  # implements the methods of sqlite3_vfs
    def __init__(self) -> None:
        # The files that are open or have calls waiting. None stands for a deleted one.
        self.images: dict[str, Image | None] = {}
        self.handles: dict[int, Handle] = {}  # by the address of SQLite's structure
        self.calls: deque[Callable[[], object]] = deque()  # queued system calls
        self.slept_us = 0  # the time that SQLite has asked to sleep for locks

    def forget_closed(self) -> None:
        self.images = {path: image for path, image in self.images.items()
                       if image and image.handles}

    def find(self, path: str, flags: int) -> Image | None:
        """Returns the file's image, or None. It rereads a database, which the Raft may
        have replaced. A real file is read only if SQLite would not create it."""
        image, is_main = self.images.get(path), flags & OPEN_MAIN_DB
        if path in self.images and (self.calls or not is_main):
            return image
        if not (is_main and not flags & OPEN_CREATE or paths.is_simulated(path)):
            return None
        with open(path, "r+b" if flags & OPEN_READWRITE else "rb", 0) as file:
            data = file.readall()
        return image if image and image.data == data else Image(data)

    def open(self, name: bytes | None, file: int, flags: int, used_flags: Any) -> int:
        c_void_p.from_address(file).value = None
        path = absolute_path(name) if name and not flags & OPEN_DELETEONCLOSE else ""
        try:
            image = self.find(path, flags) if path else Image()
        except OSError:
            return CANTOPEN
        if image is None and not flags & OPEN_CREATE:
            return CANTOPEN
        handle = self.handles[file] = Handle(image or Image(), path, flags)
        if image is None:
            handle.later(lambda _: None)
        if path:
            self.images[path] = handle.image
        if used_flags:
            used_flags[0] = flags
        c_void_p.from_address(file).value = ctypes.addressof(FILE_METHODS)
        return 0

    def exists(self, path: str) -> bool:
        is_known = path in self.images
        return bool(self.images[path]) if is_known else paths.is_simulated(path)

    def delete(self, name: bytes, syncs_folder: int) -> None:
        if self.exists(path := absolute_path(name)):
            self.images[path] = None
            self.calls.append(lambda: remove(path))
            if syncs_folder:
                self.calls.append(lambda: sync(os.path.dirname(path)))

    def access(self, name: bytes, flags: int, result: Any) -> None:
        result[0] = self.exists(absolute_path(name))

    def full_path(self, name: bytes, size: int, buffer: int) -> int:
        """Writes a path that is alike in any real folder: journals may hold it."""
        path = os.fsencode(paths.short(absolute(name))) + b"\0"
        ctypes.memmove(buffer, path, min(len(path), size))
        return CANTOPEN if len(path) > size else 0

    def randomness(self, size: int, buffer: int) -> int:
        ctypes.memmove(buffer, entropy.source.randbytes(size), size)
        return size

    def sleep(self, length_us: int) -> int:
        self.slept_us += length_us
        return length_us

    def time_ms(self, result: Any) -> None:
        task = scheduler.current
        task.polls_left += 1  # so that reading the clock does not block
        result[0] = UNIX_EPOCH_JULIAN_MS + time.time_ns() // 10**6


layer = Layer()


def absolute_path(name: bytes) -> str:  # resolves a file name that SQLite passes
    return os.path.join(paths.home, os.fsdecode(name))


_callbacks: list[Any] = []  # keeps the C callbacks alive, which ctypes would free


def callback(function: Callable[..., Any], *types: Any) -> int | None:
    """Returns the address of a C wrapper of `function`, taking a pointer and `types`."""
    def call(*arguments: Any) -> int:
        try:
            return function(*arguments) or 0
        except Exception as error:
            problems.raised("the kit", error)

    _callbacks.append(ctypes.CFUNCTYPE(c_int, c_void_p, *types)(call))
    return ctypes.cast(_callbacks[-1], c_void_p).value


def of_file(method: Callable[..., Any], *types: Any) -> int | None:
    """Returns a C callback that calls a method of the file's Handle."""
    return callback(lambda file, *rest: method(layer.handles[file], *rest), *types)


def of_layer(method: Callable[..., Any], *types: Any) -> int | None:
    """Returns a C callback that calls a method of `layer`, without the VFS argument."""
    return callback(lambda _, *rest: method(*rest), *types)


class FileMethods(ctypes.Structure):
    """SQLite's struct sqlite3_io_methods: the callbacks for an open file."""

    _fields_ = [("version", c_int), ("methods", c_void_p * 16)]


class Vfs(ctypes.Structure):
    """The beginning of sqlite3_vfs"""

    _fields_ = [("version", c_int), ("file_size", c_int), ("path_size", c_int),
                ("next", c_void_p), ("name", c_char_p), ("data", c_void_p),
                ("methods", c_void_p * 13)]


FILE_METHODS = FileMethods(2, (
    callback(lambda file: layer.handles.pop(file).close()),
    of_file(Handle.read, c_void_p, c_int, c_int64),
    of_file(Handle.write, c_void_p, c_int, c_int64), of_file(Handle.truncate, c_int64),
    of_file(Handle.sync, c_int), of_file(Handle.file_size, POINTER(c_int64)),
    of_file(Handle.lock, c_int), of_file(Handle.unlock, c_int),
    of_file(Handle.is_reserved, POINTER(c_int)),
    callback(lambda *_: NOTFOUND, c_int, c_void_p),  # file control
    callback(lambda _: 4096), callback(lambda _: POWERSAFE_OVERWRITE),  # the device
    of_file(Handle.map_index, c_int, c_int, c_int, POINTER(c_void_p)),
    of_file(Handle.lock_index, c_int, c_int, c_int),
    callback(lambda _: 0),  # a memory barrier
    of_file(Handle.unmap_index, c_int)))

# The callbacks that install() sets, by their index in Vfs.methods.
VFS_METHODS = {
    0: of_layer(layer.open, c_char_p, c_void_p, c_int, POINTER(c_int)),
    1: of_layer(layer.delete, c_char_p, c_int),
    2: of_layer(layer.access, c_char_p, c_int, POINTER(c_int)),
    3: of_layer(layer.full_path, c_char_p, c_int, c_void_p),
    8: of_layer(layer.randomness, c_int, c_void_p), 9: of_layer(layer.sleep, c_int),
    12: of_layer(layer.time_ms, POINTER(c_int64))}


def install(connection: object) -> None:
    """Puts VFS_METHODS into SQLite's Unix layers. A Python with a static SQLite hides
    its functions, so they are found through a connection: its first field points to
    SQLite's structure, whose first field points to the first layer."""
    database = c_void_p.from_address(id(connection) + object.__basicsize__).value
    address = c_void_p.from_address(database or 0).value
    while address:
        vfs = Vfs.from_address(address)
        for position, method in VFS_METHODS.items() if b"unix" in vfs.name else ():
            vfs.methods[position] = method
        address = vfs.next
