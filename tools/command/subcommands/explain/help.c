/* The page 'raftsim help explain', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "Runs the scenario FILE ('-' is standard input) as 'raftsim run' does, or "
     "a saved FAILURE from its recorded decisions as 'raftsim replay' does, up "
     "to the violation of a property. From there it walks back through "
     "what each fact rests on:"},
    {"a leader", "the votes that it counted"},
    {"a vote", "the candidate that asked for it"},
    {"a committed entry", "the nodes that stored it"},
    {"an entry", "the leader that appended it"},
    {"a restart", "the crash before it"},
    {"a client's answer", "the server that gave it"},
    {NULL,
     "It prints the steps nearest to the violation, about two dozen lines, in "
     "the order in which they happened. Heartbeats and everything else that "
     "changed nothing are left out."},
    {NULL,
     "Then it says what was violated, and which rule of the paper or the "
     "dissertation was broken, if a single step can be seen to break one: the "
     "first rule on the way to the violation that can lead to it, or else the "
     "first in the run. "
     "The guilty step is the last one near the violation that breaks this "
     "rule, if possible of the node that the violation names. If a "
     "broken rule is the only failure (--rules), the walk begins at that "
     "step."},
    {NULL,
     "If the cluster made no progress, there is no step to walk back from. "
     "Tables then show how the stall began, the state and the members of each "
     "node, its timers and requests, and the messages of each link. The report "
     "cites a rule only if a node broke it."},
    {NULL,
     "If expectations of the scenario were missed, it prints the same "
     "tables about the time of one of them. --json has the tables of each."},
    {NULL,
     "All of that is observed from outside, so it works for every Raft. For "
     "one in Python or Go, the run is then repeated, and the state is read "
     "after each statement of the guilty step. This shows the "
     "statement that made the guilty change or sent the guilty message, with "
     "its callers, the lines that led to the call, and the last function with "
     "a boolean result that it relied "
     "on. If a restart lost something, it is the statement that made "
     "the lost change, with the write to a file that followed and the read at "
     "the restart. If a vote was cleared within its term, it is the statement "
     "that cleared it. The mistake is often in a condition or a call next to "
     "it. After a stall, the output shows where threads are stuck, which "
     "thread holds their lock, and the exceptions that they keep catching. If "
     "the "
     "statement is not known, none is shown."},
    {NULL, "For an adapter that was built with -g, the guilty step is repeated "
           "in copies of the process. That shows the statement in its library, "
           "with the callers; see 'raftsim help adapters'."},
    {NULL, "With --step N, it prints that step's trace instead, and a table of "
           "all nodes after it. A log shows the term of each entry, as in "
           "Figure 7 of the paper. In long logs, one column stands for all "
           "consecutive entries that look alike. 'raftsim run --trace - "
           "--step-numbers' lists the steps."},
    {NULL, "What a program prints on standard error is left out, unless "
           "RAFTSIM_PRINTS is set."},
    {NULL, NULL},
};

static const struct help_line output[] = {
    {NULL,
     "Each line has the virtual time in seconds, the number of the step (the "
     "latest one at that time), the node ('--' marks events outside the nodes) "
     "and what happened there. If a step breaks a rule, the line says so after "
     "'though', and is red on a terminal:"},
    {"[   0.227609]       51  2   votes for 1 in term 1; the candidate's",
     NULL},
    {"                           log is empty, its own is empty, though", NULL},
    {"                           it had voted for 2 in this term", NULL},
    {"Entry 8 of term 3", "the entry with index 8"},
    {"(/nemeses/5)", "the position in the scenario of the fault that caused a "
                     "crash, or a partition that lost one of these messages"},
    {"until 1.2 s",
     "when a fault ended; without it, a lasting fault did not end"},
    {"stored by",
     "the nodes that acknowledged an entry, as the leader received "
     "it"},
    {"votes", "the votes that arrived, as the leader received them"},
    {NULL, NULL},
};

static const struct help_line json_output[] = {
    {NULL, "With --json, the output is one object:"},
    {"file, seed", "the file as given; the seed as a string"},
    {"verdict",
     "as 'raftsim run --json' has it, and so are \"violation\", "
     "\"unmet\", \"contract\", \"headline\", \"node\" and \"substituted\""},
    {"run_steps, run_time_us", "how long the run was: \"steps\" and "
                               "\"virtual_time_us\" of 'raftsim run --json'"},
    {"property", "what the violated property promises, or null"},
    {"unmet", "each item can have \"in_the_way\": the tables about its time, "
              "as text; and "
              "\"cut_short\" if the run ended before it was due"},
    {"in_the_way", "the same for a cluster that makes no progress"},
    {"traced", "whether a way back was found; if not, \"steps\" has at most "
               "the step of the violation"},
    {"steps",
     "the steps that led there, in the order in which they happened: "
     "\"step\", \"time_us\", \"node\" (null for an event outside the "
     "nodes), \"breach\" (whether it breaks a rule) and \"text\"; of a "
     "node also its \"role\", the \"input\" that it was given, \"from\" "
     "whom if that was a message, the "
     "\"message\" if the step is about one that leaves, and the name of "
     "the \"rule\" that it breaks. These names never change"},
    {"steps_left_out", "how many more --all would show"},
    {"rule", "the rule that was broken, or null"},
    {"first_breach",
     "the step that broke it, in the same form, or null. It is the guilty step "
     "only if the diagnosis has \"led_there\""},
    {"diagnosis",
     "what 'raftsim test' and 'raftsim view' show too; any key may be missing. "
     "The \"step\" and \"node\" to blame, the \"rule\", a \"headline\", and "
     "whether the failure was traced back to it (\"led_there\"). "
     "A stall has its \"clue\" with its tables as text, and an \"exchange\" if "
     "one kind of request keeps failing. If that is answered wrongly, and no "
     "rule "
     "is to blame, the step is that of the last answer. "
     "\"statement\" is a place, and says \"what\" it did, as the protocol of "
     "programs names that, also as a \"text\", in which \"step\" it ran, and "
     "whether that was \"lost\". With \"symptom\", it may only be where the "
     "harm shows. It can have the places of the \"harm\" that followed, the "
     "\"decision\", a thread that was \"held\" up, an \"earlier\" apply or "
     "return, the \"write\", the "
     "\"read\" and the \"reply\" that it "
     "has miscounted, which may have a \"decision\" too; or of where memory "
     "was \"allocated\" and \"freed\". "
     "Each of \"threads\" is a place with \"what\" (\"wait\", \"catch\" or "
     "\"panic\"), "
     "\"text\", \"nodes\", \"count\", \"stuck\", \"suspect\" (stuck, or an "
     "exception that is no error of the network) and the place of a lock's "
     "\"holder\". A place has \"file\", \"line\" and \"function\", the same "
     "for its \"callers\", and lines of \"source\" from \"source_from\" on, "
     "which the first caller of \"statement\" has too. Its line is 0 if only "
     "the function is known, and \"hint\" then says how to get lines. It also "
     "warns of a source that is newer than its build. \"shared\" names "
     "the static variables that several nodes have written to. Each of "
     "\"printed\" has "
     "a \"node\" and its last \"lines\", with their \"steps\". That of a "
     "client program has its number as \"program\", and the node 0. With "
     "\"ends_at_finding\", the lines after a program's finding are left out"},
    {"remarks", "as for 'raftsim run'; of a scenario only"},
    {"repeat", "the command that repeats the run"},
    {NULL, "If the run is as expected, the fields from \"traced\" to "
           "\"first_breach\" are missing. Texts may change."},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "A violation or a broken contract was explained, or the last steps "
          "before a node ended its process were shown, or the step of --step."},
    {"1", "No property was violated. The run met the scenario's expectations, "
          "or only missed some of them, which is explained."},
    {"2", "Wrong usage, a file that cannot be read, an invalid scenario, or a "
          "--step that the run does not complete."},
    {"3", "The node ended its process, and the file is not a saved failure of "
          "that; or memory ran out."},
    {"130", "Interrupted (Ctrl-C) before a violation."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Explain a stale read under a lease that lasted too long:"},
    {"raftsim explain lease-beyond-drift", NULL},
    {NULL, "Explain the run of another seed:"},
    {"raftsim explain wiped-disk --seed 4711", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"node", "the Raft to run; a saved failure names its own"},
    {"seed", "use this seed instead of the scenario's own"},
    {"all", "print every step that led to the failure"},
    {"step", "print the state and log of each node after step N"},
    {"when", "also find the moment that decided the failure"},
    {"format", "print text, json or mermaid"},
    {NULL, NULL},
};

const struct help_section explain_page[] = {
    {"DESCRIPTION", description}, {help_usual_options, common_options},
    {"OUTPUT", output},           {"JSON OUTPUT", json_output},
    {"EXIT STATUS", exit_status}, {"ENVIRONMENT", help_environment},
    {"EXAMPLES", examples},       {NULL, NULL},
};
