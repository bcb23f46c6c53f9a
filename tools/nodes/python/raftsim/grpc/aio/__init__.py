"""Replaces the package grpc.aio under raftsim, with unary calls over the simulated TCP."""

# Public names mean what they do in grpc.aio.
# flake8: noqa: F401

import sys

from ...refusals import refuse_tls
from .. import __getattr__
from .channels import (AioRpcError, BaseError, Channel, ClientCallDetails, Metadata,
                       UnaryUnaryCall, UnaryUnaryMultiCallable, UsageError)
from .servers import AbortError, Server, ServicerContext

insecure_channel = Channel
secure_channel = refuse_tls
server = Server
Call = UnaryUnaryCall
_call = _channel = _server = sys.modules[__name__]  # stand-ins for private submodules


def init_grpc_aio() -> None:
    """Does nothing. Code for older versions of gRPC calls it."""
