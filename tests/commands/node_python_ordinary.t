The Python kit runs ordinary code: any version of Python, any import, and gRPC. The scripts are in
tests/python/ordinary.

  $ scripts=../tests/python/ordinary python=python3
  $ scenario '"nodes": 1, "workload": {"clients": 0}, "expect": {"progress_within": "never"}' |
  >   sed 's/"1s"/"5s"/' >one.json
  $ sed 's/"5s"/"40s"/' one.json >longer.json

`kit` and `native` run a script, and keep its lines "name: result". `uses` runs code that is refused.

  $ kit() {
  >   RAFTSIM_PRINTS=1 raftsim run "${plan:-one.json}" --node "$python $scripts/node.py $*" >all 2>&1 || cat all
  >   sed -n 's/^\[[0-9] [-0-9.]*\] \([a-z_]*: \)/\1/p' all
  > }
  $ native() { "$python" "$scripts/$1" 2>/dev/null; }
  $ uses() {
  >   printf '%s\n' "$@" >mine.py
  >   refused raftsim run one.json --node "$python $scripts/node.py $PWD/mine.py" | sed -n "s/^raftsim: --node '[^']*': //p"
  > }

`imports` names those that fail, in start() and at the top of the file. `same_with` compares a newer Python.

  $ imports() { { kit imports.py "$@"; EARLY=1 kit imports.py "$@"; } | grep -Ev '^(imported|missing):' | uniq; }
  $ same_with() {
  >   newer=$(PYENV_VERSION=$1 "python$1" -c 'import sys; print(sys.executable)' 2>/dev/null) || exit 80
  >   local plan=longer.json
  >   for script in language.py grpc_probes.py; do kit $script >usual; python=$newer kit $script | diff usual -; done
  >   python=$newer imports
  >   raftsim run test/unsynced --portable --node "$newer ../tests/python/threaded.py" 2>&1 | tail -n 1 | unnamed
  > }

## Threads and the language are as without the kit (all)

  $ kit language.py | tee simulated
  bases: ('LEADER', True, True, False)
  futures: (True, [1, 2])
  timeouts: ['ValueError', 'ValueError', 'ValueError', 'TypeError', 'OverflowError', False, None, True]
  excepthook: [('ConnectionResetError', 'peer')]
  processes: (None, 'ProcessLookupError')
  semaphores: ([True, 'Full', 1], 'AssertionError', 'ValueError')
  long_loops: True
  waiting_loop: True
  $ native language.py | diff simulated -

## Python 3.12 works (all)

  $ same_with 3.12
  end: all were tried
  AS EXPECTED

## Python 3.13 works (all)

  $ same_with 3.13
  end: all were tried
  AS EXPECTED

## Python 3.14 works (all)

  $ same_with 3.14
  end: all were tried
  AS EXPECTED

## Python 3.15 works (all)

  $ same_with 3.15
  end: all were tried
  AS EXPECTED

## The newest Python after 3.15 works (all)

  $ same_with "$(for version in 3.{30..16}; do type python$version &>/dev/null && break; done; echo $version)"
  end: all were tried
  AS EXPECTED

## Each module of Python, and each library that is installed, can be imported (all)

  $ imports
  end: all were tried
  $ imports aiohttp.web anyio click cryptography.x509 fastapi flask google.protobuf.json_format httpx loguru msgpack \
  >   multiprocessing.managers numpy.random plumbum prometheus_client psutil pydantic Pyro4 redis.asyncio requests \
  >   rich.logging rpyc sqlalchemy.orm tornado.web trio twisted.internet.reactor uvicorn websockets.server yaml
  end: all were tried

## A thread that the import of a library starts runs in each life (all)

  $ mkdir site-packages; cat >site-packages/cleaner.py <<'END'
  > import threading
  > threading.Thread(target=print, args=["cleaner: runs"]).start()
  > END
  $ echo 'import cleaner' >mine.py
  $ sed 's/"nodes"/"faults": [{"at": "500ms", "crash": 1, "for": "1ms"}], &/' one.json >crash.json
  $ EARLY=1 PYTHONPATH=$PWD/site-packages plan=crash.json kit "$PWD/mine.py" | uniq -c | awk '{ print ($1 > 1), $2, $3 }'
  1 cleaner: runs

