#include "tools/command/search/compose/episodes.h"

#include <assert.h>
#include <stddef.h>

#include "sim/base/text.h"
#include "sim/node.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/data.h"

/* This outlasts the longest election timeout, and so most limits on a call. */
#define FAULT_MS 400u

/* A copy that comes after a few heartbeats meets another state than the first.
 */
#define REPETITION_MS 120u

#define RESTART_MS 10u

/* A failed write takes its node down until the disk works again. */
#define FULL_DISK_MS 3u

#define FAULTS_END_MS (EPISODE_UNTIL_MS + FAULT_MS)

/* Most followers ignore a candidate for the shortest election timeout after
 * they have heard their leader, and campaign themselves soon after that. */
#define CAMPAIGN_MS 150u

#define DURATION_MS (FAULTS_END_MS + 2 * CAMPAIGN_MS)

/* --- the episodes --------------------------------------------------------- */

struct episode {
    const char *text; /* It follows "while". */
    uint64_t needs;
    uint32_t nodes;              /* 0 means 3. */
    const struct datum *members; /* NULL if all are voters. */
    /* Each has its time. Node 1 is the first leader. */
    const struct datum *steps;
    uint32_t first_learner; /* Nodes from here on are learners; 0 if none. */
    bool removes_node_1;
    enum episode_goal goal;
};

#define MEMBERS (SIM_FEATURE_MEMBERS | COMPOSE_FIVE_NODES | COMPOSE_STATE)

#define AT(ms, ...) OBJECT(NULL, MS("at", ms), __VA_ARGS__)
#define NOW(...) AT(EPISODE_FROM_MS, __VA_ARGS__)
#define UNTIL_NOW(ms, ...)                                                     \
    AT(ms, __VA_ARGS__, MS("for", EPISODE_FROM_MS - (ms)))

/* The value is long, so that a snapshot has several chunks. */
#define WRITE(node, key)                                                       \
    OBJECT("propose", NUMBER("to", node), TEXT("key", key),                    \
           TEXT("value", "a value of some length for the key " key))
#define LOST_WRITE(key)                                                        \
    OBJECT("propose", NUMBER("to", 1), TEXT("key", key),                       \
           TEXT("value", "lost"), FLAG("once", true))
#define READ(node) OBJECT("read", NUMBER("to", node), TEXT("key", "first"))
#define CHANGE(how, node) NUMBER(how, node), FLAG("joint", false)
#define VOTERS NUMBER(NULL, 1), NUMBER(NULL, 2), NUMBER(NULL, 3)
#define LEARNER(node) OBJECT(NULL, NUMBER("node", node), TEXT("as", "learner"))

#define LEADER_RESTARTS NOW(TEXT("crash", "leader"), MS("for", RESTART_MS))
#define NODE_3_IS_BEHIND                                                       \
    UNTIL_NOW(220, NUMBER("crash", 3)), AT(240, WRITE(1, "a")),                \
        AT(260, WRITE(1, "b")), AT(280, WRITE(1, "c"))

