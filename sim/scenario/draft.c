#include "sim/scenario/draft.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"

struct draft_value *draft__add(struct draft *draft, struct draft_value *parent,
                               const char *name, enum sim_json_kind kind,
                               const struct sim_json_value *source)
{
    struct draft_value *value = sim_calloc(1, sizeof *value);
    *value = (struct draft_value){kind, name, .source = source};
    SIM_PUSH(draft->values, draft->n_values, draft->capacity, value);
    draft__move(draft, value, parent);
    return value;
}

void draft__open(struct draft *draft, const struct sim_json *file)
{
    const struct sim_json_value *top = sim_json_top(file);
    *draft = (struct draft){.file = file};
    draft__add(draft, NULL, NULL, top->kind, top);
    for (size_t i = 1; i < file->n_values; i++) {
        const struct sim_json_value *source = &file->values[i];
        draft__add(draft, draft->values[source->parent], source->name,
                   source->kind, source);
    }
    draft->is_edited = false;
}

struct draft_value *draft__copy_of(const struct draft *draft,
                                   const struct sim_json_value *source)
{
    return draft->values[source - draft->file->values];
}

struct draft_value *draft__member(const struct draft_value *object,
                                  const char *name)
{
    size_t count = object->kind == SIM_JSON_OBJECT ? object->n_items : 0;
    for (size_t i = 0; i < count; i++) {
        if (sim_json_same_key(object->items[i]->name, name)) {
            return object->items[i];
        }
    }
    return NULL;
}

void draft__move(struct draft *draft, struct draft_value *value,
                 struct draft_value *parent)
{
    struct draft_value *old = value->parent;
    if (old != NULL) {
        size_t kept = 0;
        for (size_t i = 0; i < old->n_items; i++) {
            if (old->items[i] != value) {
                old->items[kept++] = old->items[i];
            }
        }
        old->n_items = kept;
    }

    if (parent != NULL) {
        SIM_PUSH(parent->items, parent->n_items, parent->capacity, value);
    }
    value->parent = parent;
    draft->is_edited = true;
}

void draft__rename(struct draft *draft, struct draft_value *member,
                   const char *name)
{
    member->name = name;
    draft->is_edited = true;
}

static void set_scalar(struct draft *draft, struct draft_value *value,
                       enum sim_json_kind kind, char *json)
{
    free(value->json);
    value->json = json;
    value->kind = kind;
    value->n_items = 0;
    draft->is_edited = true;
}

void draft__set_string(struct draft *draft, struct draft_value *value,
                       const char *string)
{
    set_scalar(draft, value, SIM_JSON_STRING, sim_format("\"%s\"", string));
}

void draft__set_number(struct draft *draft, struct draft_value *value,
                       const char *digits)
{
    set_scalar(draft, value, SIM_JSON_NUMBER, sim_strdup(digits));
}

struct sim_phrase draft__scalar(const struct draft *draft,
                                const struct draft_value *value)
{
    const struct sim_json_value *source = value->source;
    struct sim_phrase scalar = {""};
    const char *text = "";
    size_t size = 0;
    if (value->json != NULL) {
        size_t quote = value->kind == SIM_JSON_STRING ? 1 : 0;
        text = value->json + quote;
        size = strlen(text) - quote;
    } else if (value->kind == SIM_JSON_STRING) {
        text = source->string;
        size = strlen(text);
    } else if (value->kind == SIM_JSON_NUMBER) {
        text = draft->file->text + source->begin;
        size = source->end - source->begin;
    }
    memcpy(scalar.text, text, size < sizeof scalar.text ? size : 0);
    return scalar;
}

/* --- printing ------------------------------------------------------------- */

static void put_span(struct sim_text *text, const char *file, size_t begin,
                     size_t end)
{
    if (begin < end) {
        sim_text_add(text, "%.*s", (int)(end - begin), file + begin);
    }
}

static void put_space_before(struct sim_text *text, const char *file,
                             size_t offset)
{
    size_t begin = offset;
    while (begin > 0 && strchr(" \t\r\n", file[begin - 1]) != NULL) {
        begin--;
    }
    put_span(text, file, begin, offset);
}

/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static void put_value(struct sim_text *text, const struct draft *draft,
                      struct draft_value *value)
{
    const char *file = draft->file->text;
    const struct sim_json_value *source = value->source;
    bool is_copy = draft__copy_of(draft, source) == value;
    bool is_object = value->kind == SIM_JSON_OBJECT;

    put_space_before(text, file, is_copy ? source->key : 0);
    value->key = text->size;
    if (value->name == source->name) {
        put_span(text, file, source->key, source->begin);
    } else if (value->name != NULL) {
        sim_text_add(text, "\"%s\": ", value->name);
    }

    value->begin = text->size;
    if (value->json != NULL) {
        sim_text_put(text, value->json);
    } else if (is_object || value->kind == SIM_JSON_LIST) {
        sim_text_put(text, is_object ? "{" : "[");
        for (size_t i = 0; i < value->n_items; i++) {
            sim_text_put(text, i > 0 ? "," : "");
            put_value(text, draft, value->items[i]);
        }
        put_space_before(text, file, is_copy ? source->end - 1 : 0);
        sim_text_put(text, is_object ? "}" : "]");
    } else {
        put_span(text, file, source->begin, source->end);
    }
}

struct sim_text draft__print(struct draft *draft)
{
    struct sim_text text = {0};
    put_value(&text, draft, draft->values[0]);
    return text;
}

/* Returns the last value that begins at or before a printed offset. */
static const struct draft_value *value_at(const struct draft_value *value,
                                          size_t offset)
{
    while (value->n_items > 0 && value->items[0]->key <= offset) {
        size_t low = 0;
        size_t high = value->n_items;
        while (high - low > 1) {
            size_t middle = low + (high - low) / 2;
            if (value->items[middle]->key <= offset) {
                low = middle;
            } else {
                high = middle;
            }
        }
        value = value->items[low];
    }
    return value;
}

void draft__locate_problems(const struct draft *draft, struct sim_json *printed)
{
    for (size_t i = 0; i < printed->n_problems; i++) {
        struct sim_json_problem *problem = &printed->problems[i];
        const struct draft_value *value =
            value_at(draft->values[0], problem->offset);
        const struct sim_json_value *source = value->source;

        if (problem->offset < value->begin) {
            problem->offset = source->key;
        } else if (value->kind == SIM_JSON_STRING && value->json == NULL) {
            /* It may be about one end of a range. */
            problem->offset = source->begin + (problem->offset - value->begin);
        } else {
            problem->offset = source->begin;
        }
        if (value->error != NULL) {
            free(problem->message);
            problem->message = sim_strdup(value->error);
        }
        free(problem->pointer);
        problem->pointer = sim_json_pointer(draft->file, source);
    }
    printed->text = draft->file->text; /* It has the lines to count. */
    printed->size = draft->file->size;
}

void draft__close(struct draft *draft)
{
    for (size_t i = 0; i < draft->n_values; i++) {
        free(draft->values[i]->json);
        free((void *)draft->values[i]->items);
        free(draft->values[i]);
    }
    free((void *)draft->values);
}
