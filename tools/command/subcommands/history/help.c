/* The page 'raftsim help check-history', without its options. */
#include "tools/command/cli/help.h"

static const struct help_line description[] = {
    {NULL,
     "Reads what the clients of a system recorded ('-' is standard input), and "
     "tells for each FILE whether it is linearizable: whether each operation "
     "can have taken effect at one moment between its start and its end, so "
     "that all results fit. Each key is a register of its own. The system can "
     "be of any kind; no scenario is run. Histories of sets, queues, counters, "
     "locks or transactions are refused."},
    {NULL,
     "If there is no such order, raftsim says so at once. Then it prints "
     "operations that contradict each other, whatever the others did in that "
     "time, and only those that are needed for that. Where it matters when a "
     "value was written, it adds the writes of that value in that time, and "
     "the last one before."},
    {NULL,
     "An operation that never ended, or whose result is unknown, may have "
     "happened at any time after its start, or never. A history in which no "
     "operation has a result is refused."},
    {NULL,
     "Every line that is not blank is checked, or counted in the output as "
     "skipped, or refused with its number. Fields that raftsim does not know "
     "are ignored, and named in the output."},
    {NULL, NULL},
};

static const struct help_line formats[] = {
    {NULL, "The format is recognized by the content."},
    {"JSON Lines", "one operation a line, in any order:"},
    {"{\"client\": 1, \"kind\": \"write\", \"key\": \"x\", \"value\": 5, "
     "\"start\": 0.25, \"end\": 0.5}",
     NULL},
    {"  kind",
     "read (or get), write (put, set), append, compare_and_set (cas)"},
    {"  key", "left out in all operations if there is one register"},
    {"  value", "the value that was read, written or appended; null: the key "
                "has no value"},
    {"  expected, succeeded",
     "of a compare_and_set: the old value that it asks for, and true or false"},
    {"  start, end",
     "times on one clock, as numbers in any unit. Without \"end\", the result "
     "is unknown. Leave out operations that certainly did not happen."},
    {"Jepsen", "its history in EDN, or the same events in JSON:"},
    {"{:process 0, :type :invoke, :f :write, :key \"x\", :value 5}", NULL},
    {"{:process 0, :type :ok, :f :write, :key \"x\", :value 5}", NULL},
    {"  :process", "a client's number or name. Events of the nemesis are "
                   "skipped."},
    {"  :type", "invoke, then ok, fail (did not happen) or info (unknown)"},
    {"  :f", "as \"kind\" above; the value of a cas is [old new]"},
    {"  :value",
     "that of the ok counts, as in Knossos; without one, that of the "
     "invocation. Without :key, values are [key value] if all invocations have "
     "that form, reads as [key nil]."},
    {"Jepsen's log",
     "lines that end with such an event: 0 :invoke :read nil. Other lines are "
     "skipped, and so is the analysis after the run."},
    {"raftsim", "a trace of 'raftsim run --trace FILE --trace-format jsonl'"},
    {NULL, NULL},
};

static const struct help_line values[] = {
    {NULL, "Values are equal as EDN or JSON defines it. The order within maps "
           "and sets does not count, nor how a number is written."},
    {"1 and 1.0", "the same in JSON, different in EDN and in Jepsen's log"},
    {"5 and \"5\"", "the same in JSON Lines, different in all other formats"},
    {"nil, null",
     "the key has no value. Unlike Knossos, raftsim does not accept a read of "
     "nil while the key has one."},
    {"\"\" and []", "no value in JSON Lines, and in a history of Jepsen's that "
                    "has get or append; otherwise values of their own"},
    {"append", "adds an item to a key that holds lists, and text to any other"},
    {NULL, NULL},
};

static const struct help_line json_output[] = {
    {NULL, "With --json, each FILE gives one object:"},
    {"history", "the path as given"},
    {"linearizable", "true or false; null if this is not known"},
    {"operations, keys", "how many there are"},
    {"unknown, failed", "how many operations have no result, and how many "
                        "certainly did not happen"},
    {"keys_not_evaluated", "how many of the keys reached --max-steps"},
    {"steps", "how many steps the search took"},
    {"contradiction", "if it is not linearizable:"},
    {"  key", "the key; null if there is one register"},
    {"  operations",
     "each with client, kind, value, first_line, last_line, ended (false: the "
     "result is unknown) and source (true: it is listed because it writes a "
     "value that another one needs); a compare_and_set also with expected and "
     "succeeded"},
    {"  from_start", "whether it matters which value the key had at first"},
    {"  smallest", "false if --max-steps was reached before it was known that "
                   "all of them are needed"},
    {"  message", "why no order fits, in words that may change"},
    {"skipped", "a list of reason, count and first_line. The reasons are "
                "comment, nemesis, info (an info event that ends no "
                "operation), no_event, analysis and other_record."},
    {"ignored_fields", "their names, the first 16"},
    {"remarks", "hints, in words that may change"},
    {"problem", "if the file is refused: line (0: not even opened) and "
                "message"},
    {NULL, NULL},
};

static const struct help_line exit_status[] = {
    {"0", "Every history is linearizable."},
    {"1", "A history is not linearizable, or was not evaluated to the end."},
    {"2", "Wrong usage, or a FILE that cannot be read or is refused."},
    {NULL, "With several files, the exit status is the highest of theirs."},
    {NULL, NULL},
};

static const struct help_line examples[] = {
    {NULL, "Check a write, and a later read that misses it:"},
    {"echo '{\"kind\": \"write\", \"value\": 5, \"start\": 0, \"end\": 1}' > "
     "a.jsonl",
     NULL},
    {"echo '{\"kind\": \"read\", \"value\": null, \"start\": 2, \"end\": 3}' > "
     "b.jsonl",
     NULL},
    {"cat a.jsonl b.jsonl | raftsim check-history -", NULL},
    {NULL, "Check what the clients of a simulated run saw:"},
    {"raftsim run leader-crash --trace run.jsonl --trace-format jsonl", NULL},
    {"raftsim check-history run.jsonl", NULL},
    {NULL, NULL},
};

static const struct help_line common_options[] = {
    {"initial-value", "the value that every key has at first"},
    {"max-steps", "limit the search for each key to N steps"},
    {"json", "print a line of JSON for each file"},
    {NULL, NULL},
};

const struct help_section check_history_page[] = {
    {"DESCRIPTION", description}, {help_usual_options, common_options},
    {"FORMATS", formats},         {"VALUES", values},
    {"JSON OUTPUT", json_output}, {"EXIT STATUS", exit_status},
    {"EXAMPLES", examples},       {NULL, NULL},
};
