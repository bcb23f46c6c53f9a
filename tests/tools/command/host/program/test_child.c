/* Tests the limits on time and memory of a node that runs as a child
 * process. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "tools/command/host/program/child.h"

Test(program_child, is_not_waited_for_without_end)
{
    char *const argv[] = {"sh", "-c", "exec sleep 60", NULL};
    char *const closes[] = {"sh", "-c", "exec >&-; read x; read x", NULL};
    struct program_child child = {.timeout_s = 1, .quiet = true};
    char *line;
    cr_assert(program_child_start(&child, argv));
    cr_expect_not(program_child_ask(&child, "{}\n", 3, &line));
    cr_expect_not_null(strstr(child.problem, "did not answer within 1 s"));
    program_child_end(&child);
    child = (struct program_child){.timeout_s = 20, .quiet = true};
    cr_assert(program_child_start(&child, closes));
    cr_expect_not(program_child_ask(&child, "{}\n", 3, &line));
    cr_expect_str_eq(child.problem,
                     "the program closed its output without an answer");
    program_child_end(&child);
}

/* The shell that fills the memory is a child of the program, and never ends. */
Test(program_child, is_refused_if_one_of_its_processes_fills_the_memory)
{
    char *const argv[] = {
        "sh", "-c", "(x=$(yes | head -c 30000000); sleep 1000; echo $x); exit",
        NULL};
    struct program_refusal refusal = {0};
    struct program_child child = {
        .timeout_s = 600, .refusal = &refusal, .memory_mib = 20, .quiet = true};
    char *line;
    cr_assert(program_child_start(&child, argv));
    cr_expect_not(program_child_ask(&child, "{}\n", 3, &line));
    program_child_end(&child);
    cr_assert(refusal.is_refused);
    cr_expect_not_null(strstr(refusal.reason, "limit of 20 MiB"));
    free(refusal.reason);
}

Test(program_child, is_refused_at_its_end_for_memory_that_it_has_freed)
{
    char *const argv[] = {
        "sh", "-c",
        "x=$(yes | head -c 30000000); unset x; read x; echo; read x", NULL};
    struct program_refusal refusal = {0};
    struct program_child child = {
        .timeout_s = 600, .refusal = &refusal, .quiet = true};
    char *line;
    cr_assert(program_child_start(&child, argv));
    cr_assert(program_child_ask(&child, "{}\n", 3, &line));
    child.memory_mib = 20;
    child.began_us = 1;
    child.memory_check_us = UINT64_MAX;
    program_child_end(&child);
    cr_expect(refusal.is_refused);
    free(refusal.reason);
}
