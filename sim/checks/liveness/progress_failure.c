/* Reports failures of liveness, and says what a failed wait has lacked. */
#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#include "sim/checks/liveness/progress_internal.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/evidence.h"

void sim_progress_fail(struct sim_progress *progress, enum sim_check check,
                       struct sim_symptom symptom, struct sim_text *text)
{
    assert(sim_check_property(check) == SIM_PROGRESS);
    struct sim_cluster *cluster = progress->cluster;
    if (symptom.time.until_us == 0) {
        symptom.time.until_us = cluster->now_us;
    }
    symptom.stalls = true;
    if (!progress->missed.stalls) {
        progress->missed = symptom;
    }
    sim_checker_set_time(cluster->checker, cluster->step, cluster->now_us);
    if (check == SIM_CHECK_NOT_RECOVERED_IN_TIME) {
        sim_checker_progress(cluster->checker, false, text->bytes);
    } else {
        sim_checker_unserved(cluster->checker, check, text->bytes);
    }
    free(text->bytes);
}

void progress__fail_for_needed_probe(struct sim_progress *progress)
{
    const struct sim_settling *settling = &progress->settling;
    struct sim_cluster *cluster = progress->cluster;
    assert(progress->was_stuck);
    assert(settling->laggard != SIM_NONE);
    assert(settling->still_since_us <= progress->since_us);
    assert(settling->elections == cluster->counts.elections);

    struct sim_text text = {0};
    sim_text_add(&text,
                 "node %u lacked the committed entry %" PRIu64
                 " from %s to %s, although node %u led and could reach it. It "
                 "got that entry only when a new command came. A leader has to "
                 "send the missing entries in any case (paper, Figure 2).",
                 settling->laggard, settling->index,
                 sim_time(settling->still_since_us).text,
                 sim_time(progress->since_us).text, cluster->leader);
    struct sim_evidence *evidence = sim_checker_new_evidence(cluster->checker);
    sim_show_node(evidence, "stays behind", settling->laggard);
    sim_show_index(evidence, "its log ended at", settling->laggard_last);
    sim_show_index(evidence, "committed", settling->index);
    sim_progress_fail(
        progress, SIM_CHECK_ENTRIES_WAIT_FOR_COMMAND,
        (struct sim_symptom){.kind = SIM_SYMPTOM_STRAGGLER,
                             .node = settling->laggard,
                             .time.from_us = settling->still_since_us},
        &text);
}

static bool leads_old_term(const struct sim_cluster *cluster, uint32_t node)
{
    const struct sim_view *view = &cluster->machines[node].view;
    return node != SIM_NONE && cluster->leader != SIM_NONE &&
           view->role == SIM_LEADER &&
           view->hard_state.term <
               cluster->machines[cluster->leader].view.hard_state.term;
}

/* Finds what a wait still lacks, as a topic and in words. */
static void find_missing(const struct sim_progress *progress,
                         struct sim_symptom *symptom, struct sim_text *text)
{
    const struct sim_cluster *cluster = progress->cluster;
    uint32_t straggler = progress__find_straggler(progress);
    uint32_t exited = progress__find_exited(progress, PROGRESS_ENDLESS_EXITS);
    if (exited != SIM_NONE) {
        symptom->kind = SIM_SYMPTOM_STRAGGLER;
        symptom->node = exited;
        sim_text_add(text,
                     "node %u has exited %u times, and still does not stay up",
                     exited, cluster->machines[exited].exits);
    } else if (!progress->committed && sim_has_no_leader(cluster)) {
        symptom->kind = SIM_SYMPTOM_FEW_ELECTIONS;
        sim_text_put(text, "there is no leader");
    } else if (!progress->committed) {
        symptom->kind = SIM_SYMPTOM_FEW_COMMITS;
        if (cluster->leader != SIM_NONE) {
            sim_text_add(text, "node %u leads, but ", cluster->leader);
        }
        sim_text_put(text, cluster->traits.lacks_service
                               ? "the client programs could not write"
                           : cluster->traits.serves_writes
                               ? "no new write was answered with OK"
                               : "no new command was committed and applied");
    } else if (straggler != SIM_NONE) {
        uint64_t applied = cluster->machines[straggler].last_applied;
        symptom->kind = sim_has_no_leader(cluster) ? SIM_SYMPTOM_FEW_ELECTIONS
                                                   : SIM_SYMPTOM_STRAGGLER;
        symptom->node = straggler;
        sim_text_add(text, "node %u ", straggler);
        if (leads_old_term(cluster, straggler)) {
            sim_text_add(
                text,
                "leads term %" PRIu64 ", although term %" PRIu64
                " has a leader, and ",
                cluster->machines[straggler].view.hard_state.term,
                cluster->machines[cluster->leader].view.hard_state.term);
        }
        sim_text_put(text, "has applied ");
        if (applied > 0) {
            sim_text_add(text, "only %" PRIu64, applied);
        } else {
            sim_text_put(text, "none");
        }
        sim_text_add(text, " of the first %" PRIu64 " entries",
                     progress->needs_index);
    } else if (sim_has_no_leader(cluster)) {
        symptom->kind = SIM_SYMPTOM_FEW_ELECTIONS;
        sim_text_put(text, "there is no longer a leader");
    } else {
        assert(progress__why_unconverged(progress) != NULL);
        sim_text_add(text, "node %u leads, but %s", cluster->leader,
                     progress__why_unconverged(progress));
    }
}

