#include "sim/explain/votes.h"

#include <inttypes.h>

#include "sim/configuration.h"
#include "sim/record/phrases.h"
#include "sim/record/queries.h"

const struct why_vote_text why__vote_texts[SIM_VOTE_OUTCOME_COUNT] = {
    [SIM_VOTE_GRANTED] = {"", "granted", ""},
    [SIM_VOTE_DOWN] = {"down", "did not answer", " while down"},
    [SIM_VOTE_PAUSED] = {"paused", "did not answer", " while paused"},
    [SIM_VOTE_CUT] = {"the link is cut", "did not get", " over a cut link"},
    [SIM_VOTE_LOST] = {"the request is lost", "did not get",
                       ", which the network lost"},
    [SIM_VOTE_RESPONSE_CUT] = {"the link for the answer is cut", "granted",
                               ", but a cut link stopped the answers"},
    [SIM_VOTE_RESPONSE_LOST] = {"the answer is lost", "granted",
                                ", but the network lost the answers"},
    [SIM_VOTE_DISK] = {"the disk is too slow", "did not answer",
                       " in time, because messages waited for a disk"},
    [SIM_VOTE_LATE] = {"the messages are too slow", "did not answer",
                       " before the campaign had ended"},
    [SIM_VOTE_OVER] = {"the answer came after the candidate had given up",
                       "granted", ", but after the campaign had ended"},
    [SIM_VOTE_PENDING] = {"no answer yet when the run ended",
                          "had not answered", " when the run ended"},
    [SIM_VOTE_SPLIT] = {"voted for another candidate", "refused",
                        " after voting for another node"},
    [SIM_VOTE_STALE] = {"kept its vote of an older term", "refused",
                        " while keeping a vote of an older term"},
    [SIM_VOTE_LOG] = {"the log there is more up-to-date", "refused",
                      " while having a more up-to-date log"},
    [SIM_VOTE_LEADER] = {"has a leader", "did not grant",
                         " while still naming a leader"},
    [SIM_VOTE_TERM] = {"already in that term or a newer one", "refused",
                       " while already in that term or a later one"},
    [SIM_VOTE_REFUSED] = {"refused", "refused",
                          ", although its term and log were recent enough"},
    [SIM_VOTE_SILENT] = {"no answer", "did not answer", ", which had arrived"},
};

static bool are_witnesses(const struct sim_configuration *members,
                          const struct sim_set *nodes)
{
    struct sim_set others = *nodes;
    if (members != NULL) {
        others = sim_set_without(nodes, &members->witnesses);
    }
    return sim_set_is_empty(&others);
}

/* Mentions a logged membership change that counts only once committed. */
static void add_uncommitted_change(const struct sim_recorder *rec,
                                   const struct rec_record *r,
                                   struct sim_text *text)
{
    uint64_t latest = sim_rec_change_in(rec, r->tip).index;
    if (sim_rec_assumes(rec, r->node, SIM_ASSUMES_MEMBERS_AT_COMMIT) &&
        r->view.configuration.index < latest) {
        sim_text_add(text,
                     "; these are the members before entry %" PRIu64
                     ", which is not committed for all it knows",
                     latest);
    }
}

void why__add_round(struct sim_text *text, const struct sim_recorder *rec,
                    const struct sim_round *round)
{
    const struct sim_configuration *members =
        sim_rec_members_of(rec, round->record);
    const char *separator = "; none from ";
    sim_text_add(text, "%s term %" PRIu64 " and %s: votes from ",
                 round->pre ? "asks for pre-votes for" : "campaigns in",
                 round->term, round->won ? "wins" : "loses");
    sim_rec_add_set(text, &round->given);
    sim_text_add(text, " (");
    sim_rec_add_share(text, &round->given, members);
    add_uncommitted_change(rec, sim_rec_get(rec, round->record), text);
    sim_text_add(text, ")");
    for (int vote = SIM_VOTE_GRANTED + 1; vote < SIM_VOTE_OUTCOME_COUNT;
         vote++) {
        const struct sim_set *set = &round->withheld[vote];
        if (!sim_set_is_empty(set)) {
            sim_text_add(text, "%s", separator);
            sim_rec_add_set(text, set);
            sim_text_add(text, " (%s%s)", why__vote_texts[vote].of_voter,
                         vote == SIM_VOTE_LOG && are_witnesses(members, set)
                             ? "; a witness never leads itself"
                             : "");
            separator = ", from ";
        }
    }
    if (members != NULL && sim_configuration_is_joint(members) &&
        !sim_set_has(&members->voters, round->node)) {
        sim_text_add(text, "; by its own log, its removal is not complete");
    }
}
