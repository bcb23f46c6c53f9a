/* Writes and reads a failure. Workers' lines, reports and saved failures all
 * use this table. tools/command/README.md says how to add a field. */
#include <cjson/cJSON.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/checks/safety/checks.h"
#include "sim/checks/safety/stall_kind.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/report/fields/field_rows.h"
#include "tools/command/triage/failure/failure.h"

#define AT(field) FIELD_AT(struct failure, field)

/* Stored files have these keys: never change one. A new row goes to the end,
 * and has FIELD_IF_SET, because those files lack it. */
static const struct field fields[] = {
    {"what", FIELD_CHARS, AT(what)},
    {"kind", FIELD_CHARS, AT(kind)},
    {"site", FIELD_CHARS, AT(site), FIELD_IF_SET},
    {"check", FIELD_CHARS, AT(check), FIELD_IF_SET},
    {"rule", FIELD_CHARS, AT(rule), FIELD_IF_SET},
    {"detail", FIELD_CHARS, AT(detail), FIELD_IF_SET},
    {"headline", FIELD_CHARS, AT(headline), FIELD_IF_SET},
    {"step", FIELD_NUMBER, AT(step), FIELD_IF_SET},
    {"pointer", FIELD_CHARS, AT(pointer), FIELD_IF_SET},
    {0},
};

static const struct {
    const char *first_omitted; /* The key of a row, or nullptr for none. */
    bool has_identifier;       /* "kind" stands for the check too. */
} forms[] = {
    [FAILURE_OF_RUN] = {nullptr, false},
    [FAILURE_OF_SWEEP] = {nullptr, true},
    [FAILURE_OF_CAUSE] = {"check", true},
    [FAILURE_OF_FILE] = {"detail", false},
};

void failure_put(struct sim_json_writer *json, const struct failure *failure,
                 enum failure_form form)
{
    struct failure stored = *failure;
    if (forms[form].has_identifier) {
        snprintf(stored.kind, sizeof stored.kind, "%s",
                 failure_identifier(failure));
        stored.check[0] = '\0';
    }
    field_rows_put(json, fields, &stored, forms[form].first_omitted);
    if (forms[form].first_omitted == nullptr) {
        json_put_if_any(json, "stall", sim_stall_kind_name(failure->stall));
    }
}

/* Moves an identifier from `kind` to `check`, if it is that of a check. */
static void place_identifier(struct failure *failure)
{
    const char *identifier = failure->kind;
    size_t size = strlen(failure->what);
    bool is_check = (strncmp(identifier, failure->what, size) == 0 &&
                     identifier[size] == '.') ||
                    sim_check_named(identifier) != SIM_CHECK_COUNT;
    failure->check[0] = '\0';
    if (is_check) {
        snprintf(failure->check, sizeof failure->check, "%.*s",
                 (int)sizeof failure->check - 1, identifier);
        failure->kind[0] = '\0';
    }
}

struct failure failure_from_json(const cJSON *object, enum failure_form form)
{
    struct failure failure = {
        .stall = sim_stall_kind_named(json_text_or_empty(object, "stall"))};
    (void)field_rows_read(object, fields, &failure); /* No row can refuse. */
    if (forms[form].has_identifier) {
        place_identifier(&failure);
    }
    failure_classify(&failure);

    /* The "rule" of any other cause is the one that has led to its harm. */
    if (form == FAILURE_OF_CAUSE && failure.type != FAILURE_EXPECTATION) {
        failure.rule[0] = '\0';
    }
    return failure;
}
