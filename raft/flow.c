/* What goes to each follower, and how much of it: one message at a time while
 * it is not known where the logs agree, a window of them when it is (probe,
 * replicate), a snapshot where the log does not reach back; each within the
 * limits of bytes (dissertation, 10.2.2).
 *
 * A refusal tells that something before it has not arrived: that is sent again
 * at once. But a small message, such as a heartbeat, may have overtaken a
 * larger one, on the same link or because the host gives large ones a
 * connection of their own. So the larger one is waited for, a quarter longer
 * than the follower last took to acknowledge as many bytes, unless that is
 * quick.
 *
 * Where nothing was measured, and for the chunks of snapshots, the wait is the
 * least election timeout, and a heartbeat for each max_bytes_per_message after
 * the first. No wait without progress is longer. That is doubled when an answer
 * shows that a large message was sent again in vain, and halved when answers
 * come soon. */
#include "raft/internal.h"

#define MAX_DOUBLINGS 4

/* To send less than this again costs less than any wait. */
#define CHEAP_BYTES 1024u

/* A witness gets what a full voter of these members holds durably. More, and it
 * could have entries that nobody else has any more, whom it would then vote for
 * no more, and which it cannot give back. Nor does it get more than all those
 * full voters have that keep up: it is not needed to commit then, and if this
 * leader is lost, the next one needs its vote. */
static uint64_t last_to_send(const struct raft *raft,
                             const struct raft__peer *peer)
{
    if ((peer->flags & RAFT_MEMBER_WITNESS) == 0) {
        return raft__log_last_index(&raft->log);
    }
    uint64_t last = raft__full_match(raft);
    for (uint32_t i = 0; i < raft->n_peers; i++) {
        const struct raft__peer *other = &raft->peers[i];
        if (i != raft->self && raft__is_full_voter(other) &&
            other->match_index < last && raft__is_caught_up(raft, other)) {
            last = other->match_index;
        }
    }
    return last;
}

/* How many entries from the one that the follower needs next up to `last` fit
 * into one message of so many bytes, and the bytes of their payload: within the
 * limits, but at least one if there is one. */
static uint32_t batch_size(const struct raft *raft,
                           const struct raft__peer *peer, uint64_t last,
                           uint64_t max_bytes, uint64_t *bytes)
{
    uint64_t index = peer->next_index;
    uint64_t limit = last < index ? 0 : last + 1 - index;
    if (limit > raft->config.max_entries_per_message) {
        limit = raft->config.max_entries_per_message;
    }
    if (max_bytes > raft->config.max_bytes_per_message) {
        max_bytes = raft->config.max_bytes_per_message;
    }
    const struct raft_entry *entries = raft__log_from(&raft->log, index);
    *bytes = 0;
    for (uint32_t n = 0; n < limit; n++) {
        uint64_t size = entries[n].size;
        if (n > 0 && *bytes + size > max_bytes) {
            return n;
        }
        *bytes += size;
    }
    return (uint32_t)limit;
}

/* --- what may be slow ----------------------------------------------------- */

static uint64_t patience_us(const struct raft *raft, uint32_t doublings,
                            uint64_t bytes)
{
    uint64_t more = (bytes - 1) / raft->config.max_bytes_per_message;
    return (raft->config.election_timeout_min_us +
            more * raft->config.heartbeat_interval_us)
           << doublings;
}

bool raft__is_overdue(const struct raft *raft, const struct raft__peer *peer,
                      uint64_t sent_us, uint64_t bytes)
{
    return raft->now_us - sent_us >= patience_us(raft, peer->doublings, bytes);
}

void raft__note_loss(const struct raft *raft, struct raft__peer *peer)
{
    peer->again_sequence = raft->sequence;
}

void raft__note_arrival(const struct raft *raft, struct raft__peer *peer,
                        uint64_t sent_us, uint64_t bytes)
{
    bool in_vain = peer->answered_sequence < peer->again_sequence;
    if (in_vain && peer->doublings < MAX_DOUBLINGS) {
        peer->doublings++;
    } else if (peer->doublings > 0 && peer->again_sequence == 0 &&
               raft->now_us - sent_us <
                   patience_us(raft, peer->doublings - 1, bytes)) {
        peer->doublings--;
    }
    peer->again_sequence = 0;
}

