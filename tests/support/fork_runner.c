/* The main() of Criterion suites in builds with sanitizers.
 *
 * Criterion starts a process for each test with exec(), and AddressSanitizer
 * takes 50 ms to set itself up in each. Here a test is a fork() of a process
 * that is already set up. A test fails as with Criterion, and also if it ends
 * with an exit code of its own: sanitizers report findings, leaks among them,
 * with one.
 *
 * It defines the functions that the macros of criterion/criterion.h call; what
 * they need beside these comes from the library. Parameterized tests are
 * refused.
 *
 * usage: test_SUITE [--filter PATTERN]   (a glob for SUITE/TEST)
 * The environment variable WITHOUT names tests to leave out, with spaces
 * between. tests/support/made_to_fail.c tests it. */
#define _DEFAULT_SOURCE /* MAP_ANONYMOUS */

#include <criterion/abort.h>
#include <criterion/criterion.h>
#include <criterion/event.h>
#include <criterion/logging.h>
#include <fnmatch.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

/* The linker tells where the pointers of Test() and TestSuite() lie. */
extern struct criterion_test *first_test[] __asm__("__start_cr_tst");
extern struct criterion_test *end_of_tests[] __asm__("__stop_cr_tst");
extern struct criterion_suite *first_suite[] __asm__("__start_cr_sts")
    __attribute__((weak));
extern struct criterion_suite *end_of_suites[] __asm__("__stop_cr_sts")
    __attribute__((weak));

/* The running test. It is global because the assertion macros pass no
 * context. */
static struct {
    const struct criterion_test_extra_data *test;
    const struct criterion_test_extra_data *suite; /* NULL: without one */
    unsigned *failures; /* shared with the process that waits for the test */
    jmp_buf aborted;
} current_test;

static void run_abortable(void (*function)(void))
{
    if (function != NULL && setjmp(current_test.aborted) == 0) {
        function();
    }
}

void criterion_internal_test_setup(void)
{
    run_abortable(current_test.suite != NULL ? current_test.suite->init : NULL);
    run_abortable(current_test.test->init);
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name) */
void criterion_internal_test_main(void (*function)(void))
{
    run_abortable(function);
}

void criterion_internal_test_teardown(void)
{
    run_abortable(current_test.test->fini);
    run_abortable(current_test.suite != NULL ? current_test.suite->fini : NULL);
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name) */
void criterion_send_assert(struct criterion_assert_stats *assertion)
{
    if (!assertion->passed) {
        (*current_test.failures)++;
        printf("[----] %s:%u: Assertion Failed\n[----]   %s\n", assertion->file,
               assertion->line, assertion->message);
        fflush(stdout); /* a signal may come next */
    }
}

void criterion_abort_test(void)
{
    longjmp(current_test.aborted, 1);
}

void criterion_continue_test(void)
{
}

void cri_asserts_passed_incr(void)
{
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name) */
void cr_log(enum criterion_severity severity, const char *format, ...)
{
    va_list arguments;
    (void)severity;
    va_start(arguments, format);
    vprintf(format, arguments);
    va_end(arguments);
    putchar('\n');
}

static const struct criterion_test_extra_data *suite_of(const char *name)
{
    for (struct criterion_suite **suite = first_suite; suite != end_of_suites;
         suite++) {
        if (strcmp((*suite)->name, name) == 0) {
            return (*suite)->data;
        }
    }
    return NULL;
}

static bool ended_as_expected(int status)
{
    if (WIFSIGNALED(status)) {
        return WTERMSIG(status) == current_test.test->signal;
    }
    return current_test.test->signal == 0 &&
           WEXITSTATUS(status) == current_test.test->exit_code;
}

static bool run_test(const struct criterion_test *test)
{
    current_test.test = test->data;
    current_test.suite = suite_of(test->category);
    *current_test.failures = 0;
    fflush(NULL);
    const pid_t child = fork();
    if (child == 0) {
        alarm((unsigned)current_test.test->timeout); /* 0: none */
        test->test();
        exit(0);
    }
    int status = 0;
    if (child < 0 || waitpid(child, &status, 0) != child) {
        perror("fork_runner");
        exit(2);
    }
    if (*current_test.failures == 0 && ended_as_expected(status)) {
        return true;
    }
    printf("[FAIL] %s/%s: %u assertions failed, %s %d\n", test->category,
           test->name, *current_test.failures,
           WIFSIGNALED(status) ? "ended by signal" : "exit code",
           WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status));
    return false;
}

/* Returns whether `names`, with spaces between, has `name`. */
static bool has_name(const char *names, const char *name)
{
    const size_t size = strlen(name);
    for (; names != NULL; names = strchr(names, ' ')) {
        names += *names == ' ';
        if (strncmp(names, name, size) == 0 &&
            (names[size] == ' ' || names[size] == '\0')) {
            return true;
        }
    }
    return false;
}

int main(int argc, char **argv)
{
    const char *filter = "*";
    if (argc == 3 && strcmp(argv[1], "--filter") == 0) {
        filter = argv[2];
    } else if (argc != 1) {
        fprintf(stderr, "usage: %s [--filter PATTERN]\n", argv[0]);
        return 2;
    }
    current_test.failures =
        mmap(NULL, sizeof(*current_test.failures), PROT_READ | PROT_WRITE,
             MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (current_test.failures == MAP_FAILED) {
        perror("fork_runner");
        return 2;
    }
    unsigned tested = 0;
    unsigned passing = 0;
    for (struct criterion_test **test = first_test; test != end_of_tests;
         test++) {
        const char *name = (*test)->data->identifier_;
        if (fnmatch(filter, name, 0) != 0 ||
            has_name(getenv("WITHOUT"), name)) {
            continue;
        }
        if ((*test)->data->kind_ != CR_TEST_NORMAL || (*test)->data->disabled) {
            fprintf(stderr, "%s: only plain tests run here\n", name);
            return 2;
        }
        tested++;
        passing += run_test(*test);
    }
    printf("[====] Synthesis: Tested: %u | Passing: %u | Failing: %u | "
           "Crashing: 0\n",
           tested, passing, tested - passing);
    return tested == passing ? 0 : 1;
}
