#!/usr/bin/env python3
"""Prints the HTML template of 'raftsim view', which lacks only a run's data.

The style sheets go in place of @STYLE@, and the modules in place of @MODULES@, as
an import map from "view/NAME" to the text of NAME.js: a page that was opened from a
file cannot load modules by their paths.
"""

import base64
import json
import pathlib
import sys

FOLDER = pathlib.Path(__file__).parent  # has page.html, the styles and the modules
STYLES = ["page.css", "cause.css"]  # the style sheets in FOLDER, in their order


def module_url(path: pathlib.Path) -> str:
    """Returns a data: URL that holds the JavaScript file."""
    text = base64.b64encode(path.read_bytes()).decode()
    return f"data:text/javascript;charset=utf-8;base64,{text}"


def assemble(extra_folders: dict[str, pathlib.Path]) -> str:
    """Returns the page in ASCII. `extra_folders` adds modules, named KEY/NAME."""
    modules = {
        f"{name}/{path.stem}": module_url(path)
        for name, folder in {"view": FOLDER, **extra_folders}.items()
        for path in sorted(folder.glob("*.js"))
    }
    text = (FOLDER / "page.html").read_text(encoding="ascii")
    style = "".join((FOLDER / name).read_text(encoding="ascii") for name in STYLES)
    text = text.replace("@STYLE@", style)
    return text.replace("@MODULES@", json.dumps({"imports": modules}))


if __name__ == "__main__":
    sys.stdout.write(assemble({}))
