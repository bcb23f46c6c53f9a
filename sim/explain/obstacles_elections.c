/* Why no node was elected, in a sentence. */
#include <inttypes.h>

#include "sim/explain/obstacles.h"
#include "sim/explain/rounds.h"

void why__add_time(struct sim_text *text, struct why_time time)
{
    sim_text_add(text, "from ");
    sim_text_put(text, sim_seconds(time.from_us).text);
    sim_text_add(text, " to ");
    sim_text_put(text, sim_seconds(time.until_us).text);
}

/* --- no majority ---------------------------------------------------------- */

const char *why__add_no_majority(const struct sim_recorder *rec,
                                 struct why_time time, struct sim_text *text)
{
    struct why_time found;
    if (!why__without_majority(rec, time, &found) ||
        found.until_us - found.from_us < (time.until_us - time.from_us) / 4) {
        return NULL;
    }
    struct sim_set witnesses = why__witnesses_of_majority(rec, found.from_us);
    if (!sim_set_is_empty(&witnesses)) {
        sim_text_add(text, "no server that can lead was connected to a majority ");
        why__add_time(text, found);
        sim_text_add(text, ": ");
        why__add_lack_of_majority(text, rec, found.from_us);
        sim_text_add(text, "; ");
        rec__add_set(text, &witnesses);
        sim_text_add(text, sim_set_count(&witnesses) == 1
                           ? " is a witness, which never leads"
                           : " are witnesses, which never lead");
        return "A witness votes, but stores no commands, so it never leads.";
    }
    sim_text_add(text, "no majority of the voters was working and connected ");
    why__add_time(text, found);
    sim_text_add(text, ": ");
    why__add_lack_of_majority(text, rec, found.from_us);
    return "A leader is elected, and an entry is committed, only by a majority "
           "of the voters (paper, 5.2 and 5.3).";
}

/* --- elections ------------------------------------------------------------ */

/* How often votes failed for each reason, in rounds of that time. */
struct count {
    struct why_time time;
    uint32_t rounds[2], lost[2]; /* campaigns; rounds of pre-votes */
    uint32_t ballots[WHY_BALLOT_COUNT];
    struct why_round last[WHY_BALLOT_COUNT]; /* that was lost for that reason */
};

/* `of`: of that node; SIM_NONE: of all. */
static struct count count_rounds(const struct sim_recorder *rec, uint32_t of,
                                 struct why_time time)
{
    struct count count = {.time = time};
    struct why_round round;
    uint32_t letter =
        rec__sent_from(rec, why__records_by(rec, time.from_us));
    while (why__next_round(rec, &letter, &round) &&
           rec__get(rec, round.record)->time_us < time.until_us) {
        if (of != SIM_NONE && round.node != of) {
            continue;
        }
        count.rounds[round.pre]++;
        if (round.won) {
            continue;
        }
        count.lost[round.pre]++;
        for (uint32_t node = sim_set_next(&round.voters, SIM_NONE);
             node != SIM_NONE; node = sim_set_next(&round.voters, node)) {
            count.ballots[round.ballots[node]]++;
            count.last[round.ballots[node]] = round;
        }
    }
    return count;
}

static const struct {
    const char *words;
    const char *rule;
} failures[WHY_BALLOT_COUNT] = {
    [WHY_BALLOT_DOWN] = {"voters were down", NULL},
    [WHY_BALLOT_PAUSED] = {"voters were paused", NULL},
    [WHY_BALLOT_CUT] = {"links to voters were cut", NULL},
    [WHY_BALLOT_LOST] = {"requests for votes were lost", NULL},
    [WHY_BALLOT_ANSWER_CUT] = {"links from voters were cut", NULL},
    [WHY_BALLOT_ANSWER_LOST] = {"votes were lost on their way", NULL},
    [WHY_BALLOT_DISK] =
        {"disks took longer to store a vote than the candidates waited",
         "Votes have to be stored before they are sent (paper, Figure 2), so "
         "the time that a disk takes counts as part of the time that a message "
         "takes, which has to be much shorter than the election timeout "
         "(paper, 5.6)."},
    [WHY_BALLOT_LATE] = {"answers came later than the candidates waited",
                         "Messages have to be much faster than the election "
                         "timeout (paper, 5.6)."},
    [WHY_BALLOT_OVER] = {"candidates gave up for others", NULL},
    [WHY_BALLOT_OPEN] = {"the run ended before answers came", NULL},
    [WHY_BALLOT_KEPT] = {"voters kept votes of older terms",
                         "A server that adopts a new term has not voted in it "
                         "yet (paper, 5.2)."},
    [WHY_BALLOT_SPLIT] =
        {"votes were split between candidates",
         "Candidates that campaign at the same time can split the votes so "
         "that none gets a majority. Election timeouts are drawn from a range "
         "to make that rare; it has to be wider than messages take (paper, "
         "5.2)."},
    [WHY_BALLOT_LOG] = {"the candidates' logs were behind those of the voters",
                        "A server refuses its vote to a candidate whose log is "
                        "less up-to-date than its own (paper, 5.4.1)."},
    [WHY_BALLOT_LEADER] = {"voters still heard from a leader",
                           "A server that hears from a leader refuses its vote "
                           "(dissertation, 4.2.3)."},
    [WHY_BALLOT_TERM] = {"voters were in newer terms", NULL},
    [WHY_BALLOT_REFUSED] = {"voters refused", NULL},
    [WHY_BALLOT_SILENT] = {"voters did not answer", NULL},
};

