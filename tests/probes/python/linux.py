"""Probes of Linux calls, whose results are compared between Linux and raftsim."""

import ctypes
import errno
import fcntl
import mmap
import os
import pathlib
import resource
import select
import signal
import socket
import struct
import threading
import time
import uuid
from collections.abc import Callable

from language import TIMEOUT_S, SHORT_S, attempt, blocked, connected, narrow

LIBC = ctypes.CDLL(None, use_errno=True)
EDGES = select.EPOLLIN | select.EPOLLOUT | select.EPOLLRDHUP | select.EPOLLET
PAGE = mmap.PAGESIZE
ABSOLUTE = 1  # TFD_TIMER_ABSTIME
HOUR_S = 3600
MOST_EVENTS = 2**64 - 2
MS_SYNC = 4
AT_FDCWD = -100
RENAME_EXCHANGE = 2
F_GETPIPE_SZ = 1032
SIOCOUTQ = 0x5411
TCGETS2 = 0x802c542a
FALLOC_FL_ZERO_RANGE = 16
SYS_FUTEX = 202
SYS_IO_SETUP, SYS_IO_GETEVENTS = 206, 208
SA_RESTART = 0x10000000
MAP_32BIT, MAP_FIXED_NOREPLACE = 0x40, 0x100000
IN_MODIFY = 2
FUTEX_WAIT, FUTEX_WAKE = 0, 1
FUTEX_CMP_REQUEUE, FUTEX_WAKE_OP, FUTEX_UNLOCK_PI = 4, 5, 7
UNFIT = "unfit"  # the result of a probe that this machine cannot run
PROBES: dict[str, Callable[[], object]] = {}


def probe(function: Callable[[], object]) -> Callable[[], object]:
    PROBES[function.__name__] = function
    return function


def call(name: str, *arguments: object) -> int | str:
    """Returns the result of a function of the C library, or the name of its error."""
    result = getattr(LIBC, name)(*arguments)
    return errno.errorcode[ctypes.get_errno()] if result == -1 else result


def futex(operation: int, last: int) -> int | str:
    """Calls futex() on two words that are 0, with `last` as its last argument."""
    first, second = (ctypes.byref(ctypes.c_int()) for _ in range(2))
    return call("syscall", SYS_FUTEX, first, operation, 1, None, second, last)


def events(epoll: select.epoll, timeout_s: float = 0) -> list[int]:
    return [mask for _, mask in epoll.poll(timeout_s)]


def watching(descriptor: int | socket.socket, mask: int) -> select.epoll:
    epoll = select.epoll()
    epoll.register(descriptor, mask)
    return epoll


def fill(descriptor: int) -> int:
    os.set_blocking(descriptor, False)
    count = 0
    while isinstance(size := attempt(os.write, descriptor, bytes(PAGE)), int):
        count += size
    return count


# --- epoll ------------------------------------------------------------------------------


@probe
def edges_of_a_connection() -> object:
    near, far = connected()
    epoll = watching(near, EDGES)
    seen = [events(epoll), events(epoll)]
    for act in lambda: far.send(b"ab"), lambda: far.shutdown(socket.SHUT_WR):
        act()
        seen += events(epoll, TIMEOUT_S), events(epoll)
    epoll.modify(near, EDGES)
    return seen, events(epoll), events(epoll)


@probe
def edge_follows_a_full_buffer() -> object:
    near, far = narrow()
    epoll = watching(near, EDGES)
    events(epoll)
    far.recv(fill(near.fileno()), socket.MSG_WAITALL)
    return events(epoll, TIMEOUT_S)


@probe
def edges_of_a_listener() -> object:
    listener = socket.create_server(("127.0.0.1", 0))
    epoll, seen, clients = watching(listener, EDGES), [], []
    for _ in range(2):
        clients.append(socket.create_connection(listener.getsockname()))
        seen += [events(epoll, TIMEOUT_S), events(epoll)]
    return seen


@probe
def edges_of_a_pipe() -> object:
    reader, writer = os.pipe()
    epoll, seen = watching(reader, EDGES), []
    for _ in range(2):
        os.write(writer, b"a")
        seen += [events(epoll), events(epoll)]
    os.close(writer)
    return seen, events(epoll)


@probe
def one_shot_wakes_one_thread() -> object:
    counter = os.eventfd(0)
    epoll = watching(counter, select.EPOLLIN | select.EPOLLONESHOT)
    waiters = [blocked(events, epoll, TIMEOUT_S) for _ in range(2)]
    os.eventfd_write(counter, 1)
    time.sleep(SHORT_S)
    spent = events(epoll)
    epoll.modify(counter, select.EPOLLIN)
    return spent, [waiter() for waiter in waiters]


@probe
def epoll_watches_an_epoll() -> object:
    """mio and libuv nest them, and Asio waits for the edges of what is always ready."""
    counter = os.eventfd(0)
    inner = watching(counter, select.EPOLLIN)
    outer = watching(inner.fileno(), select.EPOLLIN | select.EPOLLET)
    seen = [events(outer)]
    for _ in range(2):
        os.eventfd_write(counter, 1)
        seen += events(outer), events(outer)
        os.eventfd_read(counter)
    return seen


@probe
def epolls_cannot_form_a_loop() -> object:
    first = select.epoll()
    second = watching(first.fileno(), select.EPOLLIN)
    return [attempt(first.register, epoll.fileno()) for epoll in (second, first)]


@probe
def epoll_follows_the_description() -> object:
    counter = os.eventfd(1)
    epoll, duplicate = watching(counter, select.EPOLLIN), os.dup(counter)
    os.close(counter)
    kept = events(epoll)
    os.close(duplicate)
    return kept, events(epoll)


