#include "tools/command/search/compose/tables.h"

#include "sim/engine/faults/asks.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/data.h"

#define TABLE(rows) {rows, sizeof(rows) / sizeof *(rows), sizeof *(rows)}

#define TARGET(name) SLOT(name, COMPOSE_SLOT_TARGET)
#define LINKS SLOT(NULL, COMPOSE_SLOT_LINKS)
#define STRENGTH(name) SLOT(name, COMPOSE_SLOT_STRENGTH)

#define ANY 0
#define STATE COMPOSE_STATE
#define SNAPSHOTS SIM_FEATURE_SNAPSHOTS
#define MEMBERS (SIM_FEATURE_MEMBERS | COMPOSE_FIVE_NODES)
#define JOINT (MEMBERS | STATE | SIM_FEATURE_JOINT)
#define ELECTIONS COMPOSE_FOR_ELECTIONS
#define READS COMPOSE_FOR_READS
#define WRITES COMPOSE_FOR_WRITES
#define HANDOVERS COMPOSE_FOR_HANDOVERS

/* --- faults --------------------------------------------------------------- */

#define FAULT(kind, span, name, needs, weight, data)                           \
    {{name, needs, weight, data}, COMPOSE_##kind, COMPOSE_##span}

static const struct compose_fault faults[] = {
    FAULT(ISOLATION, MAY_LAST, "isolation", ANY, 5, DATA(TARGET("isolate"))),
    FAULT(PARTITION, MAY_LAST, "partition of the leader with the clients", ANY,
          1,
          DATA(LIST("partition",
                    LIST(NULL, TEXT(NULL, "minority with leader"),
                         TEXT(NULL, "clients")),
                    TEXT(NULL, "rest")))),
    FAULT(PARTITION, MAY_LAST, "bridge by way", ANY, 0, DATA(TARGET("bridge"))),
    FAULT(CUT, MAY_LAST, "cut", ANY, 3, DATA(OBJECT("cut", LINKS))),
    FAULT(DELAY, MAY_LAST, "delay", ANY, 2,
          DATA(OBJECT("link", LINKS, STRENGTH("delay")))),
    FAULT(DELAY, GROWS, "growing delay", ANY, 0,
          DATA(OBJECT("link", LINKS, STRENGTH("delay")))),
    FAULT(LOSS, MAY_LAST, "loss", ANY, 1,
          DATA(OBJECT("link", LINKS, TEXT("drop", "40%"),
                      TEXT("duplicate", "20%"), TEXT("delay", "1ms..30ms")))),
    FAULT(LOSS, ENDS, "reordering", ANY, 1,
          DATA(OBJECT("link", LINKS, TEXT("duplicate", "30%"),
                      OBJECT("delay", STRENGTH("exponential"))))),
    FAULT(CLOG, ENDS, "clog", ANY, 3, DATA(OBJECT("clog", LINKS))),
    FAULT(PAUSE, ENDS, "pause", ANY, 2, DATA(TARGET("pause"))),
    FAULT(CRASH, ENDS, "crash", ANY, 5, DATA(TARGET("crash"))),
    FAULT(CRASH, MAY_LAST, "crash of a follower", ANY, 0,
          DATA(TEXT("crash", "a follower"))),
    FAULT(OUTAGE, ENDS, "crash of all", ANY, 2, DATA(TEXT("crash", "all"))),
    FAULT(OUTAGE, ENDS, "clean stop", ANY, 0, DATA(TARGET("stop"))),
    FAULT(DISK, MAY_LAST, "slow disk", ANY, 1,
          DATA(OBJECT("disk", TARGET("nodes"), STRENGTH("fsync")))),
    FAULT(DISK, ENDS, "hanging disk", ANY, 0,
          DATA(OBJECT("disk", TARGET("nodes"), FLAG("hangs", true)))),
    FAULT(DISK, ENDS, "failing disk", ANY, 1,
          DATA(OBJECT("disk", TARGET("nodes"), TEXT("fsync_errors", "50%")))),
    FAULT(DISK, ENDS, "full disk", ANY, 0,
          DATA(OBJECT("disk", TARGET("nodes"), FLAG("full", true)))),
    FAULT(DISK, INSTANT, "corruption", SIM_FEATURE_CORRUPTION, 0,
          DATA(TARGET("corrupt"))),
    FAULT(TIMER, INSTANT, "early timeout", STATE, 2,
          DATA(TARGET("expire_timer"))),
    FAULT(TIMER, INSTANT, "early timeout of a follower", STATE, 2,
          DATA(TEXT("expire_timer", "a follower"))),
    FAULT(TIMER, INSTANT, "early timeout of the previous leader",
          STATE | ELECTIONS, 3, DATA(TEXT("expire_timer", "previous leader"))),
    FAULT(TIMER, MAY_LAST, "fast clock", COMPOSE_DRIFT, 0,
          DATA(OBJECT("clock", TARGET("nodes"), TEXT("rate", "200%")))),
    FAULT(TIMER, MAY_LAST, "slow clock", COMPOSE_DRIFT, 0,
          DATA(OBJECT("clock", TARGET("nodes"), TEXT("rate", "-80%")))),
    FAULT(TIMER, INSTANT, "step back in the time of day", COMPOSE_TIME_OF_DAY,
          0, DATA(OBJECT("clock", TARGET("nodes"), TEXT("jump", "-2s")))),
    FAULT(SNAPSHOT, INSTANT, "snapshot", SNAPSHOTS, 1, DATA(TARGET("compact"))),
    FAULT(SNAPSHOT, INSTANT, "snapshot of all", SNAPSHOTS, 1,
          DATA(TEXT("compact", "all"))),
    FAULT(TRANSFER, INSTANT, "transfer", SIM_FEATURE_TRANSFER, 4,
          DATA(TEXT("transfer", "a follower"))),
    FAULT(REMOVAL, INSTANT, "removal", MEMBERS, 1,
          DATA(TARGET("remove"), FLAG("joint", false))),
    FAULT(REMOVAL, INSTANT, "demotion", MEMBERS | STATE, 0,
          DATA(TARGET("demote"), FLAG("joint", false))),
    FAULT(REMOVAL, INSTANT, "joint replacement", JOINT, 1,
          DATA(OBJECT("replace", TARGET("node"), TEXT("by", "a stranger")),
               FLAG("joint", true))),
    FAULT(ADDITION, INSTANT, "addition", MEMBERS | STATE, 2,
          DATA(TEXT("add", "a stranger"), FLAG("joint", false))),
    FAULT(ADDITION, INSTANT, "joint addition", JOINT, 0,
          DATA(TEXT("add", "strangers"), FLAG("joint", true))),
    FAULT(UPGRADE, ENDS, "upgrade", SIM_FEATURE_UPGRADE, 0,
          DATA(TARGET("upgrade"))),
};

const struct compose_table compose_faults = TABLE(faults);

/* A read can only be stale at a leader that was replaced and does not know it.
 * Three faults of any kinds rarely leave one, because its followers need peace
 * to elect another. */
#define LATE_REPLIES                                                           \
    FAULT(DELAY, GROWS, "growing delay to the leader", ANY, 0,                 \
          DATA(OBJECT("link", TEXT("from", "followers"), TEXT("to", "leader"), \
                      STRENGTH("delay"))))

/* Catching up, installing and truncating need a log that is behind the leader's
 * or has diverged from it, and the faults at those events need them often. */
#define LAGGING_LOG                                                            \
    FAULT(CRASH, MAY_LAST, "crash of a follower", ANY, 0,                      \
          DATA(TEXT("crash", "a follower")))
#define DIVERGED_LOG                                                           \
    FAULT(PARTITION, MAY_LAST, "partition of the leader with the clients",     \
          ANY, 0,                                                              \
          DATA(LIST("partition",                                               \
                    LIST(NULL, TEXT(NULL, "minority with leader"),             \
                         TEXT(NULL, "clients")),                               \
                    TEXT(NULL, "rest"))))
#define LEADER_ALONE                                                           \
    FAULT(ISOLATION, MAY_LAST, "isolation of the leader", ANY, 0,              \
          DATA(TEXT("isolate", "leader")))
#define SNAPSHOT_OF_ALL                                                        \
    FAULT(SNAPSHOT, INSTANT, "snapshot of all", ANY, 0,                        \
          DATA(TEXT("compact", "all")))

#define TRANSFER_TO_ANY                                                        \
    FAULT(TRANSFER, INSTANT, "transfer", ANY, 0,                               \
          DATA(TEXT("transfer", "a follower")))

#define LAGS COMPOSE_LAGS
#define DIVERGES COMPOSE_DIVERGES
#define COMPACTS COMPOSE_COMPACTS

static const struct compose_prelude preludes[] = {
    {.row = {.weight = 2}},
    {{.needs = READS | COMPOSE_READS, .weight = 2},
     .faults = {{0, 1700, LATE_REPLIES},
                {1000, 1450,
                 FAULT(CUT, MAY_LAST, "cut from the leader", ANY, 0,
                       DATA(OBJECT("cut", TEXT("from", "leader"),
                                   TEXT("to", "rest"))))}}},
    {{.needs = READS | COMPOSE_READS, .weight = 1},
     .faults = {{0, 1700, LATE_REPLIES},
                {1000, 1450,
                 FAULT(PAUSE, ENDS, "pause of the leader", ANY, 0,
                       DATA(TEXT("pause", "leader")))}}},
    {{.needs = READS | COMPOSE_READS | SIM_FEATURE_TRANSFER, .weight = 1},
     .faults = {{0, 1700, LATE_REPLIES}, {1000, 1450, TRANSFER_TO_ANY}}},
    /* A transfer replaces a leader whose lease has not run out. */
    {{.needs = READS | STATE | SIM_FEATURE_TRANSFER, .weight = 3},
     HANDOVERS,
     .faults = {{100, 700, TRANSFER_TO_ANY}, {500, 700, TRANSFER_TO_ANY}}},
    {{.needs = WRITES, .weight = 2}, .logs = LAGS, {{0, 800, LAGGING_LOG}}},
    {{.needs = WRITES | SNAPSHOTS, .weight = 1},
     .logs = LAGS | COMPACTS,
     {{0, 500, LAGGING_LOG}, {450, 500, SNAPSHOT_OF_ALL}}},
    {{.needs = WRITES, .weight = 1},
     .logs = DIVERGES,
     {{0, 700, DIVERGED_LOG}}},
    /* The clients move on to the new leader. Without a no-op, its snapshot
     * would otherwise have no entry that the old one lacks. */
    {{.needs = WRITES | SNAPSHOTS, .weight = 2},
     .logs = DIVERGES | COMPACTS,
     {{0, 800, LEADER_ALONE},
      {0, 550, DIVERGED_LOG},
      {770, 800, SNAPSHOT_OF_ALL}}},
};

const struct compose_table compose_preludes = TABLE(preludes);

static const struct compose_row targets[] = {
    {"of the leader", ANY, 3, DATA(TEXT(NULL, "leader"))},
    {"of a follower", ANY, 2, DATA(TEXT(NULL, "a follower"))},
};

const struct compose_table compose_targets = TABLE(targets);

static const struct compose_row event_targets[] = {
    {"of that node", ANY, 8, DATA(TEXT(NULL, "it"))},
    {"of the leader", ANY, 1, DATA(TEXT(NULL, "leader"))},
    {"of the leader", READS, 6, DATA(TEXT(NULL, "leader"))},
    {"of the leader", HANDOVERS, 60, DATA(TEXT(NULL, "leader"))},
    {"of the previous leader", ELECTIONS, 1,
     DATA(TEXT(NULL, "previous leader"))},
};

const struct compose_table compose_event_targets = TABLE(event_targets);

static const struct compose_row focus_targets[] = {
    {"of that node", ANY, 2, DATA(TEXT(NULL, "it"))},
    {"of the leader", ANY, 2, DATA(TEXT(NULL, "leader"))},
    {"of a follower", ANY, 1, DATA(TEXT(NULL, "a follower"))},
    {"", ANY, 1, NULL},
};

const struct compose_table compose_focus_targets = TABLE(focus_targets);

static const struct compose_row links[] = {
    {"to the leader", ANY, 2,
     DATA(TEXT("from", "followers"), TEXT("to", "leader"))},
    {"from the leader", ANY, 2,
     DATA(TEXT("from", "leader"), TEXT("to", "followers"))},
    {"around the leader", ANY, 1,
     DATA(TEXT("from", "leader"), TEXT("to", "followers"),
          FLAG("both_ways", true))},
    {"to a follower", ANY, 1,
     DATA(TEXT("from", "leader"), TEXT("to", "a follower"))},
    {"from a follower", ANY, 1,
     DATA(TEXT("from", "a follower"), TEXT("to", "rest"))},
    {"between the leader and a follower", ANY, 1,
     DATA(TEXT("from", "leader"), TEXT("to", "a follower"),
          FLAG("both_ways", true))},
};

const struct compose_table compose_links = TABLE(links);

static const struct compose_row event_links[] = {
    {"from", ANY, 1, DATA(TARGET("from"), TEXT("to", "rest"))},
    {"to", ANY, 1, DATA(TEXT("from", "rest"), TARGET("to"))},
    {"around", ANY, 1,
     DATA(TARGET("from"), TEXT("to", "rest"), FLAG("both_ways", true))},
};

const struct compose_table compose_event_links = TABLE(event_links);

const uint32_t compose_delays_ms[COMPOSE_N_DELAYS] = {40, 120, 200, 400, 700};

/* --- events --------------------------------------------------------------- */

#define LEADER_RESTARTS DATA(TEXT("crash", "leader"), TEXT("for", "1ms..200ms"))
#define COMMAND DATA(OBJECT("propose", TEXT("to", "leader"), TEXT("key", "k0")))
#define CONFIGURED DATA(OBJECT("when", TEXT("configured", "any")))
#define VOTED DATA(OBJECT("when", TEXT("writing", "any"), TEXT("what", "vote")))

enum {
    AT_ANY_TIME,
    AT_ELECTIONS,
    AT_VOTES,
    AT_WRITES,
    AT_COMMITS,
    AT_RESTARTS,
    AT_SNAPSHOTS,
    AT_INSTALLS,
    AT_BACKLOGS,
    AT_TRUNCATIONS,
    AT_TRANSFERS,
    AT_ADDITIONS,
    AT_REMOVALS,
};

/* An event that is rare has high odds. */
static const struct compose_event events[] = {
    [AT_ANY_TIME] = {.row = {"at any time", ANY, 1, NULL}},
    [AT_ELECTIONS] = {{"at elections", ANY, 1,
                       DATA(OBJECT("when", TEXT("leader_elected", "any")))},
                      DATA(TEXT("after", "0ms..200ms")),
                      95,
                      .cause = LEADER_RESTARTS},
    [AT_VOTES] = {{"at votes", ANY, 1, VOTED},
                  DATA(TEXT("after", "0ms..2ms")),
                  20,
                  .cause = LEADER_RESTARTS},
    [AT_WRITES] = {{"at writes", ANY, 1,
                    DATA(OBJECT("when", TEXT("writing", "any")))},
                   DATA(TEXT("after", "0ms..3ms")),
                   2,
                   .cause = COMMAND},
    [AT_COMMITS] = {{"at commits", ANY, 1,
                     DATA(OBJECT("when", NUMBER("committed", 1)))},
                    DATA(TEXT("after", "0s")),
                    3,
                    .cause = COMMAND},
    [AT_RESTARTS] = {{"at restarts", ANY, 1,
                      DATA(OBJECT("when", TEXT("restarted", "any")))},
                     DATA(TEXT("after", "0ms..80ms")),
                     30,
                     .cause = LEADER_RESTARTS},
    [AT_SNAPSHOTS] = {{"at snapshots", STATE | SNAPSHOTS, 1,
                       DATA(OBJECT("when", TEXT("writing", "any"),
                                   TEXT("what", "snapshot")))},
                      DATA(TEXT("after", "0ms..4ms")),
                      20,
                      .cause = DATA(TEXT("compact", "all"))},
    [AT_INSTALLS] = {{"at installs", STATE | SNAPSHOTS, 1,
                      DATA(OBJECT("when", TEXT("restored", "any")))},
                     DATA(OBJECT("after", TEXT("exponential", "2ms"))),
                     80,
                     .logs = COMPACTS},
    [AT_BACKLOGS] = {{"at backlogs", STATE, 1,
                      DATA(OBJECT("when", NUMBER("committed", 1),
                                  NUMBER("backlog", 4)))},
                     DATA(TEXT("after", "0ms..15ms")),
                     60,
                     .logs = LAGS},
    [AT_TRUNCATIONS] = {{"at truncations", STATE, 1,
                         DATA(OBJECT("when", TEXT("writing", "any"),
                                     TEXT("what", "truncation")))},
                        DATA(OBJECT("after", TEXT("exponential", "10ms"))),
                        70,
                        .logs = DIVERGES},
    [AT_TRANSFERS] = {{"at transfers", STATE | SIM_FEATURE_TRANSFER, 1, VOTED},
                      DATA(TEXT("after", "0s")),
                      50,
                      .cause = DATA(TEXT("transfer", "a follower"))},
    [AT_ADDITIONS] =
        {{"at additions", MEMBERS | STATE, 1, CONFIGURED},
         DATA(TEXT("after", "0ms..5ms")),
         30,
         .cause = DATA(TEXT("add", "a stranger"), FLAG("joint", false)),
         /* A new server is often added before it can be reached. */
         .before = DATA(TEXT("isolate", "strangers"), TEXT("for", "50ms"))},
    [AT_REMOVALS] = {{"at removals", MEMBERS | STATE, 1, CONFIGURED},
                     DATA(TEXT("after", "0ms..5ms")),
                     30,
                     .cause =
                         DATA(TEXT("remove", "a node"), FLAG("joint", false))},
};

const struct compose_table compose_events = TABLE(events);

const struct compose_event *const compose_elections = &events[AT_ELECTIONS];

static const struct compose_background backgrounds[] = {
    {{NULL, ELECTIONS, 75, NULL}, &events[AT_ELECTIONS], COMPOSE_ISOLATION},
    {{NULL, ELECTIONS | STATE, 40, NULL}, &events[AT_ELECTIONS], COMPOSE_TIMER},
    {{NULL, ELECTIONS | STATE, 70, NULL}, &events[AT_VOTES], COMPOSE_ISOLATION},
    {{NULL, READS | STATE, 50, NULL}, &events[AT_VOTES], COMPOSE_ISOLATION},
    {{NULL, ELECTIONS, 30, NULL}, &events[AT_VOTES], COMPOSE_CRASH},
    {{NULL, HANDOVERS, 100, NULL}, &events[AT_TRANSFERS], COMPOSE_ISOLATION},
    {{NULL, WRITES, 25, NULL}, &events[AT_WRITES], COMPOSE_CRASH},
    {{NULL, WRITES | STATE | SNAPSHOTS, 30, NULL},
     &events[AT_SNAPSHOTS],
     COMPOSE_CRASH},
    {{NULL, WRITES | STATE | SNAPSHOTS, 60, NULL},
     &events[AT_INSTALLS],
     COMPOSE_CRASH},
    {{NULL, STATE | SNAPSHOTS, 40, NULL}, &events[AT_INSTALLS], COMPOSE_TIMER},
    {{NULL, WRITES | STATE, 100, NULL}, &events[AT_BACKLOGS], COMPOSE_CRASH},
    {{NULL, STATE, 50, NULL}, &events[AT_TRUNCATIONS], COMPOSE_CRASH},
};

const struct compose_table compose_backgrounds = TABLE(backgrounds);

/* --- clients and settings ------------------------------------------------- */

/* Clients that give up leave a long tail in the log of a deposed leader. Large
 * values fill pages and batches, unless a snapshot replaces them first. */
static const struct compose_workload workloads[] = {
    {{"Light load", ANY, 1,
      DATA(NUMBER("clients", 2), TEXT("rate", "25/s"), NUMBER("keys", 2))},
     ELECTIONS,
     DATA(NUMBER(NULL, 0), NUMBER(NULL, 3), NUMBER(NULL, 7)),
     false},
    {{"Few commands", STATE, 3,
      DATA(NUMBER("clients", 2), TEXT("rate", "12/s"), NUMBER("keys", 2),
           TEXT("once", "50%"))},
     ELECTIONS,
     DATA(NUMBER(NULL, 0), NUMBER(NULL, 0), NUMBER(NULL, 3)),
     false},
    {{"Many reads of one key", COMPOSE_READS, 3,
      DATA(NUMBER("clients", 8), TEXT("rate", "100/s"), NUMBER("keys", 1),
           TEXT("appends", "0%"), TEXT("deletes", "0%"),
           OBJECT("operations", NUMBER("set", 3), NUMBER("read", 7)))},
     READS,
     DATA(NUMBER(NULL, 0), NUMBER(NULL, 0), NUMBER(NULL, 20)),
     false},
    {{"Keys that are written once", ANY, 2,
      DATA(NUMBER("clients", 4), TEXT("rate", "35/s"), NUMBER("keys", 1),
           TEXT("once", "100%"), TEXT("appends", "0%"),
           TEXT("give_up", "100ms"), OBJECT("operations", NUMBER("set", 1)))},
     WRITES,
     DATA(NUMBER(NULL, 0), NUMBER(NULL, 3), NUMBER(NULL, 7), NUMBER(NULL, 20)),
     false},
    {{"Appends", ANY, 1,
      DATA(NUMBER("clients", 4), TEXT("rate", "35/s"), NUMBER("keys", 1),
           TEXT("once", "100%"), TEXT("appends", "50%"),
           OBJECT("operations", NUMBER("set", 4), NUMBER("read", 1)))},
     WRITES,
     DATA(NUMBER(NULL, 0), NUMBER(NULL, 3), NUMBER(NULL, 7), NUMBER(NULL, 20)),
     false},
    {{"Values of 4 KB", COMPOSE_LARGE, 2,
      DATA(NUMBER("clients", 4), TEXT("rate", "22/s"), NUMBER("keys", 1),
           TEXT("once", "100%"), TEXT("deletes", "0%"),
           TEXT("give_up", "100ms"), OBJECT("operations", NUMBER("set", 1)),
           NUMBER("value_bytes", COMPOSE_LARGE_BYTES))},
     WRITES,
     DATA(NUMBER(NULL, 0), NUMBER(NULL, 0), NUMBER(NULL, 0), NUMBER(NULL, 20)),
     false},
    {{"Values of 40 KiB", COMPOSE_HUGE, 0,
      DATA(NUMBER("clients", 2), TEXT("rate", "8/s"), NUMBER("keys", 8),
           TEXT("once", "100%"), TEXT("deletes", "0%"),
           TEXT("give_up", "100ms"), OBJECT("operations", NUMBER("set", 1)),
           NUMBER("value_bytes", COMPOSE_HUGE_BYTES))},
     WRITES,
     DATA(NUMBER(NULL, 0), NUMBER(NULL, 0), NUMBER(NULL, 7)),
     false},
    {{"No commands after the prelude", STATE, 2,
      DATA(NUMBER("clients", 2), TEXT("rate", "25/s"), NUMBER("keys", 2),
           TEXT("give_up", "100ms"), OBJECT("operations", NUMBER("set", 1)))},
     WRITES,
     DATA(NUMBER(NULL, 0)),
     .is_idle = true},
};

const struct compose_table compose_workloads = TABLE(workloads);

static const struct compose_size sizes[] = {
    {{.weight = 9}, 3},
    {{.needs = COMPOSE_FIVE_NODES, .weight = 1}, 4},
    {{.needs = COMPOSE_FIVE_NODES, .weight = 1}, 5},
    {{.needs = COMPOSE_FIVE_NODES | ELECTIONS, .weight = 2}, 5},
};

const struct compose_table compose_sizes = TABLE(sizes);

const struct datum *const compose_raft_settings = DATA(
    ONE_OF("pre_vote", FLAG(NULL, true), FLAG(NULL, true), FLAG(NULL, false)),
    ONE_OF("check_quorum", FLAG(NULL, true), FLAG(NULL, false)),
    ONE_OF("max_entries_per_message", NUMBER(NULL, 1), NUMBER(NULL, 2),
           NUMBER(NULL, 64), NUMBER(NULL, 64)));

const struct datum *const compose_settings = DATA(
    OBJECT("network", ONE_OF("duplicate", TEXT(NULL, "0%"), TEXT(NULL, "0%"),
                             TEXT(NULL, "10%"))),
    OBJECT("host", ONE_OF("preempts", FLAG(NULL, true), FLAG(NULL, false))),
    OBJECT("disk",
           ONE_OF("unfinished_writes", TEXT(NULL, "random"), TEXT(NULL, "lost"),
                  TEXT(NULL, "torn"), TEXT(NULL, "any order"))));

/* A Raft without a no-op needs the write to commit older entries. */
const struct datum *const compose_probes = DATA(
    OBJECT(NULL, OBJECT("when", TEXT("leader_elected", "any")),
           TEXT("odds", "70%"), TEXT("after", "0ms..5ms"),
           OBJECT("propose", TEXT("to", "it"), TEXT("key", "k0"))),
    OBJECT(NULL, OBJECT("when", TEXT("leader_elected", "any")),
           TEXT("after", "10ms..40ms"),
           OBJECT("read", TEXT("to", "previous leader"), TEXT("key", "k0"))));

const struct compose_fault compose_step_back =
    FAULT(TIMER, INSTANT, "step back in the time of day of the previous leader",
          COMPOSE_TIME_OF_DAY | READS, 0,
          DATA(OBJECT("clock", TEXT("nodes", "previous leader"),
                      TEXT("jump", "-2s"))));

/* --- endings -------------------------------------------------------------- */

static const struct compose_ending endings[] = {
    {.row = {"all heals", ANY, 3, NULL}},
    {{"the power fails", ANY, 2,
      DATA(TEXT("crash", "all"), TEXT("for", "1ms..100ms"))},
     .loses_unsynced = true},
    {{"the power fails after the recovery", WRITES, 3,
      DATA(OBJECT("when", TEXT("progress", "any")), TEXT("crash", "all"),
           TEXT("for", "1ms"))},
     .loses_unsynced = true,
     .has_trigger = true},
};

const struct compose_table compose_endings = TABLE(endings);

/* The first leader lacks the entry "new" when it returns, so the third node
 * leads last. No node restarts, because that would mend its memory. */
const struct datum *const compose_rotation[] = {
    DATA(OBJECT("when", TEXT("progress", "any")),
         OBJECT("read", TEXT("to", "it"), FLAG("all_keys", true))),
    DATA(TEXT("after", "80ms"),
         LIST("partition", LIST(NULL, TEXT(NULL, "leader")),
              LIST(NULL, TEXT(NULL, "rest"), TEXT(NULL, "clients")))),
    DATA(TEXT("after", "0s"), TEXT("expire_timer", "a follower")),
    DATA(OBJECT("when", TEXT("leader_elected", "any")), TEXT("after", "20ms"),
         OBJECT("propose", TEXT("to", "it"), TEXT("key", "new"))),
    DATA(TEXT("after", "0s"),
         OBJECT("read", TEXT("to", "leader"), FLAG("all_keys", true))),
    DATA(TEXT("after", "80ms"), TEXT("heal", "network")),
    DATA(TEXT("after", "0s"), TEXT("crash", "leader")),
    NULL,
};
