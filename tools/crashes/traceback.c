#include "tools/crashes/traceback.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tools/crashes/marks.h"

/* The Go kit has its own copy of the standard library here. */
#define GO_KIT_ROOT "*/root-[0-9a-f][0-9a-f][0-9a-f][0-9a-f]*/src/*"

static bool matches(const char *text, const char *pattern)
{
    return fnmatch(pattern, text, 0) == 0;
}

enum go_line traceback_read_go(struct go_frame *frame, const char *line)
{
    if (line[0] == '\0' || matches(line, "created by *")) {
        return GO_LINE_ENDS_STACK;
    }
    if (line[0] != '\t') {
        const char *arguments = strrchr(line, '(');
        size_t size = arguments != NULL && arguments > line
                          ? (size_t)(arguments - line)
                          : strlen(line);
        struct sim_text name =
            sim_text_in(frame->function, sizeof frame->function);
        sim_text_add(&name, "%.*s", (int)size, line);
        return GO_LINE_OTHER;
    }

    const char *colon = strrchr(line, ':');
    if (colon == NULL) {
        return GO_LINE_OTHER;
    }
    frame->file = line + 1;
    frame->file_size = (int)(colon - frame->file);
    frame->line = strtoul(colon + 1, NULL, 10);
    return frame->line > 0 ? GO_LINE_ENDS_FRAME : GO_LINE_OTHER;
}

bool traceback_read_python(struct traceback_frame *frame, const char *line)
{
    char digits[10];
    if (sscanf(line, " File \"%399[^\"]\", line %9[0-9], in %111s", frame->file,
               digits, frame->function) != 3) {
        return false;
    }
    frame->line = strtoul(digits, NULL, 10);
    return true;
}

char *traceback_read_address(const char *line, uint64_t *address)
{
    const char *path = strchr(line, '(');
    const char *offset = path != NULL ? strstr(path, "+0x") : NULL;
    if (offset == NULL) {
        return NULL;
    }
    *address = strtoull(offset + 1, NULL, 16);
    return sim_format("%.*s", (int)(offset - path - 1), path + 1);
}

static bool is_of_library(const struct traceback_frame *frame)
{
    const char *file = frame->file;
    return file[0] == '<' || matches(file, "*/libsanitizer/*") ||
           matches(file, "../sysdeps/*") || matches(file, "../csu/*") ||
           (matches(file, "*/lib/python3*") &&
            !matches(file, "*-packages/*")) ||
           matches(file, GO_KIT_ROOT) ||
           matches(frame->function, "runtime[./]*") ||
           matches(frame->function, "*Logger).*");
}

static void add_frame(struct traceback *traceback, struct traceback_frame frame)
{
    struct traceback_frame *frames = traceback->frames;
    bool has_room = traceback->n_frames < TRACEBACK_MAX_FRAMES;
    if (frame.line == 0 || is_of_library(&frame)) {
        return;
    }

    if (traceback->state == TRACEBACK_IN_PYTHON) {
        traceback->n_frames += has_room ? 1 : 0;
        memmove(frames + 1, frames, (traceback->n_frames - 1) * sizeof *frames);
        frames[0] = frame;
    } else if (has_room) {
        frames[traceback->n_frames++] = frame;
    }
}

static void take_python_line(struct traceback *traceback, const char *line)
{
    struct traceback_frame frame;
    if (traceback_read_python(&frame, line)) {
        add_frame(traceback, frame);
    }
}

static void take_go_line(struct traceback *traceback, const char *line)
{
    struct go_frame *go = &traceback->go;
    enum go_line kind = traceback_read_go(go, line);
    if (kind == GO_LINE_ENDS_STACK) {
        traceback->state = TRACEBACK_COMPLETE;
    } else if (kind == GO_LINE_ENDS_FRAME &&
               strcmp(go->function, "panic") == 0) {
        traceback->n_frames = 0; /* Those above it have recovered from it. */
    } else if (kind == GO_LINE_ENDS_FRAME) {
        struct traceback_frame frame = {.line = go->line};
        struct sim_text file = sim_text_in(frame.file, sizeof frame.file);
        sim_text_add(&file, "%.*s", go->file_size, go->file);
        memcpy(frame.function, go->function, sizeof frame.function - 1);
        add_frame(traceback, frame);
    }
}

