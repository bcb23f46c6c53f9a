/* Finds the guilty statement of a failed run: the line of the user's Raft that
 * made the change of state that the checker blames, and related lines. An item
 * is an event in the run's trace. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/node.h"
#include "tools/command/triage/diagnosis/internal.h"

/* Lines of source to show around a statement, to include its condition. */
#define LINES_BEFORE 4u /* Above any statement but the guilty one. */
#define LINES_BEFORE_GUILTY 16u
#define LINES_AFTER 2u

/* Lines to show above a predicate's return, where a guard may be missing. */
#define LINES_OF_DECISION 14u

static bool has_source(const struct traced_event *item)
{
    return item != NULL && item->location.n_frames > 0;
}

/* Returns the item's location, and frees `text`. */
static struct diagnosis_location location_of(struct diagnosis *diagnosis,
                                             const struct traced_event *item,
                                             char *text)
{
    struct diagnosis_location location = diagnosis__locate(
        &diagnosis->memory, item, text, LINES_BEFORE, LINES_AFTER);
    free(text);
    return location;
}

/* Returns whether the event is this change. An event of an earlier step must
 * have the exact value, and cannot be a send. */
static bool is_change(const struct traced_event *item,
                      const struct sim_state_change *change, bool is_earlier)
{
    if (item->what != change->kind) {
        return false;
    }
    if (change->kind == SIM_STATE_CHANGE_SEND) {
        return !is_earlier && item->message == change->value;
    }
    /* A log may lose its end in several turns, and a kit shows no commit index
     * beyond the log. */
    bool may_differ = change->kind == SIM_STATE_CHANGE_TRUNCATE ||
                      change->kind == SIM_STATE_CHANGE_COMMIT ||
                      change->kind == SIM_STATE_CHANGE_RAISE;
    return item->value == change->value || (may_differ && !is_earlier);
}

/* Returns the last event (with `takes_first`, the first) that is the change, in
 * the node's steps in that range, or NULL. */
static const struct traced_event *
find_change(const struct source_trace *trace, uint32_t node, uint64_t from_step,
            uint64_t until_step, const struct sim_state_change *change,
            bool takes_first)
{
    const struct traced_event *found = NULL;
    for (const struct traced_event *at = trace->items;
         at != trace->end && (found == NULL || !takes_first); at++) {
        uint64_t step = at->step.number;
        if (at->step.node == node && step >= from_step && step <= until_step &&
            is_change(at, change, step < until_step)) {
            found = at;
        }
    }
    return found;
}

/* Returns whether the item is a vote that is only in a reply. Its text is then
 * the name of the field that should hold it. */
static bool is_unrecorded_vote(const struct traced_event *item)
{
    return item->what == SIM_STATE_CHANGE_VOTE && item->location.text != NULL &&
           item->location.text[0] != '\0';
}

static void describe_change(struct sim_text *text,
                            const struct sim_state_change *change,
                            const struct traced_event *item)
{
    static const char *const phrase[SIM_STATE_CHANGE_KINDS] = {
        [SIM_STATE_CHANGE_TERM] = "sets its term to",
        [SIM_STATE_CHANGE_VOTE] = "votes for",
        [SIM_STATE_CHANGE_APPEND] = "appends to its log at index",
        [SIM_STATE_CHANGE_TRUNCATE] = "deletes its log from index",
        [SIM_STATE_CHANGE_COMMIT] = "sets its commit index to",
        [SIM_STATE_CHANGE_SNAPSHOT] = "moves its snapshot to index",
        [SIM_STATE_CHANGE_APPLY] = "applies index",
    };
    uint64_t value = item->value != UINT64_MAX ? item->value : change->value;
    if (change->kind == SIM_STATE_CHANGE_ROLE) {
        sim_text_add(text, "becomes %s",
                     sim_role_name((enum sim_role)change->value));
    } else if (change->kind == SIM_STATE_CHANGE_VOTE && value == SIM_NONE) {
        sim_text_put(text, "clears its vote, but keeps its term");
    } else if (is_unrecorded_vote(item)) {
        sim_text_add(text,
                     "grants its vote to %" PRIu64
                     " in this reply, but does not record it in %s",
                     value, item->location.text);
    } else if (change->kind == SIM_STATE_CHANGE_SEND) {
        sim_text_put(text, "sends that message");
    } else if (change->kind == SIM_STATE_CHANGE_RESPONSE) {
        sim_text_put(text, item->location.text);
    } else if (change->kind == SIM_STATE_CHANGE_RAISE) {
        sim_text_add(text, "%s%s", value == 1 ? "" : "raises ",
                     item->location.text);
    } else {
        sim_text_add(text, "%s %" PRIu64, phrase[change->kind], value);
    }
}

