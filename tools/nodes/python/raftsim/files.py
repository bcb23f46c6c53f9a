"""open(), and the calls of os that take a path, on the simulated disk."""

import builtins
import errno
import io
import os
import stat
from collections.abc import Callable, Iterator
from io import open as real_open
from os import chdir as real_chdir
from os import lstat as real_lstat
from os import open as real_os_open
from typing import Any

from . import problems
from .clock import wall
from .old_descriptors import FIRST, Descriptor, error, table
from .disk import FOLDER, GONE, File, disk, status
from .patching import replace

DEVICES = ("/dev/null", "/dev/stdout", "/dev/stderr")
MODE_FLAGS = {"r": 0, "w": os.O_CREAT | os.O_TRUNC, "a": os.O_CREAT | os.O_APPEND,
              "x": os.O_CREAT | os.O_EXCL}


class OpenFile(Descriptor):
    def __init__(self, file: File, flags: int) -> None:
        self.file, self.flags, self.offset = file, flags, 0

    def os_pread(self, size: int, offset: int) -> bytes:
        if self.flags & os.O_WRONLY:
            raise error(errno.EBADF)
        return bytes(self.file.data[offset:offset + size])

    def os_read(self, size: int) -> bytes:
        data = self.os_pread(size, self.offset)
        self.offset += len(data)
        return data

    def os_pwrite(self, data: Any, offset: int) -> int:
        if not self.flags & (os.O_WRONLY | os.O_RDWR):
            raise error(errno.EBADF)
        data = bytes(memoryview(data))
        self.file.change(offset, data)
        if self.flags & os.O_DSYNC:
            disk.sync()
        return len(data)

    def os_write(self, data: Any) -> int:
        offset = len(self.file.data) if self.flags & os.O_APPEND else self.offset
        self.offset = offset + memoryview(data).nbytes
        return self.os_pwrite(data, offset)

    def os_lseek(self, offset: int, whence: int) -> int:
        offset += (0, self.offset, len(self.file.data))[whence]
        if offset < 0:
            raise error(errno.EINVAL)
        self.offset = offset
        return offset

    def os_ftruncate(self, size: int) -> None:
        self.file.change(size)

    def os_posix_fallocate(self, offset: int, size: int) -> None:
        self.file.change(max(offset + size, len(self.file.data)))

    def os_fsync(self) -> None:
        disk.sync()

    def os_fstat(self) -> os.stat_result:
        return self.file.status()


class RawFile(io.RawIOBase):
    """What io.FileIO is for a real descriptor."""

    def __init__(self, number: int, name: Any, mode: str, closefd: bool) -> None:
        self.number, self.name, self.mode, self.closefd = number, name, mode, closefd
        self.target: Any = table.get(number)

    def fileno(self) -> int:
        if self.closed:
            raise ValueError("I/O operation on closed file")
        return self.number

    def readable(self) -> bool:
        return "r" in self.mode or "+" in self.mode

    def writable(self) -> bool:
        return "r" not in self.mode or "+" in self.mode

    def seekable(self) -> bool:
        return isinstance(self.target, OpenFile)

    def readinto(self, buffer: Any) -> int:
        data = self.target.os_read(len(buffer))
        buffer[:len(data)] = data
        return len(data)

    def write(self, data: Any) -> int:
        return int(self.target.os_write(data))

    def seek(self, offset: int, whence: int = 0) -> int:
        return int(self.target.os_lseek(offset, whence))

    def truncate(self, size: int | None = None) -> int:
        size = self.tell() if size is None else size
        self.target.os_ftruncate(size)
        return size

    def close(self) -> None:
        if not self.closed and self.closefd and self.number in table.open:
            table.close(self.number)
        super().close()


def copy_of_real(path: str) -> File:
    file = File(None)
    disk.read_outside.add(path)
    with real_open(path, "rb") as real:
        file.data += real.read(os.fstat(real.fileno()).st_size)
    return file


def os_open(path: Any, flags: int, mode: int = 0o777, *, dir_fd: Any = None) -> int:
    name = disk.absolute(path)
    if name in DEVICES:
        return real_os_open(os.devnull, os.O_RDWR)
    found, writes = disk.find(name), flags & (os.O_WRONLY | os.O_RDWR)
    if found != GONE and flags & os.O_CREAT and flags & os.O_EXCL:
        raise error(errno.EEXIST, path)
    if isinstance(found, File):
        file = found
        if flags & os.O_TRUNC and file.data:
            file.change(0)
    elif found == FOLDER:
        if writes:
            raise error(errno.EISDIR, path)
        file = File(None)
    elif flags & os.O_CREAT:
        file = File(None)
        disk.store(disk.put(name, file))
    elif found == GONE:
        raise error(errno.ENOENT, path)
    else:
        file = copy_of_real(name)
        if writes:
            disk.check_new_file(name)
    return table.add(OpenFile(file, flags), keep=True)


