#!/usr/bin/env python3
"""Today's build has every option, key, field, check and scenario of the last release.

    check.py BUILD
"""

import sys
from pathlib import Path

import facts


def lost_facts(build):
    # A build without Git has no revision to save.
    has_revision = "revision" in facts.raftsim(build, "--version").stdout
    unknown = set() if has_revision else {("saved", "revision:text")}
    for kind in facts.KINDS:
        for group, item in sorted(facts.recorded(kind.__name__) - kind(build) - unknown):
            yield f"record/{kind.__name__}.txt: {group} {item} is gone"


if __name__ == "__main__":
    sys.exit("\n".join(lost_facts(Path(sys.argv[1]).resolve())) or None)
