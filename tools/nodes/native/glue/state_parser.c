#include "tools/nodes/native/glue/state_parser.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/node.h"
#include "tools/nodes/native/common/encodings.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/glue/glue.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/linux/threads.h"

/* Every reader of JSON keeps 53 bits of a number. */
#define MAX_NUMBER (UINT64_C(1) << 52)

/* A Raft has only a few names for its roles. */
#define KNOWN_ROLES 8u

static struct {
    struct {
        char *name, *role;
    } roles[KNOWN_ROLES];
    uint32_t n_roles;
} known;

/* Ends the run for a line that cannot be read. The glue may be wrong, or else
 * the Raft's own variables have become impossible. */
static _Noreturn void refuse(const char *about, const char *what,
                             const char *line, const char *advice)
{
    output_suspect(about, "the glue has told \"%.100s\". %s", line, advice);
    glue_end_invalid("%s; its glue shows \"%.100s\"", what, line);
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
    for (uint32_t i = 0; i < sim_min(known.n_roles, KNOWN_ROLES); i++) {
        if (strncmp(known.roles[i].name, name, size) == 0 &&
            known.roles[i].name[size] == '\0') {
            return known.roles[i].role;
        }
    }
    char *copy = strndup(name, size);
    sim_json_open_list(&question, NULL);
    sim_json_put_text(&question, NULL, "role");
    pipe_put_text(&question, NULL, copy);
    sim_json_close_list(&question);
    pipe_send(&question);
    const char *reply = strchr(pipe_receive(), '"');
    if (reply == NULL) {
        free(copy);
        return NULL;
    }
    uint32_t slot = known.n_roles++ % KNOWN_ROLES;
    known.roles[slot].name = copy;
    known.roles[slot].role = strndup(reply + 1, strcspn(reply + 1, "\""));
    return known.roles[slot].role;
}

bool glue_role_number(const char *word, uint64_t *number)
{
    const char *role = role_named(word, strlen(word));
    for (*number = 0; role != NULL && *number <= SIM_LEADER; ++*number) {
        if (strcmp(role, sim_role_name((enum sim_role) * number)) == 0) {
            return true;
        }
    }
    return false;
}

static void read_node_state(const char *line, struct glue_state *node)
{
    size_t size = strcspn(line, " ");
    const char *at = line + size;
    node->role = glue_insists() ? strndup(line, size) : role_named(line, size);
    if (node->role == NULL || !read_number(&at, &node->term) ||
        !read_number(&at, &node->vote) || node->vote > machine.nodes ||
        !read_number(&at, &node->commit)) {
        refuse(
            "commands", "its role, vote or a number is impossible", line,
            "It should be a role, the term, the vote and the commit index, "
            "as in \"leader 3 1 17\". Nodes count from 1, and 0 is no vote.");
    }
    node->vote = settings.shows_vote ? node->vote : 0;
}

void log_cut(struct log *log, size_t count)
{
    while (log->count > count) {
        free(log->entries[--log->count].command);
    }
}

void log_append(struct log *log, struct entry entry)
{
    log->entries = sim_grow(log->entries, &log->capacity, log->count + 1,
                            sizeof *log->entries);
    log->entries[log->count++] = entry;
}

/* Reads "1,2,4" or "-". Returns false if that is not a list of nodes. */
static bool read_nodes(const char **at, uint32_t *set)
{
    uint64_t node = 0;
    *at += strspn(*at, " ");
    if (**at == '-' || **at == '\0' || **at == '\r') {
        *at += **at == '-';
        return true;
    }
    do {
        if (!read_number(at, &node) || node == 0 || node > machine.nodes) {
            return false;
        }
        *set |= 1u << node;
    } while (**at == ',' && *++*at != '\0');
    return true;
}

/* Reads the text of an entry, if it is a change of the members. */
static void read_members(const char *line, const char *at, uint32_t *sets)
{
    static const struct {
        const char *word;
        enum entry_set first, last;
    } forms[] = {{" @members ", VOTERS, OLD_VOTERS},
                 {" @add ", ADDED, ADDED},
                 {" @remove ", REMOVED, REMOVED}};
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        if (strncmp(at, forms[i].word, strlen(forms[i].word)) != 0) {
            continue;
        }
        if (!settings.features.members) {
            kit_fail("the glue shows a change of the members. Add "
                     "\"features\": [\"members\"].");
        }
        bool is_good = true;
        at += strlen(forms[i].word);
        for (unsigned set = forms[i].first; set <= forms[i].last; set++) {
            is_good = is_good && read_nodes(&at, &sets[set]);
        }
        uint32_t first = sets[forms[i].first];
        if (!is_good || first == 0 || at[strspn(at, " \r")] != '\0' ||
            (forms[i].first != VOTERS && (first & (first - 1)) != 0)) {
            refuse("remove", "its members are impossible", line,
                   "A change should be as \"@members 1,2,4\", \"@add 4\" or "
                   "\"@remove 4\". Nodes count from 1.");
        }
        return;
    }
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
        refuse("commands", "an entry has an impossible index or term", line,
               "An entry should be its index, its term and any text. "
               "Both numbers count from 1.");
    }
    if (index < log->first || index != log->first + log->count) {
        return index < log->first;
    }
    const char *digits = command_find(at, &size);
    entry.command = digits != NULL ? strndup(digits, size) : NULL;
    if (digits == NULL) {
        read_members(line, at, entry.sets);
    }
    log_append(log, entry);
    return true;
}

static void read_snapshot(const char *line, struct log *log)
{
    const char *at = line + strlen("snapshot");
    if (!read_number(&at, &log->snapshot) ||
        !read_number(&at, &log->snapshot_term)) {
        refuse("snapshots", "its snapshot has an impossible end", line,
               "A snapshot should be the index and term of its end.");
    }
    if (log->snapshot > 0 && !settings.snapshots) {
        kit_fail("the glue shows a snapshot. Add \"snapshots\": true.");
    }
    if (log->snapshot > 0 && incarnation.is_first && machine.is_starting) {
        kit_fail(
            "the glue shows a snapshot at the first start, but raftsim has "
            "to see each entry. Let the Raft compact its log later.");
    }
    log->snapshot_term = log->snapshot > 0 ? log->snapshot_term : 0;
    log->first = sim_max(log->first, log->snapshot + 1);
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

bool glue_state_ask(uint64_t from, struct glue_state *node, struct log *log)
{
    char *rest = glue_ask(from);
    char *line = next_line(&rest);
    if (line == NULL) {
        return false;
    }
    read_node_state(line, node);
    log_cut(log, 0);
    log->first = from;
    log->snapshot = log->snapshot_term = 0;
    while ((line = next_line(&rest)) != NULL) {
        if (strncmp(line, "snapshot", strlen("snapshot")) == 0) {
            read_snapshot(line, log);
        } else if (!read_entry(line, log)) {
            if (threads_are_mid_change()) {
                return false; /* A compaction may be half made. */
            }
            refuse("snapshots", "its log has a gap", line,
                   sim_format("The next entry is %llu. Show all entries from "
                              "the index that it is given, or else the "
                              "snapshot that covers them.",
                              (unsigned long long)log->first + log->count));
        }
    }
    return true;
}
