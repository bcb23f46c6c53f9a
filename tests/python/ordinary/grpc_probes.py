"""Prints how gRPC behaves. grpcio and raftsim's substitute must print the same.

All servers are in this process, on free ports of the loopback address.
"""

import asyncio
import contextlib
import gc
import logging
import queue
import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import grpc
from grpc import StatusCode

# A timeout that only a failing probe reaches.
TIMEOUT_S = 60
DIRECT = [("grpc.enable_http_proxy", 0)]
QUICK = [*DIRECT, ("grpc.initial_reconnect_backoff_ms", 100)]

probes = []
probe = probes.append


def outcome(function, *arguments, **options):
    try:
        return function(*arguments, **options)
    except Exception as error:
        return describe(error)


async def awaited(awaitable):
    try:
        return await awaitable
    except (Exception, asyncio.CancelledError) as error:
        return describe(error)


def describe(error):
    """Returns an error as text, without details that differ between gRPC versions."""
    if not isinstance(error, grpc.RpcError):
        return type(error).__name__
    if error.code().name in ("UNAVAILABLE", "RESOURCE_EXHAUSTED"):
        return error.code().name
    return f"{error.code().name}: {error.details()}"


def encode(text):
    """Returns the text as bytes, unless grpc.aio has already encoded it."""
    return text if isinstance(text, bytes) else text.encode()


def add_methods(server, servicer, port):
    """Adds /S/M as generated code does, and a method that streams and is never called."""
    server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler("S", {
        "M": grpc.unary_unary_rpc_method_handler(servicer, bytes.decode, encode),
        "Stream": grpc.stream_stream_rpc_method_handler(None)})])
    return server.add_insecure_port(f"127.0.0.1:{port}")


def method(channel, name="/S/M"):
    channel.stream_stream("/S/Stream")
    return channel.unary_unary(name, request_serializer=encode,
                               response_deserializer=bytes.decode)


def connect(port, options=DIRECT, package=grpc, **more):
    return package.insecure_channel(f"127.0.0.1:{port}", options, **more)


def echo(request, context):
    return request


def start(servicer=echo, port=0, workers=4, **options):
    server = grpc.server(ThreadPoolExecutor(workers), **options)
    server.port = add_methods(server, servicer, port)
    server.start()
    return server


@contextlib.contextmanager
def serving(servicer=echo, **options):
    server = start(servicer, **options)
    with connect(server.port) as channel:
        yield method(channel), channel, server
    server.stop(None)


def closed_port():
    """Returns a port that refuses, and that only a server of gRPC can take."""
    holder = socket.socket()
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
    holder.bind(("127.0.0.1", 0))
    closed_port.holder = holder
    return holder.getsockname()[1]


class Held:
    """A servicer that blocks each call until the event `go` is set."""

    def __init__(self):
        self.entered, self.go = queue.Queue(), threading.Event()

    def __call__(self, request, context):
        self.entered.put((request, context))
        self.go.wait(TIMEOUT_S)
        return request


@probe
def replies():
    with serving() as (call, channel, _):
        response, details = call.with_call("b", timeout=TIMEOUT_S)
        yield call("a"), call(""), response, details.code().name
        yield call.future("c").result()
        yield len(call("x" * 300_000)), outcome(method(channel, "/S/Other"), "")
        yield outcome(call, 1), outcome(call, "", timeout=-1)
    yield outcome(call, "")


@probe
def errors_of_servicers():
    def servicer(request, context):
        if request == "abort":
            context.abort(StatusCode.FAILED_PRECONDITION, "not the leader")
        if "code" in request:
            context.set_code(StatusCode.NOT_FOUND)
            context.set_details("no key")
        if "raise" in request:
            raise KeyError(1)
        return None if "none" in request else request

    with serving(servicer) as (call, _, _):
        for request in "abort", "code", "raise", "code raise", "none", "code none", "ok":
            yield request, outcome(call, request)


@probe
def metadata():
    def servicer(request, context):
        context.send_initial_metadata([("early", "1")])
        context.set_trailing_metadata([("leader-bin", b"\xff")])
        return repr([dict(context.invocation_metadata())["node"], context.is_active(),
                     context.peer().rpartition(":")[0], context.time_remaining() > 1e6])

    with serving(servicer) as (call, _, _):
        response, details = call.with_call("", metadata=[("node", "2")])
        yield response
        yield [(each.key, each.value)
               for each in details.initial_metadata() + details.trailing_metadata()]
        yield outcome(call, "", metadata=[("Node", "2")])


