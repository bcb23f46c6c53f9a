/* Why a cluster that serves its clients all the time serves them slowly, as a
 * clause: from what was measured, whatever caused it. */
#include <inttypes.h>

#include "sim/clients/waits.h"
#include "sim/explain/missed.h"
#include "sim/explain/obstacles.h"

/* A leader that takes so little may refuse commands of ordinary size. */
#define FEW_BYTES (UINT64_C(1) << 20)

/* Where more are under way to a follower, entries hardly wait for each other.
 */
#define FEW_MESSAGES 4u

/* How long something took in all, and how often. */
struct sum {
    uint64_t us, n;
};

static uint64_t mean_of(struct sum sum)
{
    return sum.n > 0 ? sum.us / sum.n : 0;
}

/* --- clients -------------------------------------------------------------- */

/* Whether clients waited for answers for most of that time; `*clients` is how
 * many there were, `*mean_us` how long each operation waited. */
static bool clients_wait(const struct sim_recorder *rec, struct why_time time,
                         uint32_t *clients, uint64_t *mean_us)
{
    struct sum waited = {0, 0};
    *clients = 0;
    for (size_t i = 0; i < rec->n_operations; i++) {
        const struct rec_operation *operation = &rec->operations[i];
        uint64_t from_us = operation->called_us;
        uint64_t until_us = operation->text != SIZE_MAX ? operation->answered_us
                                                        : time.until_us;
        from_us = from_us < time.from_us ? time.from_us : from_us;
        until_us = until_us > time.until_us ? time.until_us : until_us;
        waited.us += until_us > from_us ? until_us - from_us : 0;
        waited.n += until_us > from_us;
        *clients =
            operation->client >= *clients ? operation->client + 1 : *clients;
    }
    *mean_us = mean_of(waited);
    return waited.us > (time.until_us - time.from_us) * *clients / 2;
}

/* --- messages and writes -------------------------------------------------- */

uint32_t why__lost_percent(const struct sim_recorder *rec, uint32_t to,
                           struct why_time time)
{
    uint64_t sent = 0;
    uint64_t lost = 0;
    for (size_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *letter = &rec->messages[i];
        if (letter->left_us >= time.from_us &&
            letter->left_us < time.until_us &&
            (to == SIM_NONE || letter->to == to)) {
            sent++;
            lost += letter->fate == REC_LOST_BY_CHANCE;
        }
    }
    return sent > 0 ? (uint32_t)((lost * 100 + sent / 2) / sent) : 0;
}

bool why__add_lost_kind(const struct sim_recorder *rec, uint32_t to,
                        struct why_time time, struct sim_text *text)
{
    uint32_t sent[SIM_MESSAGE_KIND_COUNT] = {0};
    uint32_t lost[SIM_MESSAGE_KIND_COUNT] = {0};
    uint32_t n_lost = 0;
    uint32_t n_sent = 0;
    int found = SIM_MESSAGE_KIND_COUNT;
    for (size_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *letter = &rec->messages[i];
        if ((to == SIM_NONE || letter->to == to) &&
            letter->left_us >= time.from_us &&
            letter->left_us < time.until_us) {
            bool is_lost = letter->fate == REC_LOST_BY_CHANCE;
            sent[letter->message.kind]++;
            lost[letter->message.kind] += is_lost;
            n_sent++;
            n_lost += is_lost;
        }
    }
    for (int kind = 0; kind < SIM_MESSAGE_KIND_COUNT; kind++) {
        if (sent[kind] > 1 && lost[kind] == sent[kind] &&
            lost[kind] * 2 > n_lost) {
            found = kind;
        }
    }
    if (found == SIM_MESSAGE_KIND_COUNT || n_lost == n_sent) {
        return false;
    }
    sim_text_add(text, "every %s ",
             sim_message_kind_name((enum sim_message_kind)found));
    if (to == SIM_NONE) {
        sim_text_add(text, "between nodes");
    } else {
        sim_text_add(text, "to node %" PRIu32, to);
    }
    sim_text_add(text, " was lost (%" PRIu32 " in all)", sent[found]);
    return true;
}

