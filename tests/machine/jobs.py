#!/usr/bin/env python3
"""Prints a job of tools/ci as a shell script, as its service would run it.

    jobs.py [--no-install] github|gitlab [VARIABLE=VALUE]...

Every step is taken, from the first line on; one that is not known here is an error.
The variables replace those of the job, as a user would. The script runs in the
project's checkout, and needs:

    RAFTSIM_URL       a git URL, for OWNER/raftsim
    RAFTSIM_REVISION  for REVISION
    RAFTSIM_ACTION    on GitHub, a folder with raftsim's files, as the runner has it
    JOB_CACHE         a folder that outlives the job, as the service's cache does
    JOB_BEFORE        optional: the branch's commit before the push
    JOB_TARGET        optional: the base of the pull or merge request

--no-install leaves out the steps that install or cache, which need the first four. The
job then uses the raftsim on the PATH, and the other files of this tree.
"""

import re
import shlex
import sys
from pathlib import Path

import yaml

# The folder of the sample CI jobs that users copy into their projects.
CI = Path(__file__).resolve().parents[2] / "tools/ci"
# For a new branch, both services name a commit of zeros.
BEFORE = "${JOB_BEFORE:-" + "0" * 40 + "}"


def load(name):
    """Returns the parsed YAML file of this name in CI."""
    return yaml.safe_load((CI / name).read_text("utf-8"))


def exports(variables, changes):
    """Yields shell lines that export the job's variables, overridden by `changes`."""
    unknown = set(changes) - set(variables)
    if unknown:
        sys.exit(f"the job has no variable {unknown.pop()}")
    for name, value in {**variables, **changes}.items():
        yield f"export {name}={shlex.quote(value)}"


def cached(key, path):
    """Returns two shell lines: one restores `path` from the cache, and one saves it."""
    kept = f'"$JOB_CACHE/{key}"'
    path = re.sub("^~", "$HOME", path)
    return (
        f'[ ! -d {kept} ] || cp -RT {kept} "{path}"',
        f'rm -rf {kept}; cp -R "{path}" {kept}',
    )


def artifacts(paths):
    """Returns shell lines that check that the job's artifacts exist. The folder of saved
    failures is left out, because it exists only if a run failed."""
    return [f"test -s {path}" for path in paths if path != "raftsim-failures"]


def expand(text):
    """Returns the text with GitHub's ${{ ... }} expressions translated for the shell."""
    text = text.replace("${{ runner.temp }}", "$RUNNER_TEMP")
    text = text.replace("${{ github.sha }}", "commit")
    text = text.replace(
        "${{ github.event.pull_request.base.sha || github.event.before }}",
        "${JOB_TARGET:-" + BEFORE + "}",
    )
    text = re.sub(
        r"\$\{\{ steps\.(\w+)\.outputs\.(\w+) \}\}",
        r'$(sed -n s/^\2=//p "$RUNNER_TEMP/output-\1")',
        text,
    )
    if "${{" in text:
        sys.exit(f"an expression that is not known here: {text}")
    return text


def github_steps(steps, last):
    """Yields the shell lines for steps of a GitHub job, and appends to `last` those that
    have to run after the job."""
    for step in steps:
        action = step.get("uses", "").partition("@")[0]
        if "run" in step:
            output = f'"$RUNNER_TEMP/output-{step.get("id", "none")}"'
            script = shlex.quote(expand(step["run"]))
            words = [f'{k}="{expand(v)}"' for k, v in step.get("env", {}).items()]
            words += [f"GITHUB_OUTPUT={output}", step.get("shell", "sh"), "-ec", script]
            yield " ".join(words)
        elif action == "OWNER/raftsim/tools/ci":
            yield 'export GITHUB_ACTION_PATH="$RAFTSIM_ACTION/tools/ci"'
            yield from github_steps(load("action.yml")["runs"]["steps"], last)
        elif action == "actions/cache":
            restore, save = cached(*(expand(step["with"][k]) for k in ("key", "path")))
            yield restore
            last.append(save)
        elif action == "actions/upload-artifact":
            yield from artifacts(step["with"]["path"].split())
        elif action != "actions/checkout":
            sys.exit(f"a step that is not known here: {step}")


def github(changes, installs):
    """Yields the shell lines of the GitHub job; `changes` overrides its variables."""
    workflow = load("github.yml")
    steps = workflow["jobs"]["raftsim"]["steps"]
    if not installs:
        set_up = re.compile("OWNER|cache|Prepare the image")
        steps = [step for step in steps if not set_up.search(str(step))]
    last = []
    yield 'export CI=true GITHUB_ACTIONS=true RUNNER_TEMP="$(mktemp -d)"'
    yield 'export GITHUB_EVENT_NAME="${JOB_TARGET:+pull_request}" GITHUB_REF= GITHUB_SHA='
    yield from exports(workflow["env"], changes)
    yield from github_steps(steps, last)
    yield from last


def gitlab(changes, installs):
    """Yields the shell lines of the GitLab job; `changes` overrides its variables."""
    job = load("gitlab.yml")["raftsim"]
    (path,) = job["cache"]["paths"]
    restore, save = cached(job["cache"]["key"], path)
    yield 'export CI=true CI_PROJECT_DIR="$PWD"'
    yield f'export CI_COMMIT_BEFORE_SHA="{BEFORE}"'
    yield 'export CI_MERGE_REQUEST_DIFF_BASE_SHA="${JOB_TARGET-}"'
    yield from exports(job["variables"], changes)
    if installs:
        yield restore
        for line in job["before_script"]:
            line = re.sub(r"\S*/OWNER/raftsim", '"$RAFTSIM_URL"', line)
            yield re.sub(r"\bREVISION\b", '"$RAFTSIM_REVISION"', line)
    yield from job["script"]
    yield from artifacts(job["artifacts"]["paths"])
    if installs:
        yield save


def main():
    services = {"github": github, "gitlab": gitlab}
    installs = "--no-install" not in sys.argv
    words = [word for word in sys.argv[1:] if word != "--no-install"]
    if not words or words[0] not in services:
        sys.exit(__doc__)
    changes = dict(word.split("=", 1) for word in words[1:])
    script = "\n".join(["set -eux", *services[words[0]](changes, installs)])
    if not installs:
        print(f"export RAFTSIM_TREE={shlex.quote(str(CI.parents[1]))}")
        script = re.sub("/usr/(share|include)/raftsim", '"$RAFTSIM_TREE"', script)
    print(script)


if __name__ == "__main__":
    main()
