/* The mutants: patches to raft/ with one defect each, and the commands built
 * from them. How fast the simulator finds the defects is not shown here, but
 * that each is what it says: described, and a cluster that works as long as
 * nothing goes wrong; and that the story of a run in which it goes wrong names
 * what is broken. tools/commands/hunt/corpus.h tells how a patch begins.
 *
 * $RAFTSIM_MUTANTS is the folder of the commands, raftsim-NAME; $RAFTSIM is the
 * command without a defect. */
#define _POSIX_C_SOURCE 200809L

#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/commands/hunt/corpus.h"

#define FOLDER "tests/mutants"
#define LINE_SIZE 4096

/* Nothing goes wrong, and messages do not overtake each other. Some mutants are
 * caught even so: no checks, but the commits are counted. */
#define QUIET                                                                  \
    "{\"description\": \"Nothing goes wrong.\", \"duration\": \"3s\","         \
    " \"network\": {\"delay\": \"1ms\"},"                                      \
    " \"workload\": {\"operations\": {\"set\": 50, \"read\": 50}},"            \
    " \"expect\": {\"commits_at_least\": 50, \"reads_at_least\": 50}}"

static struct corpus corpus;

/* Every patch has a header as it should be, and was built. */
static void load(void)
{
    const char *build = getenv("RAFTSIM_MUTANTS");
    cr_assert_not_null(build);
    cr_assert(corpus_load(&corpus, FOLDER, build, NULL));
    /* What happened to others are 32; at least 8 are our own. */
    cr_assert_geq(corpus.count, 40);
}

static void unload(void)
{
    corpus_free(&corpus);
}

TestSuite(mutants, .init = load, .fini = unload);

Test(mutants, each_tells_its_defect_in_a_sentence)
{
    for (size_t i = 0; i < corpus.count; i++) {
        const char *defect = corpus.mutants[i].defect;
        cr_expect_eq(defect[strlen(defect) - 1], '.', "%s: no sentence: %s",
                     corpus.mutants[i].name, defect);
    }
}

static void run_quietly(const struct corpus_mutant *mutant)
{
    char line[LINE_SIZE];
    char output[4096];
    snprintf(line, sizeof line,
             "printf '%%s' '%s' | '%s' run - --no-checks 2>&1", QUIET,
             mutant->executable);
    FILE *pipe = popen(line, "r");
    cr_assert_not_null(pipe);
    size_t size = fread(output, 1, sizeof output - 1, pipe);
    output[size] = '\0';
    while (fgetc(pipe) != EOF) {
    }
    int status = pclose(pipe);
    cr_expect(WIFEXITED(status) && WEXITSTATUS(status) == 0, "%s:\n%s",
              mutant->name, output);
}

