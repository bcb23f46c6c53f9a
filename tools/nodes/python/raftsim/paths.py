"""Replaces the os calls that take a path, laying the node's files over the real ones.

A real file is seen unless the node has one of that name, or has removed it. Functions
such as mkdir() replace their namesakes in os.
"""

import errno
import functools
import os
import stat
import sys
from collections.abc import Iterator
from contextlib import suppress
from os import chdir as real_chdir
from os import getcwd
from os import listdir as real_listdir
from os import open as real_open
from os import pathconf as real_pathconf
from os import readlink as real_readlink
from os import stat as real_stat
from typing import Any

from . import problems
from .descriptors import FIRST, Description, status, table
from .machine import error, machine
from .patching import is_library, replace
from .scheduler import scheduler

# The simulated folder of whiteouts, which are markers that hide removed real files.
OWN_FOLDER = "/.raftsim"


class Paths:
    """The state of the overlay. All paths here are absolute."""

    def __init__(self) -> None:
        self.home = self.folder = getcwd()  # the initial and the current working folder
        self.real_reads: set[str] = set()  # the real files that the Raft has opened
        self.import_reads: set[str] = set()  # the paths that imports have looked for
        self.import_folders: list[str] = []  # the folders that imports have made
        self.starting = True  # whether the node has yet to send raftsim its first output
        self.setup_files: list[str] = []  # the files that the user's Node.start() made

    def is_setup(self) -> bool:
        """Tells whether the caller is the user's start() itself. A file that it makes,
        such as a configuration, becomes durable, as a deployment's would be."""
        frame = sys._getframe(1)
        while self.starting and frame.f_back and is_library(frame.f_code.co_filename):
            frame = frame.f_back
        code = frame.f_code
        return code.co_name == "start" and code.co_filename == problems.GLUE

    def end_start(self) -> None:  # makes setup_files durable
        self.starting = False
        for path in self.setup_files:
            with suppress(OSError):
                sync(path)
                sync(os.path.dirname(path))

    def short(self, path: str) -> str:
        """Returns a relative path if possible, so that runs are alike in any folder."""
        inside = os.path.join(self.home, "")
        return "." if path == self.home else path.removeprefix(inside)

    def name(self, path: str) -> str:  # encodes a path for raftsim, in hex
        return os.fsencode(self.short(path)).hex()

    def provide(self, folder: str) -> None:  # creates it and its parents, durably
        if scheduler.idle is None:
            self.import_folders.append(folder)
        machine.call("provide", self.name(folder))

    def simulated(self, path: str) -> os.stat_result:  # stat() on the simulated disk
        if scheduler.idle is not None:
            return status(*machine.call("stat", -1, self.name(path))[1:])
        if any(f"{folder}/".startswith(f"{path}/") for folder in self.import_folders):
            return status(stat.S_IFDIR | 0o755, 0, 4096, 0, 2)
        raise error(errno.ENOENT)

    def is_simulated(self, path: str) -> bool:
        with suppress(OSError):
            return bool(self.simulated(path))
        return False

    def whiteout_of(self, path: str) -> str:
        return f"{OWN_FOLDER}/_{'' if path == self.home else self.short(path)}"

    def is_hidden(self, path: str) -> bool:
        return self.is_simulated(self.whiteout_of(path) + "/.removed")

    def hide(self, path: str) -> None:  # marks a real file as removed
        if on_host(path, follow=False):
            self.provide(self.whiteout_of(path) + "/.removed")

    def real(self, path: str, follow: bool = True) -> os.stat_result | None:
        """Returns the status of a real file or folder, if the node sees that."""
        if scheduler.idle is None:
            self.import_reads.add(path)
        elif path == self.home:
            return None
        found = on_host(path, follow)
        is_covered = found and (self.is_simulated(path) or self.is_hidden(path))
        return None if is_covered else found

    def check_new_file(self, path: str) -> None:
        """Refuses a write during imports, or to a path whose real file was consulted."""
        if scheduler.idle is None:
            problems.refuse_import(f"writes {self.short(path)}")
        if path in self.real_reads and self.real(path):
            problems.mistake(
                f"your Raft reads and writes {self.short(path)}{problems.here()}, which "
                "exists on the real disk. Each node must begin without state. Delete "
                "the file, or hide it in start(): 'if self.first_start: os.remove(...)'.")
        if path in self.import_reads:
            problems.refuse_import(f"looks for {self.short(path)}", is_now=False)


paths = Paths()  # the node's only overlay


class NamedFile(Description):
    """An open file or folder, with the path at which it was opened."""

    def __init__(self, flags: int, path: str) -> None:
        super().__init__(flags)
        self.path = path


def on_host(path: str, follow: bool = True) -> os.stat_result | None:
    """Returns the status of a real file, even if the node does not see it."""
    try:
        return real_stat(path, follow_symlinks=follow)
    except OSError:
        return None


