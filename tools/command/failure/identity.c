#include "tools/command/failure/identity.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "tools/command/cli/terminal.h"

/* Baselines and reports hold these keys: never change them. */
static const char *const keys[IDENTITY_PARTS] = {
    [IDENTITY_CRASH] = "crash",         [IDENTITY_RULE] = "rule",
    [IDENTITY_STALL] = "stall",         [IDENTITY_CHECK] = "check",
    [IDENTITY_EXCHANGE] = "exchange",   [IDENTITY_FUNCTION] = "function",
    [IDENTITY_STATEMENT] = "statement",
};

/* Stores the words of `text`, which may be NULL, with single spaces. */
static void set_part(struct identity *identity, enum identity_part part,
                     const char *text)
{
    struct sim_text words =
        sim_text_in(identity->parts[part], sizeof identity->parts[part]);
    while (text != NULL && *text != '\0') {
        size_t size = strcspn(text, " ");
        if (size > 0) {
            sim_text_add(&words, "%s%.*s", words.size > 0 ? " " : "", (int)size,
                         text);
        }
        text += size + strspn(text + size, " ");
    }
    sim_utf8_clean(identity->parts[part]); /* JSON has to keep each byte. */
    terminal_make_plain(identity->parts[part], TERMINAL_ONE_LINE);
}

static bool has_part(const struct identity *identity, enum identity_part part)
{
    return identity->parts[part][0] != '\0';
}

/* Turns each "log.c:31" into "log.c". */
static void remove_line_numbers(char *text)
{
    for (char *dot = text; (dot = strchr(dot, '.')) != NULL; dot++) {
        char *colon = dot + 1 + strspn(dot + 1, "abcdefghijklmnopqrstuvwxyz");
        while (colon[0] == ':' && isdigit((unsigned char)colon[1])) {
            const char *rest = colon + 1 + strspn(colon + 1, "0123456789");
            memmove(colon, rest, strlen(rest) + 1);
        }
    }
}

/* Returns whether a failure's name has the frame's place, as in "log.c:31". */
static bool names_frame(const char *name, const struct diagnosis_frame *frame)
{
    const char *slash = strrchr(frame->file, '/');
    struct sim_phrase place =
        sim_phrase("%s%s", slash != NULL ? slash + 1 : frame->file,
                   diagnosis_line_suffix(frame).text);
    for (const char *at = name;
         frame->line > 0 && (at = strstr(at, place.text)) != NULL; at++) {
        if (!isdigit((unsigned char)at[strlen(place.text)])) {
            return true;
        }
    }
    return false;
}

static bool is_condition(const char *line)
{
    static const char *const starts[] = {"if ",   "if(",      "else",  "elif ",
                                         "case ", "default:", "except"};
    line += strspn(line, " }");
    for (size_t i = 0; i < sizeof starts / sizeof *starts; i++) {
        if (strncmp(line, starts[i], strlen(starts[i])) == 0) {
            return true;
        }
    }
    return false;
}

/* Appends the frame's line, if it can be read. A function may have a bare
 * "abort();" or "panic(err)" twice, so the condition above that is added. */
static void add_statement(struct sim_text *text,
                          const struct diagnosis_frame *frame)
{
    if (frame->line < 2) {
        return;
    }
    struct strvec source =
        diagnosis_source_of(frame->file, frame->line - 1, frame->line);
    if (source.count == 2) {
        const char *line = source.items[1] + strspn(source.items[1], " ");
        bool needs_condition =
            strpbrk(line, " \"") == NULL && is_condition(source.items[0]);
        sim_text_add(text, "%s%s %s", text->size > 0 ? " from " : "",
                     needs_condition ? source.items[0] : "", line);
    }
    strvec_free(&source);
}

/* The statement takes the place of the line number, which tells two crashes in
 * one function apart. A loop has none, because it is stopped at any line. */
static void identify_crash(struct identity *identity, const struct failure *id,
                           const struct diagnosis_location *stack)
{
    const char *name = id->site[0] != '\0' ? id->site : failure_identifier(id);
    set_part(identity, IDENTITY_CRASH, name);
    remove_line_numbers(identity->parts[IDENTITY_CRASH]);
    if (stack == NULL) {
        return;
    }

    set_part(identity, IDENTITY_FUNCTION, stack->frames->function);
    if (failure_is_hang(id) || failure_is_hung_program(id)) {
        return;
    }

    /* The name has the callers of a helper, such as a logger's panic. */
    struct sim_text statements = {0};
    for (size_t i = 0; i < stack->n_frames; i++) {
        if (i == 0 || names_frame(name, &stack->frames[i])) {
            add_statement(&statements, &stack->frames[i]);
        }
    }
    set_part(identity, IDENTITY_STATEMENT, statements.bytes);
    free(statements.bytes);
}

