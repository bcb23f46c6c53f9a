/* Files as people save them, and what is not written over. */
#include <criterion/criterion.h>

#include "tests/commands/sweep_harness.h"

#define SCENARIO "{\"description\": \"Größe\", \"duration\": \"50ms\"}"
#define SAVED "printf '%s\\n' '" SCENARIO "'"
#define RUN " >x.json; $RAFTSIM run x.json 2>&1"

/* Each letter of ASCII as UTF-16, the lower byte first, and the other way. */
#define LITTLE "printf '{\"description\": \"x\"}' | sed 's/./&\\x00/g'"
#define BIG "printf '{\"description\": \"x\"}' | sed 's/./\\x00&/g'"

Test(files, are_read_as_editors_save_them)
{
    static const struct shell_expectation list[] = {
        {"{ printf '\\357\\273\\277'; " SAVED "; }" RUN, 0, " Größe"},
        {SAVED " | tr '\\n' '\\r'" RUN, 0, "AS EXPECTED"},
        {SAVED " | sed 's/$/\\r/'" RUN, 0, "AS EXPECTED"},
        {"{ printf '\\377\\376'; " LITTLE "; }" RUN, 0, "AS EXPECTED"},
        {"{ printf '\\376\\377'; " BIG "; }" RUN, 0, "AS EXPECTED"},
        {LITTLE RUN, 0, "AS EXPECTED"},
        {BIG RUN, 0, "AS EXPECTED"},
        /* A letter of two pairs, U+1F600; half of it. */
        {"{ printf '\\377\\376'; " LITTLE
         " | sed 's/x\\x00/=\\xd8\\x00\\xde/'; }" RUN,
         0, " 😀"},
        {"{ printf '\\377\\376'; " LITTLE " | sed 's/x\\x00/=\\xd8/'; }" RUN, 2,
         "not UTF-8"},
        {"sweep some.json --seeds 1..40 --json r.json >/dev/null; "
         "{ printf '\\377\\376'; sed 's/./&\\x00/g;s/$/\\n\\x00/' r.json | "
         "head -c "
         "-1; } >s.json; $RAFTSIM merge s.json 2>&1",
         1, "37 of 40 runs as expected"},
        {"sweep some.json --seeds 14..14 >/dev/null; cd raftsim-failures; { "
         "printf '\\357\\273\\277'; cat some-14.json; } >x.json; $RAFTSIM "
         "replay "
         "x.json 2>&1",
         1, "STILL FAILING in the same way"},
    };
    EXPECT_ALL(list);
}

Test(files, say_what_to_write_instead)
{
    static const struct shell_expectation list[] = {
        {"printf '{\"description\": \"x\",\\n}'" RUN, 2,
         "x.json:1:20: remove this comma: nothing follows it\n"},
        {"printf '{ // why\\n\"description\": \"x\"}'" RUN, 2,
         "x.json:1:3: JSON has no comments; remove this one, or write it as a "
         "key: \"comment\": \"...\"\n"},
        {"printf '{“description”: \"x\"}'" RUN, 2,
         "x.json:1:2: this is a typographic quotation mark; write a straight "
         "one: \"\n"},
        {"printf '{\\n\\302\\240 \"description\": \"x\"}'" RUN, 2,
         "x.json:2:1: this is a non-breaking or other special space; write a "
         "normal one\n"},
        {"printf '\\357\\273\\277{é}'" RUN, 2,
         "x.json:1:2: found 'é', where JSON"},
        {"sweep good.json --seeds 1..2 --json r.json >/dev/null; head -c 200 "
         "r.json >s.json; $RAFTSIM merge s.json 2>&1",
         2, "s.json: this file is cut off: its end is missing\n"},
        {"$RAFTSIM replay good.json 2>&1", 2,
         "good.json:1:1: this is not a saved failure; to run a scenario, use "
         "'raftsim run'\n"},
        {"$RAFTSIM good.json 2>&1", 2, "use 'raftsim run good.json'\n"},
        {"$RAFTSIM run good.json --seeds 1000 2>&1", 2,
         "--seeds '1000': write 1..1000 for so many seeds, or 1000..1000 for "
         "one\n"},
    };
    EXPECT_ALL(list);
}

/* By then nobody reads what the command prints. */
Test(files, are_written_when_a_pipe_has_closed)
{
    static const struct shell_expectation list[] = {
        {"sweep some.json --seeds 1..99 --json r.json | head -c 0; $RAFTSIM "
         "merge "
         "r.json | tail -n 3",
         0, " of 99 runs as expected\n"},
        {"$RAFTSIM compare --node builtin good.json --seeds 1..3 -o t | head "
         "-c 0; "
         "head -n 1 t",
         0, "# Comparison\n"},
    };
    EXPECT_ALL(list);
}

