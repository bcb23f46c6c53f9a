#include "tools/command/triage/diagnosis/crash_report.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/triage/diagnosis/internal.h"
#include "tools/crashes/runtime_report.h"
#include "tools/crashes/traceback.h"
#include "tools/symbols/symbols.h"

static bool begins_with(const char *text, const char *beginning)
{
    return strncmp(text, beginning, strlen(beginning)) == 0;
}

static void add_frame(struct diagnosis_memory *memory,
                      struct diagnosis_location *location,
                      struct diagnosis_frame frame)
{
    if (location->frames == NULL) {
        location->frames =
            diagnosis__new(memory, CRASH_REPORT_FRAMES, sizeof frame);
    }
    if (location->n_frames < CRASH_REPORT_FRAMES) {
        location->frames[location->n_frames++] = frame;
    }
}

void crash_report_add_frames(struct diagnosis_memory *memory, const char *path,
                             uint64_t address,
                             struct diagnosis_location *location)
{
    if (symbols_is_runtime(path)) {
        return;
    }
    struct source_frames frames = symbols_in_file(path, address);
    for (size_t i = 0; i < frames.count; i++) {
        const struct source_frame *frame = &frames.items[i];
        const char *function = frame->function;
        /* The frames so far were of a runtime that is linked statically. */
        if (begins_with(function, "__ubsan_handle_")) {
            location->n_frames = 0;
            continue;
        }
        if (frame->has_source && symbols_is_of_system(frame->file)) {
            continue;
        }
        if (function[0] == '\0') {
            function = diagnosis__copy(
                memory, sim_phrase("%#llx", (unsigned long long)address).text);
        }
        add_frame(memory, location,
                  (struct diagnosis_frame){frame->file, function,
                                           .line = frame->line,
                                           .build = frame->object});
    }
}

/* Looks up the stack that ASan has printed from the line `index` on. */
static struct diagnosis_location
locate_asan_stack(struct diagnosis_memory *memory,
                  const struct crash_record *record, size_t index)
{
    struct diagnosis_location location = {.text = NULL};
    for (; index < crash_record_n_lines(record); index++) {
        uint64_t address;
        char *path = traceback_read_address(
            crash_record_line(record, index)->text, &address);
        if (path == NULL) {
            break;
        }
        crash_report_add_frames(memory, diagnosis__copy(memory, path), address,
                                &location);
        free(path);
    }
    return location;
}

static struct diagnosis_location
locate_goroutine(struct diagnosis_memory *memory,
                 const struct traceback *traceback)
{
    struct diagnosis_location location = {.text = NULL};
    for (size_t i = 0; i < traceback->n_frames; i++) {
        const struct traceback_frame *frame = &traceback->frames[i];
        const char *slash = strrchr(frame->function, '/');
        const char *function = slash != NULL ? slash + 1 : frame->function;
        add_frame(memory, &location,
                  (struct diagnosis_frame){diagnosis__copy(memory, frame->file),
                                           diagnosis__copy(memory, function),
                                           .line = frame->line});
    }
    return location;
}

struct crash_report crash_report_read(struct diagnosis_memory *memory,
                                      const struct crash_record *record)
{
    const char *lines[CRASH_MAX_LINES] = {NULL};
    size_t count = crash_record_n_lines(record);
    size_t first = count;
    while (first > 0 &&
           crash_record_line(record, first - 1)->step == record->call.step) {
        first--;
        lines[first] = crash_record_line(record, first)->text;
    }

    struct runtime_report printed =
        runtime_report_read(lines + first, count - first);
    return (struct crash_report){
        .action = printed.action,
        .message = diagnosis__copy(memory, printed.message),
        .signature = diagnosis__copy(memory, printed.signature),
        .is_out_of_memory = printed.is_out_of_memory,
        .first_line = first + printed.first_line,
        .goroutine = locate_goroutine(memory, &printed.goroutine),
        .freed = locate_asan_stack(memory, record, first + printed.freed_line),
        .allocated =
            locate_asan_stack(memory, record, first + printed.allocated_line)};
}
