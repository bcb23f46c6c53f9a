#include "tools/command/triage/causes/report.h"

#include <assert.h>
#include <cjson/cJSON.h>
#include <stdint.h>
#include <string.h>

#include "tools/command/cli/input.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/triage/failure/migrate.h"

#define FORMAT_VERSION 1u

static const char *format_of(enum file_kind kind)
{
    assert(kind == FILE_VERDICT || kind == FILE_SWEEP_REPORT);
    return kind == FILE_VERDICT ? "raftsim test" : "raftsim sweep";
}

void causes_begin_report(struct sim_json_writer *json, enum file_kind kind)
{
    sim_json_open_object(json, NULL);
    sim_json_put_text(json, "format", format_of(kind));
    sim_json_put_number(json, "version", FORMAT_VERSION);
    sim_json_put_text(json, "raftsim", RAFTSIM_VERSION);
}

static bool has_known_format(const cJSON *report)
{
    uint64_t version = 0;
    return json_number(json_member(report, "version"), &version) &&
           version == FORMAT_VERSION;
}

cJSON *causes_open_report(enum file_kind kind, const char *path,
                          const char *text, size_t size, const char *if_other)
{
    cJSON *report = input_tree(path, text, size);
    if (report == NULL) {
        return NULL;
    }
    json_make_plain(report);

    const char *problem = NULL;
    if (strcmp(json_text_or_empty(report, "format"), format_of(kind)) != 0) {
        problem = if_other;
    } else if (!has_known_format(report) || !migrate_report(report)) {
        problem =
            "a report of another version of raftsim than " RAFTSIM_VERSION;
    }
    if (problem != NULL) {
        complain("%s: %s", input_name(path), problem);
        cJSON_Delete(report);
        return NULL;
    }
    return report;
}

bool causes_close_report(cJSON *report, const char *path, bool is_whole)
{
    cJSON_Delete(report);
    return is_whole || complain("%s: a damaged report", input_name(path));
}
