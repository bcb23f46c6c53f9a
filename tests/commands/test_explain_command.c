/* `raftsim explain` as a command: what it tells, what it refuses, how it ends.
 * Spaces in a row are one, as the harness has it. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/commands/shell_harness.h"

#define EXPECT_ALL(list) shell_expect_all("", list, sizeof list / sizeof *list)

#define SCENARIOS "$RAFTSIM_SOURCE/scenarios/"
#define LEASE "$RAFTSIM explain " SCENARIOS "lease-beyond-drift.json "

/* A scenario of one second, given on standard input. */
#define BEGIN "printf '{\"description\": \"x\", \"duration\": \"1s\""
#define END "}' | $RAFTSIM explain - "

Test(explain_command, tells_the_way_to_a_violation)
{
    static const struct shell_expectation list[] = {
        {LEASE, 0, "lease-beyond-drift.json, seed 1\n"},
        {LEASE, 0, "\n time, s step node\n"},
        {LEASE, 0, " 1 becomes leader of term 1 with an empty log, elected"},
        {LEASE, 0, " -- isolate: 1 (4 links) (/faults/1): the network is"},
        {LEASE, 0, "already leads term 2"},
        {LEASE, 0, "What was violated, in step 3114\n Linearizability"},
        {LEASE, 0, "The property says\n The results that clients"},
        {LEASE, 0, "The rule\n A lease lasts no longer than"},
        {LEASE, 0, "Broken in\n Step 1010, node 1: answers the lease read"},
        {LEASE, 0, "lease-beyond-drift.json --seed 1 --trace -\n"},
        {LEASE "--all", 0, "becomes leader of term 2"},
        {LEASE "--all | grep -c 'left out'", 1, "0"},
        {LEASE "--seed 2", 0, "lease-beyond-drift.json, seed 2\n"},
        {LEASE "| tr -d '\\n -~' | wc -c", 0, "0"},
    };
    EXPECT_ALL(list);
}

Test(explain_command, prints_json)
{
    static const struct shell_expectation list[] = {
        {LEASE "--json | wc -l", 0, "1\n"},
        {LEASE "--json", 0, "\"property\":\"linearizability\",\"check\":\""},
        {LEASE "--json", 0,
         "\"steps\":[{\"step\":13,\"time_us\":5095,\"node\":1,"},
        {LEASE "--json", 0,
         "\"node\":null,\"breach\":false,\"text\":\"isolate: 1 "},
        {LEASE "--json", 0, "\"first_breach\":{\"step\":1010,"},
        {LEASE "--json", 0,
         "\"rule\":\"lease_excludes_leaders\",\"role\":\"leader\","
         "\"input\":\"read\"}"},
        {"printf '{\"description\": \"x\", \"duration\": \"1s\", \"expect\": "
         "{\"commits_at_least\": 1000000}}' | $RAFTSIM explain --json -",
         1,
         "\"violation\":null,\"property\":null,\"unmet\":[{\"pointer\":\""
         "/expect/commits_at_least\","},
    };
    EXPECT_ALL(list);
}

/* Which server is elected is up to chance until one is; a million commits are
 * out of reach, whatever it does. */
Test(explain_command, tells_when_it_was_decided)
{
#define EXPECTING(what)                                                        \
    "printf '{\"description\": \"x\", \"duration\": \"400ms\", \"expect\": "   \
    "{" what "}}' | $RAFTSIM explain - --when "
    static const struct shell_expectation list[] = {
        {EXPECTING("\"leader\": 2"), 1,
         "s on, it fails whatever chance does.\n"},
        {EXPECTING("\"leader\": 2") "| grep -c ' 0.000000 s  100%'", 1, "0\n"},
        {EXPECTING("\"commits_at_least\": 1000000"), 1,
         "So the faults alone lead to it, whatever chance does.\n"},
        {EXPECTING("\"commits_at_least\": 1000000") "--json", 1,
         "\"decided\":{\"always_us\":0,\"tries\":40,\"moments\":[{\"time_us\":"
         "0,"
         "\"failed\":40},"},
    };
    EXPECT_ALL(list);
}

