/* Each table of tables.h is made in the file of its name. */
#ifndef SIM_EXPLAIN_TABLES_INTERNAL_H
#define SIM_EXPLAIN_TABLES_INTERNAL_H

#include <stdint.h>

#include "sim/base/grid.h"
#include "sim/base/text.h"
#include "sim/explain/record/recorder.h"
#include "sim/explain/record/timeline.h"
#include "sim/explain/why/tables.h"

/* The part of a run that the tables are about. */
struct tables_span {
    const struct sim_recorder *rec;
    const struct sim_traits *traits;
    bool knows_roles; /* The nodes show them, or their messages do. */
    struct sim_tables_form form;
    struct sim_interval time; /* As the titles state it. */
    uint64_t end_us;          /* The first instant that is not a part of it. */
    uint32_t first, end;      /* Its first record, and the first after it. */
    uint32_t leader; /* That of the highest term at its end, or SIM_NONE. */
    uint32_t named;  /* The node that the failure is about, or SIM_NONE. */
};

/* Returns the node's record at the end of the span, or NULL if it is down. */
const struct rec_record *tables__last_of(const struct tables_span *span,
                                         uint32_t node);

/* Returns a title such as "Messages from 2.520 s to 3.520 s". */
struct sim_phrase tables__title(const struct tables_span *span,
                                const char *subject);

struct sim_grid tables__events(const struct tables_span *span);
struct sim_grid tables__nodes(const struct tables_span *span);
struct sim_grid tables__inputs(const struct tables_span *span);
struct sim_grid tables__messages(const struct tables_span *span);

/* Fills in the tables of a history that is not linearizable. */
void tables__add_history(struct sim_tables *tables,
                         const struct sim_recorder *rec,
                         const struct sim_clients *clients,
                         const struct sim_evidence *evidence,
                         enum sim_tables_size size);

#endif
