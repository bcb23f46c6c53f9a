#include "sim/explain/why/epochs.h"

#include "sim/configuration.h"
#include "sim/explain/record/phrases.h"
#include "sim/explain/record/timeline.h"
#include "sim/scenario/action_table.h"

/* The most "from ... to ..." phrases in one text; further ones are summed
 * up. */
#define NAMED_DIRECTIONS 3u

/* Returns the peers whose links from `node` are cut, or if !`cut`, degraded. */
static struct sim_set faulty_peers(const struct sim_epoch *epoch, bool cut,
                                   uint32_t node, const struct sim_set *among)
{
    return sim_set_intersection(among, cut ? &epoch->of[node].blocked
                                           : &epoch->of[node].degraded);
}

static bool has_faulty_links(const struct sim_epoch *epoch, bool cut,
                             const struct sim_set *among)
{
    SIM_SET_FOR_EACH (node, among) {
        struct sim_set to = faulty_peers(epoch, cut, node, among);
        if (!sim_set_is_empty(&to)) {
            return true;
        }
    }
    return false;
}

/* Adds " from 2, 3 to 1, from 4 to 5". */
static void add_directions(struct sim_text *text, const struct sim_epoch *epoch,
                           bool cut, const struct sim_set *among)
{
    struct sim_set left = *among;
    uint32_t named = 0;
    for (uint32_t from = sim_set_next(&left, SIM_NONE); from != SIM_NONE;
         from = sim_set_next(&left, SIM_NONE)) {
        struct sim_set to = faulty_peers(epoch, cut, from, among);
        struct sim_set senders = {{0}};
        for (uint32_t node = from; node != SIM_NONE;
             node = sim_set_next(&left, node)) {
            struct sim_set own = faulty_peers(epoch, cut, node, among);
            if (sim_set_equal(&own, &to)) {
                sim_set_add(&senders, node);
            }
        }
        left = sim_set_without(&left, &senders);
        if (sim_set_is_empty(&to)) {
            continue;
        }
        if (named == NAMED_DIRECTIONS) {
            sim_text_put(text, ", and on other links");
            return;
        }
        sim_text_put(text, named++ > 0 ? ", from " : " from ");
        sim_rec_add_set(text, &senders);
        sim_text_put(text, " to ");
        sim_rec_add_set(text, &to);
    }
}

/* Returns the number of groups within which all nodes reach each other, and no
 * node of another group. Returns 0 if the links form no such groups. */
static uint32_t count_groups(const struct sim_epoch *epoch,
                             const struct sim_set *among)
{
    uint32_t groups = 0;
    SIM_SET_FOR_EACH (a, among) {
        struct sim_set group = sim_set_without(among, &epoch->of[a].blocked);
        groups += sim_set_next(&group, SIM_NONE) == a;
        SIM_SET_FOR_EACH (b, among) {
            struct sim_set other =
                sim_set_without(among, &epoch->of[b].blocked);
            if (sim_set_has(&group, b) != sim_set_equal(&group, &other)) {
                return 0;
            }
        }
    }
    return groups;
}

static void add_partition(struct sim_text *text, const struct sim_epoch *epoch,
                          const struct sim_set *among)
{
    struct sim_set left = *among;
    struct sim_set unreached = sim_epoch_nodes(epoch, SIM_STATE_NO_CLIENTS);
    struct sim_set reached = sim_set_without(among, &unreached);
    const char *separator = "";
    for (uint32_t a = sim_set_next(&left, SIM_NONE); a != SIM_NONE;
         a = sim_set_next(&left, SIM_NONE)) {
        struct sim_set group = sim_set_without(among, &epoch->of[a].blocked);
        sim_text_put(text, separator);
        sim_rec_add_set(text, &group);
        sim_text_put(text, sim_set_equal(&group, &reached) ? ", clients" : "");
        left = sim_set_without(&left, &group);
        separator = " | ";
    }
}

/* Adds the cut links after a colon, or nothing if none is cut. The
 * sides of a split name all nodes that run. */
static void add_cuts(struct sim_text *text, const struct sim_epoch *epoch,
                     const struct sim_set *among)
{
    struct sim_set all = sim_epoch_nodes(epoch, 0);
    all = sim_epoch_running(epoch, &all);
    struct sim_set running = sim_set_intersection(among, &all);
    if (!has_faulty_links(epoch, true, &running)) {
        return;
    }
    uint32_t groups = count_groups(epoch, &all);
    sim_text_put(text, ": ");
    if (groups > NAMED_DIRECTIONS && groups == sim_set_count(&all)) {
        sim_text_put(text, "no node reaches any other");
    } else if (groups > 0) {
        sim_text_put(text, "by itself, it causes a split into ");
        add_partition(text, epoch, &all);
    } else {
        sim_text_put(text, "no message passes");
        add_directions(text, epoch, true, &running);
    }
}

static void add_nodes_if_any(struct sim_text *text, const char *string,
                             const struct sim_set *nodes)
{
    if (!sim_set_is_empty(nodes)) {
        sim_text_put(text, string);
        sim_rec_add_set(text, nodes);
    }
}

void why__add_links(struct sim_text *text, const struct sim_world_event *fault,
                    uint32_t n_nodes)
{
    struct sim_timeline timeline = sim_timeline_new(n_nodes, false);
    struct sim_epoch *alone = sim_timeline_draft(&timeline, 0);
    struct sim_set all = sim_epoch_nodes(alone, 0);
    struct sim_set unreached = {{0}};
    struct sim_set unheard = {{0}};
    bool cuts = sim_action_effect(fault->action) != SIM_EFFECT_LINK;
    for (uint32_t i = 0; i < fault->n_links; i++) {
        struct sim_pair link = fault->links[i];
        struct sim_epoch_node *from = &alone->of[link.a];
        if (link.a == SIM_NONE) {
            sim_set_add(&unreached, link.b);
        } else if (link.b == SIM_NONE) {
            sim_set_add(&unheard, link.a);
        } else {
            sim_set_add(cuts ? &from->blocked : &from->degraded, link.b);
        }
    }
    if (cuts) {
        add_cuts(text, alone, &all);
    } else {
        sim_text_put(text, ":");
        add_directions(text, alone, false, &all);
    }
    add_nodes_if_any(text, "; no client reaches ", &unreached);
    add_nodes_if_any(text, "; no client hears ", &unheard);
    sim_timeline_free(&timeline);
}
