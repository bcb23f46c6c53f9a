/* Brings what an earlier release has stored into today's form, as it is loaded,
 * so that the readers and all code behind them know only that form.
 *
 * These functions run before a file is validated. They leave alone whatever has
 * a wrong type, and the reader then refuses it. tests/released has a file of
 * each release. */
#ifndef TOOLS_MIGRATE_H
#define TOOLS_MIGRATE_H

#include <cjson/cJSON.h>
#include <stdint.h>

#include "tools/command/triage/failure/failure.h"
#include "tools/command/triage/failure/identity.h"

/* Migrates the failure of a saved file, which has this label (machine.h) and
 * this message. */
void migrate_failure(struct failure *failure, uint64_t machine_version,
                     const char *message);

/* Returns the error of a crash from its message, or "". It is for the files of
 * releases up to 1.1.0, which have no member for it. */
const char *migrate_crash_error(const char *message);

/* Returns the cause of a saved failure that has no "identity", from the
 * functions of its place: "send_to, from campaign, from tick". */
struct identity migrate_cause(const char *functions);

/* Migrates the report of a test or a sweep. Returns false if its release is
 * neither this one nor an earlier one. */
[[nodiscard]] bool migrate_report(cJSON *report);

/* This ends the statement of a baseline's entry if its rest is unknown. */
#define MIGRATE_CUT "[...]"

/* Migrates a baseline that has this version of the format. */
void migrate_baseline(cJSON *baseline, uint64_t version);

#endif
