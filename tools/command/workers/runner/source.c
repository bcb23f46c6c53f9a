#include "tools/command/workers/runner/source.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json.h"
#include "sim/base/memory.h"
#include "sim/base/text.h"

struct scenario_source scenario_source_of(const struct run_request *request,
                                          const char *path, char *bytes,
                                          size_t size)
{
    struct scenario_source source = {
        .written = {memcpy(sim_calloc(size + 1, 1), bytes, size), size},
        .edited.size = size};
    source.edited.bytes =
        run_request_edit(request, path, bytes, &source.edited.size);
    return source;
}

static const struct sim_json_value *part_of(const struct sim_json *json,
                                            const struct sim_json_value *value,
                                            const char *name)
{
    if (value->kind != SIM_JSON_LIST) {
        return sim_json_member(json, value, name);
    }
    const struct sim_json_value *item = sim_json_first(json, value);
    for (unsigned long i = strtoul(name, NULL, 10); i > 0 && item != NULL;
         i--) {
        item = sim_json_next(json, item);
    }
    return item;
}

/* Returns a copy of the value at the pointer, and sets `*offset` to the place
 * of its key. No key of a scenario needs an escape in a pointer. */
static cJSON *find(const struct input_text *text, const char *pointer,
                   size_t *offset)
{
    if (text->bytes == NULL) {
        return NULL;
    }
    struct sim_json json;
    const struct sim_json_value *value =
        sim_json_open(&json, text->bytes, text->size) ? sim_json_top(&json)
                                                      : NULL;
    while (value != NULL && *pointer == '/') {
        size_t size = strcspn(pointer + 1, "/");
        value = part_of(&json, value,
                        sim_phrase("%.*s", (int)size, pointer + 1).text);
        pointer += 1 + size;
    }

    cJSON *copy = NULL;
    if (value != NULL) {
        *offset = value->key;
        copy = cJSON_ParseWithLength(text->bytes + value->begin,
                                     value->end - value->begin);
    }
    sim_json_close(&json, NULL);
    return copy;
}

cJSON *scenario_source_value(const struct scenario_source *source,
                             const char *pointer)
{
    size_t offset;
    return find(&source->edited, pointer, &offset);
}

size_t scenario_source_line(const struct scenario_source *source,
                            const char *pointer)
{
    size_t offset = 0;
    cJSON *written = find(&source->written, pointer, &offset);
    cJSON *edited = scenario_source_value(source, pointer);
    size_t line = cJSON_Compare(written, edited, true) ? 1 : 0;
    for (size_t i = 0; i < offset && line > 0; i++) {
        line += source->written.bytes[i] == '\n';
    }
    cJSON_Delete(written);
    cJSON_Delete(edited);
    return line;
}

void scenario_source_clear(struct scenario_source *source)
{
    free((char *)source->written.bytes);
    free((char *)source->edited.bytes);
    *source = (struct scenario_source){.written.bytes = NULL};
}
