/* Traits say what a type of node hides from the simulator, and how the
 * simulator has to treat it. To "show" state is to report it to the simulator.
 * A fault that "aims" at a node takes it for the leader that it is to hit.
 *
 * The simulator reads these traits. Only the code that runs programs asks
 * whether a node is a child process. All fields are false for the strictest
 * case: a pure state machine that shows everything, such as raft/. A check is
 * relaxed only by a field of `exempt`. */
#ifndef SIM_TRAITS_H
#define SIM_TRAITS_H

#include "sim/engine/node/exemptions.h"
#include "sim/node.h"

/* What reports, in text and in JSON, call a node that hides its Raft state. */
#define SIM_OPAQUE_NOUN "black box"
#define SIM_OPAQUE_KEY "black_box"

struct sim_traits {
    struct sim_type_exemptions exempt;

    /* What the node does not show: */
    bool hides_vote;     /* Votes are then concluded from readable messages. */
    bool hides_log;      /* The applied entries then stand in for the log. */
    bool hides_messages; /* The simulator cannot read any message. */
    bool hides_images;   /* The simulator cannot see into its snapshots. */
    /* It shows no commits or applied entries, and so no vote, log or messages.
     * A write that its service answers with OK stands in for a commit. */
    bool hides_commits;
    /* It hides its role and term too. Faults aim at a guessed leader. */
    bool hides_role;
    bool claims_lead; /* It claims to lead, maybe late; faults aim by that. */
    bool claims_term; /* Claims have terms, so Election Safety is checked. */

    /* How it stores its state: */
    bool borrows_storage; /* The simulator persists the shown state for it. */
    /* The node keeps its own data on the simulated disk. Its writes only show
     * its memory, and a restart must recover what it has promised. */
    bool owns_storage;
    /* That data is in files; a scenario's /disk/loses_unsynced applies. */
    bool has_files;
    bool has_scratch_files;    /* Each incarnation begins without files. */
    bool refuses_initial_logs; /* It takes no scenario's /initial logs. */
    bool needs_old_logs; /* It may refer to any earlier log; none is freed. */

    /* How it runs: */
    bool has_threads; /* One input may run several threads. */
    bool makes_calls; /* It makes system calls (sim/engine/linux/kernel.h). */
    bool has_text_outputs; /* It answers each input with a line of JSON. */
    bool has_costly_steps; /* A run that does not advance is then cut short. */
    bool lacks_adapter;    /* No code of the user has sim/node.h's functions. */
    bool uses_library_header; /* Its adapter is built on sim/library.h. */
    /* Its kit or sim/library.h passes on an operator's requests only while the
     * node leads. */
    bool screens_requests;
    bool lacks_byte_limit; /* It is not told max_bytes_per_message. */
    /* If it has leases, a read may ask for one although lease_reads is off. */
    bool leases_on_request;
    /* A new voter joins at once, and a learner begins as a non-member. */
    bool lacks_learners;
    /* Its Raft, and not an adapter, decides in which order entries are applied.
     * A wrong order then violates a property, not sim/node.h's contract. */
    bool chooses_apply_order;
    /* Once removed, it may name an old leader, so clients ignore its hints. */
    bool has_stale_hints;

    /* The requests that its own key-value service answers. That has no
     * sessions, so a write that is sent twice may take effect twice. */
    bool serves_writes, serves_reads, serves_appends, serves_deletes;
    /* It hides its commits, and has no such service either. Only the user's
     * client programs then send it requests, and only they see its progress. */
    bool lacks_service;
    bool has_testers; /* One of its client programs can report a finding. */
    bool reports_successes;     /* One of those says which operations worked. */
    uint32_t n_client_programs; /* See sim/engine/world/client_programs.h. */

    /* Its own shortest plus longest election timeout (450000 for 150..300ms),
     * by which its clock is scaled to the scenario's; 0 if it uses those. */
    uint64_t timeouts_us;
};

/* Returns the traits of a type, even one compiled for an earlier release. NULL
 * stands for a node of which nothing is known. */
struct sim_traits sim_traits_of(const struct sim_node_type *type);

/* An exemption that all nodes of a type have, as exemptions.def names it. */
struct sim_exemption {
    const char *name;    /* NULL ends a list. */
    const char *relaxes; /* The name of a check or of a rule. */
};

/* Returns the type's exemption with this number, from 0 on. */
struct sim_exemption sim_exemption_of(const struct sim_node_type *type,
                                      uint32_t number);

#endif
