/* What has to be said beside a verdict: all of a file that was not judged. */
#ifndef TOOLS_HISTORY_NOTES_H
#define TOOLS_HISTORY_NOTES_H

#include "sim/base/text.h"
#include "tools/commands/history/data.h"

/* Why a line or a map is skipped. */
enum skip {
    SKIP_COMMENT,
    SKIP_FAULT,    /* an event of the nemesis */
    SKIP_INFO,     /* an info event of a client that waits for nothing */
    SKIP_LOG_LINE, /* a line of a log that has no event */
    SKIP_ANALYSIS, /* an event that is repeated after the run */
    SKIP_RECORD,   /* of a trace: neither a call nor an answer */
    SKIP_COUNT
};

/* So many fields that mean nothing here are named. */
#define NOTES_MOST_IGNORED 16u

/* More than there are kinds of remarks; each is made once at most. */
#define NOTES_MOST_REMARKS 8u

/* All zero: nothing to say. Places are in the file's text. */
struct notes {
    struct skipped {
        size_t count;
        const char *first;
    } skipped[SKIP_COUNT];
    struct data_value ignored[NOTES_MOST_IGNORED];
    size_t n_ignored;
    bool ignores_more;
    struct sim_text
        remarks[NOTES_MOST_REMARKS]; /* sentences without their stop */
    size_t n_remarks;
};

void notes_skip(struct notes *notes, enum skip reason, const char *at);

/* A field of this name is not looked at. */
void notes_ignore(struct notes *notes, const struct data_value *name);

/* A new remark, to be written by the caller. */
struct sim_text *notes_remark(struct notes *notes);

/* The reason for programs, and what `count` of them are called for people. */
const char *notes_reason(enum skip reason);
const char *notes_words(enum skip reason, size_t count);

void notes_free(struct notes *notes);

#endif
