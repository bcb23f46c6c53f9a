"""The module sqlite3, on the simulated disk. It is imported only if that one is.

Each connection works on a copy in memory. One at a time may write. Its commit changes
the simulated file atomically and syncs it, and the others then copy the file anew.
"""

import os
import random
import re
import sqlite3
import time
from collections.abc import Callable
from contextlib import closing
from typing import Any
from weakref import WeakKeyDictionary

from .old_descriptors import table
from .disk import File, disk
from .files import OpenFile, os_open
from .scheduler import Signal, scheduler

READS = re.compile(r"\s*(select|explain|values|pragma[^=]*$)", re.IGNORECASE)

# A commit stores the blocks that differ.
BLOCK_SIZE = 512

# The rest of the header has only counters, which differ between copies.
CONTENT = slice(60, 72), slice(100, None)

# The functions of SQL that may read the clock, and how many arguments precede the time.
CLOCKS = {"date": 0, "time": 0, "datetime": 0, "julianday": 0, "unixepoch": 0,
          "strftime": 1}
NOW = {"current_timestamp": "datetime", "current_date": "date", "current_time": "time"}


class Access:
    """The state that all connections to a file share."""

    def __init__(self) -> None:
        self.is_written = self.is_synced_now = False
        self.changed = Signal()


_accesses: WeakKeyDictionary[File, Access] = WeakKeyDictionary()


class Cursor(sqlite3.Cursor):
    connection: "Connection"

    def execute(self, sql: str, parameters: Any = ()) -> Any:
        return self.connection.run(not READS.match(sql), super().execute, sql, parameters)

    def executemany(self, sql: str, parameters: Any) -> Any:
        return self.connection.run(True, super().executemany, sql, parameters)

    def executescript(self, script: str) -> Any:
        return self.connection.run(True, super().executescript, script)


class Connection(sqlite3.Connection):
    is_writer = False
    copied = b""  # the file, as this connection has last seen it

    def attach(self, file: File, timeout: float) -> None:
        self.file, self.timeout = file, timeout
        self.access = _accesses.setdefault(file, Access())

    def run(self, writes: bool, method: Callable[..., Any], *arguments: Any) -> Any:
        access = self.access
        if not self.is_writer:
            if scheduler.current is not scheduler.observer and not scheduler.wait(
                    lambda: not (access.is_written if writes else access.is_synced_now),
                    (access.changed,), self.timeout):
                raise sqlite3.OperationalError("database is locked")
            self.copy_file(writes)
            if writes:
                self.is_writer = access.is_written = True
        try:
            return method(*arguments)
        finally:
            if self.is_writer and not self.in_transaction:
                self.store()

    def copy_file(self, writes: bool) -> None:
        if self.copied == self.file.data:
            return
        data = bytes(self.file.data)
        with closing(sqlite3.Connection(":memory:")) as source:
            source.deserialize(data)
            try:
                source.backup(self)
                self.copied = data
            except sqlite3.OperationalError:  # a cursor still reads the old copy
                if writes:
                    raise sqlite3.OperationalError("database is locked") from None

    def setting(self, name: str) -> Any:
        cursor = sqlite3.Cursor(self)
        cursor.row_factory = None
        return cursor.execute(f"pragma {name}").fetchone()[0]

    def store(self) -> None:
        old, new = self.copied, self.serialize() if self.setting("page_count") else b""
        if any(old[part] != new[part] for part in CONTENT):
            first = len(disk.changes)
            for at in range(0, len(new), BLOCK_SIZE):
                if old[at:at + BLOCK_SIZE] != new[at:at + BLOCK_SIZE]:
                    self.file.change(at, new[at:at + BLOCK_SIZE])
            if len(new) < len(old):
                self.file.change(len(new))
            if len(disk.changes) > first:
                disk.changes[first:] = [disk.changes[first:]]
            self.copied = new
            if self.setting("synchronous"):
                self.access.is_synced_now = True
                disk.sync()
        self.let_others_write()

    def let_others_write(self) -> None:
        if self.is_writer:
            self.is_writer = self.access.is_written = self.access.is_synced_now = False
            self.access.changed.notify()

    __del__ = let_others_write

    def cursor(self, factory: Any = Cursor) -> Any:
        if not issubclass(factory, Cursor):
            factory = type(factory.__name__, (factory, Cursor), {})
        return super().cursor(factory)

    def execute(self, sql: str, parameters: Any = ()) -> Any:
        return self.cursor().execute(sql, parameters)

    def executemany(self, sql: str, parameters: Any) -> Any:
        return self.cursor().executemany(sql, parameters)

    def executescript(self, script: str) -> Any:
        return self.cursor().executescript(script)

    def commit(self) -> None:
        self.run(False, super().commit)

    def rollback(self) -> None:
        self.run(False, super().rollback)

    def __exit__(self, *exception: Any) -> Any:
        return self.run(False, super().__exit__, *exception)

    def close(self) -> None:
        super().close()
        self.let_others_write()


def on_node_clock(name: str) -> Callable[..., Any]:
    def call(*given: Any) -> Any:
        now = time.time() / 86400 + 2440587.5  # as a Julian day
        values = [now if str(value).lower() == "now" else value for value in given]
        values += [now] * (len(values) == CLOCKS[name])
        with closing(sqlite3.Connection(":memory:")) as plain:
            marks = ",".join("?" * len(values))
            return plain.execute(f"select {name}({marks})", values).fetchone()[0]

    return call


def connect(database: Any, timeout: float = 5.0, detect_types: int = 0,
            isolation_level: Any = "", check_same_thread: bool = True,
            factory: Any = sqlite3.Connection, cached_statements: int = 128,
            uri: bool = False, **options: Any) -> Any:
    """Returns a connection that any thread may use, because tasks share real threads."""
    name = os.fsdecode(database)
    has_file = name != "" and ":memory:" not in name and "mode=memory" not in name
    if has_file:
        if options.get("autocommit") is False:  # its transaction would never end
            del options["autocommit"]
        bases = (factory, Connection) if factory is not sqlite3.Connection else ()
        factory = type(factory.__name__, bases, {}) if bases else Connection
    connection = factory(":memory:" if has_file else name or ":memory:", timeout,
                         detect_types, isolation_level, False, uri=uri, **options)
    for function in [*CLOCKS, *NOW]:
        connection.create_function(function, -1 if function in CLOCKS else 0,
                                   on_node_clock(NOW.get(function, function)))
    connection.create_function("random", 0, lambda: random.getrandbits(64) - 2**63)
    connection.create_function("randomblob", 1, os.urandom)
    if has_file:
        path = re.sub(r"^file:(//)?|\?.*", "", name) if uri else name
        number = os_open(path, os.O_RDWR | os.O_CREAT)
        opened = table.get(number)
        assert isinstance(opened, OpenFile)
        connection.attach(opened.file, timeout)
        table.close(number)
    return connection
