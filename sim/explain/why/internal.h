/* Internal interface of the explainer, which finds the steps of a recorded run
 * that led to a violation: a failed check of a property. A record is one start,
 * step, crash or outside event of the run, given by its index; REC_NONE is no
 * index. A fact is one thing that a record shows, such as a vote. The explainer
 * walks from the violation's facts (the roots) back to their causes; the facts
 * that it reaches are the path, which is printed as lines. A broken rule may be
 * a violation's cause.
 *
 * Each why__depend_on...() adds facts as causes of `walk->current`. `gap` says
 * how remote a cause is: 0 if it is as important as its effect, 2 or more if it
 * is background. Descriptions are appended to `text`. */
#ifndef SIM_WHY_INTERNAL_H
#define SIM_WHY_INTERNAL_H

#include "sim/base/json_write.h"
#include "sim/checks/rules/rules.h"
#include "sim/explain/record/phrases.h"
#include "sim/explain/record/queries.h"
#include "sim/explain/why/why.h"

/* --- path.c --------------------------------------------------------------- */

/* The cost of a fault that the path only met. */
#define WHY_BACKGROUND_COST 4u
/* The cost of a fact that gets a line only if it is named, or if all do. */
#define WHY_REMOTE_COST (UINT32_MAX / 2)

struct why_fact {
    enum rec_fact_kind kind;
    /* The record that shows it. The kinds MESSAGE, OPERATION and STATE lie
     * between records, and have the first record that follows them. */
    uint32_t record;
    /* Which message (MESSAGE), operation (OPERATION, RESULT) or node
     * (STATE). */
    uint32_t number;
    sim_tip entry;     /* The entry of a LOG fact, or SIM_NO_TIP. */
    uint32_t distance; /* The sum of the gaps from the violation to it. */
    /* Its rank: the lowest costs are walked first, and shown if lines are
     * limited. It is the cost of `from` plus the gap, but at most 1 if
     * why__is_to_blame(). */
    uint32_t cost;
    uint32_t from;    /* Its effect's index in `facts`; REC_NONE for a root. */
    bool breaks_rule; /* why__rule_of() finds a rule for it. */
    /* A LOG fact whose step committed before it appended, so it is printed
     * after that step's COMMIT fact. */
    bool follows_commit;
    bool walked;   /* Its causes have been added. */
    bool is_named; /* The violation names it, so only roots rank higher. */
};

struct why_walk {
    const struct sim_recorder *rec;
    const struct sim_clients *clients;
    struct why_fact *facts; /* The `n` facts of the path so far. */
    size_t n, capacity;
    const struct sim_violation *violation; /* NULL if no property failed. */
    uint32_t violating_node; /* The violation's nodes[0], or SIM_NONE. */
    /* A node served a lease read after a later leader was elected. */
    bool has_wrong_lease;
    bool blames_survived; /* A breach that the run went on after counts too. */
    bool has_broken_rule; /* Whether any of `facts` breaks a rule. */
    uint32_t broken_rule_distance; /* The lowest `distance` of those facts. */
    /* The text of the rule that a service broke, or NULL. */
    const char *service_rule;
    /* The index of the fact whose causes are being added; REC_NONE: roots. */
    uint32_t current;
};

/* Returns the rule that the fact's step or message breaks, or NULL. Unless
 * `how` is NULL, appends to it the way in which the rule was broken: ", though
 * it had voted for 2 in this term". */
const struct sim_rule *why__rule_of(const struct sim_recorder *rec,
                                    const struct why_fact *fact,
                                    struct sim_text *how);

/* Adds a fact of `record`, unless that is REC_NONE. If the current fact is of
 * the same node, also adds a crash of that node between the two. */
void why__depend_on(struct why_walk *walk, uint32_t gap,
                    enum rec_fact_kind fact_kind, uint32_t record);
/* Adds a fact with `number` (see why_fact), unless `record` is REC_NONE. Unlike
 * why__depend_on(), it never adds a crash. */