static uint32_t count_lost(const struct count *count)
{
    return count->lost[false] + count->lost[true];
}

/* "2 of 3 campaigns and 7 of 9 rounds of pre-votes" */
static void add_counts(struct sim_text *text, const struct count *count)
{
    static const char *const names[] = {"campaigns", "rounds of pre-votes"};
    for (int pre = 0; pre < 2; pre++) {
        if (count->lost[pre] > 0) {
            sim_text_add(text, "%s%" PRIu32 " of %" PRIu32 " %s",
                     pre > 0 && count->lost[0] > 0 ? " and " : "",
                     count->lost[pre], count->rounds[pre], names[pre]);
        }
    }
}

/* What was compared. */
static void add_timing(const struct sim_recorder *rec, uint32_t node,
                       struct why_time time, struct sim_text *text)
{
    const struct sim_node_options *options = rec->machines[node].options;
    uint64_t message_us = why__mean_message(rec, SIM_NONE, time);
    if (options != NULL && message_us > 0) {
        sim_text_add(text, " (a message took ");
        sim_text_put(text, sim_seconds(message_us).text);
        sim_text_add(text, " on average, and an election timeout ");
        sim_text_put(text, sim_seconds(options->election_timeout_min_us).text);
        sim_text_add(text, " to ");
        sim_text_put(text, sim_seconds(options->election_timeout_max_us).text);
        sim_text_add(text, ")");
    }
}

static const char *add_lost_rounds(const struct sim_recorder *rec,
                                   const struct count *count,
                                   struct sim_text *text)
{
    enum why_ballot most = WHY_BALLOT_DOWN;
    for (int i = WHY_BALLOT_DOWN; i < WHY_BALLOT_COUNT; i++) {
        most = count->ballots[i] > count->ballots[most] ? (enum why_ballot)i
                                                        : most;
    }
    const struct why_round *last = &count->last[most];
    const char *rule = failures[most].rule;
    if (count_lost(count) > 1) {
        const char *separator = " failed, most because ";
        add_counts(text, count);
        for (int i = WHY_BALLOT_DOWN; i < WHY_BALLOT_COUNT; i++) {
            if (count->ballots[i] > 0 &&
                count->ballots[i] * 10 >= count->ballots[most] * 9) {
                sim_text_add(text, "%s%s", separator, failures[i].words);
                if (i == WHY_BALLOT_LATE) {
                    add_timing(rec, last->node, count->time, text);
                }
                separator = " and ";
                rule = rule != NULL ? rule : failures[i].rule;
            }
        }
        sim_text_add(text, "; the last: ");
    }
    sim_text_add(text, "at ");
    sim_text_put(text, sim_seconds(rec__get(rec, last->record)->time_us).text);
    sim_text_add(text, ", node %" PRIu32 " ", last->node);
    why__words_of_round(rec, last, text);
    return rule;
}

bool why__add_lost_rounds_of(const struct sim_recorder *rec, uint32_t node,
                             struct why_time time, struct sim_text *text)
{
    struct count count = count_rounds(rec, node, time);
    if (count_lost(&count) == 0) {
        return false;
    }
    add_lost_rounds(rec, &count, text);
    return true;
}

/* The nodes that got a message of the leader in that time, and ran in the
 * middle of it. */
