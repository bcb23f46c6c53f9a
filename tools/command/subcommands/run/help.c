/* The page 'raftsim help run', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "Runs each FILE ('-' is standard input, a folder stands for the *.json "
     "files in it) to its end and prints one screen: the faults and leaders "
     "with their simulated times, how often each of the paper's five "
     "properties was checked, a hash over every step, and whether the run met "
     "the scenario's expectations."},
    {NULL,
     "The first violation of a property ends a run. A failed run has the same "
     "layout. It adds what went wrong, and the commands that repeat and "
     "explain it. --details and -v add the rest of the summary, with the last "
     "20 steps before the violation. Client histories are checked at the end "
     "of a run, if nothing was violated before."},
    {NULL,
     "With several files, the last lines name each failure, with the command "
     "that reproduces it. If GITHUB_ACTIONS is 'true', the first 10 failures "
     "are also printed as annotations."},
    {NULL,
     "A property that was never evaluated is marked as such, because the run "
     "did not confirm it. A run that reached few coverage points (split votes, "
     "log conflicts, crashes in between) proves little, so --details says how "
     "many it reached."},
    {NULL,
     "What had no effect is listed as well: steps that changed nothing, "
     "nemeses that never struck, clients that reached no server, and "
     "expectations that were met before their time began. --strict makes a "
     "failure of it. That also holds for a shrunk scenario that has missed the "
     "situation of its failure, which even --quiet prints."},
    {NULL,
     "The same scenario and seed give the same run, event for event. An "
     "implementation that depends on anything else, such as an address, "
     "uninitialised memory, a clock or static state left by an earlier run, "
     "breaks this guarantee. --double-check finds it: two simulations in one "
     "process, each with its own memory, take turns, and each step of one must "
     "equal the other's to the last byte. This takes about twice as long as "
     "one run."},
    {NULL,
     "With --guided and --json, a line with the \"seed\" and the \"draws\" of "
     "a run precedes it, unless it draws what its seed draws."},
    {NULL,
     "Options may follow files, and may be shortened as long as they stay "
     "unambiguous; '--' ends them."},
    {NULL, NULL},
};

static const struct help_line waits[] = {
    {NULL, "A read counts as 'by lease' if it was a read_lease with "
           "lease_reads on, and a leader answered in the same step. A "
           "leader's other answers are 'by ReadIndex', those of other nodes "
           "'by followers', and read_log is 'by the log'. A node's own "
           "service counts apart. 'reads failed' counts the refusals and "
           "timeouts of all but the last kind."},
    {NULL, "Latencies include retries, and percentiles are less than 1% too "
           "high. 'no answer for' is the longest time in which clients "
           "waited for one kind of operation, and none got an answer. "
           "'longest wait' names the client that went longest without an "
           "answer, even across operations that it gave up. It gives the "
           "first of these reasons that applies:"},
    {"1.", "Its session was closed."},
    {"2.", "For a third of the wait no node that can lead had a working "
           "majority, or for half of it clients reached no node of that "
           "majority."},
    {"3.", "There was no leader, or its server was down, paused, cut off, or "
           "had a faulty disk or links; the longest of these counts."},
    {"4.", "Its server was not a member."},
    {"5.", "The scenario's disks or links are slow enough to explain the "
           "wait; 'can take' is their limit."},
    {"6.", "More entries were waiting than there are clients."},
    {NULL, NULL},
};

static const struct help_line json[] = {
    {NULL, "Most fields are named after the lines of --details. These are "
           "not:"},
    {"node, substituted", "--node or 'builtin'; each substituted library"},
    {"guesses", "assumptions about a program, or leaks, as after 'Remark:'"},
    {"shrunk_with", "that key of the scenario, if it has it"},
    {"raftsim_changed",
     "true if it was made for an earlier machine, so that its run may differ"},
    {"drawn", "'drew': each value by its path"},
    {"lacks, is_without", "'lacks': required, optional; with joint_consensus "
                          "for 'joint'"},
    {"needs_builtin",
     "true if the key other_rafts needs the built-in Raft; with any unmet "
     "need, a safe run's verdict is not_tested"},
    {"leaderless_us", "'availability', with observed_us, recoveries, "
                      "longest_recovery_us, and their sum recovery_us"},
    {"unrecovered", "faults without a recovery at the end; unrecovered_us is "
                    "the time since the oldest"},
    {"wishes", "'requests' made; wishes_true are completed (a transfer: when "
               "its target leads), and wishes_refused rejected"},
    {"proposals", "commands of 'clients', with proposals_answered"},
    {"reads", "the sum of reads_by_lease, reads_by_read_index and "
              "reads_by_followers; beside it are reads_through_log, "
              "reads_refused and reads_timed_out"},
    {"latencies", "by operation; longest_without_us is 'no answer for'"},
    {"latencies_by_node", "how long clients waited at each node, for an "
                          "answer or a refusal, or in vain (unanswered)"},
    {"longest_wait",
     "its reason is session_closed, no_majority, majority_out_of_reach, "
     "no_leader, node_down, node_paused, clients_cut_off, leader_cut_off, "
     "node_cut_off, disk, links, not_member, backlog or no_answer"},
    {"overloaded_waits", "the waits of 'backlog'; backlog is the number of "
                         "entries at the last one"},
    {"situations", "how often each coverage point was reached"},
    {"properties", "their table; partly marks those that raftsim helps keep"},
    {"not_tested",
     "reads, answers, state_machine, apply_order, fresh_reads; state for a "
     "black box, whose counts of leaders, terms and commits are 0; progress "
     "and success if its client programs have shown neither"},
    {"rules_off", "each with name, kind and reason"},
    {"breaches", "up to eight broken safety rules, each where it was first "
                 "broken: rule, time_us and node"},
    {"violation", "headline is its first line, text the paragraph, and stall "
                  "no_leader, no_commit, follower_behind, never_caught_up, "
                  "no_write_served, old_leader or keeps_exiting"},
    {"headline", "beside contract, if that describes a defect of the Raft"},
    {"diagnosis", "the stack of a crash or a hang, and what the nodes printed "
                  "last, as for 'raftsim explain'"},
    {"expectations",
     "each with a pointer into the scenario, a title, a text "
     "and a result, which is met, missed or not_checked; if one "
     "that you have stated is not checked, verdict is not_evaluated"},
    {"remarks", "each with a permanent id, a pointer into the scenario and a "
                "text; if --strict fails a single run for them, verdict is "
                "tested_nothing"},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Run a shipped scenario with seed 7:"},
    {"raftsim run leader-crash --seed 7", NULL},
    {NULL, "Read what happened, step by step:"},
    {"raftsim run leader-crash --trace - | more", NULL},
    {NULL, "Run every scenario, and save the results for a program:"},
    {"raftsim run --json scenarios > results.jsonl", NULL},
    {NULL, "Run a hundred seeds:"},
    {"raftsim run swarm --seeds 1..100", NULL},
    {NULL, "Run until a seed fails:"},
    {"raftsim run swarm --until-failure", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"node", "the Raft to run (default: the built-in Raft)"},
    {"seed", "use this seed instead of the scenario's own"},
    {"seeds", "run each of these seeds"},
    {"set", "change a key of the scenario, such as nodes=3"},
    {"details", "print the whole summary; -v adds the trace"},
    {"trace", "write every step to FILE; '-' prints them"},
    {"json", "print the summary as JSON"},
    {NULL, NULL},
};

const struct help_section run_page[] = {
    {"DESCRIPTION", description},   {help_usual_options, common_options},
    {"READS AND WAITS", waits},     {"JSON OUTPUT", json},
    {"EXIT STATUS", help_run_exit}, {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},         {NULL, NULL},
};
