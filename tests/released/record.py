#!/usr/bin/env python3
"""Records what public headers declare, so that tests/released/headers.sh can compare.

usage: record.py TOP OUTPUT HEADER...
    record.py . tests/released sim/node.h sim/simulation.h

One file a header: its functions, struct fields, enumerators and constants, and
the records of the headers it includes. Needs Debian's python3-clang.
"""

import sys
from collections.abc import Iterator
from pathlib import Path

from clang.cindex import (  # type: ignore[import]
    Cursor,
    CursorKind,
    Index,
    TranslationUnit,
    Type,
    TypeKind,
)

RECORDS = (CursorKind.STRUCT_DECL, CursorKind.UNION_DECL)


def name_of(header: str) -> str:
    """The record of "sim/scenario/actions.h" is "scenario_actions.def"."""
    return "_".join(Path(header).with_suffix("").parts[1:]) + ".def"


def spell(kind: Type) -> str:
    """A type as C and C++ both take it. Arrays may grow: they have no length."""
    if kind.kind == TypeKind.CONSTANTARRAY:
        return spell(kind.element_type) + "[]"
    return str(kind.spelling).replace("_Bool", "bool")


def fields(record: Type, path: str = "", offset: int = 0) -> Iterator[str]:
    """The fields of a struct, and those of its members whose types have no name."""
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
    """What one declaration promises."""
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
        tokens = [token.spelling for token in cursor.get_tokens()][1:]
        if tokens:
            yield f"VALUE({cursor.spelling}, {' '.join(tokens)})"
    elif cursor.kind == CursorKind.STRUCT_DECL and cursor.is_definition():
        struct = cursor.type.spelling
        yield f"SIZE({struct}, {cursor.type.get_size()})"
        for line in fields(cursor.type):
            yield f"FIELD({struct}, {line})"


def record(top: Path, header: str, headers: list[str]) -> str:
    """The record of one header."""
    unit = Index.create().parse(
        str(top / header),
        args=["-xc", "-std=c11", f"-I{top}"],
        options=TranslationUnit.PARSE_DETAILED_PROCESSING_RECORD,
    )
    for problem in unit.diagnostics:
        sys.exit(f"{header}: {problem}")
    guard = "RELEASED_" + name_of(header).removesuffix(".def").upper()
    text = [f"/* {header} */", f"#ifndef {guard}", f"#define {guard}"]
    for each in unit.get_includes():
        inner = each.include.name.removeprefix(f"{top}/")
        if each.depth == 1 and inner in headers:
            text.append(f'#include "{name_of(inner)}"')
    for cursor in unit.cursor.get_children():
        place = cursor.location.file
        if place and place.name == str(top / header):
            text += lines_of(cursor)
    return "\n".join([*text, "#endif", ""])


def main() -> None:
    """See above."""
    top, output, headers = Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3:]
    for header in headers:
        (output / name_of(header)).write_text(record(top, header, headers))


if __name__ == "__main__":
    main()
