#include "sim/explain/stall/exchange.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/configuration.h"

/* What a request is to achieve. If several repeat, the last here is chosen. */
enum purpose {
    FOR_COMMIT,   /* a heartbeat: the receiver's commit index rises */
    FOR_PRE_VOTE, /* the sender leads */
    FOR_VOTE,     /* the sender leads */
    FOR_READ,     /* the sender may answer a read */
    FOR_HANDOVER, /* the receiver leads */
    FOR_ENTRIES,  /* the receiver's log changes */
    FOR_SNAPSHOT, /* the receiver's log changes, or it restores a snapshot */
    N_PURPOSES
};

/* The answer for each purpose. A transfer has none. */
static const enum sim_message_kind response_kinds[N_PURPOSES] = {
    [FOR_COMMIT] = SIM_MESSAGE_APPEND_RESPONSE,
    [FOR_PRE_VOTE] = SIM_MESSAGE_PRE_VOTE_RESPONSE,
    [FOR_VOTE] = SIM_MESSAGE_VOTE_RESPONSE,
    [FOR_READ] = SIM_MESSAGE_READ_RESPONSE,
    [FOR_ENTRIES] = SIM_MESSAGE_APPEND_RESPONSE,
    [FOR_SNAPSHOT] = SIM_MESSAGE_INSTALL_RESPONSE,
};

/* The requests of one purpose from one node to another, since that purpose was
 * last achieved. */
struct series {
    enum purpose purpose;
    const struct rec_message *last; /* the latest request */
    struct sim_interval time;       /* from the first arrival to the latest */
    uint64_t count, accepted, declined; /* requests; answers yes; answers no */
    uint64_t same;   /* the latest requests in a row with the same log index */
    uint64_t offset; /* the highest byte offset of a snapshot chunk */
    const struct rec_message *latest[2]; /* the latest answer no, and yes */
};

/* The series of requests that one node received, by sender and purpose. */
struct receiver {
    struct series from[SIM_MAX_NODES + 1][N_PURPOSES];
    enum purpose asked[SIM_MAX_NODES + 1]; /* by sender: its last append's */
};

/* Returns N_PURPOSES if it is not a request, or has nothing to achieve. */
static enum purpose purpose_of(const struct sim_recorder *rec,
                               const struct rec_message *got)
{
    const struct sim_view *sender = &sim_rec_get(rec, got->made)->view;
    const struct sim_view *receiver = &sim_rec_get(rec, got->arrived)->view;
    enum sim_message_kind kind = got->message.kind;
    if (kind == SIM_MESSAGE_APPEND_REQUEST) {
        return got->message.n_entries > 0                    ? FOR_ENTRIES
               : receiver->commit_index < sender->last.index ? FOR_COMMIT
                                                             : N_PURPOSES;
    }
    return kind == SIM_MESSAGE_PRE_VOTE_REQUEST  ? FOR_PRE_VOTE
           : kind == SIM_MESSAGE_VOTE_REQUEST    ? FOR_VOTE
           : kind == SIM_MESSAGE_READ_REQUEST    ? FOR_READ
           : kind == SIM_MESSAGE_TIMEOUT_NOW     ? FOR_HANDOVER
           : kind == SIM_MESSAGE_INSTALL_REQUEST ? FOR_SNAPSHOT
                                                 : N_PURPOSES;
}

static void count_request(struct receiver *receiver,
                          const struct rec_message *got, enum purpose purpose,
                          uint64_t now_us)
{
    if (got->message.kind == SIM_MESSAGE_APPEND_REQUEST) {
        receiver->asked[got->from] = purpose;
    }
    if (purpose < N_PURPOSES) {
        struct series *series = &receiver->from[got->from][purpose];
        if (got->message.offset > series->offset) {
            /* A new part of a snapshot is progress. */
            *series = (struct series){.offset = got->message.offset};
        }
        series->time.from_us =
            series->count > 0 ? series->time.from_us : now_us;
        series->time.until_us = now_us;
        bool is_same = series->count > 0 && series->last->message.place.index ==
                                                got->message.place.index;
        series->same = is_same ? series->same + 1 : 1;
        series->purpose = purpose;
        series->last = got;
        series->count++;
    }
}

