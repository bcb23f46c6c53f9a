#include "tools/crashes/error_line.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/crashes/marks.h"

/* The start says what may stand before a form. */
enum start {
    STARTS_LINE,
    STARTS_WORD,
    ENDS_NAME, /* Anything may, because the form ends the name of a class. */
};

/* Each form contains "rror", "xception", "panic" or "ssert". Releases took any
 * line with one of these for the error, so a form without them would give the
 * crashes in their saved failures other names. */
static const struct form {
    const char *text;
    enum start start;
} forms[] = {
    {"Error", ENDS_NAME},                 /* Python, JavaScript, Ruby, Java */
    {"Exception", ENDS_NAME},             /* Python, Java, C# */
    {"error", STARTS_LINE},               /* Rust, Zig */
    {"error:", STARTS_WORD},              /* "struct.error:", "fatal error:" */
    {"fatal error", STARTS_WORD},         /* C */
    {"runtime error", STARTS_WORD},       /* Go, sanitizers */
    {"syntax error", STARTS_WORD},        /* shells, Perl */
    {"_error'", ENDS_NAME},               /* C++: 'std::runtime_error' */
    {"exception:", STARTS_WORD},          /* C++ */
    {"uncaught exception", STARTS_WORD},  /* C++ */
    {"Unhandled exception", STARTS_WORD}, /* C# */
    {"panic:", STARTS_WORD},              /* Go, Zig */
    {"panicked", STARTS_WORD},            /* Rust */
    {"Assertion", STARTS_WORD},           /* C */
    {"assertion", STARTS_WORD},           /* Rust, Lua */
};

static bool is_in_word(char c)
{
    return isalnum((unsigned char)c) || c == '_';
}

static bool has_form(const char *line, const struct form *form)
{
    size_t size = strlen(form->text);
    for (const char *at = line; (at = strstr(at, form->text)) != NULL; at++) {
        bool starts = at == line || form->start == ENDS_NAME ||
                      (form->start == STARTS_WORD && !is_in_word(at[-1]));
        if (starts && !(is_in_word(at[size - 1]) && is_in_word(at[size]))) {
            return true;
        }
    }
    return false;
}

bool error_line_matches(const char *line)
{
    size_t indent = strspn(line, " \t");
    if (indent > 0 && strncmp(line + indent, "at ", 3) == 0) {
        return false; /* It is a frame of the stack, below the error. */
    }
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        if (has_form(line + indent, &forms[i])) {
            return true;
        }
    }
    return false;
}

bool error_line_is_stack_overflow(const char *line)
{
    return strstr(line, "stack overflow") != NULL; /* Go, Rust, Lua */
}

const char *error_line_exception_text(const char *line)
{
    static const char what[] = "  what():  ";
    return strncmp(line, what, strlen(what)) == 0 ? line + strlen(what) : NULL;
}

/* In the text of an error, a value begins with one of these. */
#define VALUE_STARTS "0123456789'\"[{(="

/* Returns the last "raft.go:120" in a text, without its folder, or NULL. */
static const char *last_location(const char *text, size_t *size)
{
    const char *found = NULL;
    for (const char *dot = text; (dot = strchr(dot, '.')) != NULL; dot++) {
        size_t ending = strspn(dot + 1, "abcdefghijklmnopqrstuvwxyz");
        const char *colon = dot + 1 + ending;
        if (ending == 0 || *colon != ':' || !isdigit((unsigned char)colon[1])) {
            continue;
        }
        for (found = dot; found > text && strchr(" /([\"'", found[-1]) == NULL;
             found--) {
        }
        *size = (size_t)(colon + 1 - found) + strspn(colon + 1, "0123456789");
    }
    return found;
}

struct error_assertion error_line_assertion(const char *line)
{
    struct error_assertion assertion = {.text = NULL};
    const char *text = strstr(line, "Assertion `");
    if (text == NULL) {
        return assertion;
    }

    /* The condition may have something that looks like a location. */
    char *before = sim_format("%.*s", (int)(text - line), line);
    size_t size = 0;
    const char *location = last_location(before, &size);
    if (location != NULL) {
        int length = (int)strlen(text);
        assertion.text = text;
        assertion.text_size = text[length - 1] == '.' ? length - 1 : length;
        assertion.location = line + (location - before);
        assertion.location_size = (int)size;
    }
    free(before);
    return assertion;
}

void error_line_signature(char *signature, size_t capacity, const char *line,
                          const char *function)
{
    size_t location_size = 0;
    line += strspn(line, " \t");
    const char *location = last_location(line, &location_size);
    size_t size = strcspn(line, ":" VALUE_STARTS);
    if (location == NULL && strncmp(line, GO_PANIC, strlen(GO_PANIC)) == 0) {
        size = strcspn(line, VALUE_STARTS);
    }
    if (location != NULL && size > (size_t)(location - line)) {
        for (size = (size_t)(location - line);
             size > 0 && line[size - 1] != ' '; size--) {
        }
        if (size >= 4 && (strncmp(line + size - 4, " in ", 4) == 0 ||
                          strncmp(line + size - 4, " at ", 4) == 0)) {
            size -= 4;
        }
    }
    while (size > 0 && line[size - 1] == ' ') {
        size--;
    }
    struct sim_text text = sim_text_in(signature, capacity);
    sim_text_add(&text, "%.*s%s", (int)size, line, size == 0 ? "error" : "");
    if (location != NULL) {
        sim_text_add(&text, " in %.*s", (int)location_size, location);
    } else if (function[0] != '\0') {
        sim_text_add(&text, " in %s", function);
    }
}

#define SITE_JOINT " at "
#define CUT_MARK "..."
#define MAX_SITE_BYTES 24u

/* A function's name is enough for an exception, and survives edits. But all
 * assertions of a function raise the same one. */
bool error_line_needs_site(const char *signature, size_t capacity)
{
    size_t size = 0;
    if (strlen(signature) + 1 == capacity) {
        return true; /* It may have lost its location. */
    }
    return signature[0] != '\0' && last_location(signature, &size) == NULL &&
           (strstr(signature, " in ") == NULL ||
            strstr(signature, "ssert") != NULL ||
            strstr(signature, "panic") != NULL);
}

void error_line_add_site(char *signature, size_t capacity, const char *site)
{
    while (strlen(site) > MAX_SITE_BYTES || (*site & 0xc0) == 0x80) {
        site++;
    }
    size_t room = capacity - sizeof SITE_JOINT - strlen(site);
    size_t size = strlen(signature);
    bool is_cut = size > room;
    if (is_cut) {
        size = room - strlen(CUT_MARK);
        while (size > 0 && (signature[size] & 0xc0) == 0x80) {
            size--;
        }
    }
    struct sim_text rest = sim_text_in(signature + size, capacity - size);
    sim_text_add(&rest, "%s" SITE_JOINT "%s", is_cut ? CUT_MARK : "", site);
}

bool error_line_extends(const char *name, const char *base)
{
    const char *cut = strstr(name, CUT_MARK SITE_JOINT);
    if (cut != NULL) {
        return strstr(base, SITE_JOINT) == NULL &&
               strncmp(name, base, (size_t)(cut - name)) == 0;
    }
    size_t size = strlen(base);
    return strncmp(name, base, size) == 0 &&
           strncmp(name + size, SITE_JOINT, strlen(SITE_JOINT)) == 0;
}
