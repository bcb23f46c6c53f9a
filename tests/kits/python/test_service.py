"""Tests how service.py turns what a user's write() and read() give into outcomes."""

from kit import Table, mistake, module

service = module("service")
Refused = module("node").Refused

UNCLEAR = ("Return the value that write() was given, or \"\" if the server says that the "
           "key has none. Raise an exception if the server refuses, fails or does not "
           "answer.")


def ending(thing):
    return (None, thing) if isinstance(thing, BaseException) else (thing, None)


class Writes(Table):
    ROWS = {
        "True": (True, "ok"),
        "False": (False, "unknown"),
        "None": (None, "unknown"),
        "an exception": (RuntimeError("not the leader"), "unknown"),
        "a certain refusal": (Refused(), "refused"),
        "a text": ("ERROR", mistake(
            "write() returned 'ERROR'. Return True if that is the server's OK, and False "
            "otherwise.")),
        "a status": (1, mistake("write() returned 1.")),
        "a reply": ({"ok": False}, mistake("write() returned {'ok': False}.")),
    }

    def run_row(self, thing):
        return service.result_of_write(*ending(thing))["outcome"]


class Reads(Table):
    ROWS = {
        "a value": ("cmd0ax", ("ok", ["0a"])),
        "a line of bytes": (b"VALUE cmd0ax\r\n", ("ok", ["0a"])),
        "no value": ("", ("ok", None)),
        "a dict without the key": (KeyError("k0"), ("ok", None)),
        "a reply without a value": (KeyError("value"), ("unknown", None)),
        "a timeout": (TimeoutError(), ("unknown", None)),
        "None": (None, mistake(f"read() returned None. {UNCLEAR}")),
        "False": (False, ("ok", [])),
        "an error text": ("NOT_LEADER", ("ok", [])),
        "a reply": ({"v": "cmd0ax"}, ("ok", [])),
        "two values": ("cmd0ax cmd0bx", ("ok", ["0a", "0b"])),
    }

    def run_row(self, thing):
        result = service.result_of_read("k0", *ending(thing))
        return result["outcome"], result.get("values")


class ReadsOfLists(Table):
    ROWS = {
        "a text": ("cmd0ax, cmd0bx", ("ok", ["0a", "0b"])),
        "a value twice": (["cmd0ax", b"cmd0ax"], ("ok", ["0a", "0a"])),
        "an empty list": ([], ("ok", None)),
        "a list of errors": (["failed"], ("ok", [])),
    }

    def run_row(self, thing):
        result = service.result_of_read("k0", *ending(thing), has_lists=True)
        return result["outcome"], result.get("values")
