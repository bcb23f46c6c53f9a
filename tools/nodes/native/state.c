#include "tools/nodes/native/state.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/nodes/native/answer.h"
#include "tools/nodes/native/glue.h"
#include "tools/nodes/native/machine.h"
#include "tools/nodes/native/settings.h"
#include "tools/nodes/native/threads.h"

/* Committed entries are compared only in one of so many steps. */
#define STEPS_PER_WHOLE_LOG 64u

/* No log reaches this index, which still fits an int. */
#define BEYOND_LOG UINT64_C(1000000000)

/* Every reader of JSON keeps 53 bits of a number. */
#define MAX_NUMBER (UINT64_C(1) << 52)

/* So many commands in vain, over so many election timeouts, put the glue in
 * doubt. */
#define PATIENCE_COMMANDS 8u
#define PATIENCE_TIMEOUTS 3u

/* A Raft has only a few names for its roles. */
#define KNOWN_ROLES 8u

struct node_state {
    const char *role; /* as the protocol names it */
    uint64_t term, vote, commit;
};

struct entry {
    uint64_t term;
    char *command; /* hexadecimal digits, or NULL */
};

struct log {
    uint64_t snapshot, snapshot_term;
    uint64_t first; /* the index of entries[0] */
    struct entry *entries;
    size_t count, capacity;
};

static struct {
    /* These are what raftsim was told last. */
    struct node_state node;
    struct log log;

    struct {
        char *name, *role;
    } roles[KNOWN_ROLES];
    uint32_t n_roles, n_looks, n_proposals;
    uint64_t first_proposal_ns;
    bool has_seen_command;
} state = {.node.role = "follower", .log.first = 1};

/* --- reading the glue's lines --------------------------------------------- */

/* Ends the run for a line that cannot be read. The glue may be wrong, or else
 * the Raft's own variables have become impossible. */
static _Noreturn void refuse(const char *about, const char *line,
                             const char *advice)
{
    answer_doubt(about, "the glue has told \"%.100s\". %s", line, advice);
    answer_invalid("its glue told \"%.100s\"", line);
}

static bool read_number(const char **at, uint64_t *number)
{
    char *end = NULL;
    *at += strspn(*at, " \t");
    if (isdigit((unsigned char)**at) == 0) {
        return false;
    }
    *number = strtoull(*at, &end, 10);
    *at = end;
    return *number < MAX_NUMBER;
}

/* Returns the role that the first `size` bytes name, or NULL. */
static const char *role_named(const char *name, size_t size)
{
    static struct sim_json_writer question;
    for (uint32_t i = 0; i < lesser(state.n_roles, KNOWN_ROLES); i++) {
        if (strncmp(state.roles[i].name, name, size) == 0 &&
            state.roles[i].name[size] == '\0') {
            return state.roles[i].role;
        }
    }
    char *copy = strndup(name, size);
    sim_json_open_list(&question, NULL);
    sim_json_put_text(&question, NULL, "role");
    answer_put_text(&question, NULL, copy);
    sim_json_close_list(&question);
    machine_send(&question);
    const char *reply = strchr(machine_receive(), '"');
    if (reply == NULL) {
        free(copy);
        return NULL;
    }
    uint32_t slot = state.n_roles++ % KNOWN_ROLES;
    state.roles[slot].name = copy;
    state.roles[slot].role = strndup(reply + 1, strcspn(reply + 1, "\""));
    return state.roles[slot].role;
}

static void read_node_state(const char *line, struct node_state *node)
{
    size_t size = strcspn(line, " ");
    const char *at = line + size;
    node->role = role_named(line, size);
    if (node->role == NULL || !read_number(&at, &node->term) ||
        !read_number(&at, &node->vote) || node->vote > life.nodes ||
        !read_number(&at, &node->commit)) {
        refuse(
            "commands", line,
            "It should be a role, the term, the vote and the commit index, "
            "as in \"leader 3 1 17\". Nodes count from 1, and 0 is no vote.");
    }
    node->vote = settings.shows_vote ? node->vote : 0;
}

