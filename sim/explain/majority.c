/* Whether a majority of the voters worked and was connected. Each node counts
 * by the members in its own log, and a node with other members and a newer log
 * refuses to follow it. */
#include <inttypes.h>

#include "sim/explain/standstill.h"

/* The cluster at a time. */
struct moment {
    const struct sim_recorder *rec;
    uint64_t time_us;
    const struct rec_conditions *conditions;
    uint32_t end;                   /* records by then */
    uint32_t at[SIM_MAX_NODES + 1]; /* the last of each node; REC_NONE */
};

static void move_to(struct moment *moment, uint64_t time_us)
{
    const struct sim_recorder *rec = moment->rec;
    while (moment->end < rec->n_records &&
           rec__get(rec, moment->end)->time_us <= time_us) {
        const struct rec_record *r = rec__get(rec, moment->end);
        if (r->kind != REC_DURABLE && r->kind != REC_EVENT) {
            moment->at[r->node] = moment->end;
        }
        moment->end++;
    }
    moment->time_us = time_us;
    moment->conditions = rec__conditions_at(rec, time_us);
}

static struct moment moment_at(const struct sim_recorder *rec, uint64_t time_us)
{
    struct moment moment = {.rec = rec};
    for (uint32_t node = 0; node <= rec->n; node++) {
        moment.at[node] = REC_NONE;
    }
    move_to(&moment, time_us);
    return moment;
}

static sim_tip change_of(const struct sim_recorder *rec, uint32_t record)
{
    return sim_log_tree_configuration(rec->tree, rec__get(rec, record)->tip);
}

/* When the world or the members of a node change next; `until_us` if they do
 * not before. */
static uint64_t next_change(const struct moment *moment, uint64_t until_us)
{
    const struct sim_recorder *rec = moment->rec;
    for (size_t i = rec->n_conditions; i > 0; i--) {
        uint64_t time_us = rec->conditions[i - 1].time_us;
        if (time_us <= moment->time_us) {
            break;
        }
        until_us = time_us < until_us ? time_us : until_us;
    }
    for (uint32_t at = moment->end; at < rec->n_records; at++) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->time_us >= until_us) {
            break;
        }
        if ((r->kind == REC_STEP || r->kind == REC_START) &&
            r->before != REC_NONE &&
            change_of(rec, at) != change_of(rec, r->before)) {
            return r->time_us;
        }
    }
    return until_us;
}

/* --- who can lead --------------------------------------------------------- */

static bool works(const struct rec_conditions *conditions, uint32_t node)
{
    return !sim_set_has(&conditions->down, node) &&
           !sim_set_has(&conditions->paused, node) &&
           !sim_set_has(&conditions->hung, node);
}

static bool is_linked(const struct rec_conditions *conditions, uint32_t a,
                      uint32_t b)
{
    return a == b || (!sim_set_has(&conditions->blocked[a], b) &&
                      !sim_set_has(&conditions->blocked[b], a));
}

/* Whether the voter's log is newer and has other members. */
static bool refuses(const struct moment *moment, uint32_t voter,
                    uint32_t candidate)
{
    const struct sim_recorder *rec = moment->rec;
    uint32_t own = moment->at[voter];
    uint32_t other = moment->at[candidate];
    return own != REC_NONE && other != REC_NONE &&
           change_of(rec, own) != change_of(rec, other) &&
           sim_position_compare(rec__get(rec, own)->view.last,
                                rec__get(rec, other)->view.last) > 0;
}

/* Whether the node works and exchanges messages with a quorum of these members
 * that does; `by_logs`: and follows it. */
static bool has_quorum(const struct moment *moment, uint32_t node,
                       const struct sim_configuration *members, bool by_logs)
{
    struct sim_set all = sim_configuration_members(members);
    struct sim_set linked = {{0}};
    if (!works(moment->conditions, node) ||
        !sim_configuration_is_voter(members, node)) {
        return false;
    }
    for (uint32_t other = sim_set_next(&all, SIM_NONE); other != SIM_NONE;
         other = sim_set_next(&all, other)) {
        if (works(moment->conditions, other) &&
            is_linked(moment->conditions, node, other) &&
            !(by_logs && refuses(moment, other, node))) {
            sim_set_add(&linked, other);
        }
    }
    return sim_configuration_is_quorum(members, &linked);
}

static bool can_lead(const struct moment *moment, uint32_t node,
                     const struct sim_configuration *members, bool by_logs)
{
    return !sim_set_has(&members->witnesses, node) &&
           has_quorum(moment, node, members, by_logs);
}

