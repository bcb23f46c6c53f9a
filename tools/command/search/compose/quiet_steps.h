/* The words in which the tables of quiet runs are written. Only those tables
 * include this file. */
#ifndef TOOLS_COMPOSE_QUIET_STEPS_H
#define TOOLS_COMPOSE_QUIET_STEPS_H

#include "sim/node.h"                                  /* IWYU pragma: export */
#include "tools/command/search/compose/compose.h"      /* IWYU pragma: export */
#include "tools/command/search/compose/data.h"         /* IWYU pragma: export */
#include "tools/command/search/compose/quiet_tables.h" /* IWYU pragma: export */

#define COUNT(rows) (sizeof(rows) / sizeof *(rows))

#define NODE QUIET_NODE
#define STATE COMPOSE_STATE
#define SNAPSHOTS SIM_FEATURE_SNAPSHOTS
#define MEMBERS (SIM_FEATURE_MEMBERS | COMPOSE_FIVE_NODES | STATE)

/* A Raft may replicate only with its heartbeats, and needs another of them to
 * pass on the commit index. */
#define COMMIT_MS 120

/* Many Rafts ignore candidates until they have missed their leader for the
 * shortest election timeout (paper, 6). */
#define LOYAL_MS 150

/* A leader gives up a transfer after an election timeout. */
#define TRANSFER_MS 350

#define ELECTION_MS 80
#define CATCH_UP_MS 350

/* clang-format off */
#define STEPS(...) .steps = ((const struct quiet_step[]){__VA_ARGS__, {0}})
#define BEFORE(...) .before = ((const struct quiet_step[]){__VA_ARGS__, {0}})
#define SYNCS(...) .fatal_syncs = ((const uint32_t[]){__VA_ARGS__, 0})
#define POWER(...) SYNCS(__VA_ARGS__), .loses_power = true

#define STEP_IF(support, ms, ...) {ms, DATA(__VA_ARGS__), .needs = (support)}
#define STEP(ms, ...) STEP_IF(0, ms, __VA_ARGS__)
#define CHANGE(ms, how, node) {ms, DATA(NUMBER(how, node), FLAG("joint", false)), .takes_ms = COMMIT_MS}
#define AFTER_PROGRESS(...) {0, DATA(PROGRESS, __VA_ARGS__), .needs = QUIET_ALL_UP, .takes_ms = CATCH_UP_MS}
#define TABLE(rows) {rows, COUNT(rows)}
/* clang-format on */

#define PAIR(name, one, other)                                                 \
    LIST(name, NUMBER(NULL, one), NUMBER(NULL, other))
#define INBOUND(name) OBJECT(name, TEXT("from", "rest"), NUMBER("to", NODE))
#define OUTBOUND(name) OBJECT(name, NUMBER("from", NODE), TEXT("to", "rest"))
#define PROGRESS OBJECT("when", TEXT("progress", "any"))

#define CAMPAIGN(ms, node) STEP(ms, NUMBER("expire_timer", node))
#define COMPACT(ms, node) STEP_IF(SNAPSHOTS, ms, NUMBER("compact", node))
#define OTHERS_COMPACT STEP_IF(SNAPSHOTS, COMMIT_MS, PAIR("compact", 1, 2))
#define WRITE(ms, way, key)                                                    \
    STEP(ms, OBJECT("propose", TEXT("to", "leader"), TEXT("key", key),         \
                    TEXT("as", way)))

/* The node has the first writes before it goes, and misses the later ones. Its
 * state then shows whether an entry was lost, kept or applied twice. */
#define FIRST_WRITES(leader)                                                   \
    CAMPAIGN(0, leader), WRITE(ELECTION_MS, "set", "kept"),                    \
        WRITE(0, "set", "deleted"), WRITE(0, "append", "list")
#define LATER_WRITES                                                           \
    WRITE(ELECTION_MS, "delete", "deleted"), WRITE(10, "append", "list"),      \
        WRITE(10, "set", "missed")

#define READ_AT(ms, node, key)                                                 \
    STEP(ms, OBJECT("read", NUMBER("to", node), TEXT("key", key)))
#define WRITE_AT(ms, node, key)                                                \
    STEP(ms, OBJECT("propose", NUMBER("to", node), TEXT("key", key)))

#define RESTARTS .comeback = DATA(NUMBER("restart", NODE))

#endif