## A private module of Python may be imported before the kit (all)

sysconfig loads one that is not in Python's list of its modules.

  $ sed '1i import sysconfig; sysconfig.get_config_vars()' $scripts/node.py >node.py
  $ echo 'print("it: runs")' >mine.py
  $ scripts=. kit mine.py
  it: runs

## Each life has its own process id, and the earlier ones are gone (all)

  $ cat >mine.py <<'END'
  > import os, pathlib
  > file = pathlib.Path("pid")
  > try:
  >     os.kill(int(file.read_text()), 0)
  > except OSError as error:
  >     print("owner:", type(error).__name__)
  > file.write_text(str(os.getpid()))
  > END
  $ sed 's/"nodes"/"faults": [{"at": "500ms", "crash": 1, "for": "1ms"}], &/' one.json >crash.json
  $ plan=crash.json kit "$PWD/mine.py"
  owner: FileNotFoundError
  owner: ProcessLookupError

A signal that ends the process is still a crash.

  $ echo 'import os; os.kill(os.getpid(), 9)' >mine.py
  $ kit "$PWD/mine.py" | unwrap | pick -o 'it ended or signalled a process' | uniq
  it ended or signalled a process

## The kit's gRPC (all)

  $ plan=longer.json kit grpc_probes.py
  replies: ('a', '', 'b', 'OK')
  replies: c
  replies: (300000, 'UNIMPLEMENTED: Method not found!')
  replies: ('INTERNAL: Exception serializing request!', 'DEADLINE_EXCEEDED: Deadline Exceeded')
  replies: ValueError
  errors_of_servicers: ('abort', 'FAILED_PRECONDITION: not the leader')
  errors_of_servicers: ('code', 'NOT_FOUND: no key')
  errors_of_servicers: ('raise', 'UNKNOWN: Exception calling application: 1')
  errors_of_servicers: ('code raise', 'NOT_FOUND: no key')
  errors_of_servicers: ('none', 'INTERNAL: Failed to serialize response!')
  errors_of_servicers: ('code none', 'NOT_FOUND: no key')
  errors_of_servicers: ('ok', 'ok')
  metadata: ['2', True, 'ipv4:127.0.0.1', True]
  metadata: [('early', '1'), ('leader-bin', b'\xff')]
  metadata: ValueError
  deadlines_and_futures: DEADLINE_EXCEEDED: Deadline Exceeded
  deadlines_and_futures: (False, 'FutureTimeoutError', True)
  deadlines_and_futures: (True, True, 'FutureCancelledError', False)
  deadlines_and_futures: ('DEADLINE_EXCEEDED: Deadline Exceeded', False, False)
  deadlines_and_futures: CANCELLED: Channel closed!
  full_pool: ('first', 'DEADLINE_EXCEEDED: Deadline Exceeded')
  full_pool: ('first', 'third', 'third')
  full_pool: ('first', 'RESOURCE_EXHAUSTED')
  sizes: RESOURCE_EXHAUSTED
  sizes: ('1234512345', 'RESOURCE_EXHAUSTED')
  sizes: ('1234512345', 'RESOURCE_EXHAUSTED')
  refused: ('UNAVAILABLE', 'UNAVAILABLE')
  refused: DEADLINE_EXCEEDED: Deadline Exceeded
  refused: ('waited', None)
  refused: FutureTimeoutError
  backoff: UNAVAILABLE
  backoff: UNAVAILABLE
  backoff: new channel
  stopping: ('finishes', True)
  stopping: False
  stopping: ('finishes', True, False)
  stopping: UNAVAILABLE
  stopping: reconnected
  interceptors: ('12', '12')
  interceptors: ABORTED: /S/M
  silent_peers: heard
  silent_peers: UNAVAILABLE
  silent_peers: ('the server ends the call', True)
  silent_peers: ('the server ends the call', True)
  pings: UNAVAILABLE
  pings: DEADLINE_EXCEEDED: Deadline Exceeded
  pings: DEADLINE_EXCEEDED: Deadline Exceeded
  pings: DEADLINE_EXCEEDED: Deadline Exceeded
  servers_that_do_not_serve: FutureTimeoutError
  servers_that_do_not_serve: (None, 'started')
  servers_that_do_not_serve: True
  callbacks: (('FutureTimeoutError', 'blocks', 'other'), 'later', True)
  sizes_of_metadata: ('ABORTED: xxxxxxxxx', 'ok')
  sizes_of_metadata: ('RESOURCE_EXHAUSTED', 'RESOURCE_EXHAUSTED')
  sizes_of_metadata: ('ABORTED: xxxxxxxxx', 'ok')
  sizes_of_metadata: ('ABORTED: xxxxxxxxx', 'ok')
  interface: 0
  interface: (None, 'FutureTimeoutError')
  interface: ('UNIMPLEMENTED: Method not found!', 'traceback')
  interface: (None, 2)
  interface: ('INTERNAL: Exception serializing request!', 1)
  aio_replies: ('abort', 'FAILED_PRECONDITION: not the leader')
  aio_replies: ('code', 'NOT_FOUND: no key')
  aio_replies: ('raise', "UNKNOWN: Unexpected <class 'KeyError'>: 1")
  aio_replies: ('code raise', "NOT_FOUND: Unexpected <class 'KeyError'>: 1")
  aio_replies: ['a None', 'b None']
  aio_replies: ('OK', '2')
  aio_replies: ('READY', True)
  aio_replies: ('UsageError', False)
  aio_replies: asyncio
  aio_replies: UNAVAILABLE
  aio_cancelling: ('entered', True, 'cancelled', True)
  aio_cancelling: ('entered', None, 'UNAVAILABLE')
  aio_cancelling: DEADLINE_EXCEEDED: Deadline Exceeded
  aio_cancelling: TimeoutError
  aio_cancelling: (None, 'CancelledError')
  aio_interceptors: ('to /S/M', ['/S/M'])
  aio_interface: ('OK', '', 'ok')
  aio_interface: ('ABORTED', 'no', 'ABORTED: no')
  aio_interface: ('OK', '', 'awaits')
  aio_interface: ('ABORTED', 'no', 'ABORTED: no')
  aio_interface: [None, None]
  aio_interface: (False, True)
  aio_interface: (True, 'CANCELLED', True)
  aio_interface: (False, True)
  aio_interface: (True, 'CANCELLED', True)
  aio_interface: UNAVAILABLE
  aio_interface: (None, None, [('b', '2'), ('c', '3'), ('c', '4')])
  end: all probes have run

