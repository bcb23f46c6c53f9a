/* Describes how long a client waited for an answer, and why. */
#include <assert.h>
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/engine/clients/waits.h"

/* `name` is an identifier for JSON reports; `text` is a phrase for
 * sentences. */
struct wording {
    const char *name, *text;
};

static const struct wording request_wordings[] = {
    [SIM_OPERATION_SET] = {"set", "to set"},
    [SIM_OPERATION_COMPARE_AND_SET] = {"compare_and_set", "to compare and set"},
    [SIM_OPERATION_READ] = {"read", "to read"},
    [SIM_OPERATION_READ_LEASE] = {"read_lease", "to read by lease"},
    [SIM_OPERATION_READ_LOG] = {"read_log", "to read through the log"},
    [SIM_WAITS_FOR_SESSION] = {"session", "for a session"},
};

static const struct wording reason_wordings[] = {
    [SIM_WAIT_NO_ANSWER] = {"no_answer",
                            "servers without a fault were slow or refused"},
    [SIM_WAIT_NO_LEADER] = {"no_leader", "there was no leader"},
    [SIM_WAIT_DOWN] = {"node_down", "servers were down"},
    [SIM_WAIT_PAUSED] = {"node_paused", "servers were paused"},
    [SIM_WAIT_CLIENTS_CUT] = {"clients_cut_off",
                              "servers were cut off from clients"},
    [SIM_WAIT_LEADER_CUT_OFF] = {"leader_cut_off",
                                 "a leader was cut off from a majority"},
    [SIM_WAIT_CUT_OFF] = {"node_cut_off",
                          "servers were cut off from the leader"},
    [SIM_WAIT_DISK] = {"disk", "disks were slow or failed"},
    [SIM_WAIT_LINKS] = {"links", "links were slow or lossy"},
    [SIM_WAIT_BACKLOG] = {"backlog", "other entries came first"},
    [SIM_WAIT_NOT_MEMBER] = {"not_member", "servers were not members"},
    [SIM_WAIT_NO_MAJORITY] = {"no_majority", "no majority worked"},
    [SIM_WAIT_OUT_OF_REACH] = {"majority_out_of_reach",
                               "clients reached no majority"},
    [SIM_WAIT_SESSION_CLOSED] = {"session_closed", "sessions had been closed"},
};

const char *sim_waits_for_name(uint32_t asks_for)
{
    assert(asks_for < SIM_WAITS_FOR_COUNT);
    return request_wordings[asks_for].name;
}

const char *sim_wait_reason_name(enum sim_wait_reason reason)
{
    assert(reason < SIM_WAIT_REASON_COUNT);
    return reason_wordings[reason].name;
}

/* --- what a client waited for, and why ------------------------------------ */

static void add_request(struct sim_text *out, const struct sim_wait *wait)
{
    assert(wait->asks_for < SIM_WAITS_FOR_COUNT);
    sim_text_add(out, " %s%s%s", request_wordings[wait->asks_for].text,
                 wait->key[0] != '\0' ? " " : "", wait->key);
}

/* Adds "the disk of node 1" or "the disks of nodes 1, 2". */
static void add_disks(struct sim_text *out, const struct sim_set *nodes)
{
    char names[SIM_CONFIGURATION_TEXT_SIZE];
    bool one = sim_set_count(nodes) == 1;
    sim_set_describe(nodes, names);
    sim_text_add(out, "the disk%s of node%s %s", one ? "" : "s", one ? "" : "s",
                 names);
}

/* Adds how slow the scenario's disks or links are even without a fault. */
static void add_pace(struct sim_text *out, const struct sim_wait *wait)
{
    char names[SIM_CONFIGURATION_TEXT_SIZE];
    sim_text_add(out, "a %s can take %s",
                 wait->reason == SIM_WAIT_DISK ? "write" : "message",
                 sim_span(wait->takes_us).text);
    if (wait->reason == SIM_WAIT_DISK) {
        sim_text_add(out, " on ");
        add_disks(out, &wait->nodes);
    } else if (sim_set_is_empty(&wait->nodes)) {
        sim_text_add(out, " between a client and a server");
    } else {
        sim_set_describe(&wait->nodes, names);
        sim_text_add(out, " between nodes %s", names);
    }
}

static void add_no_majority(struct sim_text *out, const struct sim_wait *wait)
{
    char names[SIM_CONFIGURATION_TEXT_SIZE];
    bool one = sim_set_count(&wait->nodes) == 1;
    sim_text_add(out, "no majority of the voters was working and connected");
    if (sim_set_is_empty(&wait->nodes)) {
        return;
    }
    sim_set_describe(&wait->nodes, names);
    sim_text_add(out, ": node%s %s ", one ? "" : "s", names);
    if (wait->down || wait->paused || !wait->hung) {
        const char *paused = wait->down ? "down or paused" : "paused";
        sim_text_add(out, "%s %s%s", one ? "was" : "were",
                     wait->paused ? paused : "down", wait->hung ? ", or " : "");
    }
    if (wait->hung) {
        sim_text_add(out, "had %s that hung", one ? "a disk" : "disks");
    }
    sim_text_add(out, "%s", wait->split ? ", and others were cut off" : "");
}

