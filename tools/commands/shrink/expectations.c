/* What a shrunk scenario still expects. */
#include <cjson/cJSON.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/commands/shrink/shrink.h"
#include "tools/commands/shrink/tree.h"

#define DURING "/expect/during/"

/* Whether one of the places, as tools/failure/failure.h lists them, is `place`
 * or within it. */
static bool is_named(const char *places, const char *place)
{
    size_t length = strlen(place);
    for (const char *at = places; *at != '\0'; at += strspn(at, ", ")) {
        size_t size = strcspn(at, ",");
        if (strncmp(at, place, length) == 0 &&
            (size == length || (size > length && at[length] == '/'))) {
            return true;
        }
        at += size;
    }
    return false;
}

/* Leaves the members that are named, and `always` and `also`. */
static void keep_named(cJSON *window, const char *pointer, const char *places,
                       const char *always, const char *also)
{
    for (cJSON *each = window->child; each != NULL;) {
        cJSON *next = each->next;
        char place[128];
        snprintf(place, sizeof place, "%s/%s", pointer, each->string);
        if (!is_named(places, place) && strcmp(each->string, always) != 0 &&
            strcmp(each->string, also) != 0) {
            cJSON_Delete(cJSON_DetachItemViaPointer(window, each));
        }
        each = next;
    }
}

/* What was /expect/during/`from` is /expect/during/`to` now. */
static void renumber(char *places, size_t from, size_t to)
{
    char old[32];
    char now[32];
    int old_size = snprintf(old, sizeof old, DURING "%zu/", from);
    int now_size = snprintf(now, sizeof now, DURING "%zu/", to);
    for (char *at = places; (at = strstr(at, old)) != NULL; at += now_size) {
        memmove(at + now_size, at + old_size, strlen(at + old_size) + 1);
        memcpy(at, now, (size_t)now_size);
    }
}

static void keep_windows(cJSON *expect, char *places)
{
    cJSON *during = get(expect, "during");
    size_t place = 0;
    size_t left = 0;
    if (!cJSON_IsArray(during)) {
        return;
    }
    for (cJSON *each = during->child; each != NULL; place++) {
        cJSON *next = each->next;
        char pointer[32];
        snprintf(pointer, sizeof pointer, DURING "%zu", place);
        if (is_named(places, pointer)) {
            keep_named(each, pointer, places, "from", "until");
            renumber(places, place, left++);
        } else {
            cJSON_Delete(cJSON_DetachItemViaPointer(during, each));
        }
        each = next;
    }
}

void shrink_expectations(struct cJSON *scenario, struct failure *failure)
{
    cJSON *expect = get(scenario, "expect");
    char none[] = "";
    char *places = failure->type == FAILURE_EXPECTATION ? failure->kind : none;
    if (expect == NULL) {
        return;
    }
    keep_named(expect, "/expect", places, "progress_within", "keeps_promises");
    keep_windows(expect, places);
    if (expect->child == NULL) {
        drop(scenario, "expect");
    }
}
