"""Records what the installed headers of a release declare, for headers.sh.

The record of sim/node.h is RELEASE/sim/node.def. It has the functions, fields,
enumerators and constants that no earlier record has, and includes the records that have
the others. A header that has gained nothing gets no record.
"""

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

from clang.cindex import (  # type: ignore[import]
    Cursor,
    CursorKind,
    Index,
    TranslationUnit,
    Type,
    TypeKind,
)

HERE = Path(__file__).resolve().parent
RECORDS = (CursorKind.STRUCT_DECL, CursorKind.UNION_DECL)

# native.h and library.h say that these names, and the fields after these, are private.
PRIVATE_PREFIXES = ("raftsim__", "sim_adapter__", "SIM_ADAPTER__")
LAST_PUBLIC_FIELD = {"struct sim_adapter": "answers"}

# These only define what sim/library.h declares, and programs do not include them.
PRIVATE_HEADERS = "sim/library_"


def spell(kind: Type) -> str:
    """Returns a type as C and C++ both take it. Arrays may grow, and get no length."""
    if kind.kind == TypeKind.CONSTANTARRAY:
        return spell(kind.element_type) + "[]"
    return str(kind.spelling).replace("_Bool", "bool")


def fields(record: Type, path: str = "", offset: int = 0) -> Iterator[str]:
    """Yields the fields of a struct, and those of its members of unnamed types."""
    for field in record.get_fields():
        place = path + field.spelling
        at = offset + field.get_field_offsetof() // 8
        kind = field.type
        if kind.kind == TypeKind.CONSTANTARRAY:
            kind = kind.element_type
        if kind.get_declaration().kind in RECORDS and "(" in kind.spelling:
            if kind != field.type:
                place += "[0]"
            yield from fields(kind, place and place + ".", at)
        else:
            yield f"{place}, {at}, {spell(field.type)}"


def lines_of(cursor: Cursor) -> Iterator[str]:
    """Yields what one declaration promises."""
    if cursor.kind == CursorKind.FUNCTION_DECL:
        yield f"FUNCTION({cursor.spelling}, {spell(cursor.type)})"
    elif cursor.kind == CursorKind.TYPEDEF_DECL:
        kind = spell(cursor.underlying_typedef_type)
        yield f"SAME_TYPE({cursor.spelling}, {kind})"
    elif cursor.kind == CursorKind.ENUM_DECL:
        for each in cursor.get_children():
            name = each.spelling
            grows = name.endswith(("_COUNT", "_ALL"))
            yield f"{'AT_LEAST' if grows else 'VALUE'}({name}, {each.enum_value})"
    elif cursor.kind == CursorKind.MACRO_DEFINITION:
        name, *rest = cursor.get_tokens()
        tokens = [token.spelling for token in rest]
        if rest and rest[0].extent.start.offset == name.extent.end.offset:
            yield f"MACRO({cursor.spelling}{''.join(tokens[:tokens.index(')') + 1])})"
        elif tokens:
            yield f"VALUE({cursor.spelling}, {' '.join(tokens)})"
    elif cursor.kind == CursorKind.STRUCT_DECL and cursor.is_definition():
        struct = cursor.type.spelling
        yield f"SIZE({struct}, {cursor.type.get_size()})"
        for line in fields(cursor.type):
            yield f"FIELD({struct}, {line})"
            if line.partition(",")[0] == LAST_PUBLIC_FIELD.get(struct):
                break


def parse(top: Path, header: str) -> tuple[list[str], list[str]]:
    """Returns the lines of a header's own declarations, and the headers it includes."""
    unit = Index.create().parse(
        str(top / header),
        args=["-xc", "-std=c11", "-D_POSIX_C_SOURCE=200809L", f"-I{top}"],
        options=TranslationUnit.PARSE_DETAILED_PROCESSING_RECORD,
    )
    for problem in unit.diagnostics:
        raise SystemExit(f"{header}: {problem}")
    lines = []
    for cursor in unit.cursor.get_children():
        place = cursor.location.file
        is_private = cursor.spelling.startswith(PRIVATE_PREFIXES)
        if place and place.name == str(top / header) and not is_private:
            lines += lines_of(cursor)
    included = re.findall(r'^#include "(.*)"', (top / header).read_text(), re.MULTILINE)
    return lines, [each for each in included if not each.startswith(PRIVATE_HEADERS)]


def names_in(lines) -> set[str]:
    """Returns what the lines are about, without types, offsets and values."""
    return {",".join(line.split(",")[:2 if "FIELD(" in line else 1]) for line in lines}


@cache
def held_by(record: str) -> frozenset[str]:
    """Returns the lines of a record, and of all that it includes."""
    lines: set[str] = set()
    for line in (HERE / record).read_text().splitlines():
        if line.startswith("#include"):
            lines |= held_by(line.split('"')[1])
        elif not line.startswith("#"):
            lines.add(line)
    return frozenset(lines)


def record(top: Path, release: str, earlier: list[str]) -> None:
    """Writes the records of all headers under `top`."""
    old = [
        str(path.relative_to(HERE))
        for folder in earlier for path in sorted((HERE / folder).rglob("*.def"))
    ]

    @cache
    def visit(header: str) -> tuple[str, set[str]]:
        """Returns the latest record of a header, and the names that the header gives."""
        own, included = parse(top, header)
        inner = [visit(each) for each in included]
        names = names_in(own).union(*(given for _, given in inner))
        path = header.removesuffix(".h") + ".def"
        includes = [each for each in old if each.partition("/")[2] == path][-1:]
        held = set().union(*map(held_by, includes))
        if includes and held >= set(own) and all(
            given & names_in(held) for _, given in inner
        ):
            return includes[0], names

        includes += [each for each, _ in inner]
        held = held.union(*map(held_by, includes))
        # A header that has moved finds its lines in the record of its old path.
        for each in sorted(old, key=lambda each: len(held_by(each))):
            if names_in(held_by(each)) <= names and held_by(each) & set(own) - held:
                includes.append(each)
                held |= held_by(each)
        lines = ["#pragma once", *(f'#include "{each}"' for each in includes)]
        lines += [line for line in own if line not in held]
        file = HERE / release / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text("\n".join(lines) + "\n")
        return f"{release}/{path}", names

    for path in sorted(top.rglob("*.h")):
        name = str(path.relative_to(top))
        if not name.startswith(PRIVATE_HEADERS):
            visit(name)
