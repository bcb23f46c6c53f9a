/* The page about the scenario format. Defaults are in brackets. */
#include <stddef.h>

#include "tools/cli/help.h"

static const struct help_line synopsis[] = {
    {"{", NULL},
    {"  \"$schema\": \"./schema/scenario.schema.json\",", NULL},
    {"  \"description\": \"The leader crashes; another takes over.\",", NULL},
    {"  \"nodes\": 3,", NULL},
    {"  \"duration\": \"5s\",", NULL},
    {"  \"faults\": [", NULL},
    {"    { \"at\": \"1s\", \"crash\": \"leader\", \"for\": \"2s\" }", NULL},
    {"  ],", NULL},
    {"  \"expect\": { \"commits_at_least\": 100 }", NULL},
    {"}", NULL},
    {NULL, NULL},
};

static const struct help_line description[] = {
    {NULL,
     "A scenario is one JSON object. Only \"description\" is required; the "
     "other "
     "keys have the defaults given here in brackets. Unknown keys, duplicate "
     "keys, wrong types and impossible values are errors; 'raftsim check FILE' "
     "reports all of them. JSON has no comments: write \"comment\": \"text\" "
     "in "
     "a step, a nemesis, an expectation, or any object within a list."},
    {NULL, NULL},
};

static const struct help_line editors[] = {
    {NULL,
     "\"$schema\" is for editors: with it they complete keys, show their "
     "meaning and mark mistakes. raftsim itself ignores it. It is the path of "
     "the JSON Schema, relative to the scenario file, or a URL. Write a copy "
     "of "
     "the schema beside your scenarios, and name it in them:"},
    {"raftsim help schema > scenario.schema.json", NULL},
    {"\"$schema\": \"./scenario.schema.json\"", NULL},
    {NULL, "The schema is also installed with the example scenarios, in "
           "schema/scenario.schema.json; 'raftsim help' says where."},
    {NULL, NULL},
};

static const struct help_line values[] = {
    {"duration", "\"150ms\"; units us, ms, s, m, h; decimals such as \"1.5s\""},
    {"chance", "\"2.5%\" or \"300ppm\"; or the numbers 0 and 1"},
    {"distribution", "of durations; one of:"},
    {"  \"5ms\"", "always the same"},
    {"  {\"uniform\": [\"1ms\", \"5ms\"]}", "evenly between the two"},
    {"  {\"exponential\": \"2ms\"}",
     "with this mean; \"minimum\" beside it is added to each value"},
    {"  {\"percentiles\": {\"0\": \"1ms\", \"50\": \"2ms\", \"100\": \"1s\"}}",
     "along these points; 0 and 100 are required"},
    {"nodes", "selects nodes; one of these, or a list of them:"},
    {"  3", "the node with this number, from 1"},
    {"  \"leader\"", "the running leader with the highest term"},
    {"  \"a follower\"", "a random running follower that is a voter"},
    {"  \"followers\"", "all running followers"},
    {"  \"a candidate\"", "a random running candidate or pre-candidate"},
    {"  \"a node\"", "a random running node; in restart, one that is down; in "
                     "resume, one that is paused"},
    {"  \"a member\"", "a random running voter"},
    {"  \"a learner\"", "a random running learner"},
    {"  \"a stranger\"", "a random running non-member"},
    {"  \"learners\"", "all running learners"},
    {"  \"strangers\"", "all running non-members"},
    {"  \"all\"", "every node, running or not; in restart, all that are "
                  "down"},
    {"  \"crashed\"", "all crashed nodes"},
    {"  \"paused\"", "all paused nodes"},
    {"  \"majority\"", "a random set of n/2 + 1 of the n voters"},
    {"  \"minority\"", "a random set of (n - 1)/2 of the n voters"},
    {"  \"majority with leader\"", "such a majority that includes the leader"},
    {"  \"minority with leader\"", "such a minority that includes the leader"},
    {"  \"rest\"", "all nodes not selected earlier in this step"},
    {"  \"previous leader\"",
     "the node that led before the current leader; without a leader, the last "
     "one that led"},
    {"  \"it\"", "beside when: the node that the event happened to"},
    {"one_of",
     "{\"one_of\": [v, v, ...]} replaces a single value or a distribution in "
     "nodes, raft, members, snapshots, network, disk, clocks, workload and "
     "nemeses: each seed draws one of the values. With \"drawn\": 1 beside it, "
     "every seed uses the second. one_of cannot choose which nodes members "
     "lists, and cannot be used in message rules."},
    {NULL, NULL},
};

