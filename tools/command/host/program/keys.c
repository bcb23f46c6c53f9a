/* The JSON keys that a node's process may print, in its first declaration and
 * in each output, with their help texts. Any other key is refused. */
#include "tools/command/host/program/program.h"

const struct help_line program_declaration_keys[] = {
    {"stays_alive", "Boolean: the process gets `stop`, also after declaring, "
                    "and is then reused for any node of any run. Nothing may "
                    "carry over; `--double-check 1` tests that."},
    {"forks", "Boolean: it gets the input `fork` when raftsim needs another "
              "process, so that it is loaded only once."},
    {"name", "String for reports: up to 32 letters, digits, '-' and '.'."},
    {"features", "List of `pre_vote`, `check_quorum`, `snapshots`, `members`, "
                 "`joint`, `transfer`, `reads`, `leases` and "
                 "`requests_at_any_node`. The program gets "
                 "only the inputs and topics of those that it names. With the "
                 "last one, a test also sends `change` and `transfer` to nodes "
                 "that do not lead, which have to refuse them."},
    {"screens_requests", "For a kit: `true` if it answers `change` and "
                         "`transfer` itself while the node does not lead."},
    {"learners", "Boolean, with `members`: `false` if it has none. A new voter "
                 "then joins at once, and no change has a learner."},
    {"service",
     "List of the calls that [its own service](#a-service-of-its-own) answers: "
     "`write`; with that, `read`; with both, `append` and `delete`."},
    {"stale_reads",
     "Boolean, with `read` in `service`: a read may return any value that its "
     "key has had. An acknowledged write still has to be read in the end."},
    {"reads_since",
     "It has no effect. Programs that were built with the file of "
     "release 1.4.0 for hashicorp/raft declare it."},
    {"offers", "For a kit: the list of features that its users can declare. "
               "Reports do not suggest the others."},
    {"assumes",
     "List of words. `fifo`: messages keep their order and never come twice. "
     "`ticks`: a deadline need not be an election timeout. `late_messages`: "
     "one answer may hold several events. `first_entry`: the first members are "
     "in entry 1 of term 1, which a program with a `storage` writes itself. "
     "`members_at_commit`: members change when their entry is committed. "
     "`heartbeats_apart`: heartbeats name no previous entry. `steady_clocks`: "
     "its service reads by lease, so portable runs keep the monotonic clocks "
     "together. `commits_on_half`: half of an even number of voters are a "
     "quorum, except in elections and during a change of the members. "
     "`drops_requests`: even a healthy cluster may leave a request "
     "unanswered."},
    {"promises", "List of the settings that it obeys, and is held to: "
                 "`timeouts`, `message_limits`, `catch_up`. With "
                 "`follower_reads`, every member serves reads."},
    {"shows",
     "List of what its answers show: `role`, `vote`, `log`, `commit` (default: "
     "the first three). A property that needs more is not evaluated. `[]` "
     "declares a black box, which needs a `service` that writes and reads. Its "
     "answers have no state, and it is held to its `results` alone."},
    {"claims",
     "For a black box: `[\"leader\"]` if its answers have a `claim`, or "
     "`[\"leader\", \"term\"]`. Faults then hit the node that claims to lead, "
     "and Election Safety is checked by the terms. It may then have the "
     "features `snapshots`, `transfer` and `members`, and answers them in "
     "`orders`. A `change` has the `node` that comes or goes."},
    {"shows_variables",
     "Boolean, with a `storage`: its answers have the Raft's variables as they "
     "are, also in the middle of a change. They need `commit`, up to which "
     "raftsim applies the log. To name a role, the program may print "
     "`[\"role\",\"LeaderState\"]`, and gets `[\"leader\"]`, or `[]` for an "
     "unknown name."},
    {"opaque_messages",
     "Boolean: all its messages have the kind `other`. 'raftsim test' then "
     "names the rules that this turns off."},
    {"storage",
     "String: `raftsim` (default), or what a crash leaves of data that the "
     "program stores itself. `immediate`: everything. `synced`: what was "
     "synced, and a prefix of the rest. `files`: everything, but as `synced` "
     "with /disk/loses_unsynced, which the topic `unsynced` sets."},
    {"calls", "Boolean: it makes system calls. That needs its own `storage`, "
              "which then applies to its files too."},
    {"foresees",
     "Boolean, with `calls`: it is told the results of some calls in advance, "
     "and makes those without waiting for a reply."},
    {"upgrades",
     "Boolean: it has a new version, which it runs if `start` has `upgraded`. "
     "It then gets the action and the topic `upgrade`."},
    {"detects_damage", "Boolean, with `calls`: it notices a flipped bit in its "
                       "files, and then ends or repairs itself. It gets the "
                       "action `corrupt` and the topic `corruption`."},
    {"scratch_files",
     "Boolean: each life begins without files, and their syncs take no time."},
    {"takes_initial",
     "Boolean: despite a `storage`, it can begin with the `term`, `vote` and "
     "`log` of its first `start`. Otherwise it lacks `initial_logs`."},
    {"election_timeout_us",
     "`[shortest, longest]`, if these are constants of its code. Its clock is "
     "then scaled so that they fit the scenario."},
    {"min_nodes", "Number: the smallest cluster in portable runs, such as "
                  "those of 'raftsim test'."},
    {"max_nodes", "Number: the largest cluster, in scenarios that choose among "
                  "several sizes."},
    {"max_commands",
     "Number: roughly the most commands that a portable run sends."},
    {"max_value_bytes", "Number: the largest value in portable runs."},
    {"usual_commands",
     "Number: as `max_commands`, but the runs about size exceed it."},
    {"usual_value_bytes", "Number: the same for `max_value_bytes`."},
    {"max_command_bytes",
     "Number, at least 5: in every run, a longer command or written value is "
     "replaced by a stand-in of this size."},
    {"watches", "Boolean: when a failure is replayed, some inputs have "
                "`\"watch\": true`, and their answers have `watched`."},
    {"watches_ends",
     "Boolean: the same, but `watched` has only `raise`, `wait`, `holds`, "
     "`panic` and `print`, and only the last steps of a run are watched."},
    {"watches_changes",
     "Boolean, beside `watches_ends`: a watched input may have `changes`, a "
     "list of kinds such as `vote`, which `watched` should then have too."},
    {"prints_stack",
     "Boolean: at `SIGWINCH`, it prints its stack and exits. Each frame is a "
     "line `at FILE:LINE, in FUNCTION`, the innermost first."},
    {"marks_prints",
     "Boolean: if `start` has `\"prints\": true`, it writes what its Raft "
     "prints to standard error, between the bytes 14 and 15. That text is "
     "shown only with a failure."},
    {"debugs",
     "Boolean: with `replay --debug`, one input has `debug`, an object that "
     "may name the `function` and `line` of a `watched` statement to stop at. "
     "For the rest of that life, the program may print `[\"debugger\", TEXT]` "
     "before an answer: raftsim shows TEXT and sends `[LINE]`, which the user "
     "has typed. `[\"debugger\"]` quits raftsim. For `[\"gdb\", SCRIPT]`, "
     "raftsim runs gdb with that script, and sends `[PID]`."},
    {"client_programs", "Only for the native kit."},
    {"client_successes", "Only for the native kit."},
    {"lines", "List, as in an answer: the lines that it knows of already."},
    {"binary", "String that names the build, such as by a hash. A saved "
               "failure records it, and `replay` says if it has changed."},
    {"substituted",
     "List of strings: the libraries that its build took in place of those "
     "that its sources ask for. Every verdict names them."},
    {"guesses", "List, as in an answer: those that hold for all runs."},
    {NULL, NULL},
};