/* --- entries -------------------------------------------------------------- */

void raft__note_sent(struct raft *raft, struct raft__peer *peer)
{
    if (!peer->has_sample) {
        peer->has_sample = true;
        peer->sample_sequence = raft->sequence;
        peer->sample_us = raft->now_us;
    }
}

/* The entries after `prev`, which is in the log, or its base, or 0. */
static bool send_append(struct raft *raft, struct raft__peer *peer,
                        uint64_t prev, uint32_t n)
{
    bool omits = (peer->flags & RAFT_MEMBER_WITNESS) != 0;
    raft__note_sent(raft, peer);
    peer->told_commit = raft->commit_index;
    if (!raft__append_is_shared(raft, prev, n, omits)) {
        struct raft_message message = {
            .kind = RAFT_MESSAGE_APPEND_REQUEST,
            .term = raft->hard_state.current_term,
            .append_request = {
                .prev = {prev == 0 ? 0 : raft__log_term(&raft->log, prev),
                         prev},
                .leader_commit = raft->commit_index,
                .sequence = raft->sequence,
                .n_entries = n,
                .omit_commands = omits,
                .entries = n > 0 ? raft__log_from(&raft->log, prev + 1) : NULL,
            }};
        raft__share_append(raft, &message);
    }
    return raft__send_append(raft, peer->id);
}

static struct raft__inflight *ring_of(const struct raft *raft,
                                      const struct raft__peer *peer, uint32_t i)
{
    uint32_t size = raft->config.max_inflight_messages;
    return &raft->inflight[(size_t)peer->slot * size +
                           raft__ring_at(peer->inflight_first, i, size)];
}

static void remember_inflight(struct raft *raft, struct raft__peer *peer,
                              uint64_t last_index, uint64_t bytes)
{
    *ring_of(raft, peer, peer->inflight_count) = (struct raft__inflight){
        last_index, bytes, raft->now_us, raft->sequence, false};
    peer->inflight_count++;
    peer->inflight_bytes += bytes;
}

static bool is_large(const struct raft *raft, const struct raft__inflight *sent)
{
    return sent->bytes / 2 >= raft->config.max_bytes_per_message;
}

/* A smaller message that was quicker says less of the link than the one before,
 * while that is recent. Of one that was sent again, the first copy may have
 * been answered. */
static void note_time(const struct raft *raft, struct raft__peer *peer,
                      const struct raft__inflight *sent)
{
    struct raft__timed *timed = &peer->timed;
    uint64_t took_us = raft->now_us - sent->sent_us;
    peer->progress_us = raft->now_us;
    if (sent->bytes > 0 && peer->answered_sequence >= sent->sequence &&
        (sent->bytes >= timed->bytes || took_us > timed->took_us ||
         raft->now_us - timed->at_us > raft->config.election_timeout_min_us)) {
        *timed = (struct raft__timed){sent->bytes, took_us, raft->now_us};
    }
}

void raft__forget_inflight(struct raft *raft, struct raft__peer *peer)
{
    while (peer->inflight_count > 0) {
        const struct raft__inflight *first = ring_of(raft, peer, 0);
        if (first->last_index > peer->match_index) {
            if (first->refused) { /* what it had overtaken has arrived */
                raft__replicate_from_match(raft, peer);
            }
            return;
        }
        note_time(raft, peer, first);
        if (is_large(raft, first)) {
            raft__note_arrival(raft, peer, first->sent_us, first->bytes);
        }
        peer->inflight_bytes -= first->bytes;
        peer->inflight_first = (uint32_t)raft__ring_at(
            peer->inflight_first, 1, raft->config.max_inflight_messages);
        peer->inflight_count--;
    }
}

