#include "sim/checks/rules/off.h"

#include "sim/checks/rules/rules.h"
#include "sim/engine/node/traits.h"

#define PARTIAL_REASONS                                                        \
    ((uint32_t)(SIM_OFF_HIDES_VOTES | SIM_OFF_SERVES_READS |                   \
                SIM_OFF_LATE_REACTIONS | SIM_OFF_ONLY_STATES |                 \
                SIM_OFF_OWNS_STORAGE))

static const struct sim_off_reason rows[] = {
    {SIM_OFF_HIDES_LOG, "hides_log", "the node does not show its log"},
    {SIM_OFF_LATE_MESSAGES, "late_messages",
     "one step of the node may hold several events"},
    {SIM_OFF_TICKS, "ticks",
     "a deadline of the node need not be an election timeout"},
    {SIM_OFF_MEMBERS_AT_COMMIT, "members_at_commit",
     "the node changes its members only when their entry is committed"},
    {SIM_OFF_HIDES_COMMIT, "hides_commit",
     "the node does not show its commit index"},
    {SIM_OFF_LATE_COMMITS, "late_commits",
     "the node shows its commits only by what it applies, and late"},
    {SIM_OFF_HIDES_MEMBERS, "hides_members",
     "the node does not show which members it uses"},
    {SIM_OFF_HIDES_IMAGES, "hides_snapshots",
     "raftsim cannot see into the node's snapshots"},
    {SIM_OFF_NO_MESSAGE_READ, "opaque_messages",
     "raftsim cannot read the node's messages"},
    {SIM_OFF_SOME_MESSAGES_UNREAD, "some_opaque_messages",
     "raftsim cannot read some of the node's messages"},
    {SIM_OFF_LATE_AND_OPAQUE, "late_opaque_messages",
     "raftsim cannot tell whether the node acts on the vote that it shows"},
    {SIM_OFF_HIDES_VOTES, "hides_votes",
     "neither the node's state nor its messages show its votes"},
    {SIM_OFF_SERVES_READS, "serves_reads",
     "the node's own service answers the reads"},
    {SIM_OFF_LATE_REACTIONS, "late_reactions",
     "the node may react to a message late, which hides some violations"},
    {SIM_OFF_ONLY_STATES, "only_states",
     "the nodes' states without their messages show only some violations"},
    {SIM_OFF_OWNS_STORAGE, "owns_storage",
     "only a restart shows what the node's own storage has kept"},
};

const struct sim_off_reason *sim_off_reason(size_t number)
{
    return number < sizeof rows / sizeof *rows ? &rows[number] : NULL;
}

static uint32_t bits_if(bool condition, uint32_t reasons)
{
    return condition ? reasons : 0u;
}

/* Adds the reasons that follow from others. `type` may be NULL. */
static uint32_t add_implied(uint32_t reasons, const struct sim_node_type *type)
{
    bool is_late = (reasons & SIM_OFF_LATE_MESSAGES) != 0;
    bool is_opaque = (reasons & SIM_OFF_NO_MESSAGE_READ) != 0;
    return reasons | bits_if(is_late, SIM_OFF_LATE_REACTIONS) |
           bits_if(is_opaque, SIM_OFF_ONLY_STATES) |
           bits_if(is_late && is_opaque, SIM_OFF_LATE_AND_OPAQUE) |
           bits_if(is_opaque && sim_traits_of(type).hides_vote,
                   SIM_OFF_HIDES_VOTES);
}

static uint32_t reasons_of(const struct sim_node_type *type)
{
    struct sim_traits traits = sim_traits_of(type);
    bool hides_commit = traits.exempt.hidden_commit_index;
    bool hides_members = (type->shows & SIM_SHOWS_CONFIGURATION) == 0;
    return bits_if(traits.hides_log, SIM_OFF_HIDES_LOG) |
           bits_if(traits.exempt.late_outputs, SIM_OFF_LATE_MESSAGES) |
           bits_if((type->assumes & SIM_ASSUMES_TICKS) != 0, SIM_OFF_TICKS) |
           bits_if(traits.exempt.members_at_commit, SIM_OFF_MEMBERS_AT_COMMIT) |
           bits_if(hides_commit, SIM_OFF_HIDES_COMMIT) |
           bits_if(hides_commit && traits.exempt.late_outputs,
                   SIM_OFF_LATE_COMMITS) |
           bits_if(hides_members && (type->features & SIM_FEATURE_MEMBERS) != 0,
                   SIM_OFF_HIDES_MEMBERS) |
           bits_if(traits.hides_images &&
                       (type->features & SIM_FEATURE_SNAPSHOTS) != 0,
                   SIM_OFF_HIDES_IMAGES) |
           bits_if(traits.serves_reads, SIM_OFF_SERVES_READS) |
           bits_if(traits.owns_storage, SIM_OFF_OWNS_STORAGE) |
           bits_if(traits.hides_messages, SIM_OFF_NO_MESSAGE_READ);
}

uint32_t sim_off_for_type(const struct sim_node_type *type)
{
    return add_implied(reasons_of(type), type);
}

uint32_t sim_off_in_run(const struct sim_recorder *rec,
                        const struct sim_node_type *type)
{
    uint32_t reasons = type != NULL ? reasons_of(type) : 0u;
    if (rec->has_readable_messages) {
        /* What was seen counts for more than what was declared. */
        reasons &= ~(uint32_t)SIM_OFF_NO_MESSAGE_READ;
    }
    return add_implied(reasons | bits_if(rec->has_opaque_messages,
                                         rec->has_readable_messages
                                             ? SIM_OFF_SOME_MESSAGES_UNREAD
                                             : SIM_OFF_NO_MESSAGE_READ),
                       type);
}

const struct sim_off_reason *sim_off_why(const struct sim_rule *rule,
                                         uint32_t reasons)
{
    uint32_t fatal =
        rule->off_with | SIM_OFF_HIDES_LOG |
        bits_if((rule->off_with & SIM_OFF_SOME_MESSAGES_UNREAD) != 0,
                SIM_OFF_NO_MESSAGE_READ);
    const struct sim_off_reason *reason;
    for (size_t i = 0; (reason = sim_off_reason(i)) != NULL; i++) {
        if ((reason->bit & fatal & reasons) != 0) {
            break;
        }
    }
    return reason;
}

bool sim_off_can_see(const struct sim_rule *rule, uint32_t reasons)
{
    return sim_off_why(rule, reasons & ~PARTIAL_REASONS) == NULL;
}
