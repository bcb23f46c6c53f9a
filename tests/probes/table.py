"""Reads table.txt's probes (sequences of system calls), and encodes their steps."""

import fcntl
import os
import re
import select
import socket
from pathlib import Path
from typing import NamedTuple

TABLE = Path(__file__).with_name("table.txt")
CONSTANTS = {**vars(os), **vars(socket), **vars(select), **vars(fcntl)}
TEXT = re.compile(r'"(.*)"(?:\*(\d+))?')
PEER = "peer "
KILL = "peer kill"


class Probe(NamedTuple):
    name: str
    steps: list[str]  # as the table has them

    def line(self) -> str:
        steps = (translate(step, self.name) for step in self.steps)
        return "\t".join([self.name, *steps])


def argument(word: str, folder: str) -> str:
    if match := TEXT.fullmatch(word):
        return f"{match[2] or 1}:{re.sub('^[.]/', folder + '/', match[1])}"
    if word.isupper():
        return str(sum(CONSTANTS[name] for name in word.split("|")))
    return "$" + word if word.isidentifier() else str(int(word))


def translate(step: str, folder: str) -> str:
    variables, _, call = step.removeprefix(PEER).rpartition(" = ")
    operation, *words = call.split()
    return " ".join(["peer" if step.startswith(PEER) else "self",
                     variables.replace(" ", ",") or "-", operation,
                     *(argument(word, folder) for word in words)])


def variants(name: str, steps: list[str]) -> list[Probe]:
    """Returns the probe, with the steps that make its folder and close what it opened."""
    alone = [step.removeprefix(PEER) for step in steps]
    if any('"./' in step for step in steps):
        return [Probe(name, ['mkdir "./"', *steps, "finish"])]
    if alone == steps or KILL in steps:
        return [Probe(name, [*steps, "finish"])]
    return [Probe(name, [*alone, "finish"]),
            Probe(name + "/peer", [*steps, "finish", "peer finish"])]


def read() -> list[Probe]:
    setups: dict[str, list[str]] = {}
    probes: dict[str, list[str]] = {}
    steps: list[str] = []
    for line in TABLE.read_text("utf-8").splitlines():
        if line.startswith(" "):
            for step in map(str.strip, line.split(";")):
                steps += setups.get(step, [step])
        elif line and not line.startswith("#"):
            kind, name = line.split()
            known = {"setup": setups, "probe": probes}[kind]
            assert name not in known, f"{name} is in the table twice"
            steps = known[name] = []
    return [probe for name, steps in probes.items() for probe in variants(name, steps)]
