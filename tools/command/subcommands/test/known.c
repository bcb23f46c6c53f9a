#include "tools/command/subcommands/test/known.h"

#include <inttypes.h>
#include <stdlib.h>

#include "tools/command/subcommands/test/screen.h"

/* Returns the finding of this cause with the easiest example. */
static const struct test_finding *easiest_of(const struct test_verdict *verdict,
                                             const struct test_finding *finding)
{
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *other = &verdict->findings[i];
        if (identity_compare(&other->identity, &finding->identity) == 0 &&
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
    if (!baseline_load(&now, "test")) {
        baseline_clear(&now);
        return false;
    }
    baseline_clear(baseline);
    *baseline = now;
    return true;
}

static bool update(struct baseline *baseline,
                   const struct test_verdict *verdict, const char *program)
{
    if (verdict->is_cut_short || verdict->is_missing_shards ||
        verdict->required_made < test_sum(verdict->required)) {
        complain("%s was not updated, because the test is incomplete",
                 baseline->path);
        return true;
    }
    if (!reload(baseline)) {
        return false;
    }

    size_t n_before = baseline->n_entries;
    for (size_t i = 0; i < verdict->n_findings; i++) {
        const struct test_finding *finding =
            easiest_of(verdict, &verdict->findings[i]);
        if (!identity_is_empty(&finding->identity) &&
            baseline_find(baseline, &finding->identity) == NULL) {
            char *repeat = test_repeat_command(verdict, finding, program);
            baseline_add(baseline, &finding->identity, test_title_of(finding),
                         repeat != NULL ? repeat : "", "");
            free(repeat);
        }
    }

    baseline_recount(baseline, verdict);
    if (!baseline_write(baseline)) {
        return false;
    }
    fprintf(stderr, "Wrote %s with %s, %zu of them new.\n", baseline->path,
            sim_count(baseline->n_entries, "cause").text,
            baseline->n_entries - n_before);
    return true;
}

bool test_apply_baseline(struct baseline *baseline,
                         struct test_verdict *verdict, const char *program)
{
    if (baseline->path == NULL) {
        return true;
    }
    bool good = !baseline->updates || update(baseline, verdict, program);
    baseline_judge(baseline, verdict);
    return good;
}

void test_add_standing(struct sim_text *text,
                       const struct test_finding *finding)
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
    case STANDING_NEW_RULE:
        sim_text_put(&clause, "occurs in runs that break a rule which the "
                              "baseline lacks. They break ");
        strvec_enumerate(&clause, &finding->broken_rules);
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
            "is ambiguous, and occurs in a topic of which the baseline has no "
            "run. Update the baseline with a larger budget");
        break;
    }

    char *cause = identity_describe(&finding->identity);
    sim_text_add(text, "%sA known cause (%s) %s.", text->size > 0 ? " " : "",
                 cause, clause.bytes);
    free(cause);
    free(clause.bytes);
}

/* Tells of a rise that is accepted because other causes seem to be fixed. */
static void add_allowed_rise(struct sim_text *text,
                             const struct test_finding *finding)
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

struct strvec test_baseline_notes(const struct test_verdict *verdict)
{
    struct strvec notes = {0};
    for (size_t i = 0; i < verdict->absent_causes.count; i++) {
        strvec_add(&notes, "In the baseline, but not seen: %s",
                   verdict->absent_causes.items[i]);
    }
    for (size_t i = verdict->n_findings; i-- > 0;) {
        struct sim_text text = {0};
        const struct test_finding *finding = &verdict->findings[i];
        if (test_is_known(finding) && verdict->absent_causes.count > 0 &&
            baseline_has_risen(&finding->rates, 1)) {
            add_allowed_rise(&text, finding);
        } else {
            test_add_standing(&text, finding);
        }
        if (text.size > 0 && !strvec_has(&notes, text.bytes)) {
            strvec_add(&notes, "%s", text.bytes);
        }
        free(text.bytes);
    }
    return notes;
}

void test_print_baseline_notes(const struct test_verdict *verdict, FILE *out)
{
    struct strvec notes = test_baseline_notes(verdict);
    for (size_t i = 0; i < notes.count; i++) {
        terminal_wrap(out, notes.items[i], 0, terminal_width(out));
    }
    strvec_free(&notes);
}
