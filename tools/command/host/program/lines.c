#include "tools/command/host/program/lines.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/folder.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/program/fields.h"

/* Each line takes a byte, so a wrong number must not be too large. */
#define MAX_LINE 1000000

struct lines_file *lines_file_named(struct lines *lines, const char *name)
{
    size_t at = 0;
    while (at < lines->count && strcmp(lines->files[at].name, name) < 0) {
        at++;
    }
    if (at == lines->count || strcmp(lines->files[at].name, name) != 0) {
        SIM_INSERT(lines->files, lines->count, lines->capacity, at,
                   (struct lines_file){.name = sim_strdup(name)});
    }
    return &lines->files[at];
}

void lines_note(struct lines_file *file, size_t line, uint8_t state)
{
    if (line > MAX_LINE) {
        return;
    }
    if (line >= file->end) {
        file->states = sim_grow(file->states, &file->capacity, line + 1, 1);
        memset(file->states + file->end, 0, line + 1 - file->end);
        file->end = line + 1;
    }
    if (file->states[line] < state) {
        file->states[line] = state;
    }
}

/* --- adding --------------------------------------------------------------- */

static void take_list(struct lines *lines, const char *name,
                      struct sim_json *json, const struct sim_json_value *item,
                      enum line_state state)
{
    struct lines_file *file = NULL;
    FIELDS_FOR_EACH (line, json, item, state == LINE_RAN ? "ran" : "code") {
        if (!line->is_integer || line->integer < 1 ||
            line->integer > MAX_LINE) {
            sim_json_unfit(json, line, "a line",
                           "write a number from 1 to a million");
            return;
        }
        file = file != NULL ? file : lines_file_named(lines, name);
        lines_note(file, (size_t)line->integer, (uint8_t)state);
    }
}

void lines_take(struct lines *lines, struct sim_json *json,
                const struct sim_json_value *object)
{
    static const struct help_line keys[] = {
        {"file", NULL}, {"code", NULL}, {"ran", NULL}, {NULL, NULL}};
    FIELDS_FOR_EACH (item, json, object, "lines") {
        const struct sim_json_value *path = fields_get(json, item, "file");
        if (path == NULL || path->string == NULL || path->string[0] == '\0') {
            sim_json_unfit(json, item, "a file's lines",
                           "give its path as \"file\"");
            continue;
        }
        char *name = sim_strdup(path->string);
        terminal_make_plain(name, TERMINAL_ONE_LINE);
        fields_check_keys(json, item, keys);
        take_list(lines, name, json, item, LINE_UNREACHED);
        take_list(lines, name, json, item, LINE_RAN);
        free(name);
    }
}

bool lines_read(struct lines *lines, const cJSON *object)
{
    if (json_member(object, "lines") == NULL) {
        return true;
    }
    struct sim_json json;
    char *list = json_print(json_member(object, "lines"));
    char *text = sim_format("{\"lines\":%s}", list);
    if (sim_json_open_foreign(&json, text, strlen(text))) {
        lines_take(lines, &json, sim_json_top(&json));
    }
    bool good = json.n_problems == 0;
    sim_json_close(&json, NULL);
    free(text);
    free(list);
    return good;
}

void lines_add(struct lines *lines, const struct lines *other)
{
    for (size_t i = 0; i < other->count; i++) {
        const struct lines_file *from = &other->files[i];
        struct lines_file *to = lines_file_named(lines, from->name);
        for (size_t line = 1; line < from->end; line++) {
            lines_note(to, line, from->states[line]);
        }
    }
}

/* --- writing -------------------------------------------------------------- */

static void put_list(struct sim_json_writer *json, const char *name,
                     const struct lines_file *file, enum line_state least)
{
    sim_json_open_list(json, name);
    for (size_t line = 1; line < file->end; line++) {
        if (file->states[line] >= least) {
            sim_json_put_number(json, NULL, line);
        }
    }
    sim_json_close_list(json);
}

/* Shards may have their sources in different folders, so a file below the
 * working folder is named from there. */
void lines_put(struct sim_json_writer *json, const struct lines *lines)
{
    if (lines->count == 0) {
        return;
    }
    sim_json_open_list(json, "lines");
    for (size_t i = 0; i < lines->count; i++) {
        char *name = folder_shorten(lines->files[i].name);
        sim_json_open_object(json, NULL);
        sim_json_put_text(json, "file", name);
        put_list(json, "code", &lines->files[i], LINE_UNREACHED);
        put_list(json, "ran", &lines->files[i], LINE_RAN);
        sim_json_close_object(json);
        free(name);
    }
    sim_json_close_list(json);
}

char *lines_lcov(const struct lines *lines)
{
    struct sim_text text = {0};
    sim_text_put(&text, "TN:raftsim\n");
    for (size_t i = 0; i < lines->count; i++) {
        const struct lines_file *file = &lines->files[i];
        struct lines_count count = lines_count(file, 1);
        sim_text_add(&text, "SF:%s\n", file->name);
        for (size_t line = 1; line < file->end; line++) {
            if (file->states[line] != LINE_WITHOUT_CODE) {
                sim_text_add(&text, "DA:%zu,%d\n", line,
                             file->states[line] == LINE_RAN);
            }
        }
        sim_text_add(&text, "LF:%" PRIu64 "\nLH:%" PRIu64 "\nend_of_record\n",
                     count.code, count.ran);
    }
    return text.bytes;
}

/* --- questions ------------------------------------------------------------ */

struct lines_count lines_count(const struct lines_file *files, size_t count)
{
    struct lines_count sum = {0};
    for (size_t i = 0; i < count; i++) {
        for (size_t line = 1; line < files[i].end; line++) {
            sum.code += files[i].states[line] != LINE_WITHOUT_CODE;
            sum.ran += files[i].states[line] == LINE_RAN;
        }
    }
    return sum;
}

bool lines_next_block(const struct lines_file *file, struct lines_block *block)
{
    size_t line = block->last + 1;
    for (; line < file->end && file->states[line] != LINE_UNREACHED; line++) {
        block->before = file->states[line] == LINE_RAN ? line : block->before;
    }
    block->first = line;
    for (; line < file->end && file->states[line] != LINE_RAN; line++) {
        block->last = file->states[line] == LINE_UNREACHED ? line : block->last;
    }
    return block->first < file->end;
}

void lines_clear(struct lines *lines)
{
    for (size_t i = 0; i < lines->count; i++) {
        free(lines->files[i].name);
        free(lines->files[i].states);
    }
    free(lines->files);
    *lines = (struct lines){0};
}
