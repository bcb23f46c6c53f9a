"""Patches libraries such as logging and asyncio on import, to work under simulation."""

import builtins
import importlib.util
import inspect
import io
import os
import signal
import sys
import time
import types
from collections.abc import Callable
from typing import Any

from . import prints, problems, refusals
from .clock import UPTIME_US, wall
from .randomness import entropy, serial_hash, serial_id
from .scheduler import scheduler
from .semaphores import SemLock
from .threads import quiet_rlock, threads
from .unseen import LoopWatch, PoolWatch, note_handled, survived, watcher

event_loops: list[Any] = []  # the event loops of asyncio that run, or have run


def adjust_logging(logging: Any) -> None:
    """Keeps logging from changing a run: it uses no time, lock switches or disk space."""
    logging.time = types.SimpleNamespace(**vars(time))
    logging.time.time = lambda: wall.read_us() / 1e6
    logging.time.time_ns = lambda: wall.read_us() * 1000
    logging._lock = quiet_rlock()
    logging.Handler.createLock = lambda handler: setattr(handler, "lock", quiet_rlock())
    logging.FileHandler._open = lambda handler: prints.stream()


def adjust_rotation(handlers: Any) -> None:
    """Turns off the rotation of log files."""
    handlers.BaseRotatingHandler.emit = handlers.logging.FileHandler.emit


def adjust_asyncio(asyncio: Any) -> None:
    """Gives futures repeatable hashes, and tracks loops, timers and lost exceptions."""
    set_exception = asyncio.Future.set_exception
    begin_task = asyncio.Task.__init__

    def set_and_note(future: Any, error: Any) -> None:
        """An exception that was never raised has no traceback."""
        set_exception(future, error)
        future._raftsim_location = problems.here()
        watcher.watches.append(LoopWatch(future, handle_unread))

    def begin_and_note(new: Any, *arguments: Any, **options: Any) -> None:
        loop = asyncio.events._get_running_loop()
        creator = loop and asyncio.current_task(loop)
        begin_task(new, *arguments, **options)
        watcher.watches.append(LoopWatch(new, handle_unread, creator and hash(creator)))

    future: Any = type("Future", (asyncio.Future,),
                       {"__hash__": serial_hash, "set_exception": set_and_note})
    task: Any = type("Task", (asyncio.Task, future),
                     {"__hash__": serial_hash, "__init__": begin_and_note})
    asyncio.Future = asyncio.futures.Future = future
    asyncio.Task = asyncio.tasks.Task = task
    asyncio.tasks._GatheringFuture = type(
        "_GatheringFuture", (asyncio.tasks._GatheringFuture, future), {})
    if hasattr(asyncio, "eager_task_factory"):
        asyncio.eager_task_factory = asyncio.create_eager_task_factory(task)
    run_forever = asyncio.BaseEventLoop.run_forever
    call_at = asyncio.BaseEventLoop.call_at
    call_handler = asyncio.BaseEventLoop.call_exception_handler

    def run_and_note(loop: Any) -> None:
        if loop not in event_loops:
            event_loops.append(loop)
        run_forever(loop)

    def call_and_note(loop: Any, when: float, *more: Any, **options: Any) -> Any:
        """A loop blocks only until its earliest timer."""
        timer = call_at(loop, when, *more, **options)
        wait_us = int(min(when, 1e9) * 1e6) - UPTIME_US - scheduler.now_us
        scheduler.longest_wait_us = max(scheduler.longest_wait_us, wait_us)
        return timer

    def handle_unread(source: Any, error: BaseException) -> None:
        """An exception that nothing has read is a finding if it has ended a task."""
        trace = error.__traceback__
        if (isinstance(source, (task, asyncio.tasks._GatheringFuture))
                or source is None and trace is not None
                and trace.tb_frame.f_code.co_flags & inspect.CO_COROUTINE):
            threads.uncaught(error)
        else:
            location = "" if trace else getattr(source, "_raftsim_location", "")
            survived(error, "asyncio only logs it", location)

    def handle_exception(loop: Any, context: dict[str, Any]) -> None:
        """The loop logs an exception, or calls the Raft's handler, and goes on."""
        if context.get("exception") is not None:
            handle_unread(context.get("future"), context["exception"])
        call_handler(loop, context)

    asyncio.BaseEventLoop.run_forever = run_and_note
    asyncio.BaseEventLoop.call_at = call_and_note
    asyncio.BaseEventLoop.call_exception_handler = handle_exception
    asyncio.BaseEventLoop.default_exception_handler = lambda loop, context: None


def adjust_futures(base: Any) -> None:
    """Gives futures repeatable hashes and ids, by which wait() and others order them,
    and tracks their lost exceptions."""
    set_exception = base.Future.set_exception

    def set_and_note(future: Any, error: Any) -> None:
        if error is not None and not threads.tolerates(error):
            future._raftsim_watch = PoolWatch(future, error)
            watcher.watches.append(future._raftsim_watch)
        set_exception(future, error)

    def noting_read(read: Callable[..., Any]) -> Callable[..., Any]:
        def read_and_note(future: Any, timeout: float | None = None) -> Any:
            try:
                return read(future, timeout)
            finally:
                if hasattr(future, "_raftsim_watch"):
                    future._raftsim_watch.error = None
                del future  # or the exception and its future would keep each other alive

        return read_and_note

    base.Future.__hash__ = base.id = serial_hash
    base.Future.set_exception = set_and_note
    base.Future.result = noting_read(base.Future.result)
    base.Future.exception = noting_read(base.Future.exception)
    base.LOGGER.exception = lambda *_: note_handled("concurrent.futures only logs it")