def open_file(file: Any, mode: str = "r", buffering: int = -1,
              encoding: str | None = None, errors: str | None = None,
              newline: str | None = None, closefd: bool = True,
              opener: Callable[[Any, int], int] | None = None) -> Any:
    kinds = set(mode) & set(MODE_FLAGS)
    if len(kinds) != 1 or set(mode) - set("rwaxbt+"):
        raise ValueError(f"invalid mode: {mode!r}")
    kind, number = kinds.pop(), file
    if not isinstance(file, int):
        file = os.fspath(file)
        name, only_reads = disk.absolute(file), kind == "r" and "+" not in mode
        found = disk.find(name)
        if only_reads and isinstance(found, os.stat_result):
            disk.read_outside.add(name)
            return real_open(name, mode, buffering, encoding, errors, newline)
        if found == FOLDER and opener is None:
            raise error(errno.EISDIR, file)
        access = os.O_RDWR if "+" in mode else os.O_RDONLY if only_reads else os.O_WRONLY
        number = (opener or os_open)(file, MODE_FLAGS[kind] | access)
    if number < FIRST:
        return real_open(number, mode, buffering, encoding, errors, newline, closefd)
    raw = RawFile(number, file, kind + "b" + "+" * ("+" in mode), closefd)
    if kind == "a":
        raw.seek(0, os.SEEK_END)
    if buffering == 0:
        return raw
    layer: Any = (io.BufferedRandom if "+" in mode else
                  io.BufferedReader if kind == "r" else io.BufferedWriter)
    buffer = layer(raw, buffering if buffering > 1 else io.DEFAULT_BUFFER_SIZE)
    if "b" in mode:
        return buffer
    text = io.TextIOWrapper(buffer, encoding or "utf-8", errors, newline, buffering == 1)
    setattr(text, "mode", mode)
    return text


def existing(path: Any) -> tuple[str, File | str | os.stat_result]:
    name = disk.absolute(path)
    found = disk.find(name)
    if found == GONE:
        raise error(errno.ENOENT, path)
    return name, found


def stat_path(path: Any, **options: Any) -> os.stat_result:
    if isinstance(path, int):
        return os.fstat(path)
    name, found = existing(path)
    if isinstance(found, str):
        return status(stat.S_IFDIR | 0o755, hash(name) % 2**32, 4096, wall.read_us())
    return found.status() if isinstance(found, File) else found


def lstat(path: Any, **options: Any) -> os.stat_result:
    name = disk.absolute(path)
    return stat_path(path) if name in disk.entries else real_lstat(name)


def access(path: Any, mode: int, **options: Any) -> bool:
    return disk.find(disk.absolute(path)) != GONE


def mkdir(path: Any, mode: int = 0o777, **options: Any) -> None:
    name = disk.absolute(path)
    if disk.find(name) != GONE:
        raise error(errno.EEXIST, path)
    disk.store(disk.put(name, FOLDER))


def remove(path: Any, **options: Any) -> None:
    name, found = existing(path)
    if found == FOLDER:
        raise error(errno.EISDIR, path)
    disk.store(disk.put(name, GONE))


def rmdir(path: Any, **options: Any) -> None:
    name = disk.absolute(path)
    if disk.names_in(name):
        raise error(errno.ENOTEMPTY, path)
    disk.store(disk.put(name, GONE))


def move(source: str, target: str) -> list[Any]:
    found = disk.find(source)
    changes = disk.put(target, copy_of_real(source)
                       if isinstance(found, os.stat_result) else found)
    for name in disk.names_in(source) if found == FOLDER else ():
        changes += move(os.path.join(source, name), os.path.join(target, name))
    return changes + disk.put(source, GONE)


def rename(src: Any, dst: Any, **options: Any) -> None:
    (source, found), target = existing(src), disk.absolute(dst)
    if source == target:
        return
    if disk.find(target) == FOLDER and (found != FOLDER or disk.names_in(target)):
        raise error(errno.ENOTEMPTY if found == FOLDER else errno.EISDIR, dst)
    disk.store(move(source, target))


def truncate(path: Any, length: int) -> None:
    number = os.dup(path) if isinstance(path, int) else os_open(path, os.O_WRONLY)
    os.ftruncate(number, length)
    os.close(number)


def chdir(path: Any) -> None:
    name, found = existing(path)
    if found != FOLDER:
        raise error(errno.ENOTDIR, path)
    disk.folder = name
    if name not in disk.entries:
        real_chdir(name)  # for imports


def listdir(path: Any = ".") -> list[str]:
    return disk.names_in(disk.absolute(path))


class DirEntry:
    def __init__(self, folder: Any, name: str) -> None:
        self.name, self.path = name, os.path.join(os.fsdecode(folder), name)

    def __fspath__(self) -> str:
        return self.path

    def is_dir(self, follow_symlinks: bool = True) -> bool:
        return os.path.isdir(self.path) and (follow_symlinks or not self.is_symlink())

    def is_file(self, follow_symlinks: bool = True) -> bool:
        return os.path.isfile(self.path) and (follow_symlinks or not self.is_symlink())

    def is_symlink(self) -> bool:
        return os.path.islink(self.path)

    def is_junction(self) -> bool:
        return False

    def stat(self, follow_symlinks: bool = True) -> os.stat_result:
        return stat_path(self.path)


class Scandir:
    def __init__(self, path: Any = ".") -> None:
        self.entries = iter([DirEntry(path, name) for name in listdir(path)])

    def __iter__(self) -> Iterator[DirEntry]:
        return self

    def __next__(self) -> DirEntry:
        return next(self.entries)

    def __enter__(self) -> "Scandir":
        return self

    def close(self, *exception: object) -> None:
        pass

    __exit__ = close


def without_effect(path: Any, *arguments: Any, **options: Any) -> list[str]:
    """Owners, permissions, times and attributes are not kept."""
    stat_path(path)
    return []


def link(*arguments: Any, **options: Any) -> None:
    problems.mistake(f"links between files are not simulated{problems.here()}. Replace "
                     "that call in start(), with one of os.rename() or shutil.copy().")


def install() -> None:
    replace(io, open=open_file)
    replace(builtins, open=open_file)
    replace(os, open=os_open, stat=stat_path, lstat=lstat, access=access, mkdir=mkdir,
            remove=remove, unlink=remove, rmdir=rmdir, rename=rename, replace=rename,
            truncate=truncate, chdir=chdir, getcwd=lambda: disk.folder, listdir=listdir,
            scandir=Scandir, sync=disk.sync, link=link, symlink=link,
            chmod=without_effect, chown=without_effect, utime=without_effect,
            listxattr=without_effect)
