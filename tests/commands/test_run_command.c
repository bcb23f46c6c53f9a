/* `raftsim run` with many files or many seeds: which files it takes, and what
 * it prints of failures, of many that are alike, and at the end. */
#include <criterion/criterion.h>

#include "tests/commands/shell_harness.h"

/* good.json goes well with any seed, unmet.json with none. */
static const char prelude[] =
    "unset GITHUB_ACTIONS GITHUB_STEP_SUMMARY\n"
    "echo '{\"description\": \"x\", \"duration\": \"1s\"}' >good.json\n"
    "echo '{\"description\": \"y\", \"duration\": \"1s\", \"expect\": "
    "{\"commits_at_least\": 9999}}' >unmet.json\n"
    "run() { $RAFTSIM run \"$@\"; }\n";

#define EXPECT_ALL(list)                                                       \
    shell_expect_all(prelude, list, sizeof(list) / sizeof((list)[0]))

/* In the order of names, and only what may be a scenario. */
#define FOLDER                                                                 \
    "mkdir s s/d.json; for n in c a b; do cp good.json s/$n.json; done; "      \
    "touch s/x.txt s/.hidden.json; "

Test(run_command, takes_folders)
{
    static const struct shell_expectation list[] = {
        {FOLDER "$RAFTSIM check s", 0, "s/a.json: ok\ns/b.json: ok\ns/c.json"},
        {FOLDER "$RAFTSIM check s/ good.json | tr '\\n' ' '", 0,
         "s/a.json: ok s/b.json: ok s/c.json: ok good.json: ok "},
        {FOLDER "run s --json | grep -o '\"scenario\":\"[^\"]*\"'", 0,
         "\"scenario\":\"s/a.json\"\n\"scenario\":\"s/b.json\"\n"
         "\"scenario\":\"s/c.json\"\n"},
        {FOLDER "run s --seeds 1..2", 0, "6 of 6 runs as expected\n"},
        {"mkdir s; run s 2>&1", 2,
         "no scenario files (*.json) in the folder s"},
        {"mkdir s; $RAFTSIM check good.json s 2>&1", 2, "in the folder s"},
        {"mkdir s; $RAFTSIM check s good.json", 2, "good.json: ok\n"},
    };
    EXPECT_ALL(list);
}

Test(run_command, says_what_its_figures_cover)
{
    static const struct shell_expectation list[] = {
        {"echo '{\"description\": \"x\", \"duration\": \"1s\", \"disk\": "
         "{\"fsync\": \"400ms\"}, \"expect\": {\"progress_within\": \"3s\"}}' "
         "| run -",
         1,
         " without a leader,\n in the first 1.000000 s, before the wait for "
         "progress\n"},
        /* The run ends before any answer. */
        {"echo '{\"description\": \"x\", \"duration\": \"50ms\", \"expect\": "
         "{\"progress_within\": \"never\"}}' | run -",
         0, " session - - - 0.0"},
    };
    EXPECT_ALL(list);
}

/* With the command that shows it again. */
Test(run_command, names_what_failed_at_the_end)
{
    static const struct shell_expectation list[] = {
        {"echo '{' >bad.json; run good.json unmet.json bad.json no.json "
         "good.json 2>/dev/null | tail -n 10 | sed \"s,$RAFTSIM,R,\"",
         0,
         "\nFailures:\n"
         " unmet.json, seed 1: /expect/commits_at_least: expected at least "},
        {"echo '{' >bad.json; run good.json unmet.json bad.json no.json "
         "good.json 2>/dev/null | tail -n 8 | sed \"s,$RAFTSIM,R,\"",
         0,
         "\n R run unmet.json --seed 1\n"
         " bad.json: not valid\n R check bad.json\n"
         " no.json: cannot be read\n R check no.json\n"
         "\n2 of 5 scenarios as expected\n"},
        {"run good.json good.json | grep -c Failures", 1, "0\n"},
    };
    EXPECT_ALL(list);
}

Test(run_command, annotates_for_github)
{
    static const struct shell_expectation list[] = {
        {"export GITHUB_ACTIONS=true; run good.json unmet.json", 1,
         "/unmet.json,title=raftsim%3A seed 1::/expect/"},
        {"export GITHUB_ACTIONS=true; run no.json 2>/dev/null", 2,
         "::error file=no.json,title=raftsim::cannot be read%0A"},
        {"export GITHUB_ACTIONS=true; run unmet.json --seeds 1..30 | "
         "grep -c ^::error",
         0, "10\n"},
        {"export GITHUB_ACTIONS=true; run unmet.json --json | grep -c ::error",
         1, "0\n"},
        {"run unmet.json | grep -c ::error", 1, "0\n"},
    };
    EXPECT_ALL(list);
}