Test(explain_command, draws_a_sequence_diagram)
{
    static const struct shell_expectation list[] = {
        {LEASE "--format mermaid | head -1", 0, "sequenceDiagram\n"},
        {LEASE "--format mermaid", 0, "\n participant n1 as node 1\n"},
        {LEASE "--format mermaid", 0,
         "\n n2->>n3: vote_response\n Note over n3: "},
        {LEASE "--format mermaid", 0,
         "\n rect rgba(255, 0, 0, 0.15)\n Note over n1: 1.220621 s: "},
        {LEASE "--format mermaid", 0, ",n3: Linearizability"},
        /* What would end a statement, or begin markup, is written as a number.
         */
        {LEASE "--format mermaid | sed 's/#[0-9]*;//g; s/<br.>//g' | "
               "grep -c '[;<&`]'",
         1, "0"},
        {LEASE "--format json | cut -c 1-8", 0, "{\"file\":"},
        {LEASE "--format xml 2>&1", 2, "unknown format 'xml'"},
    };
    EXPECT_ALL(list);
}

Test(explain_command, says_so_where_there_is_nothing_to_tell)
{
    static const struct shell_expectation list[] = {
        {BEGIN END, 1, "Nothing to explain: the run is as expected.\n"},
        {BEGIN ", \"expect\": {\"commits_at_least\": 1000000}" END, 1,
         "What was expected\n /expect/commits_at_least: expected at least "
         "1000000 commits, saw "},
        {BEGIN ", \"expect\": {\"commits_at_least\": 1000000}" END, 1,
         "\n In the way: leaders were asked for only "},
        {BEGIN ", \"expect\": {\"commits_at_least\": 1000000}" END, 1,
         "To see the whole run: "},
        /* What the run remarks. */
        {BEGIN ", \"expect\": {\"commits_at_least\": 1000000}, \"faults\": "
               "[{\"at\": \"9ms\", \"resume\": 1}]" END,
         1, "Remarks:\n /faults/0: the step \"resume\" had no effect: "},
        {BEGIN ", \"faults\": [{\"at\": \"9ms\", \"resume\": 1}]" END, 1,
         "Remarks:\n /faults/0: the step \"resume\" had no effect: "},
        {BEGIN ", \"faults\": [{\"at\": \"9ms\", \"resume\": 1}]" END "--json",
         1, "\"remarks\":[{\"id\":\"no_effect\",\"pointer\":\"/faults/0\","},
        {BEGIN ", \"expect\": {\"progress_within\": \"1us\"}" END, 0,
         "In the way: no election timeout had expired ("},
        {BEGIN ", \"nemeses\": [{\"every\": \"9s\", \"for\": \"1s\", "
               "\"crash\": \"a node\"}]" END "--without /nemeses/0",
         1, "Nothing to explain"},
    };
    EXPECT_ALL(list);
}

Test(explain_command, refuses_what_is_wrong)
{
    static const struct shell_expectation list[] = {
        {"$RAFTSIM explain 2>&1", 2,
         "explain needs exactly one failure or scenario file"},
        {"$RAFTSIM explain a b 2>&1", 2,
         "explain needs exactly one failure or scenario file"},
        {"$RAFTSIM explain /nowhere 2>&1", 2, "/nowhere: No such file"},
        {"echo '{}' | $RAFTSIM explain - 2>&1", 2, "standard input:1:1: "},
        {LEASE "--seed x 2>&1", 2, "--seed 'x': expected a number"},
        {LEASE "--see 1 --al 2>&1", 0, "lease-beyond-drift.json, seed 1\n"},
        {LEASE "--everything 2>&1", 2, "unknown option '--everything'"},
        {LEASE "--without /nemeses/0 2>&1", 2, "/nemeses/0"},
        {"$RAFTSIM explain --help", 0, "NAME\n raftsim explain - show"},
        {"$RAFTSIM help explain", 0, "EXIT STATUS\n 0 A violation"},
        {"$RAFTSIM help", 0, " explain show the few steps"},
        {"$RAFTSIM explian 2>&1", 2, "did you mean 'explain'?"},
    };
    EXPECT_ALL(list);
}
