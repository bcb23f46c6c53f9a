#include "sim/checks/history_formats/fields.h"

#include <ctype.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/checks/history_formats/value.h"

/* The formats that use a field. */
enum { EVENTS = 1, LINES = 2, TRACE = 4 };

static const struct {
    const char *name;
    ptrdiff_t size;
    int users;
} known[FIELD_COUNT] = {
    [FIELD_KEY] = {"key", 3, EVENTS | LINES | TRACE},
    [FIELD_VALUE] = {"value", 5, EVENTS | LINES | TRACE},
    [FIELD_TYPE] = {"type", 4, EVENTS},
    [FIELD_PROCESS] = {"process", 7, EVENTS},
    [FIELD_F] = {"f", 1, EVENTS},
    [FIELD_TIME] = {"time", 4, EVENTS},
    [FIELD_INDEX] = {"index", 5, EVENTS},
    [FIELD_ERROR] = {"error", 5, EVENTS},
    [FIELD_CLIENT] = {"client", 6, LINES | TRACE},
    [FIELD_KIND] = {"kind", 4, LINES | TRACE},
    [FIELD_START] = {"start", 5, LINES},
    [FIELD_END] = {"end", 3, LINES},
    [FIELD_EXPECTED] = {"expected", 8, LINES | TRACE},
    [FIELD_SUCCEEDED] = {"succeeded", 9, LINES | TRACE},
    [FIELD_RECORD] = {"record", 6, TRACE},
    [FIELD_OPERATION] = {"operation", 9, TRACE},
    [FIELD_TIME_US] = {"time_us", 7, TRACE},
};

/* Returns the field of this name, or FIELD_COUNT. */
static enum field field_of(const struct data_value *name)
{
    ptrdiff_t size = name->end - name->begin;
    int field = 0;
    while (field < FIELD_COUNT &&
           (known[field].size != size ||
            known[field].name[0] != (name->begin[0] | ('a' - 'A')) ||
            !data_is(name, known[field].name))) {
        field++;
    }
    return (enum field)field;
}

bool fields_is_json_typo(char first)
{
    return first == '\'' || first == '/' || (unsigned char)first >= 0xc2;
}

struct data_reader fields_read(const struct data_value *map,
                               struct fields *fields)
{
    struct data_reader inside = data_inside(map);
    struct data_value name;
    struct data_value value;
    *fields = (struct fields){.map = *map};
    while (data_next_pair(&inside, &name, &value)) {
        if (fields->n_all++ == 0) {
            fields->is_json =
                name.kind == DATA_STRING ||
                (name.kind == DATA_WORD && fields_is_json_typo(*name.begin));
        }
        enum field field = field_of(&name);
        if (fields->is_json && name.kind != DATA_STRING) {
            inside.problem = "expected the name of a field, in double quotes";
        } else if (field != FIELD_COUNT && fields->of[field].begin != NULL) {
            inside.problem = "a field is given twice";
        } else if (field != FIELD_COUNT) {
            fields->of[field] = value;
        }
        if (inside.problem != NULL) {
            inside.at = name.begin;
            break;
        }
    }
    return inside;
}

static bool is_used(enum format format, enum field field)
{
    int user = format == FORMAT_LINES ? LINES : EVENTS;
    return field != FIELD_COUNT &&
           (known[field].users & (format == FORMAT_TRACE ? TRACE : user)) != 0;
}

/* Reads on to the next field that the format has no use for. */
static bool next_ignored(enum format format, struct data_reader *inside,
                         struct data_value *name, struct data_value *value)
{
    while (data_next_pair(inside, name, value)) {
        if (!is_used(format, field_of(name))) {
            return true;
        }
    }
    return false;
}

/* Returns whether the name begins or ends with the word, as "endTime" and
 * "t_end" do with "end". */
static bool has_word(const char *name, const char *word)
{
    size_t size = strlen(word);
    size_t rest = strlen(name) > size ? strlen(name) - size : 0;
    return size > 1 && rest > 0 &&
           ((strncmp(name, word, size) == 0 &&
             !islower((unsigned char)name[size])) ||
            (strcmp(name + rest, word) == 0 &&
             !isalpha((unsigned char)name[rest - 1])));
}

