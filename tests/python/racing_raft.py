"""The threaded Raft, with defects that need a late thread, or a very long log.

It knows nothing of raftsim. The environment variable DEFECT plants one defect. With
`hidden_lock` it is correct, but has a lock that the kit does not count as one.
"""

import _thread
import json
import threading

from threaded_raft import DEFECT, Raft

MAX_LOG = 100_000


class Racing(Raft):
    def __init__(self, me, addresses):
        super().__init__(me, addresses)
        if DEFECT == "hidden_lock":
            self.lock = threading.Condition(_thread.allocate_lock())

    def answer(self, connection):
        with connection, connection.makefile("rwb") as file:
            for line in file:
                if line.endswith(b"\n"):
                    file.write(json.dumps(self.handle(json.loads(line))).encode() + b"\n")
                    file.flush()

    def handle(self, request):
        term, is_vote = request["term"], request["call"] == "vote"
        with self.lock:
            self.see_term(term)
            if not (is_vote and DEFECT == "unlocked_vote"):
                handle = self.on_vote if is_vote else self.on_append
                ok = term == self.term and handle(request)
                return {"term": self.term, "ok": ok, "commit": self.commit}
        return {"term": self.term, "ok": term == self.term and self.on_vote(request)}

    def on_append(self, request):
        if DEFECT != "late_thread":
            return super().on_append(request)
        ok = super().on_append(dict(request, commit=0))
        commit = min(request["commit"], request["before"] + len(request["entries"]))
        if ok and commit > self.commit:
            threading.Thread(target=self.learn, args=(commit,)).start()
        return ok

    def learn(self, commit):
        self.commit = commit

    def append(self, command):
        if DEFECT == "long_log" and len(self.log) >= MAX_LOG:
            self.log.pop()
        super().append(command)
