"""Computes the tables of a failure again from its trace, and compares each cell.

A column or an event that it does not know is a disagreement, so nothing goes unchecked.
"""

import re
from collections import Counter
from dataclasses import dataclass

from second_opinion_screens import count_of, is_instant, require

LOSSES = ("lost", "lost on the way", "arrives while the node is down")
INPUTS = {
    "timers": ("timer",),
    "starts": ("start",),
    "writes": ("proposal", "session"),
    "reads": ("read",),
    "changes": ("change",),
    "transfers": ("transfer",),
}


@dataclass
class Span:
    """The time that tables are about. `end_us` is the first instant after it."""

    since_us: int
    until_us: int
    end_us: int

    def has(self, record):
        return self.since_us <= record["time_us"] < self.end_us


def numbers_in(text):
    """Reads "1, 2, 4 to 9" and "4..9"."""
    numbers = []
    for first, last in re.findall(r"(\d+)(?:(?: to |\.\.)(\d+))?", text):
        numbers += range(int(first), int(last or first) + 1)
    return numbers


def by_node(table, trace):
    rows = {number: row for row in table.rows for number in numbers_in(row["node"])}
    expected = list(trace.numbers)[: None if table.is_whole else len(rows)]
    require(list(rows) == expected, "nodes", list(rows))
    return rows


# --- the nodes --------------------------------------------------------------------------


def check_members(text, members):
    parts = re.split(r"; ", text.removesuffix(" (uncommitted)"))
    shown = {}
    for part in parts:
        name = re.match(r"[a-z ]*", part)[0].strip()
        name = {"": "voters", "none": "voters", "witness": "witnesses"}.get(name, name)
        shown[name.replace(" ", "_").removesuffix("s")] = numbers_in(part)
    for name in "voters", "old_voters", "learners", "witnesses":
        require(shown.get(name.removesuffix("s"), []) == members[name], text, members)


def check_conflict(cell, log, leader):
    """A snapshot can hide an entry from the trace, which then allows for either."""
    if leader is None:
        require(cell == "", "a conflict without a leader")
    elif cell:
        index = int(cell.removeprefix("from "))
        require(index <= min(log.last, leader.log.last), cell)
        require(log.differs_at(leader.log, index) is not False, cell)
        require(log.differs_at(leader.log, index - 1) is not True, cell)
    else:
        require(
            not log.differs_at(leader.log, min(log.last, leader.log.last)), "conflict"
        )


def state_of(node, has_lost_writes):
    """Returns the cells of a node that are plain values. None allows for any."""
    if node.is_up:
        view, last = node.view, node.view["last"]
        state = {key: view[key] for key in ("role", "term", "vote", "commit", "applied")}
        state["snapshot"] = view["snapshot"]["index"]
    else:
        last = {
            "index": node.disk_log.last,
            "term": node.disk_log.term_at(node.disk_log.last),
        }
        state = {
            "role": "down",
            "term": node.disk_state["term"],
            "vote": node.disk_state["vote"],
        }
    state["last entry"] = (
        f"{last['index']} of term {last['term']}" if last["index"] else "none"
    )
    if has_lost_writes and not node.is_up:  # A trace does not show what is left then.
        state.update({"term": None, "vote": None, "last entry": None})
    return state


def check_nodes(table, trace, span):
    nodes = trace.nodes_until(lambda record: record["time_us"] >= span.end_us)
    leaders = [
        node for node in nodes.values() if node.is_up and node.view["role"] == "leader"
    ]
    leader = max(leaders, key=lambda node: node.view["term"], default=None)
    has_lost_writes = any(
        e["text"].startswith("lost writes") for e in trace.of_kind("event")
    )
    for number, row in by_node(table, trace).items():
        node = nodes[number]
        state = state_of(node, has_lost_writes)
        for heading, cell in row.items():
            if heading == "members" and cell:
                check_members(cell, node.members)
                is_open = node.view["configuration"]["index"] > node.view["commit"]
                require(
                    cell.endswith("(uncommitted)") <= is_open or is_inferred(trace), row
                )
            elif heading not in ("node", "conflicts") and cell:
                require(state[heading] is None or cell == str(state[heading]), row, state)
            elif heading in ("vote", "snapshot") and node.is_up:
                require(state[heading] == 0, row, state)
        if row.get("last entry") and (node.is_up or not has_lost_writes):
            check_conflict(
                row.get("conflicts", ""),
                node.log if node.is_up else node.disk_log,
                leader,
            )
        if node.is_up and "commit" in row and "applied" not in row:
            require(state["applied"] == state["commit"], "unapplied entries", state)


def is_inferred(trace):
    return "configuration" in trace.run.get("concluded", ()) or trace.run.get(
        "members_at_commit"
    )


# --- timers and requests ----------------------------------------------------------------


