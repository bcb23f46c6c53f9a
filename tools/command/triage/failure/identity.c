#include "tools/command/triage/failure/identity.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/host/guard/leaks.h"

/* So many callers lead past a setter, and past the helper that calls it. */
#define MAX_CALLERS 3u

/* A crash also has its statement, and its name has the callers of a helper. */
#define MAX_CALLERS_OF_CRASH 1u

/* Baselines and reports hold these keys: never change them. */
static const char *const keys[] = {
    [IDENTITY_CRASH] = "crash",         [IDENTITY_RULE] = "rule",
    [IDENTITY_STALL] = "stall",         [IDENTITY_CHECK] = "check",
    [IDENTITY_EXCHANGE] = "exchange",   [IDENTITY_FUNCTION] = "function",
    [IDENTITY_STATEMENT] = "statement", [IDENTITY_WAY] = "way",
    [IDENTITY_INPUT] = "input",         [IDENTITY_CALLERS] = "callers",
};
static_assert(sizeof keys / sizeof *keys == IDENTITY_PARTS);

const char *identity_key(enum identity_part part)
{
    return keys[part];
}

void identity_set(struct identity *identity, enum identity_part part,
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

bool identity_has(const struct identity *identity, enum identity_part part)
{
    return identity->parts[part][0] != '\0';
}

/* Returns the part, or "" if it does not tell causes apart. */
static const char *compared_part(const struct identity *identity,
                                 enum identity_part part)
{
    bool is_of_one_run = (part == IDENTITY_INPUT || part == IDENTITY_CALLERS) &&
                         identity_has(identity, IDENTITY_RULE) &&
                         identity_has(identity, IDENTITY_FUNCTION);
    return is_of_one_run ? "" : identity->parts[part];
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

/* This separates the line of a statement from that of its caller. */
#define BEFORE_CALLER " from "

const char *identity_without_condition(const char *statement)
{
    if (!is_condition(statement)) {
        return statement;
    }

    /* A bare line has no space, so it is the last word before the caller. */
    const char *caller = strstr(statement, BEFORE_CALLER);
    const char *line = caller != nullptr ? caller : strchr(statement, '\0');
    while (line > statement && line[-1] != ' ') {
        line--;
    }
    return line;
}

void identity_remove_comments(char *line, bool is_python)
{
    char *to = line;
    char quote = '\0';
    for (const char *at = line; *at != '\0'; at++) {
        if (quote != '\0') {
            if (*at == '\\' && at[1] != '\0') {
                *to++ = *at++;
            } else if (*at == quote) {
                quote = '\0';
            }
        } else if (is_python ? *at == '#' : strncmp(at, "//", 2) == 0) {
            break;
        } else if (!is_python && strncmp(at, "/*", 2) == 0) {
            at = strstr(at + 2, "*/");
            if (at == NULL) {
                break;
            }
            at += 1 + strspn(at + 2, " ");
            continue;
        } else if (strchr("\"'`", *at) != NULL && strchr(at + 1, *at) != NULL) {
            quote = *at;
        }
        *to++ = *at;
    }
    while (to > line && to[-1] == ' ') {
        to--;
    }
    *to = '\0';
}

/* A comment of so many lines may stand between a statement and its condition.
 */
#define LINES_ABOVE 8u

/* Returns whether the line is blank, or within a comment of C. */
static bool has_no_code(const char *line)
{
    line += strspn(line, " ");
    return line[0] == '\0' || (line[0] == '*' && strchr(" /", line[1]) != NULL);
}

/* Appends the frame's line, if it can be read. A function may have a bare
 * "abort();" or "panic(err)" twice, so the condition above that is added. */
static void add_statement(struct sim_text *text,
                          const struct diagnosis_frame *frame)
{
    if (frame->line < 2) {
        return;
    }
    uint64_t first = frame->line > LINES_ABOVE ? frame->line - LINES_ABOVE : 1;
    struct strvec source = diagnosis_source_of(frame->file, first, frame->line);
    const char *ending = strrchr(frame->file, '.');
    const char *above = "";
    for (size_t i = 0; i < source.count; i++) {
        char *line = (char *)source.items[i];
        identity_remove_comments(line,
                                 ending != NULL && strcmp(ending, ".py") == 0);
        line += strspn(line, " ");
        if (first + i == frame->line) {
            bool needs_condition =
                strpbrk(line, " \"") == NULL && is_condition(above);
            sim_text_add(text, "%s%s %s", text->size > 0 ? BEFORE_CALLER : "",
                         needs_condition ? above : "", line);
        }
        above = has_no_code(line) ? above : line;
    }
    strvec_free(&source);
}

static void set_place(struct identity *identity,
                      const struct diagnosis_location *stack,
                      size_t max_callers)
{
    struct sim_text callers = {0};
    for (size_t i = 1; i < stack->n_frames && i <= max_callers; i++) {
        sim_text_add(&callers, "%s%s", i > 1 ? IDENTITY_CALLED_BY : "",
                     stack->frames[i].function);
    }
    identity_set(identity, IDENTITY_FUNCTION, stack->frames->function);
    identity_set(identity, IDENTITY_CALLERS, callers.bytes);
    free(callers.bytes);
}

/* The statement takes the place of the line number, which tells two crashes in
 * one function apart. */
static void identify_crash(struct identity *identity, const struct failure *id,
                           const struct diagnosis_location *stack)
{
    const char *name = id->site[0] != '\0' ? id->site : failure_identifier(id);
    identity_set(identity, IDENTITY_CRASH, name);
    remove_line_numbers(identity->parts[IDENTITY_CRASH]);

    /* The stack of a hang may be a sample at an arbitrary time. */
    if (failure_is_hang(id) && !failure_is_slow_run(id)) {
        identity_set(identity, IDENTITY_CRASH, IDENTITY_HANG);
    }
    if (stack == NULL || failure_is_hang(id) || failure_is_hung_program(id)) {
        return;
    }
    set_place(identity, stack, leaks_is_site(name) ? 0 : MAX_CALLERS_OF_CRASH);

    /* The name has the callers of a helper, such as a logger's panic. */
    struct sim_text statements = {0};
    for (size_t i = 0; i < stack->n_frames; i++) {
        if (i == 0 || names_frame(name, &stack->frames[i])) {
            add_statement(&statements, &stack->frames[i]);
        }
    }
    identity_set(identity, IDENTITY_STATEMENT, statements.bytes);
    free(statements.bytes);
}

/* Without lines, a library cannot be told from its adapter. */
static void set_guilty_place(struct identity *identity,
                             const struct diagnosis *diagnosis)
{
    const struct diagnosis_location *guilty =
        diagnosis_lasting_location(diagnosis);
    if (guilty != NULL && guilty->frames->line > 0) {
        set_place(identity, guilty, MAX_CALLERS);
    }
}

static void identify_breach(struct identity *identity,
                            const struct diagnosis *diagnosis)
{
    set_guilty_place(identity, diagnosis);
    identity_set(identity, IDENTITY_RULE, diagnosis->rule);
    identity_set(identity, IDENTITY_WAY, diagnosis->way);
    identity_set(identity, IDENTITY_INPUT, diagnosis->input);
}

static void identify_violation(struct identity *identity,
                               const struct failed_run *run,
                               const struct diagnosis *diagnosis)
{
    if (diagnosis->led_there && diagnosis->rule != NULL) {
        identify_breach(identity, diagnosis);
        return;
    }
    /* A statement that broke no rule is only where the harm has shown, and that
     * varies. */
    if (!diagnosis->led_there) {
        set_guilty_place(identity, diagnosis);
    }

    identity_set(identity, IDENTITY_EXCHANGE, diagnosis->exchange);
    if (run->id.rule[0] != '\0') {
        identity_set(identity, IDENTITY_RULE, run->id.rule);
    } else if (run->id.type == FAILURE_EXPECTATION) {
        identity_set(identity, IDENTITY_CHECK, run->id.kind);
    } else if (run->id.stall != SIM_STALL_UNNAMED) {
        identity_set(identity, IDENTITY_STALL,
                     sim_stall_kind_name(run->id.stall));
    } else {
        identity_set(identity, IDENTITY_CHECK, failure_check_name(&run->id));
    }
}

struct identity identity_of(const struct failed_run *run)
{
    const struct failure *id = &run->id;
    struct identity identity = {0};
    struct diagnosis diagnosis = run->diagnosis; /* It is borrowed. */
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
    return identity;
}

struct identity identity_of_breach(const struct diagnosis *diagnosis)
{
    assert(diagnosis->led_there && diagnosis->rule != NULL);
    struct identity identity = {0};
    identify_breach(&identity, diagnosis);
    return identity;
}

struct identity identity_coarse(const struct identity *identity)
{
    struct identity coarse = *identity;
    identity_set(&coarse, IDENTITY_WAY, NULL);
    identity_set(&coarse, IDENTITY_INPUT, NULL);
    identity_set(&coarse, IDENTITY_CALLERS, NULL);
    return coarse;
}

bool identity_needs_trace(const struct failed_run *run, bool is_program)
{
    const struct identity identity = identity_of(run);
    return run->id.type != FAILURE_NOT_REPEATABLE &&
           (identity_has(&identity, IDENTITY_RULE) ||
            (is_program && failure_is_stall(&run->id)));
}

uint64_t identity_signature(const struct failed_run *run)
{
    /* A broken rule that did no harm has no guilty step until it is traced. */
    struct identity identity = identity_of(run);
    if (run->id.rule[0] != '\0') {
        identity = identity_coarse(&identity);
    }

    const char *check = failure_lasting_check(&run->id);
    struct sim_hash hash = {0};
    sim_hash_word(&hash, sim_hash_of(check, strlen(check)));
    for (enum identity_part i = 0; i < IDENTITY_FUNCTION; i++) {
        const char *part = i != IDENTITY_INPUT ? identity.parts[i] : "";
        sim_hash_word(&hash, sim_hash_of(part, strlen(part)));
    }
    return sim_hash_value(&hash) | 1;
}

char *identity_guilty_statement(const struct failed_run *run)
{
    const struct diagnosis_statement *statement = &run->diagnosis.statement;
    const struct diagnosis_location *stack =
        statement->harm.n_frames > 0 ? &statement->harm : &statement->location;
    struct sim_text text = {0};
    struct identity identity;
    if (stack->n_frames > 0) {
        add_statement(&text, stack->frames);
    }
    identity_set(&identity, IDENTITY_STATEMENT, text.bytes);
    free(text.bytes);
    return sim_strdup(identity.parts[IDENTITY_STATEMENT]);
}

bool identity_is_empty(const struct identity *identity)
{
    return identity_compare(identity, &(struct identity){0}) == 0;
}

bool identity_is_ambiguous(const struct identity *identity)
{
    return !identity_has(identity, IDENTITY_STATEMENT) &&
           !(identity_has(identity, IDENTITY_RULE) &&
             identity_has(identity, IDENTITY_FUNCTION));
}

int identity_compare(const struct identity *a, const struct identity *b)
{
    int order = 0;
    for (enum identity_part i = 0; i < IDENTITY_PARTS && order == 0; i++) {
        order = strcmp(compared_part(a, i), compared_part(b, i));
    }
    return order;
}

bool identity_is_alike(const struct identity *a, const struct identity *b)
{
    for (enum identity_part i = 0; i < IDENTITY_PARTS; i++) {
        if (i != IDENTITY_FUNCTION && i != IDENTITY_CALLERS &&
            i != IDENTITY_INPUT && strcmp(a->parts[i], b->parts[i]) != 0) {
            return false;
        }
    }
    return true;
}

/* Returns whether `all` begins with all the callers of `some`. */
static bool has_callers(const struct identity *all, const struct identity *some)
{
    const char *callers = all->parts[IDENTITY_CALLERS];
    size_t size = strlen(some->parts[IDENTITY_CALLERS]);
    return strncmp(callers, some->parts[IDENTITY_CALLERS], size) == 0 &&
           (callers[size] == '\0' || callers[size] == ' ');
}

bool identity_is_elsewhere(const struct identity *a, const struct identity *b)
{
    return identity_has(a, IDENTITY_FUNCTION) &&
           identity_has(b, IDENTITY_FUNCTION) &&
           (strcmp(a->parts[IDENTITY_FUNCTION], b->parts[IDENTITY_FUNCTION]) !=
                0 ||
            !(has_callers(a, b) || has_callers(b, a)));
}

bool identity_fits(const struct identity *run, const struct identity *cause)
{
    if (identity_has(run, IDENTITY_FUNCTION)) {
        return identity_compare(run, cause) == 0;
    }
    const struct identity coarse = identity_coarse(cause);
    return identity_is_alike(run, cause) || identity_is_alike(run, &coarse);
}

bool identity_is_symptom(const struct identity *identity)
{
    return !identity_has(identity, IDENTITY_CRASH) &&
           !identity_has(identity, IDENTITY_RULE) &&
           !identity_has(identity, IDENTITY_FUNCTION);
}

char *identity_describe(const struct identity *identity)
{
    struct sim_text text = {0};
    sim_text_put(&text, "");
    for (enum identity_part i = 0; i < IDENTITY_PARTS; i++) {
        if (identity_has(identity, i)) {
            sim_text_add(&text, "%s%s %s", text.size > 0 ? ", " : "", keys[i],
                         identity->parts[i]);
        }
    }
    return text.bytes;
}

void identity_put(struct sim_json_writer *json, const char *key,
                  const struct identity *identity)
{
    if (identity_is_empty(identity)) {
        return;
    }
    sim_json_open_object(json, key);
    for (size_t i = 0; i < IDENTITY_PARTS; i++) {
        json_put_if_any(json, keys[i], identity->parts[i]);
    }
    sim_json_close_object(json);
}

bool identity_read(struct identity *identity, const cJSON *member)
{
    int n_read = 0;
    for (enum identity_part i = 0; i < IDENTITY_PARTS; i++) {
        identity_set(identity, i, json_text(member, keys[i]));
        n_read += identity_has(identity, i);
    }
    return n_read > 0 && n_read == cJSON_GetArraySize(member);
}
