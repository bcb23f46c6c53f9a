#!/usr/bin/env python3
"""Runs the probes natively and under a kit, and compares the results.

It fails for a difference that differences.py does not list, for a listed one that has
gone, and for a probe that does not work on Linux.
"""

import argparse
import contextlib
import errno
import json
import os
import re
import select
import shlex
import shutil
import subprocess
import sys
import tempfile
import threading
from pathlib import Path

import table
from differences import DIFFERENCES, REFUSED

HERE = Path(__file__).resolve().parent
TIMEOUT_S = 1500
EVENTS = "POLLIN", "POLLOUT", "POLLRDHUP", "POLLHUP", "POLLERR", "POLLNVAL"
EXIT_REFUSED = 2
# A probe's result on a machine that cannot serve as the reference, such as one whose
# file system treats O_DIRECT as a hint.
UNFIT = "'unfit'"


def output(*command, **options):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True,
                          timeout=TIMEOUT_S, **options).stdout


def all_probes(own_names):
    return table.read() + [table.Probe(name, [f'own "{name}"']) for name in own_names]


def write_table(path, probes):
    path.write_text("".join(probe.line() + "\n" for probe in probes))


def prepare_python(raftsim, folder):
    """Returns the probes, and the commands that run them natively and as a node."""
    interpreter = [sys.executable, HERE / "python/interpreter.py"]
    probes = all_probes(output(*interpreter, "list").split())
    path = folder / "steps.txt"
    write_table(path, probes)
    return probes, interpreter, [path], [sys.executable, HERE / "python/node.py", path]


def prepare_go(raftsim, folder):
    """Like prepare_python. The steps are built in, because a node has no real files."""
    shutil.copytree(HERE / "go", folder, dirs_exist_ok=True)
    source = (folder / "language.go").read_text()
    probes = all_probes(line.split('"')[1] for line in source.splitlines()
                        if line.startswith('\t"') and '": func' in line)
    write_table(folder / "steps.txt", probes)
    output("go", "build", "-o", "native", cwd=folder,
           env={**os.environ, "CGO_ENABLED": "0", "GOFLAGS": "", "GOTOOLCHAIN": "local"})
    output(raftsim, "build-go", folder, "-o", folder / "node")
    return probes, [folder / "native"], [], [folder / "node"]


def prepare_native(raftsim, folder):
    """Like prepare_python, but runs CPython as a native server."""
    interpreter = [os.path.realpath(sys.executable), "-B", HERE / "python/native.py"]
    probes = all_probes(output(*interpreter, "list").split())
    path = folder / "steps.txt"
    write_table(path, probes)
    return probes, interpreter, [path], [*interpreter, "{nodes}", path]


def native_settings(command, folder):
    """Writes a server's settings, in their own folder, and returns the path."""
    path = folder / "settings/probes.json"
    path.parent.mkdir(exist_ok=True)
    path.write_text(json.dumps({
        "command": command,
        "election_timeout_ms": [150, 300],
        "addresses": ["127.0.0.{node}:{9000+node}"],
        "nodes": [1, 9],
        "client": {"protocol": "redis", "port": "1"},
    }))
    return path


PREPARE = {"python": prepare_python, "go": prepare_go, "native": prepare_native}


def count_peers(probes):
    return 1 + sum(table.KILL in probe.steps for probe in probes)


def results_in(text):
    rows = (line.partition("PROBE\t")[2].split("\t") for line in text.splitlines())
    return {name: results for name, *results in rows if name}


def run_natively(program, arguments, n_peers, folder):
    def report_death(peer):
        if peer.wait() < 0:
            with contextlib.suppress(BrokenPipeError):
                os.write(deaths, b"\n")

    with contextlib.ExitStack() as stack:
        scratch = stack.enter_context(tempfile.TemporaryDirectory(dir=folder))
        obituaries, deaths = os.pipe()
        peers = []
        for _ in range(n_peers):
            peer = subprocess.Popen([*program, "serve"], stdout=subprocess.PIPE)
            peers.append(peer)
            stack.callback(peer.kill)
            threading.Thread(target=report_death, args=[peer], daemon=True).start()
        ports = [peer.stdout.readline().strip() for peer in peers]
        done = subprocess.run([*program, *map(str, arguments), *ports], stdin=obituaries,
                              stderr=subprocess.PIPE, text=True, cwd=scratch,
                              timeout=TIMEOUT_S)
    if done.returncode != 0:
        sys.exit(f"Linux's run ended with {done.returncode}:\n{done.stderr[-3000:]}")
    return results_in(done.stderr)


def scenario(n_peers):
    """Returns a scenario that crashes a peer every 10 hours, for the step `kill`."""
    return {
        "description": "Probes run, and one peer after the other is killed.",
        "nodes": 1 + n_peers,
        "duration": f"{10 * n_peers}h",
        "workload": {"clients": 0},
        "faults": [{"at": f"{10 * n}h", "crash": 1 + n} for n in range(1, n_peers)],
        "expect": {"progress_within": "never"},
    }


