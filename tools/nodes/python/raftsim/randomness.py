"""Makes Python's random numbers, and the order of sets of objects, repeat in each run."""

import abc
import builtins
import enum
import itertools
import os
import random
import sys
import weakref
from importlib.machinery import SourceFileLoader
from typing import Any

from . import marks, problems
from .patching import is_library, replace
from .pipe import pipe

_real_seed = random.Random.seed  # these three are the originals, before install()
_real_build_class = builtins.__build_class__
_real_exec_module = SourceFileLoader.exec_module


class Entropy:
    """The seeded source that replaces the system's. It also detects draws by imports."""

    def __init__(self) -> None:
        self.source = random.Random(0)  # the generator behind os.urandom() and seeds
        # Before the node starts: the generators that were made without a seed; then None.
        self.unseeded: list[random.Random] | None = []
        self.state_at_import: object = None  # random.getstate() at the last check
        self.importing = [problems.GLUE]  # the files whose imports have not ended

    def urandom(self, size: int) -> bytes:
        if self.unseeded is not None and not problems.in_library_import():
            problems.refuse_import("draws random numbers")
        return self.source.randbytes(size)

    def check_draws(self) -> None:
        """Reports it if the file being imported has drawn random numbers since the last
        call, because all nodes would get the same ones, such as the same timeout."""
        if random.getstate() == self.state_at_import:
            return
        path, self.state_at_import = self.importing[-1], random.getstate()
        name = path.rpartition("-packages" + os.sep if is_library(path) else os.sep)[2]
        if not is_library(path) or marks.is_installed_raft(path):
            where = "" if path == problems.GLUE else f" in {name}"
            problems.refuse_import("draws random numbers" + where, is_now=False)
        pipe.guesses.append(f"{name} draws random numbers while it is imported, which "
                            "was taken to be harmless although all nodes get the same")

    def exec_module(self, loader: Any, module: Any) -> None:  # imports, checks draws
        self.check_draws()
        self.importing.append(loader.path)
        try:
            _real_exec_module(loader, module)
        finally:
            self.check_draws()
            self.importing.pop()

    def check_imports(self) -> None:  # checks the last draws, and removes the import hook
        self.check_draws()
        delattr(SourceFileLoader, "exec_module")

    def begin(self, seed: int) -> None:  # reseeds all generators when the node starts
        self.source.seed(seed)
        generators, self.unseeded = self.unseeded or [], None
        for generator in generators:
            generator.seed()
        random.seed()
        if "numpy.random" in sys.modules:
            sys.modules["numpy.random"].seed(self.source.getrandbits(32))


entropy = Entropy()


def seed(generator: random.Random, a: Any = None, version: int = 2) -> None:
    """Replaces Random.seed(). Without a seed `a`, it takes one from `entropy`."""
    if a is None:
        a = entropy.source.getrandbits(64)
        if entropy.unseeded is not None:
            entropy.unseeded.append(generator)
    _real_seed(generator, a, version)


_serials: dict[int, tuple[int, object]] = {}  # by id(): a serial number and a weakref
_next_serial = itertools.count(1)  # numbers objects in the order of first use


def serial_hash(thing: object) -> int:
    """Returns a hash that, unlike an address, is the same in each run."""
    key = id(thing)
    if key not in _serials:
        try:
            reference = weakref.ref(thing, lambda _: _serials.pop(key))
        except TypeError:
            return 0
        _serials[key] = next(_next_serial), reference
    return _serials[key][0]


_pinned: dict[int, tuple[int, object]] = {}  # like _serials, with the object itself


def serial_id(thing: object) -> int:
    """Replaces id(). An object without weak references is kept alive for its number."""
    return serial_hash(thing) or _pinned.setdefault(id(thing),
                                                    (next(_next_serial), thing))[0]


class StableHash:
    """A base of the user's classes, so that sets of their objects have one order."""

    __slots__ = ()

    def __hash__(self) -> int:
        inherited = super().__hash__()
        return serial_hash(self) if inherited == object.__hash__(self) else inherited


def build_class(body: Any, name: str, *bases: Any, **keywords: Any) -> Any:
    """Replaces __build_class__(), to add StableHash as the last base of the user's
    classes. An enum is left alone, because its last base has to be an enum."""
    own = tuple(base for base in bases if base is not object)
    if not is_library(body.__code__.co_filename) and (
            own in ((), (abc.ABC,))
            or len(own) > 1 and not isinstance(own[-1], enum.EnumMeta)
            and any(StableHash in getattr(base, "__mro__", ()) for base in own)):
        bases = (*own, StableHash)
    return _real_build_class(body, name, *bases, **keywords)


def install() -> None:  # replaces the sources of randomness, and class creation
    replace(random.Random, seed=seed)
    replace(random, seed=getattr(random, "_inst").seed)
    replace(os, urandom=entropy.urandom,
            getrandom=lambda size, flags=0: entropy.urandom(size),
            cpu_count=lambda: 4, process_cpu_count=lambda: 4)
    replace(builtins, __build_class__=build_class)
    replace(SourceFileLoader, exec_module=lambda *both: entropy.exec_module(*both))
    random.seed(0)
    entropy.state_at_import = random.getstate()
