"""Uses the standard library under raftsim, and prints the name of each check passed.

Node 1 runs the checks that the command line names; node 2 serves it. No node is a Raft.
"""

import raftsim

import asyncio
import concurrent.futures
import datetime
import glob
import http.server
import json
import logging
import mmap
import os
import pathlib
import pickle
import platform
import queue
import random
import secrets
import select
import selectors
import shelve
import shutil
import socket
import socketserver
import sqlite3
import struct
import sys
import tempfile
import threading
import time
import urllib.request
import uuid
import xmlrpc.client
import xmlrpc.server

CHECKS = sys.argv[1:]
ECHO, DATAGRAMS, HTTP, XMLRPC, STREAMS, FLASK, RPYC = (("two", n) for n in range(80, 87))
AIOHTTP, FASTAPI = ("two", 87), ("two", 88)
MADE_BY_IMPORT = random.Random()
PID_AT_IMPORT = os.getpid()
socket.socket().close()
LOOP = asyncio.new_event_loop()


def background(function, *arguments):
    thread = threading.Thread(target=function, args=arguments)
    thread.start()
    return thread


def raises(kind, function, *arguments):
    try:
        function(*arguments)
    except kind:
        return True
    return False


class Echo(socketserver.BaseRequestHandler):
    def handle(self):
        while data := self.request.recv(65536):
            self.request.sendall(data)


class EchoDatagram(socketserver.BaseRequestHandler):
    def handle(self):
        self.request[1].sendto(self.request[0], self.client_address)


class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.path.encode())


async def serve_streams():
    async def shout(reader, writer):
        writer.write((await reader.readline()).upper())
        writer.close()

    await (await asyncio.start_server(shout, *STREAMS)).serve_forever()


async def serve_aiohttp():
    from aiohttp import web

    async def add(request):
        return web.json_response(sum(await request.json()))

    app = web.Application()
    app.router.add_post("/sum", add)
    runner = web.AppRunner(app)
    await runner.setup()
    await web.TCPSite(runner, *AIOHTTP).start()
    await asyncio.Event().wait()


def serve_fastapi():
    """A handler that is not async runs in a pool of threads."""
    import fastapi
    import uvicorn
    app = fastapi.FastAPI()

    @app.post("/sum")
    def add(numbers: list[int]):
        return sum(numbers)

    uvicorn.run(app, host=FASTAPI[0], port=FASTAPI[1])


def serve():
    calls = xmlrpc.server.SimpleXMLRPCServer(XMLRPC)
    calls.register_function(pow)
    for server in (socketserver.ThreadingTCPServer(ECHO, Echo), calls,
                   socketserver.UDPServer(DATAGRAMS, EchoDatagram),
                   http.server.ThreadingHTTPServer(HTTP, Page)):
        background(server.serve_forever)
    background(asyncio.run, serve_streams())
    if "aiohttp" in CHECKS:
        background(asyncio.run, serve_aiohttp())
    if "fastapi" in CHECKS:
        background(serve_fastapi)
    if "rpyc" in CHECKS:
        import rpyc
        service = type("Sums", (rpyc.Service,), {"exposed_sum": lambda _, n: sum(n)})
        background(rpyc.ThreadedServer(service, hostname=RPYC[0], port=RPYC[1]).start)
    if "flask" in CHECKS:
        import flask
        app = flask.Flask("two")
        app.post("/sum")(lambda: {"sum": sum(flask.request.json)})
        app.run(*FLASK, debug=True)


def check_clocks():
    before, then = time.monotonic(), datetime.datetime.now()
    time.sleep(0.25)
    assert 0.25 < time.monotonic() - before < 0.2501
    assert 0.25 < (datetime.datetime.now() - then).total_seconds() < 0.2501
    for wait in [time.sleep, threading.Event().wait] * 5:
        before = time.time()
        wait(0.015)
        assert time.time() - before > 0.015
    assert time.time() < time.time() and datetime.datetime.now() < datetime.datetime.now()
    assert pickle.loads(pickle.dumps(then)) == then
    assert time.strftime("%Y") == "2023" and datetime.date.today().year == 2023


def check_busy_loops():
    flag, until = [], time.time() + 0.5
    threading.Timer(0.2, flag.append, [1]).start()
    while not flag:
        pass
    while time.time() < until:
        pass
    turns = sum(1 for _ in iter(lambda: time.sleep(0) or time.time() > until + 0.1, True))
    assert turns < 2000


def check_chance():
    """Sends values from every source of randomness, so the run's hash covers them."""
    class Peer:
        def __init__(self, number):
            self.number = number

    with concurrent.futures.ThreadPoolExecutor() as pool:
        done = concurrent.futures.wait([pool.submit(int, n) for n in range(20)]).done
    assert os.getpid() != PID_AT_IMPORT
    drawn = [random.random(), random.Random().random(), MADE_BY_IMPORT.random(),
             os.urandom(8), secrets.token_hex(), uuid.uuid4(), uuid.uuid1(), os.getpid(),
             tempfile.mkdtemp(dir="."), threading.get_ident(), set("abcdefgh"),
             [future.result() for future in done],
             [peer.number for peer in {Peer(n) for n in range(20)}]]
    socket.socket(type=socket.SOCK_DGRAM).sendto(repr(drawn).encode(), DATAGRAMS)


