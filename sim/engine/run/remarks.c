/* Finds the parts of a scenario that a finished run did not test, such as a
 * fault that never happened. Each becomes a remark: a note to the user. */
#include <string.h>

#include "sim/base/remarks.h"
#include "sim/base/text.h"
#include "sim/checks/safety/survivable.h"
#include "sim/engine/clients/clients.h"
#include "sim/engine/faults/operator.h"
#include "sim/engine/random/distribution.h"
#include "sim/engine/run/expectations.h"
#include "sim/engine/run/internal.h"
#include "sim/engine/world/network.h"
#include "sim/scenario/parsed.h"

static void remark_no_reply(const struct sim_simulation *simulation,
                            struct sim_remarks *remarks)
{
    if (simulation->scenario->workload.clients > 0 && !simulation->got_reply &&
        !simulation->cluster->traits.lacks_service) {
        sim_remarks_add(remarks, SIM_REMARK_NOT_HEARD, "/workload",
                        "no client was ever answered by a server; for a run "
                        "without clients, write \"clients\": 0");
    }
}

/* Remarks on scripted clients that asked only unreachable servers. A client
 * that asks only once is often meant to get no answer. */
static void remark_script(const struct sim_simulation *simulation,
                          struct sim_remarks *remarks)
{
    const struct sim_scenario *scenario = simulation->scenario;
    for (uint32_t i = 0; i < scenario->n_faults; i++) {
        if (!scenario->faults[i].action.once &&
            !sim_clients_was_heard(simulation->clients, i + 1,
                                   scenario->duration_us)) {
            struct sim_phrase pointer = sim_phrase("/faults/%u", (unsigned)i);
            sim_remarks_add(
                remarks,
                scenario->faults[i].optional ? SIM_REMARK_OPTIONAL
                                             : SIM_REMARK_NOT_HEARD,
                pointer.text,
                "no server answered the client of this fault within "
                "the \"duration\"");
        }
    }
}

/* Remarks on random faults and message rules that never took effect. */
static void remark_chances(const struct sim_simulation *simulation,
                           struct sim_remarks *remarks)
{
    const struct sim_scenario *scenario = simulation->scenario;
    struct sim_network_counts network =
        sim_network_counts(simulation->cluster->network);
    if (scenario->network.drop_ppm > 0 && network.dropped == 0) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, "/network/drop",
                        "no message was lost");
    }
    if (scenario->network.duplicate_ppm > 0 && network.duplicated == 0) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, "/network/duplicate",
                        "no message arrived twice");
    }
    if (scenario->disk_fsync_error_ppm > 0 &&
        simulation->cluster->counts.write_errors == 0) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, "/disk/fsync_errors",
                        "no write failed");
    }
    for (uint32_t i = 0; i < scenario->n_rules; i++) {
        if (!sim_network_has_used(simulation->cluster->network, i)) {
            struct sim_phrase pointer =
                sim_phrase("/network/messages/%u", (unsigned)i);
            sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, pointer.text,
                            "no message matched this rule");
        }
    }
}

/* Remarks on requests that a kit or sim/library.h has kept from the Raft. */
static void remark_screened(const struct sim_simulation *simulation,
                            struct sim_remarks *remarks)
{
    uint32_t node = sim_operator_count(simulation->op).screened_by;
    if (node != SIM_NONE) {
        sim_remarks_add(
            remarks, SIM_REMARK_NEVER_STRUCK, "/faults",
            "a request with \"ask\" did not reach the code of node %u, because "
            "that node did not lead; declare %s to test that",
            (unsigned)node,
            simulation->cluster->traits.uses_library_header
                ? "SIM_PERMITS_REQUESTS_AT_ANY_NODE"
                : "the feature \"requests_at_any_node\"");
    }
}

/* Remarks on host settings that this implementation does not permit. */
static void remark_host(const struct sim_cluster *cluster,
                        struct sim_remarks *remarks)
{
    const struct sim_scenario *scenario = cluster->scenario;
    if (sim_distribution_longest_us(&scenario->host.timer) > 0 &&
        (cluster->type->assumes & SIM_ASSUMES_TICKS) != 0) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, "/host/timer",
                        "no timer was late, because the nodes count ticks");
    }
    if (sim_distribution_longest_us(&scenario->snapshot_save) > 0 &&
        cluster->type->begin_snapshot == NULL) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK, "/snapshots/save",
                        "no snapshot was late, because the adapter does not "
                        "have begin_snapshot()");
    }
    if (scenario->raft.corrupt_messages_ppm > 0 &&
        (cluster->type->permits & SIM_PERMITS_CORRUPT_MESSAGES) == 0) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK,
                        "/raft/corrupt_messages",
                        "no message was damaged, because the adapter does not "
                        "permit that");
    }
}

