#include <assert.h>
#include <ctype.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/numbers.h"
#include "sim/configuration.h"
#include "sim/explain/stall_internal.h"
#include "sim/explain/state_table.h"
#include "sim/node.h"
#include "sim/record/queries.h"
#include "sim/record/timeline.h"
#include "sim/scenario/scenario.h"

/* --- words ---------------------------------------------------------------- */

void why__say(struct sim_text *text, const char *format, ...)
{
    assert(!text->is_fixed);
    size_t start = text->size;
    va_list list;
    va_start(list, format);
    sim_text_add_list(text, format, list);
    va_end(list);
    sim_text_put(text, ".\n");
    text->bytes[start] = (char)toupper((unsigned char)text->bytes[start]);
}

struct sim_phrase why__amount(uint64_t count, const char *one, const char *many)
{
    return count == 0
               ? sim_phrase("no %s", one)
               : sim_phrase("%" PRIu64 " %s", count, count == 1 ? one : many);
}

struct sim_phrase why__times(uint64_t count)
{
    return count == 1 ? sim_phrase("once") : sim_count(count, "time");
}

void why__tally(struct why_tally *tally, uint32_t node, uint64_t count)
{
    if (count > 0) {
        sim_set_add(&tally->nodes, node);
        tally->count += count;
    }
}

/* --- the time in question ------------------------------------------------- */

const struct rec_record *why__last_of(const struct why_stall *stall,
                                      uint32_t node)
{
    uint32_t last = stall->activity->nodes[node].last;
    const struct rec_record *r =
        last != REC_NONE ? sim_rec_get(stall->rec, last) : NULL;
    return r != NULL && r->kind != REC_CRASH ? r : NULL;
}

const struct sim_node_options *why__options_of(const struct why_stall *stall,
                                               uint32_t node)
{
    assert(node != SIM_NONE);
    uint32_t last = stall->activity->nodes[node].last;
    const struct sim_node_options *options =
        last != REC_NONE ? sim_rec_get(stall->rec, last)->options : NULL;
    return options != NULL
               ? options
               : sim_scenario_raft(stall->observer->cluster->scenario, node);
}

static void add_timeouts(struct sim_interval *all,
                         const struct sim_node_options *options)
{
    all->from_us = sim_min(all->from_us, options->election_timeout_min_us);
    all->until_us = sim_max(all->until_us, options->election_timeout_max_us);
}

struct sim_interval why__election_timeouts(const struct why_stall *stall)
{
    struct sim_interval all = {.from_us = SIM_NEVER};
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        if (why__last_of(stall, node) != NULL) {
            add_timeouts(&all, why__options_of(stall, node));
        }

        /* A restart may have changed them. An incarnation that ended in the
         * first instant had no part in the time. */
        SIM_REC_FOR_EACH_BACK (at, stall->rec,
                               stall->activity->nodes[node].last) {
            const struct rec_record *r = sim_rec_get(stall->rec, at);
            if (r->time_us <= stall->time.from_us) {
                break;
            }
            if (r->options != NULL) {
                add_timeouts(&all, r->options);
            }
        }
    }
    return all;
}

static uint32_t find_leader(const struct why_stall *stall)
{
    const struct rec_record *leader = NULL;
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        const struct rec_record *r = why__last_of(stall, node);
        if (r != NULL && r->view.role == SIM_LEADER &&
            (leader == NULL ||
             r->view.hard_state.term > leader->view.hard_state.term)) {
            leader = r;
        }
    }
    return leader != NULL ? leader->node : SIM_NONE;
}

