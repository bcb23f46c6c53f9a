#include "sim/checks/history_formats/notes.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

const struct skip_text skip_texts[SKIP_COUNT] = {
    [SKIP_COMMENT] = {"comment", "comment", "comments"},
    [SKIP_FAULT] = {"nemesis", "event of the nemesis", "events of the nemesis"},
    [SKIP_INFO] = {"info", "info event that ends no operation",
                   "info events that end no operation"},
    [SKIP_LOG_LINE] = {"no_event", "line without an event",
                       "lines without an event"},
    [SKIP_ANALYSIS] = {"analysis", "event that the analysis repeats",
                       "events that the analysis repeats"},
    [SKIP_RECORD] = {"other_record", "record that is not a call or an answer",
                     "records that are not calls or answers"},
};

void notes_skip(struct notes *notes, enum skip reason, const char *at)
{
    if (notes->skipped[reason].count++ == 0) {
        notes->skipped[reason].first = at;
    }
}

struct ignored *notes_ignore(struct notes *notes, const struct data_value *name)
{
    size_t size = (size_t)(name->end - name->begin);
    for (size_t i = 0; i < notes->n_ignored; i++) {
        const struct data_value *known = &notes->ignored[i].name;
        if ((size_t)(known->end - known->begin) == size &&
            memcmp(known->begin, name->begin, size) == 0) {
            return &notes->ignored[i];
        }
    }
    if (notes->n_ignored == NOTES_MAX_IGNORED) {
        notes->ignores_more = true;
        return NULL;
    }
    notes->ignored[notes->n_ignored].name = *name;
    return &notes->ignored[notes->n_ignored++];
}

struct sim_text *notes_remark(struct notes *notes)
{
    assert(notes->n_remarks < NOTES_MAX_REMARKS);
    return &notes->remarks[notes->n_remarks++];
}

void notes_free(struct notes *notes)
{
    for (size_t i = 0; i < notes->n_remarks; i++) {
        free(notes->remarks[i].bytes);
    }
}
