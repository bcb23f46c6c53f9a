#include "tools/command/causes/known.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "tools/command/failure/failure.h"

/* Returns the finding with the easiest example of those that fit this one. */
static const struct finding *easiest_of(const struct findings *findings,
                                        const struct finding *finding)
{
    const struct identity *identity = &finding->identity;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *other = &findings->items[i];
        if (other->standing != STANDING_NONE &&
            identity_compare(&other->identity, identity) == 0 &&
            other->example.topic < finding->example.topic) {
            finding = other;
        }
    }
    return finding;
}

/* Reads the file again, because it may have been edited during the test. */
static bool reload(struct baseline *baseline)
{
    struct baseline now = {.path = baseline->path, .updates = true};
    if (!baseline_load(&now, "test", 1)) {
        baseline_clear(&now);
        return false;
    }
    baseline_clear(baseline);
    *baseline = now;
    return true;
}

/* Adds the causes that have a function, or else those that lack one. */
static void add_entries(struct baseline *baseline,
                        const struct findings *findings, bool with_function)
{
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        const struct identity *identity = &finding->identity;
        if (finding->standing != STANDING_NONE &&
            (identity->parts[IDENTITY_FUNCTION][0] != '\0') == with_function &&
            baseline_find(baseline, identity) == NULL) {
            const struct finding *easiest = easiest_of(findings, finding);
            baseline_add(baseline, identity, finding_title(easiest),
                         easiest->example.run.repro_command, "");
        }
    }
}

static bool update(struct baseline *baseline, const struct findings *findings,
                   const struct topic_list *topics)
{
    if (!reload(baseline)) {
        return false;
    }

    /* One without a function needs no entry if it fits another. */
    size_t n_before = baseline->n_entries;
    add_entries(baseline, findings, true);
    add_entries(baseline, findings, false);
    baseline_recount(baseline, findings, topics);
    if (!baseline_write(baseline)) {
        return false;
    }
    fprintf(stderr, "Wrote %s with %s, %zu of them new.\n", baseline->path,
            sim_count(baseline->n_entries, "cause").text,
            baseline->n_entries - n_before);
    return true;
}

bool known_apply(struct baseline *baseline, struct findings *findings,
                 const struct topic_list *topics, enum known_extent extent)
{
    bool good = true;
    if (baseline->updates && extent == KNOWN_OF_ALL) {
        good = update(baseline, findings, topics);
    } else if (baseline->updates) {
        complain("%s was not updated, because runs are missing",
                 baseline->path);
    }
    baseline_judge(baseline, findings, topics, extent != KNOWN_OF_SHARD);
    return good;
}

void known_add_standing(struct sim_text *text, const struct finding *finding)
{
    const struct rates_stratum *rates = &finding->rates;
    const char *check = failure_check_name(&finding->id);
    struct sim_text clause = {0};
    switch (finding->standing) {
    case STANDING_NONE:
    case STANDING_KNOWN:
    case STANDING_NEW:
        return;
    case STANDING_OTHER_CHECK:
        sim_text_add(&clause,
                     "is now also blamed for %s, as rarely as chance allows",
                     check);
        break;
    case STANDING_ALIKE:
        sim_text_put(&clause, "is not in the baseline. It is accepted because "
                              "it resembles a known cause, and occurs in only "
                              "one run");
        break;
    case STANDING_NEW_RULE:
        sim_text_put(&clause, "occurs in runs that break a rule which the "
                              "baseline lacks. They break ");
        strvec_enumerate(&clause, &finding->new_rules);
        break;
    case STANDING_NEW_HARM:
        sim_text_add(&clause, "did no harm before, but now fails %s", check);
        break;
    case STANDING_RISEN:
        sim_text_add(&clause,
                     "fails %s in %" PRIu64 " of %" PRIu64
                     " runs, against %" PRIu64 " of %" PRIu64
                     " before. That is beyond chance, so some of these runs "
                     "may have a new defect",
                     check, rates->new_hits, rates->new_runs, rates->old_hits,
                     rates->old_runs);
        break;
    case STANDING_NO_RATE:
        sim_text_put(
            &clause,
            "is ambiguous, and occurs in a topic or scenario of which the "
            "baseline has no run. Update the baseline with such runs");
        break;
    }

    char *cause = identity_describe(&finding->identity);
    sim_text_add(text, "%sA %s (%s) %s.", text->size > 0 ? " " : "",
                 finding->standing == STANDING_ALIKE ? "failure"
                                                     : "known cause",
                 cause, clause.bytes);
    free(cause);
    free(clause.bytes);
}

