"""What a build offers to scripts: options, keys, fields of JSON, checks, and scenarios.

Each function in KINDS returns a set of facts, which are pairs of a group and an item.
record.py stores those of a release in record/KIND.txt, and check.py looks for them in
today's build. A line of such a file has a group, and then some of its items.
"""

import json
import re
import shlex
import shutil
import subprocess
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
OPTION = re.compile(r"^ {4}(?:(-\w), )?(--[a-z-]+)( \S)?", re.MULTILINE)
TYPES = {bool: "bool", int: "number", float: "number", str: "text", list: "list",
         dict: "object"}

# These commands print JSON. They run in this order, in a folder with the files of
# scenarios/. Those whose names begin alike print the same kind of document. A release
# that lacks a command exits with 2, and so promises nothing.
OUTPUTS = {
    "check": "raftsim check --json busy.json",
    "run/passed": "raftsim run busy.json --json --trace trace --trace-format jsonl",
    "trace": "cat trace",
    "history": "raftsim check-history --json trace",
    "run/failed": "raftsim run unsafe.json --json --failures saved",
    "saved": "cat saved/*.json",
    "run/replay": "raftsim replay --json saved/*.json",
    "explain": "raftsim explain --json saved/*.json",
    "sweep/made": "raftsim sweep busy.json unsafe.json --seeds 1..2 --json sweep >&2",
    "sweep/read": "cat sweep",
    "measure": "raftsim measure busy.json --vary nodes=3,5 --seeds 1..2 -j 1 --json -",
    # The exit code of so short a test says nothing.
    "test": "raftsim test --runs 4 -j 1 --json -; [ $? != 2 ] || exit 2",
}

# failing.sh fails in these ways.
WAYS = ("abort", "signal", "exit", "restart", "error", "crashed", "invalid", "nonsense",
        "stranger", "unknown_snapshot", "snapshot_term")


def recorded(kind):
    facts = set()
    for line in (HERE / "record" / f"{kind}.txt").read_text().splitlines():
        group, *items = line.split()
        facts |= {(group, item) for item in items}
    return facts


def raftsim(build, *arguments):
    return subprocess.run([build / "tools/raftsim", *arguments], capture_output=True,
                          text=True, check=False)


def section(page, title):
    return "".join(re.findall(rf"^{title}\n((?: .*\n|\n)*)", page, re.MULTILINE))


def options(build):
    """An item is such as --seed=, which takes a value, or -s,--seed for its letter."""
    commands = section(raftsim(build, "--help").stdout, "COMMANDS")
    facts = set()
    for command in re.findall(r"^ {4}(\S+)", commands, re.MULTILINE):
        page = raftsim(build, "help", command).stdout
        of_workers = page.partition("\nOPTIONS FOR WORKERS\n")[2]
        for letter, name, value in OPTION.findall(section(page, "OPTIONS") + of_workers):
            facts.add((command, name + "=" if value else name))
            if letter:
                facts.add((command, f"{letter},{name}"))
    return facts


def keys(build):
    """The items are the keys and words of scenarios and of the native kit's file."""
    facts = set()

    def note(part):
        for word in [*part.get("properties", ()), *part.get("enum", ())]:
            facts.add(("scenario", str(word).replace(" ", "_")))
        return part

    json.loads(raftsim(build, "help", "schema").stdout or "{}", object_hook=note)
    for table in "keys", "request", "turn", "placeholders":
        text = raftsim(build, "help", "--table", "native", table).stdout
        for key in re.findall(r"^\| `(\S+)`", text, re.MULTILINE):
            facts.add((f"native.{table}", key))
    return facts


def members(path, value):
    """Yields the path of each object, with the name and type of each of its members."""
    if isinstance(value, list):
        for element in value:
            yield from members(path + "[]", element)
    elif isinstance(value, dict):
        for name, member in value.items():
            name = name.replace(" ", "_")
            if member is not None:
                yield path, f"{name}:{TYPES[type(member)]}"
                yield from members(f"{path}.{name}", member)


def documents(text):
    while text := text.lstrip():
        document, end = json.JSONDecoder().raw_decode(text)
        yield document
        text = text[end:]


def fields(build):
    """The items are the exit code of each of OUTPUTS, and the members that it prints."""
    facts = set()
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(HERE / "scenarios", folder, dirs_exist_ok=True)
        for name, command in OUTPUTS.items():
            done = subprocess.run(
                ["sh", "-c", f'raftsim() {{ "$0" "$@"; }}; {command}',
                 build / "tools/raftsim"],
                cwd=folder, capture_output=True, text=True, check=False,
            )
            if done.returncode != 2:
                facts.add(("exit", f"{name}={done.returncode}"))
            for document in documents(done.stdout):
                record = "." + document["record"] if name == "trace" else ""
                facts.update(members(name.partition("/")[0] + record, document))
    return facts


def run_failing(build, way, *options):
    return raftsim(build, "run", HERE / "scenarios/alone.json", "--json", "--node",
                   f"sh {shlex.quote(str(HERE / 'failing.sh'))} {way}", *options)


def checks(build):
    """The items are the names that --allow takes, and for each of WAYS the value of
    failure.check, with + for a space."""
    def names(topic):
        page = raftsim(build, "help", topic).stdout
        return re.findall(r"^ {4}([a-z_.]+)$", page, re.MULTILINE)

    found = [name for page in ["contract", *names("properties")] for name in names(page)]
    facts = {("name", name) for name in found + names("rules")}
    for way in WAYS:
        failure = json.loads(run_failing(build, way).stdout)["failure"]
        facts.add((way, failure["check"].replace(" ", "+")))
    return facts


def installed(build, place):
    """Returns the source of each file installed under `place`, by its path there."""
    plan = json.loads((build / "meson-info/intro-installed.json").read_text())
    files = {}
    for source, target in plan.items():
        source = build / source
        for file in source.rglob("*") if source.is_dir() else [source]:
            path = str(target / file.relative_to(source))
            if place in path and not file.is_dir():
                files[path.partition(place)[2]] = file
    return files


def pages(build):
    """The items are the installed scenarios, and a group is a folder."""
    paths = map(Path, installed(build, "/share/raftsim/"))
    return {
        (str(path.parent), path.name) for path in paths
        if (path.suffix, path.parts[0]) == (".json", "scenarios")
    }


KINDS = options, keys, fields, checks, pages