/* A seed names a row by its position, so the rows stay as they are. */
static const struct episode episodes[] = {
    {"the leader commits a write", .steps = DATA(NOW(WRITE(1, "a")))},
    {"the cluster elects a leader", .steps = DATA(LEADER_RESTARTS),
     .goal = EPISODE_NEW_LEADER},
    {"the leader and a follower serve a read", COMPOSE_READS,
     .steps = DATA(NOW(READ(1)), NOW(READ(2)))},
    {"node 3 catches up by entries", .steps = DATA(NODE_3_IS_BEHIND)},
    {"node 3 catches up by a snapshot", SIM_FEATURE_SNAPSHOTS,
     .steps = DATA(NODE_3_IS_BEHIND,
                   AT(450, LIST("compact", NUMBER(NULL, 1), NUMBER(NULL, 2)))),
     .goal = EPISODE_INSTALL},
    {"the diverged log of node 1 is repaired", COMPOSE_STATE,
     .steps = DATA(UNTIL_NOW(220, NUMBER("isolate", 1)),
                   AT(221, LOST_WRITE("a")), AT(222, LOST_WRITE("b")),
                   AT(223, LOST_WRITE("c")), AT(224, LOST_WRITE("d")),
                   AT(220 + CAMPAIGN_MS, NUMBER("expire_timer", 2)),
                   AT(480, WRITE(2, "e"))),
     .goal = EPISODE_TRUNCATION},
    {"the leadership is transferred", SIM_FEATURE_TRANSFER,
     .steps = DATA(NOW(WRITE(1, "a")), NOW(NUMBER("transfer", 2))),
     .goal = EPISODE_NEW_LEADER},
    {"four voters commit a write", COMPOSE_FIVE_NODES, 4,
     .steps = DATA(NOW(WRITE(1, "a")))},
    {"four voters elect a leader", COMPOSE_FIVE_NODES, 4,
     .steps = DATA(LEADER_RESTARTS), .goal = EPISODE_NEW_LEADER},
    {"three voters and two learners commit a write", MEMBERS, 5,
     DATA(LIST("members", VOTERS, LEARNER(4), LEARNER(5))),
     DATA(NOW(WRITE(1, "a"))), .first_learner = 4},
    {"node 4 is added", MEMBERS, 4, DATA(LIST("members", VOTERS)),
     .steps = DATA(NOW(CHANGE("add", 4))), .goal = EPISODE_CHANGE},
    {"node 4 is promoted", MEMBERS, 4,
     DATA(LIST("members", VOTERS, LEARNER(4))),
     .steps = DATA(NOW(CHANGE("add", 4))), .goal = EPISODE_CHANGE},
    {"node 4 is demoted", MEMBERS, 4, .steps = DATA(NOW(CHANGE("demote", 4))),
     .goal = EPISODE_CHANGE},
    {"node 4 is removed", MEMBERS, 4, .steps = DATA(NOW(CHANGE("remove", 4))),
     .goal = EPISODE_CHANGE},
    {"the leader is removed", MEMBERS, 4,
     .steps = DATA(NOW(CHANGE("remove", 1))), .removes_node_1 = true,
     .goal = EPISODE_CHANGE},
    {"node 4 replaces node 3 by joint consensus", MEMBERS | SIM_FEATURE_JOINT,
     4, DATA(LIST("members", VOTERS)),
     .steps = DATA(NOW(OBJECT("replace", NUMBER("node", 3), NUMBER("by", 4)),
                       FLAG("joint", true))),
     .goal = EPISODE_CHANGE},
};
static_assert(sizeof episodes / sizeof *episodes == EPISODES);

/* --- seeds ---------------------------------------------------------------- */

bool episodes_supports(uint64_t support, uint32_t episode)
{
    return (episodes[episode].needs & ~support) == 0;
}

enum episode_goal episodes_goal(uint32_t episode)
{
    return episodes[episode].goal;
}

uint32_t episodes_lap(uint64_t support)
{
    (void)support;
    return EPISODES * EPISODE_FAULTS;
}

uint64_t episodes_seed_of(struct single_fault single)
{
    assert(single.node >= 1 && single.node <= EPISODE_MAX_NODES);
    assert(single.number >= 1 && single.number <= EPISODE_MAX_NUMBER);
    uint64_t site = (single.number - 1) * EPISODE_MAX_NODES + single.node - 1;
    return (site * EPISODE_FAULTS + single.fault) * EPISODES + single.episode +
           1;
}

struct single_fault episodes_fault_of(uint64_t seed)
{
    uint64_t pair = (seed - 1) % episodes_lap(0);
    uint64_t site = (seed - 1) / episodes_lap(0);
    return (struct single_fault){
        .episode = (uint32_t)(pair % EPISODES),
        .fault = (enum episode_fault)(pair / EPISODES),
        .node = (uint32_t)(site % EPISODE_MAX_NODES) + 1,
        .number =
            (uint32_t)(site / EPISODE_MAX_NODES % EPISODE_MAX_NUMBER) + 1};
}