static struct sim_set find_hearers(const struct sim_recorder *rec, uint32_t leader,
                                   struct why_time time)
{
    const struct rec_conditions *conditions = rec__conditions_at(
        rec, time.from_us + (time.until_us - time.from_us) / 2);
    struct sim_set hearers = {{0}};
    for (uint32_t at = why__records_by(rec, time.from_us); at < rec->n_records;
         at++) {
        const struct rec_message *letter = rec__input(rec, at);
        if (rec__get(rec, at)->time_us >= time.until_us) {
            break;
        }
        if (letter != NULL && letter->from == leader) {
            sim_set_add(&hearers, rec__get(rec, at)->node);
        }
    }
    hearers = sim_set_without(&hearers, &conditions->down);
    return sim_set_without(&hearers, &conditions->paused);
}

/* The rest of that time after the last node campaigned in it. */
static struct why_time after_rounds(const struct sim_recorder *rec,
                                    struct why_time time)
{
    struct why_round round;
    uint32_t letter =
        rec__sent_from(rec, why__records_by(rec, time.from_us));
    while (why__next_round(rec, &letter, &round) &&
           rec__get(rec, round.record)->time_us < time.until_us) {
        time.from_us = rec__get(rec, round.record)->time_us;
    }
    return time;
}

/* Why a leader that a majority cannot reach does not step down. */
static void add_no_check(const struct sim_recorder *rec,
                         const struct why_reigns *reigns, uint32_t leader,
                         uint64_t time_us, struct sim_text *text)
{
    const struct sim_node_options *options = rec->machines[leader].options;
    const struct sim_configuration *members =
        why__members_at(rec, reigns, time_us);
    const struct rec_conditions *conditions =
        rec__conditions_at(rec, time_us);
    struct sim_set heard = {{0}};
    for (uint32_t node = 1; node <= rec->n; node++) {
        if (!sim_set_has(&conditions->blocked[node], leader) &&
            !sim_set_has(&conditions->down, node)) {
            sim_set_add(&heard, node);
        }
    }
    if (options != NULL && !options->check_quorum && members != NULL &&
        !sim_configuration_is_quorum(members, &heard)) {
        sim_text_add(text,
                 "; without \"check_quorum\", node %" PRIu32
                 " leads on though it hears from no majority",
                 leader);
    }
}

/* Whether any of the nodes was down for a part of that time. */
static bool were_down(const struct sim_recorder *rec, const struct sim_set *nodes,
                      struct why_time time)
{
    for (size_t i = 0; i < rec->n_conditions; i++) {
        const struct rec_conditions *then = &rec->conditions[i];
        struct sim_set up = sim_set_without(nodes, &then->down);
        if (then->time_us >= time.from_us && then->time_us < time.until_us &&
            !sim_set_equal(&up, nodes)) {
            return true;
        }
    }
    return false;
}

/* The others heard from the leader for all of that time. */
static void add_calm(const struct sim_recorder *rec, const struct why_reigns *reigns,
                     uint32_t leader, const struct sim_set *hearers,
                     struct why_time time, struct sim_text *text)
{
    uint64_t middle_us = time.from_us + (time.until_us - time.from_us) / 2;
    struct sim_set all = why__all_nodes(rec);
    char room[SIM_WHY_LINE_SIZE] = "";
    struct sim_text words = sim_text_in(room, sizeof room);
    sim_text_add(text, "no node campaigned, because ");
    rec__add_set(text, hearers);
    sim_text_add(text, " heard from node %" PRIu32 ", which led%s", leader,
             were_down(rec, hearers, time) ? ", whenever they ran" : "");
    if (why__add_conditions(&words, rec, rec__conditions_at(rec, middle_us),
                            &all)) {
        sim_text_add(text, "; meanwhile, %s", room);
    }
    add_no_check(rec, reigns, leader, middle_us, text);
}

/* How often a timer of a node that did not lead fired in that time. */
static uint32_t count_timeouts(const struct sim_recorder *rec, struct why_time time)
{
    uint32_t n = 0;
    for (uint32_t at = why__records_by(rec, time.from_us);
         at < rec->n_records && rec__get(rec, at)->time_us < time.until_us;
         at++) {
        const struct rec_record *r = rec__get(rec, at);
        n += r->kind == REC_STEP && r->input == SIM_INPUT_TIMER &&
             r->view.role != SIM_LEADER;
    }
    return n;
}

/* Whether the log in memory after the record is empty, and was not before: then
 * the node lost the members with it. */
