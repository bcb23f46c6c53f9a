#include "sim/explain/record/timeline.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

/* A clock whose rate is off by less hardly changes a timeout. */
#define WRONG_PPM 50000

static size_t epoch_size(const struct sim_timeline *timeline)
{
    return sizeof(struct sim_epoch) +
           (timeline->n_nodes + 1) * sizeof(struct sim_epoch_node);
}

static struct sim_epoch *slot(const struct sim_timeline *timeline,
                              size_t number)
{
    return (void *)(timeline->epochs + number * epoch_size(timeline));
}

struct sim_timeline sim_timeline_new(uint32_t n_nodes, bool is_bounded)
{
    struct sim_timeline timeline = {.n_nodes = n_nodes,
                                    .is_bounded = is_bounded};
    sim_timeline_draft(&timeline, 0)->of[SIM_NONE].states = SIM_STATE_LEADER;
    timeline.count = 1;
    return timeline;
}

void sim_timeline_free(struct sim_timeline *timeline)
{
    free(timeline->epochs);
}

struct sim_epoch *sim_timeline_draft(struct sim_timeline *timeline,
                                     uint64_t now_us)
{
    size_t size = epoch_size(timeline);
    if (timeline->is_bounded && timeline->count / 2 > SIM_TIMELINE_RECENT) {
        memmove(timeline->epochs, slot(timeline, SIM_TIMELINE_RECENT),
                (timeline->count - SIM_TIMELINE_RECENT) * size);
        timeline->count -= SIM_TIMELINE_RECENT;
    }
    timeline->epochs = sim_grow(timeline->epochs, &timeline->capacity,
                                timeline->count + 1, size);
    struct sim_epoch *draft = memset(slot(timeline, timeline->count), 0, size);
    draft->from_us = now_us;
    draft->n = timeline->n_nodes;
    return draft;
}

void sim_timeline_commit(struct sim_timeline *timeline)
{
    struct sim_epoch *last = slot(timeline, timeline->count - 1);
    const struct sim_epoch *draft = slot(timeline, timeline->count);
    size_t size = epoch_size(timeline);
    size_t start = offsetof(struct sim_epoch, n);
    if (last->from_us == draft->from_us) {
        memcpy(last, draft, size);
    } else if (memcmp((const char *)last + start, (const char *)draft + start,
                      size - start) != 0) {
        timeline->count++;
    }
}

const struct sim_epoch *sim_timeline_get(const struct sim_timeline *timeline,
                                         size_t number)
{
    return slot(timeline, number);
}

size_t sim_timeline_find(const struct sim_timeline *timeline, uint64_t time_us)
{
    size_t low = 0;
    size_t high = timeline->count - 1;
    while (low < high) {
        size_t middle = high - (high - low) / 2;
        if (slot(timeline, middle)->from_us <= time_us) {
            low = middle;
        } else {
            high = middle - 1;
        }
    }
    return low;
}

const struct sim_epoch *sim_timeline_at(const struct sim_timeline *timeline,
                                        uint64_t time_us)
{
    return slot(timeline, sim_timeline_find(timeline, time_us));
}

struct sim_extent sim_timeline_extent(const struct sim_timeline *timeline,
                                      struct sim_interval time, uint32_t node,
                                      uint32_t states)
{
    struct sim_extent extent = {0};
    struct sim_interval run = {time.from_us, time.from_us};
    for (size_t i = sim_timeline_find(timeline, time.from_us);
         run.until_us < time.until_us; i++) {
        uint64_t end_us = i + 1 < timeline->count
                              ? slot(timeline, i + 1)->from_us
                              : UINT64_MAX;
        end_us = end_us < time.until_us ? end_us : time.until_us;
        if ((slot(timeline, i)->of[node].states & states) == states) {
            extent.us += end_us - run.until_us;
            extent.last_us = end_us;
        } else {
            run.from_us = end_us;
        }
        run.until_us = end_us;
        if (sim_length_us(run) > sim_length_us(extent.longest)) {
            extent.longest = run;
        }
    }
    return extent;
}

struct sim_set sim_timeline_nodes(const struct sim_timeline *timeline,
                                  struct sim_interval time, uint32_t states,
                                  uint64_t least_us)
{
    struct sim_set found = {{0}};
    for (uint32_t node = 1; node <= timeline->n_nodes; node++) {
        uint64_t us = sim_timeline_extent(timeline, time, node, states).us;
        if (us > 0 && us >= least_us) {
            sim_set_add(&found, node);
        }
    }
    return found;
}

/* --- one epoch ------------------------------------------------------------ */

struct sim_set sim_epoch_nodes(const struct sim_epoch *epoch, uint32_t states)
{
    struct sim_set found = {{0}};
    for (uint32_t node = 1; node <= epoch->n; node++) {
        if (states == 0 || (epoch->of[node].states & states) != 0) {
            sim_set_add(&found, node);
        }
    }
    return found;
}

struct sim_set sim_epoch_running(const struct sim_epoch *epoch,
                                 const struct sim_set *among)
{
    struct sim_set stopped =
        sim_epoch_nodes(epoch, SIM_STATE_DOWN | SIM_STATE_PAUSED);
    return sim_set_without(among, &stopped);
}

bool sim_epoch_has_wrong_clock(const struct sim_epoch *epoch, uint32_t node)
{
    return abs(epoch->of[node].rate_ppm) >= WRONG_PPM;
}

bool sim_epoch_has_faults(const struct sim_epoch *epoch,
                          const struct sim_set *among)
{
    SIM_SET_FOR_EACH (node, among) {
        const struct sim_epoch_node *own = &epoch->of[node];
        struct sim_set bad = sim_set_union(&own->blocked, &own->degraded);
        struct sim_set good = sim_set_without(among, &bad);
        if ((own->states & (SIM_STATES_NOT_WORKING | SIM_STATE_DISK_FAULTY |
                            SIM_STATE_CALLS_FAIL)) != 0 ||
            sim_epoch_has_wrong_clock(epoch, node) ||
            !sim_set_equal(&good, among)) {
            return true;
        }
    }
    return false;
}