static const struct help_line cluster[] = {
    {"description", "the scenario's claim, in a sentence; required"},
    {"seed",
     "7, or a string: \"18446744073709551615\", \"0x1f\"; numbers above "
     "2^53 - 1 must be strings [1]"},
    {"nodes", "number of nodes, 1 to 128 [3]"},
    {"duration",
     "virtual time during which faults and clients are active; then "
     "faults heal, and the cluster must make progress [10s]"},
    {"raft", "settings of the nodes, an object:"},
    {"  election_timeout", "duration T (drawn from T to 2T) or a pair [min, "
                           "max] [\"150ms\", \"300ms\"]"},
    {"  heartbeat_interval", "duration [50ms]"},
    {"  max_entries_per_message", "number [64]"},
    {"  max_bytes_per_message", "bytes: 4096, \"64KiB\", \"1MB\" [64KiB]"},
    {"  max_inflight_messages", "messages in flight to one follower [16]"},
    {"  max_inflight_bytes", "payload in flight to one follower [1MiB]"},
    {"  max_uncommitted_bytes",
     "payload that a leader accepts before it is committed [16MiB]"},
    {"  max_pending_reads", "reads that may wait, at most 65536 [1024]"},
    {"  max_sessions", "client sessions kept open [4096]"},
    {"  pre_vote", "true or false [true]"},
    {"  check_quorum", "true or false [true]"},
    {"  catch_up",
     "only learners that have caught up can become voters [true]"},
    {"  priority_takeover", "the leader transfers leadership to the voter with "
                            "the highest priority [true]"},
    {"  lease_reads",
     "leases for reads; they need check_quorum: if a seed draws "
     "check_quorum false, it has no leases [false]"},
    {"  clock_drift", "the clock drift that leases allow for; a percentage or "
                      "ppm, below 100% [1%]"},
    {"  failed_allocations",
     "how many of a node's requests for memory fail; a chance [0]"},
    {"  random_seed", "source of the nodes' own random numbers, which decide "
                      "their election timeouts [the run's seed]"},
    {"  by_node", "list of exceptions: {\"nodes\": numbers or \"all\"}, with "
                  "any of the settings above but random_seed; the others are "
                  "as for all nodes"},
    {"members",
     "list of the members at the start: node numbers, or {\"node\": "
     "4, \"as\": \"voter\", \"learner\" or \"witness\", \"priority\": "
     "7}; at least one must be a full voter; nodes not in the list "
     "wait to be added; priorities are 0 to 255 [all nodes are "
     "voters]"},
    {"snapshots", "an object [no snapshots]:"},
    {"  every", "entries that a node applies from one snapshot to the next"},
    {"  keep", "entries before the snapshot that it keeps in the log [0]"},
    {NULL, NULL},
};

static const struct help_line network[] = {
    {"network", "an object:"},
    {"  delay", "distribution [{\"uniform\": [\"1ms\", \"5ms\"]}]"},
    {"  drop", "chance that a message is lost [0]"},
    {"  duplicate", "chance that a message arrives twice [0]"},
    {"  bandwidth", "of each link, such as \"10MB/s\" [unlimited]"},
    {"  fifo", "true: the messages of a link arrive in order and only once; "
               "they may still be lost [as the nodes assume; else false]"},
    {"  links", "list of exceptions: {\"from\": nodes, \"to\": nodes, "
                "\"both_ways\": true}, with any of delay, drop, duplicate and "
                "bandwidth; nodes are numbers or \"all\""},
    {"  messages", "list of rules for single messages. The first rule that "
                   "matches a message decides, regardless of all chances. A "
                   "rule selects messages by from, to, kind and number, and "
                   "sets lost, delay or again:"},
    {"    from, to", "node, or \"any\" [any]"},
    {"    kind", "kind of message, see below [any]"},
    {"    number",
     "position on its link, from 1, among the messages of this "
     "kind if one is named; [3, 5] is a range. Messages lost in a "
     "partition are not counted [any]"},
    {"    lost", "true: the message does not arrive"},
    {"    delay", "duration until the message arrives"},
    {"    again", "duration until a second copy arrives; alone or with delay"},
    {"disk", "an object:"},
    {"  write",
     "distribution: time that each write takes before the fsync [20us]"},
    {"  fsync", "distribution: time until a write is durable [{\"uniform\": "
                "[\"500us\", \"2ms\"]}]"},
    {"  fsync_errors", "chance that a batch of writes fails [0]"},
    {"  fsync_lies",
     "chance that a batch of writes is reported as durable, but "
     "can be lost in a crash [0]"},
    {"  unfinished_writes", "what survives of unfinished writes after a failed "
                            "write, or after a crash that does not set this "
                            "itself; see \"crash\" below [\"random\"]"},
    {"  by_node", "list of exceptions: {\"nodes\": numbers or \"all\"}, with "
                  "any of the settings above"},
    {"clocks", "list: {\"nodes\": numbers or \"all\", \"offset\": duration, "
               "\"rate\": \"10%\"}; the rate is the difference from true time; "
               "\"-500ppm\" is slow"},
    {"initial",
     "list of disk contents before the start: {\"node\": 1, \"term\": "
     "8, \"vote\": 2, \"log\": [1, 1, 4]}; the log is given as the "
     "terms of its entries"},
    {NULL, NULL},
};