static bool has_forgotten(const struct sim_recorder *rec, uint32_t record)
{
    bool empty = rec__get(rec, record)->tip == SIM_ROOT;
    for (uint32_t at = record; at != REC_NONE && empty;
         at = rec__get(rec, at)->before) {
        if (rec__get(rec, at)->tip != SIM_ROOT) {
            return true;
        }
    }
    return false;
}

static struct sim_set find_forgetful(const struct sim_recorder *rec,
                                     uint64_t time_us)
{
    struct sim_set lost = {{0}};
    uint32_t end = why__records_by(rec, time_us);
    for (uint32_t node = 1; node <= rec->n && end > 0; node++) {
        uint32_t at = rec__at(rec, node, end - 1);
        if (at != REC_NONE && has_forgotten(rec, at)) {
            sim_set_add(&lost, node);
        }
    }
    return lost;
}

/* No node asked for votes in vain. */
static void add_no_rounds(const struct sim_recorder *rec,
                          const struct why_reigns *reigns, struct why_time time,
                          struct sim_text *text)
{
    struct why_time rest = after_rounds(rec, time);
    uint64_t led_us;
    uint32_t leader = why__leader_in(reigns, rest, &led_us);
    struct sim_set hearers = find_hearers(rec, leader, rest);
    struct why_time alone = why__reign_in(reigns, SIM_NONE, time);
    struct why_round round;
    uint32_t letter =
        rec__sent_from(rec, why__records_by(rec, alone.from_us));
    bool asked = why__next_round(rec, &letter, &round);
    uint64_t asked_us = asked ? rec__get(rec, round.record)->time_us : 0;
    if (leader != SIM_NONE && led_us > (time.until_us - time.from_us) / 2 &&
        !sim_set_is_empty(&hearers)) {
        if (rest.from_us > time.from_us) {
            sim_text_add(text, "after ");
            sim_text_put(text, sim_seconds(rest.from_us).text);
            sim_text_add(text, ", ");
        }
        add_calm(rec, reigns, leader, &hearers, rest, text);
    } else if (asked && asked_us < time.until_us) {
        sim_text_add(text, "no election timeout expired before ");
        sim_text_put(text, sim_seconds(asked_us).text);
        sim_text_add(text, ", when node %" PRIu32 " campaigned", round.node);
    } else if (count_timeouts(rec, alone) > 0) {
        struct sim_set lost = find_forgetful(rec, alone.until_us);
        sim_text_add(text, "election timeouts expired, but no node campaigned");
        if (!sim_set_is_empty(&lost)) {
            sim_text_add(text, ", because ");
            rec__add_set(text, &lost);
            sim_text_add(text, " no longer know%s who the members are",
                     sim_set_count(&lost) == 1 ? "s" : "");
        }
    } else {
        const struct sim_node_options *options = rec->machines[1].options;
        sim_text_add(text, "no election timeout had expired");
        if (options != NULL) {
            sim_text_add(text, " (\"election_timeout\": ");
            sim_text_put(text, sim_seconds(options->election_timeout_min_us).text);
            sim_text_add(text, " to ");
            sim_text_put(text, sim_seconds(options->election_timeout_max_us).text);
            sim_text_add(text, ")");
        }
        if (asked) {
            sim_text_add(text, "; the first node to campaign was %" PRIu32 " at ",
                     round.node);
            sim_text_put(text, sim_seconds(asked_us).text);
        }
    }
}

const char *why__add_no_leader(const struct sim_recorder *rec,
                               const struct why_reigns *reigns,
                               struct why_time time, struct sim_text *text)
{
    const char *rule = why__add_no_majority(rec, time, text);
    if (rule != NULL) {
        return rule;
    }
    struct count count = count_rounds(rec, SIM_NONE, time);
    if (count_lost(&count) > 0) {
        return add_lost_rounds(rec, &count, text);
    }
    add_no_rounds(rec, reigns, time, text);
    return NULL;
}

const char *why__add_wait(const struct sim_recorder *rec,
                          const struct why_reigns *reigns, struct why_time time,
                          struct sim_text *text)
{
    const char *rule = why__add_no_majority(rec, time, text);
    if (rule != NULL) {
        return rule;
    }
    struct count count = count_rounds(rec, SIM_NONE, time);
    if (count_lost(&count) > 0 && why__led_us(reigns, SIM_NONE, time) >=
                                      (time.until_us - time.from_us) / 2) {
        return add_lost_rounds(rec, &count, text);
    }
    size_t used = text->size;
    if (!why__add_lost_kind(rec, SIM_NONE, time, text)) {
        text->size = used;
        text->bytes[used] = '\0';
    }
    return NULL;
}
