#include "tools/command/triage/causes/known.h"
#include "sim/checks/safety/checks.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/command/triage/causes/experiment.h"
#include "tools/command/triage/failure/failure.h"

bool known_apply(struct baseline *baseline, struct findings *findings,
                 const struct topic_list *topics,
                 const struct strvec *scenarios, enum known_extent extent)
{
    bool good = true;
    if (baseline->updates && extent == KNOWN_OF_ALL) {
        good = baseline_update(baseline, findings, topics, scenarios);
    } else if (baseline->updates) {
        complain("%s was not updated, because runs are missing",
                 baseline->path);
    }
    baseline_remark(baseline, findings, topics, extent != KNOWN_OF_SHARD);
    return good;
}

static bool is_compared(const struct finding *finding)
{
    return finding->example.run.examined.comparison != COMPARISON_NONE;
}

/* Appends a place as "become_leader < count_vote". */
static void add_place(struct sim_text *text, const struct identity *identity)
{
    sim_text_put(text, identity->parts[IDENTITY_FUNCTION]);
    if (identity_has(identity, IDENTITY_CALLERS)) {
        sim_text_add(text, " < %s", identity->parts[IDENTITY_CALLERS]);
    }
}

static void add_other_place(struct sim_text *text,
                            const struct finding *finding)
{
    sim_text_add(text, "%s has such a failure ",
                 is_compared(finding) ? "the other build" : "the baseline");
    if (!identity_has(&finding->nearest, IDENTITY_FUNCTION)) {
        sim_text_put(text, "that was not traced to a function. Check that both "
                           "are built with -g");
        return;
    }
    sim_text_put(text, "in ");
    add_place(text, &finding->nearest);
    if (!identity_has(&finding->identity, IDENTITY_FUNCTION)) {
        sim_text_put(text, ", but this one could not be traced to a function. "
                           "Check that both are built with -g");
        return;
    }
    sim_text_put(text, ", but this one is in ");
    add_place(text, &finding->identity);
    sim_text_put(
        text,
        is_compared(finding)
            ? ". If that code was only renamed or moved, the defect is old"
            : ". If that code was only renamed or moved, update the baseline");
}

static void add_seeds(struct sim_text *text, const struct finding *finding)
{
    const struct paired_runs *own = &finding->other.own;
    sim_text_add(text, "%" PRIu64 " of %" PRIu64 " seeds %s here, and ",
                 own->here, own->seeds,
                 finding->result == TEST_DEVIATES ? "break this rule"
                                                  : "fail in this way");
    if (own->there == 0) {
        sim_text_put(text, "none on the other build");
    } else {
        sim_text_add(text, "%" PRIu64 " on the other build", own->there);
    }
}

static void add_doubt(struct sim_text *text, const struct paired_runs *own)
{
    if (own->seeds == 0) {
        return;
    }
    sim_text_add(text,
                 ". With other seeds, %" PRIu64 " of %" PRIu64 " do so here. ",
                 own->here, own->seeds);
    sim_text_put(text, 2 * own->only_here < own->here
                           ? "It may be old, because other failures end those "
                             "runs on the other build"
                           : "It is so rare that it may be old");
}

/* Appends why a failure that the other build has never shown is new. */
static void add_why_new(struct sim_text *text, const struct finding *finding)
{
    const struct finding_in_other *other = &finding->other;
    if (other->has_risen && other->own.here > 0) {
        add_seeds(text, finding);
    } else if (!identity_is_empty(&finding->nearest)) {
        add_other_place(text, finding);
    } else if (is_compared(finding) && !other->has_risen) {
        sim_text_add(text, "the other build has not %s in %s",
                     finding->result == TEST_DEVIATES ? "broken this rule"
                                                      : "failed in this way",
                     sim_count(other->n_runs, "run").text);
        add_doubt(text, &other->own);
    }
}

static void add_rise(struct sim_text *text, const struct finding *finding)
{
    const struct rates_stratum *rates = &finding->rates;
    if (finding->other.own.here > 0) {
        add_seeds(text, finding);
    } else if (is_compared(finding)) {
        sim_text_put(text, "it is more frequent here than in the other build");
    } else {
        sim_text_add(text,
                     "it fails %s in %" PRIu64 " of %" PRIu64
                     " runs, against %" PRIu64 " of %" PRIu64 " before",
                     failure_check_name(&finding->id), rates->new_hits,
                     rates->new_runs, rates->old_hits, rates->old_runs);
    }
    sim_text_put(
        text,
        ". That is beyond chance, so some of these runs may have a new defect");
}

