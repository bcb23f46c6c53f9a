#include "sim/base/remarks.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"

static const struct {
    const char *name;
    enum sim_remark_weight weight;
} kinds[SIM_REMARK_KIND_COUNT] = {
    [SIM_REMARK_NO_EFFECT] = {"no_effect", SIM_REMARK_FAILS},
    [SIM_REMARK_EACH_ALONE] = {"each_alone", SIM_REMARK_FAILS},
    [SIM_REMARK_TRUE_BEFORE] = {"true_before", SIM_REMARK_FAILS},
    [SIM_REMARK_NOT_HEARD] = {"not_heard", SIM_REMARK_FAILS},
    [SIM_REMARK_NOT_NEEDED] = {"not_needed", SIM_REMARK_MAY_FAIL},
    [SIM_REMARK_NEVER_STRUCK] = {"never_struck", SIM_REMARK_MAY_FAIL},
    [SIM_REMARK_LEFT_OUT] = {"left_out", SIM_REMARK_MAY_FAIL},
    [SIM_REMARK_OPTIONAL] = {"optional", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_ALLOWED] = {"allowed", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_PILED_UP] = {"piled_up", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_OTHER_NODE] = {"other_node", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_SURVIVED] = {"continued", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_LATE_CAMPAIGN] = {"late_campaign", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_UNCONFIRMED] = {"unconfirmed", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_MISSED] = {"missed", SIM_REMARK_FAILS},
    [SIM_REMARK_DROPPED] = {"dropped", SIM_REMARK_FAILS},
    [SIM_REMARK_NOT_CHECKED] = {"not_checked", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_ADAPTED] = {"adapted", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_COVERED] = {"covered", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_UNDECIDED] = {"undecided", SIM_REMARK_NEVER_FAILS},
    [SIM_REMARK_LACKING] = {"lacking", SIM_REMARK_NEVER_FAILS},
};

const char *sim_remark_name(enum sim_remark_kind kind)
{
    return kind < SIM_REMARK_KIND_COUNT ? kinds[kind].name : "?";
}

enum sim_remark_weight sim_remark_weight(enum sim_remark_kind kind)
{
    return kind < SIM_REMARK_KIND_COUNT ? kinds[kind].weight
                                        : SIM_REMARK_NEVER_FAILS;
}

const struct sim_remark *sim_remarks_find(const struct sim_remarks *remarks,
                                          const char *pointer)
{
    for (size_t i = 0; i < remarks->count; i++) {
        if (strcmp(remarks->items[i].pointer, pointer) == 0) {
            return &remarks->items[i];
        }
    }
    return NULL;
}

/* A remark that is shorter is formatted only once. */
#define BUFFER_SIZE 256u

void sim_remarks_add(struct sim_remarks *remarks, enum sim_remark_kind kind,
                     const char *pointer, const char *format, ...)
{
    va_list list;
    size_t alike = 0;
    for (size_t i = 0; i < remarks->count; i++) {
        alike += remarks->items[i].kind == kind;
    }
    if (alike > SIM_MAX_REMARKS_OF_KIND ||
        sim_remarks_find(remarks, pointer) != NULL) {
        return;
    }
    if (alike == SIM_MAX_REMARKS_OF_KIND) {
        format = "this place has a remark like those before it; any others are "
                 "left out";
    }
    char buffer[BUFFER_SIZE];
    va_start(list, format);
    int size = vsnprintf(buffer, sizeof buffer, format, list);
    va_end(list);
    assert(size >= 0);
    char *text = sim_realloc(NULL, (size_t)size + 1, 1);
    if ((size_t)size < sizeof buffer) {
        memcpy(text, buffer, (size_t)size + 1);
    } else {
        va_start(list, format);
        vsnprintf(text, (size_t)size + 1, format, list);
        va_end(list);
    }
    SIM_PUSH(remarks->items, remarks->count, remarks->capacity,
             (struct sim_remark){kind, sim_strdup(pointer), text});
}

void sim_remarks_clear(struct sim_remarks *remarks)
{
    for (size_t i = 0; i < remarks->count; i++) {
        free(remarks->items[i].pointer);
        free(remarks->items[i].text);
    }
    free(remarks->items);
    *remarks = (struct sim_remarks){0};
}