# --- eventfd and timerfd ----------------------------------------------------------------


@probe
def eventfd_counts() -> object:
    counter = os.eventfd(2, os.EFD_NONBLOCK)
    epoll = watching(counter, select.EPOLLIN | select.EPOLLOUT)
    os.eventfd_write(counter, 3)
    return (events(epoll), attempt(os.read, counter, 7), attempt(os.write, counter, b"a"),
            os.eventfd_read(counter), attempt(os.eventfd_read, counter), events(epoll))


@probe
def eventfd_as_a_semaphore() -> object:
    counter = os.eventfd(1, os.EFD_SEMAPHORE)
    first, second = os.eventfd_read(counter), blocked(os.eventfd_read, counter)
    os.eventfd_write(counter, 2)
    return first, second(), os.eventfd_read(counter)


@probe
def eventfd_is_limited() -> object:
    counter = os.eventfd(0, os.EFD_NONBLOCK)
    epoll = watching(counter, select.EPOLLOUT)
    seen = [attempt(os.eventfd_write, counter, count)
            for count in (MOST_EVENTS + 1, MOST_EVENTS, 1)]
    full = events(epoll)
    os.set_blocking(counter, True)
    written = blocked(os.eventfd_write, counter, 1)
    return seen, full, os.eventfd_read(counter), written()


@probe
def edges_of_an_eventfd() -> object:
    """tokio wakes itself through an eventfd that it never reads."""
    counter = os.eventfd(0)
    epoll, seen = watching(counter, select.EPOLLIN | select.EPOLLET), []
    for _ in range(2):
        os.eventfd_write(counter, 1)
        seen += [events(epoll), events(epoll)]
    return seen


def timer(clock: int = time.CLOCK_MONOTONIC, flags: int = 0) -> int:
    return int(call("timerfd_create", clock, flags))


def arm(descriptor: int, first_s: float, period_s: float = 0, flags: int = 0) -> object:
    spans = [n for s in (period_s, first_s) for n in divmod(int(s * 1e9), 10**9)]
    return call("timerfd_settime", descriptor, flags, struct.pack("4l", *spans), None)


def minutes_left(descriptor: int) -> list[int]:
    spans = ctypes.create_string_buffer(32)
    call("timerfd_gettime", descriptor, spans)
    return [round(s / 60) for s in struct.unpack("4l", spans.raw)[::2]]


@probe
def timerfd_fires_once() -> object:
    once, before = timer(), time.monotonic()
    arm(once, SHORT_S)
    count = os.eventfd_read(once)
    waited = time.monotonic() - before >= SHORT_S
    os.set_blocking(once, False)
    return (count, waited, attempt(os.eventfd_read, once),
            attempt(os.eventfd_write, once, 1))


@probe
def timerfd_counts_its_periods() -> object:
    periodic = timer()
    arm(periodic, SHORT_S / 4, SHORT_S / 4)
    time.sleep(SHORT_S)
    counts = os.eventfd_read(periodic), os.eventfd_read(periodic)
    os.close(periodic)
    return counts[0] >= 3, counts[1] >= 1


@probe
def timerfd_is_set_again() -> object:
    """Asio asks for an absolute time in the past to be woken at once."""
    alarm = timer(flags=os.O_NONBLOCK)
    epoll = watching(alarm, EDGES)
    arm(alarm, 1e-6, flags=ABSOLUTE)
    fired = events(epoll, TIMEOUT_S)
    arm(alarm, HOUR_S, 2 * HOUR_S)
    later = attempt(os.eventfd_read, alarm), minutes_left(alarm)
    arm(alarm, 0)
    return fired, later, minutes_left(alarm)


@probe
def timerfd_by_the_time_of_day() -> object:
    alarm, due = timer(time.CLOCK_REALTIME), time.time() + SHORT_S
    arm(alarm, due, flags=ABSOLUTE)
    return os.eventfd_read(alarm), time.time() >= due - 1e-6


@probe
def wrong_times_are_errors() -> object:
    """A deadline whose nanoseconds were not carried over is a common defect."""
    wrong = struct.pack("2l", 0, 10**9)
    return (call("timerfd_settime", timer(), 0, bytes(16) + wrong, None),
            call("timerfd_settime", timer(), 0, wrong + bytes(16), None),
            call("nanosleep", wrong, None), call("ppoll", None, 0, wrong, None),
            call("select", 0, None, None, None, struct.pack("2l", -1, 0)))


# --- mapped files -----------------------------------------------------------------------


def new_file(name: str, data: bytes) -> int:
    pathlib.Path(name).write_bytes(data)
    return os.open(name, os.O_RDWR)


@probe
def maps_share_their_file() -> object:
    file = new_file("shared_map", b"abcd")
    first, second = mmap.mmap(file, 4), mmap.mmap(file, 4, access=mmap.ACCESS_READ)
    private = mmap.mmap(file, 4, access=mmap.ACCESS_COPY)
    first[:1] = b"1"
    private[1:2] = b"2"
    os.write(file, b"3")
    first[3:] = b"4"
    first.close()
    return second[:], private[:], pathlib.Path("shared_map").read_bytes()


@probe
def map_of_an_appended_file_is_written_in_place() -> object:
    new_file("appended_map", b"abcd")
    file = os.open("appended_map", os.O_RDWR | os.O_APPEND)
    mapped = mmap.mmap(file, 4)
    mapped[:1] = b"1"
    mapped.flush()
    return pathlib.Path("appended_map").read_bytes()


