/* A small Raft with learners, changes of one server, transfers of leadership
 * and snapshots, which handles an error of each save, send and allocation. It
 * knows nothing of raftsim. Servers and entries count from 1. */
#ifndef CAREFUL_RAFT_H
#define CAREFUL_RAFT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define MAX_SERVERS 128
#define MAX_ENTRIES 32 /* in one message */

enum state { FOLLOWER, CANDIDATE, LEADER };
enum role { ABSENT, LEARNER, VOTER };

struct roles {
    uint8_t of[MAX_SERVERS + 1];
};

/* The data of an entry that changes the members. */
struct change {
    uint8_t server, role;
};

struct entry {
    uint64_t term;
    bool is_change;
    const void *data;
    size_t size;
};

struct snapshot {
    uint64_t term, index;
    struct roles roles;
    const void *image;
    size_t size;
};

enum type { REQUEST_VOTE, VOTE, APPEND, APPENDED, INSTALL, TIMEOUT_NOW };

struct message {
    enum type type;
    uint64_t term;
    /* The candidate's last entry, the one before `entries`, the snapshot's last
     * one, or the index up to which the logs are known to match. */
    uint64_t log_term, log_index;
    uint64_t commit_index;
    bool ok; /* In REQUEST_VOTE: the leader has asked for this election. */
    size_t n_entries;
    const struct entry *entries;
    const struct snapshot *snapshot;
};

/* A function that returns false has failed, and has done nothing. */
struct host {
    void *user;
    void *(*resize)(void *memory, size_t size);
    bool (*send)(void *user, uint32_t to, const struct message *message);
    bool (*save_vote)(void *user, uint64_t term, uint32_t vote);
    bool (*save_entry)(void *user, uint64_t index, const struct entry *entry);
    bool (*save_snapshot)(void *user, const struct snapshot *snapshot,
                          bool keeps_log);
    void (*restore)(void *user, const struct snapshot *snapshot);
    void (*apply)(void *user, uint64_t index, const struct entry *entry);
    void (*set_timer)(void *user, uint64_t delay_us);
};

struct raft {
    /* The caller sets these, and leaves the rest zero. */
    struct host host;
    uint32_t me, n_servers, vote;
    uint64_t term, timeout_us, heartbeat_us;
    uint64_t now_us; /* It has to be current at each call. */

    enum state state;
    uint32_t leader, successor;
    uint64_t heard_us, transfer_end_us;
    struct snapshot snapshot;
    struct entry *log; /* The entries after the snapshot. */
    uint64_t last_index, commit_index;
    struct roles roles;
    uint64_t change_index; /* Of the entry that made `roles`, or 0. */
    struct peer {
        bool has_voted;
        uint64_t next_index, match_index;
    } peers[MAX_SERVERS + 1];
};

/* Starts a follower from a snapshot, which may have the index 0. Load the
 * entries after it next. Both functions abort without memory. */
void raft_start(struct raft *raft, const struct snapshot *snapshot);
void raft_load(struct raft *raft, const struct entry *entry);
void raft_close(struct raft *raft);

void raft_timeout(struct raft *raft);
void raft_receive(struct raft *raft, uint32_t from,
                  const struct message *message);

/* These return the index of the new entry, or 0. */
uint64_t raft_submit(struct raft *raft, const void *command, size_t size);
uint64_t raft_change(struct raft *raft, struct change change);

/* Returns whether the transfer has begun. With 0, the leader chooses a voter.
 */
bool raft_transfer(struct raft *raft, uint32_t to);

/* Replaces the applied entries up to `index` with this image, if it can. */
void raft_compact(struct raft *raft, uint64_t index, const void *image,
                  size_t size);

#endif