/* Returns where raftsim last preempted a thread in the step, before `at`. */
static struct diagnosis_location find_preemption(struct diagnosis *diagnosis,
                                                 const struct traced_event *at)
{
    while (at->what != TRACED_STEP && at->what != TRACED_PREEMPTION) {
        at--;
    }
    return has_source(at)
               ? diagnosis__locate(&diagnosis->memory, at,
                                   "Before that, raftsim held a thread "
                                   "up here, as a busy machine can",
                                   LINES_BEFORE, 0)
               : (struct diagnosis_location){.text = NULL};
}

void diagnosis__set_statement(struct diagnosis *diagnosis,
                              const struct traced_event *found,
                              const struct sim_state_change *change,
                              uint64_t shown_in, bool was_lost)
{
    struct sim_text text = {0};
    sim_text_add(&text, "In step %" PRIu64 ", node %" PRIu32 " ", shown_in,
                 found->step.node);
    describe_change(&text, change, found);
    sim_text_put(&text, was_lost ? ", which its restart then loses" : "");
    struct diagnosis_location location =
        diagnosis__locate(&diagnosis->memory, found, text.bytes,
                          LINES_BEFORE_GUILTY, LINES_AFTER);
    free(text.bytes);
    /* A function such as become_leader() leaves the condition to its caller. */
    if (location.n_frames > 1) {
        diagnosis__read_source(&diagnosis->memory, &location.frames[1],
                               LINES_BEFORE, 0);
    }
    diagnosis->statement = (struct diagnosis_statement){
        location, change->kind, found->step.number, .was_lost = was_lost,
        .preemption = find_preemption(diagnosis, found)};
}

/* --- the way to the disk and back ----------------------------------------- */

static const char *file_name(const struct traced_event *access)
{
    const char *slash = strrchr(access->location.text, '/');
    return slash != NULL ? slash + 1 : access->location.text;
}

/* Returns "`phrase` FILE", with the name that the restart reads, to be freed.
 */
static char *name_access(const char *phrase, const struct traced_event *access,
                         const struct traced_event *read)
{
    bool is_renamed = strcmp(file_name(access), file_name(read)) != 0;
    return sim_format("%s %s%s%s", phrase, file_name(access),
                      is_renamed ? ", which becomes " : "",
                      is_renamed ? file_name(read) : "");
}

/* Records, after `phrase`, the step's first write or sync (`what`) from `at` on
 * whose file the restart reads. Returns that read, or NULL. */
static const struct traced_event *add_access(const struct search *search,
                                             const struct traced_event *at,
                                             unsigned what, const char *phrase)
{
    for (; at->what != TRACED_STEP; at++) {
        const struct traced_event *read =
            at->what == what ? diagnosis__find_read(search, at) : NULL;
        if (read == NULL || read->what != TRACED_READ) {
            continue;
        }
        if (has_source(at)) {
            search->diagnosis->statement.write = location_of(
                search->diagnosis, at, name_access(phrase, at, read));
        }
        return read;
    }
    return NULL;
}

/* Returns the blamed node's next write after `at` that may hold its lost
 * change, or NULL. */
static const struct traced_event *next_write(const struct search *search,
                                             const struct traced_event *at)
{
    const struct sim_blame *blame = search->blame;
    for (at++; at < search->trace->end; at++) {
        if (at->what == TRACED_WRITE && at->step.node == blame->node &&
            at->step.number >= blame->change_step &&
            at->step.number <= blame->until_step) {
            return at;
        }
    }
    return NULL;
}

/* Returns whether a write between the two goes to the file of `write`. */
static bool is_written_before(const struct search *search,
                              const struct traced_event *from,
                              const struct traced_event *write)
{
    const struct traced_event *at = next_write(search, from);
    while (strcmp(at->location.text, write->location.text) != 0) {
        at = next_write(search, at);
    }
    return at != write;
}