@probe
def map_follows_the_size_of_its_file() -> object:
    file = new_file("growing_map", b"a" * PAGE)
    mapped = mmap.mmap(file, PAGE)
    mapped.resize(3 * PAGE)
    mapped[-1:] = b"z"
    last = os.pread(file, 2, 3 * PAGE - 2)
    os.ftruncate(file, 1)
    os.posix_fallocate(file, 0, 3 * PAGE)
    mapped[PAGE:PAGE + 1] = b"b"
    return last, mapped[:2], mapped[-1:], os.pread(file, 2, PAGE)


@probe
def map_outlives_its_name() -> object:
    file = new_file("removed_map", b"a" * PAGE + b"bc")
    mapped = mmap.mmap(file, 2, offset=PAGE)
    os.unlink("removed_map")
    new_file("removed_map", b"new")
    mapped[:1] = b"x"
    mapped.flush()
    return mapped[:], os.pread(file, 9, PAGE), pathlib.Path("removed_map").read_bytes()


@probe
def map_sees_what_is_appended() -> object:
    mapped = mmap.mmap(new_file("appended_map", b"ab"), 2)
    file = os.open("appended_map", os.O_RDWR | os.O_APPEND)
    mapped[:1] = b"x"
    os.write(file, b"c")
    os.pwrite(file, b"d", 0)
    return mmap.mmap(file, 0)[:], os.pread(file, 9, 0)


@probe
def map_is_made_writable_later() -> object:
    file = new_file("protected_map", b"abcd")
    function = ctypes.CDLL(None).mmap
    function.restype = ctypes.c_void_p
    start = function(None, 4, mmap.PROT_READ, mmap.MAP_SHARED, file, 0)
    address = ctypes.c_void_p(start)
    os.pwrite(file, b"1", 0)
    result = call("mprotect", address, 4, mmap.PROT_READ | mmap.PROT_WRITE)
    ctypes.memmove(start + 1, b"2", 1)
    return result, ctypes.string_at(address, 4), os.pread(file, 9, 0)


@probe
def map_needs_access() -> object:
    new_file("forbidden_map", b"a")
    return [attempt(lambda: mmap.mmap(os.open("forbidden_map", flags), 1)[:])
            for flags in (os.O_RDONLY, os.O_WRONLY)]


# --- signals ----------------------------------------------------------------------------


def n_signals(number: int, act: Callable[[Callable[[], int]], object]) -> object:
    """Returns act(count), where count() is how often a C handler has got the signal."""
    caught: list[int] = []
    handler = ctypes.CFUNCTYPE(None, ctypes.c_int)(caught.append)
    LIBC.signal(number, handler)
    result = act(caught.__len__)
    LIBC.signal(number, ctypes.c_void_p(signal.SIG_IGN))
    return result


@probe
def broken_streams_raise_sigpipe() -> object:
    reader, writer = os.pipe()
    near, far = connected()
    os.close(reader)
    near.shutdown(socket.SHUT_WR)
    return n_signals(signal.SIGPIPE, lambda count: [
        attempt(os.write, writer, b"a"), count(),
        attempt(near.send, b"a", socket.MSG_NOSIGNAL), count(),
        attempt(near.send, b"a"), count(),
        attempt(os.writev, near.fileno(), [b"a"]), count()])


@probe
def blocked_signal_waits() -> object:
    def act(count: Callable[[], int]) -> object:
        signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
        signal.pthread_kill(threading.get_ident(), signal.SIGUSR1)
        before = count()
        signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGUSR1])
        return before, count()

    return n_signals(signal.SIGUSR1, act)


@probe
def blocked_sigpipe_is_taken() -> object:
    """libpq and others keep the signal from their caller in this way."""
    reader, writer = os.pipe()
    os.close(reader)

    def act(count: Callable[[], int]) -> object:
        signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGPIPE])
        error, pending = attempt(os.write, writer, b"a"), signal.sigpending()
        taken = signal.sigtimedwait([signal.SIGPIPE], 0)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGPIPE])
        return error, pending, taken and taken.si_signo, count()

    return n_signals(signal.SIGPIPE, act)


def on_signal(flags: int, handler: object = LIBC.getpid, mask: bytes = b"") -> None:
    """Sets the handler of SIGUSR2. One in Python must not interrupt the interpreter."""
    address = ctypes.cast(handler, ctypes.c_void_p).value
    action = struct.pack("P128siP", address, mask, flags, 0)
    call("sigaction", signal.SIGUSR2, action, None)


def set_of(number: int) -> bytes:
    return struct.pack("Q120x", 1 << number - 1)


def signalled(wait: Callable[[], object],
              release: Callable[[], object] | None = None) -> object:
    """Returns wait(), whose thread gets SIGUSR2 until that ends, or before release()."""
    results: list[object] = []
    is_done, may_end = threading.Event(), threading.Event()

    def run() -> None:
        results.append(wait())
        is_done.set()
        may_end.wait()

    thread = threading.Thread(target=run, daemon=True)
    thread.start()
    for _ in range(3 if release else int(TIMEOUT_S / 2 / SHORT_S)):
        if is_done.wait(SHORT_S):
            break
        signal.pthread_kill(thread.ident or 0, signal.SIGUSR2)
    if release:
        release()
        is_done.wait(TIMEOUT_S / 2)
    may_end.set()
    return results


