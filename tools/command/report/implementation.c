#include "tools/command/report/implementation.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/quoting.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/load/node.h"
#include "tools/command/load/program.h"

static size_t count_of(const struct arguments *list)
{
    return list != NULL ? list->count : 0;
}

const struct arguments *
implementation_substituted(const struct sim_node_type *type)
{
    return program_substituted(type);
}

char *implementation_words(const char *node,
                           const struct arguments *substituted)
{
    struct sim_text words = {0};
    if (node_is_builtin(node)) {
        sim_text_put(&words, "raftsim's built-in library");
    } else {
        sim_text_put(&words, "--node");
        quoting_add(&words, node);
    }
    for (size_t i = 0; i < count_of(substituted); i++) {
        sim_text_put(&words, i > 0 ? "; "
                             : substituted->count == 1
                                 ? ", with a substituted library: "
                                 : ", with substituted libraries: ");
        sim_text_put(&words, substituted->argv[i]);
    }
    terminal_make_plain(words.bytes, TERMINAL_ONE_LINE);
    return words.bytes;
}

void implementation_end_line(const char *node,
                             const struct arguments *substituted, FILE *out)
{
    char *words = implementation_words(node, substituted);
    fprintf(out, " (%s)\n", words);
    free(words);
}

void implementation_copy_substituted(struct arguments *to,
                                     const struct arguments *from)
{
    for (size_t i = 0; i < count_of(from); i++) {
        arguments_add(to, "%s", from->argv[i]);
    }
}

bool implementation_is_same_substituted(const struct arguments *a,
                                        const struct arguments *b)
{
    bool is_same = count_of(a) == count_of(b);
    for (size_t i = 0; is_same && i < count_of(a); i++) {
        is_same = strcmp(a->argv[i], b->argv[i]) == 0;
    }
    return is_same;
}

void implementation_put_substituted(struct sim_json_writer *json,
                                    const struct arguments *substituted)
{
    if (count_of(substituted) == 0) {
        return;
    }
    sim_json_open_list(json, "substituted");
    for (size_t i = 0; i < substituted->count; i++) {
        sim_json_put_text(json, NULL, substituted->argv[i]);
    }
    sim_json_close_list(json);
}

bool implementation_read_substituted(const cJSON *object,
                                     struct arguments *substituted)
{
    const cJSON *list = json_member(object, "substituted");
    const cJSON *item;
    if (list != NULL && !cJSON_IsArray(list)) {
        return false;
    }
    cJSON_ArrayForEach(item, list)
    {
        if (!cJSON_IsString(item)) {
            return false;
        }
        arguments_add(substituted, "%s", item->valuestring);
    }
    return true;
}