void sim_why_tell_messages(const struct sim_recorder *rec,
                           enum sim_message_kind kind, uint32_t from,
                           uint32_t to, uint64_t since_us,
                           char text[SIM_WHY_LINE_SIZE])
{
    struct sim_text out = sim_text_in(text, SIM_WHY_LINE_SIZE);
    uint32_t sent = 0;
    text[0] = '\0';
    for (size_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *letter = &rec->messages[i];
        if (letter->message.kind != kind || letter->left_us == SIM_NEVER ||
            letter->left_us < since_us ||
            (from != SIM_NONE && letter->from != from) ||
            (to != SIM_NONE && letter->to != to)) {
            continue;
        }
        if (letter->arrived != REC_NONE) {
            return;
        }
        sent++;
    }
    if (sent == 0) {
        sim_text_add(&out, "no %s was sent", sim_message_kind_name(kind));
    } else {
        sim_text_add(&out, "%" PRIu32 " %s %s sent", sent,
                 sim_message_kind_name(kind), sent == 1 ? "was" : "were");
    }
    if (from != SIM_NONE) {
        sim_text_add(&out, " by node %" PRIu32, from);
    }
    if (to != SIM_NONE) {
        sim_text_add(&out, " to node %" PRIu32, to);
    }
    sim_text_add(&out, " since ");
    sim_text_put(&out, sim_seconds(since_us).text);
    sim_text_add(&out, sent == 0   ? ""
                   : sent == 1 ? ", and it did not arrive"
                               : ", and none arrived");
}

uint64_t why__mean_message(const struct sim_recorder *rec, uint32_t to,
                           struct why_time time)
{
    struct sum sum = {0, 0};
    for (size_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *letter = &rec->messages[i];
        if ((to == SIM_NONE || letter->to == to) &&
            letter->arrived != REC_NONE && letter->left_us >= time.from_us &&
            letter->left_us < time.until_us) {
            sum.us += rec__get(rec, letter->arrived)->time_us - letter->left_us;
            sum.n++;
        }
    }
    return mean_of(sum);
}

/* From when a node's log got its last entry until its disk had it. */
uint64_t why__mean_write(const struct sim_recorder *rec, const struct sim_set *nodes,
                         struct why_time time)
{
    struct sum sum = {0, 0};
    for (uint32_t end = why__records_by(rec, time.from_us);
         end < rec->n_records && rec__get(rec, end)->time_us < time.until_us;
         end++) {
        const struct rec_record *r = rec__get(rec, end);
        if (r->kind != REC_DURABLE || !sim_set_has(nodes, r->node) ||
            r->stored == REC_NONE || rec__get(rec, r->stored)->tip == r->tip) {
            continue;
        }
        uint32_t got = REC_NONE;
        for (uint32_t at = r->before;
             at != REC_NONE && rec__get(rec, at)->kind == REC_STEP &&
             (got == REC_NONE || rec__get(rec, at)->tip == r->tip);
             at = rec__get(rec, at)->before) {
            got = rec__get(rec, at)->tip == r->tip ? at : got;
        }
        if (got != REC_NONE) {
            sum.us += r->time_us - rec__get(rec, got)->time_us;
            sum.n++;
        }
    }
    return mean_of(sum);
}

/* -------------------------------------------------------------------------- */

bool why__add_pipeline(const struct sim_recorder *rec, struct why_time time,
                       struct sim_text *text)
{
    struct sim_set all = why__all_nodes(rec);
    const struct sim_node_options *options = rec->machines[1].options;
    uint64_t message_us = why__mean_message(rec, SIM_NONE, time);
    uint64_t write_us = why__mean_write(rec, &all, time);
    uint64_t took_us = why__mean_wait(rec, time);
    if (options == NULL || took_us < 3 * (2 * message_us + write_us) ||
        options->max_inflight_messages > FEW_MESSAGES) {
        return false;
    }
    sim_text_add(text,
             "a leader sends a follower at most %" PRIu32
             " message%s at a time (\"max_inflight_messages\"), with up to "
             "%" PRIu32 " entr%s in each (\"max_entries_per_message\"), so "
             "entries wait for each other: ",
             options->max_inflight_messages,
             options->max_inflight_messages == 1 ? "" : "s",
             options->max_entries_per_message,
             options->max_entries_per_message == 1 ? "y" : "ies");
    sim_text_put(text, sim_seconds(took_us).text);
    sim_text_add(text, " on average, though a message between nodes took ");
    sim_text_put(text, sim_seconds(message_us).text);
    sim_text_add(text, " and storing an entry ");
    sim_text_put(text, sim_seconds(write_us).text);
    return true;
}

