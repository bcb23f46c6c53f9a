/* The option --jobs, which all commands that start workers share. */
#include "tools/command/cli/option_types.h"
#include "tools/command/workers/process/pool.h"

static bool read_jobs(const struct option_row *row, const char *text,
                      void *field)
{
    uint64_t count = 0;
    bool good = option_count.read(row, text, &count);
    *(uint32_t *)field = (uint32_t)count;
    return good;
}

static void set_default_jobs(void *field)
{
    *(uint32_t *)field = pool_processors();
}

static const struct option_type jobs = {.read = read_jobs,
                                        .preset = set_default_jobs};

const struct option_row jobs_option[] = {
    {.name = "jobs",
     .letter = 'j',
     .value = "N",
     .type = &jobs,
     .max = POOL_MAX_WORKERS,
     .help = "Run N workers at the same time (default: one for each "
             "processor)."},
    {0},
};

const struct option_row jobs_long_option[] = {
    {.name = "jobs",
     .value = "N",
     .type = &jobs,
     .max = POOL_MAX_WORKERS,
     .help = "Use N workers to search other seeds, and for the test "
             "that confirms a fix (default: one for each processor)."},
    {0},
};
