#include "tools/command/compose/tables.h"

#include "sim/faults/asks.h"
#include "tools/command/compose/compose.h"

#define TABLE(rows)                                                            \
    {                                                                          \
        rows, sizeof(rows) / sizeof *(rows), sizeof *(rows)                    \
    }

#define QUOTED(text) #text
#define DIGITS_OF(number) QUOTED(number)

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

#define FAULT(kind, span, name, needs, weight, json)                           \
    {                                                                          \
        {name, needs, weight, json}, COMPOSE_##kind, COMPOSE_##span            \
    }

static const struct compose_fault faults[] = {
    FAULT(ISOLATION, MAY_LAST, "isolation", ANY, 5, "'isolate': $N"),
    FAULT(PARTITION, MAY_LAST, "partition of the leader with the clients", ANY,
          1, "'partition': [['minority with leader', 'clients'], 'rest']"),
    FAULT(PARTITION, MAY_LAST, "bridge by way", ANY, 0, "'bridge': $N"),
    FAULT(CUT, MAY_LAST, "cut", ANY, 3, "'cut': {$L}"),
    FAULT(DELAY, MAY_LAST, "delay", ANY, 2, "'link': {$L, 'delay': $T}"),
    FAULT(DELAY, GROWS, "growing delay", ANY, 0, "'link': {$L, 'delay': $T}"),
    FAULT(LOSS, MAY_LAST, "loss", ANY, 1,
          "'link': {$L, 'drop': '40%', 'duplicate': '20%', 'delay': "
          "'1ms..30ms'}"),
    FAULT(LOSS, ENDS, "reordering", ANY, 1,
          "'link': {$L, 'duplicate': '30%', 'delay': {'exponential': $T}}"),
    FAULT(CLOG, ENDS, "clog", ANY, 3, "'clog': {$L}"),
    FAULT(PAUSE, ENDS, "pause", ANY, 2, "'pause': $N"),
    FAULT(CRASH, ENDS, "crash", ANY, 5, "'crash': $N"),
    FAULT(CRASH, MAY_LAST, "crash of a follower", ANY, 0,
          "'crash': 'a follower'"),
    FAULT(OUTAGE, ENDS, "crash of all", ANY, 2, "'crash': 'all'"),
    FAULT(OUTAGE, ENDS, "clean stop", ANY, 0, "'stop': $N"),
    FAULT(DISK, MAY_LAST, "slow disk", ANY, 1,
          "'disk': {'nodes': $N, 'fsync': $T}"),
    FAULT(DISK, ENDS, "hanging disk", ANY, 0,
          "'disk': {'nodes': $N, 'hangs': true}"),
    FAULT(DISK, ENDS, "failing disk", ANY, 1,
          "'disk': {'nodes': $N, 'fsync_errors': '50%'}"),
    FAULT(DISK, ENDS, "full disk", ANY, 0,
          "'disk': {'nodes': $N, 'full': true}"),
    FAULT(DISK, INSTANT, "corruption", SIM_FEATURE_CORRUPTION, 0,
          "'corrupt': $N"),
    FAULT(TIMER, INSTANT, "early timeout", STATE, 2, "'expire_timer': $N"),
    FAULT(TIMER, INSTANT, "early timeout of a follower", STATE, 2,
          "'expire_timer': 'a follower'"),
    FAULT(TIMER, INSTANT, "early timeout of the previous leader",
          STATE | ELECTIONS, 3, "'expire_timer': 'previous leader'"),
    FAULT(TIMER, MAY_LAST, "fast clock", COMPOSE_DRIFT, 0,
          "'clock': {'nodes': $N, 'rate': '200%'}"),
    FAULT(TIMER, MAY_LAST, "slow clock", COMPOSE_DRIFT, 0,
          "'clock': {'nodes': $N, 'rate': '-80%'}"),
    FAULT(TIMER, INSTANT, "step back in the time of day", COMPOSE_TIME_OF_DAY,
          0, "'clock': {'nodes': $N, 'jump': '-2s'}"),
    FAULT(SNAPSHOT, INSTANT, "snapshot", SNAPSHOTS, 1, "'compact': $N"),
    FAULT(SNAPSHOT, INSTANT, "snapshot of all", SNAPSHOTS, 1,
          "'compact': 'all'"),
    FAULT(TRANSFER, INSTANT, "transfer", SIM_FEATURE_TRANSFER, 4,
          "'transfer': 'a follower'"),
    FAULT(REMOVAL, INSTANT, "removal", MEMBERS, 1,
          "'remove': $N, 'joint': false"),
    FAULT(REMOVAL, INSTANT, "demotion", MEMBERS | STATE, 0,
          "'demote': $N, 'joint': false"),
    FAULT(REMOVAL, INSTANT, "joint replacement", JOINT, 1,
          "'replace': {'node': $N, 'by': 'a stranger'}, 'joint': true"),
    FAULT(ADDITION, INSTANT, "addition", MEMBERS | STATE, 2,
          "'add': 'a stranger', 'joint': false"),
    FAULT(ADDITION, INSTANT, "joint addition", JOINT, 0,
          "'add': 'strangers', 'joint': true"),
    FAULT(UPGRADE, ENDS, "upgrade", SIM_FEATURE_UPGRADE, 0, "'upgrade': $N"),
};

