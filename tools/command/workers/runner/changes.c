#include "tools/command/workers/runner/changes.h"

#include <cjson/cJSON.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/remarks.h"
#include "sim/base/text.h"
#include "sim/checks/expect/listing.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/workers/runner/other_rafts.h"

struct comparison {
    const char *cause;
    enum sim_remark_kind of_removed;
    struct sim_remarks *remarks;
};

static bool is_below(const char *pointer, const char *parent)
{
    size_t size = strlen(parent);
    return strncmp(pointer, parent, size) == 0 &&
           (pointer[size] == '\0' || pointer[size] == '/');
}

/* Returns whether the key asks nothing of a run by itself. */
static bool asks_nothing(const char *pointer, const cJSON *value)
{
    const char *key = strrchr(pointer, '/') + 1;
    bool is_of_window = is_below(pointer, "/expect/during") &&
                        (strcmp(key, "from") == 0 || strcmp(key, "until") == 0);
    bool is_no_limit =
        is_below(pointer, "/expect") &&
        (cJSON_IsFalse(value) || (strstr(key, "_at_least") != NULL &&
                                  cJSON_GetNumberValue(value) == 0));
    return is_of_window || is_no_limit || strcmp(key, "comment") == 0 ||
           strcmp(pointer, "/" OTHER_RAFTS_KEY) == 0;
}

/* A removed list of windows, or of logs, is named by each of its items. */
static bool has_expectations(const char *pointer, const cJSON *value)
{
    const char *key = strrchr(pointer, '/') + 1;
    return is_below(pointer, "/expect") &&
           (strcmp(key, "expect") == 0 || strcmp(key, "during") == 0 ||
            strcmp(key, "log") == 0 ||
            (cJSON_IsObject(value) && strstr(pointer, "/log/") == NULL &&
             value->string == NULL));
}

static void remark_value(const struct comparison *comparison,
                         const char *pointer, const cJSON *after)
{
    if (after == NULL) {
        sim_remarks_add(comparison->remarks,
                        sim_is_expectation(pointer) ? comparison->of_removed
                                                    : SIM_REMARK_ADAPTED,
                        pointer, "%s drops it", comparison->cause);
        return;
    }
    char *value = cJSON_PrintUnformatted(after);
    terminal_make_plain(value, TERMINAL_ONE_LINE);
    sim_remarks_add(comparison->remarks, SIM_REMARK_ADAPTED, pointer,
                    "%s changes it to %s", comparison->cause,
                    sim_phrase("%s", value).text);
    cJSON_free(value);
}

/* NOLINTNEXTLINE(misc-no-recursion): JSON is nested. */
static void compare(const struct comparison *comparison, const char *pointer,
                    const cJSON *before, const cJSON *after)
{
    const cJSON *item =
        cJSON_IsArray(after) ? cJSON_GetArrayItem(after, 0) : NULL;
    int n_gone = cJSON_IsArray(after)
                     ? cJSON_GetArraySize(before) - cJSON_GetArraySize(after)
                     : 0;
    unsigned index = 0;
    JSON_FOR_EACH (own, before) {
        /* Where a list has become shorter, an item that differs has gone. */
        bool has_gone = n_gone > 0 && !cJSON_Compare(own, item, true);
        const cJSON *other = own->string != NULL
                                 ? json_member(after, own->string)
                             : has_gone ? NULL
                                        : item;
        struct sim_phrase below =
            own->string != NULL ? sim_phrase("%s/%s", pointer, own->string)
                                : sim_phrase("%s/%u", pointer, index);
        n_gone -= has_gone ? 1 : 0;
        item = item != NULL && !has_gone ? item->next : item;
        index++;
        if (asks_nothing(below.text, own) || cJSON_Compare(own, other, true)) {
            continue;
        }

        bool has_parts = other != NULL
                             ? own->child != NULL && own->type == other->type
                             : has_expectations(below.text, own);
        if (has_parts) {
            compare(comparison, below.text, own, other);
        } else {
            remark_value(comparison, below.text, other);
        }
    }
}

void changes_remark(const cJSON *before, const cJSON *after, const char *cause,
                    enum sim_remark_kind of_removed,
                    struct sim_remarks *remarks)
{
    compare(&(struct comparison){cause, of_removed, remarks}, "", before,
            after);
}
