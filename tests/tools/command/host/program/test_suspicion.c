/* Tests when failed client calls raise a suspicion: that the user's file, which
 * describes how to call the server, is wrong. raftsim checks a suspicion in a
 * smoke run, a short run without faults. These tests make no such run. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/engine/linux/kernel.h"
#include "tests/tools/command/host/program/node_harness.h"
#include "tools/command/host/program/suspicion.h"

#define SERVER "'storage': 'files', 'service': ['write', 'read'], 'shows': []"
/* The ways in which a call fails, as members of its result. */
#define CLOSED_PORT "'misfit': true"
#define UNMATCHED_REPLY "'mismatch': 'done ?', 'reason': 'done 10'"
#define NO_REPLY "'reason': 'timed out'"

static struct node_harness harness;

static void set_up(void)
{
    cr_assert(harness_begin(&harness, SERVER));
}

static void tear_down(void)
{
    harness_end(&harness);
}

TestSuite(program_suspicion, .init = set_up, .fini = tear_down);

/* Lets a write fail, `n_timeouts` election timeouts into the run, with these
 * JSON members in its result. */
static void fail_write(uint64_t n_timeouts, const char *members)
{
    harness.input.now_us = n_timeouts * HARNESS_TIMEOUT_US;
    harness_request(&harness, 0, "k", false);
    const char *problem = harness_print(
        &harness, "'results': [{'id': %u, 'outcome': 'unknown', %s}]",
        harness_send(&harness), members);
    cr_assert_str_empty(problem);
}

/* Reports to the adapter that the run has made no progress. */
static void report_stall(void)
{
    program__review_replies(&harness.node.base, false);
}

/* Returns the next suspicion. Its part is PROGRAM_PARTS if there is none. */
static struct program_suspicion next_suspicion(void)
{
    struct program_suspicion suspicion = {.part = PROGRAM_PARTS};
    program_take_suspicion(&harness.program.type, &suspicion);
    return suspicion;
}

static void begin_smoke_run(enum program_part part)
{
    harness.program.smoke =
        (struct program_smoke_run){.is_on = true, .part = part};
}

Test(program_suspicion, does_not_arise_from_a_single_slow_call)
{
    fail_write(100, UNMATCHED_REPLY);
    cr_expect_eq(next_suspicion().part, PROGRAM_PARTS);
}

Test(program_suspicion, arises_once_after_a_long_wait)
{
    for (unsigned i = 0; i < 3; i++) {
        fail_write(29, UNMATCHED_REPLY);
    }
    cr_expect_eq(next_suspicion().part, PROGRAM_PARTS);
    fail_write(30, UNMATCHED_REPLY);
    fail_write(31, UNMATCHED_REPLY);
    struct program_suspicion suspicion = next_suspicion();
    cr_expect_eq(suspicion.part, PROGRAM_WRITES);
    cr_expect_eq(suspicion.n_nodes, 3);
    cr_expect_null(suspicion.problem);
    cr_expect_eq(next_suspicion().part, PROGRAM_PARTS);
}

Test(program_suspicion, does_not_arise_from_a_server_that_is_silent)
{
    fail_write(100, NO_REPLY);
    report_stall();
    cr_expect_eq(next_suspicion().part, PROGRAM_PARTS);
}

Test(program_suspicion, needs_a_server_that_listens_to_blame_the_port)
{
    struct sim_kernels *kernels = sim_kernels_new(3, NULL);
    harness.node.kernel = sim_kernel_of(kernels, 1);
    sim_kernel_start(harness.node.kernel, 0);
    fail_write(100, CLOSED_PORT);
    report_stall();
    cr_expect_eq(next_suspicion().part, PROGRAM_PARTS);
    harness.node.has_listened = true;
    fail_write(1, CLOSED_PORT);
    report_stall();
    cr_expect_eq(next_suspicion().part, PROGRAM_WRITES);
    sim_kernels_free(kernels);
}

Test(program_suspicion, quotes_the_replies_at_the_end_of_a_smoke_run)
{
    begin_smoke_run(PROGRAM_WRITES);
    fail_write(69, UNMATCHED_REPLY);
    cr_expect_eq(next_suspicion().part, PROGRAM_PARTS);
    fail_write(70, UNMATCHED_REPLY);
    const char *problem = next_suspicion().problem;
    cr_assert_not_null(problem);
    cr_expect_not_null(strstr(problem, "node 1: done 10\n  done ?"));
    harness.served.writes = 1;
    program__note_smoke_pass(&harness.node);
    cr_expect_not(program_has_passed_smoke_run(&harness.program.type));
}

Test(program_suspicion, is_cleared_by_the_first_write_of_a_smoke_run)
{
    begin_smoke_run(PROGRAM_WRITES);
    program__note_smoke_pass(&harness.node);
    cr_expect_not(program_has_passed_smoke_run(&harness.program.type));
    harness.served.writes = 1;
    program__note_smoke_pass(&harness.node);
    cr_expect(program_has_passed_smoke_run(&harness.program.type));
}

Test(program_suspicion, arises_at_a_stall_if_replies_stop_fitting)
{
    harness.served.writes = 9;
    fail_write(100, UNMATCHED_REPLY);
    cr_expect_eq(next_suspicion().part, PROGRAM_PARTS);
    report_stall();
    cr_expect_eq(next_suspicion().part, PROGRAM_LATE_REPLIES);
}

/* Followers also reply in ways that fit no pattern while their leader hangs. */
Test(program_suspicion, leaves_a_stall_with_a_silent_node_to_the_server)
{
    begin_smoke_run(PROGRAM_LATE_REPLIES);
    harness.served.writes = 9;
    harness.node.options.id = 2;
    fail_write(10, NO_REPLY);
    harness.node.options.id = 1;
    fail_write(11, UNMATCHED_REPLY);
    report_stall();
    cr_expect_eq(next_suspicion().part, PROGRAM_PARTS);
    harness.node.options.id = 2;
    fail_write(12, UNMATCHED_REPLY);
    report_stall();
    cr_expect_not_null(next_suspicion().problem);
}

Test(program_suspicion, of_a_kit_counts_only_for_a_part_that_has_not_worked)
{
    harness.served.writes = 1;
    harness_print(&harness, "'doubt': {'about': 'writes', 'text': 'first'}");
    harness_print(&harness, "'doubt': {'about': 'reads', 'text': '100%%'}");
    struct program_suspicion suspicion = next_suspicion();
    cr_assert_eq(suspicion.part, PROGRAM_READS);
    cr_expect_str_eq(suspicion.problem, "100%");
}
