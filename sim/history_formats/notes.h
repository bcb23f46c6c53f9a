/* Records what the readers skipped or ignored in a history's file, so that the
 * verdict can say what was not checked. */
#ifndef SIM_HISTORY_FORMATS_NOTES_H
#define SIM_HISTORY_FORMATS_NOTES_H

#include "sim/base/text.h"
#include "sim/history_formats/data.h"

/* Why a line or a map is skipped. */
enum skip {
    SKIP_COMMENT,
    SKIP_FAULT,    /* an event of the nemesis */
    SKIP_INFO,     /* an info event of a client that waits for nothing */
    SKIP_LOG_LINE, /* a line of a log that has no event */
    SKIP_ANALYSIS, /* an event that is repeated after the run */
    SKIP_RECORD,   /* a trace's record that is neither a call nor an answer */
    SKIP_COUNT
};

extern const struct skip_text {
    const char *id;         /* Name of the reason in JSON. */
    const char *one, *many; /* Noun for people, singular and plural. */
} skip_texts[SKIP_COUNT];

/* This many ignored fields are named. */
#define NOTES_MAX_IGNORED 16u

/* More than there are kinds of remarks; each is made once at most. */
#define NOTES_MAX_REMARKS 8u

/* A zeroed struct is empty. Pointers point into the text of the file. */
struct notes {
    struct skipped {
        size_t count;
        const char *first;
    } skipped[SKIP_COUNT];
    struct ignored {
        struct data_value name;
        bool is_guessed;   /* Whether `similar_field` was looked up. */
        int similar_field; /* Field with a similar name, or FIELD_COUNT. */
        bool is_misspelt;  /* Whether a map has this name but not that field. */
    } ignored[NOTES_MAX_IGNORED];
    size_t n_ignored;
    bool ignores_more; /* Whether `ignored` has overflowed. */
    struct sim_text remarks[NOTES_MAX_REMARKS]; /* Sentences, without period. */
    size_t n_remarks;
};

void notes_skip(struct notes *notes, enum skip reason, const char *at);

/* Notes that a field of this name is ignored. Returns its note, or NULL if
 * there are too many. */
struct ignored *notes_ignore(struct notes *notes,
                             const struct data_value *name);

/* Returns a new remark, which the caller writes. */
struct sim_text *notes_remark(struct notes *notes);

void notes_free(struct notes *notes);

#endif