static void add_new_names(struct sim_text *text, const struct finding *finding)
{
    sim_text_put(text, finding->new_rules.items[0][0] == '/'
                           ? "its runs miss what was met before, "
                           : "its runs break a rule that was kept before, ");
    strvec_enumerate(text, &finding->new_rules);
}

void known_add_standing(struct sim_text *text, const struct finding *finding)
{
    struct sim_text reason = {0};
    switch (finding->standing) {
    case STANDING_NONE:
    case STANDING_KNOWN:
    case STANDING_OLD:
        break;
    case STANDING_OPEN:
        sim_text_add(text, "%sIts comparison did not end, so it may be old.",
                     text->size > 0 ? " " : "");
        break;
    case STANDING_UNCONFIRMED:
        sim_text_add(
            text,
            "%sThe baseline does not name this cause, but its entries of "
            "format 1 may blame it on another step.",
            text->size > 0 ? " " : "");
        break;
    case STANDING_NEW:
        add_why_new(&reason, finding);
        break;
    case STANDING_NEW_RULE:
        add_new_names(&reason, finding);
        break;
    case STANDING_NEW_HARM:
        sim_text_add(
            &reason,
            "the baseline has its cause, but that did not fail %s before",
            failure_check_name(&finding->id));
        break;
    case STANDING_RISEN:
        add_rise(&reason, finding);
        break;
    case STANDING_NO_RATE:
        sim_text_put(
            &reason,
            "its entry is ambiguous, and the baseline has no run of this topic "
            "or scenario. Update the baseline with such runs");
        break;
    }
    if (reason.size > 0) {
        sim_text_add(text, "%sIt counts as new: %s.", text->size > 0 ? " " : "",
                     reason.bytes);
    }
    free(reason.bytes);
}

void known_print_standing(const struct finding *finding, unsigned indent,
                          FILE *out)
{
    struct sim_text text = {0};
    known_add_standing(&text, finding);
    if (text.size > 0) {
        terminal_wrap(out, text.bytes, indent, terminal_width(out));
    }
    free(text.bytes);
}

static void add_once(struct strvec *names, const char *name)
{
    if (!strvec_has(names, name)) {
        strvec_add(names, "%s", name);
    }
}

/* Adds a note that lists the names, if there are any, and frees them. */
static void add_list_note(struct strvec *notes, const char *before,
                          struct strvec *names, const char *after)
{
    if (names->count > 0) {
        struct sim_text text = {0};
        strvec_sort(names);
        sim_text_put(&text, before);
        strvec_enumerate(&text, names);
        sim_text_put(&text, after);
        strvec_take(notes, text.bytes);
    }
    strvec_free(names);
}

static bool is_renamed(const struct finding *finding)
{
    return identity_has(&finding->former_identity, IDENTITY_FUNCTION) &&
           identity_has(&finding->identity, IDENTITY_FUNCTION) &&
           identity_is_alike(&finding->former_identity, &finding->identity);
}

/* Returns whether a hang or a stop was accepted by nothing but its check. */
static bool has_ambiguous_end(const struct findings *findings)
{
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        bool is_stop = sim_check_named(finding->id.check) ==
                       SIM_CHECK_STOPPED_WITHOUT_WRITE_ERROR;
        if (finding_is_known(finding) &&
            (is_stop || failure_is_hang(&finding->id)) &&
            finding->example.run.examined.comparison != COMPARISON_IDENTICAL) {
            return true;
        }
    }
    return false;
}

/* Adds a note if the rate of the old cause has risen in an experiment. */
static void add_small_rise(struct strvec *notes,
                           const struct findings *findings, size_t cause)
{
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        if (finding->cause == cause && finding->standing == STANDING_OLD &&
            paired_runs_show_rise(&finding->other.own)) {
            struct sim_text text = {0};
            sim_text_add(&text, "An old failure has become more frequent: %s. ",
                         finding_title(finding));
            add_seeds(&text, finding);
            sim_text_add(&text, ". It would count as new at %u times as many.",
                         EXPERIMENT_MIN_FACTOR);
            strvec_take(notes, text.bytes);
            return;
        }
    }
}

