#!/usr/bin/env python3
"""Clients use five servers of raftkv while those are killed, stopped and cut off from
each other; `raftsim check-history` judges what the clients saw.

    test_server_faults.py RAFTKV RAFTSIM [SECONDS [SEED]]

Clients pipeline, with values of mixed sizes. Those that share keys record a history;
those with keys of their own, and those with transactions, check each answer themselves.

One run in three has no network that can be cut: there, servers notice at once when the
leader's process is gone.

One fault comes at a time, and a majority stays whole, except where all servers are
killed at once. So clients wait for a new leader at most; how long is printed, and
limited. After a failure, the folder with the history and the servers' logs is kept.
"""

import bisect
import collections
import contextlib
import itertools
import json
import pathlib
import random
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time

from kv_network import Network
from kv_servers import Client, Cluster, Refused, request
from kv_streams import Stream, padded, unpadded

SERVERS = 5
CLIENTS = 6
DEPTHS = 1, 1, 1, 1, 2, 3, 8  # the pipeline depths that a client draws from
STREAMS = 3
MAX_WAIT_S = 5  # the longest time without an answered write, while a majority works
KEYS = 6  # the number of shared keys, which are replaced every KEYS_S seconds
KEYS_S = 15


class Recorder:
    """A client that records its requests and their answers as a history, until the
    instant `end`."""

    def __init__(self, number, folder, ports, end, rng):
        self.number = number
        self.history = open(folder / f"client-{number}.jsonl", "w", buffering=1,
                            encoding="utf-8")  # whole, however the test ends
        self.ports = ports
        self.end = end
        self.rng = rng
        self.client = None
        self.counted = []  # answers to INCR
        self.maybe_counted = 0
        self.errors = collections.Counter()
        self.values = itertools.count()

    def run(self):
        while time.monotonic() < self.end:
            self.step()
            time.sleep(0.01)
        if self.client:
            self.client.close()
        self.history.close()

    def step(self):
        try:
            if self.client is None:
                self.client = Client(self.rng.choice(self.ports))
        except OSError:
            time.sleep(0.05)
            return
        calls = [self.draw(place) for place in range(self.rng.choice(DEPTHS))]
        answers = self.ask([words for words, _ in calls])
        for (_, operation), (answer, end) in zip(calls, answers):
            if not isinstance(answer, Refused):
                self.record(dict(operation, end=end), answer)
                continue
            code = str(answer).split()[0]
            self.errors[code] += 1
            if code != "TRYAGAIN":  # which was certainly not applied
                self.record(operation, None)

    def draw(self, place):
        """Returns a request and its operation. The operations of a pipeline overlap, so
        each place in it counts as a client."""
        epoch = int(time.monotonic() / KEYS_S)
        key = f"{epoch}-{self.rng.randrange(KEYS)}"
        value = f"{self.number}.{next(self.values)}"
        kind = self.rng.choice(("write", "write", "read", "read", "read",
                                "compare_and_set", "delete", "count"))
        words = {
            "read": ("GET", key),
            "write": ("SET", key, padded(value)),
            "compare_and_set": ("SET", key, padded(value), "NX"),
            "delete": ("DEL", key),
            "count": ("INCR", "count"),
        }[kind]
        return words, {"client": self.number + CLIENTS * place, "kind": kind,
                       "key": key, "value": value, "start": time.monotonic()}

    def ask(self, requests):
        """Returns each answer, with the time at which it came."""
        answers = []
        try:
            self.client.socket.sendall(b"".join(request(*words) for words in requests))
            for _ in requests:
                answers.append((self.client.answer(), time.monotonic()))
            if self.rng.random() > 0.01:  # else it goes to another server
                return answers
        except OSError:
            answers += [(Refused("connection"), None)] * (len(requests) - len(answers))
        self.client.close()
        self.client = None
        return answers

    def record(self, operation, answer):
        kind, is_known = operation["kind"], "end" in operation
        if kind == "count":
            if is_known:
                self.counted.append(answer)
            else:
                self.maybe_counted += 1
            return
        if kind == "read":
            operation["value"] = unpadded(answer)
        elif kind == "delete":
            operation.update(kind="write", value=None)
        elif kind == "compare_and_set":
            operation["expected"] = None
            if is_known:
                operation["succeeded"] = answer == "OK"
        self.history.write(json.dumps(operation) + "\n")


def run_streams(ports, end, rng, verdicts):
    """Runs one Stream after the other until the instant `end`, and adds their verdicts:
    None for a correct answer, or a description of a wrong one."""
    old_keys = ["none"]
    while time.monotonic() < end:
        try:
            with Client(rng.choice(ports)) as client:
                client("DEL", *old_keys)
            flow = Stream(rng.choice(ports), rng)
        except (OSError, Refused):
            time.sleep(0.05)
            continue
        old_keys = list(flow.possible)
        flow.run(lambda: time.monotonic() < end)
        verdicts += flow.verdicts


