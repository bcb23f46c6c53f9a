"""Checks of files, maps and databases that hold both on Linux and under raftsim.

They know nothing of raftsim, and change only the current folder.
"""

import _io
import errno
import fcntl
import io
import mmap
import os
import pathlib
import posix
import shelve
import shutil
import sqlite3
import struct
import tempfile
import threading
import time
from pathlib import Path


def failure(function, *arguments, **options):
    try:
        function(*arguments, **options)
    except OSError as error:
        return errno.errorcode[error.errno]
    except Exception as error:
        return type(error).__name__


def background(function, *arguments):
    thread = threading.Thread(target=function, args=arguments)
    thread.start()
    return thread


def check_descriptors():
    number = os.open("file", os.O_RDWR | os.O_CREAT)
    assert os.writev(number, [b"ab", b"cd"]) == 4 and os.pwritev(number, [b"e"], 5) == 1
    parts = [bytearray(2), bytearray(9)]
    assert os.preadv(number, parts, 1) == 5 and parts[1][:3] == b"d\0e"
    os.posix_fadvise(number, 0, 0, os.POSIX_FADV_DONTNEED)
    os.posix_fallocate(number, 4, 4)
    other = os.open("copy", os.O_WRONLY | os.O_CREAT)
    assert os.sendfile(other, number, 0, 2) == 2 and os.lseek(number, 0, os.SEEK_CUR) == 4
    assert os.sendfile(other, number, None, 9) == 4 and os.read(number, 1) == b""
    assert Path("copy").read_bytes() == b"ab\0e\0\0"
    os.truncate(other, 1)
    assert os.fstat(other).st_size == 1 and os.fstatvfs(other).f_bavail > 0
    assert failure(os.read, other, 1) == "EBADF"
    assert failure(os.ttyname, other) == "ENOTTY"
    os.closerange(other, other + 1)
    assert failure(os.fsync, other) == "EBADF"


def check_names():
    os.makedirs("a/b")
    folder = os.open("a", os.O_RDONLY | os.O_DIRECTORY)
    os.rename("a", "c")
    os.close(os.open("one", os.O_WRONLY | os.O_CREAT, dir_fd=folder))
    os.link("one", "b/two", src_dir_fd=folder, dst_dir_fd=folder)
    Path("c/one").write_text("same")
    assert Path("c/b/two").read_text() == "same" and os.stat("c/one").st_nlink == 2
    assert sorted(os.listdir(folder)) == ["b", "one"] and os.listdir(b"c/b") == [b"two"]
    assert [files for _, _, files, _ in os.fwalk("c")] == [["one"], ["two"]]
    assert [failure(*call) for call in (
        (os.rmdir, "c"), (os.remove, "c"), (open, "c"), (os.listdir, "c/one"),
        (os.mkdir, "c"), (os.readlink, "c/one"), (os.rename, "none", "c/x"),
        (os.link, "c/one", "c/b/two"), (open, "c/one", "x"), (os.utime, "none"))] == [
        "ENOTEMPTY", "EISDIR", "EISDIR", "ENOTDIR", "EEXIST", "EINVAL", "ENOENT",
        "EEXIST", "EEXIST", "ENOENT"]
    shutil.copytree("c", "d")
    assert shutil.disk_usage("d").free > 0 and Path("d/b/two").read_text() == "same"
    if hasattr(pathlib.Path, "copy"):
        assert Path("c/one").copy("d/three").read_text() == "same"
    shutil.rmtree("c")
    assert not os.path.exists("c") and os.path.realpath("d/b/..") == os.getcwd() + "/d"


def check_streams():
    with io.FileIO("raw", "w") as one, _io.open("raw", "a") as other:
        one.write(b"12")
        other.write("3")
    os.close(posix.open("low", os.O_WRONLY | os.O_CREAT))
    with open("raw", "a+") as file:
        assert file.tell() == 3 and file.seek(1) == 1 and file.read() == "23"
        assert isinstance(file.buffer.raw, io.FileIO) and file.name == "raw"
    open("dropped", "w").write("flushed")
    assert Path("dropped").read_text() == "flushed"
    with tempfile.TemporaryFile(dir=".") as one, tempfile.TemporaryFile(dir=".") as other:
        one.write(b"1")
        one.flush()
        assert other.read() == b"" and os.pread(one.fileno(), 9, 0) == b"1"
    with open(os.open("synced", os.O_WRONLY | os.O_CREAT | os.O_DSYNC), "wb", 2) as file:
        for thread in [background(file.write, b"four") for _ in range(3)]:
            thread.join()
    assert os.path.getsize("synced") == 12


