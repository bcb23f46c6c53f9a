"""Probes of Python's library, whose results are compared on Linux and in raftsim.

A probe returns what it has observed, and waits for events. SHORT_S is only used to see
that something does not happen, or where both orders give the same result.
"""

import abc
import asyncio
import concurrent.futures
import datetime
import errno
import fcntl
import mmap
import os
import pathlib
import queue
import select
import selectors
import shelve
import shutil
import socket
import sqlite3
import struct
import tempfile
import threading
import time

TIMEOUT_S = 60
SHORT_S = 0.02
PROBES = {}


def probe(function):
    PROBES[function.__name__] = function
    return function


def attempt(function, *arguments):
    """Returns the result, or the kind of the exception."""
    try:
        return function(*arguments)
    except Exception as error:
        return type(error).__name__, errno.errorcode.get(getattr(error, "errno", None))


def in_thread(function, *arguments):
    """Starts the call, and returns a function that waits for its result."""
    results = queue.Queue()
    threading.Thread(target=lambda: results.put(attempt(function, *arguments)),
                     daemon=True).start()
    return lambda: attempt(results.get, True, TIMEOUT_S)


def blocked(function, *arguments):
    """As in_thread(), but gives the call some time to block."""
    result = in_thread(function, *arguments)
    time.sleep(SHORT_S)
    return result


def run(name):
    return repr(in_thread(PROBES[name])())


def listening(**options):
    return socket.create_server(("127.0.0.1", 0), **options)


def connected():
    with listening() as listener:
        return socket.create_connection(listener.getsockname()), listener.accept()[0]


def narrow():
    near, far = connected()
    near.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 16384)
    far.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 65536)
    return near, far


# --- sockets that block -----------------------------------------------------------------


@probe
def timeouts_of_sockets():
    (near, far), listener = narrow(), listening()
    near.settimeout(SHORT_S)
    listener.settimeout(SHORT_S)
    with far:
        return (attempt(near.recv, 1), attempt(listener.accept),
                attempt(near.sendall, bytes(900_000)))


@probe
def timeouts_of_the_kernel():
    near, far = narrow()
    short = struct.pack("ll", 0, int(SHORT_S * 1e6))
    near.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, short)
    near.setsockopt(socket.SOL_SOCKET, socket.SO_SNDTIMEO, short)
    return attempt(near.recv, 1), attempt(near.sendall, bytes(900_000))


@probe
def blocking_send_takes_everything():
    near, far = narrow()
    sent = blocked(near.send, bytes(300_000))
    return len(far.recv(300_000, socket.MSG_WAITALL)), sent()


@probe
def flags_of_recv():
    near, far = connected()
    nothing, buffer = attempt(near.recv, 1, socket.MSG_DONTWAIT), bytearray(4)
    far.sendmsg([b"ab", b"cd"])
    far.close()
    return nothing, near.recv_into(buffer, 1), buffer, near.recv(9, socket.MSG_WAITALL)


@probe
def blocking_connect_is_refused():
    closed = socket.socket()
    closed.bind(("127.0.0.1", 0))
    address = closed.getsockname()
    return attempt(socket.create_connection, address), socket.socket().connect_ex(address)


@probe
def shutdown_wakes_blocked_calls():
    (near, far), listener = connected(), listening()
    received, accepted = blocked(near.recv, 1), blocked(listener.accept)
    near.shutdown(socket.SHUT_RDWR)
    listener.shutdown(socket.SHUT_RDWR)
    with far:
        return received(), accepted()


@probe
def dropped_socket_is_closed():
    return connected()[0].recv(1)


@probe
def file_keeps_its_socket_open():
    near, far = connected()
    with near, near.makefile("wb", 0) as file:
        near.close()
        file.write(b"a")
    return far.makefile("rb").read(), attempt(near.send, b"b"), near.fileno()


@probe
def sockets_from_descriptors():
    near, far = connected()
    socket.fromfd(near.fileno(), socket.AF_INET, socket.SOCK_STREAM).close()
    again = socket.socket(fileno=near.detach())
    fd = far.fileno()
    return again.type, again.send(b"a"), os.read(fd, 9), os.get_blocking(fd)


@probe
def options_that_are_structures():
    unused, level = socket.socket(), socket.SOL_SOCKET
    before = unused.getsockopt(level, socket.SO_LINGER, 8)
    unused.setsockopt(level, socket.SO_LINGER, struct.pack("ii", 1, 3))
    unused.setsockopt(level, socket.SO_RCVTIMEO, struct.pack("ll", 2, 0))
    return (before, unused.getsockopt(level, socket.SO_LINGER, 8),
            unused.getsockopt(level, socket.SO_RCVTIMEO, 16))