## The real gRPC does the same (all)

  $ python=$(python_with grpc) || exit 80
  $ native grpc_probes.py >real; tail -n 1 real
  end: all probes have run
  $ plan=longer.json kit grpc_probes.py | diff real -

## gRPC copes with a machine that loses its power (all)

Node 2 is silent from 1 s to 10 s of the nodes' clocks.

  $ scenario '"nodes": 2, "workload": {"clients": 0}, "expect": {"progress_within": "never"},
  >   "disk": {"loses_unsynced": true}, "faults": [{"at": "1s", "crash": 2, "for": "9s"}]' |
  >   sed 's/"duration": "1s"/"duration": "20s"/' >power.json
  $ plan=power.json kit grpc_outage.py
  keepalive: UNAVAILABLE
  full_buffers: ['DEADLINE_EXCEEDED', 'DEADLINE_EXCEEDED', 'DEADLINE_EXCEEDED'] in 0.3 s
  threads_left: 0
  states: ['IDLE', 'CONNECTING', 'READY']

## What newer generators of gRPC write works

  $ cat >mine.py <<'END'
  > import grpc, grpc.experimental
  > from concurrent.futures import ThreadPoolExecutor
  > from grpc._utilities import first_version_is_lower
  > assert not first_version_is_lower(grpc.__version__, "2.0.0")
  > server = grpc.server(ThreadPoolExecutor())
  > server.add_registered_method_handlers("S", {"M": grpc.unary_unary_rpc_method_handler(lambda data, _: data * 2)})
  > server.add_insecure_port("[::]:50051")
  > server.start()
  > call = grpc.insecure_channel("dns:///localhost:50051").unary_unary("/S/M", _registered_method=True)
  > print("reply:", call(b"a"))
  > END
  $ kit "$PWD/mine.py"
  reply: b'aa'

