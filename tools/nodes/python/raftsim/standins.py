"""Replaces modules that do I/O or wait in C, which raftsim cannot simulate.

Each can be imported, whether it is installed or not. gRPC has a working substitute. Of
the others, any name can be imported, derived from or caught, and only a call is refused.
"""

import abc
import importlib
import sys
import types
from collections.abc import Callable
from importlib.machinery import ModuleSpec
from typing import Any

from .refusals import STORAGE, refuse

# Advice for users of a messaging library.
SOCKET_ADVICE = ("In your file, replace the functions that send and receive by ones that "
                 "use socket or xmlrpc.")
LOOP_ADVICE = "Use the event loop of asyncio, or threads."  # for other event loops

# The modules whose calls are refused, each with its name for messages and advice.
REFUSED_MODULES = {
    "zmq": ("ZeroMQ", SOCKET_ADVICE), "pynng": ("nng", SOCKET_ADVICE),
    "mpi4py": ("MPI", SOCKET_ADVICE), "lmdb": ("LMDB", STORAGE),
    "plyvel": ("LevelDB", STORAGE), "leveldb": ("LevelDB", STORAGE),
    "rocksdb": ("RocksDB", STORAGE), "rocksdict": ("RocksDB", STORAGE),
    "apsw": ("APSW", STORAGE),
    "grpc_tools": ("protoc", "Generate the modules before the test."),
}

# Likewise for modules whose import is made to fail, because libraries do without them.
HIDDEN_MODULES = {
    "uvloop": ("uvloop", LOOP_ADVICE), "gevent": ("gevent", LOOP_ADVICE),
    "eventlet": ("eventlet", LOOP_ADVICE), "pycurl": ("pycurl", SOCKET_ADVICE),
    "aiodns": ("aiodns", "Use socket.getaddrinfo()."),
    "_gdbm": ("dbm.gnu", STORAGE), "_dbm": ("dbm.ndbm", STORAGE),
}


class Refused(abc.ABCMeta):
    """The metaclass of a placeholder for any name in such a module. A call is refused."""

    _refusal: tuple[str, str]  # the name for messages, and the advice

    def __call__(cls, *arguments: Any, **options: Any) -> Any:
        refuse(*cls._refusal)

    def __getattr__(cls, name: str) -> Any:
        return refused_names(*cls._refusal)(name)

    def __getitem__(cls, parameters: Any) -> Any:
        return cls


def refused_names(what: str, advice: str) -> Callable[[str], Any]:
    """Returns a module's __getattr__(), which gives Refused placeholders. `what` is
    the subject of the error message, and may have a {} for the attribute's name."""
    def look_up(name: str) -> Any:
        if name.startswith("__") and name != "__version__":
            raise AttributeError(name)
        return Refused(name, (Exception,), {"_refusal": (what.format(name), advice)})

    return look_up


class Importer:
    """The import hook that supplies the substitutes. It is first in sys.meta_path."""

    def find_spec(self, name: str, *more: Any, **options: Any) -> ModuleSpec | None:
        if name in HIDDEN_MODULES:
            raise ImportError("%s cannot be simulated. %s" % HIDDEN_MODULES[name],
                              name=name)
        if name.partition(".")[0] not in ("grpc", *REFUSED_MODULES):
            return None
        loader: Any = self
        return ModuleSpec(name, loader, is_package=True)

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: types.ModuleType) -> None:
        """Code takes names from the private modules of gRPC too, so each of those has
        all names: either those for threads, or those for asyncio."""
        top, *inner = module.__name__.split(".")
        if top == "grpc":
            own = ".grpc.aio" if "aio" in inner else ".grpc"
            sys.modules[module.__name__] = importlib.import_module(own, __package__)
        else:
            vars(module)["__getattr__"] = refused_names(*REFUSED_MODULES[top])


def install() -> None:  # adds the import hook
    finder: Any = Importer()
    sys.meta_path.insert(0, finder)
