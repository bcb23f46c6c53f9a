#include "tools/command/subcommands/sweep/kept.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/input.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/report/wording.h"
#include "tools/command/triage/failure/failure.h"

/* --- one ------------------------------------------------------------------ */

const struct replay_labels sweep_kept_words[REPLAY_STATES] = {
    [REPLAY_STATE_STILL_FAILING] = {"still_failing", "still failing"},
    [REPLAY_STATE_FAILS_OTHERWISE] = {"fails_otherwise", "failing differently"},
    [REPLAY_STATE_FIXED] = {"fixed", "fixed"},
    [REPLAY_STATE_DIVERGED] = {"parted", "diverged"},
    [REPLAY_STATE_UNRECORDED] = {"undecided", "undecided"},
    [REPLAY_STATE_BREAKS_RULE] = {"undecided", "undecided"},
    [REPLAY_STATE_OTHER_SEEDS_FAIL] = {"undecided", "undecided"},
    [REPLAY_STATE_CHECK_OFF] = {"undecided", "undecided"},
    [REPLAY_STATE_OUTDATED] = {"outdated", "outdated"},
    [REPLAY_STATE_INTERRUPTED] = {"interrupted", "interrupted"},
};

enum replay_state sweep_kept_state(const struct sweep_kept *kept)
{
    const struct replay_facts *facts = &kept->replay;
    return replay_has_failure(facts->end) && facts->diverged_at != 0
               ? REPLAY_STATE_DIVERGED
               : replay_decide(facts);
}

bool sweep_kept_fails(const struct sweep_kept *kept)
{
    return kept->replay.end != REPLAY_PASSED;
}

char *sweep_kept_text(const struct sweep_kept *kept)
{
    struct sim_text text = {0};
    if (sweep_kept_state(kept) == REPLAY_STATE_DIVERGED) {
        sim_text_add(&text, "diverged at step %" PRIu64 ", and ",
                     kept->replay.diverged_at);
    }
    switch (replay_decide(&kept->replay)) {
    case REPLAY_STATE_STILL_FAILING:
        sim_text_add(&text, "still failing: %s",
                     wording_of_failure(&kept->run.id, NULL).text);
        return text.bytes;
    case REPLAY_STATE_FAILS_OTHERWISE:
        sim_text_add(&text, "fails differently: %s",
                     wording_of_failure(&kept->run.id, NULL).text);
        break;
    case REPLAY_STATE_FIXED:
        sim_text_put(&text, "fixed");
        break;
    case REPLAY_STATE_UNRECORDED:
        sim_text_put(&text, "undecided: it did not fail, but the file has no "
                            "steps to compare the run with");
        break;
    case REPLAY_STATE_BREAKS_RULE:
        sim_text_put(&text, "undecided: it did not fail, but the node still "
                            "breaks the rule that led to the failure");
        break;
    case REPLAY_STATE_CHECK_OFF:
        sim_text_put(&text, "undecided: its check is off for this node");
        break;
    case REPLAY_STATE_OUTDATED:
        sim_text_put(&text,
                     "outdated: it no longer repeats, perhaps because raftsim "
                     "has changed, and 'raftsim replay' searches for it");
        break;
    case REPLAY_STATE_DIVERGED:
    case REPLAY_STATE_OTHER_SEEDS_FAIL:
    case REPLAY_STATE_INTERRUPTED:
    case REPLAY_STATES:
        sim_text_put(&text, "not failing");
        break;
    }
    sim_text_add(&text, "; it was: %s", kept->was);
    return text.bytes;
}

void sweep_kept_print(const struct sweep_kept *kept, FILE *out)
{
    char *text = sweep_kept_text(kept);
    fprintf(out, "corpus, %s: %s\n", input_name(kept->file), text);
    free(text);
}

void sweep_kept_free(struct sweep_kept *kept)
{
    free(kept->file);
    free(kept->was);
    failed_run_free(&kept->run);
}

/* --- all ------------------------------------------------------------------ */

/* The first of this name or a later one. */
static size_t place_of(const struct sweep_corpus *corpus, const char *file)
{
    size_t at;
    SIM_BISECT(at, 0, corpus->count, strcmp(corpus->items[at].file, file) < 0);
    return at;
}

void sweep_corpus_add(struct sweep_corpus *corpus, struct sweep_kept kept)
{
    size_t at = place_of(corpus, kept.file);
    SIM_INSERT(corpus->items, corpus->count, corpus->capacity, at, kept);
}

struct sweep_kept *sweep_corpus_find(const struct sweep_corpus *corpus,
                                     const char *file)
{
    size_t at = place_of(corpus, file);
    return at < corpus->count && strcmp(corpus->items[at].file, file) == 0
               ? &corpus->items[at]
               : NULL;
}

