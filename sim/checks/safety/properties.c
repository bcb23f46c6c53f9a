/* The table of the properties that raftsim checks: their names and texts, why
 * one cannot be checked for a type of node (a Raft implementation), and the
 * checks to run after a step. */
#include <assert.h>
#include <string.h>

#include "sim/checks/safety/internal.h"

/* --- each returns why a type's nodes cannot be checked, or NULL ----------- */

/* Accepts a leader that is seen from its role, or from what it sends. */
static const char *hides_leaders(const struct sim_node_type *type)
{
    bool sees = (type->shows & SIM_SHOWS_ROLE) != 0 || type->classify != NULL;
    return sees ? NULL
                : "it does not show its role, and its messages cannot be read";
}

static const char *hides_term(const struct sim_node_type *type)
{
    bool sees =
        (type->shows & SIM_SHOWS_HARD_STATE) != 0 || type->classify != NULL;
    return sees ? NULL
                : "it does not show its term, and its messages cannot be read";
}

static const char *hides_commit_index(const struct sim_node_type *type)
{
    bool sees = (type->shows & SIM_SHOWS_COMMIT_INDEX) != 0;
    return sees ? NULL : "it does not show its commit index";
}

/* Needs messages, because a disk does not show where a vote was sent. */
static const char *hides_messages(const struct sim_node_type *type)
{
    return type->classify != NULL ? NULL : "its messages cannot be read";
}

static const char *hides_changes(const struct sim_node_type *type)
{
    bool changes = (type->features & SIM_FEATURE_MEMBERS) != 0;
    return changes ? hides_leaders(type) : "it does not change its members";
}

static const char *hides_members(const struct sim_node_type *type)
{
    bool sees =
        type->members != NULL || (type->shows & SIM_SHOWS_CONFIGURATION) != 0;
    return sees ? NULL : "it does not show its members";
}

static const char *hides_snapshots(const struct sim_node_type *type)
{
    bool takes = (type->features & SIM_FEATURE_SNAPSHOTS) != 0;
    return takes ? NULL : "it does not take snapshots";
}

static const char *hides_log(const struct sim_node_type *type)
{
    return sim_traits_of(type).hides_log ? "it does not show its log" : NULL;
}

static const char *hides_leaders_log(const struct sim_node_type *type)
{
    return hides_log(type) != NULL ? hides_log(type) : hides_leaders(type);
}

static const char *hides_vote(const struct sim_node_type *type)
{
    return sim_traits_of(type).hides_vote ? "it does not show its vote"
                                          : hides_messages(type);
}

static const char *hides_storage(const struct sim_node_type *type)
{
    return sim_traits_of(type).borrows_storage
               ? "raftsim does the storing for it"
               : hides_messages(type);
}

static const char *hides_images(const struct sim_node_type *type)
{
    return sim_traits_of(type).hides_images && hides_snapshots(type) == NULL
               ? "raftsim cannot see into its snapshots"
               : hides_snapshots(type);
}

/* --- checks of a whole step ----------------------------------------------- */

static void check_applied(struct sim_checker *checker, enum sim_property self,
                          const struct sim_observation *seen)
{
    (void)self;
    checker__outputs(checker, seen->node, seen->outputs);
}

/* --- the table ------------------------------------------------------------ */

#define TITLES(heading, source) heading, heading " (" source ")"

/* A new row goes at the end, and needs no constant. If the property has to
 * remember something, struct sim_checker gets fields for it. */
