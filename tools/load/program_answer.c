/* The answer of a program to one input. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/problems.h"
#include "sim/scenario/scenario.h"
#include "tools/load/program_internal.h"

static const char *const members[] = {
    "role", "term",  "vote",     "truncate", "append",
    "send", "apply", "accepted", "rejected", "deadline_us",
};

#define N_MEMBERS (sizeof members / sizeof *members)

static void refuse_unknown(struct sim_json *json,
                           const struct sim_json_value *top)
{
    for (const struct sim_json_value *each = sim_json_first(json, top);
         each != NULL; each = sim_json_next(json, each)) {
        size_t i = 0;
        while (i < N_MEMBERS && strcmp(sim_json_key(each), members[i]) != 0) {
            i++;
        }
        if (i == N_MEMBERS) {
            const char *near =
                sim_json_nearest(sim_json_key(each), members, N_MEMBERS);
            sim_json_refuse_key(json, each, "unknown key%s%s%s",
                                near == NULL ? "" : "; did you mean \"",
                                near == NULL ? "" : near,
                                near == NULL ? "" : "\"?");
        }
    }
}

/* --- entries -------------------------------------------------------------- */

static int digit_of(char letter)
{
    static const char digits[] = "0123456789abcdef";
    const char *at = letter == '\0' ? NULL : strchr(digits, letter);
    return at == NULL ? -1 : (int)(at - digits);
}

/* As in the input; its bytes belong to the answers. */
static struct sim_entry entry_of(struct sim_json *json,
                                 const struct sim_json_value *value,
                                 struct sim_answers *answers)
{
    struct sim_entry entry = {.term = program__number(json, value, "term")};
    const struct sim_json_value *command =
        sim_json_member(json, value, "command");
    const char *text = command == NULL ? "" : sim_json_string(command);
    if (command == NULL) {
        return entry;
    }
    size_t size = text == NULL ? 1 : strlen(text);
    uint8_t *bytes = sim_answers_own(answers, sim_calloc(size / 2 + 1, 1));
    bool good = size % 2 == 0;
    for (size_t i = 0; good && i < size; i++) {
        int digit = digit_of(text[i]);
        good = digit >= 0;
        bytes[i / 2] = (uint8_t)(bytes[i / 2] << 4 | (good ? digit : 0));
    }
    if (!good) {
        sim_json_unfit(json, command, "a command",
                       "give each back as it came in the input");
    }
    entry.kind = SIM_ENTRY_COMMAND;
    entry.data = bytes;
    entry.size = (uint32_t)(size / 2);
    return entry;
}

static void take_entries(struct sim_json *json,
                         const struct sim_json_value *top, const char *name,
                         struct sim_answers *answers)
{
    const struct sim_json_value *list = program__list(json, top, name);
    const struct sim_json_value *each =
        list == NULL ? NULL : sim_json_first(json, list);
    bool is_log = strcmp(name, "append") == 0;
    for (; each != NULL; each = sim_json_next(json, each)) {
        struct sim_entry entry = entry_of(json, each, answers);
        if (is_log) {
            sim_answers_append(answers, &entry);
        } else {
            sim_answers_apply(answers, &entry);
        }
    }
}

/* --- the disk ------------------------------------------------------------- */

static void take_writes(struct program_node *node, struct sim_json *json,
                        const struct sim_json_value *top)
{
    struct sim_hard_state state = {
        .term = program__number(json, top, "term"),
        .vote = (uint32_t)program__number(json, top, "vote")};
    if (state.term != node->hard_state.term ||
        state.vote != node->hard_state.vote) {
        sim_answers_hard_state(&node->answers, state.term, state.vote);
        node->hard_state = state;
    }
    if (sim_json_member(json, top, "truncate") != NULL) {
        uint64_t from = program__number(json, top, "truncate");
        if (from == 0) {
            sim_json_refuse(json, sim_json_member(json, top, "truncate"),
                            "the first entry has the index 1");
        } else {
            sim_answers_truncate(&node->answers, from);
        }
    }
    take_entries(json, top, "append", &node->answers);
}

