/* Checks that each committed entry is, and stays, on the disks of a quorum. A
 * full quorum includes a voter that is not a witness. A ruling holds the
 * configurations that may decide a commit. A check returns false on
 * violation. */
#include "sim/checks/safety/internal.h"
#include "sim/engine/node/half.h"

/* Returns the nodes, also crashed ones, whose disks hold `entry`, or had
 * reported it as durable before they lost it. */
static struct sim_set holders_of(const struct sim_checker *checker,
                                 sim_tip entry)
{
    struct sim_set holders = {{0}};
    for (uint32_t id = 1; id <= checker->n_nodes; id++) {
        const struct checker_node *node = &checker->nodes[id];
        if (sim_log_tree_contains(checker->tree, node->durable, entry) ||
            (node->lost != SIM_ROOT &&
             sim_log_tree_contains(checker->tree, node->lost, entry))) {
            sim_set_add(&holders, id);
        }
    }
    return holders;
}

/* Returns whether a voter that is not a witness is among `holders`. A witness
 * stores no commands, so they cannot be recovered from it. */
static bool has_full_holder(const struct sim_checker *checker,
                            const struct sim_configuration *configuration,
                            const struct sim_set *holders)
{
    struct sim_set voters =
        sim_set_union(&configuration->voters, &configuration->old_voters);
    for (uint32_t id = 1; id <= checker->n_nodes; id++) {
        if (sim_set_has(&voters, id) && sim_set_has(holders, id) &&
            !sim_set_has(&configuration->witnesses, id)) {
            return true;
        }
    }
    return false;
}

static bool is_full_quorum(const struct sim_checker *checker,
                           const struct sim_configuration *configuration,
                           const struct sim_set *holders)
{
    return configuration != NULL &&
           sim_configuration_is_quorum(configuration, holders) &&
           has_full_holder(checker, configuration, holders);
}

/* Returns the configuration in force at `entry` if half of its voters may
 * commit that entry, or else NULL. It has to be committed first, which may
 * happen in the same step. A later configuration in the same log does not
 * matter, because a candidate that has it has the entry too. */
static const struct sim_configuration *half_for(struct sim_checker *checker,
                                                sim_tip entry)
{
    if (!checker->exempt.commits_on_half) {
        return NULL;
    }
    sim_tip change = sim_log_tree_configuration(checker->tree, entry);
    const struct sim_configuration *members =
        sim_memberships_of(checker->memberships, entry);
    if (sim_log_tree_position(checker->tree, change).index <=
        checker->n_committed) {
        return members;
    }
    struct sim_set holders = holders_of(checker, change);
    return !checker->exempt.members_at_commit &&
                   is_full_quorum(checker, members, &holders)
               ? members
               : NULL;
}

static bool is_full_half(const struct sim_checker *checker,
                         const struct sim_configuration *configuration,
                         const struct sim_set *holders)
{
    return sim_is_half(configuration, holders) &&
           has_full_holder(checker, configuration, holders);
}

/* Returns the voter set in which `holders` lack a majority; sets `*name`. */
static const struct sim_set *
minority(const struct sim_configuration *configuration,
         const struct sim_set *holders, const char **name)
{
    *name = "voters";
    if (!sim_configuration_is_joint(configuration)) {
        return &configuration->voters;
    }
    if (!sim_set_has_majority(holders, &configuration->voters)) {
        *name = "new voters";
        return &configuration->voters;
    }
    *name = "old voters";
    return &configuration->old_voters;
}

/* Returns "committed entry 8 of term 3, but". `dropped` means that the node's
 * disk has lost an entry that was committed before. */
static struct sim_phrase describe_change(const struct sim_checker *checker,
                                         uint32_t id, sim_tip entry,
                                         bool dropped)
{
    return sim_phrase(!dropped ? "committed %s, but"
                      : !checker->nodes[id].has_lost_log
                          ? "dropped committed %s from disk, and now"
                          : "restarted without committed %s, and now",
                      checker__entry(checker, entry).text);
}

static bool report_only_witnesses(struct sim_checker *checker, uint32_t id,
                                  bool dropped, sim_tip entry)
{
    return checker__violate(checker,
                            dropped ? SIM_CHECK_DROPPED_BY_ALL_BUT_WITNESSES
                                    : SIM_CHECK_COMMITTED_BY_WITNESSES,
                            id, SIM_NONE,
                            "node %u %s the only voters that have it on disk "
                            "are witnesses, which do not store commands.",
                            id,
                            describe_change(checker, id, entry, dropped).text);
}

/* Returns a sentence on why exactly half are not enough, or else "". */
static const char *remark_on_half(const struct sim_checker *checker,
                                  const struct sim_configuration *configuration,
                                  const struct sim_set *holders)
{
    if (!sim_is_half(configuration, holders)) {
        return "";
    }
    return checker->exempt.commits_on_half
               ? " Half is enough only while the latest configuration is "
                 "committed and not joint."
               : " That is exactly half; " SIM_HALF_HINT ".";
}

