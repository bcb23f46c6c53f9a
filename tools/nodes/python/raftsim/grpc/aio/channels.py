"""Client side of raftsim's replacement for grpc.aio. Public classes mirror gRPC's."""

import asyncio
import collections
import functools
from collections.abc import Awaitable, Callable, Generator, Iterator
from contextlib import suppress
from typing import Any

from ...randomness import serial_hash
from .. import wire
from ..connector import LOCALLY_CANCELLED, BaseChannel, Exchange, Method, RpcError
from ..wire import ChannelConnectivity as State
from ..wire import StatusCode

ClientCallDetails = collections.namedtuple(
    "ClientCallDetails", "method timeout metadata credentials wait_for_ready")


class BaseError(Exception):
    """The base of UsageError and AbortError."""


class UsageError(BaseError):
    """Raised when a closed channel is used."""


class Metadata:
    """A call's metadata: key-value pairs, which can also be looked up by key."""

    def __init__(self, *pairs: tuple[str, Any]) -> None:
        self._pairs = [(key, value) for key, value in pairs]

    @classmethod
    def from_tuple(cls, raw_metadata: Any) -> "Metadata":
        return cls(*raw_metadata or ())

    def add(self, key: str, value: Any) -> None:
        self._pairs.append((key, value))

    def get_all(self, key: str) -> list[Any]:
        return [value for own, value in self._pairs if own == key]

    def get(self, key: str, default: Any = None) -> Any:
        return (self.get_all(key) or [default])[0]

    def __getitem__(self, key: str) -> Any:
        return dict(reversed(self._pairs))[key]

    def __setitem__(self, key: str, value: Any) -> None:
        self.set_all(key, [value])

    def set_all(self, key: str, values: list[Any]) -> None:
        self.delete_all(key)
        self._pairs += [(key, value) for value in values]

    def delete_all(self, key: str) -> None:
        self._pairs = [pair for pair in self._pairs if pair[0] != key]

    def __contains__(self, key: str) -> bool:
        return bool(self.get_all(key))

    def __iter__(self) -> Iterator[tuple[str, Any]]:
        return iter(self._pairs)

    def __len__(self) -> int:
        return len(self._pairs)


class AioRpcError(RpcError):  # what awaiting a failed call raises
    def __init__(self, code: Any, initial_metadata: Any = None,
                 trailing_metadata: Any = None, details: str = "",
                 debug_error_string: str = "") -> None:
        super().__init__(self._describe(code, details))
        self.code = lambda: code
        self.details = self.debug_error_string = lambda: details
        self.initial_metadata = lambda: initial_metadata
        self.trailing_metadata = lambda: trailing_metadata


def resolve(future: Any) -> None:
    """Completes an asyncio future from any thread, unless its loop has ended."""
    with suppress(RuntimeError):
        future.get_loop().call_soon_threadsafe(
            lambda: future.done() or future.set_result(None))


async def run_in_thread(wait: Callable[[], object]) -> None:
    """Awaits a blocking function in a new thread, leaving the executor to the Raft."""
    def run() -> None:
        wait()
        resolve(future)

    future = asyncio.get_running_loop().create_future()
    wire.background(run)
    await future


class UnaryUnaryCall:
    """One RPC. It starts when created. Cancelling the task that awaits it cancels it."""

    __hash__ = serial_hash
    __class_getitem__: Any = classmethod(lambda cls, parameters: cls)

    def __init__(self, exchange: Exchange) -> None:
        loop = asyncio.get_event_loop()
        self._exchange, self._ended = exchange, loop.create_future()
        self.cancel, self.time_remaining = exchange.cancel, exchange.time_remaining
        if (seconds := exchange.time_remaining()) is not None:
            timer = loop.call_later(seconds, exchange.expire)
            self._ended.add_done_callback(lambda _: timer.cancel())
        exchange.on_end = functools.partial(resolve, self._ended)
        exchange.connector.start(exchange)

    def __await__(self) -> Generator[Any, None, Any]:
        return self._response().__await__()

    async def _response(self) -> Any:
        try:
            code = await self.code()
        except asyncio.CancelledError:
            self.cancel()
            raise
        if code is StatusCode.OK:
            return self._exchange.response
        if self.cancelled():
            raise asyncio.CancelledError()
        raise AioRpcError(code, await self.initial_metadata(),
                          await self.trailing_metadata(), await self.details())

    async def _outcome(self) -> Exchange:
        await asyncio.shield(self._ended)
        return self._exchange

    async def code(self) -> Any:
        return (await self._outcome()).code

    async def details(self) -> str:
        return (await self._outcome()).details

    debug_error_string = details

    async def wait_for_connection(self) -> None:
        """For a unary call, gRPC waits for the response."""
        await self

    async def initial_metadata(self) -> Metadata:
        return Metadata(*(await self._outcome()).initial_metadata)

    async def trailing_metadata(self) -> Metadata:
        return Metadata(*(await self._outcome()).trailing_metadata)

    def done(self) -> bool:
        return self._exchange.code is not None

    def cancelled(self) -> bool:
        return self._exchange.is_cancelled

    def add_done_callback(self, callback: Callable[[Any], object]) -> None:
        self._ended.add_done_callback(lambda _: callback(self))