def increment_both_counters(ports, end, rng, verdicts):
    """Sends transactions that keep two counters equal."""
    requests = ("MULTI",), ("INCR", "left"), ("INCR", "right"), ("EXEC",)
    while time.monotonic() < end:
        with contextlib.suppress(OSError), Client(rng.choice(ports)) as client:
            while time.monotonic() < end:
                answer = client.pipeline(requests)[-1]
                if isinstance(answer, list) and answer[0] == answer[1]:
                    verdicts.append(None)
                elif not str(answer).startswith(("TRYAGAIN", "UNKNOWN", "LOST")):
                    verdicts.append(f"EXEC: {answer}")
                time.sleep(0.02)
        time.sleep(0.05)


def probe_availability(place, ports, end, answer_times):
    """Writes through one server until the instant `end`, and notes the time of each
    answer."""
    client = None
    while time.monotonic() < end:
        try:
            client = client or Client(ports[place % len(ports)])
            client("SET", "pulse", "1")
            answer_times.append(time.monotonic())
        except (OSError, Refused):
            client = None
        time.sleep(0.01)


def write_large_values(ports, end):
    """Writes large values, so that snapshots are made and sent."""
    client = None
    for n in itertools.count():
        if time.monotonic() > end:
            return
        try:
            client = client or Client(ports[n % len(ports)])
            client("SET", f"large-{n % 4}", "x" * 250000)
            time.sleep(0.1)
        except (OSError, Refused):
            client = None
            time.sleep(0.05)


class Faults:
    """Injects random faults into a cluster, one at a time."""

    def __init__(self, cluster, ports, rng):
        self.cluster = cluster
        self.ports = ports  # which clients use
        self.network = cluster.network
        self.rng = rng
        self.hits_leader = False  # whether the current fault hits the leader

    def victims(self, max_count):
        """Returns some servers, the leader first if it is among them."""
        servers = list(self.cluster.servers)
        leader = self.cluster.leader()
        self.rng.shuffle(servers)
        if self.rng.random() < 0.7:
            servers.remove(leader)
            servers.insert(0, leader)
        servers = servers[:self.rng.randint(1, max_count)]
        self.hits_leader = leader in servers
        return servers

    def kill(self):
        victims = self.victims(2)
        for server in victims:
            server.end()
        time.sleep(self.rng.uniform(0, 1.5))
        for server in victims:
            server.start()

    def kill_all(self):
        for server in self.cluster.servers:
            server.process.kill()
        for server in self.cluster.servers:
            server.end()
            server.start()
        self.hits_leader = True

    def hand_over(self):
        leader = self.cluster.leader()
        leader.check_end(leader.end(signal.SIGTERM))
        leader.start()
        self.hits_leader = True

    def stop(self):
        victims = self.victims(2)
        for server in victims:
            server.process.send_signal(signal.SIGSTOP)
        time.sleep(self.rng.uniform(0.1, 2.5))
        for server in victims:
            server.process.send_signal(signal.SIGCONT)

    def isolate(self):
        """Cuts some servers off from the others."""
        self.cut(("from", "to"))

    def mute(self):
        """Keeps the others from hearing some servers."""
        self.cut(("from",))

    def deafen(self):
        """Keeps some servers from hearing the others."""
        self.cut(("to",))

    def cut(self, directions):
        victims = [server.number for server in self.victims(2)]
        others = {server.number for server in self.cluster.servers} - set(victims)
        pairs = list(itertools.product(victims, others))
        back = [pair[::-1] for pair in pairs]
        self.network.cut(pairs * ("from" in directions) + back * ("to" in directions),
                         resets=self.rng.random() < 0.5)
        time.sleep(self.rng.uniform(0.5, 3))
        self.network.heal()

    def replace(self):
        """A server leaves for good, and a new one joins."""
        server = self.victims(1)[0]
        self.cluster.servers.remove(server)
        self.ports.remove(server.port)
        self.cluster.servers[0].ask("RAFTKV", "REMOVE", server.number)
        server.check_end(server.process.wait(60))
        self.ports.append(self.cluster.add().port)
        self.cluster.wait(lambda: self.cluster.kinds() == ["voter"] * SERVERS,
                          "the new one is a voter")

    def run(self, end):
        """Injects faults until `end`. Returns the name of each, whether it hit the
        leader, and when it began."""
        faults = []
        kinds = {self.kill: 6, self.stop: 4, self.hand_over: 2, self.replace: 2,
                 self.kill_all: 1}
        if self.network:
            kinds.update({self.isolate: 4, self.mute: 1, self.deafen: 1})
        while time.monotonic() < end:
            self.cluster.wait(
                lambda: all(server.info() for server in self.cluster.servers),
                "all are back")
            self.cluster.leader().ask("SET", "steady", "1")
            time.sleep(self.rng.uniform(0.2, 1.2))
            fault = self.rng.choices(*zip(*kinds.items()))[0]
            began = time.monotonic()
            fault()
            faults.append((fault.__name__, self.hits_leader, began))
        return faults


