/* Tests plan_run(), which runs the seeds of several scenarios in worker
 * processes, with items that have different options. */
#define _XOPEN_SOURCE 700

#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/builtin/raft_node.h"
#include "tools/command/workers/jobs/plan.h"

/* A fake worker. A run takes as many steps as --max-steps allows. The scenario
 * "slow" sleeps, and seed 27 of "dies" ends the process. A job is "SEEDS/N
 * SCENARIO". */
static const char worker_script[] =
    "#!/usr/bin/env bash\n"
    "steps=0\n"
    "for word; do case $word in\n"
    "    --max-steps=*) steps=${word#*=} ;; --seeds=*) seeds=${word#*=} ;;\n"
    "esac; done\n"
    "run() { for seed in $(seq ${1%..*} ${1#*..}); do\n"
    "    [ $2 = slow ] && sleep 0.1\n"
    "    [ $2$seed = dies27 ] && kill -KILL $$\n"
    "    echo '{\"seed\":\"'$seed'\",\"verdict\":\"as_expected\",'"
    "'\"steps\":'$steps'}'\n"
    "done; }\n"
    "[ $seeds = - ] || { run $seeds $word; exit; }\n"
    "while read -r -d '' job; do run ${job%%/*} ${job#* }; done\n";

/* A plan that records the outcomes which it gets. */
struct listener {
    struct plan plan;
    struct sim_text batches; /* "ITEM: SEED=STEPS SEED=died", a line a batch */
};

static void record_batch(struct plan *self, const struct plan_batch *batch,
                         struct driver *driver)
{
    struct sim_text *batches = &((struct listener *)self)->batches;
    (void)driver;
    sim_text_add(batches, "%zu:", batch->item);
    for (size_t i = 0; i < batch->n_outcomes; i++) {
        const struct outcome *outcome = &batch->outcomes[i];
        sim_text_add(batches, " %" PRIu64 "=", outcome->seed);
        if (outcome->failure != NULL) {
            sim_text_put(batches, outcome->failure->id.what);
        } else {
            sim_text_add(batches, "%" PRIu64, outcome->steps);
        }
    }
    sim_text_put(batches, "\n");
}

static struct plan_item item(const char *path, uint64_t first, uint64_t last,
                             uint64_t steps)
{
    return (struct plan_item){
        .request = {.seeds.range = {first, last},
                    .max_steps = {.given = true, .value = steps}},
        .type = &sim_raft_node_type,
        .path = path};
}

Test(plan, gives_each_item_its_own_request_and_turns)
{
    const struct plan_item items[] = {item("slow", 24, 25, 7),
                                      item("dies", 25, 28, 8),
                                      item("good", 50, 51, 8)};
    char path[] = "/tmp/raftsim-plan-XXXXXX";
    int file = mkstemp(path);
    cr_assert_eq(write(file, worker_script, sizeof worker_script - 1),
                 sizeof worker_script - 1);
    cr_assert_eq(fchmod(file, S_IRWXU), 0);
    close(file);
    for (uint32_t n_workers = 1; n_workers <= 4; n_workers++) {
        struct listener listener = {.plan = {.items = items,
                                             .n_items = 3,
                                             .take = record_batch,
                                             .executable = path,
                                             .n_workers = n_workers}};
        cr_expect_eq(plan_run(&listener.plan), DRIVER_DONE);
        cr_expect_str_eq(listener.batches.bytes,
                         "0: 24=7 25=7\n1: 25=8\n2: 50=8\n"
                         "1: 26=8 27=died 28=8\n2: 51=8\n",
                         "%s", listener.batches.bytes);
        free(listener.batches.bytes);
    }
    unlink(path);
}
