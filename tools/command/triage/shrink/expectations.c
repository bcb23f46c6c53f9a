/* Removes the keys of a scenario's "expect" that the failure being shrunk does
 * not violate. A window is an item of "during": a time span's expectations. */
#include <cjson/cJSON.h>
#include <string.h>

#include "tools/command/triage/shrink/shrink.h"
#include "tools/command/triage/shrink/tree.h"

/* Returns whether `key` (NULL: any key) is unmet in the window with this index,
 * or FAILURE_WHOLE_RUN. The key "during" stands for all windows. */
static bool is_unmet(const struct failure *failure, uint32_t window,
                     const char *key)
{
    bool is_any_window = key != NULL && strcmp(key, "during") == 0;
    for (uint32_t i = 0; i < failure->n_unmet; i++) {
        const struct failure_expectation *unmet = &failure->unmet[i];
        if (is_any_window ? unmet->window != FAILURE_WHOLE_RUN
                          : unmet->window == window &&
                                (key == NULL || strcmp(unmet->key, key) == 0)) {
            return true;
        }
    }
    return false;
}

static bool is_among(const char *key, const char *const *keys)
{
    while (*keys != NULL && strcmp(key, *keys) != 0) {
        keys++;
    }
    return *keys != NULL;
}

/* Removes all members but the unmet ones and the NULL-terminated `always`. */
static void keep_unmet(cJSON *object, uint32_t window,
                       const struct failure *failure, const char *const *always)
{
    for (cJSON *each = object->child; each != NULL;) {
        cJSON *next = each->next;
        if (!is_unmet(failure, window, each->string) &&
            !is_among(each->string, always)) {
            cJSON_Delete(cJSON_DetachItemViaPointer(object, each));
        }
        each = next;
    }
}

static void keep_unmet_windows(cJSON *expect, struct failure *failure)
{
    cJSON *during = get(expect, "during");
    uint32_t window = 0;
    uint32_t left = 0;
    if (!cJSON_IsArray(during)) {
        return;
    }
    for (cJSON *each = during->child; each != NULL; window++) {
        cJSON *next = each->next;
        if (is_unmet(failure, window, NULL)) {
            keep_unmet(each, window, failure,
                       (const char *const[]){"from", "until", NULL});
            failure_move_window(failure, window, left++);
        } else {
            cJSON_Delete(cJSON_DetachItemViaPointer(during, each));
        }
        each = next;
    }
}

void shrink_expectations(struct cJSON *scenario, struct failure *failure)
{
    cJSON *expect = get(scenario, "expect");
    if (expect == NULL) {
        return;
    }
    keep_unmet(expect, FAILURE_WHOLE_RUN, failure,
               (const char *const[]){"progress_within", "waits_for_followers",
                                     "keeps_promises", "despite_faults",
                                     "settles", "no_leaks", "loses_no_request",
                                     NULL});
    keep_unmet_windows(expect, failure);
    /* Without it, a stall could shrink to a follower that is merely slow. */
    if (!failure_is_stall(failure)) {
        drop(expect, "waits_for_followers");
    }
    if (expect->child == NULL) {
        drop(scenario, "expect");
    }
}