## A call of gRPC that the network fails only ends its thread, and another error is a finding (all)

  $ cat >mine.py <<'END'
  > import grpc, sys, threading
  > server = grpc.server(__import__("concurrent.futures").futures.ThreadPoolExecutor())
  > server.add_insecure_port("[::]:1")
  > server.start()
  > call = grpc.insecure_channel("localhost:" + sys.argv[1]).unary_unary("/S/M")
  > (thread := threading.Thread(target=lambda: call(b""))).start()
  > thread.join()
  > print("it: goes on")
  > END
  $ kit "$PWD/mine.py" 2
  it: goes on
  $ kit "$PWD/mine.py" 1 | unwrap | pick -o 'crashed: [_A-Za-z]* in mine.py' | uniq
  crashed: _InactiveRpcError in mine.py

## A module that cannot be simulated is refused when it is used, and not when it is imported (all)

  $ uses 'import zmq.asyncio; from zmq.error import Again' 'class Own(zmq.Socket): pass' \
  >   'try: raise KeyError(zmq.REQ)' 'except (Again, KeyError): pass' 'zmq.asyncio.Context()'
  ZeroMQ cannot be simulated; it is used in mine.py:5 in <module>. In your file, replace the functions that send and receive by ones that use socket or xmlrpc.
  $ uses 'import lmdb' 'lmdb.open("log")'
  LMDB cannot be simulated; it is used in mine.py:2 in <module>. In start(), give your Raft a storage class that uses open() or sqlite3.
  $ uses 'import grpc' 'call = grpc.insecure_channel("a:1").unary_stream("/S/M")' 'call(b"")'
  A streaming call of gRPC cannot be simulated; it is used in mine.py:3 in <module>. In your file, replace the function that makes it by one with unary calls.
  $ uses 'from grpc import aio' 'def f(a: aio.StreamStreamCall[int, int]): pass' 'aio.secure_channel("a:1", None)'
  TLS cannot be simulated; it is used in mine.py:3 in <module>. Configure your Raft without it.
  $ uses 'import grpc' 'grpc.protos("raft.proto")'
  gRPC's protos cannot be simulated; it is used in mine.py:2 in <module>. In your file, replace the function that uses it.

## psutil does not look for the node among real processes (all)

  $ python=$(python_with psutil) || exit 80
  $ uses 'import os, psutil' 'assert psutil.pid_exists(os.getpid())' 'psutil.Process()'
  psutil.Process() cannot be simulated; it is used in mine.py:3 in <module>. In start(), replace it by a mock.

## A mock can still take the place of gRPC (all)

  $ printf '%s\n' 'import sys, unittest.mock' 'sys.modules["grpc"] = unittest.mock.MagicMock()' \
  >   'import grpc' 'print("channel:", type(grpc.secure_channel("a:1")).__name__)' >mine.py
  $ kit "$PWD/mine.py"
  channel: MagicMock

## A correct Raft on gRPC passes, and a defect in it is found (all)

  $ python=$(python_with grpc_tools.protoc) || exit 80
  $ cp ../tests/python/{raft.proto,grpc_raft.py,threaded_raft.py} .
  $ "$python" -m grpc_tools.protoc -I. --python_out=. --grpc_python_out=. raft.proto 2>/dev/null
  $ sed s/threaded_raft/grpc_raft/ ../tests/python/threaded.py >mine.py
  $ run() { raftsim run "$@" --portable --node "$python mine.py" 2>&1 | pick '^FAILED|[Aa][Ss] (EXPECTED|expected)' | tail -n 1 | unnamed; }
  $ run test/crashes test/partitions test/unsynced --rules --double-check 1
  3 of 3 scenarios as expected
  $ DEFECT=no_fsync run test/unsynced
  FAILED: (Durable before Acknowledged|Committed on a Quorum) was violated (re)
  [1]

## A node for Maelstrom runs behind a file that carries its messages (all)

  $ raftsim run first-election --portable --node ../tests/python/maelstrom.py 2>&1 | tail -n 1 | unnamed
  AS EXPECTED; 2 expectations not checked

## Without that file, raftsim soon says what is wrong (all)

  $ echo 'import sys; sys.stdin.read()' >silent.py
  $ raftsim run one.json --node 'python3 silent.py' 2>errors &
  $ await grep -q Python errors; kill $!; wait; sed -n 1p errors
  raftsim: the program has not answered yet; it must answer each line with one line, and flush its output. A node for Maelstrom speaks another protocol: see the manual's page on Python.
