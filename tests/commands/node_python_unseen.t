Exceptions that end a task, a future or a callback of a Raft in Python, and that the Raft never looks at.

`beside` runs the Raft with threads, and beside it the body of a coroutine from standard input.

  $ cp ../tests/python/threaded_raft.py .
  $ scenario '"nodes": 1, "workload": {"clients": 0}' | sed 's/"1s"/"3s"/' >calm.json
  $ sed '1a import asyncio, threading, work
  >   s/^        self.raft.serve()/        threading.Thread(target=asyncio.run, args=[work.main()]).start()\n&/' ../tests/python/threaded.py >mine.py
  $ beside() {
  >   printf '%s\n' 'import asyncio, concurrent.futures, socket, socketserver, threading, time' 'kept = []' \
  >     'def lose(*_): raise KeyError(1)' 'def check(): assert False' 'async def fail(): lose()' 'async def main():' >work.py
  >   { cat; echo 'await asyncio.Event().wait()'; } | sed 's/^/    /' >>work.py
  >   raftsim run calm.json --node ./mine.py 2>&1 | unwrap | pick -o 'the program crashed: [^ ]+ in [^ ]+|Remark: [^ ]+ in [^ ]+ [^:]*|AS EXPECTED' | sort -u
  > }

## A task that dies fails the run, although the Raft keeps it (all)

  $ echo 'kept.append(asyncio.create_task(fail()))' | beside
  the program crashed: KeyError in work.py:3
  [3]
  $ echo 'tasks = [asyncio.create_task(fail()), asyncio.create_task(asyncio.sleep(999))]' | beside
  the program crashed: KeyError in work.py:3
  [3]
  $ echo 'tasks = [asyncio.create_task(fail()), asyncio.create_task(asyncio.sleep(999))]; tasks[1].add_done_callback(kept.append)' | beside
  the program crashed: KeyError in work.py:3
  [3]
  $ echo 'asyncio.get_running_loop().set_exception_handler(lambda *_: None); await asyncio.sleep(5); asyncio.create_task(fail())' | beside
  the program crashed: KeyError in work.py:3
  [3]

## An exception that the Raft reads later does not (all)

  $ reads='await asyncio.gather(task, return_exceptions=True)'
  $ echo "task = asyncio.create_task(fail()); await asyncio.sleep(3); $reads" | beside
  AS EXPECTED
  $ echo "task = asyncio.create_task(fail()); await asyncio.create_task(asyncio.sleep(20)); $reads" | beside
  AS EXPECTED
  $ echo "task = asyncio.create_task(fail()); await asyncio.wait_for(asyncio.create_task(asyncio.sleep(20)), 30); $reads" | beside
  AS EXPECTED
  $ echo "task = asyncio.create_task(fail()); await asyncio.sleep(0.1); [time.sleep(1) for _ in range(20)]; $reads" | beside
  AS EXPECTED
  $ echo 'concurrent.futures.ThreadPoolExecutor().submit(lose).exception()' | beside
  AS EXPECTED

## One that may be meant gives a remark, unless it is a failed assert (all)

  $ pool='pool = concurrent.futures.ThreadPoolExecutor()'
  $ echo "$pool; pool.submit(lose)" | beside
  AS EXPECTED
  Remark: KeyError in work.py:3 in lose was taken to be harmless, because nothing reads its future
  $ echo "$pool; pool.submit(check)" | beside
  the program crashed: AssertionError in work.py:4
  [3]
  $ echo "$pool; pool.submit(int).add_done_callback(lose)" | beside
  AS EXPECTED
  Remark: KeyError in work.py:3 in lose was taken to be harmless, because concurrent.futures only logs it
  $ echo 'kept.append(asyncio.get_running_loop().run_in_executor(None, lose))' | beside
  AS EXPECTED
  Remark: KeyError in work.py:3 in lose was taken to be harmless, because asyncio only logs it
  $ beside <<'END'
  > server = socketserver.ThreadingTCPServer(("127.0.0.1", 7001), lose)
  > threading.Thread(target=server.serve_forever).start()
  > kept.append(socket.create_connection(("127.0.0.1", 7001)))
  > END
  AS EXPECTED
  Remark: KeyError in work.py:3 in lose was taken to be harmless, because the server only closes that connection

## So does one in a servicer of gRPC (all)

  $ serves() {
  >   beside <<END
  > import grpc
  > server = grpc.server(concurrent.futures.ThreadPoolExecutor())
  > methods = {"M": grpc.unary_unary_rpc_method_handler(lambda _, context: $1)}
  > server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler("S", methods)])
  > server.add_insecure_port("127.0.0.1:7001"); server.start(); await asyncio.sleep(5)
  > kept.append(grpc.insecure_channel("127.0.0.1:7001").unary_unary("/S/M").future(b""))
  > END
  > }
  $ serves 'lose()'
  AS EXPECTED
  Remark: KeyError in work.py:3 in lose was taken to be harmless, because gRPC only gives its caller an error
  $ serves 'check()'
  the program crashed: AssertionError in work.py:4
  [3]
  $ serves 'context.abort(grpc.StatusCode.UNAVAILABLE, "no")'
  AS EXPECTED
