/* Nodes that are programs: what --node runs, and what is said of programs that
 * do not keep to the protocol. Most of them are shell scripts, which start at
 * once. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/commands/shell_harness.h"
#include "tools/load/program_child.h"

/* $follower is a node that does what $DOES says. */
static const char prelude[] =
    "scenarios=$RAFTSIM_SOURCE/scenarios\n"
    "follower=$RAFTSIM_SOURCE/tests/nodes/follower.sh\n"
    "template=$RAFTSIM_SOURCE/tools/nodes/template.py\n"
    "echo '{\"description\": \"x\", \"duration\": \"500ms\", \"workload\": "
    "{\"clients\": 0}}' >x.json\n"
    "run() { $RAFTSIM run \"$@\" 2>&1; }\n"
    "export DOES=:\n";

/* Not a wrapper of the interpreter, which takes longer than that. */
#define PYTHON "python=$(python3 -c 'import sys; print(sys.executable)'); "

#define EXPECT_ALL(list)                                                       \
    shell_expect_all(prelude, list, sizeof(list) / sizeof((list)[0]))

Test(program, elects_and_commits)
{
    static const struct shell_expectation list[] = {
        {PYTHON
         "echo '{\"description\": \"x\", \"duration\": \"1s\", \"faults\": "
         "[{\"at\": \"400ms\", \"crash\": \"leader\", \"for\": \"200ms\"}]}' "
         ">y.json; run y.json --double-check 1 --node \"$python $template\" "
         ">o || cat o; grep -E 'elected|twice|Durable|AS EX' o",
         0,
         " leaders 2 elected, highest term 2\n"
         " double check run twice, identical in every step\n"
         " holds Durable before Acknowledged (paper, Figure 2) "},
    };
    EXPECT_ALL(list);
}

/* The template, but a follower always replaces what it has. */
Test(program, learns_which_step_was_wrong)
{
    static const struct shell_expectation list[] = {
        {PYTHON
         "sed 's/if self.term_at(before + 1 + i) != .*/if True:/' $template "
         ">cuts.py; $RAFTSIM explain $scenarios/leader-crash.json --seed 17 "
         "--node \"$python cuts.py\" 2>/dev/null | tr -s ' \\n' ' ' >o; "
         "for words in 'dropped committed entry 16 ' ' Broken in Step [0-9]*, "
         "node [0-9]: deletes entry 16 '; do grep -c \"$words\" o; done",
         0, "1\n1\n"},
        /* One by one: a run takes seconds. */
        {"$RAFTSIM sweep x.json --seeds 1..3 --node \"sh $follower\" --json r "
         ">o 2>&1; grep -o '\"single\":true' r; "
         "grep -c '\"batches\":.*\"3\",' r",
         0, "\"single\":true\n1\n"},
    };
    EXPECT_ALL(list);
}

/* Inputs and answers take turns there. */
Test(program, answers_as_its_page_says)
{
    static const struct shell_expectation list[] = {
        {"sed -n '/^```json/,/^```/{/^{/p;}' "
         "$RAFTSIM_SOURCE/tools/nodes/README.md >all; "
         "sed -n 'n;p' all >answers; sed -n 'p;n' all | python3 $template | "
         "diff answers - && wc -l <answers",
         0, "2\n"},
    };
    EXPECT_ALL(list);
}

/* A name, a path and a command line are told apart. */
Test(program, is_found)
{
    static const struct shell_expectation list[] = {
        {"cp $follower own; chmod +x own; run x.json --node ./own", 1,
         "no leader"},
        {"mkdir 'a b'; cp $follower 'a b/c'; run x.json --node \"sh 'a b/c'\"",
         1, "no leader"},
        {"mkdir 'a b'; cp $NODES/tick.so 'a b'; run x.json --node "
         "'./a b/tick.so'",
         0, "AS EXPECTED"},
        {"run x.json --node 'no-such-program x'", 2,
         "raftsim: --node 'no-such-program x': there is no program "
         "no-such-program\n"},
        {"run x.json --node 'sh x | tee y'", 2, "not a single command"},
        {"run x.json --node ./x.json", 3, "cannot load ./x.json"},
        {"run x.json --node ./", 3, "cannot load ./"},
    };
    EXPECT_ALL(list);
}

#define DOES(what) "export DOES='" what "'; "
#define RUN "run x.json --json --node \"sh $follower\""