/* Returns the first write after `from` that is never synced, although the
 * restart looks for its file, or NULL. Of each file only the first write
 * counts, because a later one is for a later change. */
static const struct traced_event *
find_unsynced_write(const struct search *search,
                    const struct traced_event *from)
{
    const struct traced_event *at = next_write(search, from);
    while (at != NULL && (is_written_before(search, from, at) ||
                          diagnosis__is_synced(search, at) ||
                          diagnosis__find_read(search, at) == NULL)) {
        at = next_write(search, at);
    }
    return at;
}

/* Returns whether the write's file is renamed in the same step, so that the
 * crash has not merely come before its sync. */
static bool is_renamed_at_once(const struct traced_event *write)
{
    const struct traced_event *at = write;
    while (at->what != TRACED_STEP &&
           (at->what != TRACED_RENAME ||
            strcmp(at->location.text, write->location.text) != 0)) {
        at++;
    }
    return at->what == TRACED_RENAME;
}

/* A change that was synced can still be lost, if a file without a sync takes
 * the place of its own. This blames the write to that file, if there is one. */
static bool blame_replacement(const struct search *search,
                              const struct traced_event *change)
{
    struct diagnosis *diagnosis = search->diagnosis;
    const struct traced_event *at = next_write(search, change);
    if (at == NULL || search->blame->kept_files ||
        !diagnosis__is_synced(search, at)) {
        return false;
    }
    while (at != NULL &&
           (!is_renamed_at_once(at) || diagnosis__is_synced(search, at) ||
            diagnosis__find_read(search, at) == NULL)) {
        at = next_write(search, at);
    }
    if (!has_source(at)) {
        return false;
    }

    char *text = name_access(
        sim_phrase("In step %" PRIu64 ", node %" PRIu32
                   " renames a file that it never syncs. It writes to",
                   at->step.number, at->step.node)
            .text,
        at, diagnosis__find_read(search, at));
    diagnosis->statement.location = diagnosis__locate(
        &diagnosis->memory, at, text, LINES_BEFORE_GUILTY, LINES_AFTER);
    diagnosis->statement.step = at->step.number;
    diagnosis->statement.preemption = (struct diagnosis_location){.text = NULL};
    free(text);
    return true;
}

/* Adds where a lost change was written or synced, and where it was read. */
static void add_storage(const struct search *search,
                        const struct traced_event *change)
{
    const struct traced_event *read =
        add_access(search, change, TRACED_WRITE, "It then writes to");
    if (read == NULL) {
        add_access(search, change, TRACED_SYNC,
                   "Without a system call that writes to it, it then syncs");
    } else if (search->blame->kept_files && has_source(read)) {
        search->diagnosis->statement.read = location_of(
            search->diagnosis, read,
            sim_format("The crash loses no write, and the restart reads %s",
                       file_name(read)));
    }
}

/* --- what the statement relied on ----------------------------------------- */

/* Returns whether the first frame of `outer` has called that of `inner`, at its
 * own line or before. */
static bool is_call_of(const struct diagnosis_location *inner,
                       const struct diagnosis_location *outer)
{
    if (inner->n_frames != outer->n_frames + 1) {
        return false;
    }
    const struct diagnosis_location caller = {NULL, inner->frames + 1,
                                              outer->n_frames};
    size_t depth = 1;
    while (diagnosis_is_same_line(&caller, outer, depth)) {
        depth++;
    }
    return depth == outer->n_frames &&
           caller.frames->line <= outer->frames->line &&
           strcmp(caller.frames->function, outer->frames->function) == 0;
}

struct diagnosis_location
diagnosis__locate_decision(struct diagnosis *diagnosis,
                           const struct traced_event *item, const char *text)
{
    return diagnosis__locate(&diagnosis->memory, item, text, LINES_OF_DECISION,
                             0);
}

/* Returns where the last predicate that `user`'s function called has returned.
 * A wrong condition is often there. */
static struct diagnosis_location find_decision(struct diagnosis *diagnosis,
                                               const struct traced_event *user)
{
    for (const struct traced_event *at = user - 1; at->what != TRACED_STEP;
         at--) {
        if (at->what == TRACED_DECIDE &&
            is_call_of(&at->location, &user->location)) {
            return diagnosis__locate_decision(
                diagnosis, at, "Its function last relied on this answer");
        }
    }
    return (struct diagnosis_location){.text = NULL};
}