/* The first message on its way that ends at `index` or later, or NULL. */
static struct raft__inflight *inflight_to(const struct raft *raft,
                                          const struct raft__peer *peer,
                                          uint64_t index)
{
    for (uint32_t i = 0; i < peer->inflight_count; i++) {
        if (ring_of(raft, peer, i)->last_index >= index) {
            return ring_of(raft, peer, i);
        }
    }
    return NULL;
}

/* The time that so many bytes should take to be acknowledged; UINT64_MAX if
 * that is not known. */
static uint64_t expected_us(const struct raft__peer *peer, uint64_t bytes)
{
    const struct raft__timed *timed = &peer->timed;
    if (timed->bytes == 0) {
        return UINT64_MAX;
    }
    uint64_t times = (bytes - 1) / timed->bytes + 1;
    return timed->took_us > UINT64_MAX / times ? UINT64_MAX
                                               : timed->took_us * times;
}

static bool is_late(const struct raft *raft, const struct raft__peer *peer,
                    const struct raft__inflight *sent)
{
    uint64_t progress_us = peer->progress_us;
    return (raft->now_us - sent->sent_us) / 5 * 4 >
               expected_us(peer, sent->bytes) ||
           raft__is_overdue(raft, peer,
                            sent->sent_us > progress_us ? sent->sent_us
                                                        : progress_us,
                            sent->bytes);
}

/* Entries that were refused have to be sent again anyway, so they count as
 * overtaking only a large message. NULL: a heartbeat. */
static bool may_overtake(const struct raft *raft,
                         const struct raft__inflight *refused,
                         const struct raft__inflight *missing)
{
    return refused == NULL
               ? missing->bytes > 0
               : is_large(raft, missing) && refused->bytes < missing->bytes / 2;
}

/* If it was lost after all, the wait lasts until the next heartbeat. What is
 * quicker than that is better sent again. */
static bool is_worth_waiting(const struct raft *raft,
                             const struct raft__peer *peer,
                             const struct raft__inflight *missing)
{
    return peer->inflight_bytes >= CHEAP_BYTES &&
           expected_us(peer, missing->bytes) >=
               raft->config.heartbeat_interval_us / 2;
}

bool raft__waits_despite(struct raft *raft, struct raft__peer *peer,
                         const struct raft_message *refusal)
{
    uint64_t rejected = refusal->append_response.rejected;
    const struct raft__inflight *missing =
        inflight_to(raft, peer, refusal->append_response.conflict.index);
    struct raft__inflight *refused = inflight_to(raft, peer, rejected + 1);
    if (refused != NULL &&
        refused->sequence != refusal->append_response.sequence) {
        refused = NULL; /* it was a heartbeat */
    }
    if (missing == NULL || missing->refused || missing->last_index > rejected ||
        !may_overtake(raft, refused, missing) ||
        !is_worth_waiting(raft, peer, missing)) {
        return false;
    }
    if (is_late(raft, peer, missing)) {
        peer->timed.bytes = 0; /* the link may have become slower */
        if (is_large(raft, missing)) {
            raft__note_loss(raft, peer);
        }
        return false;
    }
    if (refused != NULL) {
        refused->refused = true;
    }
    return true;
}

/* Before its no-op is stored, a new leader knows little of what is committed.
 */
bool raft__keeps_up(const struct raft *raft, const struct raft__peer *peer)
{
    return peer->match_index >= raft->term_start &&
           (peer->match_index >= raft->commit_index ||
            (peer->inflight_count > 0 &&
             raft__last_sent(raft, peer) >= raft->commit_index &&
             raft->now_us - ring_of(raft, peer, 0)->sent_us <
                 raft->config.heartbeat_interval_us));
}

uint64_t raft__last_sent(const struct raft *raft, const struct raft__peer *peer)
{
    return peer->inflight_count == 0
               ? peer->next_index - 1
               : ring_of(raft, peer, peer->inflight_count - 1)->last_index;
}

