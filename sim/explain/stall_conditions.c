/* Says which faults were active in the time of a symptom, and whether the
 * network, the disks or the hosts were slow. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/numbers.h"
#include "sim/configuration.h"
#include "sim/explain/epochs.h"
#include "sim/explain/internal.h"
#include "sim/explain/stall_internal.h"
#include "sim/node.h"
#include "sim/record/timeline.h"
#include "sim/stall/throughput.h"
#include "sim/world/host.h"

/* A delay is worth a sentence from this part of an election timeout on. */
#define NOTABLE_PART 8u

static struct sim_phrase span(struct sim_interval time)
{
    return sim_phrase("from %s to %s", sim_seconds(time.from_us).text,
                      sim_seconds(time.until_us).text);
}

/* --- faults --------------------------------------------------------------- */

static const struct {
    uint32_t state;
    uint32_t unless; /* A state that has its own row, and says more. */
    const char *one, *many;
} node_faults[] = {
    {SIM_STATE_REFUSING, 0, "refused to start from its corrupted disk",
     "refused to start from their corrupted disks"},
    {SIM_STATE_DOWN, SIM_STATE_REFUSING, "was down", "were down"},
    {SIM_STATE_BUSY, 0, "waited for its state machine",
     "waited for their state machines"},
    {SIM_STATE_PAUSED, SIM_STATE_BUSY, "was paused", "were paused"},
    {SIM_STATE_DISK_HUNG, 0, "had a disk that hung", "had disks that hung"},
    {SIM_STATE_DISK_FAULTY, SIM_STATE_DISK_HUNG, "had a slow or failing disk",
     "had slow or failing disks"},
    {SIM_STATE_CLOCK_FAULTY, 0, "had a faulty clock", "had faulty clocks"},
    {SIM_STATE_CALLS_FAIL, 0, "had calls that failed", "had calls that failed"},
    {SIM_STATE_NO_CLIENTS, 0, "was cut off from clients",
     "were cut off from clients"},
};

static void say_node_fault(struct sim_text *text, const struct why_stall *stall,
                           size_t row)
{
    const struct sim_timeline *timeline = &stall->rec->timeline;
    uint32_t state = node_faults[row].state;
    uint32_t unless = node_faults[row].unless;
    struct sim_set nodes = {{0}};
    struct sim_extent most = {0};
    bool is_one_span = true;
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        struct sim_extent own =
            sim_timeline_extent(timeline, stall->time, node, state);
        if (own.us == 0 ||
            (unless != 0 &&
             sim_timeline_extent(timeline, stall->time, node, unless).us ==
                 own.us)) {
            continue;
        }
        is_one_span = is_one_span && own.us == sim_length_us(own.longest) &&
                      (most.us == 0 ||
                       (own.us == most.us && own.last_us == most.last_us));
        most = own.us > most.us ? own : most;
        sim_set_add(&nodes, node);
    }
    if (most.us == 0) {
        return;
    }

    bool is_one = sim_set_count(&nodes) == 1;
    struct sim_phrase when =
        is_one_span
            ? span(most.longest)
            : sim_phrase("at times, for %s%s in all", is_one ? "" : "up to ",
                         sim_seconds(most.us).text);
    why__say(text, "%s %s %s", sim_rec_nodes(&nodes).text,
             is_one ? node_faults[row].one : node_faults[row].many, when.text);
}

/* Says which faults of links lasted longest without a change. */
static void say_links(struct sim_text *text, const struct why_stall *stall)
{
    const struct sim_timeline *timeline = &stall->rec->timeline;
    struct {
        char faults[256];
        struct sim_interval time;
    } longest = {.faults = ""}, current = {.faults = ""};
    uint64_t all_us = 0;
    uint64_t from_us = stall->time.from_us;
    for (size_t i = sim_timeline_find(timeline, from_us);
         from_us < stall->time.until_us; i++) {
        char faults[sizeof current.faults];
        struct sim_text words = sim_text_in(faults, sizeof faults);
        uint64_t until_us = i + 1 < timeline->count
                                ? sim_timeline_get(timeline, i + 1)->from_us
                                : SIM_NEVER;
        until_us = sim_min(until_us, stall->time.until_us);
        why__add_link_faults(&words, sim_timeline_get(timeline, i));

        if (strcmp(faults, current.faults) != 0) {
            memcpy(current.faults, faults, sizeof faults);
            current.time.from_us = from_us;
        }
        if (words.size > 0) {
            current.time.until_us = until_us;
            all_us += until_us - from_us;
            if (sim_length_us(current.time) > sim_length_us(longest.time)) {
                longest = current;
            }
        }
        from_us = until_us;
    }

    if (all_us > 0) {
        why__say(text, "%s, %s", span(longest.time).text, longest.faults);
    }
    if (all_us > sim_length_us(longest.time)) {
        why__say(text, "links had faults for %s in all",
                 sim_seconds(all_us).text);
    }
}

