/* What tested nothing is said, and is a failure with --strict. */
#include <criterion/criterion.h>

#include "tests/commands/shell_harness.h"

/* Scenarios of five seconds with these keys: in a pipe, or as a file. */
static const char prelude[] =
    "unset GITHUB_ACTIONS GITHUB_STEP_SUMMARY\n"
    "with() { printf '{\"description\": \"x\", \"duration\": \"5s\", %s}' "
    "\"$1\"; }\n"
    "run() { with \"$1\" | $RAFTSIM run - --strict | grep -A 9 Remarks; }\n"
    "code() { with \"$1\" | $RAFTSIM run - --strict >/dev/null; }\n";

#define EXPECT_ALL(list)                                                       \
    shell_expect_all(prelude, list, sizeof(list) / sizeof((list)[0]))

#define STEPS(steps) "'\"faults\": [" steps "]'"

Test(remarks, steps_that_changed_nothing)
{
    static const struct shell_expectation list[] = {
        {"run " STEPS("{\"at\": \"1s\", \"crash\": 1}, "
                      "{\"at\": \"2s\", \"crash\": 1}"),
         0, "/faults/1: the step \"crash\" had no effect: no node that it "},
        {"code " STEPS("{\"at\": \"1s\", \"crash\": 1}, "
                       "{\"at\": \"2s\", \"crash\": 1}"),
         1, ""},
        {"run " STEPS("{\"at\": \"1s\", \"resume\": 1}"), 0,
         "/faults/0: the step \"resume\" had no effect: no node that it "},
        {"run " STEPS("{\"at\": \"1s\", \"restart\": \"crashed\"}"), 0,
         "/faults/0: the step \"restart\" had no effect"},
        {"run " STEPS("{\"at\": \"1s\", \"heal\": \"all\"}"), 0,
         "/faults/0: the step \"heal\" had no effect: nothing was broken"},
        {"run " STEPS("{\"at\": \"1s\", \"heal\": \"network\"}"), 0,
         "/faults/0: the step \"heal\" had no effect: nothing was broken"},
        {"run '\"nodes\": 1, \"faults\": [{\"at\": \"1s\", \"isolate\": 1}]'",
         0, "/faults/0: the step \"isolate\" had no effect: it separated no"},
        {"run " STEPS("{\"at\": \"1s\", \"partition\": [\"all\"]}"), 0,
         "/faults/0: the step \"partition\" had no effect: it separated no"},
        {"run " STEPS("{\"at\": \"1s\", \"add\": 2}"), 0,
         "/faults/0: the step \"add\" had no effect: the members already "},
        {"run " STEPS("{\"at\": \"1s\", \"crash\": 1}, {\"at\": \"2s\", "
                      "\"crash\": 1, \"optional\": true}"),
         0, "/faults/1: the step \"crash\" had no effect"},
        {"run " STEPS("{\"when\": {\"term_reached\": 99}, \"crash\": 1, "
                      "\"optional\": true}"),
         0, "/faults/0: the optional step \"crash\" never happened: it has"},
        /* What the scenario allows is said, and is no failure. */
        {"code " STEPS("{\"when\": {\"term_reached\": 99}, \"crash\": 1, "
                       "\"optional\": true}"),
         0, ""},
    };
    EXPECT_ALL(list);
}

#define DOWN "{\"at\": \"1s\", \"crash\": 3}, {\"at\": \"2s\", "
#define IDLE_LINKS                                                             \
    "had no effect: each link that it selected led to or from a node that "    \
    "was "

