#!/usr/bin/env python3
"""Checks that the sources build on each other in one direction.

Each folder of sim/ and tools/ is a module, and so is raft/. A file includes
headers of its own module and of modules below it. The order is that of the table
"Modules" in sim/README.md. The calls of the native kit follow that order too.
Each file of tests has to be in its meson.build. Further checks keep certain knowledge
within a few files.

A "fault" here is a message about a broken rule.
"""

import os
import re
import sys
from pathlib import Path

# The page whose table "Modules" gives the order of the layers.
MAP = "sim/README.md"

# The only modules that may include these two, so that the rest of the simulator does not
# depend on which Raft it runs.
ALLOWED_USERS = {
    "raft": ("sim/builtin", "tools/benchmark", "tools/server"),
    "sim/builtin": (
        "tools/benchmark",
        "tools/command/host/load",
        "tools/command/view/playground",
    ),
}

# The headers directly in sim/, which programs and adapters include, belong to
# the module that defines their functions.
PUBLIC = {
    "sim/answers.h": "sim/engine/node",
    "sim/configuration.h": "sim/engine/node",
    "sim/library.h": "sim/engine/node",
    "sim/library_calls.h": "sim/engine/node",
    "sim/library_internal.h": "sim/engine/node",
    "sim/library_members.h": "sim/engine/node",
    "sim/node.h": "sim/engine/node",
    "sim/simulation.h": "sim/engine/run",
}

# Only these may read the field `program` of a node's type; the last one sets it.
KNOW_PROGRAMS = ("sim/engine/node/", "sim/engine/world/programs.c",
                 "sim/engine/world/client_programs.c",
                 "tools/command/host/program/program.c")

# Only these may know the term "black box": they own its released words. Other code
# asks for the trait that it needs. The list must not grow beyond eight files.
KNOW_BLACK_BOXES = (
    "sim/engine/node/traits.h",
    "tools/command/host/program/keys.c",
    "tools/command/host/program/declare.c",
    "tools/command/report/scope.c",
    "tools/command/subcommands/run/help.c",
    "tools/command/subcommands/test/help.c",
    "tools/command/view/help.c",
    "tools/command/view/records.js",
)

# Only these may know the path of raftsim itself: to find its files, and to name it to
# a kit's build script. A step of a run must not start another raftsim.
KNOW_OWN_PATH = ("tools/command/cli/self.c", "tools/command/host/program/launch.c")

# Users get a copy of these files, so they include each other without a path.
EXAMPLE = "tools/nodes/example"

# The folder of the native kit.
KIT = "tools/nodes/native"

# The kit's model of Linux must run any program. So it may include only these headers, and
# must not have the words of KIT_LINUX_FOREIGN.
KIT_LINUX_HEADERS = (f"{KIT}/linux/", "sim/base/", "sim/configuration.h",
                     "sim/engine/linux/", "sim/engine/random/")
KIT_LINUX_FOREIGN = re.compile(r"\bRaft|\b(?:election|leader|client|glue)")

INCLUDE = re.compile(r'^[ \t]*#[ \t]*include[ \t]*"([^"]+)"', re.MULTILINE)


def read_rows(top: Path, page: str) -> list[list[str]]:
    """Returns the modules of each row of a page's table, from the links of its first
    column. A link to the table of another page stands for the rows of that."""
    section = (top / page).read_text(encoding="utf-8").split("\n## Modules\n")[1]
    rows = []
    for cell in re.findall(r"^\|([^|]*)\|", section.split("\n## ")[0], re.MULTILINE):
        links = [
            os.path.normpath(os.path.join(os.path.dirname(page), link))
            for link in re.findall(r"\]\(([^)]+)\)", cell)
        ]
        if links and links[0].endswith("#modules"):
            rows += read_rows(top, links[0].removesuffix("#modules"))
        else:
            rows.append(links)
    return rows


def read_layers(top: Path) -> dict[str, int]:
    """Returns each module's row in the table. A module may use only later rows."""
    return {name: row for row, names in enumerate(read_rows(top, MAP)) for name in names}


def module_of(path: str) -> str:
    """Returns the module of a file, named from the top of the tree."""
    return PUBLIC.get(path, os.path.dirname(path))


