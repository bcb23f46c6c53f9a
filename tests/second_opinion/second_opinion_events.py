"""Checks the rows that each state one event: those of a stall, a read and a timeline."""

import re

from second_opinion_screens import is_instant, require
from second_opinion_tables import check_members, numbers_in

ENTRIES = r"entr(?:y|ies) (\d+)(?: to (\d+))?"


# --- how a stall began ------------------------------------------------------------------


def check_log_change(verb, first, last, trace, step):
    """`first` and `last` are the indexes that the step deletes or appends."""

    def log_before(number):
        nodes = trace.nodes_until(lambda r: r["record"] == "step" and r["step"] >= number)
        return nodes[step["node"]].log

    before = log_before(step["step"])
    after = trace.nodes_until(lambda r: r["step"] > step["step"] or r["record"] == "end")
    after = after[step["node"]].log
    changed, other = (before, after) if verb == "deletes" else (after, before)
    require(changed.last == last, verb, last, changed.last)
    require(
        first > other.last or changed.differs_at(other, first) is not False, verb, first
    )
    if (
        after.last != step["view"]["snapshot"]["index"]
    ):  # That would hide where they part.
        require(
            first - 1 <= other.last and not changed.differs_at(other, first - 1),
            verb,
            first,
        )


def check_step_event(words, trace, step):
    view, before = step["view"], trace.views_before[step["step"]]
    outputs = {output["kind"]: output for output in step["outputs"]}
    if found := re.fullmatch(r"becomes leader of term (\d+)", words):
        require(trace.is_election(step) and view["term"] == int(found[1]), words)
    elif found := re.fullmatch(r"steps down as leader of term (\d+)", words):
        require(before["role"] == "leader" != view["role"], words)
        require(before["term"] == int(found[1]), words)
    elif found := re.fullmatch(r"commits up to entry (\d+)", words):
        require(before["commit"] < view["commit"] == int(found[1]), words)
    elif found := re.fullmatch(r"(restores|stores) a snapshot up to entry (\d+)", words):
        require(
            before["snapshot"]["index"] != view["snapshot"]["index"] == int(found[2]),
            words,
        )
        require(("restore" in outputs) == (found[1] == "restores"), words)
    elif found := re.fullmatch(rf"(deletes|appends) {ENTRIES}", words):
        check_log_change(found[1], int(found[2]), int(found[3] or found[2]), trace, step)
    elif found := re.fullmatch(
        r"appends a change of the members as entry (\d+)(?:: (.*))?", words
    ):
        entries = {
            index: entry
            for write in step["outputs"]
            if write["kind"] == "write"
            for index, entry in enumerate(write["entries"], write["first_index"])
        }
        require(entries.get(int(found[1]), {}).get("kind") == "configuration", words)
        if found[2]:
            check_members(found[2], entries[int(found[1])]["members"])
    else:
        require(
            words.startswith("warns: ") and "warning" in outputs, "unknown event:", words
        )


def check_restart(found, time, trace):
    lives = [
        life
        for life in trace.of_kind("life")
        if life["node"] == int(found[1]) and is_instant(time, life["time_us"])
    ]
    require(lives, found[0], time)
    if found[2]:
        require(
            int(found[3] or 0) in [life["view"]["last"]["index"] for life in lives],
            found[0],
        )


def check_fault(words, time, trace):
    """The trace has other words for an event, but the same time and nodes."""
    texts = [e["text"] for e in trace.of_kind("event") if is_instant(time, e["time_us"])]
    require(texts, "no event at", time, words)
    # A partition also names the nodes whose links it leaves alone.
    if not words.startswith("the network splits"):
        named = {
            number
            for nodes in re.findall(r"nodes? ((?:\d+(?:, | to (?=\d))?)+)", words)
            for number in numbers_in(nodes)
        }
        require(
            named <= set(numbers_in(" ".join(texts))) or "..." in " ".join(texts),
            words,
            texts,
        )