/* They took effect, but on nothing that was there to feel it. */
Test(remarks, steps_that_no_node_felt)
{
    static const struct shell_expectation list[] = {
        {"run " STEPS(DOWN "\"isolate\": 3}"), 0,
         "/faults/1: the step \"isolate\" " IDLE_LINKS "down all the time"},
        {"run " STEPS(DOWN "\"partition\": [[1, 2], [3]], \"for\": \"1s\"}"), 0,
         "/faults/1: the step \"partition\" " IDLE_LINKS},
        {"run " STEPS(DOWN "\"cut\": {\"from\": \"clients\", \"to\": 3}}"), 0,
         "/faults/1: the step \"cut\" " IDLE_LINKS},
        {"run " STEPS(DOWN
                      "\"link\": {\"from\": 1, \"to\": 3, \"delay\": \"1s\"}}"),
         0, "/faults/1: the step \"link\" " IDLE_LINKS},
        {"run " STEPS(DOWN "\"disk\": {\"nodes\": 3, \"fsync\": \"1s\"}}"), 0,
         "/faults/1: the step \"disk\" had no effect: no node that it selected "
         "wrote anything in that time"},
        {"run '\"workload\": {\"clients\": 0}, \"faults\": [{\"at\": \"2s\", "
         "\"disk\": {\"nodes\": 1, \"hangs\": true}, \"for\": \"1s\"}]'",
         0, "/faults/0: the step \"disk\" had no effect: no node that "},
        {"run " STEPS(DOWN "\"clock\": {\"nodes\": 3, \"rate\": \"9%\"}}"), 0,
         "/faults/1: the step \"clock\" had no effect: no node that it "
         "selected "
         "was up in that time"},
        {"run " STEPS("{\"at\": \"1s\", \"clock\": {\"nodes\": 1, \"rate\": "
                      "\"0%\"}}"),
         0,
         "/faults/0: the step \"clock\" had no effect: what it sets was so "
         "before"},
        {"run " STEPS("{\"at\": \"1s\", \"link\": {\"from\": 1, \"to\": 2, "
                      "\"drop\": \"0%\"}}"),
         0, "/faults/0: the step \"link\" had no effect: what it sets was so"},
        {"run " STEPS("{\"at\": \"1s\", \"disk\": {\"nodes\": 1, "
                      "\"fsync_errors\": 0}}"),
         0, "/faults/0: the step \"disk\" had no effect: what it sets was so"},
        {"run " STEPS(DOWN "\"pause\": 3, \"for\": \"1s\"}"), 0,
         "/faults/1: the step \"pause\" had no effect: no node that it "
         "selected "
         "was running"},
        {"run '\"clocks\": [{\"nodes\": 1, \"rate\": \"0%\"}]'", 0,
         "/clocks/0: this changes no clock: a \"rate\" of 0% is the usual one"},
        {"run " STEPS("{\"at\": \"1s\", \"crash\": 3}") "', \"nemeses\": "
                                                        "[{\"every\": \"1s\", "
                                                        "\"from\": \"1s\", "
                                                        "\"isolate\": 3}]'",
         0, "/nemeses/0: the nemesis \"isolate\" never struck: each link "},
        /* The node comes back before the fault ends. */
        {"code " STEPS("{\"at\": \"1s\", \"crash\": 3, \"for\": \"1s\"}, "
                       "{\"at\": \"1500ms\", \"isolate\": 3, \"for\": \"1s\"}"),
         0, ""},
        {"code " STEPS("{\"at\": \"1s\", \"clock\": {\"nodes\": 1, \"rate\": "
                       "\"9%\"}}, {\"at\": \"2s\", \"clock\": {\"nodes\": 1, "
                       "\"rate\": \"0%\"}}"),
         0, ""},
        /* A seed may draw a usual clock. */
        {"code '\"clocks\": [{\"nodes\": 1, \"rate\": {\"one_of\": [\"0%\", "
         "\"0%\"]}}]'",
         0, ""},
    };
    EXPECT_ALL(list);
}

Test(remarks, are_for_programs_as_well)
{
    static const struct shell_expectation list[] = {
        {"with " STEPS("{\"at\": \"1s\", \"resume\": 1}") " | $RAFTSIM run - "
                                                          "--json --strict",
         1, "\"verdict\":\"tested_nothing\",\"exit_code\":1,"},
        {"with " STEPS("{\"at\": \"1s\", \"resume\": 1}") " | $RAFTSIM run - "
                                                          "--json",
         0,
         "\"remarks\":[{\"id\":\"no_effect\",\"pointer\":\"/faults/0\","
         "\"text\":\""},
    };
    EXPECT_ALL(list);
}

