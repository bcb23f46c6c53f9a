"""Replaces the connections and cursors of sqlite3, so that they use simulated files.

The real SQLite runs on vfs.py, which queues its file operations. Each method then waits
here, outside SQLite's mutexes, for the disk and for locks of other connections.
"""

import errno
import os
import sqlite3
import threading
import time
from collections.abc import Callable
from contextlib import closing, suppress
from sqlite3 import Connection as RealConnection
from sqlite3 import Cursor as RealCursor
from typing import Any

from . import vfs
from .refusals import refuse
from .scheduler import scheduler
from .threads import QuietLock
from .vfs import layer

FIRST_RETRY_US = 1000  # the first pause before a locked database is tried again
LONGEST_RETRY_US = 100_000  # the limit up to which that pause doubles

# These methods can be retried, because they have no effect on a locked database.
RETRYABLE_METHODS = "execute", "executemany", "executescript", "commit"


class Disk:  # carries out the file operations that vfs.py has queued
    def __init__(self) -> None:
        self.lock = QuietLock()  # held by the thread that carries them out
        self.errno: int | None = None  # the errno of the first failure, or None

    def catch_up(self) -> None:
        """Runs the queued operations. After the first error, it never runs another."""
        if scheduler.current in (scheduler.observer, self.lock.owner):
            return
        if layer.calls:
            with self.lock:
                while layer.calls and self.errno is None:
                    try:
                        layer.calls[0]()
                        layer.calls.popleft()
                    except OSError as error:
                        self.errno = error.errno
        if not layer.calls:
            layer.forget_closed()

    def check(self) -> None:  # raises that failure, if any, as SQLite's error
        if self.errno is not None and scheduler.current is not scheduler.observer:
            is_full = self.errno == errno.ENOSPC
            error = sqlite3.OperationalError(
                "database or disk is full" if is_full else "disk I/O error")
            error.sqlite_errorname = "SQLITE_FULL" if is_full else "SQLITE_IOERR"
            error.sqlite_errorcode = getattr(sqlite3, error.sqlite_errorname)
            raise error


disk = Disk()


def raft_thread_id() -> int | None:
    """Returns the thread's id; None in raftsim's threads, or as it reads the state."""
    target = getattr(threading.current_thread(), "_target", None)
    is_kit = str(getattr(target, "__module__", "")).startswith(f"{__package__}.")
    return None if is_kit else scheduler.current.number or None


def run(connection: "Connection", name: str, method: Callable[[], Any]) -> Any:
    """Calls `method`, named `name`, retries it while locked, and waits for the disk."""
    maker = connection.raftsim_thread
    if maker not in (None, scheduler.current.number) and raft_thread_id():
        raise sqlite3.ProgrammingError(
            "SQLite objects created in a thread can only be used in that same thread. "
            f"The object was created in thread id {maker} and this is thread id "
            f"{raft_thread_id()}.")
    waited_us = 0
    while True:
        layer.slept_us, n_calls = 0, len(layer.calls)
        try:
            return method()
        except sqlite3.OperationalError as error:
            left_us = layer.slept_us - waited_us
            if (getattr(error, "sqlite_errorcode", 0) & 0xFF != sqlite3.SQLITE_BUSY
                    or left_us <= 0 or scheduler.current is scheduler.observer
                    or name not in RETRYABLE_METHODS
                    or name == "executescript" and len(layer.calls) > n_calls):
                raise
        finally:
            if layer.calls or name == "close":
                disk.catch_up()
            if name not in ("close", "rollback"):
                disk.check()
        retry_us = min(max(waited_us, FIRST_RETRY_US), LONGEST_RETRY_US, left_us)
        time.sleep(retry_us / 1e6)
        waited_us += retry_us


def wrap_method(base: type, name: str) -> Callable[..., Any]:
    """Returns the method `name` of sqlite3's class `base`, wrapped in run()."""
    method = getattr(base, name)

    def call(self: Any, *arguments: Any, **options: Any) -> Any:
        if name == "executemany" and len(arguments) == 2:  # it may have to be repeated
            arguments = arguments[0], list(arguments[1])
        connection = self.connection if base is RealCursor else self
        return run(connection, name, lambda: method(self, *arguments, **options))

    return call


class Cursor(RealCursor):
    """Replaces sqlite3.Cursor. install() adds its methods, each wrapped in run()."""


class Connection(RealConnection):  # replaces sqlite3.Connection
    raftsim_thread: int | None = None  # the only thread that may use it; None: any

    def __init__(self, database: Any, timeout: float = 5.0, detect_types: int = 0,
                 isolation_level: Any = "", check_same_thread: bool = True,
                 factory: Any = None, cached_statements: int = 128, uri: bool = False,
                 **options: Any) -> None:
        """Tasks share real threads, so the check of the module in C does not apply."""
        begin = super().__init__
        run(self, "connect", lambda: begin(
            os.fspath(database), timeout=timeout, detect_types=detect_types, uri=uri,
            isolation_level=isolation_level, check_same_thread=False,
            cached_statements=cached_statements, **options))
        self.raftsim_thread = raft_thread_id() if check_same_thread else None

    def __del__(self) -> None:
        with suppress(sqlite3.Error):
            super().close()
        disk.catch_up()

    def __setattr__(self, name: str, value: Any) -> None:
        super().__setattr__(name, value)
        if name in ("isolation_level", "autocommit"):  # which may commit
            run(self, name, lambda: None)

    def __exit__(self, kind: Any, *exception: Any) -> Any:
        try:
            if kind is None:
                Connection.commit(self)
                return
        except sqlite3.Error:
            Connection.rollback(self)
            raise
        Connection.rollback(self)

    def cursor(self, factory: Any = Cursor) -> Any:
        make = super().cursor
        return run(self, "cursor", lambda: make(factory))

    def execute(self, *arguments: Any) -> Any:
        return Connection.cursor(self).execute(*arguments)

    def executemany(self, *arguments: Any) -> Any:
        return Connection.cursor(self).executemany(*arguments)

    def executescript(self, script: str) -> Any:
        return Connection.cursor(self).executescript(script)

    def backup(self, target: Any, *, progress: Any = None, sleep: float = 0.25,
               **options: Any) -> None:
        def after_step(status: int, *pages: int) -> None:
            if progress is not None:
                progress(status, *pages)
            if status in (sqlite3.SQLITE_BUSY, sqlite3.SQLITE_LOCKED):
                time.sleep(sleep)

        copy = super().backup
        run(self, "backup", lambda: copy(target, progress=after_step, **options))

    def blobopen(self, *arguments: Any, **options: Any) -> Any:
        if not (options.get("readonly") or self.in_transaction):
            refuse("Writing a blob outside a transaction", "Execute BEGIN before it.")
        return super().blobopen(*arguments, **options)


def install() -> None:  # puts these classes and the virtual file system into sqlite3
    with closing(RealConnection(":memory:")) as first:
        vfs.install(first)
    for name in "commit", "rollback", "close":
        setattr(Connection, name, wrap_method(RealConnection, name))
    for name in ("execute", "executemany", "executescript", "fetchone", "fetchmany",
                 "fetchall", "__next__", "close"):
        setattr(Cursor, name, wrap_method(RealCursor, name))

    def connect(*arguments: Any, **options: Any) -> Any:
        factory = arguments[5] if len(arguments) > 5 else options.get("factory")
        return (factory or Connection)(*arguments, **options)

    for module in sqlite3, sqlite3.dbapi2:
        vars(module).update(connect=connect, Connection=Connection, Cursor=Cursor)
