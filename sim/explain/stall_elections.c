/* Says which nodes led, campaigned and voted in the time of a symptom, and
 * which did not. */
#include <inttypes.h>

#include "sim/configuration.h"
#include "sim/explain/stall_internal.h"
#include "sim/node.h"
#include "sim/record/queries.h"
#include "sim/record/timeline.h"
#include "sim/stall/rounds.h"

/* The words around "5 requests of node 1", after the names of the voters. A
 * voter that is down or paused has no row, because the faults are named
 * already. */
static const struct {
    const char *verb, *circumstance;
} vote_texts[SIM_VOTE_OUTCOME_COUNT] = {
    [SIM_VOTE_GRANTED] = {"granted", ""},
    [SIM_VOTE_CUT] = {"did not get", " over a cut link"},
    [SIM_VOTE_LOST] = {"did not get", ", which the network lost"},
    [SIM_VOTE_RESPONSE_CUT] = {"granted",
                               ", but a cut link stopped the answers"},
    [SIM_VOTE_RESPONSE_LOST] = {"granted",
                                ", but the network lost the answers"},
    [SIM_VOTE_DISK] =
        {"had to answer",
         ", but they or their answers waited too long for a disk"},
    [SIM_VOTE_LATE] = {"had to answer",
                       ", but no answer arrived before the campaign ended"},
    [SIM_VOTE_OVER] = {"granted", ", but the votes arrived after the campaign"},
    [SIM_VOTE_PENDING] = {"had to answer",
                          ", but no answer arrived before the run ended"},
    [SIM_VOTE_SPLIT] = {"refused", " after voting for another node"},
    [SIM_VOTE_STALE] = {"refused", " while keeping a vote of an older term"},
    [SIM_VOTE_LOG] = {"refused",
                      " that named a less up-to-date log than the voter's"},
    [SIM_VOTE_LEADER] = {"did not grant", " while still naming a leader"},
    [SIM_VOTE_TERM] = {"refused", " while already in that term or a later one"},
    [SIM_VOTE_REFUSED] = {"refused",
                          ", although its term and log were recent enough"},
    [SIM_VOTE_SILENT] = {"did not answer", ", which had arrived"},
};

static uint64_t count_attempts(const struct sim_node_activity *node)
{
    return node->campaigns + node->pre_campaigns;
}

/* --- leaders -------------------------------------------------------------- */

static void say_leaders(struct sim_text *text, const struct why_stall *stall)
{
    const struct sim_recorder *rec = stall->rec;
    struct why_tally wins = {.count = 0};
    struct why_tally resignations = {.count = 0};
    for (uint32_t node = 1; node <= rec->n; node++) {
        const struct sim_node_activity *own = &stall->activity->nodes[node];
        const struct rec_record *r = why__last_of(stall, node);
        why__tally(&wins, node, own->wins);
        why__tally(&resignations, node, own->resignations);
        if (r != NULL && r->view.role == SIM_LEADER) {
            uint32_t won = sim_rec_standing_since(rec, own->last);
            why__say(text, "node %" PRIu32 " has led term %" PRIu64 " since %s",
                     node, r->view.hard_state.term,
                     sim_seconds(sim_rec_get(rec, won)->time_us).text);
        }
    }

    uint64_t leaderless_us = sim_timeline_extent(&rec->timeline, stall->time,
                                                 SIM_NONE, SIM_STATE_LEADER)
                                 .us;
    if (wins.count > (stall->leader != SIM_NONE ? 1 : 0)) {
        why__say(text, "%s won %s", sim_rec_nodes(&wins.nodes).text,
                 sim_count(wins.count, "election").text);
    }
    if (resignations.count > 0) {
        why__say(text, "%s stepped down %s without a newer term",
                 sim_rec_nodes(&resignations.nodes).text,
                 why__times(resignations.count).text);
    }
    if (leaderless_us >= sim_length_us(stall->time) / 8 &&
        leaderless_us < sim_length_us(stall->time)) {
        why__say(text, "no node led for %s of that time",
                 sim_seconds(leaderless_us).text);
    }
}

/* Says how the last campaign against a leader began. */
static void say_last_challenge(struct sim_text *text,
                               const struct why_stall *stall)
{
    const struct sim_recorder *rec = stall->rec;
    for (uint32_t at = stall->activity->end; at-- > stall->activity->first;) {
        const struct rec_record *r = sim_rec_get(rec, at);
        if (!sim_campaign_begins(rec, at) || r->time_us == 0) {
            continue;
        }
        uint32_t leader =
            sim_timeline_at(&rec->timeline, r->time_us - 1)->leader;
        if (leader == SIM_NONE || leader == r->node) {
            continue;
        }

        SIM_REC_FOR_EACH_BACK (earlier, rec, at) {
            const struct rec_message *got = sim_rec_input(rec, earlier);
            if (got != NULL && got->from == leader) {
                uint64_t heard_us = sim_rec_get(rec, earlier)->time_us;
                why__say(text,
                         "node %" PRIu32 " campaigned at %s, %s after the last "
                         "%s from leader %" PRIu32,
                         (uint32_t)r->node, sim_seconds(r->time_us).text,
                         sim_seconds(r->time_us - heard_us).text,
                         got->message.kind != SIM_MESSAGE_OTHER
                             ? sim_message_kind_name(got->message.kind)
                             : "message",
                         leader);
                break;
            }
        }
        return;
    }
}

