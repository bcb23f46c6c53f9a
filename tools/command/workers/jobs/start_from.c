#include "tools/command/workers/jobs/start_from.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "tools/command/cli/options.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/workers/process/child.h"

/* How many digits of a hash are used, and how many it has to have. */
#define DIGITS 13u
#define MIN_DIGITS 40u

#define GIT_TIMEOUT_US UINT64_C(60000000)

bool start_from_commit(const char *hash, uint64_t *start)
{
    char text[DIGITS + 3];
    if (strspn(hash, "0123456789abcdef") < MIN_DIGITS) {
        return false;
    }
    snprintf(text, sizeof text, "0x%.*s", (int)DIGITS, hash);
    if (!options_number(text, start)) {
        return false;
    }
    *start += 1 - *start % START_FROM_DISTANCE;
    return true;
}

static bool read_commit(uint64_t *start)
{
    const char *argv[] = {"git", "rev-parse", "--verify", "HEAD", NULL};
    char hash[128] = "";
    struct child git;
    child_start(&git, &(struct child_options){.argv = (char *const *)argv,
                                              .on_path = true,
                                              .out = CHILD_PIPE});
    child_wait(&git, GIT_TIMEOUT_US);
    child_read(&git.out, hash, sizeof hash - 1);
    child_finish(&git, CHILD_SILENT);
    if (git.end.kind != CHILD_EXITED || git.end.code != 0 ||
        !start_from_commit(hash, start)) {
        return complain(
            "--start-from git: %s, or give a seed",
            git.end.kind == CHILD_NOT_STARTED
                ? "git cannot be started; install it"
                : "git cannot tell which commit is checked out; run this "
                  "in a git repository");
    }
    return true;
}

static bool read_start(const struct option_row *row, const char *text,
                       void *field)
{
    struct option_number *start = field;
    start->given = true;
    if (strcmp(text, "git") == 0) {
        return read_commit(&start->value);
    }
    return options_number(text, &start->value) ||
           options_refuse(row->name, text,
                          "expected git, or a number from 0 to %" PRIu64,
                          UINT64_MAX);
}

const struct option_type start_from_type = {.read = read_start};
const char *const start_from_choices[] = {"git", NULL};