static void cut(struct log *log, size_t count)
{
    while (log->count > count) {
        free(log->entries[--log->count].command);
    }
}

static void append(struct log *log, struct entry entry)
{
    log->entries = sim_grow(log->entries, &log->capacity, log->count + 1,
                            sizeof *log->entries);
    log->entries[log->count++] = entry;
}

/* Returns false if the entry does not follow the last one. */
static bool read_entry(const char *line, struct log *log)
{
    const char *at = line;
    uint64_t index = 0;
    struct entry entry = {.command = NULL};
    size_t size = 0;
    if (!read_number(&at, &index) || !read_number(&at, &entry.term) ||
        (entry.term == 0 && index >= log->first)) {
        refuse("commands", line,
               "An entry should be its index, its term and any text. "
               "Both numbers count from 1.");
    }
    if (index < log->first || index != log->first + log->count) {
        return index < log->first;
    }
    const char *digits = glue_find_command(at, &size);
    entry.command = digits != NULL ? strndup(digits, size) : NULL;
    append(log, entry);
    return true;
}

static void read_snapshot(const char *line, struct log *log)
{
    const char *at = line + strlen("snapshot");
    if (!read_number(&at, &log->snapshot) ||
        !read_number(&at, &log->snapshot_term)) {
        refuse("snapshots", line,
               "A snapshot should be the index and term of its end.");
    }
    if (log->snapshot > 0 && !settings.has_snapshots) {
        kit_fail("the glue shows a snapshot. Add \"snapshots\": true.");
    }
    if (log->snapshot > 0 && life.is_first && life.is_starting) {
        kit_fail(
            "the glue shows a snapshot at the first start, but raftsim has "
            "to see each entry. Let the Raft compact its log later.");
    }
    log->snapshot_term = log->snapshot > 0 ? log->snapshot_term : 0;
    log->first = greater(log->first, log->snapshot + 1);
}

/* Skips empty lines, which follow an entry whose text ends with a line break.
 */
static char *next_line(char **rest)
{
    char *line = strsep(rest, "\n");
    while (line != NULL && line[strspn(line, " \r")] == '\0') {
        line = strsep(rest, "\n");
    }
    return line;
}

/* Asks the glue. Returns false if it is blocked or not ready. */
static bool ask(uint64_t from, struct node_state *node, struct log *log)
{
    char *rest = glue_ask(from);
    char *line = next_line(&rest);
    if (line == NULL) {
        return false;
    }
    read_node_state(line, node);
    cut(log, 0);
    log->first = from;
    log->snapshot = log->snapshot_term = 0;
    while ((line = next_line(&rest)) != NULL) {
        if (strncmp(line, "snapshot", strlen("snapshot")) == 0) {
            read_snapshot(line, log);
        } else if (!read_entry(line, log)) {
            if (threads_are_unfinished()) {
                return false; /* half of a compaction */
            }
            refuse("snapshots", line,
                   sim_format("The next entry is %llu. Show all entries from "
                              "the index that it is given, or else the "
                              "snapshot that covers them.",
                              (unsigned long long)log->first + log->count));
        }
    }
    return true;
}

/* --- the log -------------------------------------------------------------- */

static uint64_t last_of(const struct log *log)
{
    return log->first + log->count - 1;
}

static bool is_same(const struct entry *a, const struct entry *b)
{
    return a->term == b->term && (a->command == NULL || b->command == NULL
                                      ? a->command == b->command
                                      : strcmp(a->command, b->command) == 0);
}

/* Returns the first index at which the reported log is not the one seen. */
static uint64_t first_change(const struct log *seen)
{
    const struct log *old = &state.log;
    uint64_t index = greater(seen->first, old->first);
    while (index <= lesser(last_of(old), last_of(seen)) &&
           is_same(&old->entries[index - old->first],
                   &seen->entries[index - seen->first])) {
        index++;
    }
    return index;
}

