"""Probes threads and the language. The output must be the same under raftsim."""

import abc
import asyncio
import collections
import enum
import multiprocessing
import os
import sys
import threading
import time

# A real machine may be too busy for the limits on time.
IS_SIMULATED = "raftsim" in sys.modules


def outcome(function, *arguments, **options):
    try:
        return function(*arguments, **options)
    except Exception as error:
        return type(error).__name__


def bases():
    class Logs:
        pass

    class Votes:
        pass

    class Store(abc.ABC):
        pass

    class Base(Logs, abc.ABC):
        pass

    class Server(Logs, threading.Thread):
        pass

    class Timer(threading.Thread, Votes, object):
        pass

    class Role(Logs, enum.Enum):
        LEADER = 1

    class Pair(Logs, tuple):
        pass

    class Both(Base, Store):
        pass

    class All(Server, Timer):
        pass

    node = Logs()
    node.__class__ = Votes
    return Role(1).name, hash(Pair()) == hash(()), isinstance(Both(), Store), All().daemon


def futures():
    async def main():
        both = asyncio.gather(asyncio.sleep(0, 1), asyncio.sleep(0, 2))
        return isinstance(both, asyncio.Future), await both

    return asyncio.run(main())


def timeouts():
    lock, again = threading.Lock(), threading.RLock()
    again.acquire()
    thread = threading.Thread(target=time.sleep, args=(0.1,))
    thread.start()
    return [outcome(lock.acquire, timeout=-0.5), outcome(lock.acquire, False, 1),
            outcome(again.acquire, timeout=-2), outcome(lock.acquire, timeout="1"),
            outcome(threading.Event().wait, float("inf")), threading.Event().wait(-1),
            thread.join(-1), lock.acquire(timeout=0)]


def excepthook():
    def fail():
        raise ConnectionResetError

    seen = []
    threading.excepthook = seen.append
    thread = threading.Thread(target=fail, name="peer")
    thread.start()
    thread.join()
    return [(each.exc_type.__name__, each.thread.name) for each in seen]


def processes():
    return os.kill(os.getpid(), 0), outcome(os.kill, 2**31 - 1, 0)


def semaphores():
    """Uses the locks, events and queues of multiprocessing between threads."""
    event, items = multiprocessing.Event(), multiprocessing.Queue(1)
    again = multiprocessing.RLock()
    threading.Timer(0.01, event.set).start()
    items.put(1)
    with again, again:
        seen = [event.wait(), outcome(items.put, 2, timeout=0.01), items.get()]
    return seen, outcome(again.release), outcome(multiprocessing.Lock().release)


def long_loops():
    """Checks that raftsim does not take long computing loops for busy waiting."""
    Link = collections.namedtuple("Link", "next")
    began, at, chain = time.monotonic(), 0, None
    while at < 40_000:
        at, chain = at + 1, Link(chain)
    stack = [None] * at
    while True:
        at -= 1
        if not at:
            break
    while chain is not None:
        chain = chain.next
    while len(stack) > 0:
        stack.pop()
    return not IS_SIMULATED or time.monotonic() - began < 0.1


def waiting_loop():
    """Checks that a loop whose counter cannot end it is taken for busy waiting."""
    flag, turns = [], 0
    threading.Timer(0.05, flag.append, [1]).start()
    while not flag:
        turns += 1
    return not IS_SIMULATED or turns < 100_000


for probe in (bases, futures, timeouts, excepthook, processes, semaphores, long_loops,
              waiting_loop):
    print(f"{probe.__name__}: {outcome(probe)}")
