"""Benchmarks `raftsim check-history`, the linearizability check, on generated files."""

from __future__ import annotations

import dataclasses
import os
import random
from typing import Iterator

from . import runs
from .section import Job, Section
from .table import number, size, spread, table, whole

CLIENTS = 10  # concurrent clients in a generated history

# Each has a title, a number of keys, and a number of values (0: each value is new).
WORKLOADS = [
    ("1,000 keys, each value written once", 1000, 0),
    ("1 key, each value written once", 1, 0),
    ("1 key, 5 values", 1, 5),
]

STALE_TITLE = "1 key, a stale read at the end"  # the row of stale_history()


@dataclasses.dataclass
class Operation:
    """A client's operation. `reported` is its result, or None before it takes effect."""

    kind: str  # "read", "write" or "cas" (compare-and-set)
    key: int
    new: int  # the value that a write or a cas stores
    argument: str  # the :value of its invocation, in EDN
    reported: tuple[str, str] | None = None  # "ok" or "fail", and the EDN :value


def events(amount: int, keys: int, values: int) -> Iterator[str]:
    """Yields the EDN lines of a linearizable history of `amount` operations: a third each
    of reads, writes and compare-and-sets. `keys` and `values` are as in WORKLOADS."""
    chance = random.Random(1)
    stored: dict[int, int] = {}
    pending: dict[int, Operation] = {}
    begun = 0
    while begun < amount or pending:
        client = chance.randrange(CLIENTS)
        operation = pending.get(client)
        if operation is None:
            if begun == amount:
                continue
            begun += 1
            key = chance.randrange(keys)
            kind = chance.choice(["read", "write", "cas"])
            new = 1 + chance.randrange(values) if values else begun
            change = f"[{stored.get(key, 'nil')} {new}]"
            argument = {"read": "nil", "write": str(new), "cas": change}[kind]
            pending[client] = Operation(kind, key, new, argument)
            yield event(client, "invoke", kind, key, argument)
        elif operation.reported is None:
            operation.reported = take_effect(stored, operation)
        else:
            del pending[client]
            end, value = operation.reported
            yield event(client, end, operation.kind, operation.key, value)


def stale_history(amount: int) -> Iterator[str]:
    """Yields `amount` operations on one key as JSON Lines: writes and reads by turns,
    three at once. The last read gives an old value."""
    for i in range(amount):
        kind = "read" if i % 2 else "write"
        value = i - i % 2 - (20 if i == amount - 1 else 0)
        yield (
            f'{{"client":{i % 5},"kind":"{kind}","key":"x","value":{value},'
            f'"start":{i},"end":{i + 3}}}\n'
        )


def take_effect(stored: dict[int, int], operation: Operation) -> tuple[str, str]:
    """Applies the operation to `stored`. Returns "ok" or "fail", and its :value."""
    before = stored.get(operation.key, "nil")
    if operation.kind == "read":
        return "ok", str(before)
    if operation.kind == "cas" and operation.argument != f"[{before} {operation.new}]":
        return "fail", operation.argument
    stored[operation.key] = operation.new
    return "ok", operation.argument


def event(client: int, kind: str, function: str, key: int, value: str) -> str:
    """Returns an EDN line. `kind` is invoke, ok or fail; `function` is the operation."""
    return (
        f"{{:process {client}, :type :{kind}, :f :{function}, :key {key}, "
        f":value {value}}}\n"
    )


def check_case(job: Job, name: str, path: str) -> runs.Case:
    """Returns the command to time: it checks the file, and accepts either verdict."""
    script = '"$@" >/dev/null; test $? -le 1'
    raftsim = job.bench.program("raftsim")
    command = ["sh", "-c", script, "sh", raftsim, "check-history", path]
    return runs.Case(name, command, None, True)


def histories(job: Job) -> Section:
    """Writes the histories, times their checks, and returns the report's section."""
    amount, stale_amount = job.amount(300000), job.amount(1000000)
    files = [
        (name, f"history-{i}.edn", amount, events(amount, keys, values))
        for i, (name, keys, values) in enumerate(WORKLOADS)
    ]
    files += [(STALE_TITLE, "stale.jsonl", stale_amount, stale_history(stale_amount))]
    cases = []
    for name, file_name, _, lines in files:
        path = os.path.join(job.bench.folder, file_name)
        with open(path, "w", encoding="utf-8") as file:
            file.writelines(lines)
        cases.append(check_case(job, name, path))
    reported = job.run("histories", cases)[0]
    rows = []
    for name, file_name, operations, _ in files:
        ns = runs.figure(run["processor_ns"] / operations for run in reported[name])
        in_bytes = os.path.getsize(os.path.join(job.bench.folder, file_name)) / operations
        rows.append(
            [name, whole(operations), spread(ns), number(1e9 / ns.middle), size(in_bytes)]
        )
    heads = ["", "operations", "ns per operation", "operations/s", "size of each"]
    text = (
        "`raftsim check-history` on whole files, including reading them; medians. The "
        "first three histories are linearizable, and come from ten concurrent clients: "
        "a third each of reads, writes and compare-and-sets. In the last one, each value "
        "is written once, and the time includes finding the operations that contradict "
        "each other.\n\n"
    )
    return Section("Recorded histories", text + table(heads, rows))