static uint32_t nodes_of(const struct episode *episode)
{
    return episode->nodes > 0 ? episode->nodes : 3;
}

/* A sweep has all seeds, so each must give a scenario that suits the node. */
static struct single_fault fitting_fault(uint64_t support, uint64_t seed)
{
    struct single_fault single = episodes_fault_of(seed);
    single.episode =
        episodes_supports(support, single.episode) ? single.episode : 0;
    single.node = (single.node - 1) % nodes_of(&episodes[single.episode]) + 1;
    if (single.fault == EPISODE_SNAPSHOT &&
        (support & SIM_FEATURE_SNAPSHOTS) == 0) {
        single.fault = EPISODE_NO_FAULT;
    }
    return single;
}

char *episodes_describe(uint64_t support, uint64_t seed)
{
    static const char *const texts[EPISODE_FAULTS] = {
        [EPISODE_LOSS] = "is lost",
        [EPISODE_REPETITION] = "comes twice",
        [EPISODE_DELAY] = "is late",
        [EPISODE_FAILED_WRITE] = "has a write that fails",
        [EPISODE_RESTART] = "restarts",
        [EPISODE_PAUSE] = "is paused",
        [EPISODE_RIVAL] = "gets a rival",
        [EPISODE_SNAPSHOT] = "takes a snapshot",
        [EPISODE_DOWN] = "goes down for good",
        [EPISODE_CUT_OFF] = "is cut off from the other voters for good"};
    const struct single_fault single = fitting_fault(support, seed);
    const char *episode = episodes[single.episode].text;
    if (single.fault == EPISODE_NO_FAULT) {
        return sim_format("Nothing goes wrong while %s.", episode);
    }
    if (episodes_strikes_message(single.fault)) {
        return sim_format("While %s, message %u to node %u %s.", episode,
                          single.number, single.node, texts[single.fault]);
    }
    return sim_format("While %s, node %u %s after its step %u.", episode,
                      single.node, texts[single.fault], single.number);
}

/* --- the scenario --------------------------------------------------------- */

/* Nothing is drawn from the seed. With `once`, all keys are read at the end. */
static const struct datum *const settings =
    DATA(OBJECT("raft", NUMBER("random_seed", 1),
                NUMBER("max_entries_per_message", 2),
                NUMBER("max_bytes_per_message", 96)),
         OBJECT("network", MS("delay", 1)), OBJECT("disk", MS("fsync", 1)),
         OBJECT("workload", NUMBER("clients", 0), FLAG("sessions", false),
                TEXT("once", "100%")));

static const struct datum *const ending = DATA(OBJECT(
    "expect", FLAG("despite_faults", true), TEXT("progress_within", "60s"),
    FLAG("keeps_promises", true), FLAG("settles", true)));

/* While a disk's speed is set by a fault, raftsim proposes no command of its
 * own, which could repair the damage. */
static const struct datum *const opening =
    DATA(AT(0, OBJECT("disk", NUMBER("nodes", 2), MS("fsync", 1)),
            MS("for", FAULTS_END_MS)),
         AT(0, NUMBER("expire_timer", 1)), AT(100, WRITE(1, "first")));

static void add_message_rule(cJSON *scenario, struct single_fault single)
{
    cJSON *rules = cJSON_AddArrayToObject(
        cJSON_GetObjectItem(scenario, "network"), "messages");
    cJSON *rule = data_append(rules, DATA(NUMBER("to", single.node),
                                          NUMBER("number", single.number),
                                          MS("since", EPISODE_FROM_MS)));
    data_add(rule, single.fault == EPISODE_LOSS ? DATA(FLAG("lost", true))
                   : single.fault == EPISODE_DELAY
                       ? DATA(MS("delay", FAULT_MS))
                       : DATA(MS("delay", 1), MS("again", REPETITION_MS)));
}