static void say_majority(struct sim_text *text, const struct why_stall *stall)
{
    const struct sim_timeline *timeline = &stall->rec->timeline;
    struct sim_extent lack = sim_timeline_extent(
        timeline, stall->time, SIM_NONE, SIM_STATE_NO_MAJORITY);
    if (lack.us == 0) {
        return;
    }

    const struct sim_epoch *epoch =
        sim_timeline_at(timeline, lack.longest.from_us);
    struct sim_text voters = {0};
    struct sim_configuration members = epoch->members;
    members.witnesses = (struct sim_set){{0}};
    sim_rec_add_voters(&voters, &members);
    why__say(text,
             (epoch->of[SIM_NONE].states & SIM_STATE_ONLY_WITNESSES) != 0
                 ? "for %s, only witnesses, which never lead, reached a "
                   "majority of the voters (%s)"
                 : "for %s, no majority of the voters (%s) was working and "
                   "connected",
             sim_seconds(lack.us).text, voters.bytes);
    free(voters.bytes);
}

/* Says which nodes went down more often than the time that they were down
 * shows. */
static void say_crashes(struct sim_text *text, const struct why_stall *stall)
{
    struct why_tally crashes = {.count = 0};
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        uint64_t count = stall->activity->nodes[node].crashes;
        bool was_down = sim_timeline_extent(&stall->rec->timeline, stall->time,
                                            node, SIM_STATE_DOWN)
                            .us > 0;
        why__tally(&crashes, node, count > was_down ? count : 0);
    }
    if (crashes.count > 0) {
        why__say(text, "%s went down %s", sim_rec_nodes(&crashes.nodes).text,
                 why__times(crashes.count).text);
    }
}

/* Says that no fault struck, or names the last. A jump of a clock takes no
 * time, so no other sentence has it. */
static void say_no_lasting_fault(struct sim_text *text,
                                 const struct why_stall *stall)
{
    /* The time of a stall begins after the last fault, in the same instant. */
    uint64_t first_us = stall->time.from_us + stall->symptom->stalls;
    for (uint32_t at = stall->activity->end; at-- > stall->activity->first;) {
        const struct rec_record *r = sim_rec_get(stall->rec, at);
        if (r->kind == REC_EVENT && r->rare->event->kind == SIM_WORLD_FAULT &&
            r->time_us >= first_us) {
            struct sim_text fault = {0};
            why__describe_event(stall->rec, at, &fault);
            why__say(text, "no fault lasted, and the last one struck at %s: %s",
                     sim_seconds(r->time_us).text, fault.bytes);
            free(fault.bytes);
            return;
        }
    }
    why__say(text, "%s, no node, link or disk had a fault",
             span(stall->time).text);
}

