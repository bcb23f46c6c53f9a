/* Tests that the explanations of failures are true. It parses what the printed
 * lines of many explanations claim about faults, and compares that with the
 * recorded run. An explanation is a `struct sim_why_story`. */
#include <criterion/criterion.h>
#include <criterion/logging.h>
#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/configuration.h"
#include "sim/engine/run/internal.h"
#include "sim/engine/run/records.h"
#include "sim/engine/run/simulation.h"
#include "sim/explain/record/timeline.h"
#include "sim/explain/why/why.h"
#include "sim/scenario/parsed.h"
#include "tests/support/broken_node.h"
#include "tests/support/effort.h"
#include "tests/support/sim_harness.h"

#define SEEDS 24u

/* The faults that one line of an explanation claims for the interval `time`.
 * `cut[a][b]` says that no message passes from node a to node b. */
struct claim {
    struct sim_interval time;
    uint32_t state; /* The state of `nodes`, or 0. */
    struct sim_set nodes;
    bool cut[SIM_MAX_NODES + 1][SIM_MAX_NODES + 1];
};

/* Returns what follows the words in the text, or NULL. */
static const char *text_after(const char *text, const char *words)
{
    const char *found = strstr(text, words);
    return found != NULL ? found + strlen(words) : NULL;
}

/* If `*text` begins with `words`, advances past them and returns true. */
static bool skip(const char **text, const char *words)
{
    bool has = strncmp(*text, words, strlen(words)) == 0;
    *text += has ? strlen(words) : 0;
    return has;
}

/* Reads "1, 2, 5" or "1 2 5". */
static struct sim_set read_set(const char **text)
{
    struct sim_set set = {{0}};
    for (const char *at = *text; isdigit((unsigned char)*at);
         at += strspn(at, ", ")) {
        char *end;
        sim_set_add(&set, (uint32_t)strtoul(at, &end, 10));
        *text = at = end;
    }
    return set;
}

/* Returns the number of nodes that `text` lists after `words`. */
static int count_after(const char *text, const char *words)
{
    const char *at = text_after(text, words);
    struct sim_set set = at != NULL ? read_set(&at) : (struct sim_set){{0}};
    return (int)sim_set_count(&set);
}

/* Marks all links from one set of nodes to another as cut. */
static void cut(struct claim *claim, struct sim_set from, struct sim_set to)
{
    SIM_SET_FOR_EACH (a, &from) {
        SIM_SET_FOR_EACH (b, &to) {
            claim->cut[a][b] = a != b;
        }
    }
}

static void read_links(struct claim *claim, const char *text,
                       struct sim_set all)
{
    const char *at = text_after(text, "no message passes");
    while (at != NULL && (skip(&at, " from ") || skip(&at, ", from "))) {
        struct sim_set from = read_set(&at);
        skip(&at, " to ");
        cut(claim, from, read_set(&at));
    }
    struct sim_set seen = {{0}};
    for (at = text_after(text, "split into "); at != NULL;
         at = skip(&at, " | ") ? at : NULL) {
        struct sim_set side = read_set(&at);
        cut(claim, side, seen);
        cut(claim, seen, side);
        seen = sim_set_union(&seen, &side);
    }
    if (strstr(text, "no node reaches any other") != NULL) {
        cut(claim, all, all);
    }
    for (at = text_after(text, "->"); at != NULL && !skip(&text, "link:");
         at = text_after(at, "->")) {
        const char *from = at - strlen("->");
        while (isdigit((unsigned char)from[-1])) {
            from--;
        }
        claim->cut[atoi(from)][atoi(at)] = true;
    }
}

static struct claim read_claim(const struct sim_why_line *line,
                               struct sim_set all)
{
    static const struct {
        const char *words;
        uint32_t state;
    } states[] = {
        {"crash: node ", SIM_STATE_DOWN},    {"stop: node ", SIM_STATE_DOWN},
        {"pause: node ", SIM_STATE_PAUSED},  {"disk: ", SIM_STATE_DISK_FAULTY},
        {"crashes as", SIM_STATE_DOWN},      {"goes down", SIM_STATE_DOWN},
        {"is shut down as", SIM_STATE_DOWN},
    };
    struct claim claim = {.time = {line->time_us, SIM_NEVER}};
    const char *text = line->text;
    const char *until = text_after(text, "until ");
    if (until != NULL) {
        claim.time.until_us = (uint64_t)(atof(until) * 1e6 + 0.5);
    }
    if (line->node == SIM_NONE && !skip(&text, "end of ")) {
        read_links(&claim, text, all);
    }
    for (size_t i = 0; i < sizeof states / sizeof *states; i++) {
        text = line->text;
        if (skip(&text, states[i].words) && !strstr(text, "transfers")) {
            claim.state = states[i].state;
            claim.nodes = read_set(&text);
        }
    }
    text = line->text;
    if (skip(&text, "clock: ") && strstr(text, " too ") != NULL) {
        claim.state = SIM_STATE_CLOCK_FAULTY;
        claim.nodes = read_set(&text);
    }
    if (claim.state != 0 && line->node != SIM_NONE) {
        sim_set_add(&claim.nodes, line->node);
    }
    return claim;
}

