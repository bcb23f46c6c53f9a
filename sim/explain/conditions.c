#include <inttypes.h>
#include <string.h>

#include "sim/explain/standstill.h"

/* A clock whose rate is off by less is not worth a word. */
#define WRONG_PPM 50000

/* So many directions in which no message passes are told. */
#define TOLD_CUTS 3u

struct sim_set why__all_nodes(const struct sim_recorder *rec)
{
    struct sim_set all = {{0}};
    for (uint32_t node = 1; node <= rec->n; node++) {
        sim_set_add(&all, node);
    }
    return all;
}

/* --- words ---------------------------------------------------------------- */

static void add_state(struct sim_text *text, const char **separator,
                      const struct sim_set *set, const struct sim_set *of,
                      const char *one, const char *many)
{
    struct sim_set others = sim_set_without(of, set);
    struct sim_set these = sim_set_without(of, &others);
    if (!sim_set_is_empty(&these)) {
        sim_text_add(text, "%s", *separator);
        rec__add_set(text, &these);
        sim_text_add(text, " %s", sim_set_count(&these) == 1 ? one : many);
        *separator = "; ";
    }
}

/* Whether the links that are open join groups, in each of which all reach each
 * other, and none reaches another group. */
static bool are_groups(const struct rec_conditions *conditions,
                       const struct sim_set *of)
{
    for (uint32_t a = sim_set_next(of, SIM_NONE); a != SIM_NONE;
         a = sim_set_next(of, a)) {
        struct sim_set group = sim_set_without(of, &conditions->blocked[a]);
        for (uint32_t b = sim_set_next(of, SIM_NONE); b != SIM_NONE;
             b = sim_set_next(of, b)) {
            struct sim_set other = sim_set_without(of, &conditions->blocked[b]);
            if (sim_set_has(&group, b) != sim_set_equal(&group, &other)) {
                return false;
            }
        }
    }
    return true;
}

/* The group that clients are in, if it is a single one: all of its nodes hear
 * them, and no other node does. Empty: there is none, or nothing is cut. */
static struct sim_set group_of_clients(const struct rec_conditions *now,
                                       const struct sim_set *of)
{
    struct sim_set reached = sim_set_without(of, &now->no_clients);
    uint32_t first = sim_set_next(&reached, SIM_NONE);
    struct sim_set none = {{0}};
    if (first == SIM_NONE || sim_set_equal(&reached, of)) {
        return none;
    }
    struct sim_set group = sim_set_without(of, &now->blocked[first]);
    return sim_set_equal(&group, &reached) ? group : none;
}

static void add_groups(struct sim_text *text,
                       const struct rec_conditions *conditions,
                       const struct sim_set *of)
{
    struct sim_set left = *of;
    struct sim_set clients = group_of_clients(conditions, of);
    const char *separator = "the network is split into ";
    for (uint32_t a = sim_set_next(&left, SIM_NONE); a != SIM_NONE;
         a = sim_set_next(&left, SIM_NONE)) {
        struct sim_set group = sim_set_without(of, &conditions->blocked[a]);
        sim_text_add(text, "%s", separator);
        rec__add_set(text, &group);
        sim_text_add(text, "%s",
                 sim_set_equal(&group, &clients) ? ", clients" : "");
        left = sim_set_without(&left, &group);
        separator = " | ";
    }
}

/* "no message passes from 2, 3 to 1" */
static void add_cuts(struct sim_text *text,
                     const struct rec_conditions *conditions,
                     const struct sim_set *of)
{
    struct sim_set left = *of;
    const char *separator = "no message passes from ";
    for (uint32_t told = 0; told < TOLD_CUTS;) {
        uint32_t from = sim_set_next(&left, SIM_NONE);
        if (from == SIM_NONE) {
            return;
        }
        struct sim_set open = sim_set_without(of, &conditions->blocked[from]);
        struct sim_set to = sim_set_without(of, &open);
        struct sim_set senders = {{0}};
        for (uint32_t node = from; node != SIM_NONE;
             node = sim_set_next(&left, node)) {
            struct sim_set same =
                sim_set_without(of, &conditions->blocked[node]);
            if (sim_set_equal(&same, &open)) {
                sim_set_add(&senders, node);
            }
        }
        left = sim_set_without(&left, &senders);
        if (!sim_set_is_empty(&to)) {
            sim_text_add(text, "%s", separator);
            rec__add_set(text, &senders);
            sim_text_add(text, " to ");
            rec__add_set(text, &to);
            separator = ", from ";
            told++;
        }
    }
}

bool why__add_links(struct sim_text *text, const struct sim_recorder *rec,
                    const char *before,
                    const struct rec_conditions *conditions,
                    const struct sim_set *of)
{
    struct sim_set stopped =
        sim_set_union(&conditions->down, &conditions->paused);
    struct sim_set running = sim_set_without(of, &stopped);
    bool cut = false;
    for (uint32_t node = sim_set_next(&running, SIM_NONE); node != SIM_NONE;
         node = sim_set_next(&running, node)) {
        struct sim_set open =
            sim_set_without(&running, &conditions->blocked[node]);
        cut = cut || !sim_set_equal(&open, &running);
    }
    if (cut) {
        struct sim_set all = why__all_nodes(rec);
        all = sim_set_without(&all, &stopped); /* a side has others as well */
        sim_text_add(text, "%s", before);
        if (are_groups(conditions, &all)) {
            add_groups(text, conditions, &all);
        } else {
            add_cuts(text, conditions, &running);
        }
    }
    return cut;
}

bool why__add_conditions(struct sim_text *text, const struct sim_recorder *rec,
                         const struct rec_conditions *conditions,
                         const struct sim_set *of)
{
    const char *separator = "";
    struct sim_set stopped =
        sim_set_union(&conditions->down, &conditions->paused);
    struct sim_set running = sim_set_without(of, &stopped);
    struct sim_set slow =
        sim_set_without(&conditions->disks, &conditions->hung);
    struct sim_set down =
        sim_set_without(&conditions->down, &conditions->refusing);
    add_state(text, &separator, &down, of, "is down", "are down");
    add_state(text, &separator, &conditions->refusing, of,
              "refuses to start from its corrupted disk",
              "refuse to start from their corrupted disks");
    add_state(text, &separator, &conditions->paused, of, "is paused",
              "are paused");
    add_state(text, &separator, &conditions->hung, &running,
              "has a disk that hangs", "have disks that hang");
    add_state(text, &separator, &slow, &running,
              "has a disk that is slow or fails",
              "have disks that are slow or fail");
    for (uint32_t node = sim_set_next(&running, SIM_NONE); node != SIM_NONE;
         node = sim_set_next(&running, node)) {
        int32_t rate_ppm = conditions->rate_ppm[node];
        if (rate_ppm <= -WRONG_PPM || rate_ppm >= WRONG_PPM) {
            sim_text_add(text, "%sthe clock of %" PRIu32 " ", separator, node);
            rec__add_clock(text, rec, node, conditions->time_us);
            separator = "; ";
        }
    }
    return why__add_links(text, rec, separator, conditions, of) ||
           separator[0] != '\0';
}