/* --- candidates ----------------------------------------------------------- */

uint32_t why__busiest_candidate(const struct why_stall *stall, uint32_t except)
{
    const struct sim_node_activity *nodes = stall->activity->nodes;
    uint32_t busiest = SIM_NONE;
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        if (node != except && nodes[node].wins == 0 &&
            count_attempts(&nodes[node]) > count_attempts(&nodes[busiest])) {
            busiest = node;
        }
    }
    return busiest;
}

/* Says what became of the candidate's requests for votes and pre-votes. */
static void say_answers(struct sim_text *text, const struct why_stall *stall,
                        uint32_t candidate)
{
    struct why_tally outcomes[SIM_VOTE_OUTCOME_COUNT] = {{.count = 0}};
    struct sim_round round = {0};
    bool has_asked = false;
    while (sim_round_next(stall->rec, stall->time, &round)) {
        has_asked = has_asked || round.node == candidate;
        if (round.node != candidate || round.won) {
            continue;
        }
        sim_set_remove(&round.given, candidate);
        round.withheld[SIM_VOTE_GRANTED] = round.given;
        for (size_t i = 0; i < SIM_VOTE_OUTCOME_COUNT; i++) {
            SIM_SET_FOR_EACH (voter, &round.withheld[i]) {
                why__tally(&outcomes[i], voter, 1);
            }
        }
    }

    /* What happened to a tenth of the rounds or fewer is left out. */
    uint64_t attempts = count_attempts(&stall->activity->nodes[candidate]);
    for (size_t i = 0; i < SIM_VOTE_OUTCOME_COUNT; i++) {
        if (outcomes[i].count * 10 > attempts && vote_texts[i].verb != NULL) {
            why__say(text, "%s %s %s of node %" PRIu32 "%s",
                     sim_rec_nodes(&outcomes[i].nodes).text, vote_texts[i].verb,
                     sim_count(outcomes[i].count, "request").text, candidate,
                     vote_texts[i].circumstance);
        }
    }
    if (!has_asked) {
        why__say(text, "node %" PRIu32 " asked no node for its vote",
                 candidate);
    }
}

/* Without readable messages, votes are known only from the voters' states. */
static void say_votes(struct sim_text *text, const struct why_stall *stall,
                      uint32_t candidate)
{
    struct why_tally votes = {.count = 0};
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        if (node != candidate) {
            why__tally(
                &votes, node,
                sim_activity_link(stall->activity, node, candidate)->votes);
        }
    }
    if (votes.count == 0) {
        why__say(text, "no other node voted for node %" PRIu32, candidate);
    } else {
        why__say(text, "%s voted for node %" PRIu32 " %s",
                 sim_rec_nodes(&votes.nodes).text, candidate,
                 votes.count == 1
                     ? "once"
                     : sim_phrase("in %" PRIu64 " cases", votes.count).text);
    }
}

static void say_candidates(struct sim_text *text, const struct why_stall *stall)
{
    struct why_tally losers = {.count = 0};
    struct why_tally askers = {.count = 0};
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        const struct sim_node_activity *own = &stall->activity->nodes[node];
        if (own->wins == 0) {
            why__tally(&losers, node, own->campaigns);
        }
        if (own->wins == 0 && own->campaigns == 0) {
            why__tally(&askers, node, own->pre_campaigns);
        }
    }
    if (losers.count > 0) {
        why__say(text, "%s campaigned %s, and never won",
                 sim_rec_nodes(&losers.nodes).text,
                 why__times(losers.count).text);
    }
    if (askers.count > 0) {
        why__say(text, "%s asked for pre-votes %s, and never began a new term",
                 sim_rec_nodes(&askers.nodes).text,
                 why__times(askers.count).text);
    }
}

/* Two candidates show whether they fail for the same reason. */
static void say_ballots(struct sim_text *text, const struct why_stall *stall)
{
    uint32_t first = why__busiest_candidate(stall, SIM_NONE);
    uint32_t second = why__busiest_candidate(stall, first);
    const uint32_t candidates[] = {first, second};
    for (size_t i = 0; i < 2 && candidates[i] != SIM_NONE; i++) {
        if (!stall->rec->has_opaque_messages ||
            stall->rec->has_readable_messages) {
            say_answers(text, stall, candidates[i]);
        } else if (!stall->traits->hides_vote &&
                   !stall->traits->hides_commits) {
            say_votes(text, stall, candidates[i]);
        }
    }
}

