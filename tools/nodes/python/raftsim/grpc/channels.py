"""Client side of raftsim's replacement for grpc, for threads. Classes mirror gRPC's."""

import collections
import functools
from collections.abc import Callable
from typing import Any

from ..randomness import serial_hash
from ..scheduler import Signal, scheduler
from ..threads import QuietLock
from . import wire
from .connector import BaseChannel, Connector, Exchange, Method, RpcError
from .wire import ChannelConnectivity as State
from .wire import StatusCode

Details = collections.namedtuple(  # the ClientCallDetails that interceptors get
    "Details", "method timeout metadata credentials wait_for_ready compression")


class FutureTimeoutError(Exception):
    """Raised when a future is not done within the caller's timeout."""


class FutureCancelledError(Exception):
    """Raised when the result of a cancelled future is asked for."""


class Future:
    """grpc.Future, with a thread of its own that runs the callbacks."""

    __hash__ = serial_hash

    _is_done = _is_cancelled = False

    def _begin(self, wait: Callable[[], bool], lock: QuietLock) -> None:
        """In a new thread, calls `wait`, which blocks. If it returns True, completes the
        future and runs its callbacks, holding `lock`. If False, it stays pending."""
        def run() -> None:
            if not wait():
                return
            with lock:
                self._is_done = True
                self._done.notify()
                wire.call_back(self._callbacks, self)
            self._callbacks.clear()

        self._done = Signal()
        self._callbacks: list[Callable[[Any], object]] = []
        wire.background(run)

    def done(self) -> bool:
        scheduler.poll()
        return self._is_done or self._is_cancelled

    def running(self) -> bool:
        return not self.done()

    def cancelled(self) -> bool:
        return self._is_cancelled

    def exception(self, timeout: float | None = None) -> Any:
        if not (self.done() or scheduler.wait(self.done, (self._done,), timeout)):
            raise FutureTimeoutError()
        if self._is_cancelled:
            raise FutureCancelledError()

    def result(self, timeout: float | None = None) -> Any:
        if error := self.exception(timeout):
            raise error

    def traceback(self, timeout: float | None = None) -> Any:
        try:
            self.result(timeout)
        except RpcError as error:
            return error.__traceback__

    def add_done_callback(self, fn: Callable[[Any], object]) -> None:
        if self.done():
            fn(self)
        else:
            self._callbacks.append(fn)


class Call(RpcError, Future):
    """An RPC, its future and its error in one. With `blocks`, __init__() awaits it."""

    def __init__(self, exchange: Exchange, blocks: bool) -> None:
        self._exchange = exchange
        if blocks:
            exchange.wait_or_expire()
            self._is_done = True
        else:
            self._begin(exchange.wait_or_expire, exchange.connector.callback_lock)

    def __str__(self) -> str:
        return self._describe(self._exchange.code, self._exchange.details)

    __repr__ = __str__

    def _ended(self) -> Exchange:
        if not self.done():
            scheduler.wait(self.done, (self._done, self._exchange.ended))
        return self._exchange

    def code(self) -> Any:
        return self._ended().code

    def details(self) -> str:
        return self._ended().details

    debug_error_string = details

    def initial_metadata(self) -> Any:
        return self._ended().initial_metadata

    def trailing_metadata(self) -> Any:
        return self._ended().trailing_metadata

    def time_remaining(self) -> float | None:
        return self._exchange.time_remaining()

    def done(self) -> bool:
        exchange = self._exchange
        if exchange.code is not None and not exchange.connector.callback_lock.locked():
            self._is_done = True
        return super().done()

    is_active = Future.running

    def cancel(self) -> bool:
        if self.done():
            return False
        self._is_cancelled = True
        self._exchange.cancel()
        self._done.notify()
        return True

    def add_callback(self, callback: Callable[[], object]) -> bool:
        if is_active := self.running():
            self._callbacks.append(lambda call: callback())
        return is_active

    def exception(self, timeout: float | None = None) -> Any:
        super().exception(timeout)
        if self._exchange.code is StatusCode.OK:
            return None
        self._describe(self._exchange.code, "")
        return self

    def result(self, timeout: float | None = None) -> Any:
        super().result(timeout)
        return self._exchange.response


class UnaryUnaryMultiCallable(Method):  # a stub's method; calling it makes an RPC
    def __call__(self, request: Any, *more: Any, **options: Any) -> Any:
        return self.begin(True, request, *more, **options).result()

    def with_call(self, request: Any, *more: Any, **options: Any) -> tuple[Any, Any]:
        call = self.begin(True, request, *more, **options)
        return call.result(), call

    def future(self, request: Any, *more: Any, **options: Any) -> Any:
        return self.begin(False, request, *more, **options)

    def begin(self, blocks: bool, request: Any, timeout: float | None = None,
              metadata: Any = None, credentials: Any = None,
              wait_for_ready: bool | None = None, compression: Any = None) -> Any:
        def send(details: Any, request: Any) -> Call:
            connector = self.channel._connector
            if connector.state is State.SHUTDOWN:
                raise ValueError("Cannot invoke RPC on closed channel!")
            exchange = Exchange(self, request, getattr(details, "timeout", timeout),
                                getattr(details, "metadata", metadata),
                                getattr(details, "wait_for_ready", wait_for_ready))
            connector.start(exchange)
            if exchange.body is None and not self.channel._interceptors:
                Call(exchange, blocks=True).result()  # raises, also for a future
            return Call(exchange, blocks)

        step: Any = send
        for interceptor in reversed(self.channel._interceptors):
            step = functools.partial(interceptor.intercept_unary_unary, step)
        return step(Details(self.name, timeout, metadata, credentials, wait_for_ready,
                            compression), request)


class Channel(BaseChannel):  # replaces grpc.Channel
    _method = UnaryUnaryMultiCallable

    def close(self) -> None:
        self._connector.close()

    def __enter__(self) -> "Channel":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def subscribe(self, callback: Callable[[Any], object],
                  try_to_connect: bool | None = None) -> None:
        def deliver(connector: Connector, state: Any) -> None:
            while callback in connector.subscribers and state is not State.SHUTDOWN:
                wire.call_back([callback], state)
                connector.wait_for_change(state)
                state = connector.state

        self._connector.subscribers.append(callback)
        wire.background(deliver, self._connector, self._connector.state)
        if try_to_connect:
            self._connector.leave_idle()

    def unsubscribe(self, callback: Callable[[Any], object]) -> None:
        if callback in self._connector.subscribers:
            self._connector.subscribers.remove(callback)


class InterceptedChannel(Channel):  # replaces grpc.intercept_channel()
    def __init__(self, channel: Channel, *interceptors: Any) -> None:
        self._channel, self._connector = channel, channel._connector
        self._interceptors = [each for each in (*interceptors, *channel._interceptors)
                              if hasattr(each, "intercept_unary_unary")]

    def __del__(self) -> None:
        """Does not close the connection, because the inner channel may still use it."""


class ReadyFuture(Future):  # grpc.channel_ready_future(): done once it is connected
    def __init__(self, channel: Channel) -> None:
        connector = self._connector = channel._connector

        def is_over() -> bool:
            connector.leave_idle()
            return connector.state in (State.READY, State.SHUTDOWN) or self._is_cancelled

        self._channel = channel
        self._begin(lambda: scheduler.wait(is_over, (connector.changed,))
                    and connector.state is not State.SHUTDOWN, QuietLock())

    def cancel(self) -> bool:
        self._is_cancelled = not self._is_done
        self._connector.changed.notify()
        return self._is_cancelled
