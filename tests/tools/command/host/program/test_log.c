/* Tests how the adapter for programs turns the log entries, snapshots and
 * applies that they print into the simulator's outputs. No process runs: the
 * printed lines are in tables. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/answers.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/configuration.h"
#include "tools/command/host/program/internal.h"

/* Commands are letters. These entries are also the log of the other nodes. */
#define A "{'term': 1, 'command': '61'}"
#define B "{'term': 1, 'command': '62'}"
#define NO_OP "{'term': 2}"
#define C "{'term': 2, 'command': '63'}"
#define APPEND_ALL "'append': [" A "," B "," NO_OP "," C "]"

/* Declarations: the node has its own storage, and perhaps hides its log. */
#define OWN_DISK "'storage': 'immediate'"
#define NO_LOG OWN_DISK ", 'shows': ['role']"

/* In place of an output: all writes so far become durable. */
#define WRITTEN "written"

/* A line that the node prints, and the outputs that it has to give. */
struct step {
    const char *printed; /* without role, term and vote, and with ' for " */
    const char *outputs; /* expected, as put_output() writes them */
};

/* --- the other nodes, and a state machine that lists its commands --------- */

static struct sim_entry *read_log(const struct sim_logs *logs,
                                  struct sim_position last)
{
    const struct sim_entry log[] = {
        {.term = 1,
         .kind = SIM_ENTRY_COMMAND,
         .data = (const uint8_t *)"a",
         .size = 1},
        {.term = 1,
         .kind = SIM_ENTRY_COMMAND,
         .data = (const uint8_t *)"b",
         .size = 1},
        {.term = 2, .kind = SIM_ENTRY_INTERNAL},
        {.term = 2,
         .kind = SIM_ENTRY_COMMAND,
         .data = (const uint8_t *)"c",
         .size = 1},
    };
    (void)logs;
    if (last.index == 0 || last.index > 4 ||
        (last.term != 0 && last.term != log[last.index - 1].term)) {
        return NULL;
    }
    return memcpy(sim_calloc(1, sizeof log), log, sizeof log);
}

static char letter_of(const struct sim_entry *entry)
{
    if (entry->kind == SIM_ENTRY_COMMAND) {
        return (char)entry->data[0];
    }
    return entry->kind == SIM_ENTRY_CONFIGURATION ? 'M' : '-';
}

static struct sim_state_machine *create(void)
{
    return sim_calloc(16, 1);
}

static void apply(struct sim_state_machine *machine, uint64_t index,
                  const struct sim_entry *entry)
{
    ((char *)machine)[index - 1] = letter_of(entry);
}

static size_t image_size(const struct sim_state_machine *machine)
{
    return strlen((const char *)machine);
}

static void image(const struct sim_state_machine *machine, uint8_t *bytes)
{
    memcpy(bytes, machine, image_size(machine));
}

static void destroy(struct sim_state_machine *machine)
{
    free(machine);
}

static const struct sim_state_machine_functions letter_machine = {
    .create = create,
    .apply = apply,
    .image_size = image_size,
    .image = image,
    .destroy = destroy};

/* --- outputs as text ------------------------------------------------------ */

/* Adds the index, the letter and the term of each entry, such as " 1a1". */
static void put_entries(struct sim_text *text, uint64_t first,
                        const struct sim_entry *entries, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        sim_text_add(text, " %" PRIu64 "%c%" PRIu64, first + i,
                     letter_of(&entries[i]), entries[i].term);
    }
}

static void put_write(struct sim_text *text, const struct sim_write *write)
{
    const struct sim_snapshot *snapshot = &write->snapshot;
    if (write->has_snapshot) {
        sim_text_add(text, " snapshot %.*s%.*s", (int)snapshot->image_size,
                     (const char *)snapshot->image,
                     (int)(snapshot->meta_size - PROGRAM_MEMBERS_SIZE),
                     (const char *)snapshot->meta + PROGRAM_MEMBERS_SIZE);
        sim_text_put(text, snapshot->meta[1] != 0 ? " with node 2" : "");
    }
    if (write->drop_before > 0) {
        sim_text_add(text, " keep %" PRIu64, write->drop_before);
    }
    if (write->truncate_from > 0) {
        sim_text_add(text, " truncate %" PRIu64, write->truncate_from);
    }
    sim_text_put(text, write->n_entries > 0 ? " write" : "");
    put_entries(text, write->first_index, write->entries, write->n_entries);
}

