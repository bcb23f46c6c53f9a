/* Tests how the diagnosis picks the statement or thread to blame from traced
 * events of a node's source. Each heuristic has a case that it matches, and the
 * nearest one that it must not match. */
#include <cjson/cJSON.h>
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"
#include "sim/explain/why/blame.h"
#include "tools/command/cli/json_tree.h"
#include "tools/command/triage/diagnosis/diagnosis.h"
#include "tools/command/triage/diagnosis/internal.h"
#include "tools/command/triage/diagnosis/tracing.h"

#define MAX_STEPS 4u

/* These macros write the JSON of traced events, with ' in place of ". Each
 * event is at a line of a.py. */
#define FRAME(function, line)                                                  \
    "{'file':'a.py','function':'" function "','line':" #line "}"
#define ITEM(what, members, frames)                                            \
    "{'what':'" what "'," members "'stack':[" frames "]},"
#define DID(what, value, line)                                                 \
    ITEM(what, "'value':" #value ",", FRAME("f", line))
#define ACCESSES(what, path, line)                                             \
    ITEM(what, "'text':'" path "',", FRAME("f", line))
#define GIVES_PATH(what, path, to)                                             \
    ITEM(what, "'text':'" path "','to':'" to "',", "")
#define REPORTS(what, text, value, line)                                       \
    ITEM(what, "'text':'" text "','value':" #value ",", FRAME("f", line))
#define SENDS(to, message, line)                                               \
    ITEM("send", "'value':" #to ",'message':" #message ",", FRAME("f", line))
#define DECIDES(line, caller, call_line)                                       \
    ITEM("decide", "", FRAME("g", line) "," FRAME(caller, call_line))

struct step {
    uint64_t number; /* also its time */
    const char *items;
    uint32_t node; /* SIM_NONE: node 1 */
};

/* A test case. `found` lists the expected locations, each with its line. */
struct row {
    const char *name;
    const struct sim_blame *blame;
    struct step steps[MAX_STEPS];
    const char *found;
};

/* Replaces each ' by ", in place. */
static char *with_quotes(char *text)
{
    for (char *at = strchr(text, '\''); at != NULL; at = strchr(at, '\'')) {
        *at = '"';
    }
    return text;
}

static void add_location(struct sim_text *text, const char *name,
                         const struct diagnosis_location *location)
{
    if (location->n_frames > 0) {
        sim_text_add(text, "%s%s %" PRIu64, text->size > 0 ? ", " : "", name,
                     location->frames->line);
    }
}

/* Returns the locations in the form of `found`, to be freed. */
static char *describe(const struct diagnosis *diagnosis)
{
    const struct diagnosis_statement *statement = &diagnosis->statement;
    struct sim_text text = {0};
    sim_text_put(&text, "");
    if (statement->location.text != NULL) {
        add_location(&text, sim_state_change_name(statement->kind),
                     &statement->location);
    }
    add_location(&text, "earlier", &statement->earlier);
    add_location(&text, "decision", &statement->decision);
    add_location(&text, "reply", &statement->reply);
    add_location(&text, "decision", &statement->reply_decision);
    add_location(&text, "write", &statement->write);
    add_location(&text, "read", &statement->read);
    for (size_t i = 0; i < diagnosis->n_threads; i++) {
        const struct diagnosis_thread *thread = &diagnosis->threads[i];
        const char *name = thread->catches ? "catches" : "waits";
        name = thread->is_suspect ? "suspect" : name;
        add_location(&text, thread->is_stuck ? "stuck" : name,
                     &thread->location);
        add_location(&text, "holder", &thread->holder);
    }
    return text.bytes;
}

static char *json_of(const struct diagnosis *diagnosis)
{
    struct sim_json_writer json = {0};
    sim_json_open_object(&json, NULL);
    diagnosis_put(&json, diagnosis);
    sim_json_close_object(&json);
    char *text = sim_format("%.*s", (int)json.size, json.text);
    free(json.text);
    return text;
}

static struct diagnosis read_from(const char *text)
{
    cJSON *object = cJSON_Parse(text);
    cr_assert_not_null(object, "%s", text);
    struct diagnosis diagnosis = diagnosis_read(object);
    cJSON_Delete(object);
    return diagnosis;
}

/* Expects the row's locations, also after a round trip through JSON. */
static void expect_row(const struct row *row)
{
    struct source_trace trace = {.items = NULL};
    for (size_t i = 0; i < MAX_STEPS && row->steps[i].items != NULL; i++) {
        const struct step *step = &row->steps[i];
        char *output =
            with_quotes(sim_format("{'watched':[%s{}]}", step->items));
        tracing_add_step(
            &trace,
            (struct traced_step){step->number, step->number,
                                 .node = step->node > 0 ? step->node : 1},
            output);
        cr_assert_eq(trace.end[-1].what, TRACED_OTHER, "%s", output);
        cr_assert_eq(trace.end[-1].step.number, step->number, "%s", output);
        free(output);
    }
    struct diagnosis made = diagnosis__find(row->blame, &trace);
    tracing_free(&trace);
    char *json = json_of(&made);
    struct diagnosis read = read_from(json);
    char *texts[] = {describe(&made), describe(&read), json_of(&read)};
    cr_expect_str_eq(texts[0], row->found, "%s: %s", row->name, texts[0]);
    cr_expect_str_eq(texts[1], texts[0], "%s", row->name);
    cr_expect_str_eq(texts[2], json, "%s", row->name);
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        free(texts[i]);
    }
    free(json);
    diagnosis_clear(&made);
    diagnosis_clear(&read);
}

#define EXPECT_ROWS(rows)                                                      \
    for (size_t i = 0; i < sizeof(rows) / sizeof *(rows); i++) {               \
        expect_row(&(rows)[i]);                                                \
    }

/* Fields of a sim_blame: node 1 is blamed for these changes, seen in step 5. */
#define BLAMES(count, ...)                                                     \
    .led_there = true, .node = 1, .changes = {__VA_ARGS__},                    \
    .n_changes = (count), .from_step = 3, .change_step = 5

Test(diagnosis, the_statement_is_the_one_that_made_the_change)
{
    static const struct sim_blame vote = {
        BLAMES(1, {SIM_STATE_CHANGE_VOTE, 2})};
    static const struct sim_blame send = {
        BLAMES(1, {SIM_STATE_CHANGE_SEND, 1})};
    static const struct sim_blame log = {BLAMES(
        2, {SIM_STATE_CHANGE_TRUNCATE, 4}, {SIM_STATE_CHANGE_APPEND, 4})};
    static const struct row rows[] = {
        {"the last of two",
         &vote,
         {{5, .items = DID("vote", 2, 10) DID("vote", 2, 11)}},
         "vote 11"},
        {"another value", &vote, {{5, .items = DID("vote", 3, 10)}}, ""},
        {"another node", &vote, {{5, .items = DID("vote", 2, 10), 2}}, ""},
        {"it shows late", &vote, {{3, .items = DID("vote", 2, 10)}}, "vote 10"},
        {"too late", &vote, {{2, .items = DID("vote", 2, 10)}}, ""},
        {"after it has shown", &vote, {{6, .items = DID("vote", 2, 10)}}, ""},
        {"it has no line",
         &vote,
         {{5, .items = ITEM("vote", "'value':2,", "")}},
         ""},
        {"a message by its position",
         &send,
         {{5, .items = SENDS(2, 1, 10) SENDS(2, 2, 11)}},
         "send 10"},
        {"a message of an earlier step",
         &send,
         {{4, .items = SENDS(2, 1, 10)}},
         ""},
        {"the likelier change",
         &log,
         {{5, .items = DID("truncate", 4, 10) DID("append", 4, 11)}},
         "truncate 10"},
        {"the other change",
         &log,
         {{5, .items = DID("append", 4, 11)}},
         "append 11"},
        {"an append shows late",
         &log,
         {{3, .items = DID("append", 4, 11)}},
         "append 11"},
        {"a truncation shows late, with the append",
         &log,
         {{3, .items = DID("truncate", 4, 10)},
          {5, .items = DID("append", 4, 11)}},
         "truncate 10"},
        {"an earlier truncation of other entries",
         &log,
         {{3, .items = DID("truncate", 6, 10)},
          {5, .items = DID("append", 4, 11)}},
         "append 11"},
        {"a truncation in two turns",
         &log,
         {{5, .items = DID("truncate", 6, 10)}},
         "truncate 10"},
        {"a crash comes first",
         &vote,
         {{5, .items = DID("vote", 2, 10) REPORTS("raise", "KeyError", 0, 11)}},
         "raise 11"},
        {"two nodes crash in one step, and the first ends the run",
         &vote,
         {{5, .items = REPORTS("raise", "KeyError", 0, 11)},
          {5, .items = REPORTS("raise", "OSError", 0, 12), 2}},
         "raise 11"},
        {"the run has gone on after it",
         &vote,
         {{4, .items = REPORTS("raise", "KeyError", 0, 11)},
          {5, .items = DID("vote", 2, 10)}},
         "vote 10"},
    };
    EXPECT_ROWS(rows);
}

Test(diagnosis, an_apply_out_of_order)
{
    static const struct sim_blame late = {
        BLAMES(1, {SIM_STATE_CHANGE_APPLY, 5})};
    static const struct sim_blame early = {
        BLAMES(1, {SIM_STATE_CHANGE_APPLY, 5}), .applied_early = true};
    static const struct row rows[] = {
        {"another line has overtaken it",
         &late,
         {{4, .items = DID("apply", 5, 10) DID("apply", 9, 20)},
          {5, .items = DID("apply", 5, 11)}},
         "apply 11, earlier 20"},
        {"one line does both",
         &late,
         {{5, .items = DID("apply", 9, 10) DID("apply", 5, 10)}},
         "apply 10"},
        {"it comes too early, and again in its turn",
         &early,
         {{5, .items =
                  DID("apply", 5, 20) DID("apply", 4, 10) DID("apply", 5, 10)}},
         "apply 20"},
    };
    EXPECT_ROWS(rows);
}

Test(diagnosis, what_the_statement_relied_on)
{
    static const struct sim_blame commit = {
        BLAMES(1, {SIM_STATE_CHANGE_COMMIT, 2}), .reply_node = 2, .reply_to = 1,
        .reply_step = 4};
#define COMMITS DID("commit", 2, 10)
    static const struct row rows[] = {
        {"the last answer",
         &commit,
         {{5, .items = DECIDES(20, "f", 8) DECIDES(21, "f", 9) COMMITS}},
         "commit 10, decision 21"},
        {"an answer to another function",
         &commit,
         {{5, .items = DECIDES(20, "h", 9) COMMITS}},
         "commit 10"},
        {"an answer to a later line",
         &commit,
         {{5, .items = DECIDES(20, "f", 11) COMMITS}},
         "commit 10"},
        {"a later answer",
         &commit,
         {{5, .items = COMMITS DECIDES(20, "f", 9)}},
         "commit 10"},
        {"the reply",
         &commit,
         {{4, .items = DECIDES(20, "f", 29) SENDS(1, 0, 30) SENDS(3, 1, 31), 2},
          {5, .items = COMMITS}},
         "commit 10, reply 30, decision 20"},
        {"either of two messages may be the reply",
         &commit,
         {{4, .items = SENDS(1, 0, 30) SENDS(1, 1, 31), 2},
          {5, .items = COMMITS}},
         "commit 10"},
    };
    EXPECT_ROWS(rows);
}

/* Node 1 votes in step 5, and restarts in step 20 without the vote. */
#define LOST_VOTE                                                              \
    BLAMES(1, {SIM_STATE_CHANGE_VOTE, 2}), .was_lost = true, .step = 20
#define VOTES DID("vote", 2, 10)
#define RESTART {20, .items = ACCESSES("read", "data/state", 30)}

Test(diagnosis, a_reply_before_the_sync_is_shown_with_the_write)
{
    static const struct sim_blame early = {LOST_VOTE, .until_step = 10,
                                           .reply_node = 1, .reply_to = 2,
                                           .reply_step = 5};
    static const struct row rows[] = {
        {"the write follows the reply",
         &early,
         {{5,
           .items = VOTES SENDS(2, 0, 15) ACCESSES("write", "data/state", 20)},
          RESTART},
         "send 15, write 20"},
        {"the write is in a later step",
         &early,
         {{5, .items = SENDS(2, 0, 15)},
          {6, .items = ACCESSES("write", "data/state", 20)},
          RESTART},
         "send 15, write 20"},
        {"a log for people is not that write",
         &early,
         {{5, .items = SENDS(2, 0, 15) ACCESSES("write", "debug.log", 20)},
          RESTART},
         "send 15"},
        {"a message to another node is not the reply",
         &early,
         {{5, .items = VOTES SENDS(3, 0, 15)}, RESTART},
         "vote 10"},
    };
    EXPECT_ROWS(rows);
}

Test(diagnosis, a_lost_change_is_followed_through_renames)
{
    static const struct sim_blame keeps_files = {LOST_VOTE, .kept_files = true};
    static const struct sim_blame lost = {LOST_VOTE};
    static const struct row rows[] = {
        {"in place",
         &keeps_files,
         {{5, .items = VOTES ACCESSES("write", "data/state", 20)}, RESTART},
         "vote 10, write 20, read 30"},
        {"the crash has lost writes",
         &lost,
         {{5, .items = VOTES ACCESSES("write", "data/state", 20)}, RESTART},
         "vote 10, write 20"},
        {"a write before the change",
         &keeps_files,
         {{5, .items = ACCESSES("write", "data/state", 20) VOTES}, RESTART},
         "vote 10"},
        {"only a sync",
         &keeps_files,
         {{5, .items = VOTES ACCESSES("sync", "data/state", 21)}, RESTART},
         "vote 10, write 21"},
        {"a rename, whatever the name",
         &keeps_files,
         {{5, .items = VOTES ACCESSES("write", "log", 19)
                  ACCESSES("write", "x", 20)},
          {7, .items = GIVES_PATH("rename", "x", "data/state")},
          RESTART},
         "vote 10, write 20, read 30"},
        {"a temporary name that is never renamed",
         &keeps_files,
         {{5, .items = VOTES ACCESSES("write", "data/state.tmp", 20)}, RESTART},
         "vote 10"},
        {"a rename before the write",
         &keeps_files,
         {{5, .items = VOTES GIVES_PATH("rename", "x", "data/state")
                  ACCESSES("write", "x", 20)},
          RESTART},
         "vote 10"},
        {"a rename on another node",
         &keeps_files,
         {{5, .items = VOTES ACCESSES("write", "x", 20)},
          {7, .items = GIVES_PATH("rename", "x", "data/state"), 2},
          RESTART},
         "vote 10"},
        {"two renames",
         &keeps_files,
         {{5, .items = VOTES ACCESSES("write", "x", 20) GIVES_PATH(
                  "rename", "x", "y") GIVES_PATH("rename", "y", "data/state")},
          RESTART},
         "vote 10, write 20, read 30"},
        {"another file has taken its name",
         &keeps_files,
         {{5, .items = VOTES ACCESSES("write", "x", 20) GIVES_PATH(
                  "rename", "x", "y") GIVES_PATH("rename", "x", "data/state")},
          RESTART},
         "vote 10"},
        {"a link leaves it its name",
         &keeps_files,
         {{5, .items = VOTES ACCESSES("write", "x", 20) GIVES_PATH(
                  "link", "x", "y") GIVES_PATH("link", "x", "data/state")},
          RESTART},
         "vote 10, write 20, read 30"},
        {"its folder is renamed",
         &keeps_files,
         {{5, .items = VOTES ACCESSES("write", "d/state", 20)
                  GIVES_PATH("rename", "d", "data")},
          RESTART},
         "vote 10, write 20, read 30"},
        {"a folder whose name begins alike",
         &keeps_files,
         {{5, .items = VOTES ACCESSES("write", "da/state", 20)
                  GIVES_PATH("rename", "d", "dat")},
          RESTART},
         "vote 10"},
        {"it is read before the restart only",
         &keeps_files,
         {{5,
           .items = VOTES ACCESSES("write", "x", 20) ACCESSES("read", "x", 21)},
          RESTART},
         "vote 10"},
    };
    EXPECT_ROWS(rows);
}

Test(diagnosis, a_vote_that_was_cleared)
{
#define VOTED .voted = {1, 2}, .voted_step = 3, .vote_until_step = 9
#define CLEARS DID("vote", 0, 11)
#define VOTES_AGAIN                                                            \
    {                                                                          \
        5, .items = DID("vote", 3, 12)                                         \
    }
    static const struct sim_blame twice = {
        BLAMES(1, {SIM_STATE_CHANGE_VOTE, 3}), VOTED};
    static const struct sim_blame lost = {LOST_VOTE, VOTED};
    static const struct row rows[] = {
        {"within its term",
         &twice,
         {{3, .items = VOTES}, {4, .items = CLEARS}, VOTES_AGAIN},
         "vote 11"},
        {"for a new term",
         &twice,
         {{3, .items = VOTES},
          {4, .items = CLEARS DID("term", 2, 13)},
          VOTES_AGAIN},
         "vote 12"},
        {"it is given again",
         &twice,
         {{3, .items = VOTES}, {4, .items = CLEARS VOTES}, VOTES_AGAIN},
         "vote 12"},
        {"the variable has it from an older term",
         &twice,
         {{1, .items = VOTES},
          {2, .items = DID("term", 1, 13)},
          {4, .items = CLEARS},
          VOTES_AGAIN},
         "vote 11"},
        {"that older vote is cleared",
         &twice,
         {{1, .items = VOTES},
          {2, .items = DID("term", 1, 13) CLEARS},
          VOTES_AGAIN},
         "vote 12"},
        {"it is saved",
         &lost,
         {{5, .items = VOTES},
          {6, .items = CLEARS ACCESSES("write", "data/state", 20)},
          RESTART},
         "vote 11"},
        {"only a log for people follows",
         &lost,
         {{5, .items = VOTES},
          {6, .items = CLEARS ACCESSES("write", "log", 20)},
          RESTART},
         "vote 10"},
    };
    EXPECT_ROWS(rows);
}

Test(diagnosis, the_threads_at_the_end)
{
#define AT_END .trace_from = {0, 2, 2}, .stuck_since_us = 3
#define LOCKS REPORTS("wait", "waits for a lock", 1, 10)
#define SLEEPS REPORTS("wait", "sleeps", 0, 11)
#define HOLDS(line) REPORTS("holds", "", 0, line)
#define CATCHES(text, of_network) REPORTS("catch", text, of_network, 12)
    static const struct sim_blame stall = {AT_END};
    static const struct sim_blame found = {
        BLAMES(1, {SIM_STATE_CHANGE_VOTE, 2}), AT_END};
    static const struct row rows[] = {
        {"a lock that is held all the time comes first",
         &stall,
         {{3, .items = SLEEPS LOCKS HOLDS(20)},
          {9, .items = SLEEPS LOCKS HOLDS(20)}},
         "stuck 10, holder 20, waits 11"},
        {"its holder goes on",
         &stall,
         {{3, .items = LOCKS HOLDS(20)}, {9, .items = LOCKS HOLDS(21)}},
         "waits 10, holder 21"},
        {"it was free in between",
         &stall,
         {{3, .items = LOCKS}, {5, .items = ""}, {9, .items = LOCKS}},
         "waits 10"},
        {"it is held only of late",
         &stall,
         {{4, .items = LOCKS}, {9, .items = LOCKS}},
         "waits 10"},
        {"a wait that is over",
         &stall,
         {{3, .items = LOCKS}, {9, .items = SLEEPS}},
         "waits 11"},
        {"two nodes wait alike",
         &stall,
         {{8, .items = SLEEPS}, {9, .items = SLEEPS, 2}},
         "waits 11"},
        {"a node that is down", &stall, {{9, .items = SLEEPS, 3}}, ""},
        {"an exception with any values",
         &stall,
         {{9, .items = SLEEPS CATCHES("E: 1", 0) CATCHES("E: 2", 0)
                  CATCHES("E: 3", 0)}},
         "suspect 12, waits 11"},
        {"different exceptions",
         &stall,
         {{9,
           .items = CATCHES("E: 1", 0) CATCHES("E: 2", 0) CATCHES("F: 3", 0)}},
         ""},
        {"an error of the network",
         &stall,
         {{9, .items = CATCHES("E", 1) CATCHES("E", 1) CATCHES("E", 1)}},
         "catches 12"},
        {"a statement hides ordinary waits",
         &found,
         {{3, .items = LOCKS}, {5, .items = VOTES SLEEPS LOCKS}},
         "vote 10, stuck 10"},
        {"no statement was found", &found, {{5, .items = SLEEPS}}, "waits 11"},
    };
    EXPECT_ROWS(rows);
}

Test(diagnosis, the_first_location_is_the_likeliest_to_be_wrong)
{
#define AT(line) "'file':'a.py','line':" #line
    static const struct {
        const char *members;
        uint64_t line; /* 0: none */
    } rows[] = {
        {"'led_there':true,'statement':{" AT(1) "}", 1},
        {"'led_there':false,'statement':{" AT(1) "}", 0},
        {"'led_there':true,'statement':{" AT(1) ",'write':{" AT(2) "}}", 2},
        {"'threads':[{'stuck':true," AT(3) "}]", 3},
        {"'threads':[{'stuck':false," AT(3) "}]", 0},
        {"'threads':[{'stuck':true," AT(3) ",'holder':{" AT(4) "}}]", 4},
        {"'threads':[{'stuck':true," AT(3) ",'holder':{}}]", 3},
        /* A report may have been damaged. */
        {"'led_there':true,'statement':{'file':1,'line':1}", 0},
        {"'node':1e9,'statement':[],'threads':{'a':1,'b':{'nodes':[-1,999]}}",
         0},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char *text =
            with_quotes(sim_format("{'diagnosis':{%s}}", rows[i].members));
        struct diagnosis diagnosis = read_from(text);
        const struct diagnosis_location *location =
            diagnosis_first_location(&diagnosis);
        cr_expect_eq(location != NULL ? location->frames->line : 0,
                     rows[i].line, "%s", text);
        diagnosis_clear(&diagnosis);
        free(text);
    }
}