static void add_comparison_notes(struct strvec *notes,
                                 const struct findings *findings)
{
    size_t n_skipped = 0;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        n_skipped +=
            finding->is_skipped && findings_is_cause(findings, finding);
        add_small_rise(notes, findings, i);
    }
    if (n_skipped > 0) {
        strvec_add(notes,
                   "%s may be old or new. The comparison ended when the first "
                   "was new.",
                   sim_count(n_skipped, "undecided cause").text);
    }
}

struct strvec known_notes(const struct findings *findings)
{
    struct strvec notes = {0};
    for (size_t i = 0; i < findings->absent_causes.count; i++) {
        strvec_add(&notes, "In the baseline, but not seen: %s",
                   findings->absent_causes.items[i]);
    }

    add_comparison_notes(&notes, findings);

    struct strvec survived = {0};
    struct strvec renamed = {0};
    struct strvec untraced = {0};
    bool has_other_stall = false;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        if (finding_is_known(finding) && finding->example.run.is_survived) {
            add_once(&survived, failure_title(finding->id.what));
        }
        if (finding_is_known(finding) && finding->result == TEST_UNSAFE &&
            identity_is_ambiguous(&finding->identity) &&
            !finding->other.is_alike &&
            finding->example.run.examined.comparison != COMPARISON_IDENTICAL) {
            add_once(&untraced, failure_title(finding->id.what));
        }
        has_other_stall |=
            finding->standing == STANDING_OLD &&
            failure_is_stall(&finding->id) &&
            finding->example.run.examined.comparison != COMPARISON_IDENTICAL;
        if (is_renamed(finding)) {
            add_once(&renamed, finding->identity.parts[IDENTITY_FUNCTION]);
        }
    }
    if (has_ambiguous_end(findings)) {
        strvec_add(&notes,
                   "One hang or stop cannot be told from another, so only the "
                   "rate of the old one could show a new one.");
    }
    if (has_other_stall) {
        strvec_add(&notes,
                   "An old stall can hide a rare new one of the same kind.");
    }
    add_list_note(&notes, "Runs went on after old violations of ", &survived,
                  ". Those can hide a new one at the same kind of message.");
    add_list_note(
        &notes, "Code was renamed or moved around the known causes in ",
        &renamed, ". Update the baseline before the runs change too.");
    add_list_note(
        &notes, "No guilty function is known for some old violations of ",
        &untraced, ", so only their rate could show a new defect among them.");
    if (findings->relies_on_coarse_entry) {
        strvec_add(
            &notes,
            "The baseline has entries of format 1, which can hide a new defect "
            "in the same function. --update-baseline migrates them.");
    }
    return notes;
}

void known_print_notes(const struct findings *findings, FILE *out)
{
    struct strvec notes = known_notes(findings);
    for (size_t i = 0; i < notes.count; i++) {
        terminal_wrap(out, notes.items[i], 0, terminal_width(out));
    }
    strvec_free(&notes);
}

struct sim_phrase known_share(const struct findings *findings,
                              uint64_t known_runs, uint64_t runs)
{
    size_t count = 0;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        count +=
            finding_is_known(finding) && findings_is_cause(findings, finding);
    }
    if (count == 0) {
        return sim_phrase("%s", "");
    }

    const char *noun =
        findings->other.node != NULL ? "old cause" : "known cause";
    uint64_t percent = runs > 0 ? 100 * known_runs / runs : 0;
    return known_runs > 0 && percent == 0
               ? sim_phrase("%s ended under 1%% of the runs",
                            sim_count(count, noun).text)
               : sim_phrase("%s ended %" PRIu64 "%% of the runs",
                            sim_count(count, noun).text, percent);
}

void known_set_location(struct junit_case *one, const struct finding *finding)
{
    const struct diagnosis_location *location =
        diagnosis_guilty_location(&finding->example.run.diagnosis);
    if (location != NULL && location->frames->line > 0) {
        one->file = location->frames->file;
        one->line = location->frames->line;
    }
}

void known_add_case(struct junit_suite *suite, const struct finding *cause)
{
    bool is_known = finding_is_known(cause);
    const struct identity shown = identity_coarse(&cause->identity);
    char *identity = identity_describe(&shown);
    char *name = sim_format("%scause: %s", is_known ? "known " : "", identity);
    struct junit_case one = {.name = name};
    known_set_location(&one, cause);
    if (!cause->fails) {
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
    fputs("To fail only on new causes, add --against OLD_BUILD or --baseline "
          "FILE.\n",
          out);
}
