#!/usr/bin/env python3
"""Checks an installation of raftsim: its documentation, scenarios, examples and shell
completions.

    check_installed.py MESON BUILD

Installs BUILD into an empty folder and uses only what is there, so that nothing
leads back into this tree. Shells and tools that this machine does not have are
left out, and named. The examples of the help pages run only in the long tests.
"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
TUTORIALS = "tools/manual/tutorial.md", "tools/manual/c-tutorial.md"


class Installed:
    """An installation under `root`, which is not the prefix that it was configured for.
    It collects the problems that the checks find."""

    def __init__(self, root: pathlib.Path) -> None:
        self.root = root
        self.raftsim = self.find("bin/raftsim")
        self.problems: list[str] = []
        self.environment = dict(os.environ, HOME=str(root))
        self.environment["PATH"] = f"{self.raftsim.parent}:{os.environ['PATH']}"

    def find(self, end: str) -> pathlib.Path:
        """Returns the installed path that ends with `end`, or exits if there is none."""
        for path in self.root.rglob(pathlib.Path(end).name):
            if str(path).endswith("/" + end):
                return path
        sys.exit(f"{end} is not installed")

    def run(self, *command: str) -> str:
        """Returns a command's output, and notes a problem if it fails or writes to
        stderr."""
        done = subprocess.run(
            command,
            cwd=self.root,
            env=self.environment,
            capture_output=True,
            text=True,
            check=False,
        )
        if done.returncode != 0 or done.stderr:
            self.problems.append(f"{' '.join(command)}: {done.stdout}{done.stderr}")
        return done.stdout

    def expect(self, what: str, wanted: object, got: object) -> None:
        if wanted != got:
            self.problems.append(f"{what}: expected {wanted}, got {got}")


def check_files(at: Installed, left_out: str) -> None:
    """Checks that the paths in `raftsim --help` exist in the moved installation.
    `left_out` lists the optional parts that were not built."""
    shown = at.run("raftsim", "--help")
    places = re.findall(r"^    (/\S+)$", shown, re.MULTILINE)
    at.expect("files in 'raftsim --help'", 4, len(places))
    for place in places:
        if place.endswith("playground.html") and "playground|" in left_out:
            continue
        at.expect(place, True, at.root in pathlib.Path(place).parents)
        at.expect(place, True, pathlib.Path(place).exists())


def check_scenarios(at: Installed) -> None:
    """Checks that the installed scenarios are valid, and point to the current schema."""
    folder = at.find("share/raftsim/scenarios")
    files = sorted(folder.glob("*.json"))
    at.expect("many scenarios", True, len(files) > 50)
    at.run("raftsim", "check", *map(str, files))
    schema = json.loads(at.run("raftsim", "help", "schema"))
    for file in files:
        named = folder / json.loads(file.read_text(encoding="utf-8"))["$schema"]
        at.expect(f"{file.name}: $schema", True, named.is_file())
        if named.is_file():
            text = named.read_text(encoding="utf-8")
            at.expect(str(named), True, json.loads(text) == schema)


def check_links(at: Installed) -> None:
    """Checks that the guides have no dead link, and that no released scenario is
    missing."""
    folder = at.find("share/doc/raftsim/guide").resolve()
    at.run(sys.executable, str(HERE.parent / "docs/check_links.py"), str(folder))
    for record in HERE.parent.glob("released/record/pages.txt"):
        for place, *names in map(str.split, record.read_text("utf-8").splitlines()):
            for file in (folder / place / n for n in names if n.endswith(".json")):
                at.expect(f"{file}, which a release installed", True, file.is_file())


def check_tutorial(at: Installed) -> None:
    """Checks that the tutorials' commands print what they show, in an empty folder."""
    done = subprocess.run(
        [sys.executable, "tests/docs/check_readme.py", at.raftsim, *TUTORIALS],
        cwd=HERE.parents[1], env=at.environment, capture_output=True, text=True,
        check=False,
    )
    if done.returncode != 0:
        at.problems.append(done.stdout + done.stderr)