static const struct help_line clients[] = {
    {"workload", "an object:"},
    {"  clients", "number of clients, 0 to 1024 [2]"},
    {"  rate", "commands of all clients together: \"100/s\"; or \"max\": each "
               "client sends the next command when the last is answered "
               "[100/s]"},
    {"  operations", "what clients ask for, with weights from 0 to 1000000 "
                     "[{\"set\": 60, \"compare_and_set\": 10, \"read\": 30}]:"},
    {"    set", "sets a random value"},
    {"    compare_and_set",
     "sets a value if the key still has the one that the "
     "client saw last"},
    {"    read", "reads at any server, which asks a majority"},
    {"    read_lease", "reads under the leader's lease, if it is valid"},
    {"    read_log", "reads through an entry of the log"},
    {"  keys", "number of keys that clients read and write [16]"},
    {"  value_bytes", "size of a value, at most \"64KiB\" [16]"},
    {"  timeout", "duration after which a client asks the next server [500ms]"},
    {"  give_up", "duration after which a client abandons a command, whose "
                  "outcome it never learns, and sends the next [never]"},
    {"  sessions", "true: clients open sessions, if the nodes support them, so "
                   "that a retry is not applied twice [true]"},
    {"  delay", "distribution: from client to server, and back [500us]"},
    {"  busy, silent", "distributions: clients start commands for this long, "
                       "then none for this long, and so on [1s, 0s: never "
                       "silent]"},
    {"  start, stop", "when clients begin and end [0s and the duration]"},
    {NULL, NULL},
};

static const struct help_line faults[] = {
    {NULL, "\"faults\" is a script: a list of steps. Each step has one moment "
           "and one action, and may have:"},
    {"for",
     "duration after which the action is undone; with crash, stop, pause, "
     "partition, isolate, cut, bridge, mesh, clog, link, disk, and clock "
     "with a rate"},
    {"optional", "true: the run does not fail if the step never runs"},
    {NULL, NULL},
};

static const struct help_line moments[] = {
    {"\"at\": \"2s\"", "this long after the start"},
    {"\"after\": \"100ms\"", "this long after all the steps above it"},
    {"\"when\": event", "the next time the event happens, once all the steps "
                        "above have run; with \"after\", this much later"},
    {NULL, NULL},
};

static const struct help_line events[] = {
    {"{\"leader_elected\": 3 or \"any\", \"term\": 2}",
     "the node becomes leader; \"term\" is optional"},
    {"{\"committed\": 10, \"node\": 3}",
     "index 10 is committed at the node; without \"node\", at any"},
    {"{\"stored\": 10, \"node\": 3}", "index 10 is on the node's disk"},
    {"{\"term_reached\": 5, \"node\": 3}",
     "the node reaches term 5; \"node\" is optional"},
    {"{\"sent\": kind, \"from\": 1, \"to\": 2}",
     "a message is sent; \"from\" and \"to\" are optional"},
    {"{\"received\": kind, \"from\": 1, \"to\": 2}",
     "a message is received; \"from\" and \"to\" are optional"},
    {"{\"writing\": 3 or \"any\", \"what\": \"vote\"}",
     "a write begins and is not yet durable; \"what\" is \"vote\", "
     "\"entries\", "
     "\"snapshot\" or \"anything\""},
    {"{\"configured\": 3 or \"any\", \"joint\": true}",
     "the members in the node's log have changed; \"joint\" is optional"},
    {"{\"restored\": 3 or \"any\"}",
     "the running node has replaced its state by that of a snapshot"},
    {"{\"restarted\": 3 or \"any\"}", "the node runs again after it was down"},
    {NULL, NULL},
};

static const struct help_line kinds[] = {
    {NULL,
     "pre_vote_request, pre_vote_response, vote_request, vote_response, "
     "append_request, append_response, install_request, install_response, "
     "timeout_now, read_request, read_response, other"},
    {NULL, NULL},
};

