/* Turns a traced event into stack frames with lines of the user's source. */
#include <elf.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "tools/command/cli/folder.h"
#include "tools/command/triage/diagnosis/internal.h"

#define MAX_KEPT_STACK_FRAMES 5u
#define MAX_SHOWN_LINE_BYTES 160u
#define TAB_COLUMNS 4u

/* Returns a line without tabs and without its end, to be freed. A long one is
 * cut between two characters. */
static char *printable_line(const char *line)
{
    struct sim_text text = {0};
    sim_text_put(&text, "");
    for (; *line != '\0' && *line != '\n' && *line != '\r'; line++) {
        if (text.size >= MAX_SHOWN_LINE_BYTES && (*line & 0xc0) != 0x80) {
            sim_text_put(&text, "...");
            break;
        }
        if (*line == '\t') {
            sim_text_add(&text, "%*s",
                         (int)(TAB_COLUMNS - text.size % TAB_COLUMNS), "");
        } else {
            sim_text_add(&text, "%c", *line);
        }
    }
    return text.bytes;
}

struct strvec diagnosis_source_of(const char *path, uint64_t first,
                                  uint64_t last)
{
    struct stat status;
    FILE *file = stat(path, &status) == 0 && S_ISREG(status.st_mode)
                     ? fopen(path, "r")
                     : NULL;
    char *line = NULL;
    size_t capacity = 0;
    struct strvec lines = {0};
    for (uint64_t at = 1;
         file != NULL && at <= last && getline(&line, &capacity, file) >= 0;
         at++) {
        if (at >= first) {
            strvec_take(&lines, printable_line(line));
        }
    }
    free(line);
    if (file != NULL) {
        fclose(file);
    }
    return lines;
}

static bool is_blank(const char *line)
{
    return line[strspn(line, " ")] == '\0';
}

/* Returns whether a function of Python or Go begins in the line. */
static bool begins_function(const char *line)
{
    const char *start = line + strspn(line, " ");
    return strncmp(start, "def ", 4) == 0 ||
           strncmp(start, "async def ", 10) == 0 ||
           strncmp(line, "func ", 5) == 0;
}

/* Gives the frame those `lines` around `lines[own]`, its own, that are in its
 * function and not beyond the next blank one. Strips shared indentation. */
static void keep_lines(struct diagnosis_memory *memory,
                       struct diagnosis_frame *frame, const char *const *lines,
                       size_t count, size_t own)
{
    size_t from = own;
    size_t end = own + 1;
    size_t indent = SIZE_MAX;
    while (from > 0 && !begins_function(lines[from]) &&
           lines[from - 1][0] != '}') {
        from--;
    }
    while (from < own && is_blank(lines[from])) {
        from++;
    }
    while (end < count && !is_blank(lines[end])) {
        end++;
    }
    for (size_t i = from; i < end; i++) {
        size_t spaces = strspn(lines[i], " ");
        indent = spaces < indent && !is_blank(lines[i]) ? spaces : indent;
    }
    frame->n_source = 0;
    frame->source_from = frame->line - (own - from);
    frame->source = diagnosis__new(memory, end - from, sizeof *frame->source);
    for (size_t i = from; i < end; i++) {
        frame->source[frame->n_source++] = diagnosis__copy(
            memory, is_blank(lines[i]) ? "" : lines[i] + indent);
    }
}

void diagnosis__read_source(struct diagnosis_memory *memory,
                            struct diagnosis_frame *frame, uint32_t before,
                            uint32_t after)
{
    if (frame->line == 0) {
        return;
    }
    uint64_t first = frame->line > before ? frame->line - before : 1;
    struct strvec lines =
        diagnosis_source_of(frame->file, first, frame->line + after);
    if (lines.count > frame->line - first) {
        keep_lines(memory, frame, lines.items, lines.count,
                   (size_t)(frame->line - first));
    }
    strvec_free(&lines);
}