def restartable_waits() -> list[tuple[Callable[[], object], Callable[[], object]]]:
    """Returns calls that wait without a timeout, each with a function that ends it."""
    room, word = ctypes.create_string_buffer(PAGE), ctypes.c_int()
    (reader, writer), (drain, full) = os.pipe(), os.pipe()
    fill(full)
    os.set_blocking(full, True)
    (near, far), listener = connected(), socket.create_server(("127.0.0.1", 0))
    holder, waiter = new_file("wanted", b""), os.open("wanted", os.O_RDWR)
    os.unlink("wanted")
    fcntl.flock(holder, fcntl.LOCK_EX)

    def futex_call(operation: int, value: int) -> int | str:
        result = call("syscall", SYS_FUTEX, ctypes.byref(word), operation, value, None)
        return 0 if result == "EAGAIN" else result

    return [
        (lambda: call("read", reader, room, 1), lambda: os.write(writer, b"a")),
        (lambda: call("write", full, room, 1), lambda: os.read(drain, 1 << 20)),
        (lambda: call("recv", near.fileno(), room, 1, 0), lambda: far.send(b"a")),
        (lambda: call("accept", listener.fileno(), None, None) == "EINTR",
         lambda: socket.create_connection(listener.getsockname())),
        (lambda: call("flock", waiter, fcntl.LOCK_EX), lambda: os.close(holder)),
        (lambda: futex_call(FUTEX_WAIT, 0),
         lambda: (setattr(word, "value", 1), futex_call(FUTEX_WAKE, 1)))]


@probe
def signal_restarts_a_wait() -> object:
    on_signal(SA_RESTART)
    return [signalled(wait, release) for wait, release in restartable_waits()]


@probe
def signal_interrupts_a_wait() -> object:
    on_signal(0)
    return [signalled(wait) for wait, _ in restartable_waits()]


@probe
def signal_never_restarts_other_waits() -> object:
    on_signal(SA_RESTART)
    room, hour = ctypes.create_string_buffer(256), struct.pack("2l", HOUR_S, 0)
    (near, _), epoll, aio = connected(), select.epoll(), ctypes.c_ulong()
    near.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, hour)
    call("syscall", SYS_IO_SETUP, 1, ctypes.byref(aio))
    one = ctypes.c_long(1)
    return [signalled(lambda: call(*words)) for words in (
        ("poll", None, 0, -1), ("select", 0, None, None, None, None), ("pause",),
        ("epoll_wait", epoll.fileno(), room, 1, -1), ("recv", near.fileno(), room, 1, 0),
        ("syscall", SYS_FUTEX, room, FUTEX_WAIT, 0, hour),
        ("syscall", SYS_IO_GETEVENTS, aio, one, one, room, None),
        ("sigtimedwait", set_of(signal.SIGUSR1), None, hour))]


@probe
def signal_leaves_the_rest_of_a_call() -> object:
    on_signal(SA_RESTART)
    left, (_, writer), size = ctypes.create_string_buffer(16), os.pipe(), 1 << 22
    return (signalled(lambda: call("nanosleep", struct.pack("2l", HOUR_S, 0), left)),
            round(struct.unpack("2l", left.raw)[0] / HOUR_S),
            signalled(lambda: call("write", writer, bytes(size), size) in range(1, size)))


@probe
def signal_runs_its_handler_in_the_target() -> object:
    """The signal is blocked, except by the mask of each call."""
    seen: list[object] = []
    masks: list[object] = []
    none, room, epoll = bytes(128), ctypes.create_string_buffer(256), select.epoll()

    def mask() -> object:
        return sorted(signal.pthread_sigmask(signal.SIG_BLOCK, []))

    def wait(*words: object) -> object:
        seen.clear()
        return call(*words), set(seen) == {threading.get_ident()}, masks[-1], mask()

    @ctypes.CFUNCTYPE(None, ctypes.c_int)
    def handler(_: int) -> None:
        seen.append(threading.get_ident())
        masks.append(mask())

    on_signal(0, handler, set_of(signal.SIGHUP))
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR2])
    results = [signalled(lambda: wait(*words)) for words in (
        ("sigsuspend", none), ("ppoll", None, 0, None, none),
        ("pselect", 0, None, None, None, None, none),
        ("epoll_pwait", epoll.fileno(), room, 1, -1, none))]
    on_signal(0)
    return results


@probe
def signal_is_awaited() -> object:
    def wait() -> object:
        info = signal.sigwaitinfo([signal.SIGUSR2])
        return info.si_signo, info.si_pid == os.getpid()

    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR2])
    reader, writer = os.pipe()
    return signalled(wait), signalled(lambda: call("read", reader, bytes(8), 1),
                                      lambda: os.close(writer))


@probe
def signal_ends_a_read_as_in_java() -> object:
    """To close a socket, the JVM replaces its descriptor, and signals its readers."""
    on_signal(0)
    (near, _), (closed, other) = connected(), socket.socketpair()
    other.close()
    room = ctypes.create_string_buffer(1)

    def read() -> object:
        while (result := call("read", near.fileno(), room, 1)) == "EINTR":
            pass
        return result

    threading.Timer(SHORT_S, os.dup2, [closed.fileno(), near.fileno()]).start()
    return signalled(read)


def blocked_signals() -> list[int]:
    return sorted(signal.pthread_sigmask(signal.SIG_BLOCK, []))


@probe
def raised_signal_is_blocked_in_its_handler() -> object:
    """The handler raises it again, and changes the mask, which its return undoes."""
    steps: list[object] = []

    @ctypes.CFUNCTYPE(None, ctypes.c_int)
    def handler(number: int) -> None:
        steps.append(blocked_signals())
        if len(steps) == 1:
            call("raise", number)
        signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGALRM])
        steps.append("returns")

    on_signal(0, handler, set_of(signal.SIGHUP))
    signal.pthread_sigmask(signal.SIG_SETMASK, [])
    call("raise", signal.SIGUSR2)
    return steps, blocked_signals()


@probe
def ignoring_discards_a_pending_signal() -> object:
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR2])
    call("raise", signal.SIGUSR2)
    before = signal.SIGUSR2 in signal.sigpending()
    on_signal(0, ctypes.c_void_p(signal.SIG_IGN))
    return before, signal.SIGUSR2 in signal.sigpending()


