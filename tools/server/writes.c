#include "tools/server/writes.h"

#include "raft/bytes.h"
#include "tools/server/server.h"

/* The limits of a run and a batch. Their first command may be larger. */
#define MAX_RUN ((size_t)512 << 10)
#define MAX_BATCH ((size_t)1 << 20)

/* A batch is sent again so long after a refusal, or without a reply. */
#define PAUSE_US ((uint64_t)20000)
#define SILENCE_US ((uint64_t)1000000)

/* --- runs and batches ----------------------------------------------------- */

bool writes_extend(struct writes_run *run, struct slice command)
{
    if ((run->n_commands > 0 && run->commands.size + command.size > MAX_RUN) ||
        !batch_add_needs(&run->needs, batch_needs_of(command))) {
        return false;
    }
    buffer_add(&run->commands, command.bytes, command.size);
    run->n_commands++;
    return true;
}

void writes_clear(struct writes_run *run)
{
    buffer_clear(&run->commands);
    *run = (struct writes_run){.commands = run->commands};
}

void writes_wait(struct server *server, struct kv_client *client)
{
    queue_add(&server->lanes[client->requests.lane].waiting,
              &client->requests.in_waiting);
}

static void begin_batch(struct writes_lane *lane)
{
    batch_begin(&lane->batch, 1);
    lane->sequence++;
    lane->retry_us = 0;
    lane->skipped_entries = false;
}

void writes_offer(struct server *server, struct slice command)
{
    struct writes_lane *lane = &server->lanes[0];
    if (lane->batch.size == 0) {
        begin_batch(lane);
        buffer_add(&lane->batch, command.bytes, command.size);
    }
}

/* Makes the next batch of the first runs that wait. */
static void gather(struct writes_lane *lane)
{
    struct batch_needs needs = {0};
    uint32_t n_commands = 0;
    begin_batch(lane);
    while (lane->waiting.first != NULL) {
        struct requests *requests = &queue_first(&lane->waiting)->requests;
        struct writes_run *run = &requests->run;
        if ((n_commands > 0 &&
             lane->batch.size + run->commands.size > MAX_BATCH) ||
            !batch_add_needs(&needs, run->needs)) {
            break;
        }
        buffer_add(&lane->batch, run->commands.bytes, run->commands.size);
        buffer_clear(&run->commands);
        run->is_sent = true;
        run->n_before = n_commands;
        n_commands += run->n_commands;
        queue_add(&lane->sent, &requests->in_waiting);
    }
    raft__put32(lane->batch.bytes, needs.format);
}

/* --- to the leader -------------------------------------------------------- */

static void send_batch(struct server *server, uint32_t number)
{
    struct writes_lane *lane = &server->lanes[number];
    struct slice commands = buffer_slice(&lane->batch);
    if (lane->leader == server->metadata.id) {
        leader_propose(server, lane->leader, number, lane->session,
                       lane->sequence, commands);
        return;
    }
    struct buffer frame = {0};
    buffer_add_32(&frame, number);
    buffer_add_64(&frame, lane->session);
    buffer_add_64(&frame, lane->sequence);
    buffer_add(&frame, commands.bytes, commands.size);
    peers_send(server, lane->leader, PEERS_PROPOSAL, buffer_slice(&frame));
    buffer_free(&frame);
}

static void ask_for_session(struct server *server, uint32_t number)
{
    raft_id leader = server->lanes[number].leader;
    uint8_t bytes[4];
    const struct slice frame = {bytes, sizeof bytes};
    raft__put32(bytes, number);
    if (leader == server->metadata.id) {
        leader_receive(server, leader, PEERS_SESSION, frame);
    } else {
        peers_send(server, leader, PEERS_SESSION, frame);
    }
}

static void send_lane(struct server *server, uint32_t number)
{
    struct writes_lane *lane = &server->lanes[number];
    bool is_idle = lane->batch.size == 0;
    if (is_idle && lane->waiting.first == NULL) {
        return;
    }
    if (is_idle && lane->session != 0) {
        gather(lane);
    }
    const struct raft_view *view = &server->view;
    uint64_t now_us = server_now_us();
    if (lane->leader == view->leader &&
        lane->term == view->hard_state.current_term &&
        now_us < lane->retry_us) {
        return;
    }
    lane->leader = view->leader;
    lane->term = view->hard_state.current_term;
    lane->retry_us = now_us + SILENCE_US;
    if (lane->session == 0) {
        ask_for_session(server, number);
    } else {
        send_batch(server, number);
    }
}