/* A scenario may give a clock its rate for the whole run, without a fault. */
static void say_clocks(struct sim_text *text, const struct why_stall *stall)
{
    const struct sim_timeline *timeline = &stall->rec->timeline;
    size_t last = sim_timeline_find(timeline, stall->time.until_us - 1);
    struct sim_set wrong = {{0}};
    uint64_t most_ppm = 0;
    bool is_slow = false;
    bool is_fast = false;
    for (size_t i = sim_timeline_find(timeline, stall->time.from_us); i <= last;
         i++) {
        const struct sim_epoch *epoch = sim_timeline_get(timeline, i);
        for (uint32_t node = 1; node <= epoch->n; node++) {
            int32_t rate_ppm = epoch->of[node].rate_ppm;
            if (sim_epoch_has_wrong_clock(epoch, node)) {
                sim_set_add(&wrong, node);
                most_ppm = sim_max(most_ppm, (uint64_t)abs(rate_ppm));
                is_slow = is_slow || rate_ppm < 0;
                is_fast = is_fast || rate_ppm > 0;
            }
        }
    }

    if (most_ppm > 0) {
        why__say(text, "the clock%s of %s ran up to %s too %s%s%s",
                 sim_set_count(&wrong) > 1 ? "s" : "",
                 sim_rec_nodes(&wrong).text,
                 sim_percent((uint32_t)most_ppm).text, is_fast ? "fast" : "",
                 is_fast && is_slow ? " or too " : "", is_slow ? "slow" : "");
    }
}

/* --- the scenario's own network, disks and hosts -------------------------- */

static void say_losses(struct sim_text *text, const struct sim_traffic *traffic)
{
    const struct sim_traffic_counts *all = &traffic->all;
    for (int kind = 0; kind < SIM_MESSAGE_KIND_COUNT; kind++) {
        const struct sim_traffic_counts *own = &traffic->by_kind[kind];
        if (own->sent >= SIM_FEWEST_REPETITIONS && own->lost == own->sent &&
            all->lost < all->sent) {
            why__say(text, "the network lost every %s, %" PRIu64 " in all",
                     sim_message_kind_name((enum sim_message_kind)kind),
                     own->lost);
            return;
        }
    }
    if (100 * all->lost >= all->sent && all->lost > 0) {
        why__say(text, "the network lost %" PRIu64 " of %s between nodes",
                 all->lost, sim_count(all->sent, "message").text);
    }
}

static void say_slow_nodes(struct sim_text *text, const struct why_stall *stall,
                           uint64_t notable_us)
{
    struct sim_set slow = {{0}};
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        const struct sim_host *host =
            stall->observer->cluster->machines[node].host;
        struct sim_set one = {{0}};
        sim_set_add(&one, node);
        if (sim_stall_write_us(stall->rec, &one, stall->time) >= notable_us) {
            sim_set_add(&slow, node);
        }
        if (host != NULL && host->late_until_us > stall->time.from_us &&
            host->longest_us >= notable_us) {
            why__say(text,
                     "the host of node %" PRIu32
                     " was late by up to %s in this run",
                     node, sim_seconds(host->longest_us).text);
        }
    }
    if (!sim_set_is_empty(&slow)) {
        why__say(text, "storing an entry took %s on average on %s",
                 sim_seconds(sim_stall_write_us(stall->rec, &slow, stall->time))
                     .text,
                 sim_rec_nodes(&slow).text);
    }
}

static void say_speeds(struct sim_text *text, const struct why_stall *stall)
{
    uint64_t timeout_us = why__election_timeouts(stall).from_us;
    uint64_t notable_us = timeout_us / NOTABLE_PART + 1;
    const struct sim_traffic traffic =
        sim_traffic_of(stall->rec, SIM_NONE, SIM_NONE, stall->time);
    say_losses(text, &traffic);
    if (traffic.mean_us >= notable_us) {
        why__say(text,
                 "a message that was sent in this time took %s on average "
                 "until its receiver handled it",
                 sim_seconds(traffic.mean_us).text);
    }
    if (stall->symptom->stalls && stall->leader == SIM_NONE &&
        2 * traffic.mean_us >= timeout_us) {
        why__say(text, "the shortest \"election_timeout\" is %s",
                 sim_duration(timeout_us).text);
    }
    say_slow_nodes(text, stall, notable_us);
}

void why__say_conditions(struct sim_text *text, const struct why_stall *stall)
{
    if (sim_length_us(stall->time) == 0) {
        return;
    }

    size_t size_before = text->size;
    for (size_t row = 0; row < sizeof node_faults / sizeof *node_faults;
         row++) {
        say_node_fault(text, stall, row);
    }
    say_crashes(text, stall);
    say_links(text, stall);
    if (text->size > size_before) {
        say_majority(text, stall);
    } else {
        say_no_lasting_fault(text, stall);
    }
    say_clocks(text, stall);
    say_speeds(text, stall);
}