static void identify_violation(struct identity *identity,
                               const struct failed_run *run,
                               const struct diagnosis *diagnosis)
{
    const struct diagnosis_location *guilty =
        diagnosis_guilty_location(diagnosis);
    /* A statement that broke no rule is only where the harm has shown, and that
     * varies. Without lines, a library cannot be told from its adapter. */
    bool is_harm = diagnosis->led_there && diagnosis->rule == NULL;
    if (guilty != NULL && guilty->frames->line > 0 && !is_harm) {
        set_part(identity, IDENTITY_FUNCTION, guilty->frames->function);
    }
    if (diagnosis->led_there && diagnosis->rule != NULL) {
        set_part(identity, IDENTITY_RULE, diagnosis->rule);
        return;
    }

    set_part(identity, IDENTITY_EXCHANGE, diagnosis->exchange);
    if (run->id.rule[0] != '\0') {
        set_part(identity, IDENTITY_RULE, run->id.rule);
    } else if (run->id.type == FAILURE_EXPECTATION) {
        set_part(identity, IDENTITY_CHECK, run->id.kind);
    } else if (run->stall != SIM_STALL_UNNAMED) {
        set_part(identity, IDENTITY_STALL, sim_stall_kind_name(run->stall));
    } else {
        set_part(identity, IDENTITY_CHECK, failure_check_name(&run->id));
    }
}

struct identity identity_of(const struct failed_run *run)
{
    const struct failure *id = &run->id;
    struct identity identity = {0};
    struct diagnosis diagnosis = failed_run_diagnosis(run);
    if (id->rule[0] != '\0') { /* The breach is itself the failure. */
        diagnosis.led_there =
            diagnosis.rule != NULL && strcmp(diagnosis.rule, id->rule) == 0;
        diagnosis.n_threads = 0;
    }

    if (id->type == FAILURE_DIED || id->is_crash ||
        failure_is_hung_program(id)) {
        identify_crash(&identity, id, diagnosis_first_location(&diagnosis));
    } else {
        identify_violation(&identity, run, &diagnosis);
    }
    /* A broken rule does not stand for other expectations that were missed. */
    if (id->n_unmet > 1) {
        set_part(&identity, IDENTITY_CHECK, id->kind);
    }
    diagnosis_clear(&diagnosis);
    return identity;
}

bool identity_is_empty(const struct identity *identity)
{
    return identity_compare(identity, &(struct identity){0}) == 0;
}

bool identity_is_ambiguous(const struct identity *identity)
{
    return !has_part(identity, IDENTITY_STATEMENT) &&
           !(has_part(identity, IDENTITY_RULE) &&
             has_part(identity, IDENTITY_FUNCTION));
}

int identity_compare(const struct identity *a, const struct identity *b)
{
    int order = 0;
    for (size_t i = 0; i < IDENTITY_PARTS && order == 0; i++) {
        order = strcmp(a->parts[i], b->parts[i]);
    }
    return order;
}

bool identity_is_alike(const struct identity *a, const struct identity *b)
{
    for (enum identity_part i = 0; i < IDENTITY_PARTS; i++) {
        if (i != IDENTITY_FUNCTION && strcmp(a->parts[i], b->parts[i]) != 0) {
            return false;
        }
    }
    return true;
}

bool identity_fits(const struct identity *run, const struct identity *cause)
{
    return has_part(run, IDENTITY_FUNCTION) ? identity_compare(run, cause) == 0
                                            : identity_is_alike(run, cause);
}

bool identity_is_symptom(const struct identity *identity)
{
    return !has_part(identity, IDENTITY_CRASH) &&
           !has_part(identity, IDENTITY_RULE) &&
           !has_part(identity, IDENTITY_FUNCTION);
}

char *identity_describe(const struct identity *identity)
{
    struct sim_text text = {0};
    sim_text_put(&text, "");
    for (enum identity_part i = 0; i < IDENTITY_PARTS; i++) {
        if (has_part(identity, i)) {
            sim_text_add(&text, "%s%s %s", text.size > 0 ? ", " : "", keys[i],
                         identity->parts[i]);
        }
    }
    return text.bytes;
}

void identity_put(struct sim_json_writer *json, const struct identity *identity)
{
    if (identity_is_empty(identity)) {
        return;
    }
    sim_json_open_object(json, "identity");
    for (size_t i = 0; i < IDENTITY_PARTS; i++) {
        json_put_if_any(json, keys[i], identity->parts[i]);
    }
    sim_json_close_object(json);
}

bool identity_read(struct identity *identity, const cJSON *object)
{
    const cJSON *member = json_member(object, "identity");
    int n_read = 0;
    for (enum identity_part i = 0; i < IDENTITY_PARTS; i++) {
        set_part(identity, i, json_text(member, keys[i]));
        n_read += has_part(identity, i);
    }
    return n_read > 0 && n_read == cJSON_GetArraySize(member);
}
