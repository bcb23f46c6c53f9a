/* Shows the messages that two nodes keep sending each other during a stall. */
#include <ctype.h>
#include <inttypes.h>

#include "sim/base/memory.h"
#include "sim/configuration.h"
#include "sim/explain/stall_internal.h"
#include "sim/node.h"
#include "sim/record/queries.h"
#include "sim/record/timeline.h"

/* Random payloads make each message a kind of its own, so kinds are limited. */
#define MAX_KINDS 64u
#define MAX_SHOWN 6u

/* Messages in one direction that differ only in their numbers. */
struct kind {
    const struct rec_message *last;
    uint64_t count;
};

/* --- the two nodes -------------------------------------------------------- */

static uint64_t count_between(const struct why_stall *stall, uint32_t a,
                              uint32_t b)
{
    return sim_activity_link(stall->activity, a, b)->made +
           sim_activity_link(stall->activity, b, a)->made;
}

/* Returns the pair that has exchanged most. Unless `node` is SIM_NONE, these
 * are that node and one of its voters. */
static struct sim_pair busiest_pair(const struct why_stall *stall,
                                    uint32_t node)
{
    const struct sim_configuration *members =
        node != SIM_NONE
            ? sim_rec_members_of(stall->rec, stall->activity->nodes[node].last)
            : NULL;
    struct sim_pair pair = {SIM_NONE, SIM_NONE};
    for (uint32_t a = 1; a <= stall->rec->n; a++) {
        for (uint32_t b = 1; b <= stall->rec->n; b++) {
            if ((node == SIM_NONE || a == node) &&
                (members == NULL || sim_configuration_is_voter(members, b)) &&
                count_between(stall, a, b) >
                    count_between(stall, pair.a, pair.b)) {
                pair = (struct sim_pair){a, b};
            }
        }
    }
    return pair;
}

/* Returns the node to which the leader was last asked to hand over, if any. */
static uint32_t transfer_target(const struct why_stall *stall)
{
    SIM_REC_FOR_EACH_BACK (at, stall->rec,
                           stall->activity->nodes[stall->leader].last) {
        const struct rec_record *r = sim_rec_get(stall->rec, at);
        if (at < stall->reign->first) {
            break;
        }
        if (r->kind == REC_STEP && r->input == SIM_INPUT_TRANSFER &&
            r->rare->transfer_to <= stall->rec->n) {
            return r->rare->transfer_to;
        }
    }
    return SIM_NONE;
}

struct sim_pair why__pair_in_focus(const struct why_stall *stall)
{
    const struct rec_message *request = stall->exchange.last;
    const struct sim_set laggards = why__find_laggards(stall);
    uint32_t named = stall->symptom->node;
    if (request != NULL) {
        return (struct sim_pair){request->from, request->to};
    }
    if (!sim_set_is_empty(&laggards)) {
        bool is_named = named != SIM_NONE && sim_set_has(&laggards, named);
        return (struct sim_pair){stall->leader,
                                 is_named ? named
                                          : sim_set_next(&laggards, SIM_NONE)};
    }

    uint32_t target =
        stall->leader != SIM_NONE ? transfer_target(stall) : SIM_NONE;
    if (target != SIM_NONE && target != stall->leader) {
        return (struct sim_pair){stall->leader, target};
    }

    uint32_t candidate = why__busiest_candidate(stall, SIM_NONE);
    bool is_about_elections =
        stall->leader == SIM_NONE ||
        stall->symptom->kind == SIM_SYMPTOM_MANY_ELECTIONS;
    return busiest_pair(stall, is_about_elections && candidate != SIM_NONE
                                   ? candidate
                                   : stall->leader);
}

/* --- their messages ------------------------------------------------------- */

static const char *contents_of(const struct sim_recorder *rec,
                               const struct rec_message *sent)
{
    return rec->texts + rec->contents[sent - rec->messages];
}

/* A text may be cut off, so one may also be the beginning of the other. */
static bool differs_only_in_numbers(const char *a, const char *b)
{
    for (;; a++, b++) {
        while (isdigit((unsigned char)*a)) {
            a++;
        }
        while (isdigit((unsigned char)*b)) {
            b++;
        }
        if (*a == '\0' || *b == '\0' || *a != *b) {
            return *a == '\0' || *b == '\0';
        }
    }
}

static bool is_alike(const struct sim_recorder *rec,
                     const struct rec_message *a, const struct rec_message *b)
{
    if (a->from != b->from || a->message.kind != b->message.kind) {
        return false;
    }
    if (a->message.kind == SIM_MESSAGE_OTHER) {
        return differs_only_in_numbers(contents_of(rec, a),
                                       contents_of(rec, b));
    }
    return a->message.granted == b->message.granted &&
           (a->message.n_entries > 0) == (b->message.n_entries > 0);
}

/* Returns the number of kinds. Each has occurred in the time's second half. */
static size_t find_kinds(const struct why_stall *stall, struct sim_pair pair,
                         struct kind kinds[MAX_KINDS])
{
    const struct sim_recorder *rec = stall->rec;
    uint32_t first = sim_rec_sent_from(rec, stall->activity->first);
    size_t n = 0;
    for (uint32_t i = sim_rec_sent_from(rec, stall->activity->end);
         i-- > first;) {
        const struct rec_message *sent = &rec->messages[i];
        bool is_of_pair = (sent->from == pair.a && sent->to == pair.b) ||
                          (sent->from == pair.b && sent->to == pair.a);
        if (!is_of_pair || sent->outcome == REC_DISCARDED) {
            continue;
        }

        size_t k = 0;
        while (k < n && !is_alike(rec, kinds[k].last, sent)) {
            k++;
        }
        if (k < n) {
            kinds[k].count++;
        } else if (n < MAX_KINDS && sim_rec_get(rec, sent->made)->time_us >=
                                        sim_middle_us(stall->time)) {
            kinds[n++] = (struct kind){sent, 1};
        }
    }
    return n;
}

static int compare_counts(const void *left, const void *right)
{
    const struct kind *a = left;
    const struct kind *b = right;
    if (a->count != b->count) {
        return a->count > b->count ? -1 : 1;
    }
    return (a->last > b->last) - (a->last < b->last);
}

static void say_kind(struct sim_text *text, const struct sim_recorder *rec,
                     const struct kind *kind)
{
    const struct rec_message *sent = kind->last;
    const char *contents = contents_of(rec, sent);
    bool is_named = sent->message.kind != SIM_MESSAGE_OTHER;
    sim_text_add(text,
                 "%" PRIu32 " -> %" PRIu32 ", %" PRIu64 " times: %s%s%s\n",
                 sent->from, sent->to, kind->count,
                 is_named ? sim_message_kind_name(sent->message.kind) : "",
                 is_named && contents[0] != '\0' ? ", " : "",
                 is_named || contents[0] != '\0'
                     ? contents
                     : "a message that the node does not describe");
}

void why__say_exchange(struct sim_text *text, const struct why_stall *stall)
{
    struct kind kinds[MAX_KINDS];
    const struct sim_pair pair = why__pair_in_focus(stall);
    size_t n = find_kinds(stall, pair, kinds);
    sim_sort(kinds, n, sizeof *kinds, compare_counts);

    const uint32_t senders[] = {pair.a, pair.b};
    for (size_t side = 0; side < 2; side++) {
        for (size_t i = 0; i < n && i < MAX_SHOWN; i++) {
            if (kinds[i].last->from == senders[side] &&
                kinds[i].count >= SIM_FEWEST_REPETITIONS) {
                say_kind(text, stall->rec, &kinds[i]);
            }
        }
    }
}