/* How often leaders refused that for now. */
static uint64_t count_refusals(const struct sim_recorder *rec, struct why_time time,
                               enum sim_input_kind input)
{
    uint64_t refused = 0;
    for (uint32_t at = why__records_by(rec, time.from_us);
         at < rec->n_records && rec__get(rec, at)->time_us < time.until_us;
         at++) {
        const struct rec_record *r = rec__get(rec, at);
        refused += r->kind == REC_STEP && r->input == input && r->put_off &&
                   r->view.role == SIM_LEADER;
    }
    return refused;
}

/* "leaders refused reads 290 times", if that is what kept clients waiting. */
static bool add_refused_reads(const struct sim_recorder *rec, struct why_time time,
                              struct sim_text *text)
{
    const struct sim_node_options *options = rec->machines[1].options;
    uint64_t refused = count_refusals(rec, time, SIM_INPUT_READ);
    if (options == NULL || refused == 0 ||
        options->max_pending_reads > SIM_FEW_READS ||
        refused * 2 < why__demand(rec, WHY_READS, time).came) {
        return false;
    }
    sim_text_add(text,
             "how often leaders refused reads: %" PRIu64
             "; a server keeps at most %" PRIu32
             " of them waiting (\"max_pending_reads\")",
             refused, options->max_pending_reads);
    return true;
}

/* "leaders refused 290 commands", if that is what kept clients waiting. */
static bool add_refusals(const struct sim_recorder *rec, struct why_time time,
                         struct sim_text *text)
{
    const struct sim_node_options *options = rec->machines[1].options;
    uint64_t refused = count_refusals(rec, time, SIM_INPUT_PROPOSAL);
    if (options == NULL || refused == 0 ||
        options->max_uncommitted_bytes > FEW_BYTES ||
        refused < why__demand(rec, WHY_COMMITS, time).came) {
        return false;
    }
    sim_text_add(text,
             "leaders refused commands %" PRIu64
             " times: they take one only if it and the entries that are not "
             "committed yet have at most %" PRIu64
             " bytes together, or there are none (\"max_uncommitted_bytes\")",
             refused, options->max_uncommitted_bytes);
    return true;
}

void why__add_bandwidth(struct sim_text *text, uint64_t bandwidth)
{
    if (bandwidth > 0) {
        sim_text_add(text, " (links carry %" PRIu64 " bytes a second)", bandwidth);
    }
}

/* "0.003 s", or that of the nodes that take much longer than others. */
static void add_slow_writes(const struct sim_recorder *rec,
                            const struct sim_set *all, struct why_time time,
                            struct sim_text *text)
{
    uint64_t us[SIM_MAX_NODES + 1] = {0};
    uint64_t longest_us = 0;
    struct sim_set slow = {{0}};
    for (uint32_t node = sim_set_next(all, SIM_NONE); node != SIM_NONE;
         node = sim_set_next(all, node)) {
        struct sim_set one = {{0}};
        sim_set_add(&one, node);
        us[node] = why__mean_write(rec, &one, time);
        longest_us = us[node] > longest_us ? us[node] : longest_us;
    }
    for (uint32_t node = sim_set_next(all, SIM_NONE); node != SIM_NONE;
         node = sim_set_next(all, node)) {
        if (us[node] > longest_us / 4) {
            sim_set_add(&slow, node);
        }
    }
    if (sim_set_is_empty(&slow) || sim_set_equal(&slow, all)) {
        sim_text_put(text, sim_seconds(why__mean_write(rec, all, time)).text);
        return;
    }
    sim_text_put(text, sim_seconds(why__mean_write(rec, &slow, time)).text);
    sim_text_add(text, sim_set_count(&slow) == 1 ? " on node " : " on nodes ");
    rec__add_set(text, &slow);
}

