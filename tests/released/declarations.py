"""Records what the installed headers of a release declare, for headers.sh.

The record of sim/node.h is record/sim/node.def. It has the functions, fields,
enumerators and constants of that header itself.
"""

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


def parse(top: Path, header: str) -> list[str]:
    """Returns the lines of a header's own declarations."""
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
    return lines


def record(top: Path, folder: Path) -> None:
    """Writes the records of all headers under `top`."""
    for path in sorted(top.rglob("*.h")):
        header = str(path.relative_to(top))
        if not header.startswith(PRIVATE_HEADERS):
            file = (folder / header).with_suffix(".def")
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text("".join(line + "\n" for line in parse(top, header)))