/* --- what must hold ------------------------------------------------------- */

/* The numbers of explanations, and of claims of each kind, that were
 * checked. */
struct tally {
    char run[128]; /* The current run's description, for messages. */
    unsigned explanations, cuts, states, counts;
};

/* Asserts that the claim holds for its whole interval in the run's timeline,
 * which is recorded independently of the events behind the lines. */
static void expect_claim_in_timeline(const struct sim_recorder *rec,
                                     const struct claim *claim,
                                     const char *text,
                                     const struct tally *tally)
{
    for (size_t i = sim_timeline_find(&rec->timeline, claim->time.from_us);
         i < rec->timeline.count && sim_length_us(claim->time) > 0; i++) {
        const struct sim_epoch *epoch = sim_timeline_get(&rec->timeline, i);
        /* A violation ends the run before the timeline has its last moment. */
        if (epoch->from_us >= claim->time.until_us ||
            claim->time.from_us == rec->time_us) {
            break;
        }
        for (uint32_t a = 1; a <= rec->n; a++) {
            bool holds = !sim_set_has(&claim->nodes, a) ||
                         (epoch->of[a].states & claim->state) != 0;
            for (uint32_t b = 1; b <= rec->n; b++) {
                holds = holds && (!claim->cut[a][b] ||
                                  sim_set_has(&epoch->of[a].blocked, b));
            }
            if (!holds) {
                cr_assert_fail("%s: '%s' is over at %" PRIu64 " us", tally->run,
                               text, epoch->from_us);
            }
        }
    }
}

/* Asserts that no line shows a message that crosses a claimed cut, or a step of
 * a node that is claimed to be down or paused. A message may have arrived
 * before the cut and waited for a paused node, but then its line has to say
 * so. */
static void expect_no_crossing(const struct sim_why_story *story,
                               const struct claim *claim, const char *text,
                               const struct tally *tally)
{
    for (size_t i = 0; i < story->n_lines; i++) {
        const struct sim_why_line *line = &story->lines[i];
        if (line->input == NULL || line->message != NULL ||
            (line->aspects >> REC_FACT_STATE & 1) != 0 ||
            line->time_us <= claim->time.from_us ||
            line->time_us >= claim->time.until_us) {
            continue;
        }
        bool crosses = line->from != SIM_NONE &&
                       claim->cut[line->from][line->node] &&
                       !strstr(line->text, "arrived before its link was cut");
        bool acts = (claim->state & (SIM_STATE_DOWN | SIM_STATE_PAUSED)) != 0 &&
                    sim_set_has(&claim->nodes, line->node) &&
                    strcmp(line->input, "crash") != 0;
        if (crosses || acts) {
            cr_assert_fail("%s: after '%s', node %" PRIu32 " %s", tally->run,
                           text, line->node, line->text);
        }
    }
}

static void expect_true_faults(const struct sim_recorder *rec,
                               const struct sim_why_story *story,
                               struct tally *tally)
{
    struct sim_set all =
        sim_epoch_nodes(sim_timeline_get(&rec->timeline, 0), 0);
    for (size_t i = 0; i < story->n_lines; i++) {
        const char *text = story->lines[i].text;
        struct claim claim = read_claim(&story->lines[i], all);
        int listed = 0;
        for (uint32_t k = 0; k < rec->n * rec->n; k++) {
            listed += claim.cut[1 + k / rec->n][1 + k % rec->n];
        }
        if (listed == 0 && claim.state == 0) {
            continue;
        }
        expect_no_crossing(story, &claim, text, tally);
        expect_claim_in_timeline(rec, &claim, text, tally);
        tally->cuts += listed > 0;
        tally->states += claim.state != 0;
        if (strstr(text, " links") != NULL && !strstr(text, "other links")) {
            listed += count_after(text, "no client reaches ") +
                      count_after(text, "no client hears ");
            cr_assert_eq(atoi(text_after(text, "(")), listed, "%s: %s",
                         tally->run, text);
            tally->counts++;
        }
    }
}