void why__depend_on_number(struct why_walk *walk, uint32_t gap,
                           enum rec_fact_kind fact_kind, uint32_t record,
                           uint32_t number);

/* Adds the sending of the message with this number, unless that is REC_NONE. */
void why__depend_on_message(struct why_walk *walk, uint32_t gap,
                            uint32_t number);

/* Adds the step, up to `record`, in which the same node committed `index`. */
void why__depend_on_commit(struct why_walk *walk, uint32_t gap, uint64_t index,
                           uint32_t record);

/* Adds the step, not after `record`, in which the node's log got `entry`. */
void why__depend_on_entry(struct why_walk *walk, uint32_t gap, uint32_t node,
                          sim_tip entry, uint32_t record);

/* Adds the vote that the node gave in the record, to itself or to another. */
void why__depend_on_vote(struct why_walk *walk, uint32_t gap, uint32_t record);

/* Adds a fact for each thing that the step changed. */
void why__depend_on_step(struct why_walk *walk, uint32_t gap, uint32_t record);

/* Marks a fact as named, unless `record` is REC_NONE. It is added if the path
 * lacks it. Call this after the walk. */
void why__name_fact(struct why_walk *walk, enum rec_fact_kind fact_kind,
                    uint32_t record, uint32_t number);

/* Returns whether the fact breaks a rule, at a distance of at most
 * `broken_rule_distance` + 1. One further away is only background. */
bool why__is_to_blame(const struct why_walk *walk, const struct why_fact *fact);

/* Adds the causes of all facts, and their causes in turn, cheapest first. */
void why__walk(struct why_walk *walk);

/* --- consequences.c ------------------------------------------------------- */

/* Returns whether a breach in `step` can be the cause of the violation. Without
 * a violation, any breach can be that of the failure. */
bool why__can_cause(const struct sim_rule *rule, uint64_t step,
                    const struct sim_violation *violation);

/* --- causes.c, causes_reads.c --------------------------------------------- */

/* Adds the direct causes of `fact`, which is a copy of the current one. */
void why__find_causes(struct why_walk *walk, const struct why_fact *fact);
/* Adds the causes of a step in which a node decided it may answer reads. */
void why__causes_of_read_ready(struct why_walk *walk,
                               const struct why_fact *fact);

/* --- roots.c, roots_state.c, history.c ------------------------------------ */

/* Adds the roots of a violation of any property. */
void why__find_roots(struct why_walk *walk,
                     const struct sim_violation *violation,
                     const struct sim_evidence *evidence);
/* Adds the roots if the step `record` applied a wrong entry or snapshot. */
void why__find_applied(struct why_walk *walk, uint32_t record);
/* Adds as roots the clients' operations that are not linearizable. */
void why__find_operations(struct why_walk *walk);
/* Adds the roots of a lack of progress at the end of the run. */
void why__find_end(struct why_walk *walk);

/* --- named.c -------------------------------------------------------------- */

/* Marks or adds the facts about all that the violation names. */
void why__find_named(struct why_walk *walk,
                     const struct sim_violation *violation,
                     const struct sim_evidence *evidence);

/* --- service.c ------------------------------------------------------------ */

/* Adds the step in which a service answered operation `number`, and, `gap` + 1
 * away, the election of a later leader and the entry with the value. */
void why__depend_on_result(struct why_walk *walk, uint32_t number,
                           uint32_t gap);
/* Describes a RESULT fact: a service's answer to a client. */
void why__describe_result(const struct why_walk *walk,
                          const struct why_fact *fact, struct sim_text *text);

/* Returns the text of the rule that a service broke in the non-linearizable
 * history `found`, or NULL. */
const char *why__rule_of_service(const struct why_walk *walk,
                                 const struct sim_linearizability *found);

/* --- world.c -------------------------------------------------------------- */

/* Adds the faults, such as cut links and pauses, that hit the path's nodes. */
void why__find_world(struct why_walk *walk);

/* Adds the run's last events, for a client program's finding, whose causes the
 * simulator cannot see. */
