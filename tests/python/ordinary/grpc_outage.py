"""Tests raftsim's gRPC substitute: node 1 calls node 2, which is silent for a while."""

import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import grpc


def serve():
    server = grpc.server(ThreadPoolExecutor())
    server.add_registered_method_handlers("S", {
        "Hang": grpc.unary_unary_rpc_method_handler(lambda *_: time.sleep(1000))})
    server.add_insecure_port("[::]:50051")
    server.start()
    return server


def hang(channel, request=b"", **options):
    return channel.unary_unary("/S/Hang").future(request, **options)


def ask():
    plain = grpc.insecure_channel("node2:50051")
    grpc.channel_ready_future(plain).result()
    watchful = grpc.insecure_channel("node2:50051", [("grpc.keepalive_time_ms", 1000),
                                                     ("grpc.keepalive_timeout_ms", 1000)])
    print("keepalive:", hang(watchful, wait_for_ready=True).exception(5).code().name)

    began = time.monotonic()
    codes = [hang(plain, bytes(3 << 20), timeout=0.1).code().name for _ in range(3)]
    print(f"full_buffers: {codes} in {time.monotonic() - began:.1f} s")

    time.sleep(0.1)
    before = threading.active_count()
    for _ in range(5):
        hang(grpc.insecure_channel("node2:50051"), timeout=0.1).code()
        with grpc.insecure_channel("node2:50051") as channel:
            grpc.channel_ready_future(channel)
            time.sleep(0.1)
    time.sleep(0.1)
    print("threads_left:", threading.active_count() - before)

    states = []
    time.sleep(8)
    watchful.subscribe(lambda state: states.append(state.name), try_to_connect=True)
    grpc.channel_ready_future(watchful).result()
    time.sleep(0.1)
    print("states:", states)


if socket.gethostname() == "node2":
    server = serve()
else:
    time.sleep(0.1)
    ask()
