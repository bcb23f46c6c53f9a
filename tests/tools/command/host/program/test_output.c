/* Tests the error messages for lines that break the JSON protocol between
 * raftsim and a program. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/base/text.h"
#include "tests/tools/command/host/program/node_harness.h"
#include "tools/command/host/program/program.h"

#define FOLLOWER "'role': 'follower', 'term': 0, 'vote': null"

static void expect_problem(const char *problem, const char *part)
{
    cr_expect_not_null(strstr(problem, part), "%s\nlacks: %s", problem, part);
}

Test(program_output, says_what_to_write_for_the_usual_mistakes)
{
    static const char *const rows[][2] = {
        {"'role': 'follower', 'term': 0, 'vote': 'n1'",
         "/vote: \"n1\" is not a node; nodes are 1 to 3, and 0 is none"},
        {"'role': 'follow', 'term': 0, 'vote': 0",
         "/role: \"follow\" is not known here; write \"follower\""},
        {FOLLOWER ", 'send': [{'to': 2, 'kind': 'RequestVote'}]",
         "/send/0/kind: \"RequestVote\" is not a kind; write vote_request, "},
        {FOLLOWER ", 'append': [{'term': 0, 'command': 'noop'}]",
         "/append/0/command: \"noop\" is not a command that came as input; "
         "leave \"command\" out of an entry of the node's own"},
        {FOLLOWER ", 'append': [{'term': 0}, {'term': 0}, {'term': 0}, "
                  "{'term': 0}, {'term': -1}]",
         "/append/4/term: it is below 0; the first entry has the index 1, and "
         "before it are index 0 and term 0; it printed: ...term\": 0}, "},
        {FOLLOWER ", 'store': [{'key': 'a', 'set': 1}]",
         "\"store\" and \"sync\" need a declared \"storage\""},
        {FOLLOWER ", 'snapshot': {'index': 5, 'term': 1}",
         "reached an invalid state: its snapshot ends with entry 5 of term 1"},
        {FOLLOWER ", 'comit': 1", "unknown key; did you mean \"commit\"?"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct node_harness harness;
        harness_begin(&harness, NULL);
        expect_problem(harness_print(&harness, "%s", rows[i][0]), rows[i][1]);
        harness_end(&harness);
    }
}

Test(program_output, takes_a_line_without_a_known_key_for_a_stray_print)
{
    static const char *const lines[] = {"hello", "[]", "{'debug': 1}",
                                        "{\"debug\": 1}"};
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        struct node_harness harness;
        harness_begin(&harness, NULL);
        expect_problem(
            harness_print_line(&harness, lines[i]),
            sim_phrase(
                "is no answer: %s; print anything else to standard error",
                lines[i])
                .text);
        harness_end(&harness);
    }
}

Test(program_output, counts_the_index_of_an_accepted_command_from_1)
{
    for (unsigned index = 0; index <= 1; index++) {
        struct node_harness harness;
        harness_begin(&harness, NULL);
        harness_request(&harness, 0, "k", false);
        const char *problem = harness_print(
            &harness, FOLLOWER ", 'append': [{'term': 0}], 'accepted': %u",
            index);
        if (index == 0) {
            expect_problem(problem, "/accepted: this answer appends entry 1, "
                                    "not 0; the first entry has the index 1");
        } else {
            cr_expect_str_empty(problem);
        }
        harness_end(&harness);
    }
}

Test(program_output, deletes_nothing_for_false)
{
    struct node_harness harness;
    harness_begin(&harness, "'storage': 'synced'");
    expect_problem(harness_print(&harness, FOLLOWER ", 'store': [{'key': 'a', "
                                                    "'delete': false}]"),
                   "/store/0: an object is not a change");
    cr_expect_eq(harness.node.n_changes, 0);
    cr_expect_str_empty(harness_print(
        &harness, FOLLOWER ", 'store': [{'key': 'a', 'delete': true}]"));
    cr_expect_eq(harness.node.changes[0].kind, SIM_DATA_DELETE);
    harness_end(&harness);
}

Test(program_output, leaves_room_for_another_guess_after_variants_of_one)
{
    struct node_harness harness;
    harness_begin(&harness, NULL);
    for (unsigned i = 1; i < 150; i++) {
        harness_print(&harness, FOLLOWER ", 'guesses': ['first: %u']", i);
    }
    harness_print(&harness, FOLLOWER ", 'guesses': ['second']");
    const struct strvec *guesses = program_guesses(&harness.program.type);
    cr_assert_eq(guesses->count, 2);
    cr_expect_str_eq(guesses->items[0], "first: 1");
    cr_expect_str_eq(guesses->items[1], "second");
    harness_end(&harness);
}
