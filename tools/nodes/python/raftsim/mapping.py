"""The module mmap, for simulated files. A map has no buffer interface."""

import mmap
from mmap import mmap as real_mmap
from typing import Any

from .old_descriptors import FIRST, table
from .disk import File, disk
from .files import OpenFile
from .patching import replace


class Map:
    def __new__(cls, fileno: int, *arguments: Any, **options: Any) -> Any:
        if fileno < FIRST:
            return real_mmap(fileno, *arguments, **options)
        return super().__new__(cls)

    def __init__(self, fileno: int, length: int, flags: int = mmap.MAP_SHARED,
                 prot: int = 0, access: int = 0, offset: int = 0) -> None:
        descriptor = table.get(fileno)
        assert isinstance(descriptor, OpenFile)
        self.file = descriptor.file
        if not self.file.data:
            raise ValueError("cannot mmap an empty file")
        if offset + length > len(self.file.data):
            raise ValueError("mmap length is greater than file size")
        if access == mmap.ACCESS_COPY or flags & mmap.MAP_PRIVATE:
            self.file = File(None)
            self.file.data += descriptor.file.data
        self.offset, self.length = offset, length or len(self.file.data) - offset
        self.position, self.closed = 0, False

    def __len__(self) -> int:
        return self.length

    def __getitem__(self, index: int | slice) -> Any:
        with memoryview(self.file.data) as view:
            found = view[self.offset:self.offset + self.length][index]
            return found if isinstance(found, int) else bytes(found)

    def __setitem__(self, index: int | slice, value: Any) -> None:
        places = range(self.length)[index]
        if isinstance(places, int):
            self.file.change(self.offset + places, bytes([value]))
        elif len(places) != len(value) or places.step != 1:
            raise IndexError("mmap slice assignment is wrong size")
        else:
            self.file.change(self.offset + places.start, bytes(value))

    def read(self, size: int | None = -1) -> bytes:
        end = self.length if size is None or size < 0 else self.position + size
        data: bytes = self[self.position:end]
        self.position += len(data)
        return data

    def readline(self) -> bytes:
        end = self.find(b"\n")
        return self.read(-1 if end < 0 else end + 1 - self.position)

    def write(self, data: bytes) -> int:
        if self.position + len(data) > self.length:
            raise ValueError("data out of range")
        self[self.position:self.position + len(data)] = data
        self.position += len(data)
        return len(data)

    def find(self, part: bytes, start: int | None = None, end: int | None = None) -> int:
        return int(self[:].find(part, self.position if start is None else start, end))

    def move(self, target: int, source: int, count: int) -> None:
        self[target:target + count] = self[source:source + count]

    def seek(self, position: int, whence: int = 0) -> int:
        position += (0, self.position, self.length)[whence]
        if not 0 <= position <= self.length:
            raise ValueError("seek out of range")
        self.position = position
        return position

    def tell(self) -> int:
        return self.position

    def size(self) -> int:
        return len(self.file.data)

    def resize(self, length: int) -> None:
        self.file.change(self.offset + length)
        self.length = length

    def flush(self, *part: int) -> None:
        disk.sync()

    def close(self, *exception: object) -> None:
        self.closed = True

    def __enter__(self) -> "Map":
        return self

    __exit__ = close


def install() -> None:
    replace(mmap, mmap=Map)
