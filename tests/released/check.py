#!/usr/bin/env python3
"""Today's build has every option, key, field, check and scenario of each release.

    check.py BUILD

Each abbreviation of an option that a release took still means that option.
"""

import sys
from pathlib import Path

import facts

# Scripts compare failure.check. So a way to fail gets another check only if the old one
# was wrong, and tools/manual/upgrading.md has to say so. These are the checks of today.
CORRECTED = {
    "signal": "node.ended",
    "exit": "node.ended",
    "restart": "node.cannot_restart",
    "invalid": "node.invalid_state",
    "unknown_snapshot": "node.invalid_state",
    "snapshot_term": "snapshot_of_committed.snapshot_has_wrong_term",
}
MANUAL = facts.HERE.parents[1] / "tools/manual/upgrading.md"


def is_corrected(build, today, way, old):
    """The old name has to waive the failure, as it did in its release."""
    new, old = CORRECTED.get(way, ""), old.replace("+", " ")
    return ((way, new) in today and f"`{new}`" in MANUAL.read_text()
            and facts.run_failing(build, way, "--allow", old).returncode == 0)


def lost_facts(build):
    # A build without Git has no revision to save.
    has_revision = "revision" in facts.raftsim(build, "--version").stdout
    unknown = set() if has_revision else {("saved", "revision:text")}
    for kind in facts.KINDS:
        today = kind(build) | unknown
        for release in facts.releases():
            for group, item in sorted(facts.recorded(kind.__name__, [release]) - today):
                if not is_corrected(build, today, group, item):
                    yield f"{release}/{kind.__name__}.txt: {group} {item} is gone"


def abbreviations():
    """Returns each command with each word that has meant one of its options, and that
    option. A release took all beginnings that only one of its options had."""
    releases = facts.releases()
    meanings = set()
    for count in range(1, len(releases) + 1):
        known = facts.recorded("options", releases[:count])
        for command, option in known:
            if option.startswith("--"):
                name = option.rstrip("=")
                others = [o for c, o in known if c == command and o != option]
                words = [name[:length] for length in range(3, len(name))]
                words = [w for w in words if not any(o.startswith(w) for o in others)]
                meanings |= {(command, word, option) for word in [*words, name]}
    return sorted(meanings)


def lost_abbreviations(build):
    """The command names the option that it has understood if the value is missing, or if
    there is one too many."""
    for command, word, option in abbreviations():
        name = option.rstrip("=")
        value, complaint = ("=x", "takes no") if option == name else ("", "needs an")
        said = facts.raftsim(build, command, word + value).stderr
        if f"'{name}' {complaint} argument" not in said:
            yield f"{command} {word} no longer means {name}: " + said.partition("\n")[0]


if __name__ == "__main__":
    folder = Path(sys.argv[1]).resolve()
    sys.exit("\n".join([*lost_facts(folder), *lost_abbreviations(folder)]) or None)