const struct compose_table compose_faults = TABLE(faults);

/* A read can only be stale at a leader that was replaced and does not know it.
 * Three faults of any kinds rarely leave one, because its followers need peace
 * to elect another. */
#define LATE_REPLIES                                                           \
    FAULT(DELAY, GROWS, "growing delay to the leader", ANY, 0,                 \
          "'link': {'from': 'followers', 'to': 'leader', 'delay': $T}")

/* Catching up, installing and truncating need a log that is behind the leader's
 * or has diverged from it, and the faults at those events need them often. */
#define LAGGING_LOG                                                            \
    FAULT(CRASH, MAY_LAST, "crash of a follower", ANY, 0,                      \
          "'crash': 'a follower'")
#define DIVERGED_LOG                                                           \
    FAULT(PARTITION, MAY_LAST, "partition of the leader with the clients",     \
          ANY, 0,                                                              \
          "'partition': [['minority with leader', 'clients'], 'rest']")
#define LEADER_ALONE                                                           \
    FAULT(ISOLATION, MAY_LAST, "isolation of the leader", ANY, 0,              \
          "'isolate': 'leader'")
#define SNAPSHOT_OF_ALL                                                        \
    FAULT(SNAPSHOT, INSTANT, "snapshot of all", ANY, 0, "'compact': 'all'")

#define TRANSFER_TO_ANY                                                        \
    FAULT(TRANSFER, INSTANT, "transfer", ANY, 0, "'transfer': 'a follower'")

#define LAGS COMPOSE_LAGS
#define DIVERGES COMPOSE_DIVERGES
#define COMPACTS COMPOSE_COMPACTS

static const struct compose_prelude preludes[] = {
    {.row = {.weight = 2}},
    {{.needs = READS | COMPOSE_READS, .weight = 2},
     .faults = {{0, 1700, LATE_REPLIES},
                {1000, 1450,
                 FAULT(CUT, MAY_LAST, "cut from the leader", ANY, 0,
                       "'cut': {'from': 'leader', 'to': 'rest'}")}}},
    {{.needs = READS | COMPOSE_READS, .weight = 1},
     .faults = {{0, 1700, LATE_REPLIES},
                {1000, 1450,
                 FAULT(PAUSE, ENDS, "pause of the leader", ANY, 0,
                       "'pause': 'leader'")}}},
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
    {"of the leader", ANY, 3, "'leader'"},
    {"of a follower", ANY, 2, "'a follower'"},
};

const struct compose_table compose_targets = TABLE(targets);

static const struct compose_row event_targets[] = {
    {"of that node", ANY, 8, "'it'"},
    {"of the leader", ANY, 1, "'leader'"},
    {"of the leader", READS, 6, "'leader'"},
    {"of the leader", HANDOVERS, 60, "'leader'"},
    {"of the previous leader", ELECTIONS, 1, "'previous leader'"},
};

const struct compose_table compose_event_targets = TABLE(event_targets);

static const struct compose_row focus_targets[] = {
    {"of that node", ANY, 2, "'it'"},
    {"of the leader", ANY, 2, "'leader'"},
    {"of a follower", ANY, 1, "'a follower'"},
    {"", ANY, 1, NULL},
};

const struct compose_table compose_focus_targets = TABLE(focus_targets);

static const struct compose_row links[] = {
    {"to the leader", ANY, 2, "'from': 'followers', 'to': 'leader'"},
    {"from the leader", ANY, 2, "'from': 'leader', 'to': 'followers'"},
    {"around the leader", ANY, 1,
     "'from': 'leader', 'to': 'followers', 'both_ways': true"},
    {"to a follower", ANY, 1, "'from': 'leader', 'to': 'a follower'"},
    {"from a follower", ANY, 1, "'from': 'a follower', 'to': 'rest'"},
    {"between the leader and a follower", ANY, 1,
     "'from': 'leader', 'to': 'a follower', 'both_ways': true"},
};

const struct compose_table compose_links = TABLE(links);

static const struct compose_row event_links[] = {
    {"from", ANY, 1, "'from': $N, 'to': 'rest'"},
    {"to", ANY, 1, "'from': 'rest', 'to': $N"},
    {"around", ANY, 1, "'from': $N, 'to': 'rest', 'both_ways': true"},
};