/* The payload that may still go on its way. */
static uint64_t room_in_window(const struct raft *raft,
                               const struct raft__peer *peer)
{
    uint64_t most = raft->config.max_inflight_bytes;
    return peer->inflight_bytes < most ? most - peer->inflight_bytes : 0;
}

/* One message is always allowed. */
static bool fits_window(const struct raft *raft, const struct raft__peer *peer,
                        uint64_t bytes)
{
    return peer->inflight_count == 0 || bytes <= room_in_window(raft, peer);
}

/* What it needs next lies before what the log still holds. */
static bool is_compacted(const struct raft *raft, const struct raft__peer *peer)
{
    return !raft__log_knows(&raft->log, peer->next_index - 1);
}

/* Sends what the follower lacks, as far as the window allows. */
void raft__replicate(struct raft *raft, struct raft__peer *peer)
{
    uint64_t bytes;
    if (peer->state == RAFT_SNAPSHOT) {
        return;
    }
    if (is_compacted(raft, peer)) {
        raft__start_installing(raft, peer);
        return;
    }
    uint64_t last = last_to_send(raft, peer);
    uint64_t prev = peer->next_index - 1;
    if (peer->state == RAFT_PROBE) {
        if (peer->inflight_count == 0) {
            uint32_t n = batch_size(raft, peer, last, UINT64_MAX, &bytes);
            if (send_append(raft, peer, prev, n)) {
                remember_inflight(raft, peer, prev + n, bytes);
            }
        }
        return;
    }
    while (peer->next_index <= last && peer->inflight_count < peer->window) {
        uint32_t n =
            batch_size(raft, peer, last, room_in_window(raft, peer), &bytes);
        if (!fits_window(raft, peer, bytes) ||
            !send_append(raft, peer, peer->next_index - 1, n)) {
            return;
        }
        peer->next_index += n;
        remember_inflight(raft, peer, peer->next_index - 1, bytes);
    }
}

void raft__replicate_to_all(struct raft *raft)
{
    for (uint32_t i = 0; i < raft->n_peers; i++) {
        if (i != raft->self) {
            raft__replicate(raft, &raft->peers[i]);
        }
    }
}

/* What full voters hold durably moved. */
void raft__replicate_to_witnesses(struct raft *raft)
{
    if ((raft->all_flags & RAFT_MEMBER_WITNESS) == 0) {
        return;
    }
    for (uint32_t i = 0; i < raft->n_peers; i++) {
        if ((raft->peers[i].flags & RAFT_MEMBER_WITNESS) != 0 &&
            i != raft->self) {
            raft__replicate(raft, &raft->peers[i]);
        }
    }
}

void raft__probe_from(struct raft *raft, struct raft__peer *peer,
                      uint64_t next_index)
{
    peer->state = RAFT_PROBE;
    peer->probe_sequence = raft->sequence;
    peer->next_index = next_index;
    peer->inflight_first = 0;
    peer->inflight_count = 0;
    peer->inflight_bytes = 0;
}

void raft__replicate_from_match(struct raft *raft, struct raft__peer *peer)
{
    raft__probe_from(raft, peer, peer->match_index + 1);
    peer->state = RAFT_REPLICATE;
}

/* It carries no entries, and asks for what was sent last: where that was lost
 * the follower's refusal says so. */
void raft__send_heartbeat(struct raft *raft, struct raft__peer *peer)
{
    uint64_t place = raft__last_sent(raft, peer);
    send_append(raft, peer, raft__log_knows(&raft->log, place) ? place : 0, 0);
}

void raft__send_heartbeats(struct raft *raft)
{
    raft->heartbeat_deadline_us =
        raft->now_us + raft->config.heartbeat_interval_us;
    for (uint32_t i = 0; i < raft->n_peers; i++) {
        struct raft__peer *peer = &raft->peers[i];
        if (i == raft->self) {
            continue;
        }
        if (peer->state == RAFT_SNAPSHOT) {
            raft__ask_installing(raft, peer);
        } else if (is_compacted(raft, peer)) {
            raft__start_installing(raft, peer);
        } else {
            raft__send_heartbeat(raft, peer);
        }
    }
}
