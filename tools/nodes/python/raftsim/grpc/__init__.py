"""Replaces the package grpc under raftsim, with unary calls over the simulated TCP.

Generated stubs and servicers run on it unchanged. Public names mean what they do in gRPC.
A name that is not simulated can be imported and derived from, but calling it is refused.
"""

# flake8: noqa: F401

import enum
import importlib
import sys
from typing import Any

from ..refusals import refuse_tls
from ..standins import refused_names
from .channels import (Call, Channel, Future, FutureCancelledError, FutureTimeoutError,
                       InterceptedChannel, ReadyFuture, UnaryUnaryMultiCallable)
from .connector import RpcError
from .server_base import (HandlerCallDetails, RpcMethodHandler, ServicerContext,
                          ServiceRpcHandler, handler_maker)
from .servers import Server
from .wire import ChannelConnectivity, StatusCode

__version__ = "1.76.0"  # the version of gRPC that this package imitates

insecure_channel = Channel
intercept_channel = InterceptedChannel
channel_ready_future = ReadyFuture
server = Server
method_handlers_generic_handler = ServiceRpcHandler
unary_unary_rpc_method_handler = handler_maker("unary_unary")
unary_stream_rpc_method_handler = handler_maker("unary_stream")
stream_unary_rpc_method_handler = handler_maker("stream_unary")
stream_stream_rpc_method_handler = handler_maker("stream_stream")
secure_channel = ssl_channel_credentials = ssl_server_credentials = refuse_tls

# Private names of gRPC's error classes, which users' code catches.
_InactiveRpcError = _MultiThreadedRendezvous = _Rendezvous = Call
Call.__name__ = "_InactiveRpcError"
_channel = _server = _utilities = experimental = sys.modules[__name__]  # its submodules

# By name: empty stand-ins for gRPC's abstract classes, which users' code derives from.
INTERFACES = {name: type(name, (), {}) for name in (
    "ClientCallDetails GenericRpcHandler ServerInterceptor Status "
    "UnaryUnaryClientInterceptor UnaryStreamClientInterceptor "
    "StreamUnaryClientInterceptor StreamStreamClientInterceptor").split()}


class Compression(enum.IntEnum):
    NoCompression, Deflate, Gzip = range(3)


def first_version_is_lower(version1: str, version2: str) -> bool:
    """Returns False, so that the version check in generated stubs passes."""
    return False


def __getattr__(name: str) -> Any:  # supplies the names that are not defined above
    if name == "aio":  # asyncio takes long to import
        return importlib.import_module(".aio", __name__)
    return INTERFACES.get(name) or refused_names(
        "gRPC's {}", "In your file, replace the function that uses it.")(name)
