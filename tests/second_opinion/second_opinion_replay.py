"""Follows a trace in JSON Lines, for the state of its nodes at any step.

It judges nothing, so it also follows a Raft that is broken. The records are described in
sim/explain/trace/RECORDS.md.
"""

import copy
import json
from dataclasses import dataclass, field


@dataclass
class Log:
    """Has only the entries that the trace has shown; a snapshot hides the others."""

    entries: dict = field(default_factory=dict)  # from an index to (term, content)
    last: int = 0
    base: int = 0  # the last index of its snapshot

    def term_at(self, index):
        return self.entries.get(index, (None,))[0]

    def truncate(self, first):
        first = max(first, self.base + 1)
        self.entries = {i: entry for i, entry in self.entries.items() if i < first}
        self.last = min(self.last, first - 1)

    def append(self, first, entries):
        for index, entry in enumerate(entries, first):
            self.entries[index] = (entry["term"], entry["payload"])
            self.last = index

    def take_snapshot(self, snapshot):
        """A log that does not have the snapshot's last entry is void."""
        if not snapshot or snapshot["index"] <= self.base:
            return
        self.base = snapshot["index"]
        if self.term_at(self.base) != snapshot["term"]:
            self.entries = {self.base: (snapshot["term"], None)}
            self.last = self.base

    def differs_at(self, other, index):
        """Returns None if a snapshot hides one of the two entries."""
        own, theirs = self.entries.get(index), other.entries.get(index)
        if own is None or theirs is None:
            return None
        return own[0] != theirs[0] or (None not in (own[1], theirs[1]) and own != theirs)


@dataclass
class Node:
    is_up: bool = False
    view: dict = field(default_factory=dict)
    members: dict = field(default_factory=dict)
    log: Log = field(default_factory=Log)
    disk_log: Log = field(default_factory=Log)
    disk_state: dict = field(default_factory=dict)
    writes: dict = field(default_factory=dict)  # by their numbers

    def start(self, record):
        disk = record["disk"]
        self.is_up, self.view, self.members = True, record["view"], record["members"]
        self.log = Log()
        if disk["snapshot"] and disk["snapshot"]["index"] < disk["first_index"]:
            self.log.take_snapshot(disk["snapshot"])
        self.log.append(disk["first_index"], disk["entries"])
        self.log.take_snapshot(disk["snapshot"])
        self.disk_log = copy.deepcopy(self.log)
        self.disk_state = disk
        self.writes = {}

    def step(self, record):
        self.view = record["view"]
        self.members = record.get("members", self.members)
        for write in record["outputs"]:
            if write["kind"] == "write":
                self.writes[write["write"]] = write
                self.log.take_snapshot(write.get("snapshot"))
                if write["truncate_from"]:
                    self.log.truncate(write["truncate_from"])
                self.log.append(write["first_index"], write["entries"])

    def store(self, record):
        write = self.writes.get(record["write"])
        if write is None:
            return
        if record["hard_state"]:
            self.disk_state = write["hard_state"]
        if record["snapshot"]:
            self.disk_log.take_snapshot(write.get("snapshot"))
        if record["truncated"] and write["truncate_from"]:
            self.disk_log.truncate(write["truncate_from"])
        self.disk_log.append(write["first_index"], write["entries"][: record["entries"]])


class Trace:
    def __init__(self, lines):
        self.records = [json.loads(line) for line in lines]
        self.run = self.records[0]
        self.numbers = range(1, self.run["nodes"] + 1)
        self.steps = {record["step"]: record for record in self.of_kind("step")}
        self.views_before = {}  # by step
        views = {}
        for record in self.of_kind("life", "step"):
            if record["record"] == "step":
                self.views_before[record["step"]] = views[record["node"]]
            views[record["node"]] = record["view"]

    def of_kind(self, *kinds):
        return [record for record in self.records if record["record"] in kinds]

    def nodes_until(self, is_over):
        """Returns the nodes by number, just before the first record that `is_over`."""
        nodes = {number: Node() for number in self.numbers}
        for record in self.records[1:]:
            kind = record["record"]
            if is_over(record):
                break
            if kind == "life":
                nodes[record["node"]].start(record)
            elif kind == "step":
                nodes[record["node"]].step(record)
            elif kind == "durable":
                nodes[record["node"]].store(record)
            elif kind == "crash":
                nodes[record["node"]].is_up = False
        return nodes

    def is_election(self, step):
        view, before = step["view"], self.views_before[step["step"]]
        return view["role"] == "leader" and (
            before["role"] != "leader" or before["term"] != view["term"]
        )
