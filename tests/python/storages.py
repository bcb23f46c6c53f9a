"""Storage classes to test threaded_raft.py with. They know nothing of raftsim.

Whole, Journal, Segments, Mapped, Sqlite and SqliteRollback are correct on Linux. Each of
the others differs from its base class by one defect.
"""

import json
import mmap
import os
import sqlite3
import struct
import zlib


def sync(path):
    number = os.open(path, os.O_RDONLY)
    os.fsync(number)
    os.close(number)


def line_of(record):
    text = json.dumps(record).encode()
    return b"%08x %s\n" % (zlib.crc32(text), text)


class Storage:
    def __init__(self, path):
        self.path, self.term, self.vote, self.log = path, 0, None, []
        self.recover()

    def take(self, record):
        self.term, self.vote, kept, entries = record
        self.log[kept:] = entries

    def take_lines(self, data):
        """Returns the size of the lines before the first torn one."""
        size = 0
        for line in data.splitlines(keepends=True):
            if line[:9] != b"%08x " % zlib.crc32(line[9:-1]) or line[-1:] != b"\n":
                break
            self.take(json.loads(line[9:]))
            size += len(line)
        return size

    def save(self, *record):
        """After an error, memory is ahead of the disk, so the process must end."""
        try:
            self.write(record)
        except (OSError, sqlite3.OperationalError):
            os._exit(1)


class Whole(Storage):
    """Writes all of its state to a new file, and renames that."""

    syncs_file = syncs_folder = True
    suffix = ".new"

    def recover(self):
        if os.path.exists(self.path):
            with open(self.path, "rb") as file:
                self.take_lines(file.read())
            sync(".")

    def write(self, record):
        with open(self.path + self.suffix, "wb") as file:
            file.write(line_of([*record[:2], 0, self.log]))
            file.flush()
            if self.syncs_file:
                os.fsync(file)
        os.replace(self.path + self.suffix, self.path)
        if self.syncs_folder:
            sync(".")


class RenamesUnsynced(Whole):
    syncs_file = False


class NoFolderSync(Whole):
    syncs_folder = False


class TruncatesOnlyCopy(Whole):
    suffix = ""


class Journal(Storage):
    """Appends lines with a checksum."""

    def recover(self):
        self.file = open(self.path, "a+b")
        self.file.seek(0)
        self.file.truncate(self.take_lines(self.file.read()))
        os.fsync(self.file)
        sync(".")

    def write(self, record):
        os.writev(self.file.fileno(), [line_of(record)])
        self.sync()

    def sync(self):
        os.fdatasync(self.file)


class SyncsWrongFile(Journal):
    def sync(self):
        with open("other", "a") as other:
            os.fsync(other)


class NoFlush(Journal):
    def write(self, record):
        self.file.write(line_of(record))
        self.sync()


class IgnoresSyncError(Journal):
    def sync(self):
        try:
            super().sync()
        except OSError:
            super().sync()


class TrustsLastLine(Journal):
    def take_lines(self, data):
        for line in data.splitlines():
            self.take(json.loads(line[9:]))
        return len(data)


class RewritesAtStart(Journal):
    def recover(self):
        super().recover()
        self.file.truncate(0)
        self.write([self.term, self.vote, 0, self.log])


class Segments(Journal):
    """Begins a new file at each start."""

    order = sorted

    def recover(self):
        os.makedirs("segments", exist_ok=True)
        names = self.order(os.listdir("segments"))
        for name in names:
            with open(f"segments/{name}", "rb") as file:
                self.take_lines(file.read())
                os.fsync(file)
        self.file = open(f"segments/{len(names):06}", "ab")
        sync("segments")
        sync(".")


class SegmentsUnsorted(Segments):
    order = list


class Mapped(Storage):
    """Keeps its lines in a memory-mapped file."""

    def recover(self):
        with open(os.open(self.path, os.O_RDWR | os.O_CREAT), "r+b") as file:
            file.truncate(max(os.path.getsize(self.path), 4096))
            self.map = mmap.mmap(file.fileno(), 0)
            os.fsync(file)
        sync(".")
        self.size = self.take_lines(self.map[:])
        self.map[self.size:] = bytes(len(self.map) - self.size)
        self.map.flush()

    def write(self, record):
        line = line_of(record)
        while self.size + len(line) > len(self.map):
            self.map.resize(2 * len(self.map))
        struct.pack_into(f"{len(line)}s", self.map, self.size, line)
        self.size += len(line)
        self.sync()

    def sync(self):
        self.map.flush()


class MappedNoFlush(Mapped):
    def sync(self):
        pass


class Sqlite(Storage):
    journal, synchronous, one_thread = "wal", "full", False

    def recover(self):
        self.db = sqlite3.connect("raft.db", check_same_thread=self.one_thread)
        self.db.executescript(f"""pragma synchronous={self.synchronous};
            pragma journal_mode={self.journal}; pragma wal_checkpoint;
            create table if not exists records (text)""")
        for text, in self.db.execute("select text from records order by rowid"):
            self.take(json.loads(text))

    def write(self, record):
        with self.db:
            self.db.execute("insert into records values (?)", [json.dumps(record)])


class SqliteNormal(Sqlite):
    synchronous = "normal"


class SqliteOneThread(Sqlite):
    one_thread = True


class SqliteRollback(Sqlite):
    """Only "extra" syncs the folder after it has deleted the journal."""

    journal, synchronous = "delete", "extra"


class SqliteJournalReturns(SqliteRollback):
    synchronous = "full"