Test(remarks, steps_that_did_something)
{
    static const struct shell_expectation list[] = {
        {"code " STEPS("{\"at\": \"1s\", \"restart\": 1}, "
                       "{\"at\": \"2s\", \"pause\": 1, \"for\": \"1s\"}"),
         0, ""},
        /* It is down for longer than by the first alone. */
        {"code " STEPS("{\"at\": \"1s\", \"crash\": 1, \"for\": \"1s\"}, "
                       "{\"at\": \"1500ms\", \"crash\": 1, \"for\": \"1s\"}"),
         0, ""},
        {"code " STEPS("{\"at\": \"1s\", \"crash\": 1, \"for\": \"1s\"}, "
                       "{\"at\": \"1500ms\", \"crash\": 1, \"for\": \"1ms\"}"),
         1, ""},
        {"code " STEPS("{\"at\": \"1s\", \"isolate\": 1}, "
                       "{\"at\": \"2s\", \"heal\": \"all\"}"),
         0, ""},
        /* That the node refuses to start is an effect. */
        {"code " STEPS("{\"at\": \"1s\", \"crash\": 2}, "
                       "{\"at\": \"2s\", \"corrupt\": 2}, "
                       "{\"at\": \"3s\", \"restart\": 2}"),
         0, ""},
    };
    EXPECT_ALL(list);
}

#define NEMESIS(rest)                                                          \
    "'\"nemeses\": [{\"crash\": 1, \"for\": \"9ms\", " rest "}]'"

Test(remarks, random_faults_that_never_struck)
{
    static const struct shell_expectation list[] = {
        {"run " NEMESIS("\"every\": \"20s\""), 0,
         "/nemeses/0: the nemesis \"crash\" never struck: its first turn "},
        {"run " NEMESIS("\"when\": {\"writing\": 1, \"what\": \"snapshot\"}"),
         0, "never struck: {\"writing\": 1, \"what\": \"snapshot\"} never "},
        {"run " NEMESIS("\"when\": {\"writing\": 1}, \"odds\": 0"), 0,
         "never struck: its event happened, but its \"odds\""},
        {"run '\"nemeses\": [{\"every\": \"1s\", \"resume\": \"paused\"}]'", 0,
         "never struck: no node that it selected was paused"},
        {"code " NEMESIS("\"every\": \"1s\""), 0, ""},
        /* One seed may lack it, but not all. */
        {"run " NEMESIS("\"every\": \"1s\", \"chance\": 0"), 0,
         "/nemeses/0: left out of this run, by \"chance\" or --without\n\nAS "
         "EXPECTED"},
        {"with " NEMESIS(
             "\"every\": \"1s\", \"chance\": 0") " >a; "
                                                 "$RAFTSIM run a --strict "
                                                 "--seeds 1..3",
         1, "/nemeses/0 (every seed): this nemesis was left out of the run"},
        {"with " NEMESIS(
             "\"every\": \"1s\", \"chance\": \"50%\"") " >a; "
                                                       "$RAFTSIM run a "
                                                       "--strict --seeds 1..20",
         0, "20 of 20 runs as expected\n"},
        {"run '\"network\": {\"drop\": \"1ppm\"}'", 0,
         "/network/drop: no message was lost"},
        {"run '\"network\": {\"messages\": [{\"from\": 1, \"kind\": "
         "\"install_request\", \"lost\": true}]}'",
         0, "/network/messages/0: no message matched this rule"},
    };
    EXPECT_ALL(list);
}

Test(remarks, clients_and_expectations)
{
    static const struct shell_expectation list[] = {
        {"run " STEPS("{\"at\": \"0s\", \"cut\": {\"from\": \"clients\", "
                      "\"to\": \"all\", \"both_ways\": true}}"),
         0, "/workload: no client was ever answered by a server"},
        {"run '\"workload\": {\"start\": \"5s\"}'", 0,
         "/workload: no client was ever answered by a server"},
        {"code '\"workload\": {\"clients\": 0}'", 0, ""},
        {"run " STEPS("{\"at\": \"1s\", \"crash\": \"all\"}, "
                      "{\"at\": \"2s\", \"propose\": {\"to\": 1, \"key\": "
                      "\"k\"}}, {\"at\": \"3s\", \"read\": {\"to\": 2, "
                      "\"key\": \"k\"}}"),
         0,
         "/faults/1: no server answered the client of this step within "
         "the \"duration\"\n /faults/2: no server answered the client"},
        {"code " STEPS("{\"at\": \"1s\", \"crash\": 1}, {\"at\": \"2s\", "
                       "\"propose\": {\"to\": 1, \"key\": \"k\"}}, {\"at\": "
                       "\"4999ms\", \"read\": {\"to\": 2, \"key\": \"k\"}}"),
         0, ""},
        {"run '\"workload\": {\"operations\": {\"set\": 1, \"read_lease\": "
         "1}}'",
         0,
         "/workload/operations/read_lease: each of these reads goes through a "
         "majority, because \"lease_reads\" is off in \"raft\""},
        {"code '\"raft\": {\"lease_reads\": true}, \"workload\": "
         "{\"operations\": {\"set\": 1, \"read_lease\": 1}}'",
         0, ""},
        {"run '\"expect\": {\"leader_within\": \"1s\", \"during\": [{\"from\": "
         "\"2s\", \"leader_within\": \"1s\"}]}'",
         0,
         "Remarks:\n /expect/during/0/leader_within: node 1 already led when "},
        {"code '\"expect\": {\"new_leader_within\": \"1s\"}'", 0, ""},
    };
    EXPECT_ALL(list);
}

