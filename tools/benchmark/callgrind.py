"""Counts instructions with valgrind's callgrind, by source file.

Callgrind counts only while a function `measured...` of measure.c (or fixture.c)
is on the stack. Such counts repeat exactly, on a busy machine as well.
"""

import collections
import concurrent.futures
import json
import os
import re
import subprocess
import tempfile

# The C library chooses its copying and comparing by the processor it finds. With
# these off it chooses the same on each, so that counts can be compared. Meson's
# tests have it fill all memory that it gives out, which is turned off as well.
TUNABLES = "glibc.cpu.hwcaps=-AVX512F,-AVX512VL,-AVX2,-ERMS,-FSRM"

SECONDS = 600

Counted = collections.namedtuple("Counted", "told instructions by_file")
Counted.__doc__ = """What the program told (its line of JSON), how many instructions it
took in all, and for each source file; what has none counts for its object."""

_NAME = re.compile(r"(fl|fi|fe|cfi|cfl|fn|cfn|ob|cob)=\((\d+)\)(?: (.*))?$")
_COST = re.compile(r"(?:[+-]?\d+|\*) (\d+)$")

# Names are written once and are numbers from then on; each of these shares its
# numbers with the others of its kind.
_KINDS = {
    "fl": "file",
    "fi": "file",
    "fe": "file",
    "cfi": "file",
    "cfl": "file",
    "fn": "function",
    "cfn": "function",
    "ob": "object",
    "cob": "object",
}


def parse(lines):
    """The instructions of each source file, of a profile as callgrind writes it.

    A line "fi=" or "fe=" says that the code from there on was inlined from another
    file. After "calls=" stands what was called, which counts for itself.
    """
    names = {}
    costs = collections.Counter()
    where = {"file": "???", "object": "???"}
    is_callee = False
    for line in lines:
        line = line.rstrip("\n")
        match = _NAME.match(line)
        if match:
            key, number, name = match.groups()
            kind = _KINDS[key]
            if name is not None:
                names[kind, number] = name
            if key in ("fl", "fi", "fe", "ob"):
                where[kind] = names[kind, number]
            continue
        if line.startswith("calls="):
            is_callee = True
            continue
        match = _COST.match(line)
        if match and is_callee:
            is_callee = False
        elif match:
            is_known = where["file"] != "???"
            costs[where["file" if is_known else "object"]] += int(match.group(1))
    return costs


def parse_functions(lines):
    """The instructions of each function together with those of its callees."""
    names = {}
    costs = collections.Counter()
    function = None
    for line in lines:
        line = line.rstrip("\n")
        match = _NAME.match(line)
        if match and _KINDS[match.group(1)] == "function":
            key, number, name = match.groups()
            names[number] = names.get(number, name)
            function = names[number] if key == "fn" else function
        elif match := _COST.match(line):
            costs[function] += int(match.group(1))
    return costs


def stripped(program, folder):
    """There are compilers whose information for debuggers valgrind cannot read."""
    bare = os.path.join(folder, os.path.basename(program))
    subprocess.run(["strip", "--strip-debug", "-o", bare, program], check=True)
    return bare


def run(command, *options, within="measured*"):
    """Runs it under callgrind; its output, and the lines of the profile."""
    with tempfile.TemporaryDirectory() as folder:
        output = os.path.join(folder, "callgrind.out")
        done = subprocess.run(
            [
                "valgrind",
                "--tool=callgrind",
                "--callgrind-out-file=" + output,
                "--toggle-collect=" + within,
                *options,
                *command,
            ],
            capture_output=True,
            text=True,
            check=False,
            timeout=SECONDS,
            env={**os.environ, "GLIBC_TUNABLES": TUNABLES, "MALLOC_PERTURB_": "0"},
        )
        if done.returncode != 0:
            raise RuntimeError("valgrind: " + done.stderr.strip()[-2000:])
        with open(output, encoding="utf-8") as file:
            return done.stdout, file.readlines()


def words_of(lines, name):
    """Of the one line that begins so, the rest."""
    (found,) = [line[len(name) :].split() for line in lines if line.startswith(name)]
    return found


def count(command):
    told, lines = run(command)
    by_file = parse(lines)
    totals = words_of(lines, "totals: ")
    if totals != [str(sum(by_file.values()))]:
        raise RuntimeError(f"callgrind counted {totals}, and its lines do not say so")
    return Counted(json.loads(told), int(totals[0]), by_file)


def count_command(command):
    """Of `raftsim run`, all of it."""
    _, lines = run(command, within="main")
    runs = subprocess.check_output([*command, "--json"], text=True).splitlines()
    told = {"steps": sum(json.loads(line).get("steps", 0) for line in runs)}
    return Counted(told, int(words_of(lines, "totals: ")[0]), parse(lines))


def count_events(command):
    """What it told, and how often callgrind saw each of its events: Ir, instructions;
    I1mr, those that a cache of 32 KiB for them did not have; ..."""
    told, lines = run(
        command,
        "--cache-sim=yes",
        "--branch-sim=yes",
        "--I1=32768,8,64",
        "--D1=32768,8,64",
        "--LL=8388608,16,64",
    )
    return json.loads(told), dict(
        zip(words_of(lines, "events: "), map(int, words_of(lines, "totals: ")))
    )


def for_all(function, commands, jobs):
    """{key: function(command)} of {key: command}, so many at a time."""
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        return dict(zip(commands, pool.map(function, commands.values())))


def count_all(commands, jobs):
    return for_all(count, commands, jobs)


# --- areas ----------------------------------------------------------------------

LIBRARY = "the C library"


def area_of(name, source):
    """The folder of a file of the tree `source`, such as sim/engine/world."""
    top = os.path.realpath(source)
    path = os.path.realpath(name)
    # The C library's own sources have relative names. The program itself may lie in
    # the tree, too: it stands for all code that has no line numbers.
    is_source = os.path.isabs(name) and name.endswith((".c", ".h"))
    if is_source and path.startswith(top + os.sep):
        return os.path.relpath(os.path.dirname(path), top)
    return LIBRARY


def by_area(by_file, source):
    """The instructions of each area."""
    costs = collections.Counter()
    for name, cost in by_file.items():
        costs[area_of(name, source)] += cost
    if 2 * costs[LIBRARY] > sum(costs.values()):
        raise RuntimeError(
            f"most instructions are in no source file of {source}; the program lacks "
            "debug information, or valgrind cannot read it"
        )
    return costs
