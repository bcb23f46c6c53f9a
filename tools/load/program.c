/* XOPEN: wordexp(). */
#define _XOPEN_SOURCE 700

#include "tools/load/program.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <wordexp.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/load/program_internal.h"

/* Java starts in a second, on a machine that does nothing else. */
#define PATIENCE_S 20u

struct program {
    struct sim_node_type type;
    char name[SIM_NODE_NAME_MAX + 1];
    char **argv;
    struct program *before;
};

/* create() gets nothing that could lead to its type. */
static struct program *latest;
static bool shows_errors;

/* --- its life ------------------------------------------------------------- */

static void put_entries(struct sim_json_writer *line,
                        const struct sim_image *image)
{
    sim_json_open_list(line, "log");
    for (uint64_t i = 0; i < image->n_entries; i++) {
        const struct sim_entry *entry = &image->entries[i];
        sim_json_open_object(line, NULL);
        sim_json_put_number(line, "term", entry->term);
        if (entry->kind == SIM_ENTRY_COMMAND) {
            sim_json_put_bytes(line, "command", entry->data, entry->size);
        }
        sim_json_close_object(line);
    }
    sim_json_close_list(line);
}

/* The first input, which is completed in its step. */
static struct sim_node *create(const struct sim_node_options *options,
                               const struct sim_image *image)
{
    struct program_node *node = sim_calloc(1, sizeof *node);
    struct sim_json_writer *line = &node->line;
    node->base.type = &latest->type;
    node->child.patience_s = PATIENCE_S;
    node->id = options->id;
    node->hard_state = image->hard_state;
    sim_answers_init(&node->answers, image, true);
    sim_json_open_object(line, NULL);
    sim_json_put_text(line, "input", "start");
    sim_json_put_number(line, "node", options->id);
    sim_json_put_number(line, "nodes", options->n_nodes);
    /* Up to here a number is the same for every reader of JSON. */
    sim_json_put_number(line, "seed", options->random_seed >> 11);
    sim_json_put_number(line, "election_timeout_min_us",
                        options->election_timeout_min_us);
    sim_json_put_number(line, "election_timeout_max_us",
                        options->election_timeout_max_us);
    sim_json_put_number(line, "heartbeat_interval_us",
                        options->heartbeat_interval_us);
    sim_json_put_number(line, "max_entries_per_message",
                        options->max_entries_per_message);
    sim_json_put_bool(line, "pre_vote", options->pre_vote);
    sim_json_put_bool(line, "check_quorum", options->check_quorum);
    sim_json_put_number(line, "term", image->hard_state.term);
    sim_json_put_number(line, "vote", image->hard_state.vote);
    put_entries(line, image);
    return &node->base;
}

static void destroy(struct sim_node *base)
{
    struct program_node *node = (struct program_node *)base;
    program_child_end(&node->child);
    sim_answers_free(&node->answers);
    sim_json_writer_clear(&node->line);
    free(node);
}

/* --- a step --------------------------------------------------------------- */

/* A command's tag stays here: it is answered at once. */
static void put_input(struct sim_json_writer *line,
                      const struct sim_input *input)
{
    if (input->kind != SIM_INPUT_START) {
        sim_json_rewind(line);
        sim_json_open_object(line, NULL);
        sim_json_put_text(line, "input",
                          input->kind == SIM_INPUT_PROPOSAL
                              ? "command"
                              : sim_input_name(input->kind));
    }
    sim_json_put_number(line, "now_us", input->now_us);
    if (input->kind == SIM_INPUT_MESSAGE) {
        sim_json_put_number(line, "from", input->message.from);
        sim_json_put_raw(line, "message", (const char *)input->message.bytes,
                         input->message.size);
    } else if (input->kind == SIM_INPUT_PROPOSAL) {
        sim_json_put_bytes(line, "command", input->proposal.data,
                           input->proposal.size);
    }
    sim_json_close_object(line);
    sim_json_end_line(line);
}

/* False, with the reason in `node->child.problem`, if the program did not do
 * its part. */
static bool ask(struct program_node *node, const struct sim_input *input)
{
    char *answer;
    put_input(&node->line, input);
    node->child.quiet = !shows_errors;
    return (input->kind != SIM_INPUT_START ||
            program_child_start(&node->child, latest->argv)) &&
           program_child_ask(&node->child, node->line.text, node->line.size,
                             &answer) &&
           program__take_answer(node, input, answer);
}

/* The only member of a cluster leads by its own vote: once that is durable. */
static bool waits_for_vote(const struct program_node *node)
{
    return node->role == SIM_LEADER && !sim_answers_has_voted(&node->answers);
}

