#!/usr/bin/env python3
"""Gives a program that speaks raftsim's protocol harmless habits. README.md lists them.

usage: wrapper.py HABIT,... COMMAND...
"""

import json
import random
import subprocess
import sys
from typing import Any

Json = dict[str, Any]

OCCASIONS = 4  # A node follows a habit at one of so many occasions.
BATCH_US = 2000  # What a node keeps back is shown at most so long after its last input.

# What a node with each habit has to declare.
ASSUMES = {
    "extra": [],
    "repeat": [],
    "join": [],
    "hold": ["late_messages"],
    "late": ["late_messages"],
    "batch": ["late_messages", "ticks"],
    "two_writes": ["late_messages", "ticks"],
    "failed_write": ["late_messages"],
}
LISTS = ("send", "apply", "ready", "refused", "store")
STATE = ("role", "leads", "term", "vote", "commit")
URGENT = ("accepted", "rejected", "snapshot")  # These belong to their own step.


class Program:
    """The wrapped program."""

    def __init__(self, command: list[str]) -> None:
        pipe = subprocess.PIPE
        self.process = subprocess.Popen(command, stdin=pipe, stdout=pipe, text=True)

    def ask(self, event: Json) -> Json:
        assert self.process.stdin and self.process.stdout
        print(json.dumps(event), file=self.process.stdin, flush=True)
        answer: Json = json.loads(self.process.stdout.readline())
        return answer


