#include "tools/command/subcommands/help/help_key.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/keys.h"
#include "tools/command/cli/examples.h"
#include "tools/command/cli/output.h"
#include "tools/command/cli/schema/key_tables.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/subcommands/help/mentions.h"

#define WIDTH 80u
#define HEIGHT 23u /* Lines of a screen, without the prompt. */

static bool ends_with_keys(const char *path, const char *end)
{
    if (strlen(path) < strlen(end)) {
        return false;
    }
    const char *tail = path + strlen(path) - strlen(end);
    return strcmp(tail, end) == 0 && (tail == path || tail[-1] == '.');
}

static bool has_row(const struct strvec *paths, const struct sim_key *row)
{
    for (size_t i = 0; i < paths->count; i++) {
        if (sim_key_find(paths->items[i]) == row) {
            return true;
        }
    }
    return false;
}

static bool is_mentioned_at(const char *path, const char *word)
{
    const struct sim_key *row = sim_key_find(path);
    return help_mentions(row->name, word) || help_mentions(row->text, word) ||
           help_mentions(row->summary, word);
}

/* Returns a path for each row that matches `name`, the outermost first. */
static struct strvec find_paths(const char *name,
                                bool (*matches)(const char *path,
                                                const char *name))
{
    struct strvec found = {0};
    struct strvec queue = {0};
    strvec_add(&queue, "%s", "");
    for (size_t i = 0; i < queue.count; i++) {
        const char *path = queue.items[i];
        const struct sim_key *row = sim_key_find(path);
        if (i > 0 && matches(path, name) && !has_row(&found, row)) {
            strvec_add(&found, "%s", path);
        }

        struct sim_keys keys;
        sim_keys_below(row, &keys);
        for (size_t k = 0; k < keys.count; k++) {
            strvec_add(&queue, "%s%s%s", path, i > 0 ? "." : "", keys.names[k]);
        }
    }
    strvec_free(&queue);
    return found;
}

/* Describes the first two of `paths`, such as the setting "disk" and the
 * action, and names the others. */
static void describe(const struct strvec *paths, bool is_brief, FILE *out)
{
    struct sim_text others = {0};
    for (size_t i = 0; i < paths->count; i++) {
        const char *path = paths->items[i];
        if (i < 2) {
            fputs(i > 0 ? "\n" : "", out);
            key_print(path, is_brief, out);
            example_print_for_key(path, out);
        } else {
            sim_text_add(
                &others, "%s%s",
                others.size > 0 ? ", " : "Other keys of this name: ", path);
        }
    }
    if (others.size > 0) {
        terminal_wrap(out, others.bytes, 0, WIDTH);
    }
    if (is_brief) {
        fprintf(out, "'raftsim help KEY' describes each of these keys.\n");
    }
    free(others.bytes);
}

static bool fits_in_full(const struct strvec *paths)
{
    struct output_capture capture;
    output_capture_begin(&capture);
    describe(paths, false, capture.file);
    char *text = output_capture_end(&capture);
    size_t n_lines = 0;
    for (const char *at = text; *at != '\0'; at++) {
        n_lines += *at == '\n';
    }
    free(text);
    return n_lines <= HEIGHT;
}

struct strvec help_keys_mentioning(const char *word)
{
    return find_paths(word, is_mentioned_at);
}

bool help_describe_key(const char *name, FILE *out)
{
    struct strvec paths = find_paths(name, ends_with_keys);
    bool is_known = paths.count > 0;
    if (is_known) {
        describe(&paths, !fits_in_full(&paths), out);
    }
    strvec_free(&paths);
    return is_known;
}