/* Any file of raftsim's given to any command that reads another kind. */
Test(files, are_called_by_their_kind)
{
    static const struct shell_expectation list[] = {
        {"sweep some.json --seeds 14..14 >/dev/null; { printf "
         "'\\357\\273\\277'; sed 's/$/\\r/' raftsim-failures/*.json; } >f; "
         "$RAFTSIM check f 2>&1",
         2, "f:1:1: this is a saved failure, not a scenario"},
        {"sweep some.json --seeds 14..14 --json r >/dev/null; mv "
         "raftsim-failures/*.json f; $RAFTSIM run good.json --trace t "
         ">/dev/null; "
         "$RAFTSIM run good.json --json >l; for f in r f t l; do $RAFTSIM "
         "check $f "
         "2>&1; $RAFTSIM replay $f 2>&1 | grep :1:; $RAFTSIM merge $f 2>&1 | "
         "grep "
         "sim:; done",
         0,
         "r:1:1: this is a report of 'raftsim sweep', not a scenario; use "
         "'raftsim merge'\n"
         "r:1:1: this is a report of 'raftsim sweep', not a saved failure; use "
         "'raftsim merge'\n"
         "f:1:1: this is a saved failure, not a scenario; use 'raftsim "
         "replay'\n"
         "raftsim: f: this is a saved failure, not a report of 'raftsim "
         "sweep'; "
         "use 'raftsim replay'\n"
         "t:1:1: this is a trace, not a scenario\n"
         "t:1:1: this is a trace, not a saved failure\n"
         "raftsim: t: this is a trace, not a report of 'raftsim sweep'\n"
         "l:1:1: this is the output of 'raftsim run --json', not a scenario\n"},
    };
    EXPECT_ALL(list);
}

/* Each output over each kind of file: only its own kind is replaced. */
#define OUTPUTS                                                                \
    "mkdir o; cp good.json o/scenario; $RAFTSIM sweep good.json --seeds 1..2 " \
    "--json o/report --junit o/junit >/dev/null 2>&1; for f in story jsonl "   \
    "etcd-tla; do $RAFTSIM run good.json --trace o/$f --trace-format $f "      \
    ">/dev/null; done; printf '{\\n  \"description\": \"Shrunk from x\"}' "    \
    ">o/shrunk; printf '# Notes, seed 1\\n\\nText' >o/notes; : >o/empty; "     \
    "cp -r o before; "
#define OVER(command)                                                          \
    OUTPUTS "for f in o/*; do " command                                        \
            "$f >/dev/null 2>&1; [ $? = 2 ] || echo $f; done"

Test(files, are_written_only_over_their_own_kind)
{
    static const struct shell_expectation list[] = {
        {OVER("$RAFTSIM sweep good.json --seeds 1..1 --json "), 0,
         "o/empty\no/report\n"},
        {OVER("$RAFTSIM merge o/report --junit "), 0, "o/empty\no/junit\n"},
        {OVER("$RAFTSIM run good.json --trace "), 0,
         "o/empty\no/etcd-tla\no/jsonl\no/story\n"},
        {OVER("$RAFTSIM sweep good.json --seeds 1..1 --json ") "; for f in "
                                                               "scenario junit "
                                                               "story jsonl "
                                                               "etcd-tla "
                                                               "shrunk notes; "
                                                               "do cmp o/$f "
                                                               "before/$f || "
                                                               "echo changed; "
                                                               "done",
         0, "o/empty\no/report\n"},
        {"echo '{\"description\": \"x\", \"duration\": \"1s\", \"expect\": "
         "{\"elections_at_most\": 0}}' >few.json; " OVER(
             "$RAFTSIM shrink few.json --time 300ms -o "),
         0, "o/empty\no/shrunk\n"},
        {OVER("$RAFTSIM compare --node builtin good.json --seeds 1..1 -o "), 0,
         "o/empty\n"},
        {"$RAFTSIM compare --node builtin good.json --seeds 1..1 -o t; "
         "$RAFTSIM compare --node builtin good.json --seeds 1..1 -o t",
         0, ""},
        {"sweep some.json --seeds 14..14 >/dev/null; for i in 1 2; do $RAFTSIM "
         "replay raftsim-failures/*.json --trace t >/dev/null; echo $?; done",
         0, "1\n1\n"},
        /* Written by revision 7f2cc16. */
        {"printf '%s\\n' "
         "'{\"tag\":\"trace\",\"event\":{\"name\":\"InitState\"}}' "
         ">t; $RAFTSIM run good.json --trace t && head -n 1 t",
         0, "\n# good.json, seed 1\n"},
        /* What a shell has opened is written on. */
        {"echo before >t; $RAFTSIM run good.json --quiet --trace /dev/stdout "
         ">>t; head -n 2 t",
         0, "before\n# good.json, seed 1\n"},
        {"cp good.json a.json; cp good.json b.json; $RAFTSIM sweep --seeds "
         "1..2 "
         "--json *.json 2>&1; cmp good.json a.json",
         0,
         "raftsim: --json a.json would overwrite a file that is not a report "
         "of 'raftsim sweep'; choose another name, or remove the file first\n"},
    };
    EXPECT_ALL(list);
}
