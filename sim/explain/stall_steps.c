/* Lists the steps at which progress stopped: the last commit, election and
 * change of the members, and the last changes of the node that the stall is
 * about. */
#include <assert.h>
#include <inttypes.h>

#include "sim/base/memory.h"
#include "sim/configuration.h"
#include "sim/explain/internal.h"
#include "sim/explain/stall_internal.h"
#include "sim/model/log_tree.h"

/* Those of the cluster, and those of one node. */
#define MAX_STEPS (4u + 3u)

struct steps {
    struct why_fact facts[MAX_STEPS];
    size_t count;
};

static void add_fact(struct steps *steps, struct why_fact fact)
{
    for (size_t i = 0; i < steps->count; i++) {
        if (steps->facts[i].record == fact.record &&
            steps->facts[i].kind == fact.kind) {
            return;
        }
    }
    if (fact.record != REC_NONE) {
        assert(steps->count < MAX_STEPS);
        steps->facts[steps->count++] = fact;
    }
}

static void add_step(struct steps *steps, enum rec_fact_kind kind,
                     uint32_t record)
{
    add_fact(steps, (struct why_fact){
                        .kind = kind, .record = record, .entry = SIM_NO_TIP});
}

/* Adds the last new commit, the last election, and how its winner stopped. */
static void add_cluster_steps(struct steps *steps,
                              const struct why_stall *stall)
{
    const struct sim_recorder *rec = stall->rec;
    uint64_t committed = 0;
    uint32_t commit = REC_NONE;
    uint32_t won = REC_NONE;
    uint32_t ended = REC_NONE;
    for (uint32_t at = 0; at < stall->activity->end; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_STEP && r->kind != REC_CRASH) {
            continue;
        }
        bool leads = r->kind == REC_STEP && r->view.role == SIM_LEADER;
        if (r->kind == REC_STEP && r->view.commit_index > committed) {
            committed = r->view.commit_index;
            commit = at;
        }
        if (leads && sim_rec_standing_since(rec, at) == at) {
            won = at;
            ended = REC_NONE;
        } else if (!leads && won != REC_NONE && ended == REC_NONE &&
                   r->node == sim_rec_get(rec, won)->node) {
            ended = at;
        }
    }

    add_step(steps, REC_FACT_COMMIT, commit);
    add_step(steps, REC_FACT_ROLE, stall->leader != SIM_NONE ? won : REC_NONE);
    if (ended != REC_NONE) {
        bool has_crashed = sim_rec_get(rec, ended)->kind == REC_CRASH;
        add_step(steps, has_crashed ? REC_FACT_CRASH : REC_FACT_ROLE, ended);
    }

    uint32_t change = sim_rec_last_change(rec, stall->activity->end);
    if (change != REC_NONE) {
        sim_tip entry = sim_log_tree_configuration(
            rec->tree, sim_rec_get(rec, change)->tip);
        add_fact(steps, (struct why_fact){.kind = REC_FACT_LOG,
                                          .record = change,
                                          .entry = entry});
    }
}

/* Adds the node's last restart and its last snapshot since then. Below a
 * leader, it also adds the last change of its log. */
static void add_node_steps(struct steps *steps, const struct why_stall *stall,
                           uint32_t node)
{
    const struct sim_recorder *rec = stall->rec;
    uint32_t snapshot = REC_NONE;
    uint32_t log = REC_NONE;
    SIM_REC_FOR_EACH_BACK (at, rec, stall->activity->nodes[node].last) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind == REC_START) {
            add_step(steps, REC_FACT_START,
                     r->before != REC_NONE ? at : REC_NONE);
            break;
        }
        if (r->kind != REC_STEP) {
            continue;
        }
        if (snapshot == REC_NONE && r->rare->snapshot.index > 0) {
            snapshot = at;
        } else if (log == REC_NONE && snapshot != at &&
                   r->tip != sim_rec_tip_before(rec, at)) {
            log = at;
        }
    }

    add_step(steps, REC_FACT_SNAPSHOT, snapshot);
    if (stall->leader != SIM_NONE) {
        add_step(steps, REC_FACT_LOG, log);
    }
}

static int compare_records(const void *left, const void *right)
{
    const struct why_fact *a = left;
    const struct why_fact *b = right;
    if (a->record != b->record) {
        return a->record < b->record ? -1 : 1;
    }
    /* A leader commits its removal before it steps down. */
    return (a->kind < b->kind) - (a->kind > b->kind);
}

void why__say_steps(struct sim_text *text, const struct why_stall *stall)
{
    const struct sim_pair pair = why__pair_in_focus(stall);
    const struct sim_set laggards = why__find_laggards(stall);
    struct steps steps = {.count = 0};
    add_cluster_steps(&steps, stall);

    /* The past of a node that works would only distract. */
    if (stall->symptom->node != SIM_NONE) {
        add_node_steps(&steps, stall, stall->symptom->node);
    } else if (stall->leader == SIM_NONE && pair.a != SIM_NONE) {
        add_node_steps(&steps, stall, pair.a);
    } else if (!sim_set_is_empty(&laggards)) {
        add_node_steps(&steps, stall, sim_set_next(&laggards, SIM_NONE));
    }
    sim_sort(steps.facts, steps.count, sizeof *steps.facts, compare_records);

    const struct why_walk walk = {.rec = stall->rec, .current = REC_NONE};
    for (size_t i = 0; i < steps.count; i++) {
        const struct rec_record *r =
            sim_rec_get(stall->rec, steps.facts[i].record);
        sim_text_add(text, "%s, step %" PRIu64 ": node %" PRIu32 " ",
                     sim_seconds(r->time_us).text, r->step, (uint32_t)r->node);
        why__describe(&walk, &steps.facts[i], text);
        sim_text_put(text, ".\n");
    }
}