/* Reports that only `holders` have `entry` on their disks. */
static bool report_minority(struct sim_checker *checker, uint32_t id,
                            bool dropped, sim_tip entry,
                            const struct checker_ruling *ruling,
                            const struct sim_set *holders)
{
    const struct sim_configuration *configuration = ruling->after;
    const char *name;
    const struct sim_set *voters = minority(configuration, holders, &name);
    char buffer[64];
    struct sim_text list = sim_text_in(buffer, sizeof buffer);
    uint32_t count = 0;
    for (uint32_t voter = 1; voter <= checker->n_nodes; voter++) {
        if (sim_set_has(voters, voter) && sim_set_has(holders, voter) &&
            ++count <= SIM_VIOLATION_MAX_NODES) {
            sim_text_add(&list, "%s%u", count == 1 ? "" : ", ", voter);
        }
    }
    sim_text_put(&list, count > SIM_VIOLATION_MAX_NODES ? " and more" : "");
    uint32_t n_voters = sim_set_count(voters);
    bool half_suffices = ruling->half == configuration && n_voters % 2 == 0 &&
                         !sim_configuration_is_joint(configuration);
    return checker__violate(
        checker,
        dropped ? SIM_CHECK_DROPPED_BY_MAJORITY
                : SIM_CHECK_COMMITTED_BY_MINORITY,
        id, SIM_NONE,
        "node %u %s it is on the disks of only %u of %u %s "
        "(%s%s); at least %u are required.%s",
        id, describe_change(checker, id, entry, dropped).text, count, n_voters,
        name,
        count == 0   ? "none"
        : count == 1 ? "node "
                     : "nodes ",
        buffer, n_voters / 2 + !half_suffices,
        dropped ? "" : remark_on_half(checker, configuration, holders));
}

/* Checks that a majority has `entry` on disk (paper, 5.3), in both halves of a
 * joint configuration (dissertation, 4.3), and not only witnesses. */
static bool on_quorum(struct sim_checker *checker, uint32_t id, bool dropped,
                      sim_tip entry, const struct checker_ruling *ruling)
{
    checker__count(checker, SIM_COMMITTED_ON_QUORUM);
    struct sim_set holders =
        dropped ? holders_of(checker, entry) : ruling->holders;
    if (is_full_quorum(checker, ruling->after, &holders) ||
        is_full_quorum(checker, ruling->before, &holders) ||
        is_full_half(checker, ruling->half, &holders) ||
        checker->exempt.hidden_log) {
        return true;
    }
    SHOW_TIP(checker, "committed", entry);
    sim_show_tally(&checker->evidence, "have it on disk", &holders,
                   ruling->after);
    if (sim_configuration_is_quorum(ruling->after, &holders) ||
        sim_is_half(ruling->half, &holders)) {
        return report_only_witnesses(checker, id, dropped, entry);
    }
    return report_minority(checker, id, dropped, entry, ruling, &holders);
}

/* Checks the second-latest configuration in the node's log, if committing
 * `entry` commits it too. It needs its own quorum, because it had to be
 * committed before the latest was appended. An example is a joint configuration
 * that is left in the step that commits it. */
static bool former_on_quorum(struct sim_checker *checker, uint32_t id,
                             sim_tip entry)
{
    const struct sim_log_tree *tree = checker->tree;
    sim_tip latest = sim_log_tree_configuration(tree, checker->nodes[id].tip);
    if (sim_log_tree_position(tree, latest).index <= checker->n_committed) {
        return true; /* and so is the one before, which may be gone */
    }
    sim_tip former =
        sim_log_tree_configuration(tree, sim_log_tree_parent(tree, latest));
    if (sim_log_tree_position(tree, former).index <= checker->n_committed ||
        !sim_log_tree_contains(tree, entry, former)) {
        return true;
    }
    struct checker_ruling own = {
        .after = sim_memberships_of(checker->memberships, former),
        .holders = holders_of(checker, former)};
    if (own.after == NULL) {
        return true; /* The latest hid it when it was appended. */
    }

    /* A change of learners alone does not have to be committed first. */
    const struct sim_configuration *older = sim_memberships_of(
        checker->memberships, sim_log_tree_parent(tree, former));
    return (older != NULL && sim_configuration_same_voters(older, own.after)) ||
           on_quorum(checker, id, false, former, &own);
}

/* Returns the index that a node had applied when it counted a majority. A node
 * that batches its outputs may have counted before its last batch. */
static uint64_t applied_by(const struct sim_checker *checker, uint32_t id)
{
    return checker->exempt.late_outputs ? checker->nodes[id].applied_before
                                        : checker->nodes[id].applied;
}

/* Checks the quorum of `entry` if members change at the commit. Node `id` may
 * have learned of the commit from a leader that has applied less. */