static const struct help_line actions[] = {
    {"\"crash\": nodes",
     "the node loses its memory and everything not yet durable. "
     "\"unfinished_writes\" says what survives of writes in progress: "
     "\"random\" (a random prefix), \"lost\", \"kept\", \"any order\" (of each "
     "file, whatever its barriers allow), \"torn\" (like random, but ending in "
     "the middle of an entry) [as /disk/unfinished_writes]. \"lost_writes\" "
     "says what the disk loses although it was durable: \"2s\" (it is as it "
     "was "
     "2 s ago) or \"all\" (it is empty) [nothing]"},
    {"\"stop\": nodes",
     "stops them cleanly: a leader first transfers its leadership, for at most "
     "its longest election timeout"},
    {"\"restart\": nodes",
     "starts them from what is durable; a running one crashes first"},
    {"\"pause\": nodes", "stops them; messages and timers pile up"},
    {"\"resume\": nodes", "ends a pause"},
    {"\"partition\": [nodes, nodes, ...]",
     "messages pass only within a group; nodes in no group form one more. "
     "Clients reach every node, unless a group has \"clients\" in it"},
    {"\"isolate\": nodes", "cuts each of them off from all other nodes"},
    {"\"cut\": {\"from\": nodes, \"to\": nodes, \"both_ways\": true}",
     "messages on these links are lost; one end can be \"clients\""},
    {"\"bridge\": node", "two halves that only this node can reach"},
    {"\"mesh\": [[1, 2], [2, 3]]", "only these pairs can communicate"},
    {"\"clog\": {\"from\": nodes, \"to\": nodes, \"both_ways\": true}",
     "holds the messages on these links, and releases all at the end"},
    {"\"link\": {\"from\": nodes, \"to\": nodes, \"both_ways\": true, ...}",
     "changes \"delay\" (distribution), \"drop\" and \"duplicate\" (chances) "
     "on "
     "these links; for one kind of message if \"messages\" names one"},
    {"\"disk\": {\"nodes\": nodes, ...}",
     "makes disks slower with \"write\" and \"fsync\" (distributions); makes "
     "writes fail with \"fsync_errors\" (chance) or \"full\": true (every "
     "write). A node whose write fails stops, and starts again when this ends. "
     "With \"hangs\": true, no write finishes until this ends"},
    {"\"corrupt\": nodes",
     "corrupts a record on their disks; \"what\" is \"entry\", \"hard_state\" "
     "or "
     "\"snapshot\" [entry]. The next start finds the corruption, and the node "
     "stays down for good. Affects at most a minority of the voters, except "
     "with \"beyond\": true (not in nemeses)"},
    {"\"clock\": {\"nodes\": nodes, \"jump\": duration, \"rate\": \"10%\"}",
     "moves clocks forward, or changes their rate"},
    {"\"expire_timer\": nodes", "moves their clocks to their next deadline"},
    {"\"propose\": {\"to\": node, \"key\": \"k\", \"value\": \"v\", ...}",
     "sends one command from a client. Without \"value\", it is a random one "
     "like the workload's. \"compare\": true applies it only if the key still "
     "has the value that the client saw last. \"client\": 7 names the client, "
     "from 1 to 1000: such clients have sessions and do one thing at a time, "
     "and "
     "a busy one abandons what it waits for [a client that does nothing else]"},
    {"\"read\": {\"to\": node, \"key\": \"k\", \"by\": \"majority\", "
     "\"client\": 7}",
     "sends one read from a client; \"by\" is \"majority\", \"lease\" (if the "
     "leader has one) or \"log\" [majority]"},
    {"\"compact\": nodes", "they make a snapshot and drop the log before it, "
                           "except the last \"keep\": 10 entries [0]"},
    {"\"transfer\": node", "transfers leadership to this node; \"any\" is the "
                           "best suited one"},
    {"\"heal\": \"network\"", "ends partitions, clogs and changed links"},
    {"\"heal\": \"all\"", "ends every fault"},
    {NULL, NULL},
};

static const struct help_line changes[] = {
    {NULL, "An operator asks the leader until the last change is in its log. A "
           "newer request replaces an older one."},
    {"\"add\": nodes", "with \"as\": \"voter\", \"learner\" or \"witness\" "
                       "[voter]"},
    {"\"remove\": nodes", "removes them from the cluster"},
    {"\"promote\": nodes", "makes learners voters"},
    {"\"demote\": nodes", "makes voters learners"},
    {"\"replace\": {\"node\": nodes, \"by\": nodes}",
     "adds the second and removes the first"},
    {"\"members\": nodes", "makes these the voters, and no other node a "
                           "member"},
    {NULL, "Each of these six may have:"},
    {"\"joint\": true", "by joint consensus; false: one voter at a time [joint "
                        "if more than one voter changes]"},
    {"\"ask\": node", "the node that the operator asks; also beside "
                      "\"transfer\" [the leader]"},
    {NULL, NULL},
};