@probe
def deadlines_and_futures():
    with serving(held := Held()) as (call, _, _):
        yield outcome(call, "late", timeout=0.1)
    held.go.set()
    with serving(held := Held()) as (call, channel, _):
        future, ended = call.future("a"), queue.Queue()
        context = held.entered.get()[1]
        context.add_callback(lambda: ended.put(context.is_active()))
        yield future.done(), outcome(future.result, 0.01), context.is_active()
        yield future.cancel(), future.cancelled(), outcome(future.result), ended.get()
        call.future("b", timeout=0.1).add_done_callback(ended.put)
        future = ended.get()
        yield describe(future.exception()), future.cancelled(), future.cancel()
        future = call.future("c")
        channel.close()
        yield outcome(future.result)
        held.go.set()


@probe
def full_pool():
    """A call whose deadline passes in the queue never reaches the servicer."""
    with serving(held := Held(), workers=1) as (call, _, _):
        first = call.future("first")
        yield held.entered.get()[0], outcome(call, "second", timeout=0.1)
        time.sleep(0.5)
        held.go.set()
        yield first.result(), call("third"), held.entered.get()[0]
    with serving(held := Held(), maximum_concurrent_rpcs=1) as (call, _, _):
        first = call.future("first")
        yield held.entered.get()[0], outcome(call, "second")
        held.go.set()


@probe
def sizes():
    with serving(lambda request, _: request * 2) as (call, _, server):
        yield outcome(call, "x" * (4 << 20 | 1))
        for limit, request in ("receive", "123456"), ("send", "12345678901"):
            options = [*DIRECT, (f"grpc.max_{limit}_message_length", 10)]
            with connect(server.port, options) as channel:
                yield outcome(method(channel), "12345"), outcome(method(channel), request)


@probe
def refused():
    with connect(port := closed_port(), QUICK) as channel:
        call, ready = method(channel), grpc.channel_ready_future(channel)
        yield outcome(call, "", timeout=TIMEOUT_S), outcome(call, "")
        yield outcome(call, "", timeout=0.1, wait_for_ready=True)
        waiting = call.future("waited", wait_for_ready=True)
        server = start(port=port)
        yield waiting.result(), ready.result(TIMEOUT_S)
        server.stop(None)
    with connect(closed_port()) as channel:
        yield outcome(grpc.channel_ready_future(channel).result, 0.1)


@probe
def backoff():
    """A channel that has failed does not try again for each call."""
    slow = [*DIRECT, ("grpc.initial_reconnect_backoff_ms", TIMEOUT_S * 1000)]
    with connect(port := closed_port(), slow) as channel:
        yield outcome(method(channel), "")
        server = start(port=port)
        yield outcome(method(channel), "")
    with connect(port) as channel:
        yield method(channel)("new channel")
    server.stop(None)


@probe
def stopping():
    with serving(held := Held()) as (call, _, server):
        future = call.future("finishes")
        yield held.entered.get()[0], server.wait_for_termination(0.01)
        stopped = server.stop(TIMEOUT_S)
        yield stopped.wait(0.1)
        held.go.set()
        yield future.result(), stopped.wait(), server.wait_for_termination()
    with serving(held := Held(), port=closed_port()) as (call, _, server):
        future = call.future("is cut off")
        held.entered.get()
        server.stop(0)
        yield outcome(future.result)
        held.go.set()
        again = start(port=server.port)
        yield call("reconnected", wait_for_ready=True)
        again.stop(None)


@probe
def interceptors():
    class Marks(grpc.UnaryUnaryClientInterceptor, grpc.StreamStreamClientInterceptor):
        def __init__(self, mark):
            self.mark = mark

        def intercept_unary_unary(self, continuation, details, request):
            return continuation(details, request + self.mark)

        intercept_stream_stream = None

    class Blocks(grpc.ServerInterceptor):
        def intercept_service(self, continuation, details):
            if "blocked" not in dict(details.invocation_metadata):
                return continuation(details)
            return grpc.unary_unary_rpc_method_handler(
                lambda _, context: context.abort(StatusCode.ABORTED, details.method))

    with serving(interceptors=[Blocks()]) as (_, channel, _):
        call = method(grpc.intercept_channel(channel, Marks("1"), Marks("2")))
        yield call(""), call.future("").result()
        yield outcome(call, "", metadata=[("blocked", "yes")])


