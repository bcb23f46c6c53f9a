"""Replaces grpc.server() under raftsim. It runs handlers in the given thread pool."""

import functools
import threading
import traceback
from typing import Any

from .server_base import BaseServer, ServicerContext
from .wire import StatusCode


class Server(BaseServer):  # grpc.Server; its public methods mean what they do in gRPC
    def __init__(self, thread_pool: Any, *more: Any, **options: Any) -> None:
        super().__init__(thread_pool, *more, **options)
        self._stopped = threading.Event()

    def start(self) -> None:
        if self._is_started:
            raise ValueError("Cannot start already-started server!")
        self._start()

    def stop(self, grace: float | None) -> threading.Event:
        self._stop(grace, self._stopped.set)
        if grace is None:
            self._stopped.wait()
        return self._stopped

    def wait_for_termination(self, timeout: float | None = None) -> bool:
        """Returns True if `timeout` seconds passed before the server stopped."""
        return not self._stopped.wait(timeout)

    def _dispatch(self, context: ServicerContext) -> None:
        find: Any = self._find_handler
        for interceptor in reversed(self._interceptors):
            find = functools.partial(interceptor.intercept_service, find)
        try:
            if (handler := find(context._call)) is None:
                self._call(None, context)  # this needs no worker
            else:
                self._pool.submit(self._call, handler, context)
        except Exception:
            traceback.print_exc()
            self._n_calls -= 1
            context._reply(StatusCode.UNKNOWN, "Error in service handler!")

    def _call(self, handler: Any, context: ServicerContext) -> None:
        try:
            if (request := context._request_for(handler)) is not None:
                context._return(handler, handler.unary_unary(request, context))
        except Exception as error:
            context._raise(f"Exception calling application: {error}")
        finally:
            self._n_calls -= 1