static void put_output(struct sim_text *text, const struct sim_output *output)
{
    if (output->kind == SIM_OUTPUT_WRITE) {
        put_write(text, &output->write);
    } else if (output->kind == SIM_OUTPUT_APPLY) {
        sim_text_put(text, " apply");
        put_entries(text, output->apply.first_index, output->apply.entries,
                    output->apply.n_entries);
    } else if (output->kind == SIM_OUTPUT_RESTORE) {
        sim_text_add(text, " restore %" PRIu64 "%.*s",
                     output->restore.position.index, (int)output->restore.size,
                     output->restore.size > 0
                         ? (const char *)output->restore.image
                         : "");
    }
}

/* --- a node --------------------------------------------------------------- */

/* Returns the object with these members; the caller frees it. */
static char *object_of(const char *fixed, const char *members, const char *end)
{
    char *text = sim_format("{%s%s%s", fixed, members, end);
    for (char *at = strchr(text, '\''); at != NULL; at = strchr(at, '\'')) {
        *at = '"';
    }
    return text;
}

static void expect_step(struct program_node *node, const struct step *step)
{
    char *line = object_of("'role': 'follower', 'term': 0, 'vote': 0, ",
                           step->printed, "}");
    struct sim_text text = {0};
    struct sim_outputs outputs;
    uint64_t commit = node->shown_commit;
    sim_answers_begin(&node->answers);
    if (strcmp(step->printed, WRITTEN) == 0) {
        sim_answers_written(&node->answers, node->answers.last_write);
    } else if (!program__take_output(
                   node, &(struct sim_input){.kind = SIM_INPUT_TIMER}, line)) {
        cr_expect(step->outputs[0] != '\0' &&
                      strstr(node->child.problem, step->outputs) != NULL,
                  "%s", node->child.problem);
        free(line);
        return;
    }
    program__end_step(node, &outputs);
    for (size_t i = 0; i < outputs.count; i++) {
        put_output(&text, &outputs.items[i]);
    }
    if (node->shown_commit != commit) {
        sim_text_add(&text, " commit %" PRIu64, node->shown_commit);
    }
    const char *got = text.size > 0 ? text.bytes + 1 : "";
    cr_expect_str_eq(got, step->outputs, "%s\n got: %s\nwant: %s",
                     step->printed, got, step->outputs);
    free(text.bytes);
    free(line);
}

/* Runs the steps on a new node, which declares nothing if `declared` is NULL.
 * If a step's line is to be refused, its `outputs` is a part of the error. */
static void expect_steps(const char *declared, const struct step *steps)
{
    struct program program = {.type = {.shows = SIM_SHOWS_ROLE}};
    struct sim_apply_counts applies = {0};
    struct program_node node = {
        .base = {.type = &program.type},
        .program = &program,
        .options = {.id = 1, .n_nodes = 3, .state_machine = &letter_machine},
        .first_members = sim_configuration_of(1),
        .logs = {.read = read_log},
        .applies = &applies,
        .speed = PROGRAM_SPEED};
    if (declared != NULL) {
        char *line = object_of("'declare': {", declared, "}}");
        cr_assert(program__take_declaration(&program, line));
        free(line);
    }
    sim_answers_init(&node.answers, &(struct sim_image){.first_index = 1},
                     program.traits.storage == SIM_STORAGE_LENT);
    for (; steps->printed != NULL; steps++) {
        expect_step(&node, steps);
    }
    program__free_log(&node);
    sim_answers_free(&node.answers);
}

#define EXPECT_STEPS(declared, ...)                                            \
    expect_steps(declared, (const struct step[]){__VA_ARGS__, {NULL, NULL}})

/* clang-format off */
#define FILL_LOG_STEP {APPEND_ALL, "write 1a1 2b1 3-2 4c2"}
/* clang-format on */

/* --- entries -------------------------------------------------------------- */

Test(program_log, appends_and_truncates)
{
    EXPECT_STEPS(OWN_DISK, FILL_LOG_STEP, {"'truncate': 5", ""},
                 {"'truncate': 4", "truncate 4"},
                 {"'truncate': 2, 'append': [" C "]", "truncate 2 write 2c2"});
}

