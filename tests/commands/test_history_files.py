#!/usr/bin/env python3
"""Tests how `raftsim check-history` reads histories of client operations in each of its
formats. Every line must be checked, counted as skipped, or refused with its number.

    test_history_files.py RAFTSIM SOURCE

tests/sim/checks/history_formats has the unit tests of the readers.
"""

import collections
import json
import random
import re
import sys
import unittest

sys.dont_write_bytecode = True
from history_harness import (  # noqa: E402
    without_unseen_result, OWN_HISTORIES, check, check_all, is_linearizable, lines,
    random_history)

# For each abstract value of a history, its equivalent spellings in EDN (Jepsen's
# notation) and in JSON.
VALUES = {
    None: (["nil"], ["null"]),
    "a": (["100", "+100", "100N"], ["100", "100.0", "1e2", "0.1E+3"]),
    "b": (["{:a 1, :b [2]}", "{:b (2) :a 1}"],
          ['{"a": 1, "b": [2]}', '{"b":[2.0],"\\u0061":1}']),
    "c": (["[1 2]", "(1, 2)"], ["[1, 2]", "[ 1.0 , 2 ]"]),
    "d": (["#{1 2}", "#{2 1}"], ["[2, 1]"]),
    "e": (['"100"'], ['"\u00e9"', '"\\u00e9"']),
    "f": (["100.0", "1e2"], ["100.5", "100.50"]),
    "g": (["[[1 2] nil]"], ["[[1,2],null]", "[[1, 2], null]"]),
    "h": ([":nil"], ["false"]),
}

# A line of a history file, and the reason why the reader should skip it, or None.
Line = collections.namedtuple("Line", "text skipped", defaults=[None])


def spelled(chance, is_json):
    """Returns a function that picks a random spelling of a key of VALUES. Here and below,
    `chance` is a random.Random."""
    return lambda value: chance.choice(VALUES[value][is_json])


def as_map(is_json, **fields):
    """Returns a JSON or EDN map of fields that are already spelled; None omits a
    field."""
    form = '"{}": {}' if is_json else ":{} {}"
    return "{" + ", ".join(form.format(name, value) for name, value in fields.items()
                           if value is not None) + "}"


def instants(operations):
    """Returns the starts and ends of the operations in time order, each as (is_end, the
    operation's index, the operation)."""
    found = [(each[field], field == "end", i, each)
             for i, each in enumerate(operations) for field in ("start", "end")
             if field in each]
    return [instant[1:] for instant in sorted(found, key=lambda instant: instant[:3])]


def in_lines(operations, chance):
    """Yields the history as Lines of JSON Lines, one for each operation."""
    spell = spelled(chance, True)
    for each in operations:
        yield Line(as_map(True, **{
            name: spell(value) if name in ("value", "expected") else json.dumps(value)
            for name, value in without_unseen_result(each).items()}))


def in_trace(operations, chance):
    """Yields the history as Lines of a raftsim trace, mixed with other records."""
    yield Line('{"record":"run","version":1}', "other_record")
    for is_end, number, each in instants(operations):
        if chance.random() < 0.3:
            yield Line('{"record":"step","node":1}', "other_record")
        call = {"record": "call", "operation": number, **each}
        del call["start"]
        answer = {"record": "answer", "operation": number, "value": each["value"]}
        if each["kind"] == "cas":
            answer.update(succeeded=True, value=each["expected"])
        yield Line(json.dumps(answer if is_end else call))


def events(operations, chance, is_json, has_tuples):
    """Yields Jepsen's events for the history, each as its fields and the reason to skip
    it, or None. With `has_tuples`, the key is part of the value."""
    spell = spelled(chance, is_json)
    word = '"{}"'.format if is_json else ":{}".format
    pair = ("[{}, {}]" if is_json else "[{} {}]").format
    for is_end, number, each in instants(operations):
        if chance.random() < 0.2:
            yield dict(process=word("nemesis"), type=word("info"), f=word("start"),
                       value=spell(None)), "nemesis"
        value = spell(each["value"] if is_end or each["kind"] != "read" else None)
        if each["kind"] == "cas":
            value = pair(spell(each["expected"]), value)
        key = f'"{each["key"]}"'
        fields = dict(process=[number, f'"c{number}"', word(f"c{number}")][number % 3],
                      type=word("ok" if is_end else "invoke"), f=word(each["kind"]),
                      key=None if has_tuples else key,
                      value=pair(key, value) if has_tuples else value)
        yield fields, None
        if "end" not in each and chance.random() < 0.5:
            yield {**fields, "type": word("info")}, None