static const struct help_line nemeses[] = {
    {NULL, "A nemesis is a random, recurring fault. \"nemeses\" is a list of "
           "them. Each has one action as above, and:"},
    {"every", "distribution: time from one start to the next; or"},
    {"when", "an event as above: it acts on each, but only once at any moment"},
    {"odds", "beside when: chance that it acts on an event [1]"},
    {"after", "beside when: distribution: how much later it acts [at once]"},
    {"for", "distribution: how long each fault lasts"},
    {"from, until",
     "durations: the time window in which it acts [0s, the end]"},
    {"chance", "chance that a seed has this nemesis at all [1]"},
    {NULL, NULL},
};

static const struct help_line expectations[] = {
    {NULL, "\"expect\" is an object. Without it, the run expects that no "
           "property is violated."},
    {"violation", "name of the property that must be violated, or \"none\" "
                  "[none]"},
    {"progress_within",
     "duration within which there must be a leader, and a new commit on every "
     "member, whenever no fault is active. \"never\": progress is not checked, "
     "the run ends after its duration, and faults do not heal [10s]"},
    {"keeps_rules", "if true, no step may break a rule of the paper or the "
                    "dissertation, even if nothing comes of it (default: "
                    "false)"},
    {"commits_at_least", "fewest entries committed"},
    {"commits_at_most", "most entries committed"},
    {"elections_at_least", "fewest leaders elected"},
    {"elections_at_most", "most leaders elected"},
    {"terms_at_most", "how far the highest term may rise"},
    {"snapshots_at_least", "fewest snapshots that nodes made of their own "
                           "state"},
    {"installs_at_least", "fewest snapshots installed from a leader"},
    {"installs_at_most", "most snapshots installed from a leader"},
    {"reads_at_least", "fewest reads answered other than through the log"},
    {"answers_at_least", "fewest operations of clients answered"},
    {"answered_within", "duration within which each operation must be "
                        "answered, from the client's first request on"},
    {"write_errors_at_least", "fewest writes that failed"},
    {"torn_records_at_least", "fewest torn records that a start found and "
                              "dropped"},
    {"refused_starts_at_least",
     "fewest nodes that refuse to start because their disks "
     "are corrupted"},
    {"leader", "the leader at the end: a node number, or \"none\""},
    {"voters", "list of the numbers of the voters at the end; their "
               "configuration must not be joint"},
    {"leader_within", "duration from the start until there is a leader; an "
                      "existing leader counts"},
    {"new_leader_within", "duration from the start until a leader is elected"},
    {"log", "list: {\"node\": 1, \"begins_with\": [1, 1, 4]}: how the log of a "
            "node begins at the end, as terms of entries"},
    {"during", "list of the same expectations, from commits_at_least on, for a "
               "time window of the run: with \"from\" and \"until\""},
    {NULL, NULL},
};

static const struct help_line properties[] = {
    {NULL, "election_safety, leader_append_only, log_matching, "
           "leader_completeness, state_machine_safety, one_vote_per_term, "
           "monotonic_term, monotonic_commit, durable_before_acknowledged, "
           "committed_on_quorum, one_change_at_a_time, "
           "configuration_matches_log, snapshot_of_committed, "
           "snapshot_equals_replay, exactly_once, linearizability, progress"},
    {NULL, NULL},
};

static const struct help_section sections[] = {
    {"SYNOPSIS", synopsis},
    {"DESCRIPTION", description},
    {"COMPLETION IN EDITORS", editors},
    {"VALUES", values},
    {"THE CLUSTER", cluster},
    {"THE NETWORK, DISKS AND CLOCKS", network},
    {"THE CLIENTS", clients},
    {"FAULTS", faults},
    {"MOMENTS", moments},
    {"EVENTS", events},
    {"KINDS OF MESSAGES", kinds},
    {"ACTIONS", actions},
    {"ACTIONS ON MEMBERS", changes},
    {"NEMESES", nemeses},
    {"EXPECTATIONS", expectations},
    {"PROPERTIES", properties},
    {NULL, NULL},
};

const struct help_topic help_scenario = {
    .name = "scenario",
    .chapter = '5',
    .purpose = "the format of scenario files",
    .sections = sections,
};