def examples(page: str) -> str:
    """Returns the examples of a help page as a shell script, with fewer seeds and less
    time."""
    section = re.search(r"^EXAMPLES\n((?: .*\n|\n)*)", page, re.MULTILINE)
    script = "\n".join(re.findall(r"^ {8}(.*)", section[1] if section else "", re.M))
    script = re.sub(r"--seeds 1\.\.\d{3,}", "--seeds 1..50", script)
    script = re.sub(r"(measure \S+)(?: --seeds \S+)?", r"\1 --seeds 1..2", script)
    script = re.sub(r"(test --node .*)--runs \d+", r"\1--runs 1 || [ $? = 1 ]", script)
    script = re.sub(r"(--node .*)--time \d+s", r"\1--seeds 1..2", script)
    script = re.sub(r"(shrink .*)--time \d+s", r"\1--time 10m", script)
    script = re.sub(r"--time \d+s", "--time 1s --seeds 1..25", script)
    return script.replace("--until-failure", "--until-failure --seeds 1..20")


def help_pages(at: Installed) -> list[str]:
    """Returns the names of the commands and topics."""
    words = at.run("raftsim", "help", "--complete", "--", "help", "").splitlines()
    return [w.split("\t")[0] for w in words if not w.endswith("\tpage of the manual")]


def check_examples(at: Installed) -> None:
    """Checks that each help page's examples work in their order, in an empty folder.
    Those that demonstrate a failure may exit with 1."""
    count = 0
    for topic in [["--help"]] + [["help", name] for name in help_pages(at)]:
        script = examples(at.run("raftsim", *topic))
        count += script.count("raftsim ")
        worst = 1 if "lost.json" in script or "a.jsonl" in script else 0
        with tempfile.TemporaryDirectory() as folder:
            guard = f"trap '[ $? -le {worst} ] || exit 99' ERR; set -o pipefail"
            done = subprocess.run(
                ["bash", "-c", f"{guard}\n{script}\nexit 0"],
                cwd=folder,
                env=at.environment,
                stdin=subprocess.DEVNULL,
                capture_output=True,
                text=True,
                check=False,
            )
        if done.returncode != 0:
            at.problems.append(f"{script}\n{done.stdout[-500:]}{done.stderr}")
    at.expect("many examples", True, count > 30)


def check_names(at: Installed) -> None:
    """Checks that shipped scenarios are found by name, but never hide a user's file."""
    shipped = at.find("share/raftsim/scenarios")

    def found(operand: str) -> str:
        done = subprocess.run(
            ["raftsim", "check", "--json", operand], cwd=folder, env=at.environment,
            capture_output=True, text=True, check=False,
        )
        return done.stderr or json.loads(done.stdout.splitlines()[0])["scenario"]

    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        for operand in "wan", "etcd/change-torn", "scenarios/wan.json":
            file = operand.removeprefix("scenarios/").removesuffix(".json") + ".json"
            at.expect(operand, str(shipped / file), found(operand))
        for operand in "wan.json", "wann":
            at.expect(operand, True, "the shipped scenario 'wan'?" in found(operand))
        (folder / "scenarios").mkdir()
        at.expect("own folder", True, "No such file" in found("scenarios/wan.json"))
        for own in "wan.json", "wan":
            shutil.copy(shipped / "first-election.json", folder / own)
            at.expect(own, own, found("wan"))
    at.run("sh", str(HERE / "use.sh"))