/* These never serve some of their clients, which nobody saw for long. */
static bool serves_nobody(const char *name)
{
    static const char *const names[] = {"commands-of-sessions-refused",
                                        "reads-never-answered",
                                        "sessions-never-opened"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (strcmp(name, names[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* None of the others is so wrong that anybody would see it. */
Test(mutants, each_works_when_nothing_goes_wrong)
{
    for (size_t i = 0; i < corpus.count; i++) {
        if (!serves_nobody(corpus.mutants[i].name)) {
            run_quietly(&corpus.mutants[i]);
        }
    }
}

/* NAME.json shows the defect where a hunt would hardly meet it. */
Test(mutants, scenarios_written_for_one_show_it)
{
    char line[LINE_SIZE];
    size_t written = 0;
    for (size_t i = 0; i < corpus.count; i++) {
        const struct corpus_mutant *mutant = &corpus.mutants[i];
        snprintf(line, sizeof line, FOLDER "/%s.json", mutant->name);
        if (access(line, R_OK) != 0) {
            continue;
        }
        written++;
        snprintf(line, sizeof line,
                 "'%s' run " FOLDER "/%s.json --until-failure --seeds 1..20 "
                 ">/dev/null; echo $?; '%s' run " FOLDER "/%s.json "
                 "--seeds 1..20 >/dev/null; echo $?",
                 mutant->executable, mutant->name, getenv("RAFTSIM"),
                 mutant->name);
        FILE *pipe = popen(line, "r");
        int with = 0, without = 0;
        cr_assert_not_null(pipe);
        cr_assert_eq(fscanf(pipe, "%d %d", &with, &without), 2);
        pclose(pipe);
        cr_expect_eq(with, 1, "%s passes its scenario", mutant->name);
        cr_expect_eq(without, 0, "%s: the scenario also fails without it",
                     mutant->name);
    }
    cr_expect_gt(written, 0);
}

/* These are given away by a client only after hundreds of seeds, if at all, but
 * by a step that breaks a rule within a few. */
Test(mutants, a_broken_rule_is_seen_long_before_what_comes_of_it)
{
    static const char *const names[] = {
        "campaigns-as-if-told", "lease-forgotten-in-crash",
        "read-asks-too-early", "read-index-reused", "snapshot-clears-vote"};
    char line[LINE_SIZE];
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        snprintf(line, sizeof line,
                 "file=scenarios/swarm%s.json; "
                 "'%s/raftsim-%s' run $file --rules --until-failure "
                 "--seeds 1..40 >/dev/null; echo $?; "
                 "'%s' run $file --rules --seeds 1..40 >/dev/null; echo $?",
                 i == 4 ? "" : "-leases", getenv("RAFTSIM_MUTANTS"), names[i],
                 getenv("RAFTSIM"));
        FILE *pipe = popen(line, "r");
        int with = 0;
        int without = 0;
        cr_assert_not_null(pipe);
        cr_assert_eq(fscanf(pipe, "%d %d", &with, &without), 2);
        pclose(pipe);
        cr_expect_eq(with, 1, "%s breaks no rule", names[i]);
        cr_expect_eq(without, 0, "without %s, a rule is broken as well",
                     names[i]);
    }
}

/* However the file says what it expects, --rules expects that too. */
Test(mutants, rules_can_be_expected_of_any_scenario)
{
    static const char *const endings[] = {
        "}",
        ",\"expect\": {}}",
        ",\"expect\":{\"leader_within\":\"9s\"}}",
        ",\"expect\": {\"keeps_rules\": false, \"leader_within\": \"9s\"} }\n",
    };
    char line[LINE_SIZE];
    for (size_t i = 0; i < sizeof endings / sizeof *endings; i++) {
        snprintf(line, sizeof line,
                 "d=$(mktemp -d); m='%s/raftsim-snapshot-clears-vote'; "
                 "python3 - $d/s.json '%s' <<'END'\n"
                 "import json, sys\n"
                 "swarm = json.load(open('scenarios/swarm.json'))\n"
                 "del swarm['expect']\n"
                 "open(sys.argv[1], 'w').write("
                 "json.dumps(swarm)[:-1] + sys.argv[2])\n"
                 "END\n"
                 "$m run $d/s.json --seeds 1..40 >/dev/null; echo $?; "
                 "$m sweep $d/s.json --rules --seeds 1..40 --failures $d/f "
                 ">$d/told 2>/dev/null; echo $?; "
                 "$(sed -n 's/^To reproduce the first failure: //p' $d/told) "
                 "| grep -c 'breaks the rule'; rm -r $d",
                 getenv("RAFTSIM_MUTANTS"), endings[i]);
        FILE *pipe = popen(line, "r");
        int without = -1;
        int with = -1;
        int repeated = -1;
        cr_assert_not_null(pipe);
        cr_assert_eq(fscanf(pipe, "%d %d %d", &without, &with, &repeated), 3);
        pclose(pipe);
        cr_expect_eq(without, 0, "%s: fails anyway", endings[i]);
        cr_expect_eq(with, 1, "%s: --rules does nothing", endings[i]);
        cr_expect_gt(repeated, 0, "%s: the command does not repeat it",
                     endings[i]);
    }
}

/* --- stories -------------------------------------------------------------- */

#define STORY_SIZE 32768

/* What the story of a mutant's first failing run says of the rule that it
 * breaks. */
static const struct {
    const char *name;
    const char *rule;
} rules[] = {
    {"vote-twice", "at most one candidate in a term"},
    {"vote-outlives-term", "has not voted in it yet"},
    {"vote-outlives-term", ", and keeps its old vote for "},
    {"vote-by-length", "if its own log is more up-to-date"},
    {"vote-ignores-log", "if its own log is more up-to-date"},
    {"pre-votes-count", "votes of its term from a majority"},
    {"no-step-down", "adopts it and becomes a follower"},
    {"no-prev-check", "A follower rejects new entries if"},
    {"ack-unmatched",
     "A follower acknowledges only entries that its log shares"},
    {"compacted-reappend", "each at its own index"},
    {"no-truncate-conflict", "deletes an entry that conflicts"},
    {"truncate-matching", "only if one of them conflicts"},
    {"ack-before-durable", "on stable storage before it answers"},
    {"vote-not-durable", "on stable storage before it answers"},
    {"half-is-majority", "stored on a majority of the voters"},
    {"learner-counts", "stored on a majority of the voters"},
    {"commit-own-last", "not beyond the last entry that the leader's request"},
    {"match-regress", "commit index increases monotonically"},
    {"apply-past-commit", "applies an entry only once it is committed"},
    {"two-changes-at-once", "only when the previous one is committed"},
    {"change-before-noop", "only when an entry of its own term is committed"},
    {"learners-lost", "adds or removes one voter"},
    {"config-survives-truncation", "uses the latest configuration in its log"},
    {"restart-reapplies",
     "A server that starts restores the state of its snapshot"},
    {"restart-reapplies", "as if it were the state after entry "},
    {"transfer-premature", "only when that server's log is as long as its own"},
    {"read-before-noop", "serves reads only once an entry of its own term"},
    {"leads-without-votes", "votes of its term from a majority"},
    {"read-before-applied", "until the state machine has applied everything"},
    {"configuration-bound", "appends entry 17 of term 2 (voters 1, 3, 4; "},
    {"boot-bound", "; its snapshot and its log both cover entry "},
};

static const struct corpus_mutant *find_mutant(const char *name)
{
    for (size_t i = 0; i < corpus.count; i++) {
        if (strcmp(corpus.mutants[i].name, name) == 0) {
            return &corpus.mutants[i];
        }
    }
    cr_assert_fail("no mutant %s", name);
    return NULL;
}

/* The first run that fails, explained: words with single spaces. */
static void tell_story(const struct corpus_mutant *mutant, char *story)
{
    char line[LINE_SIZE];
    snprintf(line, sizeof line,
             "seed=$('%s' run scenarios/swarm.json --seeds 1..400 "
             "--until-failure | sed -n '1s/.*, seed \\([0-9]*\\):.*/\\1/p')\n"
             "'%s' explain scenarios/swarm.json --seed \"$seed\" 2>&1 |"
             "tr -s ' \\n' ' '",
             mutant->executable, mutant->executable);
    FILE *pipe = popen(line, "r");
    cr_assert_not_null(pipe);
    size_t size = fread(story, 1, STORY_SIZE - 1, pipe);
    story[size] = '\0';
    pclose(pipe);
}

Test(mutants, a_broken_contract_can_be_explained)
{
    char line[LINE_SIZE];
    snprintf(line, sizeof line,
             "'%s' run scenarios/swarm.json --seed 4 | "
             "grep -q '^To explain it: '",
             find_mutant("witness-reads")->executable);
    cr_expect_eq(system(line), 0);
}

/* The bug can be guessed from the rule and the step that breaks it. */
Test(mutants, stories_name_the_rule_that_is_broken)
{
    char *story = malloc(STORY_SIZE);
    cr_assert_not_null(story);
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++) {
        const char *name = rules[i].name;
        tell_story(find_mutant(name), story);
        cr_expect_not_null(strstr(story, rules[i].rule), "%s: no '%s' in\n%s",
                           name, rules[i].rule, story);
        cr_expect_not_null(strstr(story, "Broken in"), "%s", name);
    }
    free(story);
}