@probe
def files_are_sent():
    near, far = connected()
    with near, tempfile.TemporaryFile(dir=".") as file:
        file.write(b"abcd")
        file.flush()
        counts = (near.sendfile(file, 1, 2),
                  os.sendfile(near.fileno(), file.fileno(), 3, 9))
    return counts, far.makefile("rb").read()


@probe
def names_of_the_own_host():
    found = socket.getaddrinfo("127.0.0.1", 80, socket.AF_INET, socket.SOCK_STREAM)
    near, far = connected()
    return found, near.getsockname() == far.getpeername(), socket.socket().getsockname()


@probe
def pipes_block():
    reading, writing = os.pipe()
    written = blocked(lambda: (os.write(writing, bytes(200_000)), os.close(writing)))
    with open(reading, "rb") as file:
        return len(file.read()), written()


@probe
def wrong_addresses():
    return (attempt(socket.socket().bind, ("127.0.0.1", 70000)),
            attempt(socket.socket().bind, "127.0.0.1"))


@probe
def connections_of_multiprocessing():
    from multiprocessing.connection import Client, Listener
    listener = Listener(("127.0.0.1", 0), authkey=b"key")
    in_thread(lambda: listener.accept().send("hello"))
    return Client(listener.address, authkey=b"key").recv()


# --- waiting for several descriptors ----------------------------------------------------


@probe
def selector_wakes_for_a_new_socket():
    selector, (near, far) = selectors.DefaultSelector(), connected()
    far.send(b"a")
    selected = blocked(lambda: len(selector.select()))
    selector.register(near, selectors.EVENT_READ)
    return type(selector).__name__, selected()


@probe
def closed_socket_in_a_set():
    near, far = connected()
    epoll, poll, fd = select.epoll(), select.poll(), near.fileno()
    epoll.register(fd, select.EPOLLIN)
    poll.register(fd, select.POLLIN)
    near.close()
    return epoll.poll(0), poll.poll(0)[0][1], attempt(select.select, [fd], [], [], 0)


@probe
def epoll_reports_edges():
    epoll, (near, far) = select.epoll(), connected()
    epoll.register(near, select.EPOLLIN | select.EPOLLET)
    counts = []
    for _ in range(2):
        far.send(b"a")
        counts += len(epoll.poll()), len(epoll.poll(SHORT_S))
    return counts


@probe
def epoll_reports_once():
    epoll, (near, far) = select.epoll(), connected()
    epoll.register(near, select.EPOLLIN | select.EPOLLONESHOT)
    far.send(b"a")
    counts = len(epoll.poll()), len(epoll.poll(0))
    epoll.modify(near, select.EPOLLIN)
    return counts, len(epoll.poll(0)), len(epoll.poll(0))


@probe
def errors_of_epoll():
    epoll, (near, far) = select.epoll(), connected()
    epoll.register(near)
    with open("polled", "w") as file:
        return (attempt(epoll.register, near), attempt(epoll.modify, far, select.EPOLLIN),
                attempt(epoll.unregister, far), attempt(epoll.register, file))


@probe
def select_sorts_by_event():
    near, far = connected()
    far.send(b"a")
    select.select([near], [], [])
    both = near, far
    return [len(ready) for ready in select.select(both, both, both, 0)]


# --- threads and asyncio ----------------------------------------------------------------


@probe
def conditions_and_timers():
    condition, seen = threading.Condition(), []

    def wake():
        with condition:
            seen.append("woken")
            condition.notify()

    cancelled = threading.Timer(TIMEOUT_S, seen.append, ["cancelled"])
    cancelled.start()
    cancelled.cancel()
    cancelled.join()
    with condition, condition:
        threading.Timer(SHORT_S, wake).start()
        return condition.wait(), condition.wait(SHORT_S), seen


@probe
def misused_locks():
    lock = threading.Lock()
    return (attempt(lock.release), attempt(threading.RLock().release), lock.acquire(),
            lock.acquire(timeout=SHORT_S), attempt(lock.acquire, False, 1),
            attempt(lock.acquire, True, -2), attempt(threading.Condition().notify),
            attempt(threading.current_thread().join), attempt(time.sleep, -1))


@probe
def timeouts_of_queues():
    items = queue.Queue(1)
    items.put(1)
    return (attempt(items.put, 2, True, SHORT_S), items.get(),
            attempt(items.get, True, SHORT_S))


