#include "sim/explain/cause_text.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/clients/waits.h"
#include "sim/configuration.h"
#include "sim/explain/internal.h"
#include "sim/model/phrases.h"
#include "sim/node.h"
#include "sim/record/timeline.h"

static const char *const sentences[SIM_CAUSE_KIND_COUNT] = {
#define CAUSE(constant, sentence) [constant] = (sentence),
#include "sim/stall/causes.def"
#undef CAUSE
};

/* A name between braces. */
struct field {
    const char *name;
    int length;
};

static bool is_named(struct field field, const char *name)
{
    return strlen(name) == (size_t)field.length &&
           memcmp(field.name, name, (size_t)field.length) == 0;
}

static void add_way(struct sim_text *text, const struct sim_cause *cause)
{
    if (cause->other != SIM_NONE) {
        sim_text_add(text, "from node %u%s", cause->other,
                     cause->node != SIM_NONE ? " " : "");
    }
    if (cause->node != SIM_NONE) {
        sim_text_add(text, "to node %u", cause->node);
    } else if (cause->other == SIM_NONE) {
        sim_text_put(text, "between nodes");
    }
}

/* A number of a cause, and how it is written. */
struct metric {
    const char *name;
    uint64_t value;
    enum { AS_NUMBER, AS_SECONDS, AS_DURATION, AS_PERCENT } form;
};

/* Returns the metric that the field names, or one whose name is NULL. */
static struct metric find_metric(const struct sim_cause *cause,
                                 struct field field)
{
    const struct metric metrics[] = {
        {"node", cause->node, AS_NUMBER},
        {"other", cause->other, AS_NUMBER},
        {"count", cause->count, AS_NUMBER},
        {"total", cause->total, AS_NUMBER},
        {"limit", cause->limit, AS_NUMBER},
        {"restarts", cause->restarts, AS_NUMBER},
        {"per_second", cause->per_second, AS_NUMBER},
        {"index", cause->index, AS_NUMBER},
        {"term", cause->term, AS_NUMBER},
        {"priority", cause->priority, AS_NUMBER},
        {"other_priority", cause->other_priority, AS_NUMBER},
        {"ppm", cause->ppm, AS_PERCENT},
        {"timeout_us", cause->timeout_us, AS_DURATION},
        {"max_timeout_us", cause->max_timeout_us, AS_DURATION},
        {"period_us", cause->period_us, AS_DURATION},
        {"needs_us", cause->needs_us, AS_DURATION},
        {"took_us", cause->took_us, AS_SECONDS},
        {"from", cause->time.from_us, AS_SECONDS},
        {"until", cause->time.until_us, AS_SECONDS},
    };
    for (size_t i = 0; i < sizeof metrics / sizeof *metrics; i++) {
        if (is_named(field, metrics[i].name)) {
            return metrics[i];
        }
    }
    return (struct metric){0};
}

static void add_metric(struct sim_text *text, struct metric metric)
{
    if (metric.form == AS_SECONDS) {
        sim_text_put(text, sim_seconds(metric.value).text);
    } else if (metric.form == AS_DURATION) {
        sim_text_put(text, sim_duration(metric.value).text);
    } else if (metric.form == AS_PERCENT) {
        sim_text_put(text, sim_percent((uint32_t)metric.value).text);
    } else {
        sim_text_add(text, "%" PRIu64, metric.value);
    }
}

/* Adds a field whose text comes from the records. */
static void add_recorded(struct sim_text *text, const struct sim_recorder *rec,
                         const struct sim_cause *cause, struct field field)
{
    if (is_named(field, "faults")) {
        why__add_faults(text, rec, cause->time.from_us, &cause->nodes);
    } else if (is_named(field, "voters")) {
        sim_rec_add_voters(
            text,
            &sim_timeline_at(&rec->timeline, cause->time.until_us)->members);
    } else if (is_named(field, "round")) {
        struct sim_round round = sim_round_of(rec, cause->record);
        why__add_round(text, rec, &round);
    } else {
        struct why_walk walk = {.rec = rec, .current = REC_NONE};
        struct why_fact fact = {.kind = REC_FACT_COMMIT,
                                .record = cause->record};
        assert(is_named(field, "commit"));
        why__describe(&walk, &fact, text);
    }
}