class InterceptedCall:
    """An RPC on a channel with interceptors. `outcome` runs them, in a new task."""

    __hash__ = serial_hash

    def __init__(self, outcome: Awaitable[Any]) -> None:
        self._call: Any = None  # the call or response that the interceptors returned

        async def run() -> Any:
            self._call = await outcome
            is_call = isinstance(self._call, UnaryUnaryCall)
            return await self._call if is_call else self._call

        task = self._task = asyncio.ensure_future(run())
        self.cancel, self.cancelled, self.done = task.cancel, task.cancelled, task.done

    def __await__(self) -> Generator[Any, None, Any]:
        return self._task.__await__()

    def add_done_callback(self, callback: Callable[[Any], object]) -> None:
        self._task.add_done_callback(lambda _: callback(self))

    async def wait_for_connection(self) -> None:
        await self

    async def _ask(self, name: str) -> Any:  # the ended call's code(), details() etc.
        await asyncio.wait([self._task])
        if self.cancelled():
            ending = AioRpcError(StatusCode.CANCELLED, details=LOCALLY_CANCELLED)
            return getattr(ending, name)()
        error = self._task.exception()
        if isinstance(self._call, UnaryUnaryCall):
            return await getattr(self._call, name)()
        if error is not None and not isinstance(error, AioRpcError):
            raise error
        return getattr(error or AioRpcError(StatusCode.OK), name)()

    code = functools.partialmethod(_ask, "code")
    details = debug_error_string = functools.partialmethod(_ask, "details")
    initial_metadata = functools.partialmethod(_ask, "initial_metadata")
    trailing_metadata = functools.partialmethod(_ask, "trailing_metadata")


class UnaryUnaryMultiCallable(Method):  # a stub's method; calling it starts an RPC
    def __call__(self, request: Any, *, timeout: float | None = None,
                 metadata: Any = None, credentials: Any = None,
                 wait_for_ready: bool | None = None, compression: Any = None) -> Any:
        details = ClientCallDetails(self.name.encode(), timeout,
                                    Metadata.from_tuple(metadata), credentials,
                                    wait_for_ready)
        if self.channel._interceptors:
            return InterceptedCall(self.intercept(details, request))
        return self.send(details, request)

    def send(self, details: Any, request: Any) -> UnaryUnaryCall:
        if self.channel._connector.state is State.SHUTDOWN:
            raise UsageError("Channel is closed.")
        return UnaryUnaryCall(Exchange(self, request, details.timeout, details.metadata,
                                       details.wait_for_ready))

    async def intercept(self, details: Any, request: Any) -> Any:
        """Sends through the interceptors, and returns the call or its response."""
        async def send(details: Any, request: Any) -> UnaryUnaryCall:
            return self.send(details, request)

        step: Any = send
        for interceptor in reversed(self.channel._interceptors):
            if hasattr(interceptor, "intercept_unary_unary"):
                step = functools.partial(interceptor.intercept_unary_unary, step)
        return await step(details, request)


class Channel(BaseChannel):  # replaces grpc.aio.Channel
    _method = UnaryUnaryMultiCallable

    async def close(self, grace: float | None = None) -> None:
        connector = self._connector
        if grace and connector.exchanges:
            with suppress(TimeoutError):
                await asyncio.wait_for(run_in_thread(lambda: [
                    each.wait() for each in list(connector.exchanges.values())]), grace)
        connector.enter(State.SHUTDOWN)
        for exchange in list(connector.exchanges.values()):
            exchange.cancel()
        connector.close()

    async def __aenter__(self) -> "Channel":
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()

    def get_state(self, try_to_connect: bool = False) -> Any:
        state = self._connector.state
        if try_to_connect:
            self._connector.leave_idle()
        return state

    async def wait_for_state_change(self, last_observed_state: Any) -> None:
        await run_in_thread(functools.partial(self._connector.wait_for_change,
                                              last_observed_state))

    async def channel_ready(self) -> None:
        while (state := self.get_state(try_to_connect=True)) is not State.READY:
            if state is State.SHUTDOWN:
                raise UsageError("Channel is closed.")
            await self.wait_for_state_change(state)
