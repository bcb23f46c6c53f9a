/* checks.def lists the checks: every way in which a run can violate a property,
 * or a node can break the contract (the rules of its interface, sim/node.h). A
 * headline states a failure in a line, and evidence is the values that show it.
 *
 * Two runs failed in the same way if the same check failed, so messages can be
 * reworded at any time. */
#ifndef SIM_CHECKS_H
#define SIM_CHECKS_H

#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/evidence.h"

enum sim_check {
#define CHECK(constant, identifier, property, headline) constant,
#include "sim/checks/safety/checks.def"
#undef CHECK
    SIM_CHECK_COUNT
};

/* Finds the property that has this identifier; returns whether there is one. */
bool sim_property_named(const char *name, enum sim_property *property);

/* Returns the name for people, such as "Election Safety". */
const char *sim_property_heading(enum sim_property property);

/* Returns what `count` comparisons were made of, such as "leaders". */
const char *sim_property_unit(enum sim_property property, uint64_t count);

/* Returns the identifier, such as "election_safety.second_leader_in_term". */
const char *sim_check_name(enum sim_check check);

/* Returns the check that has this identifier, or SIM_CHECK_COUNT for any other
 * name and for NULL. */
enum sim_check sim_check_named(const char *name);

/* Returns the property that the check belongs to, or SIM_CONTRACT. */
enum sim_property sim_check_property(enum sim_check check);

/* Returns the headline, such as "Leader {a} overwrote its own entry {entry}",
 * or NULL if the check has none. checks.def explains the placeholders. */
const char *sim_check_headline(enum sim_check check);

/* Returns the checker's evidence, headline included, before or after a
 * violation. A module that checks on its behalf may add to it. */
struct sim_evidence *sim_checker_evidence(struct sim_checker *checker);

/* Returns the same, to fill before a violation is reported, but NULL if one was
 * reported already, so that the first one's evidence stays. */
struct sim_evidence *sim_checker_new_evidence(struct sim_checker *checker);

/* Reports a violation of Progress because clients got no answers, or bad ones.
 * `check` is a check of Progress, and `text` is the whole sentence. */
void sim_checker_unserved(struct sim_checker *checker, enum sim_check check,
                          const char *text);

/* Takes the last exit of the client program with this number. Any code but 0 is
 * a violation, which quotes the program. */
struct sim_client_step;
void sim_checker_client_exit(struct sim_checker *checker, uint32_t program,
                             const struct sim_client_step *step);

/* Counts the operations that client programs have printed. `contradiction` says
 * why they are not linearizable, or is NULL if they are. */
void sim_checker_client_history(struct sim_checker *checker,
                                uint64_t n_operations,
                                const char *contradiction);

/* Sets the kind of stall behind a violation of Progress (liveness), and that
 * kind's headline. `node` is the subject of the headline, or SIM_NONE. */
void sim_checker_stall_is(struct sim_checker *checker, enum sim_stall_kind kind,
                          uint32_t node);

/* Returns the identifier of the failed check. Call it only after a
 * violation. */
const char *sim_checker_failed_name(const struct sim_checker *checker);

/* Checks the term of a snapshot whose `last` entry is in no known log against
 * the committed log, and returns false after a violation. `term` is the node's
 * term when it got the snapshot, or 0 if it booted with it. */
bool sim_checker_unknown_snapshot(struct sim_checker *checker, uint32_t node,
                                  struct sim_position last, uint64_t term);

#endif
