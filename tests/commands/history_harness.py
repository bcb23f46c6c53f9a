"""Helpers for the tests of `raftsim check-history`, the linearizability checker. They run
it, generate histories of client operations, and check these by brute force. Importing
this module removes RAFTSIM (the command) and SOURCE (the top of the source tree) from the
command line."""

import functools
import json
import math
import pathlib
import random
import subprocess
import sys
import tempfile

RAFTSIM, SOURCE = sys.argv[1:3]
del sys.argv[1:3]
# The folder of the project's sample histories.
OWN_HISTORIES = pathlib.Path(SOURCE, "tests", "histories")


def check(*arguments, text=None):
    """Runs `raftsim check-history` with `text` as its input, and returns the exit code
    and the standard output."""
    if isinstance(text, str):
        text = text.encode()
    done = subprocess.run([RAFTSIM, "check-history", *map(str, arguments)],
                          input=text, capture_output=True, check=False,
                          timeout=300)
    return done.returncode, done.stdout.decode()


def check_all(texts, *options):
    """Checks each text as a history file, in one run, and returns the JSON verdicts."""
    with tempfile.TemporaryDirectory() as folder:
        files = [pathlib.Path(folder, str(i)) for i in range(len(texts))]
        for file, text in zip(files, texts):
            file.write_text(text, encoding="utf-8")
        code, out = check("--json", *options, *files)
    assert code in (0, 1, 2), f"exit code {code}"
    return [json.loads(line) for line in out.splitlines()]


def without_unseen_result(operation):
    """Returns the operation without a result that its client never got."""
    result = "value" if operation["kind"] == "read" else "succeeded"
    return {name: value for name, value in operation.items()
            if name != result or "end" in operation}


def lines(operations):
    """Returns the operations in JSON Lines."""
    return "".join(json.dumps(without_unseen_result(each)) + "\n"
                   for each in operations)


# --- all orders ---------------------------------------------------------------

def effect(operation, value):
    """Applies the operation to a key that holds `value`. Returns a list with the new
    value, or an empty list if the operation's result is impossible."""
    ended = "end" in operation
    if operation["kind"] == "read":
        return [value] if not ended or operation["value"] == value else []
    if operation["kind"] == "write":
        return [operation["value"]]
    if operation["kind"] == "append":
        return [(value or "") + operation["value"]]
    fits = operation["expected"] == value
    if ended and operation["succeeded"] != fits:
        return []
    return [operation["value"] if fits else value]


def has_order(operations, value=None):
    """Returns whether the operations, all on one key that starts as `value`, are
    linearizable. An operation without an end, or an "optional" one, may be left out."""
    ends = [each.get("end", math.inf) for each in operations]
    must = {i for i, each in enumerate(operations)
            if "end" in each and not each.get("optional")}

    @functools.lru_cache(maxsize=None)
    def goes_on(left, now):
        if not left & must:
            return True
        for i in left:
            start = operations[i]["start"]
            passed = {j for j in left if ends[j] < start}
            if not passed & must and any(
                    goes_on(left - passed - {i}, after)
                    for after in effect(operations[i], now)):
                return True
        return False

    return goes_on(frozenset(range(len(operations))), value)


def is_linearizable(operations, value=None):
    """Returns whether the operations on each key are linearizable; keys start as
    `value`."""
    return all(has_order([each for each in operations if each["key"] == key], value)
               for key in {each["key"] for each in operations})


# --- histories ----------------------------------------------------------------

def add_correct_results(operations, chance, values, first=None, ending=0.9):
    """Adds the values and end times of a correct store to operations that have a kind, a
    key and a start, and returns them. `chance` is a random.Random, `values` yields the
    values to write, `first` is the initial value of each key, and `ending` is the
    probability that an operation ends."""
    for each in operations:
        each["at"] = each["start"] + chance.randrange(30)
    store = {}
    for each in sorted(operations, key=lambda each: each["at"]):
        value = store.get(each["key"], first)
        each["value"] = value if each["kind"] == "read" else next(values)
        if each["kind"] == "cas":
            each["expected"] = chance.choice([value, "a"])
            each["succeeded"] = each["expected"] == value
        at = each.pop("at")
        if chance.random() < ending:
            each["end"] = at + chance.randrange(30)
        store[each["key"]], = effect(each, value)
    return operations


def random_history(seed, kinds=None, first=None):
    """Returns eight random operations on a correct store whose keys start as `first`.
    With an odd seed, one result is then changed at random."""
    chance = random.Random(seed)
    if seed % 3:
        values = chance.choices("abc", k=8)
    else:
        values = chance.sample("abcdefgh", 8)
    if kinds is None:
        kinds = ["read", "read", "write", "cas"] + ["append"] * (seed % 4 < 2)
    time, operations = 0, []
    for client in range(8):
        time += chance.randrange(20)
        operations.append({"client": client, "key": chance.choice("xxxy"),
                           "kind": chance.choice(kinds), "start": time})
    add_correct_results(operations, chance, iter(values), first)
    results = [each for each in operations if each["kind"] in ("read", "cas")]
    if seed % 2 and results:
        wrong = chance.choice(results)
        if wrong["kind"] == "read":
            wrong["value"] = chance.choice([None, *values])
        else:
            wrong["succeeded"] = not wrong["succeeded"]
    chance.shuffle(operations)
    return operations
