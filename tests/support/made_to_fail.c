/* Tests of tests/support/fork_runner.c, run by tests/support/made_to_fail.sh:
 * each of suite `fails` has to be reported, and none of suite `passes`. */
#include <criterion/criterion.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

/* Both are volatile, so that the compiler cannot remove the deliberate
 * defects. */
static volatile int zero;
static void *volatile escaped_pointer;

static void leak(void)
{
    for (int i = 0; i < 10; i++) {
        escaped_pointer = malloc(10);
    }
    escaped_pointer = NULL;
}

static void fail(void)
{
    cr_assert(zero);
}

Test(fails, assertion)
{
    cr_assert_eq(zero, 1);
}

Test(fails, expectation)
{
    cr_expect_eq(zero, 1);
    cr_assert_eq(zero, 0);
}

Test(fails, expectation_before_expected_signal, .signal = SIGABRT)
{
    cr_expect(zero);
    abort();
}

Test(fails, init, .init = fail)
{
}

Test(fails, fini, .fini = fail)
{
}

Test(fails, signal)
{
    abort();
}

Test(fails, without_expected_signal, .signal = SIGABRT)
{
}

Test(fails, other_signal, .signal = SIGABRT)
{
    raise(SIGTERM);
}

Test(fails, exit_code)
{
    exit(3);
}

Test(fails, without_expected_exit_code, .exit_code = 3)
{
}

Test(fails, timeout, .timeout = 1)
{
    pause();
}

Test(fails, leak)
{
    leak();
}

Test(fails, leak_in_fini, .fini = leak)
{
}

Test(fails, use_after_free)
{
    char *byte = malloc(1);
    escaped_pointer = byte;
    free(byte);
    /* NOLINTNEXTLINE(clang-analyzer-unix.Malloc): this is the defect. */
    cr_assert_eq(*(char *)escaped_pointer, zero);
}

Test(fails, overflow)
{
    const int largest = INT_MAX + zero;
    cr_assert_neq(largest + 1, 0);
}

Test(passes, assertions)
{
    cr_assert_eq(zero, 0);
    cr_expect_eq(zero, 0);
}

Test(passes, expected_signal, .signal = SIGABRT)
{
    abort();
}

Test(passes, expected_exit_code, .exit_code = 3)
{
    exit(3);
}

Test(passes, within_timeout, .timeout = 60)
{
}

Test(passes, left_out)
{
    fail();
}

static void set_up(void)
{
    zero = 7;
}

TestSuite(passes_set_up, .init = set_up);

Test(passes_set_up, suite)
{
    cr_assert_eq(zero, 7);
}
