/* Appends to `text` how a node receives or answers a client's read. A `record`
 * is the index of a recorded step. */
#include <inttypes.h>
#include <stddef.h>

#include "sim/base/text.h"
#include "sim/checks/rules/rules.h"
#include "sim/configuration.h"
#include "sim/engine/clients/clients.h"
#include "sim/explain/why/internal.h"
#include "sim/node.h"

static void add_role_and_indexes(struct sim_text *text,
                                 const struct rec_record *r)
{
    sim_text_add(text,
                 " as %s in term %" PRIu64 " (committed %" PRIu64
                 ", applied %" PRIu64 ")",
                 sim_role_name(r->view.role), r->view.hard_state.term,
                 r->view.commit_index, r->view.last_applied);
}

void why__describe_read_ready(const struct sim_recorder *rec, uint32_t record,
                              struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    size_t nth = sim_rules_guilty_read(rec, record);
    uint32_t asked = sim_rec_find_read(rec, record, nth);
    sim_text_add(text, "answers %sread of client %u",
                 r->lease ? "the lease " : "the ",
                 sim_clients_number(rec->ready[r->ready + nth].tag));
    if (r->n_ready > 1) {
        sim_text_add(text, " and %u more", r->n_ready - 1);
    }
    if (asked == REC_NONE) {
        return;
    }
    add_role_and_indexes(text, r);
    if (asked == record) {
        sim_text_add(text, " at once");
    } else {
        struct sim_set unmatched;
        struct sim_set heard =
            sim_rec_heard_from(rec, asked, record, &unmatched);
        heard = sim_set_union(&heard, &unmatched);
        sim_set_remove(&heard, r->node);
        sim_text_add(text, ", after ");
        sim_rec_add_set(text, &heard);
        sim_text_add(text,
                     " had answered messages sent since the read arrived");
    }
}

void why__describe_read(const struct sim_recorder *rec, uint32_t record,
                        struct sim_text *text)
{
    const struct rec_record *r = sim_rec_get(rec, record);
    sim_text_add(text, "receives a %sread from client %u",
                 r->lease ? "lease " : "", sim_clients_number(r->tag));
    add_role_and_indexes(text, r);
}