/* Messages that were lost; false: none was. */
static bool add_losses(const struct sim_recorder *rec, struct why_time time,
                       struct sim_text *text)
{
    uint32_t lost = why__lost_percent(rec, SIM_NONE, time);
    if (why__add_lost_kind(rec, SIM_NONE, time, text)) {
        return true;
    }
    if (lost > 0) {
        sim_text_add(text, "%" PRIu32 "%% of the messages between nodes were lost",
                 lost);
    }
    return lost > 0;
}

static void add_speeds(const struct sim_recorder *rec, struct why_time time,
                       uint64_t bandwidth, struct sim_text *text)
{
    struct sim_set all = why__all_nodes(rec);
    sim_text_add(text, "; on average, a message between nodes took ");
    sim_text_put(text, sim_seconds(why__mean_message(rec, SIM_NONE, time)).text);
    why__add_bandwidth(text, bandwidth);
    sim_text_add(text, " and storing an entry ");
    add_slow_writes(rec, &all, time, text);
}

/* Whether answers took no longer than messages and disks explain. */
static bool is_explained(const struct sim_recorder *rec, struct why_time time,
                         uint64_t mean_us)
{
    struct sim_set all = why__all_nodes(rec);
    uint64_t needs_us = 2 * why__mean_message(rec, SIM_NONE, time) +
                        why__mean_write(rec, &all, time);
    return why__lost_percent(rec, SIM_NONE, time) > 0 ||
           mean_us <= 4 * needs_us;
}

bool why__add_slow_answers(const struct sim_recorder *rec, struct why_time time,
                           uint64_t bandwidth, struct sim_text *text)
{
    uint32_t clients;
    uint64_t mean_us;
    if (!clients_wait(rec, time, &clients, &mean_us)) {
        return false;
    }
    if (add_refusals(rec, time, text) || add_refused_reads(rec, time, text) ||
        why__add_pipeline(rec, time, text)) {
        return true;
    }
    size_t used = text->size;
    bool lossy = add_losses(rec, time, text);
    if (!lossy) {
        text->size = used;
        text->bytes[used] = '\0';
    }
    sim_text_add(text, "%s%" PRIu32 " client%s waited ",
             lossy ? ", so the " : "the ", clients, clients == 1 ? "" : "s");
    sim_text_put(text, sim_seconds(mean_us).text);
    sim_text_add(text, " on average for each answer, and sent the next command "
                   "only then");
    if (mean_us > 0 && clients * UINT64_C(1000000) >= mean_us) {
        sim_text_add(text, ": at most %" PRIu64 " a second",
                 clients * UINT64_C(1000000) / mean_us);
    }
    if (!lossy && is_explained(rec, time, mean_us)) {
        add_speeds(rec, time, bandwidth, text);
    }
    return true;
}

/* --- snapshots ------------------------------------------------------------ */

bool sim_why_tell_transfer(const struct sim_recorder *rec,
                           char text[SIM_WHY_LINE_SIZE])
{
    const struct rec_message *first = NULL;
    uint32_t n = 0;
    for (size_t i = 0; i < rec->n_messages; i++) {
        const struct rec_message *letter = &rec->messages[i];
        if (letter->message.kind == SIM_MESSAGE_INSTALL_REQUEST &&
            letter->left_us != SIM_NEVER) {
            first = first == NULL ? letter : first;
            n += letter->to == first->to;
        }
    }
    if (first == NULL) {
        return false;
    }
    struct sim_text out = sim_text_in(text, SIM_WHY_LINE_SIZE);
    struct why_time time = {first->left_us, rec->time_us};
    sim_text_add(&out,
             "leader %" PRIu32 " began to send node %" PRIu32 " a snapshot at ",
             first->from, first->to);
    sim_text_put(&out, sim_seconds(first->left_us).text);
    sim_text_add(&out,
             ", in %" PRIu32
             " message%s until the end, and it was not complete "
             "there",
             n, n == 1 ? "" : "s");
    uint64_t took_us = why__mean_message(rec, first->to, time);
    if (took_us > 0) {
        sim_text_add(&out, "; a message to it took ");
        sim_text_put(&out, sim_seconds(took_us).text);
        sim_text_add(&out, " on average");
    }
    return true;
}
