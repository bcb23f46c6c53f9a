#!/usr/bin/env python3
"""Prints a text file as a C array.

embed.py FILE NAME   "const char NAME[]", with the bytes of FILE and a zero
"""

import pathlib
import sys


def main() -> None:
    path, name = sys.argv[1:]
    text = pathlib.Path(path).read_bytes()
    if not text.isascii() or 0 in text:
        sys.exit(f"embed: {path}: only ASCII text can be embedded")
    print(f"extern const char {name}[];\nconst char {name}[] = {{")
    for at in range(0, len(text), 16):
        print("".join(f"{byte}," for byte in text[at : at + 16]))
    print("0};")


if __name__ == "__main__":
    main()
