/* Fills the parts of a cause into its words. */
#undef NDEBUG
#include "sim/explain/obstacles.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "sim/base/percent.h"
#include "sim/clients/waits.h"
#include "sim/explain/internal.h"

/* What stands between braces. */
struct field {
    const char *name;
    int length;
};

static bool is(struct field field, const char *name)
{
    return strlen(name) == (size_t)field.length &&
           memcmp(field.name, name, (size_t)field.length) == 0;
}

static void add_way(struct sim_text *text, const struct sim_cause *cause)
{
    if (cause->other != SIM_NONE) {
        sim_text_add(text, "from node %" PRIu32 "%s", cause->other,
                     cause->node != SIM_NONE ? " " : "");
    }
    if (cause->node != SIM_NONE) {
        sim_text_add(text, "to node %" PRIu32, cause->node);
    } else if (cause->other == SIM_NONE) {
        sim_text_put(text, "between nodes");
    }
}

static void add_figure(struct sim_text *text, uint64_t figure, char form)
{
    char percent[SIM_PERCENT_SIZE];
    if (form == 's') {
        sim_text_put(text, sim_seconds(figure).text);
    } else if (form == 'd') {
        sim_text_put(text, sim_duration(figure).text);
    } else if (form == '%') {
        sim_text_put(text, sim_percent((uint32_t)figure, percent));
    } else {
        sim_text_add(text, "%" PRIu64, figure);
    }
}

/* A part that takes the records to put into words. */
static void add_recorded(struct sim_text *text, const struct sim_recorder *rec,
                         const struct sim_cause *cause, struct field field)
{
    if (is(field, "faults")) {
        why__add_faults(text, rec, cause->time.from_us, &cause->nodes);
    } else if (is(field, "voters")) {
        sim_rec_add_voters(
            text,
            &sim_timeline_at(&rec->timeline, cause->time.until_us)->members);
    } else if (is(field, "round")) {
        struct sim_round round = sim_round_of(rec, cause->record);
        why__add_round(text, rec, &round);
    } else {
        struct why_walk walk = {.rec = rec, .current = REC_NONE};
        struct why_fact fact = {.aspect = REC_OF_COMMIT,
                                .record = cause->record};
        assert(is(field, "commit"));
        why__words(&walk, &fact, text);
    }
}

static void add_field(struct sim_text *text, const struct sim_recorder *rec,
                      const struct sim_cause *cause, struct field field)
{
    char waits[SIM_WAIT_TEXT_SIZE];
    bool is_figure = field.name[0] >= '0' && field.name[0] <= '2';
    uint64_t figure = is_figure ? cause->figures[field.name[0] - '0']
                                : sim_set_count(&cause->nodes);
    const char *choice = memchr(field.name, '?', (size_t)field.length);
    if (choice != NULL) {
        const char *word = figure == 1 ? choice + 1 : strchr(choice, '|') + 1;
        sim_text_add(text, "%.*s", (int)strcspn(word, "|}"), word);
    } else if (is_figure) {
        add_figure(text, figure, field.name[1]);
    } else if (is(field, "node") || is(field, "other")) {
        add_figure(text, is(field, "node") ? cause->node : cause->other, '}');
    } else if (is(field, "from") || is(field, "until")) {
        add_figure(text,
                   is(field, "from") ? cause->time.from_us
                                     : cause->time.until_us,
                   's');
    } else if (is(field, "nodes")) {
        sim_rec_add_set(text, &cause->nodes);
    } else if (is(field, "log") || is(field, "entry")) {
        struct sim_position place = {.index = cause->figures[0],
                                     .term = cause->figures[1]};
        sim_text_put(text, is(field, "log") ? sim_words_end(place).text
                                            : sim_words_entry(place).text);
    } else if (is(field, "way")) {
        add_way(text, cause);
    } else if (is(field, "message")) {
        sim_text_put(text, sim_message_kind_name(cause->message));
    } else if (is(field, "ballot")) {
        sim_text_put(text, why__ballots[cause->ballot].of_many);
    } else if (is(field, "waits")) {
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
        const char *rest = why__cause_words[cause->kind];
        rest += i == 0 ? strspn(rest, ";:, ") : 0;
        for (const char *brace = strchr(rest, '{'); brace != NULL;
             brace = strchr(rest, '{')) {
            struct field field = {brace + 1, (int)strcspn(brace + 1, "}")};
            sim_text_add(text, "%.*s", (int)(brace - rest), rest);
            if (!is(field, "deed")) {
                add_field(text, rec, cause, field);
            } else if (i > 0 || !in_line) {
                sim_text_add(text, "at %s, node %" PRIu32 " ",
                             sim_seconds(cause->time.from_us).text,
                             cause->node);
            }
            rest = field.name + field.length + 1;
        }
        sim_text_put(text, rest);
    }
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
                : why__ballots[cause->ballot].rule;
    }
    return rule;
}