def adjust_socketserver(socketserver: Any) -> None:
    """Tracks the exceptions of request handlers, also those of http.server."""
    handle_error = socketserver.BaseServer.handle_error

    def handle_and_note(*arguments: Any) -> None:
        handle_error(*arguments)
        note_handled("the server only closes that connection")

    socketserver.BaseServer.handle_error = handle_and_note


def adjust_uuid(uuid: Any) -> None:  # keeps the real clock and MAC address out of UUIDs
    uuid._generate_time_safe = None
    uuid.getnode = lambda: entropy.source.getrandbits(48)


def adjust_ssl(ssl: Any) -> None:  # refuses TLS, and skips loading certificates
    ssl.SSLContext.wrap_socket = ssl.SSLContext.wrap_bio = refusals.refuse_tls
    # httpx reads all certificates for each client, which takes longer than 100 steps.
    for name in "load_verify_locations", "set_default_verify_paths":
        setattr(ssl.SSLContext, name, lambda *arguments, **options: None)


def adjust_sqlite(sqlite3: Any) -> None:  # puts databases on the simulated disk
    if importlib.util.find_spec("_ctypes") is None:
        refusals.refuse("sqlite3 without the module ctypes", "Use a Python that has it.")
    from . import databases
    databases.install()


def adjust_psutil(psutil: Any) -> None:
    """Refuses psutil.Process() for the node itself, which would read the real /proc."""
    begin = psutil.Process.__init__

    def begin_unless_own(process: Any, pid: int | None = None) -> None:
        if pid in (None, os.getpid()):
            refusals.refuse("psutil.Process()", "In start(), replace it by a mock.")
        begin(process, pid)

    psutil.Process.__init__ = begin_unless_own
    psutil.pid_exists = lambda pid: pid in (os.getppid(), os.getpid())


def adjust_resolver(resolver: Any) -> None:
    """Replaces the resolver of aiodns, which would ask a real name server."""
    resolver.AsyncResolver = lambda loop=None, *_, **__: resolver.ThreadedResolver(loop)


ADJUSTMENTS: dict[str, Callable[[Any], None]] = {  # by module name: what patches it
    "logging": adjust_logging,
    "logging.handlers": adjust_rotation,
    "asyncio": adjust_asyncio,
    "concurrent.futures._base": adjust_futures,
    "socketserver": adjust_socketserver,
    "uuid": adjust_uuid,
    "ssl": adjust_ssl,
    "sqlite3": adjust_sqlite,
    "psutil": adjust_psutil,
    "multiprocessing.synchronize": lambda locks: setattr(
        locks._multiprocessing, "SemLock", SemLock),
    "aiohttp.resolver": adjust_resolver,
    # It would ask the compiler and the linker.
    "ctypes.util": lambda util: setattr(util, "find_library", lambda name: None),
    # It sends the addresses of objects.
    "rpyc.lib": lambda lib: setattr(lib, "id", serial_id),
    # The reloader would start the program again in a child process.
    "werkzeug.serving": lambda serving: setattr(
        serving, "run_simple", without_reloader(serving.run_simple)),
}


def without_reloader(run_simple: Callable[..., None]) -> Callable[..., None]:
    """Wraps werkzeug's run_simple(), to turn off its reloader and its debugger."""
    return lambda *arguments, **options: run_simple(
        *arguments, **{**options, "use_reloader": False, "use_debugger": False})


class AdjustingFinder:
    """An import hook that applies a module's function in ADJUSTMENTS after it has run."""

    @staticmethod
    def find_spec(name: str, path: Any = None, target: Any = None) -> Any:
        if name not in ADJUSTMENTS:
            return None
        adjust = ADJUSTMENTS.pop(name)
        spec: Any = importlib.util.find_spec(name)
        if spec is not None:
            execute = spec.loader.exec_module

            def execute_and_adjust(module: types.ModuleType) -> None:
                execute(module)
                adjust(module)

            spec.loader.exec_module = execute_and_adjust
        return spec


def wait_for_ever(*arguments: Any) -> Any:  # replaces input() and signal.pause()
    scheduler.block((), None)


class SilentStdin(io.RawIOBase):
    """Standard input on which nothing ever arrives. Its descriptor is made on demand."""

    number = 0  # the descriptor, or 0 until fileno() is called
    readinto = wait_for_ever

    def readable(self) -> bool:
        return True

    def fileno(self) -> int:
        self.number = self.number or os.pipe()[0]
        return self.number


def install() -> None:  # hooks imports, silences stdin, and fixes the environment
    for name in [name for name in ADJUSTMENTS if name in sys.modules]:
        ADJUSTMENTS.pop(name)(sys.modules[name])
    finder: Any = AdjustingFinder
    sys.meta_path.insert(0, finder)
    # No key is ever pressed, and no signal comes.
    builtins.input = signal.pause = wait_for_ever
    sys.stdin = io.TextIOWrapper(io.BufferedReader(SilentStdin()))
    # These differ between machines.
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        del os.environ[name]
    os.environ["TZ"] = "UTC"
    time.tzset()
