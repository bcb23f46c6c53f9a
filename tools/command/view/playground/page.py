#!/usr/bin/env python3
"""Prints the playground: the page of 'raftsim view' with the simulator in it.

page.py MODULE SCENARIO...

MODULE is the simulator as WebAssembly. It and the scenarios are packed (zlib) and
written in base64, as the page of a run has its records.
"""

import base64
import json
import pathlib
import sys
import zlib

HERE = pathlib.Path(__file__).parent  # the folder with the playground's JS, CSS and HTML
sys.path.insert(0, str(HERE.parent))
sys.dont_write_bytecode = True

import assemble  # noqa: E402  # pylint: disable=wrong-import-position


def packed_element(name: str, content: bytes) -> str:
    """Returns an inert <script> element with this id and the compressed content."""
    text = base64.b64encode(zlib.compress(content, 9)).decode()
    return f'<script type="text/plain" id="{name}">{text}</script>'


def read(name: str) -> str:
    """Returns the text of a file in this folder."""
    return (HERE / name).read_text(encoding="ascii")


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    module = pathlib.Path(sys.argv[1]).read_bytes()
    files = [pathlib.Path(path) for path in sys.argv[2:]]
    shipped = {path.stem: path.read_text(encoding="utf-8") for path in files}
    scenarios = json.dumps(shipped).encode()
    data = packed_element("module", module) + "\n" + packed_element("shipped", scenarios)
    picture = '<div id="picture">'
    page = assemble.assemble({"play": HERE})
    for anchor, text in (
        ("'unsafe-inline' data:", "'unsafe-inline' 'wasm-unsafe-eval' data:"),
        ("<title>raftsim</title>", "<title>raftsim playground</title>"),
        ("</style>", read("playground.css") + "</style>"),
        ('  <nav id="tools"', read("controls.html") + '  <nav id="tools"'),
        (picture, picture + '<div id="future"></div>'),
        ('<script type="text/plain" id="run">@RUN@</script>', data),
        ('import "view/main"', 'import "play/main"'),
    ):
        if page.count(anchor) != 1:
            sys.exit(f"the page has {page.count(anchor)} times {anchor}")
        page = page.replace(anchor, text)
    sys.stdout.write(page)


if __name__ == "__main__":
    main()
