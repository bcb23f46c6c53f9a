#!/usr/bin/env python3
"""Checks the pages about scenarios against the format and the command.

    check_scenario_pages.py RAFTSIM

- Each key of the JSON Schema occurs in the man page raftsim-scenario(5) and in
  tools/manual/format.md: neither leaves out a table.
- Each key of the schema has one description. Editors show the first they find, and look
  below "$ref" and "anyOf" before they look beside it.
- Each JSON example in format.md and scenarios.md runs as it expects. It is a whole
  scenario, or some keys of one.
- scenarios/README.md lists each scenario of the folder once.

Exits with 1 if anything is wrong. The working folder is the top of the tree.
"""

import json
import pathlib
import re
import subprocess
import sys
from typing import Any

from pages import examples

SCENARIOS = pathlib.Path("scenarios")
SCHEMA = SCENARIOS / "schema" / "scenario.schema.json"
FORMAT = pathlib.Path("tools/manual/format.md")
INDEX = SCENARIOS / "README.md"
GUIDE = pathlib.Path("tools/manual/scenarios.md")


def keys_of(schema: object) -> set[str]:
    """Returns the names of all properties that the schema defines."""
    found: set[str] = set()
    if isinstance(schema, dict):
        properties = schema.get("properties")
        if isinstance(properties, dict):
            found |= set(properties)
        for value in schema.values():
            found |= keys_of(value)
    elif isinstance(schema, list):
        for value in schema:
            found |= keys_of(value)
    return found


def described(schema: object, root: dict[str, Any]) -> list[str]:
    """Returns all descriptions that an editor may show for a value of this schema."""
    if not isinstance(schema, dict):
        return []
    found = [schema["description"]] if "description" in schema else []
    if "$ref" in schema:
        found += described(root["$defs"][schema["$ref"].rpartition("/")[2]], root)
    for word in "allOf", "anyOf", "oneOf":
        for part in schema.get(word, []):
            found += described(part, root)
    return found


def check_descriptions(schema: object, root: dict[str, Any], place: str = "") -> int:
    """Prints each key of the schema that does not have exactly one description, and
    returns their number. `place` is the path of `schema` within `root`."""
    bad = 0
    if isinstance(schema, list):
        for i, value in enumerate(schema):
            bad += check_descriptions(value, root, f"{place}/{i}")
    elif isinstance(schema, dict):
        if schema.get("additionalProperties") is False:
            for key, value in schema["properties"].items():
                texts = described(value, root)
                if len(texts) != 1:
                    print(f"{SCHEMA}: {place}/properties/{key} is described by {texts}")
                    bad += 1
        for key, value in schema.items():
            bad += check_descriptions(value, root, f"{place}/{key}")
    return bad


def keys_in(text: str) -> set[str]:
    """Returns the keys that are terms of a man page, begin a row, or are in JSON."""
    found = re.findall(r"^(?:\| `(?:\w+\.)?|\\fB)([$\w]+)(?:`|\\fR)", text, re.M)
    return set(found) | set(re.findall(r'"([$\w]+)":', text))


def check_keys(raftsim: str) -> int:
    """Checks that each key of the schema is documented; returns the number of
    problems."""
    schema = json.loads(SCHEMA.read_text(encoding="utf-8"))
    keys = keys_of(schema)
    page = keys_in(FORMAT.read_text(encoding="utf-8"))
    shown = subprocess.run(
        [raftsim, "help", "--man", "scenario"], capture_output=True, text=True, check=True
    ).stdout
    bad = 0
    for place, known in (
        (str(FORMAT), page),
        ("the man page", keys_in(shown)),
    ):
        for key in sorted(keys - known):
            print(f"{place} lacks the key {key!r} of {SCHEMA}")
            bad += 1
    print(f"{len(keys)} keys, {bad} of them missing on a page")
    undescribed = check_descriptions(schema, schema)
    print(f"{undescribed} keys without one description")
    return bad + undescribed


def check_examples(raftsim: str) -> int:
    """Runs the pages' JSON examples; returns how many fail, or 1 if there are none."""
    count = bad = 0
    for page in GUIDE, FORMAT:
        for example in examples(page.read_text(encoding="utf-8")):
            if example.language != "json":
                continue
            scenario = example.text
            if not scenario.startswith("{"):
                scenario = f'{{"description": "An example.",\n{scenario}}}'
            done = subprocess.run(
                [raftsim, "run", "-"],
                input=scenario,
                capture_output=True,
                text=True,
                check=False,
            )
            count += 1
            if done.returncode != 0:
                bad += 1
                print(f"{page}:{example.line}: this example fails:")
                print(done.stdout + done.stderr)
    print(f"{count} examples, {bad} of them fail")
    return bad if count else 1


def check_list() -> int:
    """Returns the number of scenarios that INDEX does not link to exactly once."""
    text = INDEX.read_text(encoding="utf-8")
    listed = re.findall(r"\[([\w-]+)\]\(\1\.json\)", text)
    bad = 0
    names = sorted(path.stem for path in SCENARIOS.glob("*.json"))
    for name in names:
        if listed.count(name) != 1:
            print(f"{INDEX} lists {name} {listed.count(name)} times")
            bad += 1
    print(f"{len(names)} scenarios, {bad} of them not listed once")
    return bad


def main() -> int:
    if len(sys.argv) != 2:
        print(__doc__)
        return 2
    raftsim = sys.argv[1]
    found = [check_keys(raftsim), check_examples(raftsim), check_list()]
    return 1 if sum(found) else 0


if __name__ == "__main__":
    sys.exit(main())
