/* Tells a statement that did wrong from a symptom, which only shows the harm of
 * a mistake that was made elsewhere. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/node.h"
#include "sim/rules/rules.h"
#include "tools/command/diagnosis/internal.h"

/* So many lines above a call reach the checks at the start of a handler. */
#define LINES_OF_HANDLER 10u

static bool is_named(const char *name, const char *wanted)
{
    return name != NULL && strcmp(name, wanted) == 0;
}

/* Returns whether the rule asks for something else than the statement does, so
 * that the statement has merely run in the same step. */
static bool is_beside_rule(const struct diagnosis_statement *statement,
                           const struct sim_rule *rule)
{
    if (rule->fact_kind == REC_FACT_VIOLATION) {
        return statement->kind == SIM_STATE_CHANGE_TERM &&
               !is_named(rule->name, "term_never_falls");
    }
    return is_named(rule->name, "latest_members");
}

/* Returns the evidence that points away from the statement, or NULL. */
static const char *why_symptom(const struct diagnosis_statement *statement,
                               const struct sim_blame *blame)
{
    if (statement->was_lost) {
        return statement->write.text != NULL ? "the node went on to save it"
                                             : NULL;
    }
    if (statement->reply.text != NULL) {
        return "another node may have misled it";
    }
    if (blame->rule == NULL) {
        /* With an earlier apply at another line, the two have raced. */
        bool uses_index = blame->changes[0].kind == SIM_STATE_CHANGE_APPLY &&
                          statement->earlier.text == NULL;
        return uses_index ? "raftsim does not see what has set that index"
                          : NULL;
    }

    const struct sim_rule *rule = sim_rule_named(blame->rule);
    if (is_beside_rule(statement, rule)) {
        return "this change alone breaks no rule";
    }
    if (rule->counts_majority && statement->step == blame->step &&
        is_named(blame->input, sim_input_name(SIM_INPUT_WRITTEN))) {
        return "the node counts what it has noted in earlier steps";
    }
    return NULL;
}

/* Appends a sentence to the statement's text, and frees that sentence. */
static void add_sentence(struct diagnosis *diagnosis, char *sentence)
{
    struct diagnosis_location *location = &diagnosis->statement.location;
    char *text = sim_format("%s. %s", location->text, sentence);
    location->text = diagnosis__copy(&diagnosis->memory, text);
    free(text);
    free(sentence);
}

static void name_old_reply(struct diagnosis *diagnosis, uint64_t step)
{
    struct diagnosis_location *location = &diagnosis->statement.location;
    add_sentence(
        diagnosis,
        sim_format(
            "It received an acknowledgement of an older term in step %" PRIu64
            ", so see whether its handler checks the term",
            step));
    if (location->n_frames > 1) {
        diagnosis__read_source(&diagnosis->memory, &location->frames[1],
                               LINES_OF_HANDLER, 0);
    }
}

void diagnosis__qualify_statement(struct diagnosis *diagnosis,
                                  const struct sim_blame *blame)
{
    struct diagnosis_statement *statement = &diagnosis->statement;
    if (statement->location.n_frames == 0 ||
        statement->kind == SIM_STATE_CHANGE_RAISE ||
        diagnosis_is_symptom(statement)) {
        return;
    }

    const char *reason = why_symptom(statement, blame);
    if (reason != NULL) {
        statement->is_symptom = true;
        add_sentence(
            diagnosis,
            sim_format("This may only be where the harm shows, because %s",
                       reason));
    }
    if (blame->old_reply_step > 0) {
        name_old_reply(diagnosis, blame->old_reply_step);
    }
}

bool diagnosis_is_symptom(const struct diagnosis_statement *statement)
{
    return statement->is_symptom ||
           statement->kind == SIM_STATE_CHANGE_RESPONSE;
}