class Node:
    """One life of a node, as raftsim sees it."""

    def __init__(self, program: Program, habits: list[str], start: Json) -> None:
        self.program, self.habits = program, habits
        self.random = random.Random(f"habits {start['seed']}")
        self.waiting: Json | None = None  # a message for the next step
        self.made: Json = {}  # the program's answers that are not shown yet, as one
        self.state: Json = {}  # its role, term, vote and commit index
        self.shown: Json = {}  # the same, as they were last shown
        self.lagging: Json = {}  # what is applied and read in the next step
        self.held: list[Json] = []  # messages that wait for a sync
        self.earlier: dict[str, Json] = {}  # the latest message of each kind
        self.deadline_us: float | None = None
        self.sync = self.synced = 0
        self.last = start.get("snapshot", {}).get("index", 0) + len(start["log"])

    def follows(self, habit: str) -> bool:
        return habit in self.habits and self.random.randrange(OCCASIONS) == 0

    # --- the program's steps

    def pass_input(self, event: Json) -> None:
        if self.waiting:
            self.pass_message({**self.waiting, "now_us": event["now_us"]})
        self.waiting = None
        if event["input"] == "synced":
            self.synced = event["sync"]
        if event["input"] == "timer":
            if self.deadline_us is None or event["now_us"] < int(self.deadline_us):
                return  # It only ends a batch.
            self.deadline_us = None
        if event["input"] != "message":
            self.take(self.program.ask(event))
        elif self.follows("late"):
            self.waiting = event
        else:
            self.pass_message(event)

    def pass_message(self, event: Json) -> None:
        for part in event["message"].get("parts", [event["message"]]):
            self.take(self.program.ask({**event, "message": part}))

    def take(self, answer: Json) -> None:
        self.deadline_us = answer.pop("deadline_us", self.deadline_us)
        self.state = {key: answer.pop(key) for key in STATE if key in answer}
        self.take_log(answer)
        for key, value in answer.items():
            self.made[key] = self.made.get(key, []) + value if key in LISTS else value

    def take_log(self, answer: Json) -> None:
        """Joins the answer's change of the log with one that is not shown yet."""
        self.last = max(self.last, answer.get("snapshot", {}).get("index", 0))
        if "append" not in answer and "truncate" not in answer:
            return
        index, entries = answer.pop("truncate", self.last + 1), answer.pop("append", [])
        self.last = index - 1 + len(entries)
        first = self.made.get("truncate", index)
        kept = self.made.get("append", [])[: max(index - first, 0)]
        self.made.update(truncate=index - len(kept), append=kept + entries)

    # --- messages

    def send_again(self) -> list[Json]:
        """Repeats an earlier message, as the network might. An order to campaign is left
        out, because it is right only while its target has the whole log."""
        kinds = sorted(self.earlier.keys() - {"timeout_now"})
        kind = self.random.choice(kinds + [""] * OCCASIONS)
        habit = "repeat" if kind.endswith("response") else "extra"
        return [self.earlier[kind]] if kind and self.follows(habit) else []

    def wrap(self, messages: list[Json]) -> list[Json]:
        sent = self.send_again()
        while messages:
            message = messages.pop(0)
            to = message["to"]
            if self.follows("extra"):
                sent.append({"to": to, "kind": "other", "parts": []})
            if self.follows("join"):
                parts = [message] + [m for m in messages if m["to"] == to]
                messages = [m for m in messages if m["to"] != to]
                sent.append({"to": to, "kind": "other", "parts": parts})
                continue
            sent.append(message)
            if message["kind"].endswith("response") and self.follows("repeat"):
                sent.append(message)
            if message.get("term") == self.state["term"]:
                self.earlier[message["kind"]] = message
        return sent

    # --- what is shown

    def show_term_alone(self) -> Json:
        """Shows and stores the new term, but not yet what came with it."""
        term, store = self.state["term"], self.made.get("store", [])
        both = [term, self.state["vote"]]
        answer = {**self.shown, "term": term, "vote": 0}
        answer.update({"role": "follower"} if "role" in answer else {})
        answer.update({"leads": False} if "leads" in answer else {})
        if store and isinstance(store[0], dict) and store[0].get("set") == both:
            answer["store"] = [{**store[0], "set": [term, 0]}]
        self.earlier = {}
        return answer

    def show_outputs(self, may_wait: bool) -> Json:
        answer, self.made = {**self.made, **self.state}, {}
        if any(self.state.get(key) != self.shown.get(key) for key in STATE[:3]):
            self.earlier = {}
        now = {key: answer.pop(key, []) for key in ("apply", "ready")}
        before, self.lagging = self.lagging, {}
        # An entry about members may rely on the commit before it.
        changes = any("members" in entry for entry in answer.get("append", []))
        if may_wait and not changes and self.follows("late"):
            now, self.lagging = {}, now
            answer.update({"commit": self.commit} if "commit" in answer else {})
        self.commit = self.state.get("commit")
        for key in ("apply", "ready"):
            answer[key] = before.get(key, []) + now.get(key, [])

        if may_wait and "sync" in answer and self.follows("failed_write"):
            self.made = {key: answer.pop(key) for key in ("store", "sync")}
        self.sync = answer.get("sync", self.sync)

        self.held += answer.pop("send", [])
        if "hold" not in self.habits or self.synced == self.sync or self.follows("hold"):
            answer["send"], self.held = self.wrap(self.held), []
        return answer

    def step(self, event: Json) -> Json:
        self.pass_input(event)
        is_urgent = any(key in self.made for key in URGENT)
        may_wait = event["input"] != "start" and not is_urgent
        soon_us = event["now_us"] + self.random.randrange(BATCH_US)
        soon_us = min(soon_us, self.deadline_us or soon_us)
        has_new_term = self.state["term"] > self.shown.get("term", 0)

        if may_wait and event["input"] != "timer" and self.follows("batch"):
            answer = {**self.shown, "deadline_us": soon_us}
        elif may_wait and has_new_term and "two_writes" in self.habits:
            answer = {**self.show_term_alone(), "deadline_us": soon_us}
        else:
            answer = {**self.show_outputs(may_wait), "deadline_us": self.deadline_us}
        self.shown = {key: answer[key] for key in STATE if key in answer}
        return {key: value for key, value in answer.items() if value != []}


def declare(declaration: Json, habits: list[str]) -> Json:
    added = {word for habit in habits for word in ASSUMES[habit]}
    assumes = sorted(added.union(declaration.get("assumes", [])))
    return {**declaration, "assumes": assumes}


def main(habits: list[str], command: list[str]) -> None:
    program = Program(command)
    for line in sys.stdin:
        event = json.loads(line)
        if event["input"] == "start" and "life" not in event:
            answer = {"declare": declare(program.ask(event)["declare"], habits)}
        elif event["input"] == "stop":
            answer = program.ask(event)
        else:
            if event["input"] == "start":
                node = Node(program, habits, event)
            answer = node.step(event)
        print(json.dumps(answer), flush=True)


main([habit for habit in sys.argv[1].split(",") if habit != "none"], sys.argv[2:])