Test(run_command, lists_and_saves_only_some_that_are_alike)
{
    static const struct shell_expectation list[] = {
        {"run unmet.json --seeds 1..30 --failures f | grep -c ', seed '; "
         "ls f | wc -l",
         0, "10\n10\n"},
        {"run unmet.json --seeds 1..30 --failures f --max-alike 3 | "
         "grep -c ', seed '; ls f",
         0, "3\nunmet-1.json\nunmet-2.json\nunmet-3.json\n"},
        {"run unmet.json --seeds 5..30 --failures f", 1,
         "\nunmet.json: 16 more seeds failed like seed 5; not listed or saved "
         "(--max-alike 10)\n0 of 26 runs as expected\n"},
        {"run unmet.json --seeds 1..11", 1,
         "1 more seed failed like seed 1; not listed (--max-alike 10)\n"},
        {"run unmet.json --seeds 1..10 | grep -c alike", 1, "0\n"},
        /* Another kind is counted for itself, and so is another scenario. */
        {"sed s/y/z/ unmet.json >z.json; run unmet.json z.json --seeds 1..4 "
         "--max-alike 2 | grep -c ', seed '",
         0, "4\n"},
        {"run unmet.json --seeds 1..30 --json | wc -l", 0, "30\n"},
        {"run unmet.json --seeds 1..30 --json --failures f 2>&1 >/dev/null", 1,
         "20 more seeds failed like seed 1; not saved (--max-alike 10)\n"},
        {"run good.json --max-alike 0 2>&1", 2, "--max-alike '0': expected a"},
    };
    EXPECT_ALL(list);
}

Test(run_command, doubts_an_expectation_that_no_seed_meets)
{
    static const struct shell_expectation list[] = {
        {"run good.json unmet.json --seeds 1..3", 1,
         "\nunmet.json: none of 3 seeds met /expect/commits_at_least; the "
         "expectation itself may be wrong\nTo reproduce the first failure: "},
        {"run unmet.json --seeds 1..3 | tail -n 1", 0,
         "To explain the first failure: "},
        {"run unmet.json --seeds 1..1 | grep -c itself", 1, "0\n"},
        {"sed s/9999/43/ unmet.json >some.json; run some.json --seeds 1..30 | "
         "grep -c itself",
         1, "0\n"},
    };
    EXPECT_ALL(list);
}

/* What came from standard input cannot be read again by a command alone. */
Test(run_command, gives_commands_that_work)
{
    static const struct shell_expectation list[] = {
        {"run - --seed 3 <unmet.json >out; sed -n 's/^To reproduce it with the "
         "same input: //p' out >c; sh ./c <unmet.json",
         1, "standard input, seed 3\n"},
        {"run - --seed 3 --failures f <unmet.json >out; "
         "sed -n 's/^To reproduce it: //p' out >c; sh ./c </dev/null",
         1, "STILL FAILING in the same way\n"},
        {"run - --seeds 3..4 --failures f <unmet.json >out; sed -n 's/^To "
         "reproduce the first failure: //p' out >c; sh ./c </dev/null",
         1, "STILL FAILING in the same way\n"},
        {"run /dev/stdin --seeds 3..4 <unmet.json", 1,
         "first failure with the same input: "},
        {"cat unmet.json | run - --json", 1, " run - --seed 1\""},
    };
    EXPECT_ALL(list);
}

Test(run_command, can_be_interrupted_between_short_runs)
{
    static const struct shell_expectation list[] = {
        {"timeout --preserve-status -k 9 -s INT 1 $RAFTSIM run good.json "
         "--until-failure",
         130, " runs as expected\n"},
    };
    EXPECT_ALL(list);
}

Test(run_command, can_be_quiet)
{
    static const struct shell_expectation list[] = {
        {"run -q good.json | sed 's/^/>/'", 0, ">1 of 1 scenario as expected"},
        {"run -q good.json good.json | sed 's/^/>/'", 0, ">2 of 2 scenarios"},
        {"run --quiet good.json unmet.json", 1, "FAILED: an expectation"},
        {"run --quiet good.json unmet.json | grep -c times.evaluated", 0,
         "1\n"},
    };
    EXPECT_ALL(list);
}

/* On a terminal, a bar stays on the last line until the end: what is there when
 * the command is killed is the bar. */
#define ON_A_TERMINAL(line)                                                    \
    "script -qec \"timeout -s KILL 2 " line "\" /dev/null | tr '\\r' '\\n' | " \
    "grep . | grep -v Killed | tail -n 1 | cut -c 1-80"

Test(run_command, shows_how_far_it_is)
{
    static const struct shell_expectation list[] = {
        {ON_A_TERMINAL("$RAFTSIM run good.json --seeds 1..99999999"), 0,
         " runs, "},
        {ON_A_TERMINAL(
             "$RAFTSIM run -q good.json --seeds 1..99999999") " | grep -c ' "
                                                              "runs, '",
         1, "0\n"},
        {"timeout -s KILL 2 $RAFTSIM run good.json --seeds 1..99999999 2>&1 | "
         "wc -c",
         0, "0\n"},
    };
    EXPECT_ALL(list);
}