@probe
def timer_signal_is_turned_off() -> object:
    """Valkey does this at its start."""
    return (signal.setitimer(signal.ITIMER_REAL, 0), signal.getitimer(signal.ITIMER_PROF),
            call("getitimer", 9, ctypes.create_string_buffer(32)))


# --- files in memory, and addresses -----------------------------------------------------


@probe
def memory_file_has_the_time_of_its_machine() -> object:
    first, second = (os.fstat(os.memfd_create("status")) for _ in range(2))
    return (abs(first.st_mtime - time.time()) < HOUR_S, first.st_uid == os.getuid(),
            first.st_nlink, first.st_ino == second.st_ino)


@probe
def memory_file_is_sealed() -> object:
    plain, file = os.memfd_create("plain"), os.memfd_create("a", os.MFD_ALLOW_SEALING)
    os.write(file, b"ab")
    return (call("fcntl", plain, fcntl.F_ADD_SEALS, fcntl.F_SEAL_SHRINK),
            call("fcntl", file, fcntl.F_ADD_SEALS, fcntl.F_SEAL_SHRINK),
            call("fcntl", file, fcntl.F_GET_SEALS), attempt(os.ftruncate, file, 1))


@probe
def memory_is_mapped_at_low_addresses() -> object:
    maps = [mmap.mmap(-1, PAGE, mmap.MAP_PRIVATE | MAP_32BIT) for _ in range(2)]
    return [ctypes.addressof(ctypes.c_char.from_buffer(low)) < 2**31 for low in maps]


@probe
def memory_addresses_are_used_again() -> object:
    """It maps 256 TiB in all, and a map that stays must keep its data."""
    kept = mmap.mmap(-1, PAGE)
    kept[0] = 7
    for _ in range(512):
        mmap.mmap(-1, 2**39, mmap.MAP_PRIVATE, prot=0).close()
    return kept[0]


# --- wrong arguments --------------------------------------------------------------------


@probe
def wrong_arguments_of_msync() -> object:
    mapped = mmap.mmap(new_file("synced_map", bytes(2 * PAGE)), 0)
    first = ctypes.addressof(ctypes.c_char.from_buffer(mapped))
    return [call("msync", ctypes.c_void_p(first + offset), 10, flags)
            for offset, flags in ((PAGE, MS_SYNC), (100, MS_SYNC), (0, MS_SYNC | 1),
                                  (0, MS_SYNC | 64))]


@probe
def wrong_arguments_of_direct_io() -> object:
    new_file("direct", bytes(PAGE + 100))
    file = attempt(os.open, "direct", os.O_RDWR | os.O_DIRECT)
    aligned = memoryview(mmap.mmap(-1, 2 * PAGE))
    page = aligned[:PAGE]
    if not isinstance(file, int) or attempt(os.pwrite, file, aligned[:100], 0) == 100:
        return UNFIT
    seen = [fcntl.fcntl(file, fcntl.F_GETFL) & os.O_DIRECT,
            attempt(os.write, file, aligned[:100]), attempt(os.pwrite, file, page, 7),
            attempt(os.pwrite, file, aligned[1:PAGE + 1], 0),
            attempt(os.writev, file, [page, aligned[:100]]),
            attempt(os.preadv, file, [aligned[:100]], 0), attempt(os.write, file, page),
            attempt(os.readv, file, [page]), attempt(os.readv, file, [page]),
            attempt(os.write, file, page), attempt(os.write, file, b"")]
    fcntl.fcntl(file, fcntl.F_SETFL, 0)
    return seen, os.write(file, b"a")


@probe
def wrong_arguments_of_options() -> object:
    near, _ = connected()
    level = socket.SOL_SOCKET
    return [attempt(near.setsockopt, *option) for option in (
        (level, socket.SO_RCVTIMEO, struct.pack("2l", 0, 999999)),
        (level, socket.SO_RCVTIMEO, struct.pack("2l", 0, 1500000)),
        (level, socket.SO_SNDTIMEO, struct.pack("2l", 1, -1)),
        (level, socket.SO_RCVTIMEO, 100), (level, socket.SO_LINGER, 1),
        (level, socket.SO_REUSEADDR, b"\1"), (socket.SOL_TCP, socket.TCP_NODELAY, b"\1"),
        (socket.SOL_IP, socket.IP_TTL, b"\1"))]


@probe
def wrong_arguments_of_addresses() -> object:
    listener, fresh = socket.create_server(("127.0.0.1", 0)), socket.socket()
    near = socket.create_connection(listener.getsockname())
    address = ctypes.create_string_buffer(struct.pack("H", socket.AF_INET), 16)
    negative = ctypes.byref(ctypes.c_int(-5))
    return (call("bind", fresh.fileno(), address, 8),
            call("connect", fresh.fileno(), address, 8),
            call("getsockname", near.fileno(), address, negative),
            call("getpeername", near.fileno(), address, None),
            call("getsockopt", near.fileno(), 1, socket.SO_ERROR, address, negative),
            call("accept4", listener.fileno(), None, None, 1),
            call("accept", listener.fileno(), address, negative))


@probe
def wrong_arguments_of_epoll() -> object:
    counter = os.eventfd(0)
    epoll = watching(counter, select.EPOLLIN | select.EPOLLEXCLUSIVE)
    return (call("epoll_create", 0), call("epoll_create1", 1),
            attempt(epoll.modify, counter, select.EPOLLIN),
            call("epoll_ctl", epoll.fileno(), 9, counter, bytes(12)),
            call("epoll_ctl", epoll.fileno(), 1, os.eventfd(0), None),
            call("select", -1, None, None, None, None))


