#include "tools/server/inspect.h"

#include <unistd.h>

#include "tools/nodes/native/native.h"
#include "tools/server/server.h"

static void show(void *argument, uint64_t from, struct raftsim_view *out)
{
    static const int roles[] = {[RAFT_FOLLOWER] = RAFTSIM_FOLLOWER,
                                [RAFT_PRE_CANDIDATE] = RAFTSIM_PRE_CANDIDATE,
                                [RAFT_CANDIDATE] = RAFTSIM_CANDIDATE,
                                [RAFT_LEADER] = RAFTSIM_LEADER};
    const struct server *server = argument;
    const struct raft *raft = server->raft;
    struct raft_view view;
    /* After a disk error, the node restarts within this process. Its state may
     * then go back, which raftsim accepts only from a new process. A server
     * whose state is not shown never gets here, and continues. */
    if (server->disk_retry_us != 0) {
        _exit(EXIT_FAILURE);
    }
    if (raft == NULL) {
        return;
    }
    raft_inspect(raft, &view);
    raftsim_state(out, roles[view.role], view.hard_state.current_term,
                  view.hard_state.voted_for, view.commit_index);
    raftsim_snapshot(out, view.snapshot.index, view.snapshot.term);
    for (uint64_t i = from > view.first_index ? from : view.first_index;
         i <= view.last.index; i++) {
        const struct raft_entry *entry = raft_entry_at(raft, i);
        raftsim_entry(out, i, entry->term, entry->data, entry->size);
    }
}

/* No simulated run writes enough for a snapshot, so this forces one, which
 * keeps no entry. The loop's thread stands still meanwhile. */
static void compact(void *argument)
{
    struct server *server = argument;
    server->log_bytes = UINT64_MAX / 2;
    server->keep_from = server->view.last_applied + 1;
}

void inspect_begin(struct server *server)
{
    raftsim_serve((struct raftsim_glue){server, show, NULL, compact});
}
