/* Keeps a run's first violation of a Raft property, and makes its headline and
 * text. */
#include "sim/checks/safety/internal.h"

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

/* Adds a node that the violation is about. */
static void involve(struct sim_violation *violation, uint32_t id)
{
    if (id == SIM_NONE ||
        (violation->n_nodes > 0 && violation->nodes[0] == id)) {
        return;
    }
    assert(violation->n_nodes < SIM_VIOLATION_MAX_NODES);
    violation->nodes[violation->n_nodes++] = id;
}

struct sim_text checker__fail(struct sim_checker *checker,
                              enum sim_property property, const char *check,
                              uint32_t a, uint32_t b)
{
    assert(!checker->violated);
    checker->violated = true;
    checker->failed = check;
    struct sim_violation *violation = &checker->violation;
    violation->property = property;
    violation->step = checker->step;
    violation->time_us = checker->time_us;
    involve(violation, a);
    involve(violation, b);
    sim_show_headline(&checker->evidence, "%s was violated",
                      sim_property_title(property));
    struct sim_text text = sim_text_in(violation->text, sizeof violation->text);
    /* The clients' operations are checked at the end of the run. */
    sim_text_add(&text,
                 property == SIM_LINEARIZABILITY
                     ? "%s was violated (checked at %s): "
                     : "%s was violated at %s: ",
                 sim_property_title(property), sim_time(checker->time_us).text);
    violation->details_at = text.size;
    sim_show_nodes(&checker->evidence, "disks that lost durable writes",
                   &checker->lossy_nodes);
    checker->evidence.mentions =
        (struct sim_mentions){.crashed = checker->lossy_nodes,
                              .crash_node = checker->loss.node,
                              .crash_us = checker->loss.time_us};
    checker__add_losses(checker, &text);
    return text;
}

/* Sets the headline, with nodes `a` and `b` and the evidence's first index. */
static void set_headline(struct sim_checker *checker, enum sim_check check,
                         uint32_t a, uint32_t b)
{
    struct sim_evidence *evidence = &checker->evidence;
    const char *rest = sim_check_headline(check);
    struct sim_text text =
        sim_text_in(evidence->headline, sizeof evidence->headline);
    for (const char *brace = strchr(rest, '{'); brace != NULL;
         brace = strchr(rest, '{')) {
        uint64_t value = brace[1] == 'a'   ? a
                         : brace[1] == 'b' ? b
                                           : sim_evidence_index(evidence);
        sim_text_add(&text, "%.*s%" PRIu64, (int)(brace - rest), rest, value);
        rest = strchr(brace, '}') + 1;
    }
    sim_text_put(&text, rest);
}

static bool survives(const struct sim_checker *checker, enum sim_check check)
{
    uint32_t messages = checker->continuation.messages;
    return (checker->continuation.checks & sim_survivable_mask(check)) != 0 &&
           (messages == 0 || (messages >> checker->message & 1) != 0);
}

bool checker__violate(struct sim_checker *checker, enum sim_check check,
                      uint32_t a, uint32_t b, const char *format, ...)
{
    if (survives(checker, check)) {
        sim_survived_add(&checker->survived, check, checker->step);
        checker->evidence = (struct sim_evidence){.count = 0};
        return true;
    }
    struct sim_text text = checker__fail(checker, sim_check_property(check),
                                         sim_check_name(check), a, b);
    checker->survived.ended_at = checker->message;
    set_headline(checker, check, a, b);
    va_list arguments;
    va_start(arguments, format);
    sim_text_add_list(&text, format, arguments);
    va_end(arguments);
    for (char *c = strchr(text.bytes, '\n'); c != NULL; c = strchr(c, '\n')) {
        *c = ' ';
    }
    return false;
}

struct sim_phrase checker__entry(const struct sim_checker *checker, sim_tip tip)
{
    return tip == SIM_NO_TIP
               ? sim_phrase("an entry that is no longer known")
               : sim_phrase_entry(sim_log_tree_position(checker->tree, tip));
}

struct sim_phrase checker__end(const struct sim_checker *checker, sim_tip tip)
{
    return sim_phrase_end(sim_log_tree_position(checker->tree, tip));
}

uint64_t checker__fork(const struct sim_checker *checker, sim_tip a, sim_tip b)
{
    return sim_log_tree_common(checker->tree, a, b) + 1;
}

struct sim_phrase checker__hard_state(struct sim_hard_state state)
{
    return state.vote == SIM_NONE
               ? sim_phrase("term %" PRIu64 " and no vote", state.term)
               : sim_phrase("term %" PRIu64 " and a vote for node %u",
                            state.term, state.vote);
}

bool checker__same_nodes(const struct sim_configuration *a,
                         const struct sim_configuration *b)
{
    return a != NULL && b != NULL && sim_configuration_same_voters(a, b) &&
           sim_set_equal(&a->learners, &b->learners);
}