static void add_field(struct sim_text *text, const struct sim_recorder *rec,
                      const struct sim_cause *cause, struct field field)
{
    char waits[SIM_WAIT_TEXT_SIZE];
    struct metric metric = find_metric(cause, field);
    const char *choice = field.name + field.length;
    if (*choice == '?') {
        assert(metric.name != NULL || is_named(field, "nodes"));
        uint64_t count =
            metric.name != NULL ? metric.value : sim_set_count(&cause->nodes);
        const char *word = count == 1 ? choice + 1 : strchr(choice, '|') + 1;
        sim_text_add(text, "%.*s", (int)strcspn(word, "|}"), word);
    } else if (metric.name != NULL) {
        add_metric(text, metric);
    } else if (is_named(field, "nodes")) {
        sim_rec_add_set(text, &cause->nodes);
    } else if (is_named(field, "log")) {
        sim_text_put(text, sim_phrase_end(cause->entry).text);
    } else if (is_named(field, "entry")) {
        sim_text_put(text, sim_phrase_entry(cause->entry).text);
    } else if (is_named(field, "way")) {
        add_way(text, cause);
    } else if (is_named(field, "message")) {
        sim_text_put(text, sim_message_kind_name(cause->message));
    } else if (is_named(field, "vote")) {
        sim_text_put(text, why__vote_texts[cause->vote].of_many);
    } else if (is_named(field, "waits")) {
        sim_text_put(text, sim_wait_describe_late(cause->waits, waits));
    } else {
        add_recorded(text, rec, cause, field);
    }
}

void why__add_causes(struct sim_text *text, const struct sim_recorder *rec,
                     const struct sim_diagnosis *diagnosis, bool in_line)
{
    for (size_t i = 0; i < diagnosis->count; i++) {
        const struct sim_cause *cause = &diagnosis->causes[i];
        const char *rest = sentences[cause->kind];
        rest += i == 0 ? strspn(rest, ";:, ") : 0;
        for (const char *brace = strchr(rest, '{'); brace != NULL;
             brace = strchr(rest, '{')) {
            struct field field = {brace + 1, (int)strcspn(brace + 1, "?}")};
            sim_text_add(text, "%.*s", (int)(brace - rest), rest);
            if (!is_named(field, "subject")) {
                add_field(text, rec, cause, field);
            } else if (i > 0 || !in_line) {
                sim_text_add(text, "at %s, node %u ",
                             sim_seconds(cause->time.from_us).text,
                             cause->node);
            }
            rest = strchr(brace, '}') + 1;
        }
        sim_text_put(text, rest);
    }
}

size_t why__count_main(const struct sim_diagnosis *diagnosis)
{
    size_t n = diagnosis->count > 0 ? 1 : 0;
    while (n < diagnosis->count &&
           sentences[diagnosis->causes[n].kind][0] != ';') {
        n++;
    }
    return n;
}

const char *why__rule_of_causes(const struct sim_diagnosis *diagnosis)
{
    const char *rule = NULL;
    for (size_t i = 0; i < diagnosis->count && rule == NULL; i++) {
        const struct sim_cause *cause = &diagnosis->causes[i];
        rule =
            cause->kind == SIM_CAUSE_NO_MAJORITY
                ? "A leader is elected, and an entry is committed, only by a "
                  "majority of the voters (paper, 5.2 and 5.3)."
            : cause->kind == SIM_CAUSE_NO_FULL_VOTER
                ? "A witness votes, but stores no commands, so it never leads."
                : why__vote_texts[cause->vote].rule;
    }
    return rule;
}
