#include "tools/server/leader.h"

#include "tools/server/server.h"

/* Returns the slot of this lane, which waits for one request at a time. */
static struct leader_request *request_of(struct server *server, raft_id from,
                                         uint32_t lane)
{
    struct leader_request *requests = server->proposed;
    struct leader_request *found = &requests[0];
    for (size_t i = 0; i < LEADER_REQUESTS; i++) {
        if (requests[i].from == from && requests[i].lane == lane) {
            return &requests[i];
        }
        if (requests[i].from == RAFT_NONE) {
            found = &requests[i];
        }
    }
    return found;
}

/* Returns whether this batch is in the log already, and will be applied unless
 * the leader changes. A lane repeats a batch that takes long; another copy
 * would delay all that follows even more. */
static bool is_under_way(const struct raft_view *view,
                         const struct leader_request *request, uint64_t session,
                         uint64_t sequence)
{
    return request->session == session && request->sequence == sequence &&
           view->role == RAFT_LEADER &&
           request->entry.term == view->hard_state.current_term &&
           request->entry.index > view->last_applied;
}

void leader_propose(struct server *server, raft_id from, uint32_t lane,
                    uint64_t session, uint64_t sequence, struct slice commands)
{
    struct leader_request *request = request_of(server, from, lane);
    if (is_under_way(&server->view, request, session, sequence)) {
        return;
    }
    struct raft_input input = {.kind = RAFT_INPUT_PROPOSAL};
    input.proposal.tag = server_tag(SERVER_PROPOSAL, from, lane);
    input.proposal.session = session;
    input.proposal.sequence = sequence;
    input.proposal.data = commands.bytes;
    input.proposal.size = (uint32_t)commands.size;
    *request = (struct leader_request){
        .from = from, .lane = lane, .session = session, .sequence = sequence};
    server_step(server, &input);
}

void leader_receive(struct server *server, raft_id from, uint8_t kind,
                    struct slice frame)
{
    struct byte_reader reader = {.at = frame.bytes, .left = frame.size};
    uint32_t lane = read_32(&reader);
    if (reader.failed || lane >= WRITES_LANES) {
        return;
    }
    if (kind == PEERS_SESSION) {
        struct raft_input input = {.kind = RAFT_INPUT_SESSION};
        input.session.tag = server_tag(SERVER_SESSION, from, lane);
        *request_of(server, from, lane) =
            (struct leader_request){.from = from, .lane = lane};
        server_step(server, &input);
        return;
    }
    uint64_t session = read_64(&reader);
    uint64_t sequence = read_64(&reader);
    struct slice commands = {reader.at, reader.left};
    if (!reader.failed && session != 0 && sequence != 0 &&
        commands.size <= RAFT_MAX_COMMAND_BYTES && batch_is_known(commands)) {
        leader_propose(server, from, lane, session, sequence, commands);
    }
}

void leader_accepted(struct server *server, uint64_t tag,
                     struct raft_position position)
{
    struct leader_request *request =
        request_of(server, tag >> 8 & UINT32_MAX, tag & 255);
    if (tag >> 56 == SERVER_SESSION) {
        request->opening = position;
    } else if (tag >> 56 == SERVER_PROPOSAL) {
        request->entry = position;
    }
}

/* Sends the answer to a request, and frees it and its slot. */
static void reply(struct server *server, struct leader_request *request,
                  enum peers_kind kind, struct buffer *frame)
{
    if (request->from == server->metadata.id) {
        writes_receive(server, (uint8_t)kind, buffer_slice(frame));
    } else {
        peers_send(server, request->from, kind, buffer_slice(frame));
    }
    *request = (struct leader_request){0};
    buffer_free(frame);
}

void leader_rejected(struct server *server, uint64_t tag)
{
    struct leader_request *request =
        request_of(server, tag >> 8 & UINT32_MAX, tag & 255);
    struct buffer frame = {0};
    buffer_add_32(&frame, request->lane);
    reply(server, request, PEERS_REFUSED, &frame);
}

/* Sends the outcome of a request, if this entry belongs to it. */
static void send_outcome(struct server *server, struct leader_request *request,
                         uint64_t index, const struct raft_entry *entry,
                         struct slice replies)
{
    struct buffer frame = {0};
    bool opens =
        request->opening.index == index && request->opening.term == entry->term;
    bool is_command = entry->kind == RAFT_ENTRY_COMMAND &&
                      request->session == entry->session &&
                      request->sequence == entry->sequence &&
                      entry->verdict != RAFT_EXPIRED;
    /* Each server also applies the entry itself. That is enough for the
     * leader's own lanes and for long answers, and it may find answers that the
     * leader has not kept. */
    if (!opens && (!is_command || request->from == server->metadata.id ||
                   replies.size == 0 || replies.size > RESP_MAX_BYTES)) {
        return;
    }
    buffer_add_32(&frame, request->lane);
    buffer_add_64(&frame, opens ? index : request->session);
    buffer_add_64(&frame, request->sequence);
    buffer_add(&frame, replies.bytes, opens ? 0 : replies.size);
    reply(server, request, opens ? PEERS_OPENED : PEERS_APPLIED, &frame);
}

void leader_applied(struct server *server, uint64_t index,
                    const struct raft_entry *entry, struct slice replies)
{
    for (size_t i = 0; i < LEADER_REQUESTS; i++) {
        if (server->proposed[i].from != RAFT_NONE) {
            send_outcome(server, &server->proposed[i], index, entry, replies);
        }
    }
}
