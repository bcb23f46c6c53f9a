#include "tools/command/triage/diagnosis/loaded_log.h"

#include <stdint.h>

#include "sim/answers.h"
#include "sim/base/numbers.h"
#include "tools/command/workers/process/child.h"

/* A library may count many ticks until it campaigns. */
#define MAX_STEPS 10000u

/* These end only a copy that loops or blocks. */
#define MAX_CPU_US UINT64_C(1000000)
#define MAX_WAIT_US UINT64_C(60000000)

struct probe {
    struct child_work work;
    const struct sim_node_type *type;
    struct sim_node *node;
    struct loaded_log *log; /* It is shared with the copy. */
    uint64_t deadline_us;
    uint64_t unreported_write; /* Its id, or 0. */
};

/* Returns whether the output is a request for votes. */
static bool take_output(struct probe *probe, const struct sim_output *output)
{
    struct sim_message message = {.kind = SIM_MESSAGE_OTHER};
    if (output->kind == SIM_OUTPUT_TIMER) {
        probe->deadline_us = output->timer.deadline_us;
    } else if (output->kind == SIM_OUTPUT_WRITE) {
        probe->unreported_write = output->write.id;
    } else if (output->kind == SIM_OUTPUT_SEND) {
        probe->type->classify(output->send.bytes, output->send.size, &message);
    }
    if (message.kind != SIM_MESSAGE_VOTE_REQUEST &&
        message.kind != SIM_MESSAGE_PRE_VOTE_REQUEST) {
        return false;
    }

    struct loaded_log *log = probe->log;
    log->named = message.place;
    log->differs = sim_position_compare(log->named, log->on_disk) != 0;
    return true;
}

static int await_campaign(struct child_work *work)
{
    struct probe *probe = (struct probe *)work;
    struct sim_input input = {.kind = SIM_INPUT_START};
    for (unsigned step = 0; step < MAX_STEPS; step++) {
        struct sim_outputs outputs = {NULL, 0};
        if (probe->type->step(probe->node, &input, &outputs) != SIM_NODE_OK) {
            break;
        }
        for (size_t i = 0; i < outputs.count; i++) {
            if (take_output(probe, &outputs.items[i])) {
                return 0;
            }
        }

        if (probe->unreported_write > 0) {
            input.kind = SIM_INPUT_WRITTEN;
            input.written.write_id = probe->unreported_write;
            probe->unreported_write = 0;
        } else {
            input.kind = SIM_INPUT_TIMER;
            input.now_us = sim_max(input.now_us, probe->deadline_us);
        }
    }
    return 0;
}

static struct sim_position last_on_disk(const struct sim_image *image)
{
    if (image->n_entries == 0 || sim_answers_log_is_void(image)) {
        return image->snapshot.position;
    }
    uint64_t last = image->n_entries - 1;
    return (struct sim_position){image->entries[last].term,
                                 image->first_index + last};
}

struct loaded_log loaded_log_probe(const struct sim_node_type *type,
                                   struct sim_node *node,
                                   const struct sim_image *image)
{
    struct loaded_log log = {.on_disk = last_on_disk(image)};
    if (log.on_disk.index == 0) {
        return log;
    }

    struct probe probe = {
        {await_campaign}, type, node, .log = child_share(sizeof log)};
    const struct child_options options = {.work = &probe.work,
                                          .out = CHILD_NOWHERE,
                                          .err = CHILD_NOWHERE,
                                          .no_core_dump = true,
                                          .cpu_us = MAX_CPU_US};
    struct child child;
    *probe.log = log;
    if (child_start(&child, &options)) {
        child_wait(&child, MAX_WAIT_US);
        child_finish(&child, CHILD_STOPPED);
    }
    log = *probe.log;
    child_unshare(probe.log, sizeof log);
    return log;
}