void writes_send(struct server *server)
{
    for (uint32_t i = 0; i < WRITES_LANES; i++) {
        if (server->raft != NULL && server->view.leader != RAFT_NONE) {
            send_lane(server, i);
        }
    }
}

/* --- back ----------------------------------------------------------------- */

static void give_up(struct writes_lane *lane, const char *why)
{
    while (lane->sent.first != NULL) {
        requests_fail(queue_first(&lane->sent), why);
    }
    buffer_clear(&lane->batch);
}

/* Handles a closed session. Its batch is sent again in another one, if this
 * server has seen all entries since, and so knows that it was not applied. */
static void expired(struct writes_lane *lane)
{
    lane->session = 0;
    lane->retry_us = 0;
    if (lane->skipped_entries) {
        give_up(lane, "a session has expired");
    } else {
        lane->sequence = 1;
    }
}

static void opened(struct writes_lane *lane, uint64_t session)
{
    if (lane->session == 0) {
        lane->session = session;
        lane->sequence = lane->batch.size > 0 ? 1 : 0;
        lane->retry_us = 0;
    }
}

/* Returns whether this is the batch that the lane has sent. */
static bool is_sent(const struct writes_lane *lane, uint64_t session,
                    uint64_t sequence)
{
    return lane->session != 0 && lane->session == session &&
           lane->sequence == sequence && lane->batch.size > 0;
}

/* Hands out the replies, and drops those of clients that have left. */
static void applied(struct writes_lane *lane, struct slice replies)
{
    struct byte_reader reader = {.at = replies.bytes, .left = replies.size};
    uint32_t n_read = 0;
    lane->moved_us = server_now_us();
    while (lane->sent.first != NULL) {
        struct kv_client *client = queue_first(&lane->sent);
        for (; n_read < client->requests.run.n_before; n_read++) {
            read_slice(&reader);
        }
        n_read += client->requests.run.n_commands;
        requests_reply(client, &reader);
    }
    buffer_clear(&lane->batch);
}

void writes_applied(struct server *server, const struct raft_entry *entry,
                    struct slice replies)
{
    for (size_t i = 0; i < WRITES_LANES; i++) {
        struct writes_lane *lane = &server->lanes[i];
        if (entry->kind == RAFT_ENTRY_COMMAND &&
            is_sent(lane, entry->session, entry->sequence)) {
            if (entry->verdict == RAFT_EXPIRED) {
                expired(lane);
            } else {
                applied(lane, replies);
            }
        }
    }
}

void writes_receive(struct server *server, uint8_t kind, struct slice frame)
{
    struct byte_reader reader = {.at = frame.bytes, .left = frame.size};
    uint32_t number = read_32(&reader);
    if (reader.failed || number >= WRITES_LANES) {
        return;
    }
    struct writes_lane *lane = &server->lanes[number];
    if (kind == PEERS_REFUSED) {
        lane->retry_us = server_now_us() + PAUSE_US;
        return;
    }
    uint64_t session = read_64(&reader);
    uint64_t sequence = read_64(&reader);
    if (reader.failed) {
        return;
    }
    if (kind == PEERS_OPENED) {
        opened(lane, session);
    } else if (is_sent(lane, session, sequence)) {
        applied(lane, (struct slice){reader.at, reader.left});
    }
}

/* Sends each batch again, to learn whether the skipped entries had it. */
void writes_restored(struct server *server)
{
    for (size_t i = 0; i < WRITES_LANES; i++) {
        struct writes_lane *lane = &server->lanes[i];
        lane->skipped_entries = true;
        lane->retry_us = 0;
    }
}

void writes_reset(struct server *server)
{
    for (size_t i = 0; i < WRITES_LANES; i++) {
        struct writes_lane *lane = &server->lanes[i];
        give_up(lane, SERVER_DISK_FAILED);
        lane->session = 0;
        lane->retry_us = 0;
    }
}
