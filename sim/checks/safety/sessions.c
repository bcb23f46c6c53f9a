#include "sim/checks/safety/internal.h"

#include <assert.h>
#include <inttypes.h>

#include "sim/base/memory.h"

/* The session with this id, or NULL: none was ever opened, or it was closed,
 * and is forgotten. */
static struct checker_session *find(const struct sim_checker *checker,
                                    uint64_t name)
{
    struct checker_session *session = checker->sessions;
    size_t count = checker->n_sessions;
    while (count > 1) {
        size_t half = count / 2;
        session += session[half].id <= name ? half : 0;
        count -= half;
    }
    return count == 1 && session->id == name ? session : NULL;
}

/* The first node applies the entry that opens a session. Which one is closed
 * for it is that node's choice, of those that are open. */
static bool open_session(struct sim_checker *checker, uint32_t id,
                         uint64_t index, uint64_t closed)
{
    if (closed != 0) {
        checker__count(checker, SIM_EXACTLY_ONCE);
        struct checker_session *session = find(checker, closed);
        if (session == NULL || !session->open) {
            sim_show_number(&checker->evidence, "it closed session", closed);
            sim_show_index(&checker->evidence, "when it applied", index);
            return checker__violate(
                checker, SIM_CHECK_CLOSED_UNKNOWN_SESSION, id, SIM_NONE,
                "node %" PRIu32 " closed session %" PRIu64
                " when it applied entry %" PRIu64
                ", but that session does not exist or was closed before.",
                id, closed, index);
        }
        session->open = false;
    }
    SIM_PUSH(
        checker->sessions, checker->n_sessions, checker->sessions_capacity,
        (struct checker_session){.id = index, .evicted = closed, .open = true});
    return true;
}

/* Another node applies it: what it does must be what the first did. */
static bool reopen_session(struct sim_checker *checker, uint32_t id,
                           uint64_t index, uint64_t closed)
{
    const struct checker_session *session = find(checker, index);
    assert(session != NULL);
    checker__count(checker, SIM_EXACTLY_ONCE);
    if (closed == session->evicted) {
        return true;
    }
    sim_show_number(&checker->evidence, "it closed session", closed);
    sim_show_number(&checker->evidence, "first closed there", session->evicted);
    sim_show_index(&checker->evidence, "when applying", index);
    return checker__violate(
        checker, SIM_CHECK_CLOSED_DIFFERENT_SESSION, id, SIM_NONE,
        "node %" PRIu32 " closed session %" PRIu64
        " when it applied entry %" PRIu64
        ", but the first node that applied the entry closed session %" PRIu64
        " (0 means none).",
        id, closed, index, session->evicted);
}

/* What the sessions say of a command that is applied for the first time. */
static enum sim_verdict_of_session use_session(struct sim_checker *checker,
                                               uint64_t name, uint64_t sequence)
{
    if (name == 0) {
        return SIM_COMMAND_FRESH;
    }
    struct checker_session *session = find(checker, name);
    if (session == NULL || !session->open) {
        return SIM_COMMAND_EXPIRED;
    }
    if (sequence <= session->latest) {
        return SIM_COMMAND_REPEATED;
    }
    session->latest = sequence;
    return SIM_COMMAND_FRESH;
}

static const char *verdict_words(enum sim_verdict_of_session verdict)
{
    switch (verdict) {
    case SIM_COMMAND_FRESH:
        return "new";
    case SIM_COMMAND_REPEATED:
        return "already applied";
    case SIM_COMMAND_EXPIRED:
        return "from a closed session";
    }
    return "of unknown status";
}

static bool judge_command(struct sim_checker *checker, uint32_t id,
                          uint64_t index, const struct sim_entry *entry)
{
    enum sim_verdict_of_session right =
        checker__record(checker, index)->verdict;
    /* Without a session there is nothing to tell apart. */
    if (entry->session == 0 && entry->verdict == right) {
        return true;
    }
    checker__count(checker, SIM_EXACTLY_ONCE);
    if (entry->verdict == right) {
        return true;
    }
    sim_show_index(&checker->evidence, "the command", index);
    sim_show_text(&checker->evidence, "it took that as",
                  verdict_words(entry->verdict));
    sim_show_text(&checker->evidence, "by the log it is", verdict_words(right));
    sim_show_number(&checker->evidence, "its session", entry->session);
    return checker__violate(
        checker, SIM_CHECK_WRONG_COMMAND_STATUS, id, SIM_NONE,
        "node %" PRIu32 " treated entry %" PRIu64 ", command %" PRIu64
        " of session %" PRIu64
        ", as %s, but by the log before it, the command is %s.",
        id, index, entry->sequence, entry->session,
        verdict_words(entry->verdict), verdict_words(right));
}

static void note_verdict(struct sim_checker *checker, uint64_t index,
                         enum sim_verdict_of_session verdict)
{
    checker__record(checker, index)->verdict = verdict;
    checker->n_applied = index;
}

bool checker__session(struct sim_checker *checker, uint32_t id, uint64_t index,
                      const struct sim_entry *entry)
{
    assert(index <= checker->n_applied + 1);
    bool is_first = index > checker->n_applied;
    enum sim_verdict_of_session verdict = SIM_COMMAND_FRESH;
    if (entry->kind == SIM_ENTRY_SESSION) {
        bool holds = is_first
                         ? open_session(checker, id, index, entry->session)
                         : reopen_session(checker, id, index, entry->session);
        if (!holds) {
            return false;
        }
    } else if (entry->kind == SIM_ENTRY_COMMAND && is_first) {
        verdict = use_session(checker, entry->session, entry->sequence);
    }
    if (is_first) {
        note_verdict(checker, index, verdict);
    }
    return entry->kind != SIM_ENTRY_COMMAND ||
           judge_command(checker, id, index, entry);
}