/* Returns the step's last send to the node, or NULL if it has sent there from
 * several locations. */
static const struct traced_event *find_send(const struct traced_event *step,
                                            uint32_t to)
{
    const struct traced_event *found = NULL;
    for (const struct traced_event *at = step + 1; at->what != TRACED_STEP;
         at++) {
        if (at->what != SIM_STATE_CHANGE_SEND || at->value != to) {
            continue;
        }
        if (found != NULL &&
            !diagnosis_is_same_line(&found->location, &at->location, 0)) {
            return NULL;
        }
        found = at;
    }
    return found;
}

/* Returns the send of the reply that the blame names, or NULL. */
static const struct traced_event *find_reply(const struct search *search)
{
    const struct sim_blame *blame = search->blame;
    const struct traced_event *send = NULL;
    for (const struct traced_event *at = search->trace->items;
         at != search->trace->end; at++) {
        if (at->what == TRACED_STEP && at->step.node == blame->reply_node &&
            at->step.number == blame->reply_step) {
            send = find_send(at, blame->reply_to);
        }
    }
    return send;
}

/* Records where the reply was sent on which the guilty statement relied. */
static void add_blamed_reply(const struct search *search)
{
    const struct sim_blame *blame = search->blame;
    struct diagnosis_statement *statement = &search->diagnosis->statement;
    const struct traced_event *send = find_reply(search);
    if (has_source(send)) {
        statement->reply = location_of(
            search->diagnosis, send,
            sim_format("The last message before that was sent in step %" PRIu64
                       " by node %" PRIu32 ", which %s",
                       blame->reply_step, blame->reply_node,
                       statement->kind == SIM_STATE_CHANGE_COMMIT
                           ? "has not shown that entry in this term"
                       : statement->kind == SIM_STATE_CHANGE_SNAPSHOT
                           ? "is its leader"
                           : "shows no vote for it in this term"));
        statement->reply_decision = find_decision(search->diagnosis, send);
    }
}

/* Blames a reply, and adds the write whose sync it did not wait for. */
static void set_early_reply(const struct search *search,
                            const struct traced_event *send)
{
    const struct sim_state_change change = {SIM_STATE_CHANGE_SEND, 0};
    const struct traced_event *write =
        find_unsynced_write(search, search->trace->items);
    diagnosis__set_statement(search->diagnosis, send, &change,
                             send->step.number, false);
    if (has_source(write)) {
        search->diagnosis->statement.write = location_of(
            search->diagnosis, write,
            name_access("That reply does not wait for a sync of this write to",
                        write, diagnosis__find_read(search, write)));
    }
}

/* Adds the node's previous apply if it was at another line, because two threads
 * may have raced. */
static void add_earlier_apply(const struct search *search,
                              const struct traced_event *apply)
{
    const struct traced_event *found = NULL;
    for (const struct traced_event *at = search->trace->items;
         at != apply && apply->what == SIM_STATE_CHANGE_APPLY; at++) {
        if (at->what == apply->what && at->step.node == apply->step.node) {
            found = at;
        }
    }
    if (has_source(found) &&
        !diagnosis_is_same_line(&found->location, &apply->location, 0)) {
        search->diagnosis->statement.earlier = location_of(
            search->diagnosis, found,
            sim_format("Before that, it applied index %" PRIu64 " here",
                       found->value));
    }
}

/* --- the guilty statement ------------------------------------------------ */

/* Returns the item in which the node has cleared its vote `blame->voted` within
 * the term, or NULL. If a restart lost the vote, a save must have followed. */
