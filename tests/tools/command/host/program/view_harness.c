#include "tests/tools/command/host/program/view_harness.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/answers.h"
#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/configuration.h"
#include "sim/node.h"

static uint64_t term_of(char letter)
{
    return (uint64_t)(letter - 'a') + 1;
}

static uint8_t command_at(const struct view_harness *view, size_t index)
{
    return (uint8_t)(view->n_commands > 0 ? index % view->n_commands : index);
}

static bool has_entry(const char *log, struct sim_position entry)
{
    return entry.index > 0 && entry.index <= strlen(log) &&
           term_of(log[entry.index - 1]) == entry.term;
}

static struct sim_entry *read_log(const struct sim_logs *logs,
                                  struct sim_position last)
{
    static uint8_t commands[VIEW_LOG_SIZE];
    const struct view_harness *view = logs->cluster;
    for (size_t i = 0; i < view->n_logs; i++) {
        if (!has_entry(view->logs[i], last)) {
            continue;
        }
        struct sim_entry *entries = sim_calloc(last.index, sizeof *entries);
        for (size_t at = 0; at < last.index; at++) {
            commands[at] = command_at(view, at + 1);
            entries[at] = (struct sim_entry){.term = term_of(view->logs[i][at]),
                                             .kind = SIM_ENTRY_COMMAND,
                                             .data = &commands[at],
                                             .size = 1};
        }
        return entries;
    }
    return NULL;
}

static bool is_committed(const struct sim_logs *logs, struct sim_position entry)
{
    return has_entry(((const struct view_harness *)logs->cluster)->committed,
                     entry);
}

static bool is_for_candidate(const struct sim_logs *logs,
                             struct sim_hard_state vote, uint64_t first_term)
{
    const struct view_harness *view = logs->cluster;
    return vote.vote != SIM_NONE && vote.vote == view->candidate &&
           view->campaigned_term < first_term;
}

/* --- a state machine without a state -------------------------------------- */

static struct sim_state_machine *create(void)
{
    return sim_calloc(1, 1);
}

static void apply(struct sim_state_machine *machine, uint64_t index,
                  const struct sim_entry *entry)
{
    (void)machine;
    (void)index;
    (void)entry;
}

static size_t image_size(const struct sim_state_machine *machine)
{
    (void)machine;
    return 1;
}

static void image(const struct sim_state_machine *machine, uint8_t *bytes)
{
    (void)machine;
    bytes[0] = 0;
}

static void destroy(struct sim_state_machine *machine)
{
    free(machine);
}

/* --- the node ------------------------------------------------------------- */

void view_begin(struct view_harness *view)
{
    static const struct sim_state_machine_functions nothing = {
        .create = create,
        .apply = apply,
        .image_size = image_size,
        .image = image,
        .destroy = destroy};
    *view = (struct view_harness){
        .node = {
            .base = {.type = &view->program.type},
            .program = &view->program,
            .options = {.id = VIEW_SELF,
                        .n_nodes = 3,
                        .state_machine = &nothing},
            .first_members = sim_configuration_of(3),
            .logs = {read_log, is_committed, is_for_candidate, view, VIEW_SELF},
            .applies = &view->applies,
            .speed = PROGRAM_SPEED,
        }};
    cr_assert(program__take_declaration(
        &view->program,
        "{\"declare\": {\"storage\": \"files\", \"shows_variables\": true, "
        "\"assumes\": [\"late_messages\"], \"opaque_messages\": true, "
        "\"shows\": [\"role\", \"vote\", \"log\", \"commit\"]}}"));
    sim_answers_init(&view->node.answers, &(struct sim_image){.first_index = 1},
                     false);
}

void view_add_log(struct view_harness *view, const char *log)
{
    cr_assert(view->n_logs < VIEW_MAX_LOGS);
    snprintf(view->logs[view->n_logs++], VIEW_LOG_SIZE, "%s", log);
}

static void put_log(struct sim_json_writer *line,
                    const struct view_harness *view,
                    const struct variables *now)
{
    const struct variables *old = &view->reported;
    const char *list = now->log + now->n_dropped;
    size_t same = 0;
    bool has_moved = sim_position_compare(old->snapshot, now->snapshot) != 0;
    if (has_moved) {
        sim_json_open_object(line, "snapshot");
        sim_json_put_number(line, "index", now->snapshot.index);
        sim_json_put_number(line, "term", now->snapshot.term);
        sim_json_close_object(line);
    }
    while (!has_moved && old->n_dropped == now->n_dropped &&
           list[same] != '\0' &&
           list[same] == old->log[old->n_dropped + same]) {
        same++;
    }
    if (has_moved || same < strlen(old->log + old->n_dropped)) {
        sim_json_put_number(line, "truncate", now->snapshot.index + same + 1);
    }
    sim_json_open_list(line, "append");
    for (; list[same] != '\0'; same++) {
        uint8_t command = command_at(view, now->n_dropped + same + 1);
        sim_json_open_object(line, NULL);
        sim_json_put_number(line, "term", term_of(list[same]));
        sim_json_put_bytes(line, "command", &command, 1);
        sim_json_close_object(line);
    }
    sim_json_close_list(line);
}

void view_look(struct view_harness *view, const struct variables *now,
               bool is_unfinished, uint32_t sent_to)
{
    struct program_node *node = &view->node;
    struct sim_json_writer line = {0};
    struct sim_outputs outputs;
    sim_json_open_object(&line, NULL);
    sim_json_put_text(&line, "role", sim_role_name(now->role));
    sim_json_put_number(&line, "term", now->term);
    sim_json_put_number(&line, "vote", now->vote);
    sim_json_put_number(&line, "commit", now->commit);
    sim_json_put_bool(&line, "unfinished", is_unfinished);
    sim_json_open_list(&line, "sent_to");
    sim_json_put_number(&line, NULL, sent_to);
    sim_json_close_list(&line);
    put_log(&line, view, now);
    sim_json_close_object(&line);
    sim_json_put_end(&line);
    view->reported = *now;
    sim_answers_begin(&node->answers);
    cr_assert(program__take_output(node,
                                   &(struct sim_input){.kind = SIM_INPUT_TIMER},
                                   line.text),
              "%s", node->child.problem);
    program__end_step(node, &outputs);
    sim_json_writer_clear(&line);
}

void view_log(const struct view_harness *view, char log[VIEW_LOG_SIZE])
{
    const struct program_log *shown = &view->node.log;
    for (size_t i = 0; i < shown->n_entries; i++) {
        const struct sim_entry *entry = &shown->entries[i];
        bool is_at_its_index =
            entry->size == 1 && entry->data[0] == command_at(view, i + 1);
        log[i] = (char)(is_at_its_index ? 'a' + entry->term - 1 : '?');
    }
    log[shown->n_entries] = '\0';
}

bool view_has_vote(const struct view_harness *view, uint64_t term,
                   uint32_t vote)
{
    const struct sim_unshown_votes *unshown = &view->node.view.unshown;
    bool has = view->node.hard_state.term == term &&
               view->node.hard_state.vote == vote;
    for (size_t i = 0; i < unshown->count; i++) {
        has = has || (unshown->items[i].term == term &&
                      unshown->items[i].vote == vote);
    }
    return has;
}

void view_end(struct view_harness *view)
{
    program__free_log(&view->node);
    sim_answers_free(&view->node.answers);
}