@probe
def executor_cancels_what_waits():
    go = threading.Event()
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        first, second = pool.submit(go.wait), pool.submit(int)
        seen = attempt(first.result, SHORT_S), second.cancel()
        go.set()
        return seen, pool.submit(int, "3").result()


@probe
def streams_of_asyncio():
    async def echo(reader, writer):
        writer.write(await reader.readline())
        await reader.read()
        writer.close()

    async def main():
        server = await asyncio.start_server(echo, sock=listening())
        reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
        writer.write(b"ab\n")
        seen = [await reader.readline()]
        seen += await asyncio.gather(asyncio.wait_for(reader.read(1), SHORT_S),
                                     return_exceptions=True)
        writer.write_eof()
        seen += await asyncio.gather(reader.readexactly(1), return_exceptions=True)
        writer.close()
        await writer.wait_closed()
        server.close()
        return seen

    return asyncio.run(main())


@probe
def asyncio_waits_for_a_full_buffer():
    async def main():
        near, far = narrow()
        reader, writer = await asyncio.open_connection(sock=near)
        writer.write(bytes(900_000))
        seen = await asyncio.gather(asyncio.wait_for(writer.drain(), SHORT_S),
                                    return_exceptions=True)
        far.close()
        return seen + await asyncio.gather(reader.read(), return_exceptions=True)

    timeout, reset = asyncio.run(main())
    return timeout, isinstance(reset, ConnectionError)


@probe
def tasks_of_asyncio():
    async def main():
        task = asyncio.create_task(asyncio.sleep(TIMEOUT_S))
        await asyncio.sleep(0)
        task.cancel()
        both = asyncio.gather(task, asyncio.to_thread(int, "4"), return_exceptions=True)
        return [isinstance(each, asyncio.Future) for each in (both, task)], await both

    return asyncio.run(main())


# --- the language, time and the process -------------------------------------------------


@probe
def abstract_bases():
    class Plain:
        pass

    class First(Plain, abc.ABC):
        pass

    class Second(abc.ABC):
        pass

    class Both(First, Second):
        pass

    return isinstance(Both(), Plain)


@probe
def bases_of_a_plain_class():
    class Plain:
        pass

    return [base.__name__ for base in Plain.__bases__]


@probe
def long_loop_ends():
    began, turns = time.monotonic(), 0
    while turns < 300_000:
        turns += 1
    return time.monotonic() - began < TIMEOUT_S / 10


@probe
def sleeps_are_longer_than_asked():
    def is_longer(clock):
        before = clock()
        time.sleep(0.003)
        return clock() - before > 0.003

    return [all(is_longer(clock) for _ in range(10))
            for clock in (time.time, time.monotonic, time.perf_counter)]


@probe
def readings_of_a_clock_differ():
    return [len({clock() for _ in range(3) if sum(range(1000))})
            for clock in (time.time_ns, time.monotonic, time.time, datetime.datetime.now)]


@probe
def dates_follow_the_time_of_day():
    before, now = time.time(), datetime.datetime.now(datetime.timezone.utc)
    return before - 1 < now.timestamp() < time.time() + 1


@probe
def own_process_exists():
    return attempt(os.kill, os.getpid(), 0)


# --- files ------------------------------------------------------------------------------


@probe
def buffered_files():
    with open("buffered", "ab") as file:
        file.write(b"12")
        size = os.path.getsize("buffered")
        file.seek(0)
        file.write(b"3")
        file.truncate(1)
        file.write(b"4")
    return size, pathlib.Path("buffered").read_bytes(), attempt(open, "buffered", "x")


@probe
def folders_are_not_sorted():
    os.mkdir("unsorted")
    for number in range(20):
        open(f"unsorted/{number * 7 % 20:02}", "w").close()
    names = os.listdir("unsorted")
    scanned = [entry.name for entry in os.scandir("unsorted")]
    return names == sorted(names), names == scanned


@probe
def trees_of_files():
    folder = pathlib.Path("tree/branch")
    folder.mkdir(parents=True)
    (folder / "a.log").touch()
    with tempfile.NamedTemporaryFile(dir=folder) as file:
        file.write(b"a")
        file.flush()
        shutil.copy2(file.name, folder / "b.log")
    shutil.copytree(folder, "tree/copy")
    seen = sorted(map(str, folder.parent.rglob("*.log"))), len(list(os.walk("tree")))
    shutil.rmtree("tree")
    return seen, os.path.exists("tree")