static bool on_committed_quorum(struct sim_checker *checker, uint32_t id,
                                sim_tip entry, struct checker_ruling *ruling)
{
    const struct checker_node *node = &checker->nodes[id];
    const struct checker_election *leader =
        checker__election(checker, node->term);
    uint64_t from = applied_by(checker, id);
    if (leader != NULL && applied_by(checker, leader->node) < from) {
        from = applied_by(checker, leader->node);
    }
    /* It does not decide about itself. */
    struct checker_span span =
        checker__span(checker, entry, from,
                      sim_log_tree_position(checker->tree, entry).index - 1);
    struct sim_set holders = holders_of(checker, entry);
    const struct sim_configuration *members = NULL;
    bool enough = false;
    *ruling = (struct checker_ruling){
        .after = sim_memberships_of(checker->memberships, SIM_ROOT),
        .half = half_for(checker, entry),
        .holders = holders};
    while (!enough && checker__next(checker, &span, &members)) {
        if (members != NULL) { /* reported when it came */
            ruling->after = members;
            enough = is_full_quorum(checker, members, &holders);
        }
    }
    return on_quorum(checker, id, false, entry, ruling);
}

bool checker__on_disks(struct sim_checker *checker, uint32_t id, sim_tip entry)
{
    struct sim_set holders = holders_of(checker, entry);
    sim_set_add(&holders, id);
    sim_tip ruled = checker->exempt.members_at_commit
                        ? sim_log_tree_parent(checker->tree, entry)
                        : entry;
    const struct sim_configuration *members =
        sim_memberships_of(checker->memberships, ruled);
    return members == NULL || sim_configuration_is_quorum(members, &holders) ||
           sim_is_half(half_for(checker, entry), &holders);
}

/* Returns the latest configuration in the log of the node that has counted the
 * quorum. A leader that shows its state late may tell a follower first. */
static const struct sim_configuration *
members_of_counter(struct sim_checker *checker, uint32_t id, sim_tip entry,
                   const struct sim_set *holders)
{
    const struct checker_node *node = &checker->nodes[id];
    const struct checker_election *leader =
        checker->exempt.late_outputs ? checker__election(checker, node->term)
                                     : NULL;
    const struct sim_configuration *leaders =
        leader != NULL &&
                sim_log_tree_contains(checker->tree, leader->tip, entry)
            ? sim_memberships_of(checker->memberships, leader->tip)
            : NULL;
    return is_full_quorum(checker, leaders, holders)
               ? leaders
               : sim_memberships_of(checker->memberships, node->tip);
}

bool checker__quorum(struct sim_checker *checker, uint32_t id, sim_tip entry,
                     struct checker_ruling *ruling)
{
    if (checker->exempt.members_at_commit) {
        return on_committed_quorum(checker, id, entry, ruling);
    }
    const struct sim_set holders = holders_of(checker, entry);
    *ruling = (struct checker_ruling){
        .after = members_of_counter(checker, id, entry, &holders),
        .before = sim_memberships_of(checker->memberships, entry),
        .half = half_for(checker, entry),
        .holders = holders};
    return former_on_quorum(checker, id, entry) &&
           on_quorum(checker, id, false, entry, ruling);
}

/* Returns the node to name if too few disks have the committed `entry` after a
 * restart of node `id`. A program's memory stands in for its disk, so it may
 * lose a copy that it had never stored. If the commit did not rely on that
 * copy, the fault lies with a node that has lost its own before. */
static uint32_t find_loser(const struct sim_checker *checker, uint32_t id,
                           sim_tip entry)
{
    const struct sim_set *relied_on = &checker->ruling.holders;
    bool may_have_promised = checker->nodes[id].sent_index >=
                             sim_log_tree_position(checker->tree, entry).index;
    if (!checker->traits.owns_storage ||
        (sim_set_has(relied_on, id) && may_have_promised)) {
        return id;
    }
    const struct sim_set holders = holders_of(checker, entry);
    struct sim_set losers = sim_set_without(relied_on, &holders);
    sim_set_remove(&losers, id);
    return sim_set_is_empty(&losers) ? id : sim_set_next(&losers, SIM_NONE);
}

bool checker__store(struct sim_checker *checker, uint32_t id, sim_tip durable)
{
    sim_tip before = checker->nodes[id].durable;
    checker->nodes[id].durable = durable;
    if (checker->n_committed == 0 ||
        sim_log_tree_contains(checker->tree, durable, before)) {
        return true;
    }
    checker->nodes[id].has_lost_log =
        checker->traits.owns_storage && !checker->nodes[id].alive;

    /* After a commit by a minority, only a disk that loses it is at fault. */
    sim_tip committed = checker__committed(checker, checker->n_committed)->tip;
    if (checker->survived.checks != 0 &&
        (!sim_log_tree_contains(checker->tree, before, committed) ||
         sim_log_tree_contains(checker->tree, durable, committed))) {
        return true;
    }
    /* A disk may drop what is committed as long as a majority keeps it: an old
     * leader can still overwrite a server that the new one has not reached. A
     * majority of those who decided kept it so far, whoever is a member since:
     * they acknowledged it in the term that committed it, so that only leaders
     * that have it can still reach them. If none does now, it is this disk's
     * doing. */
    return on_quorum(checker, find_loser(checker, id, committed), true,
                     committed, &checker->ruling);
}