def relay(port):
    """Starts a TCP proxy to `port`. Returns an event that silences it when set."""
    listener, silent = socket.create_server(("127.0.0.1", 0)), threading.Event()
    silent.port, silent.ends = listener.getsockname()[1], []

    def copy(source, to):
        with contextlib.suppress(OSError):
            while (data := source.recv(65536)) and not silent.is_set():
                to.sendall(data)

    def accept():
        near = listener.accept()[0]
        silent.ends += near, socket.create_connection(("127.0.0.1", port)), listener
        for ends in silent.ends[:2], silent.ends[1::-1]:
            threading.Thread(target=copy, args=ends, daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()
    return silent


def setting(**options):
    return [*DIRECT, *(("grpc." + key.replace("http2_", "http2."), value)
                       for key, value in options.items())]


@probe
def silent_peers():
    watchful = setting(keepalive_time_ms=200, keepalive_timeout_ms=5000)
    with serving() as (_, _, server):
        with connect((silent := relay(server.port)).port, watchful) as channel:
            yield method(channel)("heard")
            silent.set()
            yield outcome(method(channel), "", timeout=TIMEOUT_S)
    for options, timeout in (DIRECT, 5), (watchful, None):
        with serving(held := Held(), options=options) as (_, _, server):
            with connect((silent := relay(server.port)).port) as channel:
                future, ended = method(channel).future("", timeout), threading.Event()
                held.entered.get()[1].add_callback(ended.set)
                silent.set()
                yield "the server ends the call", ended.wait(TIMEOUT_S / 2)
                future.cancel()
                held.go.set()


@probe
def pings():
    eager = setting(keepalive_time_ms=100, http2_max_pings_without_data=0)
    for client, server_options, seconds in (
            (eager, DIRECT, TIMEOUT_S), (setting(keepalive_time_ms=100), DIRECT, 1),
            (eager, setting(http2_max_ping_strikes=0), 1),
            (eager, setting(http2_min_ping_interval_without_data_ms=10), 1)):
        with serving(held := Held(), options=server_options) as (_, _, server):
            with connect(server.port, client) as channel:
                yield outcome(method(channel), "", timeout=seconds)
            held.go.set()


@probe
def servers_that_do_not_serve():
    server = grpc.server(ThreadPoolExecutor())
    with connect(add_methods(server, echo, 0)) as channel:
        ready = grpc.channel_ready_future(channel)
        yield outcome(ready.result, 0.2)
        server.start()
        yield ready.result(TIMEOUT_S), method(channel)("started")
        del server
        gc.collect()
        for _ in range(TIMEOUT_S * 10):
            if (result := outcome(method(channel), "serves")) != "serves":
                break
            time.sleep(0.1)
        yield result in ("UNAVAILABLE", "CANCELLED: CANCELLED")


@probe
def callbacks():
    """A callback holds up the futures of its channel, but no other calls."""
    def callback(_):
        ended.put((outcome((later := call.future("later")).result, 0.2), call("blocks"),
                   method(other).future("other").result()))
        ended.put(later)

    ended = queue.Queue()
    with serving(held := Held()) as (call, _, server), connect(server.port) as other:
        (first := call.future("")).add_done_callback(callback)
        held.go.set()
        yield ended.get(), ended.get().result(), first.done()


@probe
def sizes_of_metadata():
    def servicer(request, context):
        if request:
            context.abort(StatusCode.ABORTED, "x" * int(request))
        return "ok"

    for options in DIRECT, setting(max_metadata_size=50_000):
        with serving(servicer, options=options) as (_, _, server):
            for size in 4000, 20_000:
                with connect(server.port, options) as channel:
                    yield (outcome(method(channel), str(size))[:18],
                           outcome(method(channel), "", metadata=[("a", "x" * size)]))


@probe
def interface():
    with serving(held := Held(), workers=1) as (call, channel, server):
        yield channel._channel.check_connectivity_state(False)
        first = call.future("")
        yield held.entered.get()[1].peer_identities(), outcome(first.traceback, 0.01)
        unknown = method(channel, "/S/Other").future("", TIMEOUT_S / 2)
        yield outcome(unknown.result), type(unknown.traceback()).__name__
        held.go.set()
        yield first.traceback(), channel._channel.check_connectivity_state(False)
        yield outcome(call.future, 1), channel._channel.target().count(b"127.0.0.1")


@contextlib.asynccontextmanager
async def serving_aio(servicer, **options):
    server = grpc.aio.server(**options)
    server.port = add_methods(server, servicer, closed_port())
    await server.start()
    async with connect(server.port, package=grpc.aio) as channel:
        await channel.channel_ready()
        yield method(channel), channel, server
    await server.stop(None)


@probe
async def aio_replies():
    async def servicer(request, context):
        if request == "abort":
            await context.abort(StatusCode.FAILED_PRECONDITION, "not the leader")
        if "code" in request:
            context.set_code(StatusCode.NOT_FOUND)
            context.set_details("no key")
        if "raise" in request:
            raise KeyError(1)
        context.set_trailing_metadata([("leader", "2")])
        return f"{request} {context.time_remaining()}"

    async with serving_aio(servicer) as (call, channel, server):
        for request in "abort", "code", "raise", "code raise":
            yield request, await awaited(call(request))
        yield await asyncio.gather(first := call("a"), call("b"))
        yield (await first.code()).name, (await first.trailing_metadata())["leader"]
        yield channel.get_state().name, await server.wait_for_termination(0.01)
    yield outcome(call, ""), await server.wait_for_termination()
    async with serving_aio(lambda *_: threading.current_thread().name[:7]) as (call, *_):
        yield await call("")
    async with connect(closed_port(), package=grpc.aio) as channel:
        yield await awaited(method(channel)(""))


@probe
async def aio_cancelling():
    async def servicer(request, context):
        events.put_nowait("entered")
        try:
            await asyncio.sleep(TIMEOUT_S)
        except asyncio.CancelledError:
            events.put_nowait("cancelled")
            raise

    events = asyncio.Queue()
    async with serving_aio(servicer) as (call, channel, server):
        waiter = asyncio.ensure_future(first := call(""))
        yield await events.get(), waiter.cancel(), await events.get(), first.cancelled()
        second = call("")
        yield await events.get(), await server.stop(None), await awaited(second)
    async with serving_aio(servicer) as (call, channel, server):
        yield await awaited(call("", timeout=0.1))
        yield await awaited(asyncio.wait_for(call(""), 0.1))
        third = call("")
        yield await channel.close(), await awaited(third)


@probe
async def aio_interceptors():
    class Marks(grpc.aio.UnaryUnaryClientInterceptor):
        async def intercept_unary_unary(self, continuation, details, request):
            return await continuation(details, request + details.method.decode())

    class Notes(grpc.aio.ServerInterceptor):
        async def intercept_service(self, continuation, details):
            seen.append(details.method)
            return await continuation(details)

    seen = []
    async with serving_aio(echo, interceptors=[Notes()]) as (_, _, server):
        channel = connect(server.port, package=grpc.aio, interceptors=[Marks()])
        yield await method(channel)("to "), seen
        await channel.close()


@probe
async def aio_interface():
    class Varies(grpc.aio.UnaryUnaryClientInterceptor):
        async def intercept_unary_unary(self, continuation, details, request):
            call = await continuation(details, request)
            return await call if "awaits" in request else call

    async def servicer(request, context):
        if "abort" in request:
            await context.abort(StatusCode.ABORTED, "no")
        await asyncio.sleep(TIMEOUT_S if request == "slow" else 0)
        return request

    async with serving_aio(servicer) as (plain, _, server):
        channel = connect(server.port, package=grpc.aio, interceptors=[Varies()])
        for request in "ok", "abort", "awaits", "awaits abort":
            call = method(channel)(request)
            yield (await call.code()).name, await call.details(), await awaited(call)
        yield [await each("").wait_for_connection() for each in (plain, method(channel))]
        for call in plain("slow"), method(channel)("slow"):
            call.add_done_callback((ended := asyncio.Queue()).put_nowait)
            yield call.done(), call.cancel()
            yield await ended.get() is call, (await call.code()).name, call.cancelled()
        await channel.close()
    async with connect(closed_port(), package=grpc.aio) as channel:
        yield await awaited(method(channel)("").wait_for_connection())
    pairs = grpc.aio.Metadata(("a", "1"), ("b", "2"))
    yield pairs.set_all("c", ["3", "4"]), pairs.delete_all("a"), list(pairs)


async def main(asynchronous):
    for each in asynchronous:
        async for result in each():
            print(f"{each.__name__}: {result}", flush=True)


logging.disable()
for each in probes:
    if not each.__name__.startswith("aio"):
        for result in each():
            print(f"{each.__name__}: {result}", flush=True)
asyncio.run(main([each for each in probes if each.__name__.startswith("aio")]))
print("end: all probes have run")