def outages_by_fault(answer_times, faults):
    """Returns a list for each (kind of fault, whether it hit the leader). It has, for
    each such fault, the longest time in ms without an answered write."""
    found = collections.defaultdict(list)
    for i, (name, hits_leader, began) in enumerate(faults):
        first = max(bisect.bisect(answer_times, began) - 1, 0)
        last = len(answer_times) - 1
        if i + 1 < len(faults):
            last = bisect.bisect(answer_times, faults[i + 1][2]) - 1
        gaps = [answer_times[n + 1] - answer_times[n] for n in range(first, last)]
        if gaps:
            found[name, hits_leader].append(round(max(gaps) * 1000))
    return found


def print_outages(found):
    """Prints the outages, and returns the longest one in seconds, except for kill_all."""
    print("fault       leader  times  median  longest time without an answered write")
    for (name, hits_leader), times in sorted(found.items()):
        print(f"{name:11} {'hit' if hits_leader else 'spared':6} {len(times):6} "
              f"{statistics.median(times):4.0f} ms {max(times):5} ms")
    return max(max(times) for (name, _), times in found.items()
               if name != "kill_all") / 1000


def check_counter(cluster, recorders):
    """Asserts that no INCR was lost, and that none was applied twice."""
    total = int(cluster.leader().ask("GET", "count") or 0)
    answers = [answer for each in recorders for answer in each.counted]
    maybe = sum(each.maybe_counted for each in recorders)
    assert len(set(answers)) == len(answers), "two INCR had the same answer"
    assert len(answers) <= total <= len(answers) + maybe, (
        f"{len(answers)} INCR were answered, {maybe} may have been applied, and "
        f"the counter says {total}")


def check_history(raftsim, folder):
    """Returns 0 if all that the clients wrote down is linearizable."""
    path = folder / "history.jsonl"
    with open(path, "wb") as history:
        for part in folder.glob("client-*.jsonl"):
            history.write(part.read_bytes())
    return subprocess.run([raftsim, "check-history", path], check=False).returncode


def run(raftkv, raftsim, folder, seconds, rng):
    """Runs the whole test in `folder`, and returns the exit code: 0 if it passes."""
    network = Network() if rng.random() < 0.7 else None
    with Cluster(raftkv, folder, SERVERS, network) as cluster:
        ports = [server.port for server in cluster.servers]
        end = time.monotonic() + seconds
        recorders = [Recorder(n, folder, ports, end, random.Random(rng.random()))
                     for n in range(CLIENTS)]
        threads = [threading.Thread(target=each.run) for each in recorders]
        threads.append(threading.Thread(target=write_large_values, args=(ports, end)))
        verdicts = []
        threads += [threading.Thread(target=work, args=(
            ports, end, random.Random(rng.random()), verdicts))
            for work in [run_streams] * STREAMS + [increment_both_counters] * 2]
        answer_times = []
        threads += [threading.Thread(target=probe_availability,
                                     args=(n, ports, end, answer_times))
                    for n in range(SERVERS)]
        for thread in threads:
            thread.daemon = True  # they do not outlive a failure
            thread.start()
        faults = Faults(cluster, ports, rng).run(end)
        for thread in threads:
            thread.join()
        check_counter(cluster, recorders)
        cluster.wait(lambda: all(server.info() for server in cluster.servers),
                     "all are back")
        snapshots = min(int(server.info()["snapshot_index"])
                        for server in cluster.servers)
    wait = print_outages(outages_by_fault(sorted(answer_times), faults))
    errors = sum((each.errors for each in recorders), collections.Counter())
    print(f"errors: {dict(errors)}; snapshots up to {snapshots}")
    code = check_history(raftsim, folder)
    wrong = [verdict for verdict in verdicts if verdict]
    print(f"of {len(verdicts)} answers that clients checked, {len(wrong)} were wrong",
          *wrong[:10], sep="\n  ")
    if wrong or not verdicts:
        code = 1
    if wait > MAX_WAIT_S:
        print(f"no write was answered for {wait:.2f} s")
        code = 1
    return code


def main():
    raftkv, raftsim = sys.argv[1:3]
    seconds = float(sys.argv[3]) if len(sys.argv) > 3 else 20
    seed = int(sys.argv[4]) if len(sys.argv) > 4 else random.randrange(2**32)
    folder = pathlib.Path(tempfile.mkdtemp(prefix="raftkv-"))
    print(f"{seconds:g} s, seed {seed}; in {folder}", flush=True)
    code = run(raftkv, raftsim, folder, seconds, random.Random(seed))
    if code == 0:
        shutil.rmtree(folder)
    return code


if __name__ == "__main__":
    sys.exit(main())
