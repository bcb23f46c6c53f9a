/* The page 'raftsim help test', and its tables for the manual. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "tools/command/cli/help.h"
#include "tools/command/report/features.h"
#include "tools/command/search/plan/attacks.h"
#include "tools/command/search/plan/topics.h"
#include "tools/command/subcommands/test/screen.h"

static const struct help_line description[] = {
    {NULL, "Tests a Raft implementation without a scenario of yours. It begins "
           "with churn: short runs in which each leader is deposed at once. "
           "Scripts then stage the known hard cases of Raft and of each "
           "feature that the node declares, and a majority has to work while a "
           "minority stays down, cut off or slow. If the node keeps an "
           "election timeout of its own, all times are scaled to that."},
    {NULL,
     "Many other runs are composed: each seed draws a workload, a sequence of "
     "overlapping faults, further faults at events, and an ending. Each kind "
     "of fault follows each other kind once before any such pair comes again. "
     "A pass says how many pairs it has reached, and which --runs tries them "
     "all. A failure of such a run names the faults that had struck. The "
     "scripts and the shipped swarms take turns with these runs."},
    {NULL, "In a quiet run, one node is away while the others do a few things. "
           "It returns, may crash at each sync of its recovery, and the "
           "cluster then has to depend on it."},
    {NULL, "A pass needs the required runs: a fixed set with most topics on 3, "
           "4 and 5 nodes. 'raftsim help test-plan' lists them. Without --time "
           "and --runs, the test takes as long as they need, unless it has "
           "failed already. If a budget ends first, the verdict is UNDECIDED. "
           "--runs required makes these runs and no more."},
    {NULL, "A step that breaks a rule about safety fails the test, even if no "
           "harm follows. The test then attacks the cluster from that step on, "
           "to turn the broken rule into a violation."},
    {NULL, "Only properties, promises and rules are checked. Being slow or "
           "lacking a feature is not a failure."},
    {NULL,
     "A black box, which declares that it shows nothing, is held to its "
     "answers alone: they are linearizable, and a write is answered with OK in "
     "time. At the end of each run, a client reads every key that has such a "
     "write. Faults that aim at the leader hit the node that says that it "
     "leads, or else the one that exchanges messages with the most others; no "
     "check relies on that guess. Scenarios that need exact elections are left "
     "out, and a run does not count for its topic if no write was answered "
     "with OK before its faults ended."},
    {NULL,
     "For a Raft in Python or Go, and for an adapter that was built with "
     "--coverage, a pass says how many of its own lines have "
     "run. Those are the lines of its functions that have a statement, "
     "in the files that it has loaded. -v lists the others, and --html shows "
     "their text. A defect there cannot be found, so lower any threshold that "
     "keeps the runs out. With --json, \"lines_ran\" and \"lines_with_code\" "
     "have the counts, and \"lines\" has the lines of each file as in 'raftsim "
     "help protocol'."},
    {NULL,
     "A failure does not end the test. Failures are grouped by cause: "
     "the crash, or the broken rule with the guilty function, or the "
     "kind of stall, or else the check that failed. In a long search, the "
     "first failure is printed at once, on standard error. After the "
     "search, each cause is saved and printed, and then shrunk. The "
     "worst one comes first: its sentence, its guilty line if it is known "
     "('raftsim help explain'), and the command to type next."},
    {NULL, "Every failure is explained, even after the time is up. Shrinking "
           "takes at most 32 runs for each cause of a program, and 3,000 for a "
           "library. 'raftsim shrink' goes further. On a terminal, a bar shows "
           "its progress."},
    {NULL,
     "Before shrinking, each saved failure gets its rate, by which 'replay' "
     "can confirm a fix: up to 150 other seeds of its scenario run, until 5 "
     "have failed. That takes up to 15 seconds for each, or with --time half "
     "of what is left. With --runs, only the failure shown for each cause gets "
     "one, from no more runs than the test made. With --no-shrink, all rates "
     "together take at most a twentieth of those runs. "
     "Unless --time runs out, a stall gets at least 60 seeds, or 12 with a "
     "program, or as many as it needs to fail 5 times. With --no-shrink, "
     "those of a program also end after 10 seconds."},
    {NULL, NULL},
};

static const struct help_line results[] = {
    {"passed", "No run of the topic failed."},
    {"UNSAFE", "A safety property was violated."},
    {"STALLS", "The cluster made no progress, or left a request unanswered, "
               "although it could have."},
    {"DISOBEYS",
     "The node did not obey a setting of a feature that it declares."},
    {"BROKEN", "The node died, hung or broke the contract with the simulator, "
               "or a run was not reproducible."},
    {"DEVIATES",
     "A step broke a safety rule of the paper, and no property was violated in "
     "that run. --allow RULE accepts a departure that is deliberate and safe."},
    {"undecided", "A limit stopped a run, which does not prove a "
                  "stall. The verdict is then not a pass."},
    {"allowed", "Only checks failed that --allow waives."},
    {"known", "Runs failed only for causes that --baseline accepts."},
    {"old", "Runs failed only for causes that the build of --against has too."},
    {"not tested", "The topic's line, which -v prints, says why. With --json, "
                   "each topic also lists the scenarios that were left out, "
                   "with their reasons, as \"omitted\"."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Passed, possibly with known causes and allowed checks. A shard has "
          "passed its part only."},
    {"1",
     "Unsafe, stalls, disobeys or deviates. Or "
     "undecided: the budget ended before the required runs or a follow-up."},
    {"2", "Wrong usage, a file that cannot be read or written, or workers that "
          "refused their work."},
    {"3", "Broken, and nothing worse."},
    {"130", "Interrupted (Ctrl-C). The verdict covers the runs so far."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Test the example Raft in C:"},
    {"raftsim init", NULL},
    {"cc -g -shared -fPIC -I\"$(raftsim --includedir)\" my_*.c -o my.so", NULL},
    {"raftsim test --node ./my.so --runs required", NULL},
    {NULL, "Test the tutorial's Raft in Python:"},
    {"raftsim help example > my_raft.py", NULL},
    {"raftsim help example-node > my_node.py", NULL},
    {"raftsim test --node my_node.py --runs 70", NULL},
    {NULL, "Test it with other seeds, and write a JUnit report:"},
    {"raftsim test --node my_node.py --start-from 500 --junit t.xml --runs 70",
     NULL},
    {NULL,
     "Make the same runs of the built-in Raft on any machine, in two shards:"},
    {"raftsim test --runs 200 --shard 1/2 --json 1.json", NULL},
    {"raftsim test --runs 200 --shard 2/2 --json 2.json", NULL},
    {"raftsim merge 1.json 2.json", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"node", "the Raft to test (default: the built-in Raft)"},
    {"time", "search for this long (default: about a minute)"},
    {"runs", "make N runs, or only those that a pass needs"},
    {"start-from", "try other seeds; 'git' takes them from the commit"},
    {"junit", "write a report for CI"},
    {"html", "write the verdict as a web page"},
    {NULL, NULL},
};

const struct help_section test_page[] = {
    {"DESCRIPTION", description},
    {help_usual_options, common_options},
    {"RESULTS", results},
    {"EXIT STATUS", exit_status},
    {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},
    {NULL, NULL},
};

/* --- tables for the manual ------------------------------------------------ */