void why__find_last_events(struct why_walk *walk);

/* Adds the node's last claim to lead a term that another node also claimed, and
 * that other claim. */
void why__find_claims(struct why_walk *walk, uint32_t node);

/* Returns whether the event hits any of these nodes. */
bool why__is_about_any(const struct sim_world_event *event,
                       const struct sim_set *nodes);

/* Returns the node that is down from the record on, or SIM_NONE. */
uint32_t why__node_gone(const struct rec_record *r);

/* Returns whether a disk lost what it had reported as durable. */
bool why__has_losses(const struct sim_recorder *rec);

/* Returns when the fault or the crash in the record ended, or SIM_NEVER. For
 * anything that does not last, it returns the record's own time. */
uint64_t why__until_us(const struct sim_recorder *rec, uint32_t record);

/* Appends ", until 1.2 s" if the fault that began in the record has ended. */
void why__add_end(struct sim_text *text, const struct sim_recorder *rec,
                  uint32_t record);

/* Describes an event outside the nodes, such as a fault, with the JSON pointer
 * of the scenario's item that caused it: " (/faults/2)". */
void why__describe_event(const struct sim_recorder *rec, uint32_t record,
                         struct sim_text *text);

/* Describes the event without that JSON pointer. */
void why__describe_event_briefly(const struct sim_recorder *rec,
                                 uint32_t record, struct sim_text *text);

/* --- columns.c ------------------------------------------------------------ */

/* Writes voters, old voters, learners and witnesses into the open object. */
void why__put_members(struct sim_json_writer *json,
                      const struct sim_configuration *members);

/* Writes the list "shares" with {"voters", "count" of them in `nodes`, "needed"
 * for a majority}. Joint consensus adds a second item for the old voters. */
void why__put_quorum_counts(struct sim_json_writer *json,
                            const struct sim_set *nodes,
                            const struct sim_configuration *members);

/* --- describe*.c ---------------------------------------------------------- */

/* Describes a fact of any kind. */
void why__describe(const struct why_walk *walk, const struct why_fact *fact,
                   struct sim_text *text);
/* Describes a LOG fact: the entries that a step appended or deleted. */
void why__describe_log(const struct sim_recorder *rec,
                       const struct why_fact *fact, struct sim_text *text);
/* Describes a step in which a node received a client's read. */
void why__describe_read(const struct sim_recorder *rec, uint32_t record,
                        struct sim_text *text);
/* Describes a step in which a node decided that it may answer reads. */
void why__describe_read_ready(const struct sim_recorder *rec, uint32_t record,
                              struct sim_text *text);
/* Describes the node's role, term, log and indexes at the end of the run. */
void why__describe_final_state(const struct sim_recorder *rec, uint32_t node,
                               struct sim_text *text);
/* Describes a step that matters only because it broke a rule: "receives a
 * message from 2" or, if its input was no message, "is leader of term 3". */
void why__describe_violation(const struct sim_recorder *rec, uint32_t record,
                             struct sim_text *text);
/* Describes the message with this number, and whether it arrived. */
void why__describe_message(const struct sim_recorder *rec, uint32_t number,
                           struct sim_text *text);

/* Appends a note if the step handled a message that had waited at the node
 * since before its link was cut. */
void why__add_wait(struct sim_text *text, const struct sim_recorder *rec,
                   uint32_t record);

/* Returns whether no fault harmed the node's files between its previous start
 * and the record `start`. */
bool why__keeps_files(const struct sim_recorder *rec, uint32_t start);

/* Returns whether two lines are about the same step, or the same message. */
bool why__is_same_step(const struct sim_why_line *a,
                       const struct sim_why_line *b);

/* Stores the fact's kind, record, number and entry in the line. */
void why__note_fact(struct sim_why_line *line, const struct why_fact *fact);

/* Notes in the line which node acted in the record, and on what input. */
void why__name_actor(const struct sim_recorder *rec, uint32_t record,
                     struct sim_why_line *line);

#endif
