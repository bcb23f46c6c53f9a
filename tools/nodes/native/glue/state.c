#include "tools/nodes/native/glue/state.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <stdint.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/nodes/native/common/encodings.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/glue/glue.h"
#include "tools/nodes/native/glue/state_parser.h"
#include "tools/nodes/native/linux/bytes.h"

/* Committed entries are compared only at this interval of steps. */
#define STEPS_PER_WHOLE_LOG 64u

/* So are those before a command that is longer than this. */
#define LONG_COMMAND 4096u

/* No log reaches this index, which still fits an int. */
#define BEYOND_LOG UINT64_C(1000000000)

/* The glue is suspected if the log shows no command after these numbers of
 * commands and election timeouts. */
#define MAX_UNSEEN_COMMANDS 8u
#define MAX_UNSEEN_TIMEOUTS 3u

static struct {
    /* The state and log that were reported last. */
    struct glue_state node;
    struct log log;

    uint32_t n_polls, n_proposals;
    uint64_t first_proposal_ns;
    bool has_seen_command;
} state = {.node.role = "follower", .log.first = 1};

/* --- the log -------------------------------------------------------------- */

static uint64_t last_of(const struct log *log)
{
    return log->first + log->count - 1;
}

static bool is_same(const struct entry *a, const struct entry *b)
{
    return a->term == b->term &&
           memcmp(a->sets, b->sets, sizeof a->sets) == 0 &&
           (a->command == NULL || b->command == NULL
                ? a->command == b->command
                : strcmp(a->command, b->command) == 0);
}