static void take_sanitizer_line(struct traceback *traceback, const char *line)
{
    struct traceback_frame frame;
    char digits[10];
    if (line[0] == '\0') {
        traceback->state = TRACEBACK_COMPLETE;
    } else if (sscanf(line, " #%*s %*s in %111[^ (]", frame.function) == 1 &&
               strchr(line, ' ') != NULL &&
               sscanf(strrchr(line, ' '), " %399[^:]:%9[0-9]", frame.file,
                      digits) == 2) {
        frame.line = strtoul(digits, NULL, 10);
        add_frame(traceback, frame);
    }
}

static bool take_kit_line(struct traceback *traceback, const char *line)
{
    struct traceback_frame frame;
    char digits[10];
    if (sscanf(line, " at %399[^:]:%9[0-9], in %111[^\n]", frame.file, digits,
               frame.function) != 3) {
        return false;
    }
    frame.line = strtoul(digits, NULL, 10);
    add_frame(traceback, frame);
    return true;
}

/* Returns the kind of stack that begins in the line, or TRACEBACK_OUTSIDE. */
static enum traceback_state state_begun_by(const char *line)
{
    if (strcmp(line, PYTHON_TRACEBACK ":") == 0) {
        return TRACEBACK_IN_PYTHON;
    }
    if (matches(line, "goroutine [0-9]*]:")) {
        return TRACEBACK_IN_GO;
    }
    return matches(line, "    #0 0x*") ? TRACEBACK_IN_SANITIZER
                                       : TRACEBACK_OUTSIDE;
}

void traceback_clear(struct traceback *traceback)
{
    traceback->n_frames = 0;
    traceback->state = TRACEBACK_OUTSIDE;
}

bool traceback_take_line(struct traceback *traceback, const char *line)
{
    if (traceback->state == TRACEBACK_IN_PYTHON && line[0] != ' ') {
        traceback->state = TRACEBACK_OUTSIDE;
    }
    if (traceback->state == TRACEBACK_OUTSIDE) {
        traceback->state = state_begun_by(line);
        if (traceback->state != TRACEBACK_OUTSIDE) {
            traceback->n_frames = 0;
        }
    }

    switch (traceback->state) {
    case TRACEBACK_OUTSIDE:
        return take_kit_line(traceback, line);
    case TRACEBACK_IN_PYTHON:
        take_python_line(traceback, line);
        break;
    case TRACEBACK_IN_GO:
        take_go_line(traceback, line);
        break;
    case TRACEBACK_IN_SANITIZER:
        take_sanitizer_line(traceback, line);
        break;
    case TRACEBACK_COMPLETE:
        break;
    }
    return true;
}

static bool is_helper(const char *function)
{
    return matches(function, "*[Aa]ssert*") ||
           matches(function, "*[Pp]anic*") || matches(function, "*[Ff]atal*") ||
           strcmp(function, "die") == 0;
}

/* Returns the frame with the lowest line of those that occur twice, or NULL. */
static const struct traceback_frame *
find_recursion(const struct traceback *traceback)
{
    const struct traceback_frame *end = traceback->frames + traceback->n_frames;
    const struct traceback_frame *found = NULL;
    for (const struct traceback_frame *a = traceback->frames; a < end; a++) {
        for (const struct traceback_frame *b = a + 1; b < end; b++) {
            if (a->line == b->line && strcmp(a->file, b->file) == 0 &&
                (found == NULL || a->line < found->line)) {
                found = a;
            }
        }
    }
    return found;
}

const struct traceback_frame *traceback_site(const struct traceback *traceback,
                                             bool is_overflow)
{
    if (is_overflow && find_recursion(traceback) != NULL) {
        return find_recursion(traceback);
    }
    for (size_t i = 0; i < traceback->n_frames; i++) {
        if (!is_helper(traceback->frames[i].function)) {
            return &traceback->frames[i];
        }
    }
    return traceback->n_frames > 0 ? traceback->frames : NULL;
}

struct sim_phrase traceback_location(const struct traceback_frame *frame)
{
    const char *slash = strrchr(frame->file, '/');
    return sim_phrase("%.80s:%lu", slash != NULL ? slash + 1 : frame->file,
                      frame->line);
}

void traceback_add(struct sim_text *text, const struct traceback *traceback)
{
    for (size_t i = 0; i < traceback->n_frames; i++) {
        const struct traceback_frame *frame = &traceback->frames[i];
        sim_text_add(text, "\n  at %s:%lu, in %s", frame->file, frame->line,
                     frame->function);
    }
}
