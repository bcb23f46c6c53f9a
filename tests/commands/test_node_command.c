/* Adapters that are loaded: what --node finds, refuses and runs. */
#include <criterion/criterion.h>

#include "tests/commands/shell_harness.h"

static const char prelude[] =
    "echo '{\"description\": \"x\", \"duration\": \"1s\"}' >good.json\n"
    "echo '{\"description\": \"x\", \"duration\": \"3s\", \"faults\": "
    "[{\"at\": "
    "\"500ms\", \"crash\": \"leader\", \"for\": \"300ms\"}], \"nemeses\": [{"
    "\"every\": \"400ms\", \"pause\": \"a follower\", \"for\": \"50ms\"}]}' "
    ">crash.json\n"
    "echo '{\"description\": \"x\", \"nodes\": 5, \"duration\": \"9s\"}' "
    ">storm.json\n"
    "run() { $RAFTSIM run \"$@\" 2>&1; }\n"
    "dies=$NODES/dies.so\n";

#define EXPECT_ALL(list)                                                       \
    shell_expect_all(prelude, list, sizeof(list) / sizeof((list)[0]))

Test(node_command, finds_an_adapter)
{
    static const struct shell_expectation list[] = {
        {"run good.json --node builtin", 0, "AS EXPECTED"},
        {"run good.json --node $dies", 0, "AS EXPECTED"},
        {"RAFTSIM_NODES=/nowhere:$NODES $RAFTSIM help --complete -- run --node "
         "di",
         0, "dies\tRaft implementation\n"},
        {"RAFTSIM_NODES=/nowhere:$NODES run good.json --node dies", 0,
         "AS EXPECTED"},
        {"cp $dies mine.so; run good.json --node ./mine.so", 0, "AS EXPECTED"},
        /* It is the very same run. */
        {"for n in builtin $dies; do run crash.json --node $n | grep hash; "
         "done "
         "| uniq | wc -l",
         0, "1\n"},
        {"run crash.json --seed 3 --node ./none.so", 2,
         "raftsim: --node ./none.so: No such file"},
        {"STRANGE=abort run crash.json --node $dies", 3,
         "crash.json, seed 1: node 3 ended its process in step "},
        {"STRANGE=raise run crash.json --node $dies", 3,
         " s: killed by SIGABRT"},
        /* A worker ends with its node, for the sweep to see. */
        {"RAFTSIM_WORKER=1 STRANGE=abort run crash.json --node $dies", 134,
         "raftsim: seed 1: SIGABRT in step "},
        /* The trace is whole, and ends with the input that did it. */
        {"STRANGE=abort run crash.json --node $dies --trace t >e; "
         "tail -n 1 t | grep -cF \"$(sed -n 's/.*: node \\(.\\) ended .* at "
         "\\([0-9.]*\\) s: .*/\\2] \\1 /p' e | grep . || echo none)\"",
         0, "1\n"},
        {"STRANGE=abort $RAFTSIM run crash.json --node $dies --json --trace t "
         "2>/dev/null; run crash.json --node $dies --trace all >/dev/null; "
         "sed '$d' t >most; head -n $(wc -l <most) all | cmp - most && wc -l "
         "<t >n && [ $(cat n) -gt 200 ] && echo whole",
         0, "whole\n"},
        {"export STRANGE=abort; run crash.json --node $dies --trace t; "
         "$RAFTSIM sweep crash.json --seeds 1..1 --node $dies >/dev/null 2>&1; "
         "grep -cF \"$(tail -n 1 t)\" raftsim-failures/crash-1.json",
         0, "1\n"},
        {"cp $dies mine.so; run good.json --node mine.so", 2,
         "to load a file, give a path with a '/', such as ./mine.so\n"},
        {"run good.json --node none", 2,
         "raftsim: --node none: no none.so in RAFTSIM_NODES or among the "},
    };
    EXPECT_ALL(list);
}

/* $LIBRAFT_MISSING is the reason, or empty if the adapter was built. */
Test(node_command, runs_libraft_or_says_why_not)
{
    static const struct shell_expectation list[] = {
        {"if [ -z \"$LIBRAFT_MISSING\" ]; then says='AS EXPECTED'; "
         "else says=\"built without this adapter: $LIBRAFT_MISSING\"; fi; "
         "run good.json --node libraft | grep -cF \"$says\"",
         0, "1\n"},
        /* It knows no time below a millisecond. */
        {"echo '{\"description\": \"x\", \"duration\": \"1s\", \"raft\": "
         "{\"heartbeat_interval\": \"500us\"}}' >fast.json; "
         "[ -n \"$LIBRAFT_MISSING\" ] || run fast.json --node libraft",
         0, ""},
        {"$RAFTSIM help nodes | tr -s ' \\n' ' ' | grep -cF "
         "\"${LIBRAFT_MISSING:-for libraft 0.15 or 0.22 (package }\"",
         0, "1\n"},
    };
    EXPECT_ALL(list);
}