@probe
def wrong_arguments_of_other_calls() -> object:
    file, room = new_file("misused", b"a"), ctypes.create_string_buffer(256)
    near, _ = connected()
    many, long = [b"a"] * 1025, ctypes.c_long
    return (attempt(os.writev, file, many), attempt(os.pwritev, file, many, 0),
            attempt(near.sendmsg, many), attempt(os.writev, file, many[1:]),
            call("dup3", file, file, 0), call("fcntl", file, fcntl.F_DUPFD, -1),
            call("pipe2", room, 1), call("getrandom", room, 1, 64),
            call("fallocate", file, 0, long(-1), long(9)),
            call("fallocate", file, 0, long(2**62), long(2**62)),
            attempt(os.pread, file, 1, 2**62), call("unlinkat", AT_FDCWD, b"misused", 1),
            call("readlink", b"misused", room, 0), call("fstatfs", -1, room),
            call("syncfs", -1), call("getdents64", os.open(".", os.O_RDONLY), room, 1),
            call("socket", socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_UDP),
            call("socketpair", socket.AF_INET, socket.SOCK_STREAM, 0, room))


@probe
def wrong_arguments_for_buffers() -> object:
    """A size of -1 comes from a read whose failure was not looked at."""
    file, room = new_file("without_buffer", b"ab"), ctypes.create_string_buffer(16)
    near, far = connected()
    fresh, none = socket.socket(), ctypes.c_long(-1)
    part = ctypes.create_string_buffer(struct.pack("Pl", ctypes.addressof(room), -1))
    message = ctypes.create_string_buffer(
        struct.pack("PiPlPli0l", 0, 0, ctypes.addressof(part), 1, 0, 0, 0))
    far.send(b"abc")
    select.select([near], [], [], TIMEOUT_S)
    return (call("write", file, room, none), call("write", file, None, 3),
            call("pread", file, room, none, 0), call("writev", file, part, 1),
            call("writev", file, None, 1), call("write", file, None, 0),
            call("send", far.fileno(), None, 3, 0),
            call("sendmsg", far.fileno(), message, 0),
            call("recvmsg", near.fileno(), message, 0),
            call("recv", near.fileno(), None, 1, 0),
            call("recv", near.fileno(), None, 1, socket.MSG_TRUNC),
            call("recv", near.fileno(), room, none, 0), room.value,
            call("bind", fresh.fileno(), None, 16),
            call("connect", fresh.fileno(), None, 16), call("poll", room, none, 0))


@probe
def wrong_arguments_for_memory() -> object:
    """Asks for a huge size, as a program does that has read a truncated file."""
    return attempt(mmap.mmap, -1, 2**50), call("malloc", ctypes.c_long(2**50))


@probe
def wrong_arguments_with_only_a_path() -> object:
    new_file("only_named", b"a")
    folder = os.open(".", os.O_PATH)
    file = os.open("only_named", os.O_PATH | os.O_TRUNC | os.O_RDWR, dir_fd=folder)
    return (attempt(os.fsync, folder), call("syncfs", folder), attempt(os.read, file, 1),
            attempt(os.write, file, b"b"), os.fstat(file).st_size)


# --- what servers use -------------------------------------------------------------------


def maps_at(address: int) -> bool | str:
    """Returns whether a page can be had at a free address, or the name of the error."""
    function = ctypes.CDLL(None, use_errno=True).mmap
    function.restype = ctypes.c_long
    got = function(ctypes.c_long(address), PAGE, mmap.PROT_READ | mmap.PROT_WRITE,
                   mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, -1, 0)
    return errno.errorcode[ctypes.get_errno()] if got == -1 else got == address


@probe
def servers_choose_high_addresses() -> object:
    """tcmalloc keeps tags in the bits 42 to 44 of its addresses."""
    high = 0x1c00 << 32
    return (maps_at(high), maps_at(high), ctypes.string_at(high, 1),
            call("munmap", ctypes.c_long(high), PAGE), maps_at(high))


@probe
def servers_keep_a_map_at_their_address() -> object:
    """The kit would give out this address next."""
    latest = mmap.mmap(-1, PAGE)
    chosen = ctypes.addressof(ctypes.c_char.from_buffer(latest)) + (64 << 20)
    while maps_at(chosen) is not True:
        chosen -= 1 << 30
    ctypes.memmove(chosen, b"a", 1)
    with mmap.mmap(-1, 128 << 20):
        return ctypes.string_at(chosen, 1)


@probe
def servers_watch_their_configuration() -> object:
    new_file("watched", b"a")
    watcher = call("inotify_init1", os.O_NONBLOCK | os.O_CLOEXEC)
    watches = [call("inotify_add_watch", watcher, path, IN_MODIFY)
               for path in (b"watched", b"absent")]
    return (int(watches[0]) > 0, watches[1], events(watching(watcher, select.EPOLLIN)),
            call("read", watcher, ctypes.create_string_buffer(256), 256),
            call("inotify_rm_watch", watcher, watches[0]), call("close", watcher))


@probe
def servers_ask_for_a_terminal() -> object:
    """isatty() does so in the newest versions of the C library."""
    return call("ioctl", os.pipe()[0], ctypes.c_ulong(TCGETS2), bytes(64))


@probe
def servers_sync_with_a_write() -> object:
    file, room = new_file("written_with_flags", b"abcd"), bytearray(9)
    return (os.pwritev(file, [b"x"], 2, os.RWF_DSYNC),
            os.pwritev(file, [b"y"], -1, os.RWF_SYNC),
            os.preadv(file, [room], -1, os.RWF_HIPRI), room,
            attempt(os.pwritev, file, [b"z"], 0, 1 << 30))