struct diagnosis_location diagnosis__locate(struct diagnosis_memory *memory,
                                            const struct traced_event *item,
                                            const char *text, uint32_t before,
                                            uint32_t after)
{
    struct diagnosis_location location = {
        diagnosis__copy(memory, text),
        diagnosis__new(memory, MAX_KEPT_STACK_FRAMES, sizeof *location.frames),
        0};
    while (location.n_frames < item->location.n_frames &&
           location.n_frames < MAX_KEPT_STACK_FRAMES) {
        const struct diagnosis_frame *frame =
            &item->location.frames[location.n_frames];
        char *file = folder_shorten(frame->file);
        location.frames[location.n_frames++] = (struct diagnosis_frame){
            diagnosis__copy(memory, file),
            diagnosis__copy(memory, frame->function), .line = frame->line,
            .build = diagnosis__copy(memory, frame->build)};
        free(file);
    }
    if (location.n_frames > 0) {
        diagnosis__read_source(memory, location.frames, before, after);
    }
    return location;
}

/* Returns whether both files exist, and the first was modified later. */
static bool is_newer(const char *path, const char *other_path)
{
    struct stat own;
    struct stat other;
    if (stat(path, &own) != 0 || stat(other_path, &other) != 0) {
        return false;
    }
    return own.st_mtim.tv_sec != other.st_mtim.tv_sec
               ? own.st_mtim.tv_sec > other.st_mtim.tv_sec
               : own.st_mtim.tv_nsec > other.st_mtim.tv_nsec;
}

/* Returns the file that the frame was compiled into, or NULL. A program in Go
 * is that file, unless it is started by a script. */
static const char *build_of(const struct diagnosis_frame *frame,
                            const char *node)
{
    const char *ending = strrchr(frame->file, '.');
    if (frame->build != NULL || node == NULL || ending == NULL ||
        strcmp(ending, ".go") != 0) {
        return frame->build;
    }

    char magic[SELFMAG];
    FILE *file = fopen(node, "rb");
    bool is_compiled = file != NULL && fread(magic, SELFMAG, 1, file) == 1 &&
                       memcmp(magic, ELFMAG, SELFMAG) == 0;
    if (file != NULL) {
        fclose(file);
    }
    return is_compiled ? node : NULL;
}

/* Returns whether it has warned of one of the location's sources. */
static bool warn_of_edit(struct diagnosis *diagnosis, const char *node,
                         const struct diagnosis_location *location)
{
    for (size_t i = 0; i < location->n_frames; i++) {
        const struct diagnosis_frame *frame = &location->frames[i];
        const char *path = build_of(frame, node);
        if (path != NULL && is_newer(frame->file, path)) {
            char *build = folder_shorten(path);
            char *hint =
                sim_format("Warning: %s is newer than %s, so these may "
                           "not be the lines that ran. Build it again.",
                           frame->file, build);
            diagnosis->hint = diagnosis__copy(&diagnosis->memory, hint);
            diagnosis->warns_of_edit = true;
            free(hint);
            free(build);
            return true;
        }
    }
    return false;
}

void diagnosis__warn_of_edits(struct diagnosis *diagnosis, const char *node)
{
    const struct diagnosis_statement *statement = &diagnosis->statement;
    const struct diagnosis_location *locations[] = {
        &statement->location,   &statement->decision,
        &statement->earlier,    &statement->harm,
        &statement->reply,      &statement->reply_decision,
        &statement->preemption, &statement->write,
        &statement->read,       &statement->freed,
        &statement->allocated};
    size_t count = sizeof locations / sizeof(struct diagnosis_location *);
    bool has_warned = false;
    for (size_t i = 0; i < count && !has_warned; i++) {
        has_warned = warn_of_edit(diagnosis, node, locations[i]);
    }
    for (size_t i = 0; i < diagnosis->n_threads && !has_warned; i++) {
        has_warned =
            warn_of_edit(diagnosis, node, &diagnosis->threads[i].location);
    }
}