Test(node_command, says_what_is_wrong_with_one)
{
    static const struct shell_expectation list[] = {
        {"run good.json --node $NODES/nothing.so", 3,
         "nothing.so: it has no symbol raftsim_node_type, which an adapter "
         "defines"},
        {"run good.json --node $NODES/abi.so", 3,
         "abi.so: it was built for node interface 2, but this raftsim has 1"},
        {"run good.json --node $NODES/size.so", 3,
         "size.so: its function table has only 16 bytes"},
        {"run good.json --node $NODES/name.so", 3,
         "name.so: its name is invalid: use letters"},
        {"run good.json --node $NODES/step.so", 3, "step.so: step() is NULL"},
        {"echo x >x.so; run good.json --node ./x.so", 3,
         "raftsim: cannot load ./x.so: "},
        {"run good.json --node $NODES/stuck.so", 3,
         "virtual time does not advance"},
        {"run storm.json --node $NODES/storm.so", 3,
         "SEND while 1000000 messages"},
        {"$RAFTSIM sweep good.json --seeds 1..9 --node $NODES/abi.so 2>&1", 3,
         "it was built for node interface 2"},
    };
    EXPECT_ALL(list);
}

#define FAILS                                                                  \
    "export STRANGE=kill; $RAFTSIM sweep crash.json --seeds 1..3 --node "      \
    "$dies --failures f >o 2>/dev/null; "

/* A node that ends its process does not end that of who looks into it. */
Test(node_command, replays_and_explains_one_that_dies)
{
    static const struct shell_expectation list[] = {
        {FAILS "$RAFTSIM replay f/crash-1.json 2>&1", 3,
         "STILL FAILING in the same way"},
        {FAILS "$RAFTSIM replay f/crash-1.json 2>&1", 3,
         "The node ended its process again: killed by SIGKILL"},
        {FAILS "unset STRANGE; $RAFTSIM replay f/crash-1.json 2>&1", 0,
         "NOT FAILING any more"},
        {FAILS "$RAFTSIM replay --json f/crash-1.json 2>&1", 3,
         "\"replay\":{\"end\":\"same\"}"},
        {FAILS "$RAFTSIM explain f/crash-1.json 2>&1", 0,
         "The last steps before the node ended its process, as saved"},
        {FAILS "$RAFTSIM explain --json f/crash-1.json 2>&1", 0,
         "\"verdict\":\"died\""},
        {FAILS "$RAFTSIM sweep good.json --seeds 1..2 --corpus f --node $dies "
               "2>/dev/null",
         3, "corpus, crash-1.json: still failing: killed by SIGKILL"},
    };
    EXPECT_ALL(list);
}

Test(node_command, goes_the_whole_way)
{
    static const struct shell_expectation list[] = {
        {FAILS "cat o", 0,
         "crash.json, seed 1: killed by SIGKILL\ncrash.json, seed 2: killed"},
        {FAILS "cat o", 0, " shrink f/crash-1.json\n"},
        {FAILS "grep -c '\"node\": \"/.*/dies.so\"' f/crash-1.json", 0, "1\n"},
        {FAILS "grep -o 'crash.json --seed 1 --node [^ ]*dies.so' o", 0,
         "dies"},
        /* Of this node, or of another one. */
        {FAILS "$RAFTSIM replay f/crash-1.json >/dev/null; echo $?", 0, "3\n"},
        {FAILS "$RAFTSIM replay f/crash-1.json --node builtin", 0,
         "NOT FAILING any more"},
        {FAILS "STRANGE= $RAFTSIM replay f/crash-1.json --node $NODES/abi.so "
               "2>&1",
         3, "interface 2"},
        /* What a process ends with is made small. */
        {FAILS "$RAFTSIM shrink f/crash-1.json -o min.json 2>&1; grep -c "
               "nemeses min.json; run min.json --node $dies >/dev/null; "
               "[ $? = 3 ] && run min.json",
         0, " steps; some randomness is left; reproduce it with"},
        {FAILS "$RAFTSIM shrink crash.json --seed 2 --node $dies -o min.json "
               "2>/dev/null; run min.json --node $dies >/dev/null; "
               "[ $? = 3 ]",
         0, ""},
        {"STRANGE=exit $RAFTSIM shrink crash.json --node $dies 2>&1", 2,
         "ended its process without a signal"},
        {"STRANGE=exit $RAFTSIM sweep crash.json --seeds 1..2 --node $dies "
         "--failures f 2>/dev/null",
         3, "Failures are saved in f.\n"},
    };
    EXPECT_ALL(list);
}

Test(node_command, is_in_the_reports)
{
    static const struct shell_expectation list[] = {
        {"s() { $RAFTSIM sweep good.json --seeds 1..50 \"$@\" >/dev/null 2>&1; "
         "}; s --shard 1/2 --json 1 --node $dies; s --shard 2/2 --json 2; "
         "$RAFTSIM merge 1 2 2>&1",
         2, "2: it ran another Raft implementation (--node) than the"},
        {"s() { $RAFTSIM sweep good.json --seeds 1..50 --node $dies \"$@\" "
         ">/dev/null 2>&1; }; s --shard 1/2 --json 1; s --shard 2/2 --json 2; "
         "s "
         "--json 3; $RAFTSIM merge 1 2 --json m >/dev/null; cmp m 3 && echo "
         "same",
         0, "same\n"},
    };
    EXPECT_ALL(list);
}