def check_file(top: Path, path: str, layers: dict[str, int]) -> list[str]:
    """Returns a fault for each include of the file that breaks the order of layers."""
    user = module_of(path)
    if user not in layers:
        return [f'{path}: give {user}/ a row in the table "Modules" of {MAP}']
    text = (top / path).read_text(encoding="utf-8")
    faults = []
    for match in INCLUDE.finditer(text):
        if user == EXAMPLE and (top / EXAMPLE / match[1]).is_file():
            continue
        used = module_of(match[1])
        place = f"{path}:{text.count(chr(10), 0, match.start(1)) + 1}"
        if used not in layers:
            faults.append(f'{place}: write "{match[1]}" with its path from the top')
        elif user != used and (
            layers[user] >= layers[used] or user not in ALLOWED_USERS.get(used, (user,))
        ):
            faults.append(f"{place}: {user}/ may not use {used}/ ({match[1]})")
    return faults


def kit_sources(top: Path) -> dict[str, str]:
    """Returns the text of each source of the native kit, but not of the users' header."""
    return {
        path.relative_to(top).as_posix(): path.read_text(encoding="utf-8")
        for path in sorted((top / KIT).rglob("*.[ch]"))
        if path.name != "native.h"
    }


def upward_calls_of_kit(top: Path, layers: dict[str, int]) -> list[str]:
    """Returns a fault for each call or `extern` that names a definition in a layer
    above or beside its own. A declaration of its own would need no include."""
    function = re.compile(r"^(?!static)\w[^;={}()]*?\b(\w+)\([^;{}]*\)\n\{", re.M)
    variable = re.compile(r"^(?!static|extern)\w+ [\w *]*?(\w+)(?:\[\])?(?:;| =)", re.M)
    use = re.compile(r"(?<![\w.>])(\w+)\(|\bextern\b([^;]*)")
    code = {
        name: re.sub(r'/\*.*?\*/|"(?:[^"\\\n]|\\.)*"', "", text, flags=re.DOTALL)
        for name, text in kit_sources(top).items()
        if module_of(name) in layers
    }
    owners = {
        symbol: module_of(name)
        for name, text in code.items()
        if name.endswith(".c")
        for symbol in function.findall(text) + variable.findall(text)
    }
    return [
        f"{name}: {user}/ may not use {owner}/ ({symbol})"
        for name, text in code.items()
        for called, declared in use.findall(text)
        for symbol in re.findall(r"\w+", called + declared)
        if (owner := owners.get(symbol, user := module_of(name))) != user
        if layers[user] >= layers[owner]
    ]


def knowledge_of_kit_linux(top: Path) -> list[str]:
    """Returns a fault wherever the kit's model of Linux knows what runs on it."""
    faults = []
    for name, text in kit_sources(top).items():
        if module_of(name) == f"{KIT}/linux":
            headers = INCLUDE.findall(text)
            found = [each for each in headers if not each.startswith(KIT_LINUX_HEADERS)]
            faults += [
                f'{name}: "{each}" does not belong in linux/; add a hook to kit.h'
                for each in found + KIT_LINUX_FOREIGN.findall(text)
            ]
    return faults


def calls_of_observers(top: Path) -> list[str]:
    """Returns a fault wherever a file of sim/engine/world other than observers.c calls
    the trace, the checker, coverage or the recorder."""
    call = re.compile(r"\bsim_(?:trace|checker|situations|recorder)_\w+\(")
    return [
        f"{path.relative_to(top)}: {match[0]}) belongs in observers.c"
        for path in sorted((top / "sim/engine/world").glob("*.c"))
        if path.name != "observers.c"
        for match in call.finditer(path.read_text(encoding="utf-8"))
    ]


def questions_for_programs(top: Path) -> list[str]:
    """Returns a fault wherever code tests whether a node is a program. It should test the
    capability that it needs, in sim/engine/node/traits.h."""
    question = re.compile(r"\b(?:\w*type|complete)(?:->|\.)program\b|\bsim_program_of\b")
    return [
        f"{name}: {match[0]} is private; read a field of sim/engine/node/traits.h"
        for folder in ("sim", "tools")
        for path in sorted((top / folder).rglob("*.[ch]"))
        if not (name := path.relative_to(top).as_posix()).startswith(KNOW_PROGRAMS)
        for match in question.finditer(path.read_text(encoding="utf-8"))
    ]