def is_folder(found: os.stat_result | None) -> bool:
    return found is not None and stat.S_ISDIR(found.st_mode)


def folder_of(number: int) -> str:  # the path of an open descriptor, such as a dir_fd
    opened = table.get(number - FIRST) if number >= FIRST else None
    if not isinstance(opened, NamedFile):
        raise error(errno.ENOTDIR)
    return opened.path


def absolute(path: Any, dir_fd: int | None = None) -> str:  # normalizes it too
    name = os.fsdecode(path)
    if not name:
        raise error(errno.ENOENT, path)
    if "\0" in name:
        raise ValueError("embedded null byte")
    if not name.startswith("/"):
        name = f"{paths.folder if dir_fd is None else folder_of(dir_fd)}/{name}"
    return os.path.normpath("/" + name.lstrip("/"))


def with_inode(found: os.stat_result, path: str) -> os.stat_result:
    """Returns the status, giving a folder one inode number whether real or simulated."""
    if not is_folder(found):
        return found
    return status(found.st_mode, hash(paths.short(path)) % 2**32, 4096,
                  found.st_mtime_ns // 1000, found.st_nlink)


def stat_path(path: Any, *, dir_fd: int | None = None,
              follow_symlinks: bool = True) -> os.stat_result:  # replaces os.stat()
    if isinstance(path, int):
        return os.fstat(path)
    full = absolute(path, dir_fd)
    try:
        found = paths.real(full, follow_symlinks) or paths.simulated(full)
    except OSError as failure:
        raise error(failure.errno or 0, os.fspath(path)) from None
    return with_inode(found, full)


def access(path: Any, mode: int, *, effective_ids: bool = False, **options: Any) -> bool:
    with suppress(OSError):
        return bool(stat_path(path, **options).st_mode & 0o111 or not mode & os.X_OK)
    return False


def readlink(path: Any, *, dir_fd: int | None = None) -> Any:
    if not stat.S_ISLNK(stat_path(path, dir_fd=dir_fd, follow_symlinks=False).st_mode):
        raise error(errno.EINVAL, path)
    return typed_like(path, real_readlink(absolute(path, dir_fd)))


def typed_like(path: Any, name: str) -> Any:
    """Returns `name` as bytes if `path` is bytes, and otherwise as it is."""
    in_bytes = not isinstance(path, int) and isinstance(os.fspath(path), bytes)
    return os.fsencode(name) if in_bytes else name


def mkdir(path: Any, mode: int = 0o777, *, dir_fd: int | None = None) -> None:
    full = absolute(path, dir_fd)
    provides = scheduler.idle is None or paths.is_setup()
    if paths.real(full) or provides and paths.is_simulated(full):
        raise error(errno.EEXIST, path)
    if provides:
        paths.provide(full)
    else:
        machine.call("mkdir", -1, paths.name(full), path=path)


def remove(path: Any, *, dir_fd: int | None = None) -> None:
    full = absolute(path, dir_fd)
    real = paths.real(full, follow=False)
    if is_folder(real or on_host(full, follow=False) and stat_path(full)):
        raise error(errno.EISDIR, path)
    if not real and scheduler.idle is None:
        raise error(errno.ENOENT, path)
    paths.hide(full)
    if not real:
        machine.call("unlink", -1, paths.name(full), path=path)


def rmdir(path: Any, *, dir_fd: int | None = None) -> None:
    full = absolute(path, dir_fd)
    real = paths.real(full)
    if on_host(full) and listdir(full):
        raise error(errno.ENOTEMPTY, path)
    paths.hide(full)
    if not real:
        machine.call("rmdir", -1, paths.name(full), path=path)


def copy_up(path: str) -> None:
    """Replaces what is real at a path by a durable copy on the node's disk."""
    real = paths.real(path)
    if is_folder(real):
        paths.provide(path)
    elif real:
        with open(real_open(path, os.O_RDONLY), "rb") as file, open(path, "wb") as copy:
            copy.write(file.read())
        sync(path)
        sync(os.path.dirname(path))
    for name in listdir(path) if is_folder(on_host(path)) and os.path.isdir(path) else ():
        copy_up(f"{path}/{name}")
    paths.hide(path)


def sync(path: str) -> None:  # calls fsync() on the file or folder
    number = os.open(path, os.O_RDONLY)
    try:
        os.fsync(number)
    finally:
        os.close(number)


def rename_or_link(call: str, src: Any, dst: Any, source: str, target: str) -> None:
    """`call` is "rename" or "link". `source`, `target`: `src`, `dst` made absolute."""
    paths.check_new_file(target)
    if on_host(source):
        paths.real_reads.discard(source)
        copy_up(source)
    if is_folder(on_host(target)) or call == "link" and on_host(target):
        copy_up(target)
    arguments = call, -1, paths.name(source), -1, paths.name(target)
    result = machine.attempt(*arguments)[0]
    if result == -errno.ENOENT and paths.is_simulated(source):
        paths.provide(os.path.dirname(target))
        result = machine.attempt(*arguments)[0]
    if result < 0:
        raise error(-result, src, None, dst)


def rename(src: Any, dst: Any, *, src_dir_fd: int | None = None,
           dst_dir_fd: int | None = None) -> None:
    source, target = absolute(src, src_dir_fd), absolute(dst, dst_dir_fd)
    rename_or_link("rename", src, dst, source, target)
    for opened in table.open.values():
        if isinstance(opened, NamedFile) and f"{opened.path}/".startswith(f"{source}/"):
            opened.path = target + opened.path.removeprefix(source)


def link(src: Any, dst: Any, *, src_dir_fd: int | None = None,
         dst_dir_fd: int | None = None, follow_symlinks: bool = True) -> None:
    rename_or_link("link", src, dst, absolute(src, src_dir_fd), absolute(dst, dst_dir_fd))


def chdir(path: Any) -> None:
    if not is_folder(stat_path(path)):
        raise error(errno.ENOTDIR, path)
    paths.folder = folder_of(path) if isinstance(path, int) else absolute(path)
    with suppress(OSError):
        real_chdir(paths.folder)  # for imports


def listdir(path: Any = None) -> list[Any]:
    path = "." if path is None else path
    full = folder_of(path) if isinstance(path, int) else absolute(path)
    if not is_folder(stat_path(path)):
        raise error(errno.ENOTDIR, path)
    names: list[str] = []
    if scheduler.idle is not None and not paths.real(full):
        number = machine.call("open", -1, paths.name(full), os.O_RDONLY)[0]
        names += map(os.fsdecode, map(bytes.fromhex, machine.call("list", number)[1::3]))
        machine.close(number)
    with suppress(OSError):
        real = sorted(set(real_listdir(full)) - {"__pycache__", *names})
        if real and (full == paths.home or paths.is_simulated(paths.whiteout_of(full))):
            real = [one for one in real if not paths.is_hidden(os.path.join(full, one))]
        names += real
    return [typed_like(path, name) for name in names if full + name != OWN_FOLDER]


class DirEntry:  # replaces os.DirEntry
    def __init__(self, folder: Any, name: Any) -> None:
        by_number = isinstance(folder, int)
        self.name, self.path = name, name if by_number else os.path.join(folder, name)
        self.full = absolute(self.path, folder if by_number else None)

    def __fspath__(self) -> Any:
        return self.path

    def is_dir(self, *, follow_symlinks: bool = True) -> bool:
        return os.path.isdir(self.full) and (follow_symlinks or not self.is_symlink())

    def is_file(self, *, follow_symlinks: bool = True) -> bool:
        return os.path.isfile(self.full) and (follow_symlinks or not self.is_symlink())

    def is_symlink(self) -> bool:
        return os.path.islink(self.full)

    def is_junction(self) -> bool:
        return False

    def inode(self) -> int:
        return os.lstat(self.full).st_ino

    def stat(self, *, follow_symlinks: bool = True) -> os.stat_result:
        return stat_path(self.full, follow_symlinks=follow_symlinks)


class Scandir(Iterator[DirEntry]):  # replaces os.scandir()
    def __init__(self, path: Any = None) -> None:
        path = "." if path is None else path
        self.entries = iter([DirEntry(path, name) for name in listdir(path)])

    def __next__(self) -> DirEntry:
        return next(self.entries)

    def __enter__(self) -> "Scandir":
        return self

    def close(self, *exception: object) -> None:
        pass

    __exit__ = close


def statvfs(path: Any) -> os.statvfs_result:
    stat_path(path)
    total, free = (size // 4096 for size in machine.call("space")[1:])
    return os.statvfs_result((4096, 4096, total, free, free, total, free, free, 0, 255))


def pathconf(path: Any, name: Any) -> int:
    stat_path(path)
    return real_pathconf("/", name)


def ignore_change(path: Any, *values: Any, dir_fd: Any = None, **options: Any) -> None:
    """Replaces chmod(), chown() and utime(). It only checks that the file exists."""
    stat_path(path, dir_fd=dir_fd)


def install() -> None:  # puts these replacements into os
    replace(os, stat=stat_path, access=access, readlink=readlink, mkdir=mkdir,
            lstat=functools.partial(stat_path, follow_symlinks=False),
            remove=remove, unlink=remove, rmdir=rmdir, rename=rename, replace=rename,
            link=link, chdir=chdir, fchdir=chdir, getcwd=lambda: paths.folder,
            getcwdb=lambda: os.fsencode(paths.folder), listdir=listdir, scandir=Scandir,
            DirEntry=DirEntry, statvfs=statvfs, fstatvfs=statvfs, pathconf=pathconf,
            fpathconf=pathconf, listxattr=lambda path=".", **_: stat_path(path) and [])
    for name in "chmod", "fchmod", "lchmod", "chown", "fchown", "lchown", "utime":
        replace(os, **{name: ignore_change})
