"""Server side of raftsim's replacement for grpc.aio. Its classes mirror gRPC's."""

import asyncio
import functools
import inspect
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from .. import server_base
from .channels import BaseError, resolve


class AbortError(BaseError):
    """Raised in a servicer, which is the user's handler of a call, by context.abort()."""


class ServicerContext(server_base.ServicerContext):  # one RPC, as its handler sees it
    __class_getitem__: Any = classmethod(lambda cls, parameters: cls)

    _is_async = True  # whether the handler is 'async def', and so awaits abort()

    def abort(self, code: Any, details: str = "", trailing_metadata: Any = ()) -> Any:
        def abort() -> None:
            if trailing_metadata:
                self.set_trailing_metadata(trailing_metadata)
            self._is_aborted = True
            self._reply(code, details or self._details or "")
            raise AbortError("Locally aborted.")

        return self._as_servicer_expects(abort)

    def send_initial_metadata(self, initial_metadata: Any) -> Any:
        return self._as_servicer_expects(
            functools.partial(super().send_initial_metadata, initial_metadata))

    def _as_servicer_expects(self, function: Callable[[], object]) -> Any:
        async def awaitable() -> None:
            function()

        return awaitable() if self._is_async else function()

    def time_remaining(self) -> Any:
        return super().time_remaining() if self._has_deadline else None

    def done(self) -> bool:
        return self._has_ended

    def cancelled(self) -> bool:
        return self._is_cancelled

    def add_done_callback(self, callback: Callable[[Any], object]) -> None:
        loop = asyncio.get_running_loop()
        self.add_callback(lambda: loop.call_soon_threadsafe(callback, self))


class Server(server_base.BaseServer):  # replaces grpc.aio.server()
    _context_type = ServicerContext

    def __init__(self, migration_thread_pool: Any = None, *more: Any,
                 **options: Any) -> None:
        super().__init__(migration_thread_pool, *more, **options)
        self._stopped = asyncio.Event()
        self._tasks: set[Any] = set()  # keeps the running handlers' tasks alive

    async def start(self) -> None:
        self._loop = asyncio.get_running_loop()
        self._start()

    async def stop(self, grace: float | None) -> None:
        finished = asyncio.get_running_loop().create_future()
        self._stop(grace, functools.partial(resolve, finished))
        await finished
        self._stopped.set()

    async def wait_for_termination(self, timeout: float | None = None) -> bool:
        """Returns True if `timeout` seconds passed before the server stopped."""
        with suppress(TimeoutError):
            await asyncio.wait_for(self._stopped.wait(), timeout)
        return not self._stopped.is_set()

    def _soon(self, function: Callable[..., object], *arguments: Any) -> None:
        with suppress(RuntimeError):  # the loop has ended
            self._loop.call_soon_threadsafe(function, *arguments)

    def _dispatch(self, context: ServicerContext) -> None:
        self._soon(self._start_task, context)

    def _start_task(self, context: ServicerContext) -> None:
        def ended(task: Any) -> None:
            timer.cancel()
            self._tasks.remove(task)
            self._n_calls -= 1
            context.cancel()  # if the servicer has let a CancelledError through

        task = self._loop.create_task(self._call(context))
        timer = self._loop.call_later(context.time_remaining() or 0, context._end, True)
        if not context._has_deadline:
            timer.cancel()
        context._on_cancel = functools.partial(self._soon, task.cancel)
        self._tasks.add(task)
        task.add_done_callback(ended)

    async def _call(self, context: ServicerContext) -> None:
        async def find_handler(details: Any) -> Any:
            return self._find_handler(details)

        find: Any = find_handler
        for interceptor in reversed(self._interceptors):
            find = functools.partial(interceptor.intercept_service, find)
        try:
            handler = await find(context._call)
            if (request := context._request_for(handler)) is None:
                return
            context._is_async = inspect.iscoroutinefunction(handler.unary_unary)
            response = await (
                handler.unary_unary(request, context) if context._is_async else
                self._loop.run_in_executor(self._pool, handler.unary_unary, request,
                                           context))
            context._return(handler, response)
        except Exception as error:
            context._details = None
            context._raise(f"Unexpected {type(error)}: {error}")
