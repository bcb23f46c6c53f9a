#include "tools/server/leader.h"

#include "tools/server/resp.h"
#include "tools/server/server.h"

/* The place for what this lane waits for: it waits for one thing at a time. */
static struct leader_wish *wish_of(struct server *server, raft_id from,
                                   uint32_t lane)
{
    struct leader_wish *wishes = server->leader.wishes;
    struct leader_wish *found = &wishes[0];
    for (size_t i = 0; i < LEADER_WISHES; i++) {
        if (wishes[i].from == from && wishes[i].lane == lane) {
            return &wishes[i];
        }
        if (wishes[i].from == RAFT_NONE) {
            found = &wishes[i];
        }
    }
    return found;
}

static void answer(struct server *server, raft_id to, enum peers_kind kind,
                   struct slice frame)
{
    if (to == server->facts.id) {
        writes_receive(server, (uint8_t)kind, frame);
    } else {
        peers_send(server, to, kind, frame);
    }
}

void leader_open_session(struct server *server, raft_id from, uint32_t lane)
{
    struct raft_input input = {.kind = RAFT_INPUT_SESSION};
    input.session.tag = server_tag(SERVER_SESSION, from, lane);
    *wish_of(server, from, lane) =
        (struct leader_wish){.from = from, .lane = lane};
    server_give(server, &input);
}

/* Whether this batch is in the log already, and will be applied unless the
 * leader changes. A lane repeats a batch that takes long; another copy would
 * make all that follows take longer still. */
static bool is_under_way(const struct raft_view *view,
                         const struct leader_wish *wish, uint64_t session,
                         uint64_t sequence)
{
    return wish->session == session && wish->sequence == sequence &&
           view->role == RAFT_LEADER &&
           wish->entry.term == view->hard_state.current_term &&
           wish->entry.index > view->last_applied;
}

void leader_propose(struct server *server, raft_id from, uint32_t lane,
                    uint64_t session, uint64_t sequence, struct slice commands)
{
    struct leader_wish *wish = wish_of(server, from, lane);
    if (is_under_way(&server->view, wish, session, sequence)) {
        return;
    }
    struct raft_input input = {.kind = RAFT_INPUT_PROPOSAL};
    input.proposal.tag = server_tag(SERVER_PROPOSAL, from, lane);
    input.proposal.session = session;
    input.proposal.sequence = sequence;
    input.proposal.data = commands.bytes;
    input.proposal.size = (uint32_t)commands.size;
    *wish = (struct leader_wish){
        .from = from, .lane = lane, .session = session, .sequence = sequence};
    server_give(server, &input);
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
        leader_open_session(server, from, lane);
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
    struct leader_wish *wish =
        wish_of(server, tag >> 8 & UINT32_MAX, tag & 255);
    if (tag >> 56 == SERVER_SESSION) {
        wish->opening = position;
    } else if (tag >> 56 == SERVER_PROPOSAL) {
        wish->entry = position;
    }
}

void leader_rejected(struct server *server, uint64_t tag)
{
    struct leader_wish *wish =
        wish_of(server, tag >> 8 & UINT32_MAX, tag & 255);
    struct buffer frame = {0};
    buffer_add_32(&frame, wish->lane);
    answer(server, wish->from, PEERS_REFUSED,
           (struct slice){frame.bytes, frame.size});
    *wish = (struct leader_wish){0};
    buffer_free(&frame);
}

/* Tells what became of a wish, if it was for this entry. */
static void look(struct server *server, struct leader_wish *wish,
                 uint64_t index, const struct raft_entry *entry,
                 struct slice answers)
{
    struct buffer frame = {0};
    bool opens =
        wish->opening.index == index && wish->opening.term == entry->term;
    bool is_command =
        entry->kind == RAFT_ENTRY_COMMAND && wish->session == entry->session &&
        wish->sequence == entry->sequence && entry->verdict != RAFT_EXPIRED;
    /* Each server applies the entry itself as well. The own lanes need no more,
     * long answers can wait for that, and answers that the leader has not kept
     * may be found there. */
    if (!opens && (!is_command || wish->from == server->facts.id ||
                   answers.size == 0 || answers.size > RESP_MAX_BYTES)) {
        return;
    }
    buffer_add_32(&frame, wish->lane);
    buffer_add_64(&frame, opens ? index : wish->session);
    buffer_add_64(&frame, wish->sequence);
    buffer_add(&frame, answers.bytes, opens ? 0 : answers.size);
    answer(server, wish->from, opens ? PEERS_OPENED : PEERS_APPLIED,
           (struct slice){frame.bytes, frame.size});
    *wish = (struct leader_wish){0};
    buffer_free(&frame);
}

void leader_applied(struct server *server, uint64_t index,
                    const struct raft_entry *entry, struct slice answers)
{
    for (size_t i = 0; i < LEADER_WISHES; i++) {
        if (server->leader.wishes[i].from != RAFT_NONE) {
            look(server, &server->leader.wishes[i], index, entry, answers);
        }
    }
}