const struct compose_table compose_event_links = TABLE(event_links);

const uint32_t compose_delays_ms[COMPOSE_N_DELAYS] = {40, 120, 200, 400, 700};

/* --- events --------------------------------------------------------------- */

#define LEADER_RESTARTS "'crash': 'leader', 'for': '1ms..200ms'"
#define COMMAND "'propose': {'to': 'leader', 'key': 'k0'}"
#define CONFIGURED "{'configured': 'any'}"
#define VOTED "{'writing': 'any', 'what': 'vote'}"

/* An event that is rare has high odds. */
static const struct compose_event events[] = {
    {.row = {"at any time", ANY, 1, NULL}},
    {{"at elections", ANY, 1, "{'leader_elected': 'any'}"},
     "'0ms..200ms'",
     95,
     .cause = LEADER_RESTARTS},
    {{"at votes", ANY, 1, VOTED}, "'0ms..2ms'", 20, .cause = LEADER_RESTARTS},
    {{"at writes", ANY, 1, "{'writing': 'any'}"},
     "'0ms..3ms'",
     2,
     .cause = COMMAND},
    {{"at commits", ANY, 1, "{'committed': 1}"}, "'0s'", 3, .cause = COMMAND},
    {{"at restarts", ANY, 1, "{'restarted': 'any'}"},
     "'0ms..80ms'",
     30,
     .cause = LEADER_RESTARTS},
    {{"at snapshots", STATE | SNAPSHOTS, 1,
      "{'writing': 'any', 'what': 'snapshot'}"},
     "'0ms..4ms'",
     20,
     .cause = "'compact': 'all'"},
    {{"at installs", STATE | SNAPSHOTS, 1, "{'restored': 'any'}"},
     "{'exponential': '2ms'}",
     80,
     .logs = COMPACTS},
    {{"at backlogs", STATE, 1, "{'committed': 1, 'backlog': 4}"},
     "'0ms..15ms'",
     60,
     .logs = LAGS},
    {{"at truncations", STATE, 1, "{'writing': 'any', 'what': 'truncation'}"},
     "{'exponential': '10ms'}",
     70,
     .logs = DIVERGES},
    {{"at transfers", STATE | SIM_FEATURE_TRANSFER, 1, VOTED},
     "'0s'",
     50,
     .cause = "'transfer': 'a follower'"},
    {{"at additions", MEMBERS | STATE, 1, CONFIGURED},
     "'0ms..5ms'",
     30,
     .cause = "'add': 'a stranger', 'joint': false",
     /* A new server is often added before it can be reached. */
     .before = "'isolate': 'strangers', 'for': '50ms'"},
    {{"at removals", MEMBERS | STATE, 1, CONFIGURED},
     "'0ms..5ms'",
     30,
     .cause = "'remove': 'a node', 'joint': false"},
};

const struct compose_table compose_events = TABLE(events);

static const struct compose_background backgrounds[] = {
    {{"at elections", ELECTIONS, 75, NULL}, COMPOSE_ISOLATION},
    {{"at elections", ELECTIONS | STATE, 40, NULL}, COMPOSE_TIMER},
    {{"at votes", ELECTIONS | STATE, 70, NULL}, COMPOSE_ISOLATION},
    {{"at votes", READS | STATE, 50, NULL}, COMPOSE_ISOLATION},
    {{"at votes", ELECTIONS, 30, NULL}, COMPOSE_CRASH},
    {{"at transfers", HANDOVERS, 100, NULL}, COMPOSE_ISOLATION},
    {{"at writes", WRITES, 25, NULL}, COMPOSE_CRASH},
    {{"at snapshots", WRITES | STATE | SNAPSHOTS, 30, NULL}, COMPOSE_CRASH},
    {{"at installs", WRITES | STATE | SNAPSHOTS, 60, NULL}, COMPOSE_CRASH},
    {{"at installs", STATE | SNAPSHOTS, 40, NULL}, COMPOSE_TIMER},
    {{"at backlogs", WRITES | STATE, 100, NULL}, COMPOSE_CRASH},
    {{"at truncations", STATE, 50, NULL}, COMPOSE_CRASH},
};

const struct compose_table compose_backgrounds = TABLE(backgrounds);

/* --- clients and settings ------------------------------------------------- */

/* Clients that give up leave a long tail in the log of a deposed leader. Large
 * values fill pages and batches, unless a snapshot replaces them first. */