@probe
def servers_bind_a_port_at_two_hosts() -> object:
    first = socket.create_server(("127.0.0.1", 0))
    port = first.getsockname()[1]
    second = socket.create_server(("127.0.0.2", port))
    seen = [attempt(socket.socket().bind, (host, port)) for host in ("127.0.0.1", "")]
    first.close()
    again = socket.create_server(("127.0.0.1", port))
    with socket.create_connection(("127.0.0.1", port)):
        return seen, second.getsockname()[1] == port, again.accept()[0].send(b"a")


@probe
def servers_forget_the_family() -> object:
    listener, near, far = socket.socket(), *(socket.socket(type=socket.SOCK_DGRAM)
                                             for _ in range(2))
    far.bind(("127.0.0.1", 0))
    address = struct.pack("!HH4s8x", 0, far.getsockname()[1], b"\x7f\0\0\1")
    return (call("bind", listener.fileno(), address, 16),
            call("bind", listener.fileno(), bytes(16), 16),
            call("sendto", near.fileno(), b"a", 1, 0, address, 16), far.recv(9))


@probe
def servers_ask_about_a_connection() -> object:
    def state(asked: socket.socket) -> tuple[int, int]:
        info = asked.getsockopt(socket.SOL_TCP, socket.TCP_INFO, 104)
        return info[0], len(info)

    near, far = connected()
    seen = [state(socket.socket()), state(socket.create_server(("127.0.0.1", 0))),
            state(near)]
    far.close()
    return (seen, near.recv(1), state(near),
            near.getsockopt(socket.SOL_SOCKET, socket.SO_PROTOCOL),
            near.getsockopt(socket.SOL_TCP, socket.TCP_MAXSEG) > 0)


@probe
def servers_name_another_thread() -> object:
    return call("pthread_setname_np", ctypes.c_ulong(threading.main_thread().ident or 0),
                b"named")


@probe
def servers_ask_about_the_process() -> object:
    def text(path: str) -> str:
        return pathlib.Path("/proc", path).read_text()

    first, second = (uuid.UUID(text("sys/kernel/random/uuid").strip()) for _ in range(2))
    return (os.getresuid() == (os.getuid(),) * 3, os.getresgid() == (os.getgid(),) * 3,
            call("setpgid", 0, os.getpgrp()), first.version, first != second,
            text("sys/kernel/hostname") == socket.gethostname() + "\n",
            len(text("uptime").split()), len(text("loadavg").split()))


@probe
def servers_peek_without_a_buffer() -> object:
    """Servers peek with a null buffer to ask whether the peer has closed."""
    def peek() -> int | str:
        return call("recv", near.fileno(), None, 1, socket.MSG_PEEK | socket.MSG_DONTWAIT)

    near, far = connected()
    idle = peek()
    far.send(b"a")
    select.select([near], [], [], TIMEOUT_S)
    waiting = peek()
    far.close()
    return idle, waiting, near.recv(1), near.recv(1), peek()


@probe
def servers_ask_for_endless_descriptors() -> object:
    return call("setrlimit", resource.RLIMIT_NOFILE, struct.pack("2l", -1, -1))


@probe
def servers_set_their_limits() -> object:
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    return (resource.getrlimit(resource.RLIMIT_CORE),
            call("setrlimit", resource.RLIMIT_NOFILE, struct.pack("2l", 9, 8)))


# --- the machine ------------------------------------------------------------------------


@probe
def datagram_is_cut_short() -> object:
    near, far = socket.socketpair(type=socket.SOCK_DGRAM)
    for _ in range(2):
        far.send(b"abc")
    return near.recvmsg(2)[:3], near.recv_into(bytearray(2), 2, socket.MSG_TRUNC)


@probe
def appending_begins_later() -> object:
    """fdopen() sets the flag in this way."""
    file = new_file("appended_later", b"abc")
    fcntl.fcntl(file, fcntl.F_SETFL, os.O_APPEND)
    os.write(file, b"d")
    os.ftruncate(file, 1)
    os.write(file, b"e")
    os.pwrite(file, b"f", 0)
    return os.pread(file, 9, 0)


@probe
def ranges_are_locked() -> object:
    lock = struct.pack("hhlli", fcntl.F_WRLCK, 0, 0, 0, 0)
    files = new_file("locked_range", b"a"), os.open("locked_range", os.O_RDWR)
    return [attempt(lambda: bool(fcntl.fcntl(file, fcntl.F_OFD_SETLK, lock)))
            for file in files]


@probe
def low_water_mark() -> object:
    near, far = connected()
    near.setsockopt(socket.SOL_SOCKET, socket.SO_RCVLOWAT, 4)
    far.send(b"ab")
    return bool(select.select([near], [], [], SHORT_S)[0])


@probe
def zeros_can_be_read() -> object:
    return os.path.exists("/dev/zero")


@probe
def processor_time_stands_in_a_sleep() -> object:
    before = time.thread_time()
    time.sleep(SHORT_S)
    return time.thread_time() - before < SHORT_S


@probe
def files_in_memory_exist() -> object:
    """dqlite shares such a file among its connections."""
    file = os.memfd_create("memory")
    os.ftruncate(file, PAGE)
    os.posix_fallocate(file, 0, 2 * PAGE)
    first, second = mmap.mmap(file, 0), mmap.mmap(file, 0)
    first[:3] = b"abc"
    written = os.write(file, b"1"), os.pwrite(file, b"3", 2)
    return written, second[:4], os.read(file, 2), os.fstat(file).st_size


