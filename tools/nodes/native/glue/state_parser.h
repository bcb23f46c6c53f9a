/* Reads the lines in which the glue shows the state and the log of its Raft. */
#ifndef NATIVE_STATE_PARSER_H
#define NATIVE_STATE_PARSER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct glue_state {
    const char *role; /* It is the protocol's word for the role. */
    uint64_t term, vote, commit;
};

/* An entry that changes the members has some of these sets of nodes. */
enum entry_set { VOTERS, LEARNERS, OLD_VOTERS, ADDED, REMOVED, ENTRY_SETS };

struct entry {
    uint64_t term;
    uint32_t sets[ENTRY_SETS]; /* Each node in one has the bit 1 << node. */
    char *command;             /* It has hexadecimal digits, or is NULL. */
};

struct log {
    uint64_t snapshot, snapshot_term;
    uint64_t first; /* The first of `entries` has this index. */
    struct entry *entries;
    size_t count, capacity;
};

/* Asks the glue. Returns false if it is blocked or not ready. */
bool glue_state_ask(uint64_t from, struct glue_state *node, struct log *log);

void log_cut(struct log *log, size_t count);
void log_append(struct log *log, struct entry entry);

#endif