Test(program, is_named_if_it_does_not_keep_to_the_protocol)
{
    static const struct shell_expectation list[] = {
        {DOES("echo no way >&2; exit 1") RUN, 3,
         "node 1: the program ended with exit code 1: no way\""},
        {DOES("printf \"TypeError: x\\n at y\\nNode\" >&2; exit 1") RUN, 3,
         "exit code 1: TypeError: x\""},
        {DOES("kill -ABRT $$") RUN, 3,
         "node 1: the program was killed by SIGABRT"},
        {DOES("echo hello; read -r x") RUN, 3, "; it printed: hello"},
        {DOES("echo []; read -r x") RUN, 3, "a list is not an answer"},
        {DOES("echo \"{\\\"role\\\": \\\"follow\\\", \\\"term\\\": 0, "
              "\\\"vote\\\": 0}\"; read -r x") RUN,
         3, "/role: \\\"follow\\\" is not known here; write \\\"follower\\\""},
        {DOES("printf \"hello\\n{}\\n\"") RUN, 3,
         "node 1: the program printed more than one line for one input: hello"},
    };
    EXPECT_ALL(list);
}

Test(program, is_not_waited_for_without_end)
{
    char *const argv[] = {"sh", "-c", "exec sleep 60", NULL};
    char *const closes[] = {"sh", "-c", "exec >&-; read x; read x", NULL};
    struct program_child child = {.patience_s = 1, .quiet = true};
    char *line;
    cr_assert(program_child_start(&child, argv));
    cr_expect_not(program_child_ask(&child, "{}\n", 3, &line));
    cr_expect_not_null(strstr(child.problem, "did not answer within 1 s"));
    program_child_end(&child);
    child = (struct program_child){.patience_s = 20, .quiet = true};
    cr_assert(program_child_start(&child, closes));
    cr_expect_not(program_child_ask(&child, "{}\n", 3, &line));
    cr_expect_str_eq(child.problem,
                     "the program closed its output without an answer");
    program_child_end(&child);
}

/* Here programs of a program, which only the end of their input can reach. */
Test(program, ends_with_a_killed_raftsim)
{
    static const struct shell_expectation list[] = {
        {DOES("echo $$ >>pids") "echo \"sh $follower; :\" >outer; touch pids\n"
                                "echo '{\"description\": \"x\", \"duration\": "
                                "\"9999s\"}' >x.json\n"
                                "$RAFTSIM run x.json --node 'sh outer' >o 2>&1 "
                                "& pid=$!\n"
                                "while [ \"$(sort -u pids | wc -l)\" -lt 3 ]; "
                                "do sleep 0.1; done\n"
                                "kill -9 $pid; for one in $(sort -u pids); do\n"
                                "while kill -0 $one; do sleep 0.1; done; done "
                                "2>&1; echo all ended",
         0, "all ended"},
    };
    EXPECT_ALL(list);
}

/* Ctrl-C and timeout(1) reach all processes of a group. */
Test(program, is_not_interrupted_itself)
{
    static const struct shell_expectation list[] = {
        {DOES(
             "case $input in *node??1,*) sleep 4 ;; esac") "timeout -s INT "
                                                           "2"
                                                           " " SHELL_AT_TERMINAL
                                                           "$RAFTSIM run "
                                                           "x.json --node \"sh "
                                                           "$follower\" 2>&1 | "
                                                           "tail -n 3",
         0, "INTERRUPTED"},
    };
    EXPECT_ALL(list);
}

#define ENDS DOES("[ $n -lt 3 ] || { echo late >&2; exit 7; }")
#define SWEEP                                                                  \
    "$RAFTSIM sweep x.json --seeds 1..2 -j 2 --node \"sh $follower\" "         \
    "--failures f >o 2>&1; "

/* As with any other node. */
Test(program, goes_the_whole_way)
{
    static const struct shell_expectation list[] = {
        {ENDS SWEEP "cat o", 0, "the program ended with exit code 7: late"},
        {ENDS SWEEP "$RAFTSIM replay f/x-1.json 2>&1", 3,
         "STILL FAILING in the same way"},
        {ENDS SWEEP "$RAFTSIM explain f/x-1.json 2>&1", 0, "exit code 7: late"},
        {ENDS SWEEP "$RAFTSIM shrink f/x-1.json --time 2s -o min.json 2>&1; "
                    "run min.json --node \"sh $follower\"",
         3, "exit code 7: late"},
        {ENDS RUN " --double-check 1", 3,
         "node 1: the program ended with exit code 7: late"},
    };
    EXPECT_ALL(list);
}

/* What it leaves in a file is there in the next run. */
Test(program, may_not_remember)
{
    static const struct shell_expectation list[] = {
        {DOES("read -r k <n; echo $((k + 1)) >n; wait_us=$((300000 + "
              "k))") "echo 0 >n; " RUN " --double-check 1",
         3, "not_repeatable"},
        /* At some time of its own: that is what is wrong with it. */
        {DOES("read -r k <n; echo $((k + 1)) >n; [ $k -lt 20 ] || exit "
              "7") "echo 0 >n; " RUN " --double-check 1",
         3, "the program ended with exit code 7"},
    };
    EXPECT_ALL(list);
}