Test(program_log, refuses_a_truncation_outside_the_log)
{
    EXPECT_STEPS(OWN_DISK,
                 {"'truncate': 0", "the first entry has the index 1"});
    EXPECT_STEPS(OWN_DISK, FILL_LOG_STEP,
                 {"'truncate': 6", "the log ends at 4"});
    EXPECT_STEPS(
        OWN_DISK
        ", 'shows_variables': true, 'shows': ['role', 'log', 'commit']",
        {"'commit': 0, 'truncate': 3, 'append': [" A "]",
         "invalid state: its log has a gap before entry 3"});
}

Test(program_log, lets_the_first_protocol_truncate_behind_the_end)
{
    EXPECT_STEPS(NULL, {"'truncate': 9, 'append': [" A "]", "write 1a1"});
}

/* --- the state machine ---------------------------------------------------- */

Test(program_log, applies_up_to_a_counter_within_the_log)
{
    EXPECT_STEPS(OWN_DISK, FILL_LOG_STEP, {"'applied': 1", "apply 1a1"},
                 {"'applied': 0", ""}, {"'applied': 9", "apply 2b1 3-2 4c2"});
}

Test(program_log, applies_the_command_that_is_listed_with_the_term_of_the_log)
{
    EXPECT_STEPS(OWN_DISK, FILL_LOG_STEP,
                 {"'apply': [{'command': '7a'}]", "apply 1z1"},
                 {"'apply': [{'command': '62', 'term': 7}]", "apply 2b7"});
}

Test(program_log, applies_a_skipped_entry_that_is_not_a_command)
{
    EXPECT_STEPS(OWN_DISK, FILL_LOG_STEP, {"'applied': 2", "apply 1a1 2b1"},
                 {"'apply': [{'index': 4, 'command': '63'}]", "apply 3-2 4c2"});
}

Test(program_log, takes_the_members_of_an_applied_entry_from_the_log)
{
    EXPECT_STEPS(OWN_DISK,
                 {"'append': [{'term': 1, 'members': {'voters': [1, 2]}}], "
                  "'apply': [{'index': 1}]",
                  "write 1M1 apply 1M1"});
}

Test(program_log, passes_a_wrong_index_on_for_the_checker)
{
    EXPECT_STEPS(OWN_DISK, FILL_LOG_STEP,
                 {"'apply': [{'index': 2, 'command': '62'}]", "apply 2-0"});
    EXPECT_STEPS(OWN_DISK, FILL_LOG_STEP,
                 {"'apply': [" A ", {'index': 1, 'command': '61'}, " B "]",
                  "apply 1a1 apply 1-0"});
}

Test(program_log, ignores_the_index_in_an_entry_of_the_first_protocol)
{
    EXPECT_STEPS(
        NULL, FILL_LOG_STEP, {WRITTEN, ""},
        {"'apply': [{'index': 0, 'term': 1, 'command': '61'}]", "apply 1a1"});
}

Test(program_log, shows_commit_and_apply_when_the_writes_are_durable)
{
    EXPECT_STEPS(
        "", {APPEND_ALL ", 'commit': 2, 'applied': 1", "write 1a1 2b1 3-2 4c2"},
        {WRITTEN, "apply 1a1 commit 2"});
}

/* --- snapshots ------------------------------------------------------------ */

Test(program_log, computes_the_image_of_its_own_snapshot)
{
    EXPECT_STEPS(
        OWN_DISK, FILL_LOG_STEP,
        {"'applied': 2, 'snapshot': {'index': 2, 'term': 1, 'data': [7]}",
         "snapshot ab[7] keep 3 apply 1a1 2b1 commit 2"},
        {"'snapshot': {'index': 2, 'term': 1}", ""},
        {"'applied': 4, 'snapshot': {'index': 4, 'term': 2, 'keep_from': 4}",
         "snapshot ab-c keep 4 apply 3-2 4c2 commit 4"});
}

Test(program_log, computes_an_image_anew_after_a_truncation)
{
    EXPECT_STEPS(
        OWN_DISK, FILL_LOG_STEP,
        {"'apply': [{'restore': 2}], 'commit': 2", "restore 2ab commit 2"},
        {"'truncate': 2, 'append': [" C "," C "]", "truncate 2 write 2c2 3c2"},
        {"'snapshot': {'index': 3, 'term': 2}",
         "snapshot acc keep 4 commit 3"});
}