static bool has_moved(const struct log *seen)
{
    return seen->snapshot != state.log.snapshot ||
           seen->snapshot_term != state.log.snapshot_term;
}

/* Adds the change of the log to the answer: after a new snapshot, all of it. */
static void report_log(struct log *seen)
{
    struct sim_json_writer *answer = answer_object();
    struct log *log = &state.log;
    bool is_new = has_moved(seen);
    if (is_new) {
        sim_json_open_object(answer, "snapshot");
        sim_json_put_number(answer, "index", seen->snapshot);
        sim_json_put_number(answer, "term", seen->snapshot_term);
        sim_json_close_object(answer);
        cut(log, 0);
        log->snapshot = seen->snapshot;
        log->snapshot_term = seen->snapshot_term;
        log->first = seen->snapshot + 1;
    }
    uint64_t first = first_change(seen);
    assert(first <= last_of(log) + 1);
    if (is_new || first <= last_of(log)) {
        sim_json_put_number(answer, "truncate", first);
    }
    cut(log, first - log->first);
    if (first > last_of(seen)) {
        return;
    }
    sim_json_open_list(answer, "append");
    for (size_t i = first - seen->first; i < seen->count; i++) {
        struct entry *entry = &seen->entries[i];
        sim_json_open_object(answer, NULL);
        sim_json_put_number(answer, "term", entry->term);
        if (entry->command != NULL) {
            sim_json_put_text(answer, "command", entry->command);
            state.has_seen_command = true;
        }
        sim_json_close_object(answer);
        append(log, *entry);
        entry->command = NULL;
    }
    sim_json_close_list(answer);
}

/* --- a look --------------------------------------------------------------- */

bool state_look(void)
{
    static struct log seen;
    struct node_state node;
    uint64_t from = lesser(state.node.commit, last_of(&state.log));
    if (++state.n_looks % STEPS_PER_WHOLE_LOG == 0 || from <= state.log.first) {
        from = 1;
    }
    if (!ask(from, &node, &seen)) {
        return false;
    }
    if (from > 1 && (has_moved(&seen) || first_change(&seen) == from) &&
        !ask(1, &node, &seen)) {
        return false;
    }
    /* raftsim has yet to see the logs of the nodes that start after this one.
     */
    node.commit = life.is_first && life.is_starting ? 0 : node.commit;
    report_log(&seen);
    state.node = node;
    return true;
}

void state_report(void)
{
    struct sim_json_writer *answer = answer_object();
    sim_json_put_text(answer, "role", state.node.role);
    sim_json_put_number(answer, "term", state.node.term);
    if (settings.shows_vote) {
        sim_json_put_number(answer, "vote", state.node.vote);
    }
    sim_json_put_number(answer, "commit", state.node.commit);
}

bool state_has_news(void)
{
    static struct log none;
    struct node_state now;
    return ask(BEYOND_LOG, &now, &none) &&
           (strcmp(now.role, state.node.role) != 0 ||
            now.term != state.node.term || now.vote != state.node.vote);
}

bool state_leads(void)
{
    return strcmp(state.node.role, "leader") == 0;
}

void state_note_proposal(void)
{
    if (state.n_proposals++ == 0) {
        state.first_proposal_ns = life.now_ns;
    }
    if (!state.has_seen_command && state.n_proposals > PATIENCE_COMMANDS &&
        life.now_ns >
            state.first_proposal_ns + PATIENCE_TIMEOUTS * life.timeout_ns) {
        answer_doubt("commands",
                     "the glue was given %u commands on the leader, but none "
                     "is in the %zu entries that it shows. It has to make the "
                     "leader append the text that it is given, and show each "
                     "entry with that text.",
                     state.n_proposals - 1, state.log.count);
    }
}