def check_nodes(at: Installed) -> None:
    """Checks that --node finds each installed adapter of a Raft library by its name."""
    for adapter in at.root.rglob("lib*/**/raftsim/*.so"):
        scenario = at.find("scenarios/first-election.json")
        at.run("raftsim", "run", str(scenario), "--node", adapter.stem)

    # Users copy this folder into their module, so it has to be whole.
    source = pathlib.Path(__file__).parents[2] / "tools/nodes/go/hashicorp"
    copy = at.find("share/raftsim/tools/nodes/go/hashicorp")
    at.expect(str(copy), sorted(file.name for file in source.glob("*.go")),
              sorted(file.name for file in copy.glob("*.go")))


def check_manual(at: Installed) -> None:
    """Checks that `raftsim help` shows each page of the manual, and that each topic has a
    man page without warnings."""
    for file in (HERE.parents[1] / "tools/manual").glob("*.md"):
        title = file.read_text(encoding="utf-8").splitlines()[0]
        shown = at.run("raftsim", "help", file.name).splitlines()
        at.expect(file.name, True, title.removeprefix("# ").replace("`", "") in shown)
    topics = {topic for topic in help_pages(at) if not topic.startswith("example")}
    topics -= {"schema", "template"}
    topics.add("scenario")  # 'raftsim help' lists it as "format".
    pages = sorted(at.find("share/man").rglob("raftsim*.[157]"))
    names = {page.stem for page in pages}
    at.expect("man pages", {"raftsim"} | {f"raftsim-{t}" for t in topics}, names)
    for page in pages:
        for tool in (["man", "--warnings", "-l"], ["mandoc", "-T", "lint"]):
            if shutil.which(tool[0]):
                at.run(*tool, str(page))


def check_completions(at: Installed) -> None:
    """Checks the completions for bash and fish, and the syntax of those for zsh."""
    (at.root / "mine.json").touch()
    (at.root / "mine.txt").touch()
    bash = at.find("bash-completion/completions/raftsim")
    fish = at.find("vendor_completions.d/raftsim.fish")
    for line, wanted in (
        ("raftsim sw", "sweep"),
        ("raftsim run --trace-f", "--trace-format"),
        ("raftsim run --trace-format j", "jsonl"),
        ("raftsim run --node bu", "builtin"),
        ("raftsim check mine", "mine.json"),
        ("raftsim view wiped-d", "wiped-disk"),
    ):
        words = f"COMP_WORDS=({line}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1))"
        script = f". {bash}; {words}; _raftsim; printf '%s\\n' \"${{COMPREPLY[@]}}\""
        got = at.run("bash", "-c", script).splitlines()
        at.expect(f"bash: {line}", [wanted], got)
        if shutil.which("fish"):
            script = f"source {fish}; complete -C '{line}'"
            got = at.run("fish", "--no-config", "-c", script).splitlines()
            # It offers other files too, after those that fit.
            at.expect(f"fish: {line}", wanted, (got or [""])[0].split("\t")[0])
    if shutil.which("zsh"):
        at.run("zsh", "-n", str(at.find("site-functions/_raftsim")))


def main() -> int:
    meson, build = sys.argv[1:]
    for tool in ("man", "mandoc", "fish", "zsh"):
        if not shutil.which(tool):
            print(f"not checked, as it is not installed: {tool}")
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(
            [meson, "install", "-C", build, "--no-rebuild", "--quiet"],
            env=dict(os.environ, DESTDIR=folder),
            stdout=subprocess.DEVNULL,
            check=True,
        )
        at = Installed(pathlib.Path(folder))
        left_out = pathlib.Path(build, "left-out.txt").read_text("utf-8")
        if "|Native kit|" in left_out:
            at.environment["WITHOUT_NATIVE"] = "yes"  # for use.sh
        check_files(at, left_out)
        check_scenarios(at)
        check_links(at)
        check_tutorial(at)
        check_names(at)
        if os.environ.get("RAFTSIM_LONG"):
            check_examples(at)
        check_nodes(at)
        check_manual(at)
        check_completions(at)
        print("\n".join(at.problems) or "all is there, and works")
        return 1 if at.problems else 0


if __name__ == "__main__":
    sys.exit(main())