#define EACH "\"nodes\": 5, \"faults\": [{\"at\": \"1s\", \"partition\": "

Test(remarks, what_the_text_shows)
{
    static const struct shell_expectation list[] = {
        {"with '" EACH "[\"leader\", \"a follower\"]}]' | $RAFTSIM check -", 0,
         "ok, with remarks:\nstandard input:1:63: /faults/0: this partition "
         "puts each of these 2 nodes into a group of its own"},
        {"run '" EACH "[\"leader\", \"a follower\"]}]'", 0,
         "/faults/0: this partition puts each of these 2 nodes"},
        {"with '" EACH "[[\"leader\"], [\"a follower\"]]}]' | $RAFTSIM check -",
         0, "standard input: ok\n"},
        {"with '" EACH "[\"leader\", \"rest\"]}]' | $RAFTSIM check -", 0,
         "standard input: ok\n"},
        {"with " NEMESIS(
             "\"every\": \"20s\", \"chance\": \"1%\"") " | "
                                                       "$RAFTSIM check --json "
                                                       "-",
         0,
         "\"valid\":true,\"problems\":[],\"remarks\":[{\"id\":\"never_struck\","
         "\"line\":1,"},
        /* Some seeds have a turn. */
        {"with " NEMESIS(
             "\"every\": {\"one_of\": [\"20s\", \"1s\"]}") " | "
                                                           "$RAFTSIM check -",
         0, "standard input: ok\n"},
    };
    EXPECT_ALL(list);
}

#define SWEEP                                                                  \
    "with '\"nemeses\": [{\"every\": \"20s\", \"crash\": 1}], \"faults\": "    \
    "[{\"at\": \"2s\", \"transfer\": 1}]' >a.json; sweep() { $RAFTSIM sweep "  \
    "a.json -j 2 \"$@\" 2>/dev/null; }; "

Test(remarks, are_counted_over_seeds_and_shards)
{
    static const struct shell_expectation list[] = {
        {SWEEP "sweep --seeds 1..60", 0, "/nemeses/0 (every seed): "},
        {SWEEP "sweep --seeds 1..60 --strict", 1, "FAILED: "},
        {SWEEP "sweep --seeds 1..60 --strict -q", 1, "/nemeses/0 (every seed)"},
        /* Some seeds had to transfer, so that step was needed. */
        {SWEEP "sweep --seeds 1..60 --strict | grep -c /faults/0", 1, "0\n"},
        {SWEEP "sweep --seeds 1..60 --json all >/dev/null; for i in 1 2 3; do "
               "sweep --seeds 1..60 --shard $i/3 --json $i >/dev/null; done; "
               "$RAFTSIM merge 3 1 2 1 --json m >/dev/null; cmp m all && "
               "grep -o '\"pointer\":\"/nemeses/0\",\"seeds\":[0-9]*' m",
         0, "\"pointer\":\"/nemeses/0\",\"seeds\":60\n"},
        {SWEEP "sweep --seeds 1..60 --json all >/dev/null; "
               "$RAFTSIM merge all --strict",
         1, "/nemeses/0 (every seed)"},
        /* Reports of older versions say nothing of it. */
        {SWEEP "sweep --seeds 1..60 --json all >/dev/null; "
               "sed 's/,\"remarks\":\\[[^]]*\\]//' all >old; cmp -s all old; "
               "$RAFTSIM merge old --strict",
         0, "60 of 60 runs as expected\n"},
    };
    EXPECT_ALL(list);
}
