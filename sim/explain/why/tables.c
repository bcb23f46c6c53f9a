#include "sim/explain/why/tables.h"

#include <assert.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/safety/checker.h"
#include "sim/engine/clients/waits.h"
#include "sim/explain/record/queries.h"
#include "sim/explain/record/timeline.h"
#include "sim/explain/why/tables_internal.h"
#include "sim/node.h"

const struct rec_record *tables__last_of(const struct tables_span *span,
                                         uint32_t node)
{
    uint32_t last =
        span->end > 0 ? sim_rec_at(span->rec, node, span->end - 1) : REC_NONE;
    if (last == REC_NONE || sim_rec_get(span->rec, last)->kind == REC_CRASH) {
        return NULL;
    }
    return sim_rec_get(span->rec, last);
}

struct sim_phrase tables__title(const struct tables_span *span,
                                const char *subject)
{
    unsigned decimals = span->form.decimals;
    return sim_phrase("%s from %s to %s", subject,
                      sim_instant(span->time.from_us, decimals).text,
                      sim_instant(span->time.until_us, decimals).text);
}

static uint32_t find_leader(const struct tables_span *span)
{
    const struct rec_record *leader = NULL;
    for (uint32_t node = 1; node <= span->rec->n; node++) {
        const struct rec_record *r = tables__last_of(span, node);
        if (r != NULL && r->view.role == SIM_LEADER &&
            (leader == NULL ||
             r->view.hard_state.term > leader->view.hard_state.term)) {
            leader = r;
        }
    }
    return leader != NULL ? leader->node : SIM_NONE;
}

static struct tables_span span_of(const struct sim_recorder *rec,
                                  struct sim_interval time, uint64_t end_us,
                                  struct sim_tables_form form)
{
    struct tables_span span = {.rec = rec,
                               .traits = &rec->machines[1].traits,
                               .form = form,
                               .time = time,
                               .end_us = end_us,
                               .first = sim_rec_count_before(rec, time.from_us),
                               .end = sim_rec_count_before(rec, end_us)};
    span.knows_roles =
        !span.traits->hides_role &&
        ((rec->machines[1].type->shows & SIM_SHOWS_ROLE) != 0 ||
         !rec->has_opaque_messages || rec->has_readable_messages);
    span.leader = find_leader(&span);
    return span;
}

struct sim_tables sim_tables_of_symptom(const struct sim_recorder *rec,
                                        const struct sim_symptom *symptom,
                                        struct sim_tables_form form)
{
    struct sim_interval time = symptom->time;
    if (symptom->wait != NULL) {
        time = (struct sim_interval){symptom->wait->from_us,
                                     symptom->wait->until_us};
    }

    /* The check of a stall has seen the steps of its last instant. */
    struct tables_span span =
        span_of(rec, time, time.until_us + symptom->stalls, form);
    span.named = symptom->node;
    struct sim_tables tables = {.decimals = form.decimals,
                                .focus_us = time.from_us};
    tables.parts[SIM_TABLES_EVENTS] = tables__events(&span);
    tables.parts[SIM_TABLES_NODES] = tables__nodes(&span);
    if (sim_length_us(time) > 0) {
        tables.parts[SIM_TABLES_INPUTS] = tables__inputs(&span);
        tables.parts[SIM_TABLES_MESSAGES] = tables__messages(&span);
    }
    return tables;
}

struct sim_tables sim_tables_of_violation(const struct sim_recorder *rec,
                                          const struct sim_clients *clients,
                                          const struct sim_violation *violation,
                                          const struct sim_evidence *evidence,
                                          struct sim_tables_form form)
{
    uint64_t time_us = violation->time_us;
    struct sim_tables tables = {.decimals = form.decimals, .focus_us = time_us};
    /* A history is checked at the end, when the nodes have long moved on. */
    if (violation->property == SIM_LINEARIZABILITY) {
        tables__add_history(&tables, rec, clients, evidence, form.size);
        return tables;
    }

    const struct tables_span span = span_of(
        rec, (struct sim_interval){time_us, time_us}, time_us + 1, form);
    tables.parts[SIM_TABLES_NODES] = tables__nodes(&span);
    return tables;
}

void sim_tables_write(const struct sim_tables *tables,
                      enum sim_tables_part first, char *text, size_t size)
{
    static const char cut[] =
        "\n... and more rows, which 'explain --all' shows";
    assert(size > sizeof cut);
    struct sim_text all = {0};
    sim_text_put(&all, "");
    for (size_t part = first; part < SIM_TABLES_PART_COUNT; part++) {
        const struct sim_grid *grid = &tables->parts[part];
        if (sim_grid_rows(grid) > 0) {
            sim_text_add(&all, "%s%s\n", all.size > 0 ? "\n" : "",
                         grid->title.text);
            sim_grid_add(&all, grid, (struct sim_margins){0, 0});
        }
    }

    bool fits = all.size <= size;
    size_t room = fits ? all.size : size - strlen(cut);
    size_t length = 0;
    for (size_t i = 1; i < room; i++) {
        if (all.bytes[i] == '\n' && all.bytes[i - 1] != '\n') {
            length = i;
        }
    }
    (void)snprintf(text, size, "%.*s%s", (int)length, all.bytes,
                   fits ? "" : cut);
    free(all.bytes);
}

void sim_tables_clear(struct sim_tables *tables)
{
    for (size_t part = 0; part < SIM_TABLES_PART_COUNT; part++) {
        sim_grid_clear(&tables->parts[part]);
    }
}