static void add_time(const struct sim_progress *progress, struct sim_text *text)
{
    const struct sim_cluster *cluster = progress->cluster;
    const struct sim_livelock *livelock = &progress->livelock;
    const struct sim_laggard *laggard = &progress->laggard;
    const struct sim_machine *machine = &cluster->machines[laggard->node];
    if (progress->livelocked == SIM_LIVELOCK_OF_ALL) {
        sim_text_add(text,
                     ". The wait has ended early: %" PRIu64
                     " messages have arrived since %s, and nothing was "
                     "committed or applied. A larger \"progress_within\" waits "
                     "longer",
                     cluster->counts.messages_delivered - livelock->messages,
                     sim_time(livelock->since_us).text);
    } else if (progress->livelocked != SIM_LIVELOCK_NONE) {
        sim_text_add(text,
                     ". The wait has ended early: since %s, node %u has "
                     "received %" PRIu64 " messages with %" PRIu64
                     " KiB, and has not advanced. A larger \"progress_within\" "
                     "waits longer",
                     sim_time(laggard->since_us).text, laggard->node,
                     machine->messages_received - laggard->messages,
                     (machine->bytes_received - laggard->bytes) / 1024);
    } else {
        uint64_t waited_us = cluster->now_us - progress->since_us;
        sim_text_add(text, " %s after %s (\"progress_within\"%s)",
                     sim_span(waited_us).text,
                     sim_time(progress->since_us).text,
                     waited_us > cluster->scenario->expect.progress_within_us
                         ? ", and more for a follower that was getting nearer"
                         : "");
    }
}

static void name_stall(const struct sim_progress *progress)
{
    enum sim_stall_kind kind = SIM_STALL_UNNAMED;
    if (progress->cluster->traits.hides_commits) {
        kind = SIM_STALL_NO_WRITE_SERVED;
    } else if (progress->missed.kind == SIM_SYMPTOM_FEW_ELECTIONS) {
        kind = SIM_STALL_NO_LEADER;
    } else if (progress->missed.kind == SIM_SYMPTOM_FEW_COMMITS) {
        kind = SIM_STALL_NO_COMMIT;
    } else if (progress->missed.kind == SIM_SYMPTOM_STRAGGLER) {
        kind = SIM_STALL_FOLLOWER_BEHIND;
    }
    sim_checker_stall_is(progress->cluster->checker, kind, SIM_NONE);
}

void progress__fail_wait(struct sim_progress *progress)
{
    /* The wait was fair: the probe was sent, no host was late, and only a
     * livelock has cut the time short. */
    const struct sim_cluster *cluster = progress->cluster;
    assert(!progress->waits);
    assert(!progress->holds_probe);
    assert(cluster->late_until_us <= progress->since_us);
    if (progress->livelocked == SIM_LIVELOCK_NONE) {
        assert(cluster->now_us - progress->since_us >=
               cluster->scenario->expect.progress_within_us);
    }

    struct sim_symptom symptom = {.time.from_us = progress->since_us};
    struct sim_text text = {0};
    if (progress->tolerance.is_demanded) {
        sim_text_put(&text, "with ");
        sim_tolerance_add_faults(&text, &progress->tolerance);
        sim_text_put(&text, " and a majority working, ");
    }
    find_missing(progress, &symptom, &text);
    add_time(progress, &text);
    sim_cluster_add_failed_calls(&text, cluster, false);

    /* Tolerating faults and recovering from them are different checks. */
    if (progress->tolerance.is_demanded) {
        sim_text_put(&text, ".");
        sim_progress_fail(progress,
                          symptom.kind == SIM_SYMPTOM_STRAGGLER
                              ? SIM_CHECK_FOLLOWER_LEFT_BEHIND
                              : SIM_CHECK_MINORITY_NOT_TOLERATED,
                          symptom, &text);
    } else {
        sim_progress_fail(progress, SIM_CHECK_NOT_RECOVERED_IN_TIME, symptom,
                          &text);
        name_stall(progress);
    }

    /* These causes say more than the symptom, so they name the stall. */
    if (progress__find_exited(progress, PROGRESS_ENDLESS_EXITS) != SIM_NONE) {
        sim_checker_stall_is(progress->cluster->checker,
                             SIM_STALL_KEEPS_EXITING, symptom.node);
    } else if (leads_old_term(progress->cluster, symptom.node)) {
        sim_checker_stall_is(progress->cluster->checker, SIM_STALL_OLD_LEADER,
                             symptom.node);
    }
}