/* Returns the format's field that the name may stand for, or FIELD_COUNT. */
static enum field guess(enum format format, const struct data_value *name)
{
    const struct sim_phrase given = sim_phrase("%.*s", DATA_SHOWN(*name));
    enum field part = FIELD_COUNT;
    for (enum field field = 0; field < FIELD_COUNT; field++) {
        if (!is_used(format, field)) {
            continue;
        }
        if (sim_json_nearest(given.text, &known[field].name, 1) != NULL) {
            return field;
        }
        part = has_word(given.text, known[field].name) ? field : part;
    }
    return part;
}

static bool looks_like_time(const struct data_value *value)
{
    return (value->kind == DATA_WORD || value->kind == DATA_STRING) &&
           value->begin < value->end &&
           (isdigit((unsigned char)*value->begin) || *value->begin == '-');
}

void fields_note_ignored(struct operations *operations,
                         const struct fields *fields)
{
    size_t n_used = 0;
    for (int i = 0; i < FIELD_COUNT; i++) {
        n_used += fields->of[i].begin != NULL &&
                  is_used(operations->format, (enum field)i);
    }
    struct data_reader inside = data_inside(&fields->map);
    struct data_value name;
    struct data_value value;
    while (n_used < fields->n_all &&
           next_ignored(operations->format, &inside, &name, &value)) {
        struct ignored *note = notes_ignore(&operations->notes, &name);
        if (note != NULL && !note->is_guessed) {
            note->is_guessed = true;
            note->similar_field = (int)guess(operations->format, &name);
        }
        if (note != NULL && note->similar_field != FIELD_COUNT &&
            fields->of[note->similar_field].begin == NULL) {
            note->is_misspelt = true;
        }
        if (note != NULL && operations->format == FORMAT_LINES) {
            bool has_end = fields->of[FIELD_END].begin != NULL;
            note->is_beside_end |= has_end;
            note->may_be_end |= !has_end && looks_like_time(&value);
        }
    }
}

void fields_remark_misspelt(struct notes *notes)
{
    struct sim_text *text = NULL;
    size_t count = 0;
    for (size_t i = 0; i < notes->n_ignored; i++) {
        const struct ignored *note = &notes->ignored[i];
        if (note->is_misspelt || (note->may_be_end && !note->is_beside_end)) {
            text = text != NULL ? text : notes_remark(notes);
            sim_text_put(text, count++ == 0 ? "The field " : ", and ");
            value_add_quoted(text, note->name.begin,
                             (size_t)(note->name.end - note->name.begin));
            if (note->is_misspelt) {
                sim_text_add(text, " probably means \"%s\"",
                             known[note->similar_field].name);
            } else {
                sim_text_put(text, " may mean \"end\"");
            }
        }
    }
    if (text != NULL) {
        sim_text_add(text, ", but the verdict does not use %s; rename %s",
                     count == 1 ? "it" : "them", count == 1 ? "it" : "them");
    }
}

bool fields_need(struct operations *operations, const struct fields *fields,
                 enum field field, const char *what)
{
    if (fields->of[field].begin != NULL) {
        return true;
    }
    const char *before = fields->is_json ? "\"" : ":";
    const char *after = fields->is_json ? "\"" : "";
    struct notes others = {0};
    struct data_reader inside = data_inside(&fields->map);
    struct data_value name;
    struct data_value value;
    while (next_ignored(operations->format, &inside, &name, &value)) {
        /* A trace has many fields that are not about its history. */
        if (operations->format != FORMAT_TRACE ||
            guess(FORMAT_TRACE, &name) == field) {
            notes_ignore(&others, &name);
        }
    }
    struct sim_text *text = notes_remark(&others);
    sim_text_add(text, "%s needs %s%s%s", what, before, known[field].name,
                 after);
    for (size_t i = 0; i < others.n_ignored; i++) {
        sim_text_add(text, "%s%s%.*s%s", i == 0 ? "; unknown here: " : ", ",
                     before, DATA_SHOWN(others.ignored[i].name), after);
    }
    operations_refuse(operations, fields->map.begin, "%s", text->bytes);
    notes_free(&others);
    return false;
}

bool fields_succeeded(struct operations *operations,
                      const struct fields *fields, bool *succeeded)
{
    const struct data_value *field = &fields->of[FIELD_SUCCEEDED];
    *succeeded = data_is(field, "true");
    return fields_need(operations, fields, FIELD_SUCCEEDED,
                       "a compare_and_set that ended") &&
           (*succeeded || data_is(field, "false") ||
            operations_refuse(operations, field->begin,
                              "\"succeeded\" is true or false, not '%.*s'",
                              DATA_SHOWN(*field)));
}