/* A leader that still hears its learners has to step down all the same. */
static void add_cut(cJSON *step, struct single_fault single)
{
    const struct episode *episode = &episodes[single.episode];
    cJSON *groups = cJSON_AddArrayToObject(step, "partition");
    cJSON *side = cJSON_CreateArray();
    cJSON_AddItemToArray(groups, side);
    data_add(groups, DATA(TEXT(NULL, "rest")));
    for (uint32_t node = 1; node <= nodes_of(episode); node++) {
        bool is_learner =
            episode->first_learner > 0 && node >= episode->first_learner;
        if (node == single.node || is_learner) {
            data_add(side, DATA(NUMBER(NULL, node)));
        }
    }
}

static void add_fault_at_step(cJSON *faults, struct single_fault single)
{
    uint32_t node = single.node;
    const struct datum *const actions[EPISODE_FAULTS] = {
        [EPISODE_FAILED_WRITE] =
            DATA(OBJECT("disk", NUMBER("nodes", node), FLAG("full", true)),
                 MS("for", FULL_DISK_MS)),
        [EPISODE_RESTART] = DATA(NUMBER("crash", node), MS("for", RESTART_MS)),
        [EPISODE_PAUSE] = DATA(NUMBER("pause", node), MS("for", FAULT_MS)),
        [EPISODE_RIVAL] = DATA(NUMBER("expire_timer", node != 3 ? 3 : 2)),
        [EPISODE_SNAPSHOT] = DATA(NUMBER("compact", node)),
        [EPISODE_DOWN] = DATA(NUMBER("crash", node))};
    cJSON *step =
        data_append(faults, DATA(OBJECT("when", NUMBER("stepped", node),
                                        NUMBER("number", single.number),
                                        MS("since", EPISODE_FROM_MS))));
    data_add(step, actions[single.fault]);
    if (single.fault == EPISODE_CUT_OFF) {
        add_cut(step, single);
    }
}

/* It waits for progress, because the crash could end a stall. The node that is
 * struck then campaigns, so that the others may have to take its log. A message
 * to the first leader is mostly an answer, whose loss harms a follower. */
static void add_duty(cJSON *faults, struct single_fault single)
{
    uint32_t needed = single.node == 1 && episodes_strikes_message(single.fault)
                          ? 3
                          : single.node;
    uint32_t spare = episodes[single.episode].removes_node_1 ? 2 : 1;
    spare += spare == needed ? 1 : 0;
    data_append(faults, DATA(OBJECT("when", TEXT("progress", "any")),
                             NUMBER("crash", spare)));
    data_append(faults,
                DATA(MS("after", CAMPAIGN_MS), NUMBER("expire_timer", needed)));
}

void episodes_add_scenario(cJSON *scenario, uint64_t support, uint64_t seed)
{
    const struct single_fault single = fitting_fault(support, seed);
    const struct episode *episode = &episodes[single.episode];
    data_add(scenario, DATA(NUMBER("nodes", nodes_of(episode))));
    data_add(scenario, episode->members);
    data_add(scenario, settings);
    /* The run without a fault is only for its steps, so it ends with them. */
    data_add(scenario, DATA(MS("duration", single.fault == EPISODE_NO_FAULT
                                               ? EPISODE_UNTIL_MS
                                               : DURATION_MS)));
    data_add(scenario, ending);

    /* The fault comes first, because a step that waits for an event also waits
     * for all steps above it. */
    cJSON *faults = cJSON_AddArrayToObject(scenario, "faults");
    if (episodes_strikes_message(single.fault)) {
        add_message_rule(scenario, single);
    } else if (single.fault != EPISODE_NO_FAULT) {
        add_fault_at_step(faults, single);
    }
    data_add(faults, opening);
    data_add(faults, episode->steps);
    if (single.fault < EPISODE_DOWN) {
        add_duty(faults, single);
    }
    for (cJSON *step = faults->child; step != NULL; step = step->next) {
        data_add(step, DATA(FLAG("optional", true)));
    }
}
