/* Records what the readers skipped or ignored in a history's file, so that the
 * verdict can say what was not checked. */
#ifndef SIM_HISTORY_FORMATS_NOTES_H
#define SIM_HISTORY_FORMATS_NOTES_H

#include "sim/base/text.h"
#include "sim/checks/history_formats/data.h"

/* Why a line or a map is skipped. */
enum skip {
    SKIP_COMMENT,
    SKIP_FAULT,    /* an event of Jepsen's fault injector */
    SKIP_INFO,     /* an :info event of a client with no open operation */
    SKIP_LOG_LINE, /* a line of a log that has no event */
    SKIP_ANALYSIS, /* an event that Jepsen's final analysis quotes again */
    SKIP_RECORD,   /* a trace's record that is neither a call nor an answer */
    SKIP_COUNT
};

extern const struct skip_text {
    const char *id;         /* Name of the reason in JSON. */
    const char *one, *many; /* Noun for people, singular and plural. */
} skip_texts[SKIP_COUNT];

/* The most names of ignored fields that are kept. */
#define NOTES_MAX_IGNORED 16u

/* The most remarks: sentences printed with the verdict, each kind once. */
#define NOTES_MAX_REMARKS 8u

/* A zeroed struct is empty. Pointers point into the text of the file. */
struct notes {
    struct skipped {
        size_t count;      /* Lines or maps. */
        const char *first; /* Start of the first one skipped for this reason. */
    } skipped[SKIP_COUNT];
    struct ignored {
        struct data_value name; /* Name of a field that is not used. */
        bool is_guessed;        /* Whether `similar_field` is set yet. */
        int similar_field;      /* The known field meant, or FIELD_COUNT. */
        bool is_misspelt; /* A map has `name` but lacks `similar_field`. */
        bool may_be_end;  /* It has a number in a line that lacks "end". */
        /* A line has both it and "end", so it is something else. */
        bool is_beside_end;
    } ignored[NOTES_MAX_IGNORED];
    size_t n_ignored;
    bool ignores_more; /* Whether `ignored` has overflowed. */
    struct sim_text remarks[NOTES_MAX_REMARKS]; /* Sentences, without period. */
    size_t n_remarks;
};

/* Counts a skipped line or map, which begins at `at`. */
void notes_skip(struct notes *notes, enum skip reason, const char *at);

/* Returns the note for an ignored field, adding it if new; NULL if full. */
struct ignored *notes_ignore(struct notes *notes,
                             const struct data_value *name);

/* Adds an empty remark, and returns it for the caller to write. */
struct sim_text *notes_remark(struct notes *notes);

void notes_free(struct notes *notes);

#endif