static const struct traced_event *find_clearing(const struct search *search)
{
    const struct sim_blame *blame = search->blame;
    const struct traced_event *found = NULL;
    bool has_vote = false;
    /* The variable was set in an earlier term. It does not change if the node
     * votes the same way again, so only after `voted_step` is it this vote. */
    bool is_older = false;
    bool is_saved = false;
    for (const struct traced_event *at = search->trace->items;
         at != search->trace->end; at++) {
        if (at->step.node != blame->node ||
            at->step.number > blame->vote_until_step) {
            continue;
        }
        if (at->what == SIM_STATE_CHANGE_TERM) {
            has_vote = has_vote && at->value <= blame->voted.term;
            is_older = true;
            found = NULL;
        } else if (at->what == SIM_STATE_CHANGE_VOTE) {
            if (has_vote && at->value == SIM_NONE &&
                (!is_older || at->step.number > blame->voted_step)) {
                found = at;
            }
            has_vote = at->value == blame->voted.vote;
            found = has_vote ? NULL : found;
            is_older = is_saved = false;
        } else if (at->what == TRACED_WRITE && !is_saved) {
            is_saved = diagnosis__find_read(search, at) != NULL;
        }
    }
    return is_saved || !blame->was_lost ? found : NULL;
}

/* Blames the grant of a vote that the restart only seems to have lost. */
static void set_unrecorded_vote(const struct search *search,
                                const struct traced_event *grant,
                                const struct sim_state_change *change)
{
    struct diagnosis *diagnosis = search->diagnosis;
    const struct sim_phrase headline =
        sim_phrase("Node %" PRIu32 " grants a vote that it does not record",
                   grant->step.node);
    diagnosis->headline = diagnosis__copy(&diagnosis->memory, headline.text);
    diagnosis->step = grant->step.number;
    diagnosis__set_statement(diagnosis, grant, change, grant->step.number,
                             false);
}

bool diagnosis__find_crash(struct diagnosis *diagnosis,
                           const struct source_trace *trace)
{
    static const struct sim_state_change raising = {.kind =
                                                        SIM_STATE_CHANGE_RAISE};
    /* Several nodes can restart and crash in one step. The run fails with the
     * first of them. */
    const struct traced_event *found = NULL;
    for (const struct traced_event *at = trace->items;
         at != trace->end && found == NULL; at++) {
        uint64_t last = trace->end[-1].step.number;
        if (at->what == TRACED_STEP && at->step.number == last) {
            found =
                find_change(trace, at->step.node, last, last, &raising, false);
        }
    }
    if (has_source(found)) {
        diagnosis->led_there = true;
        diagnosis->node = found->step.node;
        diagnosis->step = found->step.number;
        diagnosis__set_statement(diagnosis, found, &raising, found->step.number,
                                 false);
    }
    return has_source(found);
}

void diagnosis__find_statement(struct diagnosis *diagnosis,
                               const struct sim_blame *blame,
                               const struct source_trace *trace)
{
    static const struct sim_state_change clearing = {SIM_STATE_CHANGE_VOTE,
                                                     SIM_NONE};
    const struct search search = {diagnosis, blame, trace};
    diagnosis->node = blame->node;
    diagnosis->step = blame->step;
    diagnosis->led_there = blame->led_there;
    diagnosis->rule = blame->rule;
    diagnosis->message = blame->message;
    diagnosis->input = blame->input;
    diagnosis->way = blame->way;
    if (blame->headline[0] != '\0') {
        diagnosis->headline =
            diagnosis__copy(&diagnosis->memory, blame->headline);
    }
    const struct traced_event *found = find_clearing(&search);
    if (blame->voted.vote != SIM_NONE && has_source(found)) {
        diagnosis__set_statement(diagnosis, found, &clearing,
                                 found->step.number, false);
        diagnosis->statement.decision = find_decision(diagnosis, found);
        return;
    }
    if (blame->was_lost && has_source(found = find_reply(&search))) {
        set_early_reply(&search, found);
        return;
    }
    for (size_t i = 0; i < blame->n_changes; i++) {
        const struct sim_state_change *change = &blame->changes[i];
        found = find_change(trace, blame->node, blame->from_step,
                            blame->change_step, change, blame->applied_early);
        if (!has_source(found)) {
            continue;
        }
        if (blame->was_lost && is_unrecorded_vote(found)) {
            set_unrecorded_vote(&search, found, change);
            return;
        }
        diagnosis__set_statement(diagnosis, found, change, blame->change_step,
                                 blame->was_lost);
        if (blame->was_lost) {
            if (!blame_replacement(&search, found)) {
                add_storage(&search, found);
            }
        } else {
            diagnosis->statement.decision = find_decision(diagnosis, found);
            add_blamed_reply(&search);
            add_earlier_apply(&search, found);
        }
        return;
    }
}
