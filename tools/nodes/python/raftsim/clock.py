"""Replaces the clocks of the modules time and datetime by the node's simulated clock."""

import datetime
import gc
import sys
import time
from collections.abc import Callable
from typing import Any

from .patching import replace
from .scheduler import scheduler

# The monotonic clock at simulated time 0. It is small, so asyncio can add 1 ns to it.
UPTIME_US = 1_000_000_000

# The time that reading a clock takes. It exceeds the error of time.time()'s float, so a
# sleep or a timeout is seen to end after its deadline.
CLOCK_READ_US = 1

ZERO_SLEEP_US = 50  # the duration of sleep(0), as with Linux's timer slack


class WallClock:  # the node's simulated real-time clock
    day_us = 1_700_000_000_000_000  # the Unix time at simulated time 0; raftsim sets it

    def read_us(self) -> int:  # returns microseconds since the Unix epoch
        return self.day_us + scheduler.now_us


wall = WallClock()


def monotonic_ns() -> int:
    scheduler.spend(CLOCK_READ_US)
    return (UPTIME_US + scheduler.now_us) * 1000


def monotonic() -> float:
    scheduler.spend(CLOCK_READ_US)
    return (UPTIME_US + scheduler.now_us) / 1e6


def time_ns() -> int:
    scheduler.spend(CLOCK_READ_US)
    return wall.read_us() * 1000


def seconds() -> float:  # replaces time.time(): seconds since the Unix epoch
    scheduler.spend(CLOCK_READ_US)
    return wall.read_us() / 1e6


def clock_gettime(which: int) -> float:
    return seconds() if which == time.CLOCK_REALTIME else monotonic()


def clock_gettime_ns(which: int) -> int:
    return time_ns() if which == time.CLOCK_REALTIME else monotonic_ns()


def sleep(length: float) -> None:  # replaces time.sleep(); `length` is in seconds
    if length < 0:
        raise ValueError("sleep length must be non-negative")
    if length == 0:
        scheduler.offer_switch()
        scheduler.spend(ZERO_SLEEP_US)
    else:
        scheduler.block((), scheduler.after(length))


def default_to_now(function: Callable[[float], Any]) -> Any:
    """Wraps a function such as time.gmtime(), to default to the simulated time."""
    return staticmethod(lambda when=None: function(seconds() if when is None else when))


class DatetimeMetaclass(type):
    """Makes isinstance() accept the original datetime, which C modules still create."""

    def __instancecheck__(cls, instance: object) -> bool:
        base = cls.__mro__[1] if cls is Datetime else cls
        return type.__instancecheck__(base, instance)


class Datetime(datetime.datetime, metaclass=DatetimeMetaclass):
    __slots__ = ()

    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Any:
        return cls.fromtimestamp(seconds(), tz)

    @classmethod
    def utcnow(cls) -> Any:
        return cls.now(datetime.timezone.utc).replace(tzinfo=None)


def replace_today() -> None:
    """Patches date.today(), which reads the real clock from Python 3.15 on. The class
    itself is changed, because a subclass of date would not be a base of datetime."""
    def today(kind: Any) -> Any:
        return kind.fromtimestamp(seconds())

    methods = gc.get_referents(vars(datetime.date))[0]
    methods["_real_today"] = methods["today"]  # caches may still point to it
    methods["today"] = classmethod(today)
    getattr(sys, "_clear_internal_caches")()


def install() -> None:  # puts these replacements into time and datetime
    # A function in C does not become a method when a class stores it, as
    # logging.Formatter does. A staticmethod behaves alike.
    strftime, asctime, fixed = time.strftime, time.asctime, staticmethod
    replace(time, time=fixed(seconds), time_ns=fixed(time_ns), sleep=fixed(sleep),
            clock_gettime=clock_gettime,
            clock_gettime_ns=clock_gettime_ns, localtime=default_to_now(time.localtime),
            gmtime=default_to_now(time.gmtime), ctime=default_to_now(time.ctime),
            asctime=lambda when=None: asctime(when or time.localtime()),
            strftime=lambda form, when=None: strftime(form, when or time.localtime()))
    for name in "monotonic", "perf_counter", "process_time", "thread_time":
        replace(time, **{name: fixed(monotonic), name + "_ns": fixed(monotonic_ns)})
    Datetime.__name__ = Datetime.__qualname__ = Datetime.__module__ = "datetime"
    replace(datetime, datetime=Datetime)
    if sys.version_info >= (3, 15):
        replace_today()