static const struct {
    const char *name; /* Saved failures hold the name, so it never changes. */
    const char *heading, *title; /* The title also names the source. */
    const char *text; /* What the property states, in full sentences. */
    /* Returns why a type cannot be checked, or NULL. Unset if all can be. */
    const char *(*hidden)(const struct sim_node_type *);
    /* Called after each step without a violation, unless the property is
     * hidden. It calls checker__count() and checker__fail() with `self`. NULL
     * if the checker's other files check the property. */
    void (*step)(struct sim_checker *, enum sim_property self,
                 const struct sim_observation *);
    /* `step` gets only steps with one of these outputs (sim_output_bit()), or
     * all steps if this is 0. */
    uint32_t outputs;
    bool is_promise;     /* Checked only in scenarios with "keeps_promises". */
    const char *unit[2]; /* What is compared: one, and several. */
} properties[] = {
    [SIM_ELECTION_SAFETY] =
        {"election_safety", TITLES("Election Safety", "paper, Figure 3"),
         "At most one leader is ever elected in a given term, with "
         "the votes of a majority by its log.",
         .hidden = hides_leaders, .unit = {"leader", "leaders"}},
    [SIM_LEADER_APPEND_ONLY] = {"leader_append_only",
                                TITLES("Leader Append-Only", "paper, Figure 3"),
                                "A leader never overwrites or deletes entries "
                                "in its log; it only appends new ones.",
                                .hidden = hides_leaders_log,
                                .unit = {"change to a leader's log",
                                         "changes to leaders' logs"}},
    [SIM_LOG_MATCHING] = {"log_matching",
                          TITLES("Log Matching", "paper, Figure 3"),
                          "If two logs have an entry with the same index and "
                          "term, they are identical up to it.",
                          .hidden = hides_log,
                          .unit = {"state of a log", "states of logs"}},
    [SIM_LEADER_COMPLETENESS] = {"leader_completeness",
                                 TITLES("Leader Completeness",
                                        "paper, Figure 3"),
                                 "An entry that is committed in a term is in "
                                 "the logs of the leaders of all later terms.",
                                 .hidden = hides_leaders_log,
                                 .unit = {"check of a new leader's log",
                                          "checks of new leaders' logs"}},
    [SIM_STATE_MACHINE_SAFETY] =
        {"state_machine_safety",
         TITLES("State Machine Safety", "paper, Figure 3"),
         "All servers apply the same entry at an index, in the same order.",
         .hidden = NULL, .step = check_applied,
         .outputs = 1u << SIM_OUTPUT_APPLY | 1u << SIM_OUTPUT_RESTORE,
         .unit = {"commit or applied entry", "commits and applied entries"}},
    [SIM_ONE_VOTE_PER_TERM] =
        {"one_vote_per_term", TITLES("One Vote per Term", "paper, 5.2"),
         "A server votes at most once in a term, even across crashes.",
         .hidden = hides_vote, .unit = {"vote", "votes"}},
    [SIM_MONOTONIC_TERM] =
        {"monotonic_term", TITLES("Monotonic Term", "paper, 5.1"),
         "A server's term never goes back, even across crashes.",
         .hidden = hides_term,
         .unit = {"term shown or stored", "terms shown or stored"}},
    [SIM_MONOTONIC_COMMIT] = {"monotonic_commit",
                              TITLES("Monotonic Commit Index",
                                     "paper, Figure 2"),
                              "A server's commit index never goes back between "
                              "restarts, and never passes the end of its log.",
                              .hidden = hides_commit_index,
                              .unit = {"commit index", "commit indexes"}},
    [SIM_DURABLE_BEFORE_ACKNOWLEDGED] =
        {"durable_before_acknowledged",
         TITLES("Durable before Acknowledged", "paper, Figure 2"),
         "A server sends a vote or an acknowledgement only when what it "
         "promises is durable.",
         .hidden = hides_storage,
         .unit = {"message or restart", "messages and restarts"}},
    [SIM_COMMITTED_ON_QUORUM] =
        {"committed_on_quorum", TITLES("Committed on a Quorum", "paper, 5.3"),
         "An entry that a server has committed is durable on a majority of the "
         "voters in its log or at that entry, on both majorities of a joint "
         "configuration, and "
         "on at least one voter that is not a witness. A server that has it "
         "never drops it in the term of the commit or a later one, unless its "
         "own write has failed.",
         .hidden = hides_log, .unit = {"entry", "entries"}},
    [SIM_ONE_CHANGE_AT_A_TIME] =
        {"one_change_at_a_time",
         TITLES("One Change at a Time", "dissertation, 4.1"),
         "A leader changes the voters only when the previous change of voters "
         "and an entry of its own term are committed. It changes one voter at "
         "a time, or enters a joint configuration with the previous voters, or "
         "leaves it for the new ones. Learners may change at any time. It "
         "changes only what it was asked to.",
         .hidden = hides_changes,
         .unit = {"change of members", "changes of members"}},
    [SIM_CONFIGURATION_MATCHES_LOG] =
        {"configuration_matches_log",
         TITLES("Configuration Matches Log", "dissertation, 4.1"),
         "A server's members are those of the latest configuration in its log, "
         "committed or not.",
         .hidden = hides_members, .unit = {"configuration", "configurations"}},
    [SIM_SNAPSHOT_OF_COMMITTED] =
        {"snapshot_of_committed",
         TITLES("Snapshot of Committed Entries", "dissertation, 5.1"),
         "A snapshot covers only committed entries, and never replaces one "
         "that covers more.",
         .hidden = hides_snapshots,
         .unit = {"view of a snapshot", "views of snapshots"}},
    [SIM_SNAPSHOT_EQUALS_REPLAY] =
        {"snapshot_equals_replay",
         TITLES("Snapshot Equals Replay", "dissertation, 5.1"),
         "A snapshot has the state and the members that replaying the log up "
         "to it gives, from the moment at which it is written.",
         .hidden = hides_images, .unit = {"snapshot", "snapshots"}},
    [SIM_EXACTLY_ONCE] =
        {"exactly_once", TITLES("Exactly Once", "dissertation, 6.3"),
         "A client's command is in the log as it was sent, once for each time "
         "that a leader accepted it, and never if it was rejected. A command "
         "of a session is applied once, and never after the session was "
         "closed.",
         .hidden = NULL,
         .unit = {"command or session", "commands and sessions"}},
    [SIM_LINEARIZABILITY] = {"linearizability",
                             TITLES("Linearizability",
                                    "dissertation, 6.3 and 6.4"),
                             "The results that clients got fit one order of "
                             "all operations, in which each takes effect at "
                             "one moment between its call and its answer.",
                             .hidden = NULL,
                             .unit = {"operation", "operations"}},
    [SIM_PROGRESS] =
        {"progress", TITLES("Progress", "paper, 5.6"),
         "When no fault is active, a leader is elected, a new entry is "
         "committed and all members apply it, and no change of members stays "
         "unfinished, within the stated time. With \"despite_faults\", a "
         "working majority does so while the other nodes stay broken. With "
         "\"keeps_promises\", every request is answered and every feature "
         "works, too.",
         .hidden = NULL, .unit = {"wait for progress", "waits for progress"}},
    [SIM_SETTINGS_OBEYED] =
        {"settings_obeyed",
         TITLES("Settings Obeyed", "with \"keeps_promises\""),
         "A server obeys each setting that its implementation promises to "
         "obey, "
         "such as pre-vote, catch-up and the limits on messages.",
         .is_promise = true, .unit = {"use of a setting", "uses of settings"}},
    [SIM_CLIENT_PROGRAMS] =
        {"client_programs",
         TITLES("Client Programs' Checks", "with \"programs\""),
         "No client program of a server's file exits with a code that reports "
         "a "
         "failure.",
         .hidden = NULL, .unit = {"exit of a program", "exits of programs"}},
};

