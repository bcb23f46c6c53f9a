"""store_raft.py's Raft as a node for Jepsen's Maelstrom, which speaks JSON lines."""

import contextlib
import json
import queue
import random
import sys
import threading

import threaded_raft
from store_raft import Store

ERRORS = {"not the leader": 11, "failed": 13, "no such key": 20}

replies = {}
printing = threading.Lock()


def send(to, **body):
    with printing:
        print(json.dumps({"src": name, "dest": to, "body": body}), flush=True)


class Connection:
    def __init__(self, peer):
        self.peer = peer

    def call(self, request):
        number = random.getrandbits(48)  # a reply may be for an earlier process
        replies[number] = queue.Queue()
        send(self.peer, type="call", msg_id=number, request=request)
        with contextlib.suppress(queue.Empty):
            return replies[number].get(timeout=threaded_raft.HEARTBEAT)


def answer(request):
    with raft.lock:
        raft.see_term(request["term"])
        handle = raft.on_vote if request["call"] == "vote" else raft.on_append
        ok = request["term"] == raft.term and handle(request)
        return {"term": raft.term, "ok": ok, "commit": raft.commit}


def attend(client, request):
    result = raft.execute(request["key"], request.get("value"))
    if "error" in result:
        reply = {"type": "error", "code": ERRORS[result["error"]]}
    elif result.get("value") == "":
        reply = {"type": "error", "code": ERRORS["no such key"]}
    else:
        reply = {"type": request["type"] + "_ok", "value": result.get("value")}
    send(client, in_reply_to=request["msg_id"], **reply)


threaded_raft.Connection = Connection
for line in sys.stdin:
    message = json.loads(line)
    body, sender = message["body"], message["src"]
    if body["type"] == "init":
        name = body["node_id"]
        raft = Store(int(name[1:]), {int(each[1:]): each for each in body["node_ids"]})
        threading.Thread(target=raft.watch_leader).start()
        for peer in raft.peers:
            threading.Thread(target=raft.replicate, args=(peer,)).start()
        send(sender, type="init_ok", in_reply_to=body["msg_id"])
    elif body["type"] == "call":
        send(sender, type="reply", in_reply_to=body["msg_id"],
             reply=answer(body["request"]))
    elif body["type"] in ("write", "read"):
        threading.Thread(target=attend, args=(sender, body)).start()
    elif body["in_reply_to"] in replies:
        replies[body["in_reply_to"]].put(body["reply"])
