"""The Raft of threaded_raft.py on gRPC. It knows nothing of raftsim.

Generate its stubs with
python3 -m grpc_tools.protoc -I. --python_out=. --grpc_python_out=. raft.proto
"""

import functools
import json
import threading
from concurrent.futures import ThreadPoolExecutor

import grpc
import raft_pb2
import raft_pb2_grpc

import threaded_raft

# By default a leader would try a restarted node only after up to two minutes.
OPTIONS = [("grpc.max_reconnect_backoff_ms", 1000)]


@functools.cache
def stub_for(address):
    return raft_pb2_grpc.RaftStub(grpc.insecure_channel("%s:%d" % address, OPTIONS))


class Connection:
    """Calls to one peer. None is the answer to a call that failed."""

    def __init__(self, address):
        self.stub = stub_for(address)

    def call(self, request):
        if request["call"] == "vote":
            method, message = self.stub.RequestVote, raft_pb2.VoteRequest(
                term=request["term"], candidate=request["from"],
                last_term=request["last"][0], last_index=request["last"][1])
        else:
            method, message = self.stub.AppendEntries, raft_pb2.AppendRequest(
                term=request["term"], commit=request["commit"], before=request["before"],
                before_term=request["before_term"],
                entries=[raft_pb2.Entry(term=term, command_json=json.dumps(command))
                         for term, command in request["entries"]])
        try:
            reply = method(message, timeout=threaded_raft.CALL_TIMEOUT)
        except grpc.RpcError:
            return None
        return {"term": reply.term, "ok": reply.ok, "commit": reply.commit}


threaded_raft.Connection = Connection


class Raft(threaded_raft.Raft, raft_pb2_grpc.RaftServicer):
    def serve(self):
        server = grpc.server(ThreadPoolExecutor(max_workers=4))
        raft_pb2_grpc.add_RaftServicer_to_server(self, server)
        server.add_insecure_port(f"[::]:{self.addresses[self.me][1]}")
        server.start()
        threading.Thread(target=self.watch_leader).start()
        for peer in self.peers:
            threading.Thread(target=self.replicate, args=(peer,)).start()
        server.wait_for_termination()

    def RequestVote(self, request, context):
        return self.reply_to(request.term, self.on_vote, {
            "from": request.candidate, "last": [request.last_term, request.last_index]})

    def AppendEntries(self, request, context):
        return self.reply_to(request.term, self.on_append, {
            "commit": request.commit, "before": request.before,
            "before_term": request.before_term,
            "entries": [[entry.term, json.loads(entry.command_json)]
                        for entry in request.entries]})

    def reply_to(self, term, handle, request):
        with self.lock:
            self.see_term(term)
            ok = term == self.term and handle(request)
            return raft_pb2.Reply(term=self.term, ok=ok, commit=self.commit)