/* Remarks on settings that a child process with its own storage ignores. */
static void remark_storage(const struct sim_cluster *cluster,
                           struct sim_remarks *remarks)
{
    const struct sim_scenario *scenario = cluster->scenario;
    bool lies = false;
    for (uint32_t node = 1; node <= scenario->nodes; node++) {
        lies = lies || sim_scenario_disk(scenario, node).fsync_lie_ppm > 0;
    }
    if (lies && cluster->traits.owns_storage) {
        sim_remarks_add(remarks, SIM_REMARK_NO_EFFECT, "/disk/fsync_lies",
                        "no fsync lied, because the program stores its data "
                        "itself");
    }
    if (scenario->n_members > 0 && cluster->traits.hides_role &&
        sim_cluster_can(cluster, SIM_FEATURE_MEMBERS)) {
        sim_remarks_add(remarks, SIM_REMARK_NO_EFFECT, "/members",
                        "all nodes began as voters, because the program forms "
                        "its cluster itself");
    }
    if (scenario->n_initial > 0 && cluster->traits.owns_storage &&
        cluster->traits.refuses_initial_logs) {
        sim_remarks_add(remarks, SIM_REMARK_NO_EFFECT, "/initial",
                        "all disks began empty, because the program stores its "
                        "data itself");
    }
}

/* Adds the remarks that need no run, but not on nemeses that never strike. */
static void remark_scenario(const struct sim_scenario *scenario,
                            struct sim_remarks *remarks)
{
    struct sim_remarks shown = {0};
    sim_scenario_remark(scenario, &shown);
    for (size_t i = 0; i < shown.count; i++) {
        if (strncmp(shown.items[i].pointer, "/nemeses/", 9) != 0 ||
            shown.items[i].kind == SIM_REMARK_EACH_ALONE) {
            sim_remarks_add(remarks, shown.items[i].kind,
                            shown.items[i].pointer, "%s", shown.items[i].text);
        }
    }
    sim_remarks_clear(&shown);
}

const char *sim_simulation_idle_program(struct sim_simulation *simulation)
{
    return sim_client_programs_are_idle(simulation->cluster)
               ? sim_client_programs_gap(simulation->cluster)
               : NULL;
}

void sim_simulation_remark(struct sim_simulation *simulation,
                           struct sim_remarks *remarks)
{
    remark_scenario(simulation->scenario, remarks);
    sim_faults_remark(simulation->faults, simulation->ended, remarks);
    sim_expect_remark(simulation->expect, simulation->scenario, remarks);
    if (simulation->ended) {
        remark_no_reply(simulation, remarks);
        remark_script(simulation, remarks);
        remark_chances(simulation, remarks);
        remark_screened(simulation, remarks);
        remark_host(simulation->cluster, remarks);
        remark_storage(simulation->cluster, remarks);
    }
    for (size_t bit = 0; sim_survivable_name(bit) != NULL; bit++) {
        if ((simulation->result.survived >> bit & 1) != 0) {
            sim_remarks_add(remarks, SIM_REMARK_SURVIVED,
                            sim_survivable_name(bit),
                            "failed, and the run went on");
        }
    }
    if (simulation->result.has_piled_up) {
        sim_remarks_add(remarks, SIM_REMARK_PILED_UP, "/expect/no_leaks", "%s",
                        simulation->leaks.remark);
    }
    if (simulation->result.had_late_campaign) {
        sim_remarks_add(remarks, SIM_REMARK_LATE_CAMPAIGN, "/expect/settles",
                        "a majority worked without a leader from %s to %s, and "
                        "began no new term in those five election timeouts",
                        sim_time(simulation->vacancy.late_from_us).text,
                        sim_time(simulation->vacancy.late_until_us).text);
    }
    const struct sim_run_result *result = &simulation->result;
    if (result->lacks_demotion || result->lacks_return) {
        sim_remarks_add(
            remarks, SIM_REMARK_NOT_CHECKED, "/expect/keeps_promises",
            "the leader did not take the request: %s%s%s",
            result->lacks_demotion ? "making a voter a learner" : "",
            result->lacks_demotion && result->lacks_return ? ", and " : "",
            result->lacks_return ? "adding a removed server again" : "");
    }
    const char *gap = sim_client_programs_gap(simulation->cluster);
    if (simulation->ended && gap != NULL) {
        sim_remarks_add(remarks, SIM_REMARK_NOT_HEARD, "/duration", "%s", gap);
    } else if (simulation->was_idle &&
               simulation->cluster->traits.lacks_service) {
        sim_remarks_add(remarks, SIM_REMARK_NOT_HEARD, "/duration",
                        "no client program was seen to succeed in this time, "
                        "so no fault met a cluster that was seen to work; a "
                        "program has to flush each line");
    } else if (simulation->result.no_fault_stayed &&
               simulation__lacks_last_write(simulation)) {
        sim_remarks_add(remarks, SIM_REMARK_NEVER_STRUCK,
                        "/expect/despite_faults",
                        "progress was not checked at the end, because the "
                        "client programs had exited, did not flush their "
                        "lines, or did not try to write at each node");
    } else if (simulation->was_idle) {
        sim_remarks_add(remarks, SIM_REMARK_NOT_HEARD, "/duration",
                        "no write was answered with OK in this time, so no "
                        "fault met a cluster that was seen to work");
    } else if (simulation->result.no_fault_stayed) {
        sim_remarks_add(
            remarks, SIM_REMARK_NEVER_STRUCK, "/expect/despite_faults",
            "no fault stayed to the end, because there was none, or "
            "because a correct Raft need not work with it");
    }
    simulation__remark_unchecked(simulation, remarks);
}