/* Asserts that the violation's node is the one blamed, if a line shows it
 * breaking the blamed rule. */
static void expect_same_node(const struct sim_why_story *story,
                             const struct sim_violation *violation,
                             const struct tally *tally)
{
    for (size_t i = 0; i < story->n_lines && violation->n_nodes > 0; i++) {
        const struct sim_why_line *line = &story->lines[i];
        if (line->breach && line->node == violation->nodes[0] &&
            strcmp(line->rule, story->breach.rule) == 0) {
            cr_assert_eq(story->breach.node, line->node,
                         "%s: node %" PRIu32 " is blamed for: %s", tally->run,
                         story->breach.node, violation->text);
        }
    }
}

/* Runs the scenario `text`, and checks its explanation at several lengths. */
static void read_explanations(const char *text,
                              const struct sim_node_type *type, uint64_t seed,
                              struct tally *tally)
{
    /* These are the limits of 'explain', of a tight fit, and of --all. */
    static const size_t limits[] = {24, 6, 0};
    struct sim_scenario *scenario = harness_parse_text(text, seed);
    struct sim_simulation *simulation = sim_simulation_new_run(
        scenario, &(struct sim_run_options){.seed = seed,
                                            .node_type = type,
                                            .checks = true,
                                            .explain = true,
                                            .max_steps = 20000});
    while (sim_simulation_advance(simulation, UINT64_MAX) ==
           SIM_VERDICT_RUNNING) {
    }
    const struct sim_run_result *result = sim_simulation_run_result(simulation);
    struct sim_why_story story;
    uint64_t guilty_step = 0;
    for (size_t i = 0;
         i < sizeof limits / sizeof *limits &&
         (sim_simulation_tell_why(simulation, limits[i], &story) ||
          sim_simulation_tell_missed(simulation, limits[i], &story));
         i++) {
        expect_true_faults(simulation->cluster->recorder, &story, tally);
        if (i == 0) {
            guilty_step = story.breach.step;
            expect_same_node(&story, &result->violation, tally);
        }
        cr_assert_eq(story.breach.step, guilty_step,
                     "%s: the guilty step depends on the number of lines",
                     tally->run);
        tally->explanations++;
        sim_why_story_free(&story);
    }
    sim_simulation_free(simulation);
    sim_scenario_free(scenario);
}

/* Checks the explanations of a scenario file, for several defective nodes and
 * many seeds. */
static void read_failures(const char *file)
{
    static const struct broken_type *const types[] = {
        &broken_votes_for_all,
        &broken_counts_refusals,
        &broken_ignores_candidates_log,
        &broken_forgets_its_term,
        &broken_appends_anywhere,
        &broken_leader_reads_at_once,
        &broken_counts_unsent,
        &broken_leads_in_an_old_term,
        &broken_commit_goes_back,
        &broken_goes_deaf,
        NULL,
    };
    char *text = harness_read_file(file, NULL);
    struct tally tally = {.explanations = 0};
    for (size_t i = 0; types[i] != NULL; i++) {
        for (unsigned seed = 1; seed <= effort(SEEDS); seed++) {
            snprintf(tally.run, sizeof tally.run, "%s, %s, seed %u", file,
                     types[i]->base.name, seed);
            read_explanations(text, &types[i]->base, seed, &tally);
        }
    }
    cr_log_info("%s: %u stories, %u cuts, %u counts, %u states", file,
                tally.explanations, tally.cuts, tally.counts, tally.states);
    cr_assert(tally.cuts > 0 && tally.counts > 0 && tally.states > 0,
              "%s: no story shows such a fault", file);
    free(text);
}

Test(truth, explanations_of_churn)
{
    read_failures("scenarios/test/churn.json");
}

Test(truth, explanations_of_a_swarm)
{
    read_failures("scenarios/swarm.json");
}

Test(truth, explanations_of_every_kind_of_fault)
{
    read_failures("tests/sim/explain/why/every-fault.json");
}

Test(truth, explanations_of_leases)
{
    read_failures("scenarios/swarm-leases.json");
}
