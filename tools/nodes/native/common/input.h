/* Reads the fields of an input: the JSON object with which raftsim gives a node
 * one event to handle (tools/manual/protocol.md). */
#ifndef NATIVE_INPUT_H
#define NATIVE_INPUT_H

#include <cjson/cJSON.h>
#include <stdint.h>

/* Each returns the value at `key`: NULL or 0 if it or `input` is missing. */
static inline const cJSON *input_member(const cJSON *input, const char *key)
{
    return cJSON_GetObjectItemCaseSensitive(input, key);
}

static inline const char *input_text(const cJSON *input, const char *key)
{
    return cJSON_GetStringValue(input_member(input, key));
}

static inline uint64_t input_number(const cJSON *input, const char *key)
{
    const cJSON *item = input_member(input, key);
    return item != NULL ? (uint64_t)item->valuedouble : 0;
}

/* Returns the list `key` ("voters" or "learners") in the input's "members", as
 * a set that has the bit 1 << node for each node. */
static inline uint32_t input_nodes(const cJSON *input, const char *key)
{
    const cJSON *item;
    uint32_t set = 0;
    cJSON_ArrayForEach(item, input_member(input_member(input, "members"), key))
    {
        set |= 1u << (item->valueint & 31);
    }
    return set;
}

#endif
