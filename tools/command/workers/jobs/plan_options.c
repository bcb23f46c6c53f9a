/* Defines --shard, --max-wall-time and --max-memory. They set a struct plan,
 * which says which runs this machine makes, and limits its worker processes. */
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "tools/command/cli/options.h"
#include "tools/command/workers/jobs/plan.h"
#include "tools/command/workers/runner/batches.h"

static bool read_shard(const struct option_row *row, const char *text,
                       void *field)
{
    struct plan *plan = field;
    unsigned shard = 0;
    unsigned shards = 0;
    int end = 0;
    if (strspn(text, "0123456789/") == strlen(text) && strlen(text) < 16 &&
        sscanf(text, "%u/%u%n", &shard, &shards, &end) == 2 &&
        text[end] == '\0' && shard >= 1 && shard <= shards &&
        shards <= SHARDS_MAX) {
        plan->shard = shard;
        plan->shards = shards;
        return true;
    }
    return options_refuse(
        row->name, text,
        "expected I/N, such as 2/4, with I from 1 to N, and N at most %u",
        SHARDS_MAX);
}

static const struct option_type shard_type = {.read = read_shard};

const struct option_row plan_rows[] = {
    {.name = "shard",
     .value = "I/N",
     .type = &shard_type,
     .preset = "1/1",
     .commands = "test sweep",
     .help = "Run part I, from 1, of N: every Nth batch of a sweep's seeds, or "
             "an even share of a test's runs. The parts "
             "run independently; 'raftsim merge' joins their reports."},
    {.name = "max-wall-time",
     .value = "TIME",
     .type = &option_duration,
     .offset = offsetof(struct plan, silence_us),
     .help =
         "Stop a run that takes longer than TIME, "
         "not counting waits for a busy machine. It is undecided if it still "
         "makes steps, and otherwise it hangs (default: 30s; 10m if the node "
         "is a program)."},
    {.name = "max-memory",
     .value = "SIZE",
     .type = &option_size,
     .offset = offsetof(struct plan, memory_bytes),
     .help = "Limit the address space of each worker, such as 512MiB (default: "
             "2GiB)."},
    {0},
};