def check_threads():
    lock, local, items = threading.Lock(), threading.local(), queue.Queue(2)
    count = [0]

    def work():
        assert not hasattr(local, "mine")
        local.mine = True
        for _ in range(50):
            with lock:
                seen = count[0]
            with lock:
                count[0] = seen + 1
        items.put(threading.current_thread())

    for _ in range(5):
        workers = {background(work) for _ in range(4)}
        assert {items.get() for _ in workers} == workers
    assert count[0] < 1000, "no switch between two critical sections"
    assert raises(queue.Empty, items.get, True, 0.1)
    sleeper = background(time.sleep, 0.2)
    sleeper.join(0.1)
    assert sleeper.is_alive() and sleeper in threading.enumerate()
    sleeper.join()
    with lock:
        assert not lock.acquire(timeout=0.1)


def check_tcp():
    sent, pieces = random.randbytes(200_000), []
    with socket.create_connection(ECHO) as connection:
        for at in range(0, len(sent), 20_000):
            connection.sendall(sent[at:at + 20_000])
            time.sleep(0.01)
        connection.shutdown(socket.SHUT_WR)
        while piece := connection.recv(5000):
            pieces.append(piece)
    assert b"".join(pieces) == sent
    assert any(len(piece) % 1448 == 0 for piece in pieces), "no read was split"
    assert raises(ConnectionRefusedError, socket.create_connection, ("two", 1))
    assert raises(socket.gaierror, socket.create_connection, ("elsewhere.invalid", 80))
    assert raises(TimeoutError, socket.create_connection(ECHO, 2).recv, 1)


def check_udp():
    udp = socket.socket(type=socket.SOCK_DGRAM)
    with udp, selectors.DefaultSelector() as poll:
        poll.register(udp, selectors.EVENT_READ)
        while not poll.select(0.1):
            udp.sendto(b"ping", DATAGRAMS)
        assert select.select([udp], [], [])[0] == [udp]
        assert udp.recvfrom(2) == (b"pi", (socket.gethostbyname("two"), DATAGRAMS[1]))


def check_full_buffers():
    one, other = socket.socketpair()
    one.setblocking(False)
    sent = one.send(bytes(10**6))
    assert 0 < sent < 10**6 and raises(BlockingIOError, one.send, bytes(10**5))
    one.settimeout(0.01)
    assert raises(TimeoutError, one.sendall, b"x")
    one.settimeout(None)
    background(one.sendmsg, [bytes(10**6), b"end"])
    assert other.recv(sent + 10**6 + 3, socket.MSG_WAITALL).endswith(b"end")
    other.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 0, 10_000))
    assert raises(BlockingIOError, other.recvmsg, 1)


def check_closing():
    """A socket closes with its last descriptor, and after the calls that wait for it."""
    listener, accepted = socket.create_server(("one", 0)), []
    address = listener.getsockname()
    listener.dup().close()
    socket.fromfd(listener.fileno(), listener.family, listener.type)
    thread = background(lambda: accepted.append(listener.accept()[0]))
    time.sleep(0.05)
    listener.close()
    client = socket.create_connection(address)
    thread.join()
    assert raises(ConnectionRefusedError, socket.create_connection, address)
    accepted.clear()
    assert client.recv(1) == b""


def check_epoll():
    (one, other), epoll = socket.socketpair(), select.epoll()
    epoll.register(one, select.EPOLLIN | select.EPOLLET)
    for _ in range(2):
        other.send(b"ab")
        assert epoll.poll(0) and one.recv(1) and not epoll.poll(0)
    epoll.modify(one, select.EPOLLIN | select.EPOLLONESHOT)
    assert epoll.poll(0) and not epoll.poll(0)
    selector = selectors.DefaultSelector()
    threading.Timer(0.01, selector.register, [one, selectors.EVENT_READ]).start()
    assert selector.select(1)
    one.close()
    again = socket.socketpair()
    again[1].send(b"the number is the same")
    assert not selector.select(0) and selector.fileno() != epoll.fileno()


def check_imports():
    """Checks that an event loop made at import time, with its sockets, works."""
    assert LOOP.run_until_complete(LOOP.run_in_executor(None, pow, 2, 3)) == 8


def check_addresses():
    """Checks that an object's memory address in a message is replaced by zeros."""
    with socket.create_connection(ECHO) as tcp:
        text = repr(object()).encode()
        tcp.sendall(text)
        echo = tcp.recv(len(text), socket.MSG_WAITALL)
        assert echo == b"<object object at 0x".ljust(len(text) - 1, b"0") + b">"


def check_http():
    assert urllib.request.urlopen("http://%s:%d/path" % HTTP).read() == b"/path"
    assert xmlrpc.client.ServerProxy("http://%s:%d" % XMLRPC).pow(2, 5) == 32


def check_flask():
    import requests
    assert requests.post("http://%s:%d/sum" % FLASK, json=[1, 2]).json() == {"sum": 3}