def check_events(table, trace, span):
    restart = re.compile(
        r"node (\d+) restarts(, with (?:its log up to entry (\d+)|an empty log))?"
    )
    for row in table.rows:
        require(set(row) <= {"time", "step", "event"}, row)
        if row.get("step"):
            step = trace.steps.get(int(row["step"]))
            require(step and is_instant(row["time"], step["time_us"]), row)
            require(step["time_us"] < span.end_us, row)
            subject = f"node {step['node']} "
            require(row["event"].startswith(subject), row, step["node"])
            check_step_event(row["event"].removeprefix(subject), trace, step)
        elif found := restart.fullmatch(row["event"]):
            check_restart(found, row["time"], trace)
        else:
            check_fault(row["event"], row["time"], trace)


# --- a wrong read -----------------------------------------------------------------------


def check_operations(table, trace):
    """Also checks that values have the same number exactly if they are the same."""
    answers = {answer["operation"]: answer for answer in trace.of_kind("answer")}
    verbs = {
        "read": "read",
        "write": "write",
        "delete": "write",
        "append": "append",
        "change": "compare_and_set",
    }
    pairs = set()
    for row in table.rows:
        require(set(row) <= {"began", "ended", "client", "node", "operation"}, row)
        kind = verbs[row["operation"].split()[0]]
        calls = [
            call
            for call in trace.of_kind("call")
            if str(call["client"]) == row["client"]
            and call["kind"] == kind
            and is_instant(row["began"], call["time_us"])
            and call["key"] == table.title["key"].encode().hex()
        ]
        require(calls, row)
        answer = answers.get(calls[-1]["operation"])
        if row["ended"] == "never":
            require(answer is None, row)
        else:
            require(answer and is_instant(row["ended"], answer["time_us"]), row)
            require(str(answer["node"]) == row["node"], row)
        if kind in ("read", "write") and (number := re.search(r"v\d+", row["operation"])):
            pairs.add((number[0], (answer if kind == "read" else calls[-1])["value"]))
    require(len(pairs) == len(dict(pairs)) == len({value for _, value in pairs}), pairs)


def client_of(tag):
    return int(tag) >> 32


def check_read_input(words, step, client, trace):
    cause = step["cause"]
    if re.fullmatch(r"the (lease )?read arrives", words):
        require(cause["kind"] in ("read", "proposal", "session"), words)
        require(client_of(cause["tag"]) == client, words)
    elif found := re.fullmatch(r"(\w+) from node (\d+), sent at (.*)", words):
        require(cause["kind"] == "message" and cause["from"] == int(found[2]), words)
        require(cause["message"]["kind"] == found[1].replace("message", "other"), words)
        require(
            any(
                (left["from"], left["to"]) == (cause["from"], step["node"])
                and is_instant(found[3], left["time_us"])
                for left in trace.of_kind("leave")
            ),
            words,
        )
    else:
        require(words == cause["kind"], words, cause)


def check_read(table, trace):
    client = int(table.title["client"])
    require("arrives" in table.rows[0]["input"], table.rows[0])
    for row in table.rows:
        step = trace.steps.get(int(row["step"]))
        require(step and step["node"] == int(table.title["node"]), row)
        require(is_instant(row["time"], step["time_us"]), row)
        for heading in set(row) - {"time", "step", "input"}:
            require(row[heading] == str(step["view"][heading]), row, step["view"])
        words, answers, _ = row["input"].partition("; it answers the read")
        check_read_input(words, step, client, trace)
        is_answer = any(
            o["kind"] in ("ready", "result")
            and client_of(o["tag"]) == client
            and o.get("outcome", "ok") == "ok"
            for o in step["outputs"]
        )
        applies = any(output["kind"] == "apply" for output in step["outputs"])
        require(bool(answers) == is_answer or (answers and applies), row)


# --- the timeline of `run` --------------------------------------------------------------


def check_elections(screen, trace, end_us):
    """The timeline has each election of the run, and no other."""
    shown = re.findall(
        r"^ +([\d.]+ s)  node (\d+) becomes leader of term (\d+)$", screen, re.M
    )
    made = [
        s
        for s in trace.of_kind("step")
        if trace.is_election(s) and s["time_us"] <= end_us
    ]
    require(len(shown) == len(made), len(made), "elections, but", shown)
    for (time, node, term), step in zip(shown, made):
        require(is_instant(time, step["time_us"]), time, step["time_us"])
        require(
            (int(node), int(term)) == (step["node"], step["view"]["term"]), node, term
        )