static void add_scenario(struct sim_text *text, struct test_scenario scenario)
{
    uint32_t seeds = test_required_seeds(&scenario, TEST_ALL_GENERATED);
    if (seeds == 0) {
        return;
    }
    sim_text_add(text, "%s`%s`", text->size > 0 ? ", " : "", scenario.name);
    if (scenario.rank == TEST_COMPOSED) {
        sim_text_put(text, " (the remaining seeds)");
    } else if (scenario.rank == TEST_QUIET) {
        sim_text_put(text, " (its first seeds)");
    } else if (seeds != 3) {
        sim_text_add(text, " (%s)", sim_count(seeds, "seed").text);
    }
    if (scenario.rank == TEST_QUIET) {
        sim_text_put(text, " (on 3 to 5 nodes)");
    } else if (scenario.max_nodes > 0) {
        sim_text_add(text, " (on %s)",
                     sim_count(scenario.max_nodes, "node").text);
    } else if (scenario.min_nodes > 0) {
        sim_text_add(text, " (on %u nodes or more)",
                     (unsigned)scenario.min_nodes);
    }
    if (scenario.visibility != TEST_ANY_NODE) {
        sim_text_put(text, scenario.visibility == TEST_WITHOUT_STATE
                               ? " (black box)"
                               : " (with state)");
    }
    if (scenario.needs != 0) {
        sim_text_put(text, " (with ");
        features_add(text, scenario.needs);
        sim_text_put(text, ")");
    }
}

static void print_required(FILE *out)
{
    fputs("| topic | scenarios | needs |\n|---|---|---|\n", out);
    for (uint32_t topic = 0; topic < test_n_topics; topic++) {
        const struct test_scenario *scenario = test_topics[topic].scenarios;
        struct sim_text row = {0};
        if (scenario == NULL) {
            continue;
        }
        for (; scenario->name != NULL; scenario++) {
            add_scenario(&row, *scenario);
        }
        sim_text_put(&row, " | ");
        features_add(&row, test_topics[topic].needs);
        fprintf(out, "| %s | %s |\n", test_topics[topic].name, row.bytes);
        free(row.bytes);
    }
}

static void print_attacks(FILE *out)
{
    fputs("| attack | begins | rules |\n|---|---|---|\n", out);
    for (size_t i = 0; i < test_n_attacks; i++) {
        const struct test_attack *attack = &test_attacks[i];
        fprintf(out, "| `%s` | %s | %s", attack->name,
                attack->new_cluster_nodes > 0 ? "on a new cluster"
                                              : "at the broken rule",
                attack->rules[0] == NULL ? "all" : "");
        for (size_t k = 0;
             k < TEST_MAX_ATTACKED_RULES && attack->rules[k] != NULL; k++) {
            fprintf(out, "%s`%s`", k > 0 ? ", " : "", attack->rules[k]);
        }
        fputs(" |\n", out);
    }
}

bool test_print_table(const char *name, FILE *out)
{
    if (strcmp(name, "floor") == 0) {
        print_required(out);
    } else if (strcmp(name, "attacks") == 0) {
        print_attacks(out);
    } else {
        fputs("raftsim: the tables of the page 'test' are floor and attacks\n",
              stderr);
        return false;
    }
    return true;
}
