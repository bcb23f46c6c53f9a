/* Tells a statement that did wrong from a symptom, which only shows the harm of
 * a mistake that was made elsewhere. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/checks/rules/rules.h"
#include "sim/configuration.h"
#include "sim/node.h"
#include "tools/command/triage/diagnosis/internal.h"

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

static void name_old_acks(struct diagnosis *diagnosis, const char *when,
                          const struct sim_old_acks *acks)
{
    if (acks->last_step == 0) {
        return;
    }

    char senders[SIM_CONFIGURATION_TEXT_SIZE];
    sim_set_describe(&acks->senders, senders);
    add_sentence(diagnosis,
                 sim_format("%s it led this term, it got an older term's "
                            "acknowledgement of that index from node%s %s, "
                            "last in step %" PRIu64,
                            when, sim_set_count(&acks->senders) > 1 ? "s" : "",
                            senders, acks->last_step));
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
    name_old_acks(diagnosis, "Before", &blame->acks_before_term);
    name_old_acks(diagnosis, "While", &blame->acks_in_term);
    if (blame->acks_before_term.last_step > 0 &&
        blame->acks_in_term.last_step > 0) {
        add_sentence(
            diagnosis,
            sim_format("Check that a new leader resets its match indexes, and "
                       "that it ignores replies of older terms"));
    }
    if (blame->acks_in_term.last_step > 0 && statement->location.n_frames > 1) {
        diagnosis__read_source(&diagnosis->memory,
                               &statement->location.frames[1], LINES_OF_HANDLER,
                               0);
    }
}

bool diagnosis_is_symptom(const struct diagnosis_statement *statement)
{
    return statement->is_symptom ||
           statement->kind == SIM_STATE_CHANGE_RESPONSE;
}