/* Some Rafts answer a snapshot as they answer entries. */
static bool is_response(const struct receiver *receiver,
                        const struct series *series,
                        const struct rec_message *sent)
{
    enum purpose purpose = series->purpose;
    if (sent->message.kind != SIM_MESSAGE_APPEND_RESPONSE) {
        return purpose != FOR_HANDOVER &&
               response_kinds[purpose] == sent->message.kind;
    }
    return purpose == FOR_SNAPSHOT ? sent->made == series->last->arrived
                                   : receiver->asked[sent->to] == purpose;
}

static void count_response(struct receiver *receiver,
                           const struct rec_message *sent)
{
    for (enum purpose purpose = 0; purpose < N_PURPOSES; purpose++) {
        struct series *series = &receiver->from[sent->to][purpose];
        if (series->accepted + series->declined < series->count &&
            is_response(receiver, series, sent)) {
            series->accepted += sent->message.granted ? 1 : 0;
            series->declined += sent->message.granted ? 0 : 1;
            series->latest[sent->message.granted] = sent;
        }
    }
}

/* Forgets the series at `node` whose purpose the step achieves. */
static void reset_achieved(const struct sim_recorder *rec, uint32_t at,
                           uint32_t node, struct receiver *receiver)
{
    const struct rec_record *r = sim_rec_get(rec, at);
    bool leads = r->view.role == SIM_LEADER;
    bool stores =
        r->tip != sim_rec_tip_before(rec, at) ||
        r->rare->restored.index > sim_rec_view_before(rec, at).last_applied;
    const bool of_sender[N_PURPOSES] = {[FOR_PRE_VOTE] = leads,
                                        [FOR_VOTE] = leads,
                                        [FOR_READ] = r->n_ready > 0};
    const bool of_receiver[N_PURPOSES] = {
        [FOR_COMMIT] =
            r->view.commit_index > sim_rec_view_before(rec, at).commit_index,
        [FOR_HANDOVER] = leads,
        [FOR_ENTRIES] = stores,
        [FOR_SNAPSHOT] = stores};
    for (enum purpose purpose = 0; purpose < N_PURPOSES; purpose++) {
        if (of_sender[purpose]) {
            receiver->from[r->node][purpose] = (struct series){0};
        }
        for (uint32_t from = 1;
             r->node == node && of_receiver[purpose] && from <= rec->n;
             from++) {
            receiver->from[from][purpose] = (struct series){0};
        }
    }
}

static void collect_series(const struct sim_recorder *rec,
                           struct sim_interval time, uint32_t node,
                           struct receiver *receiver)
{
    uint32_t first = sim_rec_count_before(rec, time.from_us);
    uint32_t end = sim_rec_count_before(rec, time.until_us);
    memset(receiver, 0, sizeof *receiver);
    for (uint32_t at = first; at < end; at++) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (r->kind != REC_STEP) {
            continue;
        }
        const struct rec_message *got = sim_rec_input(rec, at);
        if (r->node == node && got != NULL) {
            count_request(receiver, got, purpose_of(rec, got), r->time_us);
        }
        for (uint32_t i = r->node == node ? sim_rec_sent_from(rec, at)
                                          : REC_NONE;
             i < rec->n_messages && rec->messages[i].made == at; i++) {
            count_response(receiver, &rec->messages[i]);
        }
        reset_achieved(rec, at, node, receiver);
    }
}

/* Returns whether the series went on for long and until late, and holds the
 * cluster back. A node that asks for votes while another leads does not, and
 * messages that were long in flight only show a queue. */
static bool blocks_cluster(const struct sim_recorder *rec,
                           const struct series *series,
                           struct sim_interval time)
{
    bool campaigns =
        series->purpose == FOR_PRE_VOTE || series->purpose == FOR_VOTE;
    uint64_t last_us = time.until_us - (time.until_us > time.from_us);
    return series->count >= SIM_FEWEST_REPETITIONS &&
           series->time.until_us - series->last->left_us <
               sim_length_us(time) / 4 &&
           sim_length_us(series->time) >= sim_length_us(time) / 4 &&
           series->time.until_us > sim_middle_us(time) &&
           !(campaigns &&
             sim_timeline_at(&rec->timeline, last_us)->leader != SIM_NONE);
}

