#!/usr/bin/env python3
"""What tools/bench makes of its runs; the runs themselves are not made here.

    test_bench.py SOURCE
"""

import os
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
SOURCE = os.path.abspath(sys.argv.pop(1))
sys.path.insert(0, os.path.join(SOURCE, "tools"))

# pylint: disable=wrong-import-position
from benchmark import callgrind, kits, report, runs, table  # noqa: E402

# As callgrind writes it: names that are numbers the second time, code that was
# inlined from b.c, and a call whose cost is that of what was called.
PROFILE = """\
positions: line
events: Ir
ob=(1) /somewhere/measure
fl=(1) /somewhere/build/../sim/a.c
fn=(1) one
10 5
+2 7
fi=(2) /somewhere/build/../sim/b.c
* 11
fe=(1)
-1 13
cob=(2) /somewhere/libc.so.6
cfi=(3) ???
cfn=(2) two
calls=4 100
12 1000

fl=(2)
fn=(3) three
7 17

ob=(2)
fl=(3)
fn=(2)
100 1000

totals: 1053
"""


class Callgrind(unittest.TestCase):
    def test_each_line_counts_for_the_file_it_stands_in(self):
        costs = callgrind.parse(PROFILE.split("\n"))
        self.assertEqual(
            dict(costs),
            {
                "/somewhere/build/../sim/a.c": 5 + 7 + 13,
                "/somewhere/build/../sim/b.c": 11 + 17,
                "/somewhere/libc.so.6": 1000,
            },
        )

    def test_an_area_is_a_folder_of_the_tree(self):
        for name, area in (
            (f"{SOURCE}/build/../sim/engine/queue/event_queue.c", "sim/engine/queue"),
            (f"{SOURCE}/build/../sim/a/new/module.c", "sim/a/new"),
            (f"{SOURCE}/build/../raft/log.h", "raft"),
            (f"{SOURCE}-other/raft/log.c", callgrind.LIBRARY),
            ("./malloc/./malloc/malloc.c", callgrind.LIBRARY),
            ("/usr/lib/libc.so.6", callgrind.LIBRARY),
        ):
            self.assertEqual(callgrind.area_of(name, SOURCE), area, name)

    def test_the_files_of_an_area_add_up(self):
        by_file = {"/x/sim/a.c": 5, "/x/sim/b.h": 7, "/lib/libc.so.6": 3}
        self.assertEqual(
            callgrind.by_area(by_file, "/x"), {"sim": 12, callgrind.LIBRARY: 3}
        )

    def test_a_program_without_line_numbers_has_no_profile(self):
        by_file = {"/x/build/tools/benchmark/measure": 95, "/lib/libc.so.6": 5}
        with self.assertRaisesRegex(RuntimeError, "lacks debug information"):
            callgrind.by_area(by_file, "/x")


class Figures(unittest.TestCase):
    def test_ratios_are_of_the_quickest_runs(self):
        slow = [{"ns": 20, "steps": 2}, {"ns": 400, "steps": 2}]
        fast = [{"ns": 10, "steps": 2}, {"ns": 100, "steps": 2}]
        ratio = runs.ratio(slow, fast, lambda run: run["ns"] / run["steps"])
        self.assertEqual(ratio, runs.Figure(2, 2, 4))

    def test_numbers_have_three_digits_that_count(self):
        for value, text in (
            (0, "0"),
            (0.04211, "0.0421"),
            (3.14159, "3.14"),
            (271.8, "272"),
            (12345, "12,300"),
            (None, table.NOTHING),
        ):
            self.assertEqual(table.number(value), text)
        self.assertEqual(table.size(3 << 19), "1.50 MiB")

    def test_a_spread_is_left_out_where_there_is_none(self):
        self.assertEqual(table.spread(runs.figure([2, 1, 9])), "2.00 (1.00..9.00)")
        self.assertEqual(table.spread(runs.figure([2, 2])), "2.00")

    def test_what_counts_is_the_quickest_run(self):
        ours = [{"ns": 300, "steps": 10}, {"ns": 200, "steps": 10}]
        theirs = [{"ns": 100, "steps": 10}, {"ns": 400, "steps": 10}]
        self.assertEqual(runs.ns_a(ours, "steps"), (20, 20, 30))
        self.assertEqual(
            runs.ratio(ours, theirs, lambda run: run["ns"] / run["steps"]), (2, 0.5, 3)
        )

    def test_kits_are_compared_by_steps_and_by_runs(self):
        def told(steps, *seconds):
            output = f'{{"steps": {steps}}}\n' * 2
            return [{"output": output, "wall_ns": 2e9 * each, "processor_ns": 1e9 * each}
                    for each in seconds]

        self.assertEqual(kits.row_of("lab", told(300, 3, 1), told(600, 4)),
                         ["lab", "600", "300 (2.00x)", "2.00 (4.00x)"])

    def test_a_run_that_fails_is_told_with_what_it_said(self):
        case = runs.Case("broken", ["sh", "-c", "echo because >&2; exit 2"])
        with self.assertRaisesRegex(runs.Failed, "broken: exit code 2: because"):
            runs.run(case)

    def test_a_run_out_of_memory_is_told_as_that(self):
        case = runs.Case("greedy", [sys.executable, "-c", "'x' * (1 << 30)"])
        with self.assertRaises(runs.OutOfMemory):
            runs.run(case, 1 << 29)


class Command(unittest.TestCase):
    def bench(self, *arguments):
        return subprocess.run(
            [sys.executable, os.path.join(SOURCE, "tools", "bench"), *arguments],
            capture_output=True,
            text=True,
            check=False,
        )

    def test_help_tells_of_each_group(self):
        told = self.bench("--help")
        self.assertEqual(told.returncode, 0)
        groups = self.bench("nonsense").stderr.partition("there are ")[2].split(",")
        self.assertGreater(len(groups), 10)
        for group in map(str.strip, groups):
            self.assertIn(f"\n  {group} ", told.stdout)

    def test_output_keeps_the_other_sections(self):
        self.assertIn("--output FILE", self.bench("--help").stdout)
        with tempfile.NamedTemporaryFile("r") as file:
            report.write(file.name, ["## A\n\n1", "## B\n\n2"])
            report.write(file.name, ["## A\n\n3"])
            self.assertEqual(file.read(), "## A\n\n3\n\n## B\n\n2\n")

    def test_bad_usage(self):
        for arguments, said in (
            (["nonsense"], "no group 'nonsense'"),
            (["--repeats", "0"], "--repeats: at least 1"),
        ):
            told = self.bench(*arguments)
            self.assertEqual(told.returncode, 2)
            self.assertIn(said, told.stderr)


if __name__ == "__main__":
    unittest.main()