def check_locks():
    one, other = open("lock", "w"), open("lock", "w")
    fcntl.flock(one, fcntl.LOCK_EX)
    fcntl.lockf(other, fcntl.LOCK_EX)
    assert failure(fcntl.flock, other, fcntl.LOCK_SH | fcntl.LOCK_NB) == "EAGAIN"
    threading.Timer(0.01, one.close).start()
    fcntl.flock(other, fcntl.LOCK_EX)
    assert failure(os.fstat, other.fileno()) is None


def check_maps():
    Path("map").write_bytes(bytes(8))
    with open("map", "a+b", 0) as file, open("map", "rb") as reader:
        mapped = mmap.mmap(file.fileno(), 0)
        seen = mmap.mmap(reader.fileno(), 0, access=mmap.ACCESS_READ)
        private = mmap.mmap(reader.fileno(), 0, access=mmap.ACCESS_COPY)
        struct.pack_into("2s", mapped, 1, b"ab")
        private[0] = 1
        assert seen[:4] == b"\0ab\0" == Path("map").read_bytes()[:4]
        assert failure(mmap.mmap, reader.fileno(), 0) == "EACCES"
    with open("map", "r+b") as file:
        file.write(b"x")
    mapped.resize(10)
    mapped[9] = ord("z")
    assert mapped.read(3) == b"xab" and seen.size() == 10
    mapped.close()
    assert Path("map").read_bytes() == b"xab\0\0\0\0\0\0z"


def database(name, journal="delete", **options):
    connection = sqlite3.connect(name, **options)
    assert connection.execute(f"pragma journal_mode={journal}").fetchall() == [(journal,)]
    connection.execute("create table if not exists t (x)")
    return connection


def count(connection):
    return list(connection.execute("with c as (select * from t) select count(*) from c"))


def check_sqlite_locks():
    reader, writer = (database("wal.db", "wal", timeout=0) for _ in range(2))
    reader.execute("begin")
    assert count(reader) == [(0,)]
    writer.execute("insert into t values (1)")
    writer.commit()
    assert count(reader) == [(0,)] and os.path.exists("wal.db-wal")
    assert failure(reader.execute, "insert into t values (2)") == "OperationalError"
    reader.close()
    writer.close()
    assert not os.path.exists("wal.db-wal") and count(database("wal.db", "wal")) == [(1,)]

    first = database("plain.db", check_same_thread=False)
    first.execute("insert into t values (1)")
    hasty = database("plain.db", timeout=0.01)
    assert failure(hasty.execute, "insert into t values (2)") == "OperationalError"
    threading.Timer(0.02, first.commit).start()
    with database("plain.db") as writer:
        writer.executemany("insert into t values (?)", ([n] for n in range(2)))
    assert count(hasty) == [(3,)]


def check_sqlite_threads():
    own, shared = database("own.db"), database("shared.db", check_same_thread=False)
    failures = []
    background(lambda: failures.append(failure(count, own))).join()
    assert failures == ["ProgrammingError"]

    def add():
        while count(shared) == [(0,)] or shared.in_transaction:
            time.sleep(0.0001)
        shared.execute("insert into t values (2)")
        time.sleep(0.02)
        shared.commit()

    shared.execute("insert into t values (1)")
    adder = background(add)
    shared.commit()
    adder.join()
    assert count(database("shared.db")) == [(2,)]


def check_sqlite_files():
    main = database("main.db", check_same_thread=False)
    main.executescript("""attach 'attached.db' as other; create table other.t (x); begin;
        insert into main.t values (1); insert into other.t values (2); commit;
        vacuum; vacuum into 'vacuumed.db'""")
    main.execute("update main.t set x = 3")
    threading.Timer(0.01, main.commit).start()
    main.backup(sqlite3.Connection("backup.db"), sleep=0.02)
    shutil.copy("main.db", "copied.db")
    for name in "attached", "vacuumed", "backup", "copied":
        assert count(sqlite3.connect(f"file:{name}.db?mode=ro", uri=True)) == [(1,)]
    assert failure(sqlite3.connect, "file:no.db?mode=ro", uri=True) == "OperationalError"
    os.remove("main.db")
    assert count(database("main.db")) == [(0,)]
    with shelve.open("shelf") as shelf:
        shelf["vote"] = 2
    assert shelve.open("shelf")["vote"] == 2


def main():
    for name, check in list(globals().items()):
        if name.startswith("check_"):
            check()
            print(name.removeprefix("check_"), "holds")


if __name__ == "__main__":
    main()
