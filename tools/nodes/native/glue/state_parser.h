/* Parses a server's Raft state and log from the lines that its glue sends. */
#ifndef NATIVE_STATE_PARSER_H
#define NATIVE_STATE_PARSER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct glue_state {
    const char *role; /* Its name in the protocol, such as "leader". */
    uint64_t term, vote, commit; /* Term, node voted for or 0, commit index. */
};

/* Indexes into `sets`. A membership entry has a whole configuration (with
 * OLD_VOTERS in joint consensus), or the node that it adds or removes. */
enum entry_set { VOTERS, LEARNERS, OLD_VOTERS, ADDED, REMOVED, ENTRY_SETS };

struct entry {
    uint64_t term;
    uint32_t sets[ENTRY_SETS]; /* Nodes as bits 1 << node. */
    char *command;             /* The command in hex, or NULL if it has none. */
};

struct log {
    uint64_t snapshot, snapshot_term; /* Snapshot's last index, term; or 0. */
    uint64_t first;                   /* Log index of entries[0]. */
    struct entry *entries;
    size_t count, capacity;
};

/* Fills `node` with the glue's state, and `log` with the entries from the index
 * `from` on. Returns false if the glue is blocked or not ready. After
 * glue_insist(), the role is the glue's own word, because only raftsim knows
 * what that means. */
bool glue_state_ask(uint64_t from, struct glue_state *node, struct log *log);

/* Translates such a word to an enum sim_role. Returns false if it is none. */
bool glue_role_number(const char *word, uint64_t *number);

void log_cut(struct log *log, size_t count); /* Keeps the first `count`. */
void log_append(struct log *log, struct entry entry);

#endif