static struct why_stall begin(const struct sim_stall_observer *observer,
                              const struct sim_symptom *symptom)
{
    const struct sim_recorder *rec = observer->cluster->recorder;
    struct why_stall stall = {.observer = observer,
                              .rec = rec,
                              .traits = &observer->cluster->traits,
                              .symptom = symptom,
                              .time = symptom->time,
                              .exchange = sim_exchange_find(rec, symptom)};
    stall.knows_roles =
        !stall.traits->hides_role &&
        ((observer->cluster->type->shows & SIM_SHOWS_ROLE) != 0 ||
         !rec->has_opaque_messages || rec->has_readable_messages);
    if (symptom->wait != NULL) {
        stall.time = (struct sim_interval){symptom->wait->from_us,
                                           symptom->wait->until_us};
    }

    /* The check of a stall has seen the steps of its last instant. */
    uint64_t end_us = stall.time.until_us + symptom->stalls;
    stall.activity = sim_activity_new(
        rec, (struct sim_interval){stall.time.from_us, end_us});
    stall.leader = find_leader(&stall);
    if (stall.leader != SIM_NONE) {
        uint32_t won = sim_rec_standing_since(
            rec, stall.activity->nodes[stall.leader].last);
        stall.reign_time = (struct sim_interval){
            sim_max(sim_rec_get(rec, won)->time_us, stall.time.from_us),
            stall.time.until_us};
        stall.reign = sim_activity_new(
            rec, (struct sim_interval){stall.reign_time.from_us, end_us});
    }
    return stall;
}

static void end(struct why_stall *stall)
{
    free(stall->activity);
    free(stall->reign);
}

/* --- the parts ------------------------------------------------------------ */

/* Says what each node has last warned of. A thread that has died shows in
 * nothing else. */
static void say_warnings(struct sim_text *text, const struct why_stall *stall)
{
    for (uint32_t node = 1; node <= stall->rec->n; node++) {
        SIM_REC_FOR_EACH_BACK (at, stall->rec,
                               stall->activity->nodes[node].last) {
            const struct rec_record *r = sim_rec_get(stall->rec, at);
            if (r->rare->warning != NULL) {
                why__say(text, "on node %" PRIu32 ", at %s %s", node,
                         sim_seconds(r->time_us).text, r->rare->warning);
            }
            if (r->rare->warning != NULL || r->kind == REC_START) {
                break;
            }
        }
    }
}

static void say_activity(struct sim_text *text, const struct why_stall *stall)
{
    if (sim_length_us(stall->time) == 0) {
        return;
    }
    say_warnings(text, stall);
    if (stall->knows_roles) {
        why__say_elections(text, stall);
    }
    why__say_replication(text, stall);
}

/* Returns whether faults have left no majority for most of the time in which an
 * expectation was missed. What the nodes tried then would only distract. */
static bool lacks_majority(const struct why_stall *stall)
{
    uint64_t lack_us = sim_timeline_extent(&stall->rec->timeline, stall->time,
                                           SIM_NONE, SIM_STATE_NO_MAJORITY)
                           .us;
    return !stall->symptom->stalls && lack_us > sim_length_us(stall->time) / 2;
}

/* Returns whether the symptom is about the scenario, and not about the work of
 * the nodes. */
static bool is_of_scenario(enum sim_symptom_kind kind)
{
    return kind == SIM_SYMPTOM_NOT_JOINT || kind == SIM_SYMPTOM_FEW_SNAPSHOTS ||
           kind == SIM_SYMPTOM_FEW_WRITE_ERRORS ||
           kind == SIM_SYMPTOM_FEW_TORN_RECORDS ||
           kind == SIM_SYMPTOM_FEW_REFUSED_STARTS ||
           kind == SIM_SYMPTOM_NO_VIOLATION;
}

/* The time may end at a deadline, although the faults and the run go on. */
static void say_period(struct sim_text *text, const struct why_stall *stall)
{
    if (!stall->symptom->stalls && sim_length_us(stall->time) > 0) {
        why__say(text, "what follows covers only the time from %s to %s",
                 sim_seconds(stall->time.from_us).text,
                 sim_seconds(stall->time.until_us).text);
    }
}