def mentions_of_black_boxes(top: Path) -> list[str]:
    """Returns a fault for each source outside KNOW_BLACK_BOXES that says "black box"."""
    term = re.compile(rb"black.?box", re.IGNORECASE)
    return [
        f'{name}: do not name a "black box"; read a field of sim/engine/node/traits.h, '
        "and take words for people from there"
        for folder in ("sim", "tools")
        for path in sorted((top / folder).rglob("*"))
        if path.is_file() and path.suffix not in (".md", ".pyc")
        if (name := path.relative_to(top).as_posix()) not in KNOW_BLACK_BOXES
        if term.search(name.encode() + path.read_bytes())
    ]


def uses_of_own_path(top: Path) -> list[str]:
    """Returns a fault for each file outside KNOW_OWN_PATH that uses /proc/self/exe, with
    which it could start raftsim and so bypass the layers."""
    return [
        f"{name}: do not use /proc/self/exe; return data, and let a higher module run it"
        for folder in ("sim", "tools/command")
        for path in sorted((top / folder).rglob("*.[ch]"))
        if (name := path.relative_to(top).as_posix()) not in KNOW_OWN_PATH
        if "/proc/self/exe" in path.read_text(encoding="utf-8")
    ]


def writes_to_cluster(top: Path) -> list[str]:
    """Returns a fault for each change of the cluster outside sim/engine/world."""
    field = r"\bcluster->(?:\w|\.|\[(?:[^][]|\[[^]]*\])*\])+"
    write = re.compile(
        rf"{field}\s*(?:(?:[-+*/%|&^]|<<|>>)?=(?!=)|\+\+|--)"
        rf"|(?:\+\+|--|\bmem(?:cpy|move|set)\(&?|\bsim_set_(?:add|remove)\(&)"
        rf"[\w>-]*{field}"
        # Through these, a write would not be seen.
        rf"|(?<!const )\bstruct \w+ \*\w+ =\s*&[\w>-]*{field};"
        r"|(?<!const )\bstruct sim_(?:machine \*|cluster \*(?!cluster\b))"
    )
    faults = []
    for path in sorted((top / "sim").rglob("*.[ch]")):
        text = "" if path.parent.name == "world" else path.read_text(encoding="utf-8")
        faults += [
            f"{path.relative_to(top)}:{text.count(chr(10), 0, match.start()) + 1}: only "
            "sim/engine/world may change the cluster; call a function of cluster.h, or "
            "add const"
            for match in write.finditer(text)
        ]
    return faults


def unlisted_tests(top: Path) -> list[str]:
    """Returns the test files that their meson.build lacks: they would never run."""
    faults = []
    for pattern in "test_*.c", "test_*.py", "check_*.py":
        for path in sorted((top / "tests").rglob(pattern)):
            build = path.with_name("meson.build")
            text = build.read_text(encoding="utf-8") if build.is_file() else ""
            names = path.name, path.stem.removeprefix("test_")
            if not any(f"'{name}'" in text for name in names):
                faults.append(f"{path.relative_to(top)}: add it to its meson.build")
    return faults


def main() -> int:
    """Checks the tree that this file is part of."""
    top = Path(__file__).resolve().parents[2]
    layers = read_layers(top)
    sources = sorted(
        path.relative_to(top).as_posix()
        for folder in ("raft", "sim", "tools")
        for path in (top / folder).rglob("*.[ch]")
    )
    faults = [fault for path in sources for fault in check_file(top, path, layers)]
    faults += calls_of_observers(top) + unlisted_tests(top)
    faults += questions_for_programs(top) + writes_to_cluster(top)
    faults += mentions_of_black_boxes(top) + uses_of_own_path(top)
    faults += upward_calls_of_kit(top, layers) + knowledge_of_kit_linux(top)
    for fault in faults:
        print(fault, file=sys.stderr)
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