def count_inputs(trace, span):
    counts = {number: Counter() for number in trace.numbers}
    reads = set()  # the tags that nodes got as reads
    for step in trace.of_kind("step"):
        cause, view = step["cause"], step["view"]
        if cause["kind"] == "read":
            reads.add(cause["tag"])
        if not span.has(step):
            continue
        own = counts[step["node"]]
        own.update(heading for heading, kinds in INPUTS.items() if cause["kind"] in kinds)
        is_new_term = view["term"] > trace.views_before[step["step"]]["term"]
        own["campaigns"] += is_new_term and view["role"] in ("candidate", "leader")
        own["refused"] += any(
            output["kind"] == "rejected" and output["tag"] == cause.get("tag")
            for output in step["outputs"]
        )
        for output in step["outputs"]:
            if output["kind"] == "ready":
                own["reads done"] += 1
            elif output["kind"] == "result" and output["outcome"] == "ok":
                own["reads done" if output["tag"] in reads else "writes done"] += 1
    return counts


def check_inputs(table, trace, span):
    counts = count_inputs(trace, span)
    known = {*INPUTS, "campaigns", "refused", "writes done", "reads done"}
    for number, row in by_node(table, trace).items():
        require(set(row) <= known | {"node"}, row)
        for heading in known - ({"campaigns"} if trace.run.get("black_box") else set()):
            require(
                count_of(row.get(heading, "")) == counts[number][heading],
                heading,
                row,
                counts[number],
            )


# --- messages ---------------------------------------------------------------------------


def kind_of(message, has_texts):
    if message["kind"] != "other":
        return message["kind"], message["granted"], message["n_entries"] > 0
    return (
        "".join(re.findall(r"[A-Za-z]+", message["text"][:40])[:4]) if has_texts else ""
    )


def describes(cell, message):
    """The screen may cut the description, and may put a log position into other words."""
    text = message["text"]
    if message["kind"] == "other":
        own, theirs = (re.sub(r"\s|\.\.\.$", "", words)[:30] for words in (cell, text))
        return theirs.startswith(own)
    brief = {
        "yes": message["granted"],
        "no": not message["granted"],
        "with entries": message["n_entries"] > 0,
        "without entries": not message["n_entries"],
    }
    name, _, contents = cell.partition(": ")
    numbers = re.findall(r"\d+(?!\d*\.\.\.)", contents)
    is_true = brief.get(contents, set(numbers) <= set(re.findall(r"\d+", text)))
    return name == message["kind"] and is_true


def check_active_link(rows, sent, lost, has_texts):
    lost_kinds = Counter(kind_of(record["message"], has_texts) for record in lost)
    kinds = {}
    for record in sent:
        kinds.setdefault(kind_of(record["message"], has_texts), []).append(record)
    for row in rows:
        text = row.get("the last one", "")
        if text == "(all other kinds)":
            rest = [record for records in kinds.values() for record in records]
            require(count_of(row["sent"]) == len(rest), row, len(rest))
            require(count_of(row.get("lost", "")) == lost_kinds.total(), row)
            require(is_instant(row["last at"], max(r["time_us"] for r in rest)), row)
            return
        fitting = [
            kind
            for kind, records in kinds.items()
            if count_of(row["sent"]) == len(records)
            and count_of(row.get("lost", "")) == lost_kinds[kind]
            and is_instant(row["last at"], records[-1]["time_us"])
            and describes(text, records[-1]["message"])
        ]
        require(
            fitting,
            row,
            {
                kind: (len(records), lost_kinds[kind], records[-1])
                for kind, records in kinds.items()
            },
        )
        del kinds[fitting[0]], lost_kinds[fitting[0]]
    return kinds


def check_silent_link(row, earlier):
    require(row["sent"] == "0", row)
    if row.get("last at"):
        require(earlier and is_instant(row["last at"], earlier[-1]["time_us"]), row)
        require(
            describes(row.get("the last one", ""), earlier[-1]["message"]),
            row,
            earlier[-1],
        )


def check_messages(table, trace, span, has_texts):
    rows = {}
    for row in table.rows:
        require(set(row) <= {"link", "sent", "lost", "last at", "the last one"}, row)
        sender, receivers = row["link"].split(" -> ")
        for receiver in numbers_in(receivers):
            rows.setdefault((int(sender), receiver), []).append(row)
    n_links = len(trace.numbers) * (len(trace.numbers) - 1)
    require(len(rows) == n_links or not table.is_whole, "a link is missing", list(rows))

    for link, own in rows.items():
        records = [
            r for r in trace.of_kind("leave", "fate") if (r["from"], r["to"]) == link
        ]
        left = [
            r for r in records if r["record"] == "leave" and r["time_us"] < span.end_us
        ]
        sent = [record for record in left if span.has(record)]
        lost = [r for r in records if r.get("fate") in LOSSES and span.has(r)]
        if sent:
            unshown = check_active_link(own, sent, lost, has_texts)
            is_cut = not table.is_whole and own[-1] is table.rows[-1]
            require(not unshown or is_cut, "kinds are missing", own, list(unshown or ()))
        else:
            require(len(own) == 1, own)
            check_silent_link(own[0], left)