Test(program_log, gives_a_snapshot_the_last_members_that_it_covers)
{
    EXPECT_STEPS(
        OWN_DISK,
        {"'append': [" A ", {'term': 1, 'members': {'voters': [1, 2]}}]",
         "write 1a1 2M1"},
        {"'snapshot': {'index': 1, 'term': 1}", "snapshot a keep 2 commit 1"},
        {"'snapshot': {'index': 2, 'term': 1}",
         "snapshot aM with node 2 keep 3 commit 2"});
}

Test(program_log, writes_entries_a_step_before_the_snapshot_that_covers_them)
{
    EXPECT_STEPS(OWN_DISK,
                 {"'truncate': 1, 'append': [" A "," B "], 'applied': 2, "
                  "'snapshot': {'index': 2, 'term': 1}",
                  "write 1a1 2b1 apply 1a1 2b1 commit 2"},
                 {"'commit': 2", "snapshot ab keep 3"});
}

Test(program_log, installs_the_log_of_another_node_with_its_snapshot)
{
    EXPECT_STEPS(OWN_DISK, {"'append': [" C "]", "write 1c2"},
                 {"'snapshot': {'index': 3, 'term': 2}, 'applied': 2",
                  "snapshot ab- truncate 1 commit 3"},
                 {"'append': [" C "], 'applied': 4",
                  "write 4c2 restore 3ab- apply 4c2"});
}

Test(program_log, keeps_the_entries_that_a_snapshot_covers)
{
    EXPECT_STEPS(
        OWN_DISK, FILL_LOG_STEP,
        {"'snapshot': {'index': 2, 'term': 1}", "snapshot ab keep 3 commit 2"},
        {"'truncate': 2, 'append': [" C "," C "]", "truncate 3 write 3c2"});
}

Test(program_log, refuses_a_snapshot_that_fits_no_log)
{
    EXPECT_STEPS(OWN_DISK, {"'snapshot': {'index': 3, 'term': 1}",
                            "ends with entry 3 of term 1, which does not fit"});
    EXPECT_STEPS(OWN_DISK,
                 {"'snapshot': {'index': 3, 'term': 2}, 'append': [" C "]",
                  "\"append\" needs \"truncate\""});
}

Test(program_log, refuses_a_snapshot_with_another_term_than_its_entry)
{
    EXPECT_STEPS(OWN_DISK, FILL_LOG_STEP, {"'commit': 2", "commit 2"},
                 {"'snapshot': {'index': 2, 'term': 2}",
                  "ends with entry 2 of term 2, which does not fit"});
}

Test(program_log, restores_only_when_the_log_has_the_right_entry)
{
    EXPECT_STEPS(OWN_DISK, {"'append': [" C "," C "]", "write 1c2 2c2"},
                 {"'apply': [{'restore': 2}]", ""},
                 {"'snapshot': {'index': 2, 'term': 1}",
                  "snapshot ab truncate 1 restore 2ab commit 2"});
}

Test(program_log, passes_a_wrong_restore_on_for_the_checker)
{
    EXPECT_STEPS(OWN_DISK, FILL_LOG_STEP, {"'applied': 2", "apply 1a1 2b1"},
                 {"'apply': [{'restore': 2}]", ""},
                 {"'apply': [{'restore': 1}]", "restore 1"});
    EXPECT_STEPS(OWN_DISK, FILL_LOG_STEP,
                 {"'apply': [{'restore': 5}, {'command': '61'}]", "restore 5"});
}

/* --- a program that does not show its log --------------------------------- */

Test(program_log, makes_a_log_of_what_is_applied)
{
    EXPECT_STEPS(NO_LOG, {"'apply': [" A ", {'index': 4, 'command': '63'}]",
                          "write 1a0 2-0 3-0 4c0 apply 1a0 2-0 3-0 4c0"});
}

Test(program_log, does_not_fill_a_wide_gap)
{
    EXPECT_STEPS(NO_LOG, {"'apply': [{'index': 1000, 'command': '61'}]",
                          "apply 1000-0"});
}

Test(program_log, finds_a_snapshot_by_its_index_alone)
{
    EXPECT_STEPS(NO_LOG, {"'snapshot': {'index': 2}, 'apply': [{'restore': 2}]",
                          "snapshot ab truncate 1 restore 2ab commit 2"});
    EXPECT_STEPS(NO_LOG, {"'snapshot': {'index': 7}",
                          "ends with entry 7, which does not fit"});
}