/* --- nodes that do not campaign ------------------------------------------- */

/* Returns the nodes that some running node counts as voters, or all nodes if
 * their members are unknown. */
static struct sim_set find_voters(const struct why_stall *stall)
{
    struct sim_set voters = {{0}};
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        if (why__last_of(stall, node) == NULL) {
            continue;
        }
        const struct sim_configuration *members =
            sim_rec_members_of(stall->rec, stall->activity->nodes[node].last);
        if (members == NULL) {
            return sim_configuration_of(stall->rec->n).voters;
        }
        voters = sim_set_union(&voters, &members->voters);
        voters = sim_set_union(&voters, &members->old_voters);
    }
    return voters;
}

static bool hears_leader(const struct why_stall *stall, uint32_t node)
{
    if (stall->leader == SIM_NONE) {
        return false;
    }
    const struct sim_link_activity *link =
        sim_activity_link(stall->activity, stall->leader, node);
    return link->made > link->held + link->lost;
}

/* Returns whether the symptom or a silent leader calls for a campaign. */
static bool is_campaign_missed(const struct why_stall *stall, uint32_t node,
                               const struct sim_set *voters)
{
    const struct sim_symptom *symptom = stall->symptom;
    if (symptom->kind == SIM_SYMPTOM_OTHER_LEADER) {
        return node == symptom->node;
    }
    if (stall->leader == SIM_NONE) {
        return true;
    }
    return node != stall->leader && sim_set_has(voters, node) &&
           (symptom->kind == SIM_SYMPTOM_FEW_ELECTIONS ||
            !hears_leader(stall, node));
}

/* Messages that raftsim cannot read may be requests for pre-votes. */
static bool may_hide_pre_votes(const struct why_stall *stall)
{
    uint32_t features = stall->observer->cluster->type->features;
    return stall->rec->has_opaque_messages &&
           (stall->rec->has_readable_messages ||
            (features & SIM_FEATURE_PRE_VOTE) != 0);
}

static void say_passive(struct sim_text *text, const struct why_stall *stall)
{
    const struct sim_set voters = find_voters(stall);
    struct sim_set passive = {{0}};
    struct sim_set stuck = {{0}}; /* They were candidates already. */
    struct sim_set timerless = {{0}};
    struct sim_set waiting = {{0}};
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        const struct sim_node_activity *own = &stall->activity->nodes[node];
        const struct rec_record *r = why__last_of(stall, node);
        if (r == NULL || r->view.role == SIM_LEADER ||
            count_attempts(own) > 0 ||
            !is_campaign_missed(stall, node, &voters)) {
            continue;
        }
        sim_set_add(r->view.role == SIM_FOLLOWER ? &passive : &stuck, node);
        if (own->timeouts == 0 && r->kind == REC_STEP &&
            !hears_leader(stall, node) && sim_set_has(&voters, node)) {
            bool has_timer =
                r->deadline_us > r->local_us && r->deadline_us != SIM_NEVER;
            sim_set_add(has_timer ? &waiting : &timerless, node);
        }
    }

    const struct sim_set outsiders = sim_set_without(&passive, &voters);
    if (!sim_set_is_empty(&passive)) {
        why__say(text, "%s never campaigned%s", sim_rec_nodes(&passive).text,
                 may_hide_pre_votes(stall) ? " in a new term" : "");
    }
    if (!sim_set_is_empty(&stuck)) {
        why__say(text, "%s did not campaign again", sim_rec_nodes(&stuck).text);
    }
    if (!sim_set_is_empty(&timerless)) {
        why__say(text, "%s had set no timer", sim_rec_nodes(&timerless).text);
    }
    if (!sim_set_is_empty(&waiting)) {
        why__say(text, "no timer expired on %s", sim_rec_nodes(&waiting).text);
    }
    if (!sim_set_is_empty(&outsiders)) {
        why__say(text, "no running node counts %s among the voters",
                 sim_rec_nodes(&outsiders).text);
    }
}

void why__say_elections(struct sim_text *text, const struct why_stall *stall)
{
    say_leaders(text, stall);
    say_passive(text, stall);

    /* A campaign that a leader has survived says little about other symptoms.
     */
    enum sim_symptom_kind kind = stall->symptom->kind;
    bool lacks_winner = stall->leader == SIM_NONE ||
                        kind == SIM_SYMPTOM_FEW_ELECTIONS ||
                        kind == SIM_SYMPTOM_OTHER_LEADER;
    if (lacks_winner || stall->symptom->stalls ||
        kind == SIM_SYMPTOM_MANY_ELECTIONS) {
        say_candidates(text, stall);
    }
    if (lacks_winner) {
        say_ballots(text, stall);
    }
    if (kind == SIM_SYMPTOM_MANY_ELECTIONS) {
        say_last_challenge(text, stall);
    }
}
