#include "sim/liveness/last_reads.h"

#include "sim/clients/service.h"

static bool is_possible(struct sim_last_reads *reads)
{
    return reads->tolerance->is_demanded
               ? sim_majority_tolerates_faults(reads->tolerance)
               : sim_faults_is_calm(reads->faults);
}

/* Returns false if no key is left. */
static bool read_next(struct sim_last_reads *reads)
{
    struct sim_cluster *cluster = reads->cluster;
    struct sim_client_action action;
    if (!sim_clients_read_back(reads->clients, cluster->now_us, &reads->key,
                               &action)) {
        return false;
    }
    reads->client = action.client;
    reads->asked_us = cluster->now_us;
    sim_cluster_carry_out(cluster, &action);
    return true;
}

static void fail(struct sim_last_reads *reads)
{
    struct sim_cluster *cluster = reads->cluster;
    char words[320 + SIM_FAILED_CALLS_SIZE];
    struct sim_text text = sim_text_in(words, sizeof words);
    uint32_t size;
    const uint8_t *key = sim_clients_key(reads->clients, reads->key, &size);
    sim_text_put(&text, "after the run, with ");
    sim_tolerance_add_faults(&text, reads->tolerance);
    sim_text_add(
        &text,
        ", a client asked to read %.*s at %s and got no answer in time, "
        "although a write of that key was answered with OK",
        (int)size, (const char *)key, sim_seconds(reads->asked_us).text);
    sim_cluster_add_failed_calls(&text, cluster, true);
    sim_text_put(&text, ".");
    reads->missed =
        (struct sim_question){.topic = SIM_TOPIC_FEW_READS,
                              .time = {reads->asked_us, cluster->now_us},
                              .count = 1,
                              .stalls = true};
    sim_checker_set_time(cluster->checker, cluster->step, cluster->now_us);
    sim_show_words(sim_checker_new_evidence(cluster->checker),
                   "a client asked in vain", "to read");
    sim_checker_unserved(cluster->checker, SIM_CHECK_CLIENTS_NOT_SERVED, words);
}

/* The client's own timeouts are the events at which its time is looked at. */
bool sim_last_reads_go_on(struct sim_last_reads *reads)
{
    const struct sim_cluster *cluster = reads->cluster;
    uint64_t within_us = cluster->scenario->expect.progress_within_us;
    if (reads->is_over || !cluster->traits.hides_commits ||
        within_us == SIM_UNLIMITED) {
        return false;
    }
    if (reads->key == 0 || sim_clients_is_done(reads->clients, reads->client)) {
        reads->is_over = !is_possible(reads) || !read_next(reads);
    } else if (cluster->now_us - reads->asked_us >= within_us) {
        reads->is_over = true;
        if (cluster->checker != NULL && is_possible(reads)) {
            fail(reads);
        }
    }
    return !reads->is_over;
}