static_assert(sizeof properties / sizeof *properties == SIM_PROPERTY_COUNT);

const char *sim_property_name(enum sim_property property)
{
    assert((unsigned)property < SIM_PROPERTY_COUNT);
    return properties[property].name;
}

bool sim_property_named(const char *name, enum sim_property *property)
{
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        if (strcmp(name, properties[i].name) == 0) {
            *property = (enum sim_property)i;
            return true;
        }
    }
    return false;
}

const char *sim_property_title(enum sim_property property)
{
    assert((unsigned)property < SIM_PROPERTY_COUNT);
    return properties[property].title;
}

const char *sim_property_heading(enum sim_property property)
{
    assert((unsigned)property < SIM_PROPERTY_COUNT);
    return properties[property].heading;
}

const char *sim_property_unit(enum sim_property property, uint64_t count)
{
    assert((unsigned)property < SIM_PROPERTY_COUNT);
    return properties[property].unit[count != 1];
}

const char *sim_property_text(enum sim_property property)
{
    assert((unsigned)property < SIM_PROPERTY_COUNT);
    return properties[property].text;
}

bool sim_property_is_promise(enum sim_property property)
{
    assert((unsigned)property < SIM_PROPERTY_COUNT);
    return properties[property].is_promise;
}

const char *sim_property_hidden(enum sim_property property,
                                const struct sim_node_type *type)
{
    struct sim_traits traits = sim_traits_of(type);
    bool is_of_answers = property == SIM_LINEARIZABILITY ||
                         property == SIM_PROGRESS ||
                         property == SIM_CLIENT_PROGRAMS;
    bool is_of_roles =
        property == SIM_ELECTION_SAFETY || property == SIM_MONOTONIC_TERM;
    if (property == SIM_ELECTION_SAFETY && traits.claims_term) {
        return NULL;
    }
    if (is_of_roles ? traits.hides_role
                    : traits.hides_commits && !is_of_answers) {
        return "it is a " SIM_OPAQUE_NOUN;
    }
    return (unsigned)property < SIM_PROPERTY_COUNT &&
                   properties[property].hidden != NULL
               ? properties[property].hidden(type)
               : NULL;
}

void checker__step_properties(struct sim_checker *checker,
                              const struct sim_observation *seen)
{
    /* Unrolled, the rows without a function cost nothing. */
#pragma GCC unroll 32
    for (unsigned i = 0; i < SIM_PROPERTY_COUNT; i++) {
        if (properties[i].step != NULL &&
            (properties[i].outputs == 0 ||
             (seen->kinds & properties[i].outputs) != 0) &&
            (properties[i].hidden == NULL || !checker->hidden[i])) {
            properties[i].step(checker, (enum sim_property)i, seen);
            if (checker->violated) {
                return;
            }
        }
    }
}