/* Adds the bandwidth and the losses that the scenario sets. */
static void add_network(struct sim_text *out, const struct sim_wait *wait)
{
    if (wait->bandwidth > 0) {
        sim_text_add(out, ", over links that carry %" PRIu64 " bytes a second",
                     wait->bandwidth);
    }
    sim_text_put(out, wait->lossy ? ", in a network that loses messages" : "");
}

static void add_reason(struct sim_text *out, const struct sim_wait *wait)
{
    static const char *const of_node[SIM_WAIT_REASON_COUNT] = {
        [SIM_WAIT_DOWN] = "was down",
        [SIM_WAIT_PAUSED] = "was paused",
        [SIM_WAIT_CLIENTS_CUT] = "was cut off from clients",
        [SIM_WAIT_LEADER_CUT_OFF] = "was cut off from a majority while it led",
        [SIM_WAIT_CUT_OFF] = "got no answer from the leader: it was cut off",
        [SIM_WAIT_NOT_MEMBER] = "was not a member of the cluster"};
    uint32_t node = wait->node;
    if (wait->takes_us > 0) {
        add_pace(out, wait);
        return;
    }
    switch (wait->reason) {
    case SIM_WAIT_NO_ANSWER:
        if ((wait->left_us - wait->asked_us) * 4 < wait->waited_us &&
            wait->timeout_us > 0) {
            sim_text_add(out, "no server answered in time");
        } else if ((wait->left_us - wait->asked_us) * 4 < wait->waited_us) {
            sim_text_add(out, "the servers refused it again and again");
            if (wait->max_reads > 0) {
                sim_text_add(out, " (\"max_pending_reads\" is %u)",
                             wait->max_reads);
            }
        } else {
            sim_text_add(out, "node %u did not answer for %s", node,
                         sim_span(wait->left_us - wait->asked_us).text);
        }
        add_network(out, wait);
        break;
    case SIM_WAIT_NO_LEADER:
        sim_text_add(out, "there was no leader for %s",
                     sim_span(wait->leaderless_us).text);
        return;
    case SIM_WAIT_DOWN:
    case SIM_WAIT_PAUSED:
    case SIM_WAIT_CLIENTS_CUT:
    case SIM_WAIT_LEADER_CUT_OFF:
    case SIM_WAIT_CUT_OFF:
    case SIM_WAIT_NOT_MEMBER:
        sim_text_add(out, "node %u %s", node, of_node[wait->reason]);
        if (wait->reason == SIM_WAIT_LEADER_CUT_OFF &&
            wait->led_until_us < wait->until_us) {
            sim_text_add(out, ", until %s", sim_time(wait->led_until_us).text);
        }
        break;
    case SIM_WAIT_DISK:
        sim_text_add(out, "a fault made ");
        add_disks(out, &wait->nodes);
        sim_text_add(out, " slow or unusable");
        break;
    case SIM_WAIT_LINKS:
        sim_text_add(out, "a fault made the links of node %u slow or lossy",
                     node);
        break;
    case SIM_WAIT_BACKLOG:
        sim_text_add(out,
                     "%" PRIu64
                     " entries were still waiting to be committed when it "
                     "ended",
                     wait->entries_before);
        add_network(out, wait);
        break;
    case SIM_WAIT_NO_MAJORITY:
        add_no_majority(out, wait);
        return;
    case SIM_WAIT_OUT_OF_REACH:
        sim_text_add(
            out, "clients reached no node that was connected to a majority");
        return;
    case SIM_WAIT_SESSION_CLOSED:
        sim_text_put(out, "its session had been closed (see \"max_sessions\")");
        return;
    case SIM_WAIT_REASON_COUNT:
        break;
    }
    if (wait->leaderless_us > 0) {
        sim_text_add(out, "; there was no leader for %s",
                     sim_span(wait->leaderless_us).text);
    } else if (wait->timeout_us > 0 && wait->reason != SIM_WAIT_BACKLOG) {
        sim_text_add(out,
                     "; clients turn to another one after %s (\"timeout\")",
                     sim_span(wait->timeout_us).text);
    }
}

const char *sim_wait_describe(const struct sim_wait *wait,
                              char text[SIM_WAIT_TEXT_SIZE])
{
    struct sim_text out = sim_text_in(text, SIM_WAIT_TEXT_SIZE);
    if (wait->end == SIM_WAIT_FORGOTTEN) {
        sim_text_add(&out, "client %u asked", wait->client);
        add_request(&out, wait);
        sim_text_add(&out, " at %s, and was never answered: ",
                     sim_time(wait->from_us).text);
        add_reason(&out, wait);
        return text;
    }
    sim_text_add(&out, "client %u waited %s", wait->client,
                 sim_span(wait->until_us - wait->from_us).text);
    add_request(&out, wait);
    sim_text_add(&out, ", from %s to %s%s", sim_time(wait->from_us).text,
                 sim_time(wait->until_us).text,
                 wait->end == SIM_WAIT_GOES_ON ? " and longer" : "");
    if (wait->given_up > 0) {
        sim_text_add(&out, ", and gave up %s",
                     sim_count(wait->given_up, "operation").text);
    }
    sim_text_add(&out, ": ");
    add_reason(&out, wait);
    return text;
}