/* Tells of a rise that is accepted because other causes seem to be fixed. */
static void add_allowed_rise(struct sim_text *text,
                             const struct finding *finding)
{
    const struct rates_stratum *rates = &finding->rates;
    char *cause = identity_describe(&finding->identity);
    sim_text_add(text,
                 "A known cause (%s) fails %s in %" PRIu64 " of %" PRIu64
                 " runs, against %" PRIu64 " of %" PRIu64
                 " before. If you have not fixed the causes that were not "
                 "seen, these runs may have a new defect.",
                 cause, failure_check_name(&finding->id), rates->new_hits,
                 rates->new_runs, rates->old_hits, rates->old_runs);
    free(cause);
}

/* Returns the sentence on a finding's standing, to be freed; or NULL. */
static char *note_on(const struct findings *findings,
                     const struct finding *finding)
{
    struct sim_text text = {0};
    if (finding->standing == STANDING_NONE && finding->new_rules.count > 0) {
        sim_text_put(&text, "The baseline has no run that breaks ");
        strvec_enumerate(&text, &finding->new_rules);
        sim_text_put(&text, ".");
    } else if (finding_is_known(finding) && findings->absent_causes.count > 0 &&
               baseline_has_risen(&finding->rates, 1)) {
        add_allowed_rise(&text, finding);
    } else {
        known_add_standing(&text, finding);
    }
    return text.bytes;
}

/* Returns the notes. With `out`, it also prints them, each with the command
 * that repeats its failure if that is accepted, and so is not shown elsewhere.
 */
static struct strvec make_notes(const struct findings *findings, FILE *out)
{
    struct strvec notes = {0};
    for (size_t i = 0; i < findings->absent_causes.count; i++) {
        strvec_add(&notes, "In the baseline, but not seen: %s",
                   findings->absent_causes.items[i]);
        if (out != NULL) {
            terminal_wrap(out, notes.items[i], 0, terminal_width(out));
        }
    }
    for (size_t i = findings->count; i-- > 0;) {
        const struct finding *finding = &findings->items[i];
        const char *command = finding->example.run.repro_command;
        char *note = note_on(findings, finding);
        if (note == NULL || strvec_has(&notes, note)) {
            free(note);
            continue;
        }
        if (out != NULL) {
            terminal_wrap(out, note, 0, terminal_width(out));
        }
        if (out != NULL && finding_is_known(finding) && command != NULL) {
            fprintf(out, "    Repeat: %s\n", command);
        }
        strvec_take(&notes, note);
    }
    return notes;
}

struct strvec known_notes(const struct findings *findings)
{
    return make_notes(findings, NULL);
}

void known_print_notes(const struct findings *findings, FILE *out)
{
    struct strvec notes = make_notes(findings, out);
    strvec_free(&notes);
}

size_t known_count(const struct findings *findings)
{
    size_t count = 0;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        count +=
            finding_is_known(finding) && findings_is_cause(findings, finding);
    }
    return count;
}

struct sim_phrase known_share(uint64_t known_runs, uint64_t runs)
{
    uint64_t percent = runs > 0 ? 100 * known_runs / runs : 0;
    return known_runs > 0 && percent == 0
               ? sim_phrase("ended under 1%% of the runs")
               : sim_phrase("ended %" PRIu64 "%% of the runs", percent);
}

void known_set_location(struct junit_case *one, const struct finding *finding)
{
    const struct diagnosis_location *location =
        diagnosis_guilty_location(&finding->example.diagnosis);
    if (location != NULL && location->frames->line > 0) {
        one->file = location->frames->file;
        one->line = location->frames->line;
    }
}

void known_add_case(struct junit_suite *suite, const struct finding *cause)
{
    bool is_known = finding_is_known(cause);
    char *identity = identity_describe(&cause->identity);
    char *name = sim_format("%scause: %s", is_known ? "known " : "", identity);
    struct junit_case one = {.name = name};
    known_set_location(&one, cause);
    if (is_known) {
        sim_text_put(&one.message, finding_title(cause));
    } else {
        one.failure = test_labels[cause->result].name;
        sim_text_put(&one.message, cause->example.text);
    }
    known_add_standing(&one.message, cause);
    junit_add(suite, one);
    free(name);
    free(identity);
}

void known_print_advice(FILE *out)
{
    fputs("To fail only on new causes, record these: --baseline FILE "
          "--update-baseline\n",
          out);
}
