#include "sim/engine/node/traits.h"

#include "sim/engine/node/program.h"

static struct sim_traits traits_of_program(const struct sim_node_type *type)
{
    const struct sim_program *program = type->program;
    return (struct sim_traits){
        .has_threads = (type->assumes & SIM_ASSUMES_LATE_MESSAGES) != 0,
        .owns_storage = program->storage != SIM_STORAGE_LENT,
        .hides_vote = program->hides_vote,
        .hides_log = program->hides_log,
        .hides_commits = program->hides_commits,
        .hides_role = program->hides_role,
        .claims_lead = program->claims_lead,
        .claims_term = program->claims_term,
        .borrows_storage = program->storage == SIM_STORAGE_LENT,
        .has_files = program->storage == SIM_STORAGE_FILES,
        .makes_calls = program->makes_calls,
        .has_scratch_files = program->has_scratch_files,
        .hides_messages = program->hides_messages,
        .hides_images = true,
        .lacks_learners = program->lacks_learners || program->hides_role,
        .refuses_initial_logs = !program->takes_initial,
        .needs_old_logs = true,
        .chooses_apply_order = true,
        .has_stale_hints = true,
        .serves_writes = program->serves_writes,
        .serves_reads = program->serves_reads,
        .serves_appends = program->serves_appends,
        .serves_deletes = program->serves_deletes,
        .lacks_service = program->hides_commits && !program->serves_writes,
        .has_testers = program->n_client_programs >
                       (uint32_t)__builtin_popcount(program->hooks),
        .reports_successes = program->reports_successes,
        .n_client_programs = program->n_client_programs,
        .has_text_outputs = true,
        .has_costly_steps = true,
        .screens_requests = program->screens_requests,
        .lacks_adapter = true,
        .lacks_byte_limit = true,
        .leases_on_request = true,
        .timeouts_us = program->timeouts_us,
    };
}

static struct sim_traits traits_of_adapter(const struct sim_node_type *type)
{
    return (struct sim_traits){
        .hides_messages = type->classify == NULL,
        .lacks_learners = (type->assumes & SIM_ASSUMES_NO_LEARNERS) != 0,
        .has_stale_hints =
            (type->assumes & SIM_ASSUMES_KNOWN_FIRST_MEMBERS) != 0,
        /* That header declares this for each adapter, and an adapter that was
         * compiled for an earlier release has no other mark of it. */
        .uses_library_header =
            (type->assumes & SIM_ASSUMES_OWN_APPLY_ORDER) != 0,
        .screens_requests =
            (type->assumes & SIM_ASSUMES_OWN_APPLY_ORDER) != 0 &&
            (type->permits & SIM_PERMITS_REQUESTS_AT_ANY_NODE) == 0,
    };
}

struct sim_traits sim_traits_of(const struct sim_node_type *type)
{
    if (type == NULL) {
        return (struct sim_traits){.has_threads = false};
    }
    bool is_program = sim_program_of(type) != NULL;
    struct sim_traits traits =
        is_program ? traits_of_program(type) : traits_of_adapter(type);
#define OF_TYPE(name, granted, ...) traits.exempt.name = (granted);
#define AFTER_EVENT(...)
#include "sim/engine/node/exemptions.def"
#undef OF_TYPE
    return traits;
}

struct sim_exemption sim_exemption_of(const struct sim_node_type *type,
                                      uint32_t number)
{
    const struct sim_type_exemptions exempt = sim_traits_of(type).exempt;
#define OF_TYPE(name, granted, history, relaxes, ...)                          \
    if (exempt.name && number-- == 0) {                                        \
        return (struct sim_exemption){#name, relaxes};                         \
    }
#include "sim/engine/node/exemptions.def"
    return (struct sim_exemption){NULL, NULL};
}