def check_aiohttp():
    import aiohttp

    async def add(session, number):
        async with session.post("http://%s:%d/sum" % AIOHTTP, json=[1, number]) as reply:
            return await reply.json()

    async def main():
        connector = aiohttp.TCPConnector(resolver=aiohttp.AsyncResolver())
        async with aiohttp.ClientSession(connector=connector) as session:
            assert await asyncio.gather(add(session, 1), add(session, 2)) == [2, 3]

    asyncio.run(main())


def check_fastapi():
    import httpx
    url = "http://%s:%d/sum" % FASTAPI

    async def main():
        async with httpx.AsyncClient() as client:
            assert (await client.post(url, json=[1, 2])).json() == 3

    asyncio.run(main())
    assert httpx.post(url, json=[3, 4]).json() == 7


def check_rpyc():
    """Checks a call by RPyC, which sends the id() of the method and of the list."""
    import rpyc
    assert rpyc.connect(*RPYC).root.sum([1, 2]) == 3


def check_asyncio():
    async def shout(word):
        reader, writer = await asyncio.open_connection(*STREAMS)
        writer.write(word + b"\n")
        return await reader.read()

    async def main():
        loop, answers = asyncio.get_running_loop(), asyncio.Queue()
        assert await asyncio.gather(shout(b"a"), shout(b"b")) == [b"A\n", b"B\n"]
        assert await loop.run_in_executor(None, pow, 2, 3) == 8

        class Keep(asyncio.DatagramProtocol):
            def datagram_received(self, data, sender):
                answers.put_nowait(data)

        transport, _ = await loop.create_datagram_endpoint(Keep, remote_addr=DATAGRAMS)
        while answers.empty():
            transport.sendto(b"ping")
            await asyncio.sleep(0.1)
        assert await asyncio.wait_for(answers.get(), 1) == b"ping"

    asyncio.run(main())


def check_machine():
    """Checks the module platform, which tries to run 'file' and 'uname'."""
    assert platform.architecture()[0].endswith("bit") and platform.processor() == ""


def check_sqlite():
    def add(term):
        with sqlite3.connect("log.db") as own:
            own.execute("insert into log (term) values (?)", [term])
            time.sleep(0.01)

    database = sqlite3.connect("log.db", timeout=0.001)
    database.executescript("create table log (term, at default current_timestamp)")
    adders = [background(add, term) for term in (1, 2, 3)]
    time.sleep(0.005)
    assert database.execute("select * from log").fetchall() == []
    assert raises(sqlite3.OperationalError, database.execute, "delete from log")
    for adder in adders:
        adder.join()
    assert database.execute("select sum(term), date(max(at)), date('now') from log"
                            ).fetchall() == [(6, "2023-11-14", "2023-11-14")]
    database.cursor().execute("delete from log where term = 1")
    database.commit()
    database.execute("delete from log")  # is never committed


def check_files():
    os.makedirs("data/old")
    with tempfile.NamedTemporaryFile("w", dir="data", delete=False) as file:
        json.dump({"term": 3}, file)
        file.flush()
        os.fsync(file)
    os.replace(file.name, "data/state")
    pathlib.Path("data/old/log").write_bytes(b"0123456789")
    with open("data/old/log", "r+b") as file, mmap.mmap(file.fileno(), 0) as mapped:
        mapped[2:4] = b"ab"
        mapped.resize(6)
    shutil.copytree("data/old", "data/copy")
    shutil.move("data/copy", "data/new")
    shutil.rmtree("data/old")
    number = os.open("data/new/log", os.O_WRONLY | os.O_APPEND)
    os.write(number, b"!")
    os.close(number)
    with shelve.open("shelf") as shelf:
        shelf["vote"] = 2
    logging.basicConfig(filename="data/debug.log")
    os.remove("real")
    check_sqlite()
    check_recovery()


def check_recovery():
    assert json.load(open("data/state")) == {"term": 3}
    assert pathlib.Path("data/new/log").read_bytes() == b"01ab45!"
    assert os.path.getsize("data/new/log") == 7
    assert shelve.open("shelf")["vote"] == 2
    terms = sqlite3.connect("log.db").execute("select term from log")
    assert sorted(terms) == [(2,), (3,)]
    assert sorted(glob.glob("data/**", recursive=True)) == [
        "data/", "data/new", "data/new/log", "data/state"]
    assert raises(FileNotFoundError, open, "real")


class Checks(raftsim.Node):
    election_timeout = 0.15, 0.3

    def address(self, node):
        return ("one", "two", "three")[node - 1], 80

    def start(self):
        if self.me == 2:
            return serve()
        self.listener = socket.create_server(self.address(self.me))
        if self.me == 1:
            time.sleep(0.01)
            for name in CHECKS if self.first_start else ["recovery"]:
                globals()["check_" + name]()
                print(name, "holds")
        sys.exit()  # as a main thread does that leaves the work to others

    def state(self):
        return "follower", 0, None, [], 0

    def entry(self, entry):
        pass

    def propose(self, command):
        pass


raftsim.run(Checks)
