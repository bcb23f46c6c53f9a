#!/usr/bin/env python3
"""usage: watch_steps.py PROGRAM STEP...

Starts PROGRAM, a node that speaks raftsim's JSON protocol, and sends it these steps. In
a step that begins with "+", the node reports ("watches") the statements that it runs,
and those are printed. A step is a command, "message" for the last one that the node has
sent, or "synced". Fails if a second run without watching gives other answers."""

import json
import subprocess
import sys
from pathlib import Path

# With this seed, the Go kit delays no goroutine.
START = {"input": "start", "node": 1, "nodes": 3, "life": 1, "seed": 3,
         "election_timeout_min_us": 150000}


def run_steps(program, steps):
    """Starts the program, and returns its answer to each step."""
    with subprocess.Popen([program], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL, text=True) as process:
        def ask(line):
            print(json.dumps(line, separators=(",", ":")), file=process.stdin, flush=True)
            return json.loads(process.stdout.readline())

        ask(START)
        answers, sent = [], None
        for step in steps:
            word = step.lstrip("+")
            keys = {"message": {"from": 2, "message": sent}, "synced": {"sync": 1}}
            watch = {"watch": True} if word != step else {}
            answers.append(ask({"input": word if word in keys else "command", **watch,
                                "now_us": len(answers),
                                **keys.get(word, {"command": word})}))
            sent = answers[-1].get("send", [sent])[-1]
        return answers


def print_event(item):
    place = item["stack"][0]
    line = Path(place["file"]).read_text().splitlines()[place["line"] - 1].strip()
    words = [item["what"], item["value"], item.get("text"),
             f"message {item['message']}" if "message" in item else None]
    functions = [frame["function"] for frame in item["stack"]
                 if frame["function"] != "Raft.Do"]
    print(*(word for word in words if word is not None), "|", line, "|", *functions)


def main():
    program, *steps = sys.argv[1:]
    answers = run_steps(program, steps)
    for step, answer in zip(steps, answers):
        if step.startswith("+") and "watched" not in answer:
            print("no report")
        for item in answer.pop("watched", []):
            print_event(item)
    if answers != run_steps(program, [step.lstrip("+") for step in steps]):
        sys.exit("watching has changed the answers")


if __name__ == "__main__":
    main()