/* Returns the first index at which the reported log is not the one seen. */
static uint64_t first_change(const struct log *seen)
{
    const struct log *old = &state.log;
    uint64_t index = sim_max(seen->first, old->first);
    while (index <= sim_min(last_of(old), last_of(seen)) &&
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

static void put_nodes(struct sim_json_writer *output, const char *key,
                      uint32_t set)
{
    for (uint32_t node = 1; node <= machine.nodes; node++) {
        if ((set >> node & 1u) != 0) {
            sim_json_put_number(output, key, node);
        }
    }
}

static void put_members(struct sim_json_writer *output, const uint32_t *sets)
{
    static const char *const keys[] = {"voters", "learners", "old_voters"};
    put_nodes(output, "add", sets[ADDED]);
    put_nodes(output, "remove", sets[REMOVED]);
    if (sets[VOTERS] != 0) {
        sim_json_open_object(output, "members");
        for (unsigned set = VOTERS; set <= OLD_VOTERS; set++) {
            sim_json_open_list(output, keys[set]);
            put_nodes(output, NULL, sets[set]);
            sim_json_close_list(output);
        }
        sim_json_close_object(output);
    }
}

/* Adds the log's change to the output, or all of it after a new snapshot. */
static void report_log(struct log *seen)
{
    struct sim_json_writer *output = output_object();
    struct log *log = &state.log;
    bool is_new = has_moved(seen);
    if (is_new) {
        sim_json_open_object(output, "snapshot");
        sim_json_put_number(output, "index", seen->snapshot);
        sim_json_put_number(output, "term", seen->snapshot_term);
        sim_json_close_object(output);
        log_cut(log, 0);
        log->snapshot = seen->snapshot;
        log->snapshot_term = seen->snapshot_term;
        log->first = seen->snapshot + 1;
    }
    uint64_t first = first_change(seen);
    assert(first <= last_of(log) + 1);
    if (is_new || first <= last_of(log)) {
        sim_json_put_number(output, "truncate", first);
    }
    log_cut(log, first - log->first);
    if (first > last_of(seen)) {
        return;
    }
    sim_json_open_list(output, "append");
    for (size_t i = first - seen->first; i < seen->count; i++) {
        struct entry *entry = &seen->entries[i];
        sim_json_open_object(output, NULL);
        sim_json_put_number(output, "term", entry->term);
        put_members(output, entry->sets);
        if (entry->command != NULL) {
            sim_json_put_text(output, "command", entry->command);
            state.has_seen_command = true;
        }
        sim_json_close_object(output);
        log_append(log, *entry);
        entry->command = NULL;
    }
    sim_json_close_list(output);
}

/* --- a poll --------------------------------------------------------------- */

/* Returns the index from which on a usual step compares the log. */
static uint64_t first_to_compare(const struct log *log)
{
    uint64_t index = last_of(log);
    for (; index > state.node.commit && index >= log->first; index--) {
        const char *command = log->entries[index - log->first].command;
        if (command != NULL && strlen(command) > LONG_COMMAND) {
            break;
        }
    }
    return index;
}

bool state_poll(void)
{
    static struct log seen;
    struct glue_state node;
    uint64_t from = first_to_compare(&state.log);
    if (++state.n_polls % STEPS_PER_WHOLE_LOG == 0 || from <= state.log.first) {
        from = 1;
    }
    if (!glue_state_ask(from, &node, &seen)) {
        return false;
    }
    if (from > 1 && (has_moved(&seen) || first_change(&seen) == from) &&
        !glue_state_ask(1, &node, &seen)) {
        return false;
    }
    /* raftsim has yet to see the logs of the nodes that start after this one.
     */
    node.commit = incarnation.is_first && machine.is_starting ? 0 : node.commit;
    report_log(&seen);
    state.node = node;
    return true;
}

void state_report(void)
{
    struct sim_json_writer *output = output_object();
    sim_json_put_text(output, "role", state.node.role);
    sim_json_put_number(output, "term", state.node.term);
    if (settings.shows_vote) {
        sim_json_put_number(output, "vote", state.node.vote);
    }
    sim_json_put_number(output, "commit", state.node.commit);
}

bool state_has_changed(void)
{
    static struct log none;
    struct glue_state now;
    return glue_state_ask(BEYOND_LOG, &now, &none) &&
           (strcmp(now.role, state.node.role) != 0 ||
            now.term != state.node.term || now.vote != state.node.vote);
}

bool state_leads(void)
{
    return strcmp(state.node.role, "leader") == 0;
}

void state_propose(const char *digits)
{
    if (state.n_proposals++ == 0) {
        state.first_proposal_ns = machine.now_ns;
    }
    if (!state.has_seen_command && state.n_proposals > MAX_UNSEEN_COMMANDS &&
        machine.now_ns > state.first_proposal_ns +
                             MAX_UNSEEN_TIMEOUTS * machine.timeout_ns) {
        output_suspect(
            "commands",
            "the glue was given %u commands on the leader, but none "
            "is in the %zu entries that it shows. It has to make the "
            "leader append the text that it is given, and show each "
            "entry with that text.",
            state.n_proposals - 1, state.log.count);
    }
    glue_send("propose " COMMAND_BEGINNING "%s" COMMAND_END, digits);
}

/* Adds the nodes of a list of the input "change", as in " 1,2,4", or " -". */
static void add_nodes(struct sim_text *line, const cJSON *input,
                      const char *key)
{
    const cJSON *list = input_member(input_member(input, "members"), key);
    const cJSON *item;
    sim_text_put(line, cJSON_GetArraySize(list) > 0 ? " " : " -");
    cJSON_ArrayForEach(item, list)
    {
        sim_text_add(line, "%d%s", item->valueint,
                     item->next != NULL ? "," : "");
    }
}

void state_take_admin_request(const cJSON *input, const char *kind)
{
    struct sim_text line = {0};
    if (state_leads()) {
        sim_json_put_bool(output_object(), "accepted", true);
    } else {
        sim_json_put_number(output_object(), "rejected", 0);
        if (!settings.features.requests_at_any_node) {
            return;
        }
    }
    if (strcmp(kind, "change") == 0) {
        add_nodes(&line, input, "voters");
        add_nodes(&line, input, "learners");
    } else {
        sim_text_add(&line, " %u", (unsigned)input_number(input, "to"));
    }
    glue_send("%s%s", kind, line.bytes);
    bytes_free(&line);
}