def run_under_kit(raftsim, kit, node, probes, first, end, folder):
    """Returns the results by probe. After a refusal or a crash, a new run goes on."""
    results = {}
    while first < end:
        with tempfile.TemporaryDirectory(dir=folder) as scratch:
            path = folder / "scenario.json"
            path.write_text(json.dumps(scenario(count_peers(probes[first:end]))))
            command = shlex.join(map(str, [*node, first, end]))
            if kit == "native":
                command = native_settings(command, folder)
            done = subprocess.run(
                [raftsim, "run", path, "--node", command],
                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, cwd=scratch,
                env={**os.environ, "RAFTSIM_PRINTS": "1", "XDG_STATE_HOME": str(folder)},
                timeout=TIMEOUT_S)
            if os.listdir(scratch):
                sys.exit(f"the kit has made real files: {os.listdir(scratch)}")
        results |= results_in(done.stdout)
        while first < end and probes[first].name in results:
            first += 1
        words = re.sub(r".*PROBE\t.*\n", "", done.stdout)
        if first < end:
            ending = REFUSED if done.returncode == EXIT_REFUSED else "unfinished"
            results[probes[first].name] = ending, words[:400] + words[400:][-400:]
            first += 1
        elif done.returncode != 0:
            sys.exit(f"raftsim ended with {done.returncode}:\n{words}")
    return results


def in_words(step, result):
    if result.startswith("!") and result[1:].isdigit():
        return errno.errorcode[int(result[1:])]
    if result.startswith("="):
        return repr(bytes.fromhex(result[1:]))[1:]
    if step.removeprefix(table.PEER).startswith("events "):
        names = [name for name in EVENTS if int(result) & getattr(select, name)]
        return "|".join(names) or "0"
    return result


def compare(probe, native, simulated):
    """Returns the results that differ, as differences.py has them, and an account."""
    if isinstance(simulated, tuple):
        return simulated
    rows = enumerate(zip(probe.steps, native, simulated, strict=True), 1)
    steps = [(n, step, in_words(step, wanted), in_words(step, got))
             for n, (step, wanted, got) in rows if wanted != got]
    return (", ".join(got for *_, got in steps),
            "\n".join(f"    step {n}, {step}: {wanted} on Linux, but {got}"
                      for n, step, wanted, got in steps))


def listed_for(kit):
    return {name: result for difference in DIFFERENCES if kit in difference.kits
            for name, result in difference.probes.items()}


def problems(kit, probes, native, simulated):
    listed = listed_for(kit)
    for probe in probes:
        wanted = listed.get(probe.name, listed.get(probe.name.removesuffix("/peer"), ""))
        got, account = compare(probe, native[probe.name], simulated[probe.name])
        if UNFIT in native[probe.name]:
            print(f"left out: the probe {probe.name}: this machine cannot judge it")
        elif {"timeout", "unlimited", "('Empty', None)"} & set(native[probe.name]):
            yield f"{probe.name} does not end on Linux: {native[probe.name]}"
        elif got != wanted and not got:
            yield f"{probe.name} no longer differs; remove it from differences.py"
        elif got != wanted:
            yield f"{probe.name} differs: {got!r}, and {wanted!r} is listed\n{account}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=lambda path: Path(path).resolve())
    parser.add_argument("kit", choices=PREPARE)
    parser.add_argument("--only", default="", metavar="WORD",
                        help="run from the first to the last probe with this in its name")
    parser.add_argument("--native", action="store_true", help="print Linux's results")
    options = parser.parse_args()
    if options.kit == "go" and shutil.which("go") is None:
        print("left out: the probes of the Go kit: Go is missing")
        print("Synthesis: Tested: 0 | Passing: 0")
        return 0
    caches = output(HERE.parent / "support/caches.sh", options.build)
    os.environ.update(line.split("=", 1) for line in caches.splitlines())
    # The native kit in that folder traps undefined behaviour.
    os.environ["RAFTSIM_NODES"] = str(options.build / "tests/nodes")
    raftsim = options.build / "tools/raftsim"
    folder = options.build / "tests/probes" / options.kit
    folder.mkdir(parents=True, exist_ok=True)
    probes, program, arguments, node = PREPARE[options.kit](raftsim, folder)

    places = [place for place, probe in enumerate(probes) if options.only in probe.name]
    first, end = places[0], places[-1] + 1
    chosen = probes[first:end]
    native = run_natively(program, [*arguments, first, end], count_peers(chosen), folder)
    if options.native:
        for probe in chosen:
            print(probe.name, *map(in_words, probe.steps, native[probe.name]), sep="; ")
        return 0
    simulated = run_under_kit(raftsim, options.kit, node, probes, first, end, folder)
    found = list(problems(options.kit, chosen, native, simulated))
    n_passing = len(chosen) - len(found)
    names = {probe.name for probe in probes}
    found += [f"differences.py names {name}, which is not a probe"
              for name in listed_for(options.kit).keys() - names]
    print(*found, f"Synthesis: Tested: {len(chosen)} | Passing: {n_passing}", sep="\n")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
