"""The sources that a release installs into lib/raftsim and share/raftsim.

A later installation removes those that it lacks: see tools/share/remove_old_files.py.
"""

import json
import re
import runpy
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
PLACE = re.compile(r"/(lib|share)(?:64|/[\w-]+-linux-\w+)?/raftsim/(.+)")
# Meson lists a folder as a whole, even if it leaves these files out.
EXCLUDED = {"lib/go/README.md", "lib/servers/README.md"}


def installed_sources(build: Path) -> dict[str, Path]:
    """Returns each source by a path such as lib/go/probe/main.go. The build only has to
    be configured."""
    targets = json.loads((build / "meson-info/intro-installed.json").read_bytes())
    sources = {}
    for name, target in targets.items():
        source = (build / name).resolve()
        if source.is_relative_to(build) and not target.endswith(".md"):
            continue  # What is built may be optional, so of that only pages are removed.
        for file in source.rglob("*") if source.is_dir() else [source]:
            place = PLACE.search(str(target / file.relative_to(source)))
            if place and file.is_file() and file.suffix != ".pyc":
                sources["/".join(place.groups())] = file
    return {path: file for path, file in sources.items() if path not in EXCLUDED}


def record_sources(build: Path) -> None:
    remover = runpy.run_path(str(TOP / "tools/share/remove_old_files.py"))
    known = remover["released_files"]()
    pages = runpy.run_path(str(TOP / "tools/share/guides.py"))["installed_pages"](TOP)
    adapted = {TOP / path: content for path, content in pages.items()}
    for path, source in installed_sources(build).items():
        known.setdefault(path, set()).add(remover["digest"](source.read_bytes()))
        if source in adapted:
            known[path].add(remover["digest"](adapted[source]))

    comment = remover["RECORD"].read_text("utf-8").splitlines()[0]
    rows = [" ".join([path, *sorted(known[path])]) for path in sorted(known)]
    remover["RECORD"].write_text("\n".join([comment, *rows, ""]), "utf-8")
