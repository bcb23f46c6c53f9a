#include "tools/command/triage/failure/post_mortem.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/output.h"
#include "tools/command/host/guard/leaks.h"
#include "tools/command/triage/diagnosis/crash.h"
#include "tools/command/workers/process/crash_record.h"

/* This many of the lines that the node printed are shown. */
#define PRINTED_LINES 4u

/* A process that was killed because a whole run took too long is in some step,
 * but that step is not to blame. */
static bool is_by_node(const struct child_end *end)
{
    return end->kind == CHILD_KILLED || end->kind == CHILD_EXITED ||
           end->record->cause == CRASH_HANG;
}

static void read_crash(struct death *death, const struct child_end *end,
                       struct sim_text *how)
{
    const struct crash_record *record = end->record;
    struct crash crash = crash_read(end);
    struct sim_text site =
        sim_text_in(death->failure.site, sizeof death->failure.site);
    sim_text_put(&site, crash.site);
    death->is_of_adapter = true;
    death->diagnosis = crash.diagnosis;
    death->is_memory_limit = crash.is_memory_limit;
    death->memory_bytes = crash.is_memory_limit ? record->limit : 0;

    if (record->cause == CRASH_HANG) {
        sim_text_add(how, " for %s", sim_seconds_cut(record->limit, 3).text);
    } else if (record->cause == CRASH_LEAK) {
        *how = sim_text_in(death->how, sizeof death->how);
        sim_text_put(how, "LeakSanitizer found it after destroy()");
    } else if (record->cause == CRASH_FAILED_ALLOCATION) {
        sim_text_add(how,
                     " after an allocation had failed, with --max-memory "
                     "%" PRIu64 "MiB",
                     record->limit >> 20);
    }
    if (crash.message[0] != '\0') {
        sim_text_add(how, ": %s", crash.message);
    }
}

struct death death_read(const struct child_end *end)
{
    struct death death = {.at.node = SIM_NONE, .diagnosis.node = SIM_NONE};
    struct sim_text how = sim_text_in(death.how, sizeof death.how);
    failure_of_death(&death.failure, end);
    sim_text_put(&how, death.failure.kind);
    if (end->record == NULL) {
        return death;
    }
    death.hides_failure = is_by_node(end) && end->record->has_failed_run != 0;
    if (!is_by_node(end)) {
        if (end->record->thread != 0 && failure_is_hang(&death.failure)) {
            sim_text_add(&how,
                         "; no step hangs, but the run had not ended after %s",
                         sim_count(end->record->call.step, "step").text);
        }
        return death;
    }

    crash_record_repair(end->record);
    const struct sim_node_call call = end->record->call;
    if (end->record->thread != 0) {
        read_crash(&death, end, &how);
    }
    bool is_in_node = call.function != SIM_FUNCTION_NONE ||
                      death.diagnosis.statement.location.n_frames > 0;
    death.is_of_raftsim =
        !is_in_node && call.step > 0 && child_has_crashed(end);
    death.at = (struct sim_whereabouts){call.step, call.time_us,
                                        is_in_node ? call.node : SIM_NONE};
    return death;
}

const char *death_verb(const struct death *death)
{
    if (leaks_is_site(death->failure.site)) {
        return "leaked memory";
    }
    return failure_is_hang(&death->failure) ? "hung" : "ended its process";
}

const char *death_describe(const struct death *death,
                           char message[DEATH_TEXT_SIZE])
{
    const struct sim_whereabouts *at = &death->at;
    const char *verb = death_verb(death);
    struct sim_text text = sim_text_in(message, DEATH_TEXT_SIZE);
    if (death->is_of_raftsim) {
        sim_text_put(&text, "raftsim itself crashed");
    } else if (at->node != SIM_NONE) {
        sim_text_add(&text, "node %" PRIu32 " %s", at->node, verb);
    } else {
        sim_text_add(&text, "the node %s", verb);
    }
    if (at->step > 0) {
        sim_text_add(&text, " in step %" PRIu64 " at %s", at->step,
                     sim_time(at->time_us).text);
    }
    sim_text_add(&text, ": %s", death->how);
    return message;
}

void death_print_diagnosis(const struct death *death, FILE *out)
{
    diagnosis_print_statement(&death->diagnosis, out);
    diagnosis_print_shared(&death->diagnosis, out);
    diagnosis_print_printed(&death->diagnosis, PRINTED_LINES, out);
    if (death->is_of_adapter && failure_is_hang(&death->failure)) {
        fputs("    If a step only takes long, raise RAFTSIM_STEP_SECONDS.\n",
              out);
    }
}

char *death_describe_memory_limit(const struct death *death)
{
    struct output_capture text;
    output_capture_begin(&text);
    fputs("reached the limit on its own memory, which holds the nodes too; "
          "raise --max-memory",
          text.file);
    if (death->memory_bytes > 0) {
        fprintf(text.file, " above %" PRIu64 "MiB", death->memory_bytes >> 20);
    }
    fputs(", or look for a leak\n", text.file);
    if (death->diagnosis.statement.location.n_frames > 0) {
        diagnosis_print_statement(&death->diagnosis, text.file);
    }

    char *lines = output_capture_end(&text);
    lines[strlen(lines) - 1] = '\0';
    return lines;
}

void death_clear(struct death *death)
{
    diagnosis_clear(&death->diagnosis);
}