static void tell(const struct why_stall *stall, char *text, size_t size)
{
    assert(size > 0);
    bool is_of_nodes = !is_of_scenario(stall->symptom->kind);
    struct sim_text lines = {0};
    sim_text_put(&lines, "");
    if (is_of_nodes) {
        say_period(&lines, stall);
        why__say_conditions(&lines, stall);
    }
    if (!is_of_nodes || (!stall->symptom->stalls && !lacks_majority(stall))) {
        why__say_limits(&lines, stall);
    }
    if (is_of_nodes && !lacks_majority(stall)) {
        say_activity(&lines, stall);
    }

    size_t length = 0;
    for (size_t i = 0; i < lines.size && i < size; i++) {
        bool ends_line = lines.bytes[i] == '\n';
        text[i] = (char)(ends_line ? ' ' : lines.bytes[i]);
        length = ends_line ? i : length;
    }
    text[length] = '\0';
    free(lines.bytes);
}

void sim_stall_tell(const struct sim_stall_observer *observer,
                    const struct sim_symptom *symptom, char *text, size_t size)
{
    struct why_stall stall = begin(observer, symptom);
    tell(&stall, text, size);
    end(&stall);
}

/* Returns what became of most requests. Baselines store these words. */
static const char *outcome_of(const struct sim_exchange *exchange)
{
    enum sim_message_kind kind = exchange->last->message.kind;
    if (kind != SIM_MESSAGE_INSTALL_REQUEST &&
        exchange->declined > exchange->count / 2) {
        return "rejected";
    }
    return kind != SIM_MESSAGE_TIMEOUT_NOW &&
                   exchange->accepted + exchange->declined == 0
               ? "unanswered"
               : "without effect";
}

struct sim_stall_summary
sim_stall_summarize(const struct sim_stall_observer *observer,
                    const struct sim_symptom *symptom)
{
    struct sim_stall_summary summary = {.text = ""};
    struct why_stall stall = begin(observer, symptom);
    tell(&stall, summary.text, sizeof summary.text);
    if (stall.exchange.last != NULL) {
        snprintf(summary.exchange, sizeof summary.exchange, "%s %s",
                 sim_message_kind_name(stall.exchange.last->message.kind),
                 outcome_of(&stall.exchange));
        why__note_answer(stall.rec, &stall.exchange, &summary);
    }
    end(&stall);
    return summary;
}

struct sim_stall_report
sim_stall_report_of(const struct sim_stall_observer *observer,
                    const struct sim_symptom *symptom, bool all)
{
    struct sim_stall_report report = {{{0}}};
    struct why_stall stall = begin(observer, symptom);
    why__say_conditions(&report.parts[SIM_STALL_CONDITIONS], &stall);
    if (stall.activity->end > 0 && !stall.traits->hides_role) {
        sim_why_add_state_table(&report.parts[SIM_STALL_STATE], stall.rec,
                                stall.activity->end - 1, all);
    }
    say_activity(&report.parts[SIM_STALL_ACTIVITY], &stall);
    if (stall.rec->keeps_contents) {
        why__say_exchange(&report.parts[SIM_STALL_EXCHANGE], &stall);
    }
    why__say_steps(&report.parts[SIM_STALL_STEPS], &stall);
    end(&stall);
    return report;
}

void sim_stall_report_clear(struct sim_stall_report *report)
{
    for (size_t i = 0; i < SIM_STALL_PART_COUNT; i++) {
        free(report->parts[i].bytes);
    }
    *report = (struct sim_stall_report){{{0}}};
}

const char *sim_stall_part_title(enum sim_stall_part part)
{
    static const char *const titles[SIM_STALL_PART_COUNT] = {
        [SIM_STALL_CONDITIONS] = "The faults",
        [SIM_STALL_STATE] = "The nodes at the end",
        [SIM_STALL_ACTIVITY] = "What the nodes did in that time",
        [SIM_STALL_EXCHANGE] =
            "The messages that repeat (the last of each kind)",
        [SIM_STALL_STEPS] = "The last steps that changed something",
    };
    assert(part < SIM_STALL_PART_COUNT);
    return titles[part];
}
