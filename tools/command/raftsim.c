/* The raftsim program's main(): runs the command that the first argument names,
 * and fails if standard output could not be written. */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

#include "tools/command/cli/command.h"
#include "tools/command/cli/help.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/shipped.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/guard.h"
#include "tools/command/host/load/node.h"
#include "tools/command/subcommands/help/manual.h"
#include "tools/command/subcommands/help/pages.h"

/* Prints the error for an unknown command, with a hint if it names a file. */
static void report_unknown_command(const char *word)
{
    char *path = shipped_find(word);
    struct strvec manual = manual_names();
    bool is_page = help_find(help_pages, word) != NULL ||
                   strvec_has(&manual, word) || manual_is_alias(word);
    if (!is_page && access(path, F_OK) == 0) {
        complain(
            "unknown command '%s'; to run that scenario, use 'raftsim run %s'",
            word, word);
    } else if (is_page) {
        complain("unknown command '%s'; to print the page of that name, use "
                 "'raftsim help %s'",
                 word, word);
    } else {
        help_refuse(word, true);
    }
    strvec_free(&manual);
    free(path);
}

static enum exit_code run_named_command(int argc, char **argv)
{
    if (argc < 2) {
        help_print_brief(&help_overview, stderr);
        return EXIT_BAD_INPUT;
    }
    const struct help_page *command = help_find(help_pages, argv[1]);
    if (command != NULL && command->run != NULL) {
        return command_run(command, help_pages, argv[0], argc - 1, argv + 1);
    }
    if (argv[1][0] == '-' && strspn(argv[1], "-") < strlen(argv[1])) {
        return command_run(&help_overview, help_pages, argv[0], 2, argv);
    }
    report_unknown_command(argv[1]);
    return EXIT_BAD_INPUT;
}

/* Each run would otherwise return its memory to Linux, and the next one pay a
 * page fault for each page again. The records of a long run stay outside the
 * heap, where they grow without being copied. */
static void keep_freed_memory(void)
{
#ifdef __GLIBC__
    mallopt(M_TRIM_THRESHOLD, 32 << 20);
    mallopt(M_MMAP_THRESHOLD, 4 << 20);
#endif
}

/* Workers and nodes inherit the signals that the caller has blocked, and need
 * some of them to report a hang. */
static void set_up_signals(void)
{
    signal(SIGXFSZ, SIG_IGN); /* a file that grows too large is an error */
    signal(SIGCHLD, SIG_DFL); /* ignored, it hides how a child has ended */

    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
}

int main(int argc, char **argv)
{
    keep_freed_memory();
    set_up_signals();
    enum exit_code code = node_prepare_process(argv)
                              ? run_named_command(argc, argv)
                              : EXIT_BAD_INPUT;
    bool failed = ferror(output_reports()) != 0;
    const char *reason = "write error";
    if (fflush(stdout) != 0) {
        failed = true;
        reason = strerror(errno);
    }
    guard_finish();
    /* A command that reported the write error returned such a code. */
    if (!failed || code >= EXIT_BAD_INPUT) {
        return (int)code;
    }
    complain("cannot write standard output: %s", reason);
    return EXIT_BAD_INPUT;
}
