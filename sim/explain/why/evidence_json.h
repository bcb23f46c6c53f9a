/* Writes the explanation of a failure as JSON, for programs that draw it. It
 * uses only the entries and members of sim/explain/why/columns.h, so it is
 * complete even if the columns cover only a part of a long run. The object has:
 *
 *   steps    an object for each line of the text. "about" lists its topics,
 *            such as ["role", "vote"]. It has the node's state "before" and
 *            "after", the message that it "received" or "sent", the "votes"
 *            that a new leader counted, the client's "operation", or the
 *            "caption" of an event, the links that it "cuts", and "until_us"
 *            if it ended. A step that only broke a rule has the messages that
 *            it "made"
 *   cause    the node's action that broke a rule of Raft, or null: its "step"
 *            in the same form, the "line" of the text if it is one, its
 *            "headline", its "facts" (sim/checks/safety/evidence.h), and all
 * "nodes" failure  "headline" and "facts" of the failed check or the stall, and
 * all "nodes" at its end. A stall has "from_us" and "until_us", and the parts
 * of its "report": "title", "text" and "name"
 *
 * In a state, "log" and "disk" are numbers of entries. So is the "log" of a
 * message, which is that of its sender. */
#ifndef SIM_WHY_EVIDENCE_JSON_H
#define SIM_WHY_EVIDENCE_JSON_H

#include "sim/base/json_write.h"
#include "sim/explain/stall/stall.h"
#include "sim/explain/why/tables.h"
#include "sim/explain/why/why.h"

/* A failure of a recorded run, and its explanation. */
struct why_case {
    const struct sim_recorder *rec;
    const struct sim_clients *clients;
    const struct sim_why_story *story; /* the lines of the explanation */
    struct sim_evidence evidence;      /* the failed check's values, or empty */
    /* what the run failed to do, if it stalled; else NULL */
    const struct sim_symptom *symptom;
    const struct sim_tables *tables;
};

/* Writes the object that is described above, under the key `name`. */
void why__put_case(const struct why_case *failure, struct sim_json_writer *json,
                   const char *name);

#endif