/* Compares two series. In this order, one wins if it involves the node, is not
 * accepted, has the later purpose, or has a receiver further behind. */
static bool ranks_higher(const struct sim_recorder *rec, uint32_t node,
                         const struct series *a, const struct series *b)
{
    uint64_t ranks[2][5];
    for (size_t i = 0; i < 2; i++) {
        const struct series *series = i == 0 ? a : b;
        const struct rec_message *last = series->last;
        ranks[i][0] = last->to == node || last->from == node;
        ranks[i][1] = 2 * series->accepted < series->count;
        ranks[i][2] = series->purpose;
        ranks[i][3] = ~sim_rec_get(rec, last->arrived)->view.last.index;
        ranks[i][4] = series->count;
    }
    size_t i = 0;
    while (i < 4 && ranks[0][i] == ranks[1][i]) {
        i++;
    }
    return ranks[0][i] > ranks[1][i];
}

/* Returns whether the request's receiver has neither committed nor stored the
 * entry at which its snapshot ends. */
static bool needs_snapshot(const struct sim_recorder *rec,
                           const struct rec_message *request)
{
    const struct rec_record *r = sim_rec_get(rec, request->arrived);
    return request->message.place.index > r->view.commit_index &&
           !sim_rec_has_entry(rec, r->tip, request->message.place);
}

/* Returns whether a leader repeats entries that it knows the follower has. */
static bool repeats_acknowledged(const struct sim_recorder *rec,
                                 const struct series *series)
{
    const struct rec_message *last = series->last;
    uint64_t end = last->message.place.index + last->message.n_entries;
    if (series->purpose != FOR_ENTRIES ||
        series->same < SIM_FEWEST_REPETITIONS ||
        series->accepted <= series->declined ||
        sim_rec_get(rec, last->arrived)->view.last.index < end) {
        return false;
    }
    const struct sim_set known = sim_rec_acknowledged(rec, last->made, end);
    return sim_set_has(&known, last->to);
}

static struct series find_series(const struct sim_recorder *rec,
                                 const struct sim_symptom *symptom)
{
    struct receiver *receiver = sim_calloc(1, sizeof *receiver);
    struct series best = {0};
    for (uint32_t node = 1; node <= rec->n; node++) {
        collect_series(rec, symptom->time, node, receiver);
        for (uint32_t from = 1; from <= rec->n; from++) {
            for (enum purpose purpose = 0; purpose < N_PURPOSES; purpose++) {
                const struct series *series = &receiver->from[from][purpose];
                if (blocks_cluster(rec, series, symptom->time) &&
                    (best.count == 0 ||
                     ranks_higher(rec, symptom->node, series, &best))) {
                    best = *series;
                }
            }
        }
    }
    free(receiver);
    return best;
}

struct sim_exchange sim_exchange_find(const struct sim_recorder *rec,
                                      const struct sim_symptom *symptom)
{
    const struct sim_exchange none = {.last = NULL};
    if (!symptom->stalls) {
        return none;
    }

    /* A node that refuses to start is behind whatever the others exchange. */
    struct sim_interval time = symptom->time;
    const struct sim_epoch *end = sim_timeline_at(
        &rec->timeline, time.until_us - (time.until_us > time.from_us));
    if ((end->of[symptom->node].states & SIM_STATE_REFUSING) != 0) {
        return none;
    }

    const struct series series = find_series(rec, symptom);
    if (series.count == 0) {
        return none;
    }
    return (struct sim_exchange){
        .last = series.last,
        .count = series.count,
        .same = series.same,
        .accepted = series.accepted,
        .declined = series.declined,
        .latest = {series.latest[false], series.latest[true]},
        .is_snapshot_needed =
            series.purpose == FOR_SNAPSHOT && needs_snapshot(rec, series.last),
        .is_acknowledged = repeats_acknowledged(rec, &series),
    };
}