static const struct compose_workload workloads[] = {
    {{"Light load", ANY, 1, "'clients': 2, 'rate': '25/s', 'keys': 2"},
     ELECTIONS,
     "0, 3, 7",
     false},
    {{"Few commands", STATE, 3,
      "'clients': 2, 'rate': '12/s', 'keys': 2, 'once': '50%'"},
     ELECTIONS,
     "0, 0, 3",
     false},
    {{"Many reads of one key", COMPOSE_READS, 3,
      "'clients': 8, 'rate': '100/s', 'keys': 1, 'appends': '0%', 'deletes': "
      "'0%', 'operations': {'set': 3, 'read': 7}"},
     READS,
     "0, 0, 20",
     false},
    {{"Keys that are written once", ANY, 2,
      "'clients': 4, 'rate': '35/s', 'keys': 1, 'once': '100%', 'appends': "
      "'0%', 'give_up': '100ms', 'operations': {'set': 1}"},
     WRITES,
     "0, 3, 7, 20",
     false},
    {{"Appends", ANY, 1,
      "'clients': 4, 'rate': '35/s', 'keys': 1, 'once': '100%', 'appends': "
      "'50%', 'operations': {'set': 4, 'read': 1}"},
     WRITES,
     "0, 3, 7, 20",
     false},
    {{"Values of 4 KB", COMPOSE_LARGE, 2,
      "'clients': 4, 'rate': '22/s', 'keys': 1, 'once': '100%', 'deletes': "
      "'0%', 'give_up': '100ms', 'operations': {'set': 1}, "
      "'value_bytes': " DIGITS_OF(COMPOSE_LARGE_BYTES)},
     WRITES,
     "0, 0, 0, 20",
     false},
    {{"Values of 40 KiB", COMPOSE_HUGE, 0,
      "'clients': 2, 'rate': '8/s', 'keys': 8, 'once': '100%', 'deletes': "
      "'0%', 'give_up': '100ms', 'operations': {'set': 1}, "
      "'value_bytes': " DIGITS_OF(COMPOSE_HUGE_BYTES)},
     WRITES,
     "0, 0, 7",
     false},
    {{"No commands after the prelude", STATE, 2,
      "'clients': 2, 'rate': '25/s', 'keys': 2, 'give_up': '100ms', "
      "'operations': {'set': 1}"},
     WRITES,
     "0",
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

const char compose_settings[] =
    "'pre_vote': {'one_of': [true, true, false]}, "
    "'check_quorum': {'one_of': [true, false]}, "
    "'max_entries_per_message': {'one_of': [1, 2, 64, 64]}}, "
    "'network': {'duplicate': {'one_of': ['0%', '0%', '10%']}}, "
    "'host': {'preempts': {'one_of': [true, false]}}, "
    "'disk': {'unfinished_writes': "
    "{'one_of': ['random', 'lost', 'torn', 'any order']}";

/* A Raft without a no-op needs the write to commit older entries. */
const char compose_probes[] =
    "{'when': {'leader_elected': 'any'}, 'odds': '70%', 'after': '0ms..5ms', "
    "'propose': {'to': 'it', 'key': 'k0'}}, "
    "{'when': {'leader_elected': 'any'}, 'after': '10ms..40ms', "
    "'read': {'to': 'previous leader', 'key': 'k0'}}";

const struct compose_fault compose_step_back =
    FAULT(TIMER, INSTANT, "step back in the time of day of the previous leader",
          COMPOSE_TIME_OF_DAY | READS, 0,
          "'clock': {'nodes': 'previous leader', 'jump': '-2s'}");

/* --- endings -------------------------------------------------------------- */

static const struct compose_ending endings[] = {
    {.row = {"all heals", ANY, 3, NULL}},
    {{"the power fails", ANY, 2, "'crash': 'all', 'for': '1ms..100ms'"},
     .loses_unsynced = true},
    {{"the power fails after the recovery", WRITES, 3,
      "'when': {'progress': 'any'}, 'crash': 'all', 'for': '1ms'"},
     .loses_unsynced = true,
     .has_trigger = true},
};

const struct compose_table compose_endings = TABLE(endings);

/* The first leader lacks the entry "new" when it returns, so the third node
 * leads last. No node restarts, because that would mend its memory. */
const char *const compose_rotation[] = {
    "'when': {'progress': 'any'}, 'read': {'to': 'it', 'all_keys': true}",
    "'after': '80ms', 'partition': [['leader'], ['rest', 'clients']]",
    "'after': '0s', 'expire_timer': 'a follower'",
    ("'when': {'leader_elected': 'any'}, 'after': '20ms', 'propose': {'to': "
     "'it', 'key': 'new'}"),
    "'after': '0s', 'read': {'to': 'leader', 'all_keys': true}",
    "'after': '80ms', 'heal': 'network'",
    "'after': '0s', 'crash': 'leader'",
    NULL,
};
