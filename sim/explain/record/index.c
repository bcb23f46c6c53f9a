#include "sim/explain/record/index.h"

#include <assert.h>
#include <stdlib.h>

#include "sim/base/bisect.h"
#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/configuration.h"

/* Most marks are found among so many recent records, and then need no index. */
#define NEAR_RECORDS 32u

/* Exactly one of `mark` and `fold` is set. */
struct question {
    rec_mark *mark;
    rec_fold *fold;
    uint32_t subject;
    bool is_of_all;    /* All nodes share one list. */
    bool sees_durable; /* It also visits the DURABLE records. */
};

/* A record that has the mark, or that gives the fold a new value. */
struct point {
    uint32_t record;
    uint64_t value;
};

struct points {
    struct point *items; /* In the order of their records. */
    size_t count, capacity;
};

struct rec_index {
    struct question question;
    uint32_t n_visited;   /* It covers so many of the first records. */
    struct points *lists; /* The index is the node. */
    uint32_t n_lists;
    struct rec_index *next;
};

/* A question may ask another one, so an index must never move. */
struct rec_indexes {
    struct rec_index *first;
};

struct rec_indexes *sim_rec_indexes_new(void)
{
    return sim_calloc(1, sizeof(struct rec_indexes));
}

void sim_rec_indexes_free(struct rec_indexes *indexes)
{
    while (indexes->first != NULL) {
        struct rec_index *index = indexes->first;
        indexes->first = index->next;
        for (uint32_t i = 0; i < index->n_lists; i++) {
            free(index->lists[i].items);
        }
        free(index->lists);
        free(index);
    }
    free(indexes);
}

/* --- building an index ---------------------------------------------------- */

static bool is_same_question(const struct question *a, const struct question *b)
{
    return a->mark == b->mark && a->fold == b->fold &&
           a->subject == b->subject && a->is_of_all == b->is_of_all &&
           a->sees_durable == b->sees_durable;
}

static struct rec_index *index_of(const struct sim_recorder *rec,
                                  const struct question *question)
{
    struct rec_index *index = rec->indexes->first;
    while (index != NULL && !is_same_question(&index->question, question)) {
        index = index->next;
    }
    if (index == NULL) {
        index = sim_calloc(1, sizeof *index);
        index->question = *question;
        index->n_lists = question->is_of_all ? 1 : rec->n + 1;
        index->lists = sim_calloc(index->n_lists, sizeof *index->lists);
        index->next = rec->indexes->first;
        rec->indexes->first = index;
    }
    return index;
}

static bool visits(const struct question *question, const struct rec_record *r)
{
    return r->kind != REC_EVENT &&
           (r->kind != REC_DURABLE || question->sees_durable);
}

static void visit_record(const struct sim_recorder *rec,
                         struct rec_index *index, uint32_t record)
{
    const struct question *question = &index->question;
    assert(question->fold != NULL || question->mark != NULL);
    const struct rec_record *r = &rec->records[record];
    struct points *list = &index->lists[question->is_of_all ? 0 : r->node];
    const struct rec_visit visit = {
        rec, record, r, question->subject,
        .so_far = list->count > 0 ? list->items[list->count - 1].value : 0};

    const struct point point = {
        record, question->fold != NULL ? question->fold(&visit) : 0};
    if (question->fold != NULL ? point.value != visit.so_far
                               : question->mark(&visit)) {
        SIM_PUSH(list->items, list->count, list->capacity, point);
    }
}

/* Returns the node's list, which covers at least the records before `end`. */
static const struct points *points_of(const struct sim_recorder *rec,
                                      uint32_t node, uint32_t end,
                                      const struct question *question)
{
    assert(node <= rec->n);
    struct rec_index *index = index_of(rec, question);
    for (; index->n_visited < end; index->n_visited++) {
        if (visits(question, &rec->records[index->n_visited])) {
            visit_record(rec, index, index->n_visited);
        }
    }
    return &index->lists[node];
}

/* --- answers -------------------------------------------------------------- */

static uint32_t end_after(const struct sim_recorder *rec, uint32_t record)
{
    return record < rec->n_records ? record + 1 : (uint32_t)rec->n_records;
}

static struct point last_point(const struct sim_recorder *rec, uint32_t node,
                               uint32_t end, const struct question *question)
{
    const struct points *list = points_of(rec, node, end, question);
    size_t at;
    SIM_BISECT(at, 0, list->count, list->items[at].record < end);
    return at > 0 ? list->items[at - 1] : (struct point){REC_NONE, 0};
}

static inline uint32_t last_marked(const struct sim_recorder *rec,
                                   uint32_t node, uint32_t record,
                                   struct question question)
{
    uint32_t end = end_after(rec, record);
    uint32_t far_end = end - (uint32_t)sim_min(end, NEAR_RECORDS);
    for (uint32_t at = end; at-- > far_end;) {
        const struct rec_record *r = &rec->records[at];
        if ((r->node == node || question.is_of_all) && visits(&question, r) &&
            question.mark(
                &(struct rec_visit){rec, at, r, .subject = question.subject})) {
            return at;
        }
    }
    return last_point(rec, node, far_end, &question).record;
}

uint32_t sim_rec_last(const struct sim_recorder *rec, uint32_t node,
                      uint32_t record, rec_mark *mark, uint32_t subject)
{
    return last_marked(rec, node, record,
                       (struct question){.mark = mark,
                                         .subject = subject,
                                         .is_of_all = node == SIM_NONE});
}

static bool describes_disk(const struct rec_visit *visit)
{
    return visit->r->kind == REC_START || visit->r->kind == REC_DURABLE;
}

uint32_t sim_rec_last_disk(const struct sim_recorder *rec, uint32_t node,
                           uint32_t record)
{
    return last_marked(
        rec, node, record,
        (struct question){.mark = describes_disk, .sees_durable = true});
}

uint64_t sim_rec_fold(const struct sim_recorder *rec, uint32_t node,
                      uint32_t record, rec_fold *fold, uint32_t subject)
{
    const struct question question = {
        .fold = fold, .subject = subject, .is_of_all = node == SIM_NONE};
    return last_point(rec, node, end_after(rec, record), &question).value;
}

uint32_t sim_rec_first_reaching(const struct sim_recorder *rec, uint32_t node,
                                rec_fold *fold, uint64_t value)
{
    if (value == 0) {
        return 0;
    }
    const struct question question = {.fold = fold,
                                      .is_of_all = node == SIM_NONE};
    const struct points *list =
        points_of(rec, node, (uint32_t)rec->n_records, &question);
    size_t at;
    SIM_BISECT(at, 0, list->count, list->items[at].value < value);
    return at < list->count ? list->items[at].record : REC_NONE;
}