static bool has_majority(const struct moment *moment)
{
    for (uint32_t node = 1; node <= moment->rec->n; node++) {
        uint32_t at = moment->at[node];
        const struct sim_configuration *members =
            at == REC_NONE ? rec__members(moment->rec, SIM_ROOT)
                           : rec__members_of(moment->rec, at);
        if (members == NULL || can_lead(moment, node, members, true)) {
            return true; /* or nobody can tell */
        }
    }
    return false;
}

bool why__without_majority(const struct sim_recorder *rec, struct why_time time,
                           struct why_time *found)
{
    struct moment moment = moment_at(rec, time.from_us);
    uint64_t from_us = time.from_us; /* of what may be the longest */
    *found = (struct why_time){time.from_us, time.from_us};
    while (moment.time_us < time.until_us) {
        uint64_t until_us = next_change(&moment, time.until_us);
        if (has_majority(&moment)) {
            from_us = until_us;
        } else if (until_us - from_us > found->until_us - found->from_us) {
            *found = (struct why_time){from_us, until_us};
        }
        move_to(&moment, until_us);
    }
    return found->until_us > found->from_us;
}

struct sim_set why__witnesses_of_majority(const struct sim_recorder *rec,
                                          uint64_t time_us)
{
    struct moment moment = moment_at(rec, time_us);
    for (uint32_t node = 1; node <= rec->n; node++) {
        const struct sim_configuration *members =
            moment.at[node] == REC_NONE ? NULL
                                        : rec__members_of(rec, moment.at[node]);
        if (members != NULL && has_quorum(&moment, node, members, true)) {
            return members->witnesses;
        }
    }
    return (struct sim_set){{0}};
}

/* --- why there was none --------------------------------------------------- */

/* The newest log of the nodes that work: by its members a leader would count.
 * Of all nodes if none works. */
static sim_tip newest_log(const struct moment *moment)
{
    const struct rec_record *newest = NULL;
    for (int all = 0; all < 2 && newest == NULL; all++) {
        for (uint32_t node = 1; node <= moment->rec->n; node++) {
            const struct rec_record *r =
                moment->at[node] == REC_NONE
                    ? NULL
                    : rec__get(moment->rec, moment->at[node]);
            if (r != NULL && (all || works(moment->conditions, node)) &&
                (newest == NULL ||
                 sim_position_compare(r->view.last, newest->view.last) > 0)) {
                newest = r;
            }
        }
    }
    return newest == NULL ? SIM_ROOT : newest->tip;
}

/* The latest change of the members in the log without which there would be a
 * majority; SIM_ROOT if there is none. `*before` are the members before it. */
static sim_tip find_change(const struct moment *moment, sim_tip tip,
                           const struct sim_configuration **before)
{
    const struct sim_recorder *rec = moment->rec;
    for (sim_tip change = sim_log_tree_configuration(rec->tree, tip);
         change != SIM_ROOT;
         change = sim_log_tree_configuration(
             rec->tree, sim_log_tree_parent(rec->tree, change))) {
        *before = rec__members(rec, sim_log_tree_parent(rec->tree, change));
        for (uint32_t node = 1; *before != NULL && node <= rec->n; node++) {
            if (can_lead(moment, node, *before, false)) {
                return change;
            }
        }
    }
    return SIM_ROOT;
}

/* "the removal of 3"; nothing if the set is empty. */
static const char *add_deed(struct sim_text *text, const char *separator,
                            const char *deed, const struct sim_set *nodes)
{
    if (sim_set_is_empty(nodes)) {
        return separator;
    }
    sim_text_add(text, "%sthe %s of ", separator, deed);
    rec__add_set(text, nodes);
    return " and ";
}

void why__add_lack_of_majority(struct sim_text *text, const struct sim_recorder *rec,
                               uint64_t time_us)
{
    struct moment moment = moment_at(rec, time_us);
    sim_tip log = newest_log(&moment);
    const struct sim_configuration *members = rec__members(rec, log);
    const struct sim_configuration *before = NULL;
    struct sim_set all = members == NULL ? why__all_nodes(rec)
                                         : sim_configuration_members(members);
    bool told = why__add_conditions(text, rec, moment.conditions, &all);
    sim_tip change = find_change(&moment, log, &before);
    if (change == SIM_ROOT || members == NULL) {
        return;
    }
    struct sim_set had = sim_set_union(&before->voters, &before->old_voters);
    struct sim_set removed = sim_set_without(&had, &members->voters);
    struct sim_set added = sim_set_without(&members->voters, &had);
    const char *separator = told ? ", and after " : "after ";
    separator = add_deed(text, separator, "removal", &removed);
    add_deed(text, separator, "addition", &added);
    sim_text_add(text, " at ");
    sim_text_put(text, sim_seconds(rec__get(rec, rec__first_with(rec, change))->time_us).text);
    sim_text_add(text, ", the voters were ");
    rec__add_voters(text, members);
}
