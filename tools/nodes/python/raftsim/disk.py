"""The node's files: in memory, over the real ones, and stored by raftsim.

Real files can be read, but each change stays here. raftsim keeps a list of values for
each path: "folder", "gone", or the changes of a file, which are [size] and
[offset, data]. It decides which changes a crash leaves.
"""

import errno
import os
import stat
from binascii import a2b_base64, b2a_base64
from os import access, getcwd, listdir
from os import stat as real_stat
from typing import Any

from . import problems
from .clock import wall
from .old_descriptors import error
from .scheduler import Signal, scheduler


def encode(data: bytes | bytearray) -> str:
    return b2a_base64(data, newline=False).decode()


FOLDER, GONE = "folder", "gone"


class File:
    def __init__(self, key: str | None) -> None:
        self.key = key  # None if it has no name
        self.data = bytearray()
        self.stored_size = 0  # the size of its list of changes
        self.modified_us = wall.read_us()
        disk.n_files += 1
        self.number = disk.n_files

    def apply(self, offset: int, data: Any = None) -> None:
        self.data += bytes(max(0, offset - len(self.data)))
        if data is None:
            del self.data[offset:]
        else:
            self.data[offset:offset + len(data)] = data

    def change(self, offset: int, data: bytes | None = None) -> None:
        """Writes the data; without any, makes the file that long."""
        self.apply(offset, data)
        self.modified_us = wall.read_us()
        if self.key is None:
            return
        self.stored_size += 32 + len(data or b"")
        if not self.data or self.stored_size > 4 * len(self.data) + 4096:
            disk.store(self.as_whole())
        else:
            value: Any = [offset] if data is None else [offset, encode(data)]
            disk.store({"key": self.key, "add": value})

    def as_whole(self) -> dict[str, Any]:
        self.stored_size = len(self.data)
        return {"key": self.key, "set": [0, encode(self.data)]}

    def status(self) -> os.stat_result:
        return status(stat.S_IFREG | 0o644, self.number, len(self.data), self.modified_us)


def status(mode: int, number: int, size: int, time_us: int) -> os.stat_result:
    times = [time_us // 10**6] * 3 + [time_us / 1e6] * 3 + [time_us * 1000] * 3
    fields: Any = (mode, number, 0, 1, 0, 0, size, *times, 4096)
    return os.stat_result(fields)


class Disk:
    def __init__(self) -> None:
        self.home = self.folder = getcwd()
        self.entries: dict[str, File | str] = {}  # the key is an absolute path
        self.n_files = 0
        self.changes: list[Any] = []  # for the next answer
        self.read_outside: set[str] = set()
        self.read_early: set[str] = set()  # paths that imports read before the life
        self.starting = True  # changes are durable at once
        self.unsynced = False
        self.syncs = self.synced = 0
        self.sync_done = Signal()

    def begin(self, stored: dict[str, list[Any]]) -> None:
        for key, values in stored.items():
            path = os.path.join(self.home, key)
            if values[0] in (FOLDER, GONE):
                self.entries[path] = values[0]
                continue
            file = self.entries[path] = File(key)
            for offset, *text in values:
                file.apply(offset, *map(a2b_base64, text))
                file.stored_size += 32 + sum(map(len, text))

    def store(self, change: Any) -> None:
        self.changes.append(change)
        self.unsynced = True

    def sync(self) -> None:
        """Blocks this thread until all changes so far are durable."""
        if self.starting or scheduler.current is scheduler.observer:
            return
        if self.unsynced:
            self.syncs, self.unsynced = self.syncs + 1, False
        wanted = self.syncs
        scheduler.unfinished += 1
        scheduler.wait(lambda: self.synced >= wanted, (self.sync_done,))
        scheduler.unfinished -= 1

    # --- names ----------------------------------------------------------------------

    def absolute(self, path: Any) -> str:
        name = os.fsdecode(path)
        if not name:
            raise error(errno.ENOENT, name)
        return os.path.normpath(os.path.join(self.folder, name))

    def key(self, path: str) -> str:
        """Returns a relative path if possible, so that runs are alike in any folder."""
        return path.removeprefix(self.home + os.sep)

    def find(self, path: str) -> File | str | os.stat_result:
        """Returns a file, FOLDER, GONE, or the status of a real file."""
        if path in self.entries:
            return self.entries[path]
        if scheduler.idle is None:
            self.read_early.add(path)
        try:
            real = real_stat(path)
        except OSError:
            return GONE
        return FOLDER if stat.S_ISDIR(real.st_mode) else real

    def names_in(self, path: str) -> list[str]:
        found = self.find(path)
        if found != FOLDER:
            raise error(errno.ENOENT if found == GONE else errno.ENOTDIR, path)
        try:
            names = set(listdir(path)) - {"__pycache__"}
        except OSError:
            names = set()
        for other, entry in self.entries.items():
            folder, name = os.path.split(other)
            if folder == path:
                (names.discard if entry == GONE else names.add)(name)
        return sorted(names)

    def check_new_file(self, path: str) -> None:
        """A Raft must find in a file what it wrote there, and nothing else."""
        if scheduler.idle is None:
            problems.too_early(f"writes {self.key(path)}")
        if path in self.read_outside and path not in self.entries:
            problems.mistake(
                f"your Raft reads and writes {self.key(path)}{problems.here()}, which "
                "exists on the real disk. Each node must begin without state. Delete "
                "the file, or hide it in start(): 'if self.first_start: os.remove(...)'.")
        if path in self.read_early:
            problems.too_early(f"looks for {self.key(path)}")

    def put(self, path: str, entry: File | str) -> list[dict[str, Any]]:
        """Gives the name to a file, FOLDER or GONE. Returns the changes to store.
        Missing folders are made: deployments often create them before the start."""
        changes, parent = [], os.path.dirname(path)
        if entry != GONE and self.find(parent) == GONE:
            changes = self.put(parent, FOLDER)
        if isinstance(entry, File):
            self.check_new_file(path)
        old, key = self.entries.get(path), self.key(path)
        if isinstance(old, File) and old.key == key:
            old.key = None
        self.entries[path] = entry
        if isinstance(entry, File):
            entry.key = key
            return [*changes, entry.as_whole()]
        if entry == GONE and not access(path, os.F_OK):
            del self.entries[path]
            return [{"key": key, "delete": True}]
        return [*changes, {"key": key, "set": entry}]


disk = Disk()