const struct help_line program_output_keys[] = {
    {"role",
     "String, required: `follower`, `pre-candidate`, `candidate` or `leader`."},
    {"term", "Number, required: the current term."},
    {"vote", "Number, required: its vote in this term, or 0."},
    {"truncate", "Number: removes the entries from this index on, which may be "
                 "the log's end plus 1."},
    {"append", "List of entries to add to the log, after `truncate`."},
    {"send", "List of messages."},
    {"apply", "List of the newly committed entries, in order, each once after "
              "a start. An entry may have `index` in place of `term`."},
    {"accepted", "For a command, the index at which this answer appends it, or "
                 "`true` if that is not known yet. For a change or transfer, "
                 "`true`. Each of the three needs this key or `rejected`."},
    {"rejected", "The number of the leader to ask instead, 0 if that is "
                 "unknown, `\"later\"` or `\"never\"`."},
    {"deadline_us",
     "Number: when to send `timer`, by the clock of `now_us`. There is one "
     "deadline, which stays until an answer replaces it."},
    {"longest_wait_us",
     "Number: its longest sleep or timeout so far, if that has grown. With it, "
     "raftsim can recognise a livelock early."},
    {"threads", "Number: how many threads it has, for /expect/no_leaks. It may "
                "be left out until that has changed by 3."},
    {"leads", "Boolean, in place of `role` if no more is known."},
    {"commit", "Number: the commit index. It is used only if `shows` lists it, "
               "or if the answer to the very first `start` has it."},
    {"applied", "Number, in place of `apply`: the last applied index."},
    {"unfinished", "Boolean: a thread may be in the middle of a change, "
                   "because it holds a lock, waits for the disk or is held up. "
                   "raftsim then counts a half-made change only once something "
                   "outside the node depends on it, or a restart recovers it."},
    {"sent_to", "List of the nodes to which it has written in this step."},
    {"ready",
     "List of the ids of reads that may now be answered from what is applied."},
    {"refused", "List of objects with `id` and `leader`: earlier reads, and "
                "accepted commands that are certainly in no log."},
    {"results",
     "With a `service`: list of what it told clients. Each has the call's `id` "
     "and an `outcome`: `ok`, `unknown`, or `refused`, perhaps with a "
     "`leader`. A read that is `ok` has the `value`, unless the key has none; "
     "after appends, that is the values joined in their order. Or it has "
     "`values`, all words in the reply that may be one, and `missing` if the "
     "reply may also mean none. Traces and errors show the string `reason`. "
     "The string `mismatch` has the patterns that a reply did not fit; without "
     "an `outcome`, the call still waits. `misfit` is true for a closed port "
     "or an unknown command. `pipelined` is true if calls shared a "
     "connection."},
    {"claim",
     "With `claims`: object with the boolean `leads`, when the node has said "
     "something new about that. If it is true, the object has the `term`, if "
     "that is declared. Otherwise an error may quote the string `text`."},
    {"orders", "With `claims`: list of the results of the inputs `snapshot`, "
               "`transfer` and `change`. Each has `about` (`snapshots`, "
               "`transfer`, `add` or `remove`), an `outcome` and a `reason` as "
               "in `results`, and for a change its `node`."},
    {"snapshot", "Object: `index` and `term` of a snapshot that it has taken "
                 "or installed, and optionally `keep_from` and any `data`."},
    {"store", "List of changes of its own data."},
    {"sync", "Number, larger than the previous one: asks to make all changes "
             "so far durable. The input `synced` tells when they are."},
    {"warning",
     "String: an error that the Raft has survived, such as \"a thread ended "
     "with OSError\". Traces and the explanation of a stall show it."},
    {"held", "String: the file and line, such as \"raft.go:188\", at which it "
             "has begun to hold up a thread. Traces show it."},
    {"polls_at",
     "String: the file and line of a thread that keeps waking for nothing. "
     "'raftsim test' names it if that makes the runs slow."},
    {"exited",
     "Number, with `calls`: the code with which the server has exited on "
     "purpose. raftsim restarts it after an election timeout."},
    {"watched",
     "For an input with `watch`, also beside `crashed` or `invalid`: list of "
     "what statements did, in order. Each has `what`, a `value`, and a `stack` "
     "of the Raft's own frames with `file`, `line` and `function`, innermost "
     "first, and perhaps the compiled file in `build`. `term`, `vote`, `role` "
     "(0 to 3, as listed above), `commit` and "
     "`snapshot` have the new value; `append`, `truncate` and `apply` the "
     "first index; `send` the receiver, and in `message` its position in "
     "`send`, from 0. `write`, `sync` and `read` have a file's path in `text`. "
     "`rename` and `link` also have its new path in `to`. `decide` is the "
     "return of a boolean. `answer` has its position among the `results` that "
     "are ok, and the last return before it; `return` may give that before a "
     "`send` to the node itself. `raise` (a crash), `catch` (value 1: a "
     "network error) and `wait` have a `text`. A `wait` is a thread that is "
     "blocked after the step, with the value 1 at a lock, whose holder may "
     "follow as `holds`. The text of a `raise` with the value 1, and of a "
     "`panic` that the program has survived, says what it does, as in "
     "\"aborts\". Each `print` is one of its last lines. `held` is where the "
     "kit has recently held a thread up; it counts for the step's items that "
     "follow it."},
    {"lines",
     "For the coverage of `raftsim test`, also beside `crashed` or `invalid`: "
     "list of objects with the path of a `file` of the Raft's own source, and "
     "two optional lists of line numbers. `code` has the lines in which a "
     "statement of a function begins. `ran` has those that have just run for "
     "the first time since `start`."},
    {"crashed",
     "String: the error with which the Raft has crashed. The process is then "
     "ended, unless the answer also has `\"stays_alive\": true`. Beside it, "
     "`\"stack_overflow\": true` names the crash after its recursion, and the "
     "string `crash_address` names one that has no stack."},
    {"invalid",
     "String, in place of the state: a state of the Raft that no answer can "
     "show, such as a commit index of -1. The run fails."},
    {"error", "String, as the only key: why it cannot run, although the Raft "
              "is not at fault. raftsim prints it, and exits with 2."},
    {"doubt",
     "Object, also beside `crashed` or `invalid`: a guess that the user's file "
     "for a kit is wrong. If that file's `commands`, `writes`, `appends`, "
     "`deletes`, `reads` or `snapshots`, as `about` says, do not work in a run "
     "without faults either, raftsim prints the `text` and exits with 2."},
    {"guesses", "List of strings, also beside `crashed` or `invalid`: what it "
                "has assumed. The verdict prints them as remarks."},
    {"client_program", "Only for the native kit."},
    {"declare", "Object: the declaration. It counts only in the answer to the "
                "very first `start`, which lacks `life`."},
    {NULL, NULL},
};