uint64_t sweep_corpus_count(const struct sweep_corpus *corpus,
                            enum replay_state state)
{
    uint64_t count = 0;
    for (size_t i = 0; i < corpus->count; i++) {
        count += sweep_kept_state(&corpus->items[i]) == state ? 1 : 0;
    }
    return count;
}

enum exit_code sweep_corpus_code(const struct sweep_corpus *corpus)
{
    enum exit_code worst = EXIT_AS_EXPECTED;
    for (size_t i = 0; i < corpus->count; i++) {
        const struct sweep_kept *kept = &corpus->items[i];
        enum exit_code code = kept->replay.end == REPLAY_OUTDATED
                                  ? EXIT_UNEXPECTED
                                  : failure_exit_code(kept->run.id.type);
        worst = code > worst ? code : worst;
    }
    return worst;
}

void sweep_corpus_print(const struct sweep_corpus *corpus, FILE *out)
{
    uint64_t counts[REPLAY_STATES] = {0};
    uint64_t failing = 0;
    const char *repeat = NULL;
    if (!corpus->wanted) {
        return;
    }
    for (size_t i = 0; i < corpus->count; i++) {
        const struct sweep_kept *kept = &corpus->items[i];
        counts[sweep_kept_state(kept)]++;
        if (sweep_kept_fails(kept) && failing++ == 0) {
            repeat = kept->run.repro_command;
        }
    }
    fprintf(out, "corpus: %s replayed",
            sim_count(corpus->count, "kept failure").text);
    replay_print_counts(counts, sweep_kept_words, out);
    if (repeat != NULL) {
        fprintf(out, "; %" PRIu64 " of them fail%s\n", failing,
                failing == 1 ? "s" : "");
        fprintf(out, "    to replay the first that fails: %s", repeat);
    }
    fputc('\n', out);
}

/* --- joined --------------------------------------------------------------- */

static bool same_end(const struct sweep_kept *a, const struct sweep_kept *b)
{
    return a->replay.end == b->replay.end &&
           a->replay.diverged_at == b->replay.diverged_at &&
           failed_run_same_end(&a->run, &b->run);
}

static void describe(const char *where, const struct sweep_kept *kept)
{
    char *text = sweep_kept_text(kept);
    fprintf(stderr, "    %s: %s", where, text);
    if (kept->run.hash[0] != '\0') {
        fprintf(stderr, " (hash %s)", kept->run.hash);
    }
    fputc('\n', stderr);
    free(text);
}

enum exit_code sweep_corpus_compare(const struct sweep_corpus *corpus,
                                    const struct sweep_corpus *other,
                                    const char *path)
{
    for (size_t i = 0; i < other->count; i++) {
        const struct sweep_kept *two = &other->items[i];
        const struct sweep_kept *one = sweep_corpus_find(corpus, two->file);
        if (one != NULL && one->content != two->content) {
            complain(
                "%s: the corpus file %s differs from that of the other reports",
                path, two->file);
            return EXIT_BAD_INPUT;
        }
        if (one != NULL && !same_end(one, two)) {
            complain("corpus, %s: the same replay ended in two ways, so it is "
                     "not reproducible:",
                     two->file);
            describe("another report", one);
            describe(path, two);
            return EXIT_BROKEN;
        }
    }
    return EXIT_AS_EXPECTED;
}

static struct sweep_kept copy_kept(const struct sweep_kept *kept)
{
    struct sweep_kept copy = *kept;
    copy.file = sim_strdup(kept->file);
    copy.was = sim_strdup(kept->was);
    copy.run = failed_run_copy(&kept->run);
    return copy;
}

void sweep_corpus_join(struct sweep_corpus *corpus,
                       const struct sweep_corpus *other)
{
    corpus->wanted = corpus->wanted || other->wanted;
    for (size_t i = 0; i < other->count; i++) {
        const struct sweep_kept *two = &other->items[i];
        struct sweep_kept *one = sweep_corpus_find(corpus, two->file);
        if (one != NULL) {
            failed_run_join(&one->run, &two->run);
            /* Reports of older releases say "fixed" in place of "undecided". */
            one->replay.has_recording =
                one->replay.has_recording && two->replay.has_recording;
            one->replay.breaks_rule |= two->replay.breaks_rule;
            one->replay.is_check_off |= two->replay.is_check_off;
        } else {
            sweep_corpus_add(corpus, copy_kept(two));
        }
    }
}

void sweep_corpus_clear(struct sweep_corpus *corpus)
{
    for (size_t i = 0; i < corpus->count; i++) {
        sweep_kept_free(&corpus->items[i]);
    }
    free(corpus->items);
    *corpus = (struct sweep_corpus){.wanted = false};
}
