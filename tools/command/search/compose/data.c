#include "tools/command/search/compose/data.h"

#include <assert.h>
#include <inttypes.h>

#include "sim/base/text.h"

/* Returns the value without its children. */
static cJSON *new_value(const struct datum *datum)
{
    switch (datum->type) {
    case DATUM_TEXT:
        return cJSON_CreateString(datum->text);
    case DATUM_NUMBER:
        return cJSON_CreateNumber((double)datum->number);
    case DATUM_QUANTITY:
        return cJSON_CreateString(
            sim_phrase("%" PRIu64 "%s", datum->number, datum->text).text);
    case DATUM_FLAG:
        return cJSON_CreateBool(datum->number != 0);
    case DATUM_OBJECT:
        return cJSON_CreateObject();
    case DATUM_LIST:
        return cJSON_CreateArray();
    case DATUM_END:
    case DATUM_SLOT:
        break;
    }
    return NULL;
}

/* NOLINTNEXTLINE(misc-no-recursion): data is nested. */
static void add_all(cJSON *parent, const char *slot_name,
                    const struct datum *data, const struct datum *const *slots)
{
    for (; data != NULL && data->type != DATUM_END; data++) {
        const char *name = slot_name != NULL ? slot_name : data->name;
        if (data->type == DATUM_SLOT) {
            assert(slots != NULL);
            add_all(parent, name, slots[data->number], slots);
            continue;
        }
        cJSON *value = new_value(data);
        assert(value != NULL);
        assert(name != NULL ? cJSON_IsObject(parent) : cJSON_IsArray(parent));
        add_all(value, NULL, data->children, slots);
        if (name != NULL) {
            cJSON_AddItemToObjectCS(parent, name, value);
        } else {
            cJSON_AddItemToArray(parent, value);
        }
    }
}

void data_add(cJSON *parent, const struct datum *data)
{
    add_all(parent, NULL, data, NULL);
}

void data_fill(cJSON *parent, const struct datum *data,
               const struct datum *const *slots)
{
    add_all(parent, NULL, data, slots);
}

cJSON *data_append(cJSON *list, const struct datum *members)
{
    cJSON *object = cJSON_CreateObject();
    data_add(object, members);
    cJSON_AddItemToArray(list, object);
    return object;
}

/* NOLINTNEXTLINE(misc-no-recursion): data is nested. */
bool data_has_slot(const struct datum *data, uint64_t index)
{
    for (; data != NULL && data->type != DATUM_END; data++) {
        if (data->type == DATUM_SLOT ? data->number == index
                                     : data_has_slot(data->children, index)) {
            return true;
        }
    }
    return false;
}
