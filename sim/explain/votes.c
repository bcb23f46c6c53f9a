/* Describes a round of an election: the votes that a candidate got, and why it
 * missed the others. The table has, for each reason: a phrase about one voter,
 * a phrase about many, and the rule of Raft behind it or NULL. */
#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/configuration.h"
#include "sim/explain/cause_text.h"
#include "sim/record/phrases.h"
#include "sim/record/queries.h"

const struct why_vote_text why__vote_texts[SIM_VOTE_OUTCOME_COUNT] = {
    [SIM_VOTE_DOWN] = {"down", "voters were down", NULL},
    [SIM_VOTE_PAUSED] = {"paused", "voters were paused", NULL},
    [SIM_VOTE_CUT] = {"the link is cut", "links to voters were cut", NULL},
    [SIM_VOTE_LOST] = {"the request is lost", "requests for votes were lost",
                       NULL},
    [SIM_VOTE_RESPONSE_CUT] = {"the link for the answer is cut",
                               "links from voters were cut", NULL},
    [SIM_VOTE_RESPONSE_LOST] = {"the answer is lost",
                                "votes were lost on their way", NULL},
    [SIM_VOTE_DISK] =
        {"the disk is too slow",
         "disks took longer to store a vote than the candidates waited",
         "Votes have to be stored before they are sent (paper, Figure 2), so "
         "the time that a disk takes counts as part of the time that a message "
         "takes, which has to be much shorter than the election timeout "
         "(paper, 5.6)."},
    [SIM_VOTE_LATE] = {"the messages are too slow",
                       "answers came later than the candidates waited",
                       "Messages have to be much faster than the election "
                       "timeout (paper, 5.6)."},
    [SIM_VOTE_OVER] = {"the answer came after the candidate had given up",
                       "candidates gave up for others", NULL},
    [SIM_VOTE_PENDING] = {"no answer yet when the run ended",
                          "the run ended before answers came", NULL},
    [SIM_VOTE_SPLIT] =
        {"voted for another candidate", "votes were split between candidates",
         "Candidates that campaign at the same time can split the votes so "
         "that none gets a majority. Election timeouts are drawn from a range "
         "to make that rare; it has to be wider than messages take (paper, "
         "5.2)."},
    [SIM_VOTE_STALE] = {"kept its vote of an older term",
                        "voters kept votes of older terms",
                        "A server that adopts a new term has not voted in it "
                        "yet (paper, 5.2)."},
    [SIM_VOTE_LOG] = {"the log there is more up-to-date",
                      "the candidates' logs were behind those of the voters",
                      "A server refuses its vote to a candidate whose log is "
                      "less up-to-date than its own (paper, 5.4.1)."},
    [SIM_VOTE_LEADER] = {"has a leader", "voters still heard from a leader",
                         "A server that hears from a leader refuses its vote "
                         "(dissertation, 4.2.3)."},
    [SIM_VOTE_TERM] = {"already in that term or a newer one",
                       "voters were in newer terms", NULL},
    [SIM_VOTE_REFUSED] = {"refused", "voters refused", NULL},
    [SIM_VOTE_SILENT] = {"no answer", "voters did not answer", NULL},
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