@probe
def missing_splice() -> object:
    reader, writer = os.pipe()
    os.write(writer, b"a")
    return call("splice", reader, None, new_file("spliced", b""), None, 1, 0)


@probe
def missing_events_of_inotify() -> object:
    watcher, file = call("inotify_init1", os.O_NONBLOCK), new_file("changed", b"")
    call("inotify_add_watch", watcher, b"changed", IN_MODIFY)
    os.write(file, b"a")
    return call("read", watcher, ctypes.create_string_buffer(256), 256)


@probe
def missing_list_of_watches() -> object:
    watcher = call("inotify_init1", 0)
    first, second = (call("inotify_add_watch", watcher, b".", IN_MODIFY) for _ in "12")
    return first == second, call("inotify_rm_watch", watcher, 999)


@probe
def missing_highest_addresses() -> object:
    return maps_at(0x4000 << 32)


@probe
def missing_queue_of_signals() -> object:
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGRTMIN])
    for _ in range(2):
        signal.raise_signal(signal.SIGRTMIN)
    return [bool(signal.sigtimedwait([signal.SIGRTMIN], 0)) for _ in range(2)]


@probe
def missing_cancellation() -> object:
    thread = ctypes.c_ulong()
    LIBC.pthread_create(ctypes.byref(thread), None, LIBC.pause, None)
    time.sleep(SHORT_S)
    return LIBC.pthread_cancel(thread), LIBC.pthread_join(thread, None)


@probe
def missing_exchange_of_names() -> object:
    return call("renameat2", AT_FDCWD, b"neither", AT_FDCWD, b"nor", RENAME_EXCHANGE)


@probe
def missing_size_of_a_pipe() -> object:
    return fcntl.fcntl(os.pipe()[0], F_GETPIPE_SZ) > 0


@probe
def missing_map_that_syncs() -> object:
    new_file("mapped_with_sync", b"a")
    return len(mmap.mmap(os.open("mapped_with_sync", os.O_RDWR | os.O_DSYNC), 0))


@probe
def missing_count_of_unsent_bytes() -> object:
    near, _ = connected()
    return fcntl.ioctl(near, SIOCOUTQ, bytes(4))


@probe
def missing_sequenced_packets() -> object:
    return len(socket.socketpair(type=socket.SOCK_SEQPACKET))


@probe
def missing_signal_from_a_timer() -> object:
    signal.setitimer(signal.ITIMER_REAL, HOUR_S)
    return signal.setitimer(signal.ITIMER_REAL, 0)[0] > 0


@probe
def missing_inheritance_of_priorities() -> object:
    return futex(FUTEX_UNLOCK_PI, 0)


@probe
def missing_operation_in_a_wake() -> object:
    return futex(FUTEX_WAKE_OP, 0)


@probe
def missing_error_for_unmapped_memory() -> object:
    return call("fstat", new_file("from_nowhere", b""), ctypes.c_void_p(2 * PAGE))


@probe
def missing_comparison_in_a_requeue() -> object:
    return futex(FUTEX_CMP_REQUEUE, 5)


@probe
def missing_errors_for_arguments() -> object:
    return (call("clock_gettime", 99, ctypes.create_string_buffer(16)),
            call("timerfd_create", 99, 0) == "EINVAL", call("access", b".", 99),
            call("posix_fadvise", new_file("advised", b""), 0, 0, 99))


@probe
def missing_large_files() -> object:
    return call("ftruncate", new_file("large", b""), 2**30)


@probe
def missing_zeroing_of_a_range() -> object:
    result = call("fallocate", new_file("zeroed", b"a"), FALLOC_FL_ZERO_RANGE,
                  ctypes.c_long(0), ctypes.c_long(1))
    return result if result == 0 or "RAFTSIM_NODE" in os.environ else UNFIT


@probe
def missing_signal_in_a_descriptor() -> object:
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGURG])
    wanted = struct.pack("Q120x", 1 << signal.SIGURG - 1)
    descriptor = LIBC.signalfd(-1, wanted, os.O_NONBLOCK)
    signal.raise_signal(signal.SIGURG)
    result = call("read", descriptor, ctypes.create_string_buffer(128), 128)
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGURG])
    return result


@probe
def missing_robust_mutex() -> object:
    attributes, mutex = (ctypes.create_string_buffer(64) for _ in range(2))
    owner = ctypes.c_ulong()
    LIBC.pthread_mutexattr_setrobust(attributes, 1)
    LIBC.pthread_mutex_init(mutex, attributes)
    LIBC.pthread_create(ctypes.byref(owner), None, LIBC.pthread_mutex_lock, mutex)
    LIBC.pthread_join(owner, None)
    result = LIBC.pthread_mutex_trylock(mutex)
    LIBC.pthread_mutex_unlock(mutex)
    return errno.errorcode[result]


@probe
def missing_frames_below_a_handler() -> object:
    def depth() -> int:
        return LIBC.backtrace((ctypes.c_void_p * 999)(), 999)

    depths = [depth()]
    handler = ctypes.CFUNCTYPE(None, ctypes.c_int)(lambda _: depths.append(depth()))
    LIBC.signal(signal.SIGURG, handler)
    call("raise", signal.SIGURG)
    LIBC.signal(signal.SIGURG, None)
    return depths[1] > depths[0]


@probe
def newer_calls_exist() -> object:
    return attempt(os.copy_file_range, new_file("from", b"a"), new_file("to", b""), 1)


@probe
def proc_describes_the_process() -> object:
    return os.path.exists("/proc/self/status")


@probe
def real_links_are_seen() -> object:
    return os.path.islink("/proc/self/exe")


@probe
def interfaces_are_listed() -> object:
    return call("getifaddrs", ctypes.byref(ctypes.c_void_p()))