@probe
def flock_waits():
    with open("locked", "w") as one, open("locked", "w") as other:
        fcntl.flock(one, fcntl.LOCK_EX)
        order = []
        done = blocked(lambda: order.append(fcntl.flock(other, fcntl.LOCK_EX)))
        order.append("unlocking")
        fcntl.flock(one, fcntl.LOCK_UN)
        return done(), order


@probe
def errors_name_their_files():
    def words(function, *arguments):
        try:
            function(*arguments)
        except OSError as error:
            return str(error)

    return (words(open, "missing"), words(os.rename, "missing", "other"),
            words(os.listdir, "missing"), words(open, ".", "w"),
            words(os.remove, "missing"))


@probe
def working_folder_changes():
    home = os.getcwd()
    os.mkdir("inner")
    os.chdir("inner")
    try:
        pathlib.Path("a").write_text("a")
        seen = os.path.relpath(os.getcwd(), home), os.listdir()
    finally:
        os.chdir(home)
    return seen, os.listdir(os.path.join(home, "inner"))


@probe
def permissions_are_kept():
    os.close(os.open("private", os.O_CREAT | os.O_WRONLY, 0o600))
    return oct(os.stat("private").st_mode)


@probe
def maps_are_buffers():
    pathlib.Path("mapped").write_bytes(bytes(8))
    with open("mapped", "r+b") as file, mmap.mmap(file.fileno(), 0) as mapped:
        struct.pack_into("<h", mapped, 0, 7)
        mapped[4:6] = b"ab"
        seen = os.pread(file.fileno(), 8, 0)
        os.pwrite(file.fileno(), b"z", 7)
        return seen, bytes(mapped), mapped.flush(), attempt(mapped.write, bytes(9))


@probe
def shelves():
    with shelve.open("shelf") as shelf:
        shelf["key"] = [1]
    with shelve.open("shelf") as shelf:
        return dict(shelf)


# --- sqlite3 ----------------------------------------------------------------------------


def database(name, *pragmas, **options):
    connection = sqlite3.connect(name + ".db", timeout=SHORT_S, **options)
    for pragma in pragmas:
        connection.execute("pragma " + pragma).fetchall()
    connection.execute("create table if not exists t (x)")
    connection.commit()
    return connection


def rows(connection, statement="select * from t"):
    return attempt(lambda: connection.execute(statement).fetchall())


@probe
def sqlite_journal_modes():
    connection = database("modes")
    return [rows(connection, "pragma journal_mode" + mode) for mode in ("", "=wal")]


@probe
def sqlite_stays_in_its_thread():
    return in_thread(rows, database("thread"))()


@probe
def sqlite_writes_beside_a_reader():
    reader = database("wal", "journal_mode=wal", isolation_level=None)
    writer = database("wal", isolation_level=None)
    return (rows(reader, "begin"), rows(reader), rows(writer, "insert into t values (1)"),
            rows(reader), rows(reader, "commit"), rows(reader))


@probe
def sqlite_reads_beside_a_writer():
    writer, other = database("writer"), database("writer")
    writer.execute("insert into t values (1)")
    return (rows(other, "with c as (select * from t) select * from c"),
            rows(other, "insert into t values (2)"), other.rollback(), writer.commit(),
            rows(other))


@probe
def sqlite_forgets_a_dropped_cursor():
    writer, reader = database("cursor"), database("cursor")
    with writer:
        writer.executemany("insert into t values (?)", [[1], [2]])
    reader.execute("select * from t").fetchone()
    with writer:
        writer.execute("insert into t values (3)")
    return rows(reader)


@probe
def sqlite_shares_a_connection():
    """The second thread begins its change while the first commits, or after that."""
    shared = database("shared", check_same_thread=False)
    committing, committed = threading.Event(), threading.Event()

    def second():
        committing.wait()
        time.sleep(1e-5)
        shared.execute("insert into t values (2)")
        committed.wait()
        shared.commit()

    done = in_thread(second)
    shared.execute("insert into t values (1)")
    committing.set()
    shared.commit()
    committed.set()
    return done(), rows(database("shared"))


@probe
def sqlite_rolls_back():
    connection = database("rollback")
    connection.execute("insert into t values (1)")
    connection.rollback()
    with connection:
        connection.execute("insert into t values (2)")
    connection.execute("insert into t values (3)")
    connection.close()
    return rows(database("rollback")), os.path.exists("rollback.db")


@probe
def sqlite_opens_only_what_exists():
    return attempt(lambda: bool(sqlite3.connect("file:missing.db?mode=ro", uri=True)))


@probe
def sqlite_attaches():
    return rows(database("attaching"), "attach database 'attached.db' as other")