def in_edn(operations, chance):
    """Yields the history as Lines of Jepsen's events in EDN, with some comments."""
    for fields, skipped in events(operations, chance, False, chance.random() < 0.5):
        if chance.random() < 0.1:
            yield Line(chance.choice(["; ", "#_"]) + as_map(False, **fields), "comment")
        yield Line(as_map(False, **fields), skipped)


def in_json(operations, chance):
    """Yields the history as Lines of Jepsen's events in JSON."""
    for fields, skipped in events(operations, chance, True, chance.random() < 0.5):
        yield Line(as_map(True, **fields), skipped)


def in_log(operations, chance):
    """Yields the history as Lines of Jepsen's log, mixed with other messages."""
    reported = []
    for fields, skipped in events(operations, chance, False, True):
        if chance.random() < 0.2:
            yield Line("WARN jepsen.core - Process 3 crashed: {:type :invoke, :f :read}",
                       "no_event")
        reported.append("{process}\t{type}\t{f}\t{value}".format(**fields))
        yield Line("INFO jepsen.util - " + reported[-1], skipped)
    yield Line("INFO jepsen.core - Analyzing", "no_event")
    yield from (Line(text, "analysis") for text in reported[:5])


FORMATS = [in_lines, in_edn, in_json, in_log, in_trace]


def text_of(written):
    """Returns the content of a file with these Lines."""
    return "".join(line.text + "\n" for line in written)


def common_history(seed):
    """Returns a random history that every format can express. It has no failed
    compare-and-set, because Jepsen's events cannot express one."""
    operations = random_history(seed, ["read", "read", "write", "cas"])
    return [each for each in operations if each.get("succeeded", True)]


class Formats(unittest.TestCase):
    """One history, written in every format and with values spelled at random."""

    @classmethod
    def setUpClass(cls):
        cls.cases = [(seed, write.__name__, list(write(common_history(seed),
                                                       random.Random(seed))))
                     for seed in range(200) for write in FORMATS]
        cls.found = check_all([text_of(written) for _, _, written in cls.cases])

    def test_every_format_gives_one_verdict(self):
        verdicts = [is_linearizable(common_history(seed)) for seed in range(200)]
        self.assertGreater(verdicts.count(False), 30)
        for (seed, name, written), found in zip(self.cases, self.found):
            self.assertIs(found["linearizable"], verdicts[seed],
                          f"seed {seed} {name}: {found}\n{text_of(written)}")

    def test_every_line_is_accounted_for(self):
        for (seed, name, written), found in zip(self.cases, self.found):
            operations = common_history(seed)
            skipped = {}
            for number, line in enumerate(written, 1):
                if line.skipped:
                    skipped.setdefault(line.skipped, []).append(number)
            self.assertEqual(
                (found.get("operations"), found.get("unknown"),
                 {each["reason"]: (each["count"], each["first_line"])
                  for each in found.get("skipped", [])}),
                (len(operations), sum("end" not in each for each in operations),
                 {reason: (len(at), at[0]) for reason, at in skipped.items()}),
                f"seed {seed} {name}")


def damaged(line):
    """Yields variants of the line in which a word or field is missing, misspelled or
    replaced, or that are cut off. The key "x" is not changed, because that would give
    another valid history."""
    for word in re.finditer(r'"\w+"|:?\w+', line):
        before, text, after = line[:word.start()], word[0], line[word.end():]
        if text != '"x"':
            yield before + re.sub(r"(\w+)", r"\1q", text) + after
            yield from (before + other + after for other in ("", "nil", "{}", '"?"'))
        yield before
    for field in re.finditer(r'("\w+":|:\w+) [^,{}]+(, )?', line):
        yield line[:field.start()] + line[field.end():]