static enum sim_node_status step(struct sim_node *base,
                                 const struct sim_input *input,
                                 struct sim_outputs *outputs)
{
    struct program_node *node = (struct program_node *)base;
    sim_answers_begin(&node->answers);
    if (input->kind == SIM_INPUT_WRITTEN) {
        sim_answers_written(&node->answers, input->written.write_id);
    } else if (input->kind == SIM_INPUT_PROPOSAL && waits_for_vote(node)) {
        sim_answers_reject(&node->answers, input->proposal.tag, SIM_LATER,
                           SIM_NONE);
    } else if (!ask(node, input)) {
        return SIM_NODE_REFUSED;
    }
    sim_answers_end(&node->answers, outputs);
    return SIM_NODE_OK;
}

static void inspect(const struct sim_node *base, struct sim_view *view)
{
    const struct program_node *node = (const struct program_node *)base;
    view->role = waits_for_vote(node) ? SIM_CANDIDATE : node->role;
}

static const char *reason(const struct sim_node *base)
{
    return ((const struct program_node *)base)->child.problem;
}

void program_show_errors(bool shows)
{
    shows_errors = shows;
}

/* --- the type ------------------------------------------------------------- */

static const struct sim_node_type functions = {
    .abi = SIM_NODE_ABI,
    .size = sizeof(struct sim_node_type),
    .shows = SIM_SHOWS_ROLE,
    .create = create,
    .step = step,
    .inspect = inspect,
    .destroy = destroy,
    .classify = program__classify,
    .describe = program__describe,
    .reason = reason,
};

bool program_is_type(const struct sim_node_type *type)
{
    return type->create == create;
}

bool program_is_command(const char *word)
{
    return strpbrk(word, " \t\n") != NULL && access(word, F_OK) != 0;
}

/* Whether there is such a program: a path, or a name along PATH. */
static bool can_be_run(const char *program)
{
    const char *list = getenv("PATH");
    bool found = strchr(program, '/') != NULL && access(program, X_OK) == 0;
    if (strchr(program, '/') != NULL) {
        return found;
    }
    while (list != NULL && !found) {
        size_t size = strcspn(list, ":");
        struct sim_text path = {0};
        sim_text_add(&path, "%.*s/%s", size == 0 ? 1 : (int)size,
                     size == 0 ? "." : list, program);
        found = access(path.bytes, X_OK) == 0;
        free(path.bytes);
        list = list[size] == ':' ? list + size + 1 : NULL;
    }
    return found;
}

/* The names of its words without folders, as a name of a type can be: the end
 * of "python3-my-raft.py". */
static void name_it(struct program *program)
{
    struct sim_text name = {0};
    for (char **word = program->argv; *word != NULL; word++) {
        const char *slash = strrchr(*word, '/');
        sim_text_put(&name, word == program->argv ? "" : "-");
        sim_text_put(&name, slash == NULL ? *word : slash + 1);
    }
    static const char good[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.";
    for (char *at = name.bytes; *at != '\0'; at++) {
        if (strchr(good, *at) == NULL) {
            *at = '-';
        }
    }
    const char *end = name.bytes;
    while (strlen(end) > SIM_NODE_NAME_MAX || *end == '-') {
        end++;
    }
    snprintf(program->name, sizeof program->name, "%s",
             *end == '\0' ? "program" : end);
    free(name.bytes);
}

/* NULL, after saying so, if it is more than one command, or none. */
static char **words_of(const char *line)
{
    wordexp_t words;
    if (wordexp(line, &words, WRDE_NOCMD) != 0 || words.we_wordc == 0) {
        fprintf(stderr,
                "raftsim: --node '%s': not a single command; put anything "
                "more into a script\n",
                line);
        return NULL;
    }
    return words.we_wordv;
}

const struct sim_node_type *program_type(const char *word, bool is_path)
{
    char **argv = is_path ? sim_calloc(2, sizeof *argv) : words_of(word);
    if (argv == NULL) {
        return NULL;
    }
    if (is_path) {
        argv[0] = sim_strdup(word);
    }
    struct program *program = sim_calloc(1, sizeof *program);
    *program =
        (struct program){.type = functions, .argv = argv, .before = latest};
    latest = program;
    if (!can_be_run(argv[0])) {
        fprintf(stderr, "raftsim: --node '%s': there is no program %s\n", word,
                argv[0]);
        return NULL;
    }
    name_it(program);
    program->type.name = program->name;
    return &program->type;
}