/* --- messages and clients ------------------------------------------------- */

static void take_messages(struct sim_answers *answers, struct sim_json *json,
                          const struct sim_json_value *top)
{
    const struct sim_json_value *list = program__list(json, top, "send");
    const struct sim_json_value *each =
        list == NULL ? NULL : sim_json_first(json, list);
    for (; each != NULL; each = sim_json_next(json, each)) {
        struct sim_message message;
        program__message(json, each, &message);
        sim_answers_send(answers, (uint32_t)program__number(json, each, "to"),
                         (const uint8_t *)json->text + each->begin,
                         each->end - each->begin);
    }
}

/* The command of this input is the entry at `index`, which this answer
 * appends. */
static void accept(struct sim_answers *answers, uint64_t tag,
                   struct sim_json *json, const struct sim_json_value *top)
{
    uint64_t index = program__number(json, top, "accepted");
    uint64_t first = answers->end - answers->n_written + 1;
    if (!answers->has_write || index < first || index > answers->end) {
        sim_json_refuse(json, sim_json_member(json, top, "accepted"),
                        "this answer appends no entry %" PRIu64, index);
        return;
    }
    uint64_t term = answers->written[index - first].term;
    sim_answers_accept(answers, tag, (struct sim_position){term, index});
}

static void take_verdict(struct sim_answers *answers,
                         const struct sim_input *input, struct sim_json *json,
                         const struct sim_json_value *top)
{
    bool accepts = sim_json_member(json, top, "accepted") != NULL;
    bool rejects = sim_json_member(json, top, "rejected") != NULL;
    if (input->kind != SIM_INPUT_PROPOSAL) {
        if (accepts || rejects) {
            sim_json_refuse(json, top,
                            "\"accepted\" and \"rejected\" answer a command, "
                            "and this input is none");
        }
    } else if (accepts == rejects) {
        sim_json_refuse(json, top,
                        "a command needs \"accepted\" or \"rejected\"");
    } else if (accepts) {
        accept(answers, input->proposal.tag, json, top);
    } else {
        sim_answers_reject(answers, input->proposal.tag, SIM_NOT_LEADER,
                           (uint32_t)program__number(json, top, "rejected"));
    }
}

/* --- all of it ------------------------------------------------------------ */

static void take_object(struct program_node *node,
                        const struct sim_input *input, struct sim_json *json,
                        const struct sim_json_value *top)
{
    const char *roles[] = {
        sim_role_name(SIM_FOLLOWER), sim_role_name(SIM_PRE_CANDIDATE),
        sim_role_name(SIM_CANDIDATE), sim_role_name(SIM_LEADER)};
    refuse_unknown(json, top);
    node->role = (enum sim_role)program__word(json, top, "role", roles, 4);
    take_writes(node, json, top);
    take_messages(&node->answers, json, top);
    take_entries(json, top, "apply", &node->answers);
    take_verdict(&node->answers, input, json, top);
    if (sim_json_member(json, top, "deadline_us") != NULL) {
        sim_answers_timer(&node->answers,
                          program__number(json, top, "deadline_us"));
    }
}

bool program__take_answer(struct program_node *node,
                          const struct sim_input *input, const char *line)
{
    struct sim_scenario_problems problems;
    struct sim_json json;
    size_t size = strlen(line);
    if (sim_json_open_large(&json, line, size, size)) {
        const struct sim_json_value *top = sim_json_top(&json);
        if (top->kind == SIM_JSON_OBJECT) {
            take_object(node, input, &json, top);
        } else {
            sim_json_unfit(&json, top, "an answer", "write an object in { }");
        }
    }
    sim_json_close(&json, &problems);
    bool good = problems.count == 0;
    if (!good) {
        const struct sim_scenario_problem *first = &problems.items[0];
        snprintf(
            node->child.problem, sizeof node->child.problem,
            "the program gave an invalid answer: %s%s%s; it printed: %.100s",
            first->pointer, first->pointer[0] == '\0' ? "" : ": ",
            first->message, line);
    }
    sim_scenario_problems_free(&problems);
    return good;
}