class Damage(unittest.TestCase):
    """Tests that a damaged line never makes a bad history pass without a warning."""

    def test_damage_is_never_passed_in_silence(self):
        """A stale read stays one, or the output shows what was not understood."""
        operations = [
            {"kind": kind, "key": "x", "value": value, "start": 2 * i, "end": 2 * i + 1}
            for i, (kind, value) in enumerate([("write", "a"), ("cas", "h"),
                                               ("read", "a")])]
        operations[1].update(expected="a", succeeded=True)
        for write in FORMATS:
            written = [line.text for line in write(operations, random.Random(1))
                       if not line.skipped]
            texts = ["\n".join([*written[:i], other, *written[i + 1:]])
                     for i, line in enumerate(written) for other in damaged(line)
                     if other.strip()]
            whole, *found = check_all(["\n".join(written), *texts])
            self.assertIs(whole["linearizable"], False)
            self.assertEqual(len(found), len(texts))
            for text, each in zip(texts, found):
                said = [each.get(name) for name in
                        ("skipped", "unknown", "ignored_fields", "remarks")]
                self.assertTrue(each["linearizable"] is not True or any(said), text)

    def test_a_misspelt_field_is_named_with_the_one_that_was_meant(self):
        read = '{"kind": "read", "value": null, "start": 2, "end": 3}'

        def span(more):
            return '{"kind": "write", "value": 7, "start": 0, ' + more + "}\n" + read

        events = edn(("write", 1, 1), ("read", "nil", 1))
        as_json = re.sub(r":(\w+)(?=,)", r'"\1"', events).replace("nil", "null")
        as_json = re.sub(r":(\w+) ", r'"\1": ', as_json)
        cases = [(span(f'"{name}": 1'), name, "end")
                 for name in ("ends", "edn", "end_time", "endTime", "t_end")]
        cases += [(events.replace("}", ", :kye 1}"), "kye", "key"),
                  (as_json.replace("}", ', "keys": 1}'), "keys", "key"),
                  (span('"end": 1, "end_time": 1'), None, None),
                  (span('"endpoint": "a"'), None, None)]
        for (text, name, meant), found in zip(cases, check_all([c[0] for c in cases])):
            remark = (f'The field "{name}" probably means "{meant}", but the verdict '
                      "does not use it; rename it")
            self.assertEqual(found["remarks"], [remark] if name else [], text)

        # Any number may be the missing end, unless another line has both.
        finish, both = check_all([span('"finish": 1'),
                                  span('"node": 1') + span('"node": 1, "end": 1')])
        self.assertIn('The field "finish" may mean "end"', finish["remarks"][0])
        self.assertEqual(both["remarks"], [])


def edn(*steps):
    """Returns one client's history in EDN. Each step is (function, value of the :invoke,
    value of the :ok)."""
    return "".join(as_map(False, process=0, type=end, f=f":{f}", value=value) + "\n"
                   for f, *values in steps
                   for end, value in zip((":invoke", ":ok"), values))


class Values(unittest.TestCase):
    """Tests how unusual values in a history are reported."""

    def test_an_ok_with_another_value_gets_a_remark(self):
        self.assertIn("1 operation is ok with another value than invoked, first in "
                      "line 2", check("-", text=edn(("write", 1, 2)))[1])

    def test_what_users_wrote_stays_text(self):
        odd = "\x1b[2J\x00\x7f\x9b\u00e9"
        texts = [
            lines([{"client": odd, "kind": "read", "key": odd, "value": [odd, {odd: 1}],
                    "start": 0, "end": 1, odd: 1}]),
            json.dumps({"kind": "read", "value": odd, "start": 0, "end": 1, "?": 1},
                       ensure_ascii=False).replace("?", odd),
            edn(("read", "nil", ":\x1b\x9b")), edn(("\x1b\x9b", 1, 1)),
            as_map(False, process=0, type=":invoke", f=":read", start='"\x1b"')
            + as_map(False, process=0, type=":ok", value=1, end='"\x1b"')]
        for text in texts:
            for options in [], ["--json"]:
                code, out = check(*options, "-", text=text)
                self.assertIn(code, (1, 2))
                self.assertNotRegex(out, "[\x00-\x09\x0b-\x1f\x7f-\x9f]")
        named = check_all(texts[:1])[0]["contradiction"]["operations"]
        self.assertEqual(named[0]["client"], odd)


class Files(unittest.TestCase):
    """Tests the encodings of files, and the errors for files that are refused."""

    def test_utf_16(self):
        for name in "appended.edn", "stale-read.jsonl", "with-analysis.log":
            text = (OWN_HISTORIES / name).read_text()
            self.assertEqual(check("-", text=text.encode("utf-16")),
                             check("-", text=text))

    def test_what_is_refused(self):
        event = "{:process 1, :type :invoke, :f :read}\n"
        span = '{"kind": "write", "value": 5, "start": 1, "end": 2}\n'
        for text, line, message in (
                ("", 1, "no operations found"),
                ("hello\n", 1, "no operations found"),
                (event, 1, "no operation is ok"),
                (event + event.replace("invoke", "fail"), 1, "no operation is ok"),
                (span.replace("end", "end_time"), 1,
                 'has an "end"\n  Ignored fields: "end_time".'),
                (event + event, 2, "has not ended"),
                ("\x1f\x8b\x08\0\0\0", 1, "gunzip -c FILE")):
            with self.subTest(text):
                code, out = check("-", text=text.encode("latin-1"))
                self.assertEqual(code, 2)
                self.assertTrue(out.startswith(f"standard input:{line}: "), out)
                self.assertIn(message, out)


if __name__ == "__main__":
    unittest.main()
