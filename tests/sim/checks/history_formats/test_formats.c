/* Tests the reader of client histories (Jepsen's EDN and logs, JSON Lines and
 * traces): which spellings it accepts, and how it reports invalid files. */
#include <criterion/criterion.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/history_formats/formats.h"
#include "sim/checks/history_formats/operations.h"
#include "sim/checks/history_formats/value.h"
#include "sim/engine/random/prng.h"
#include "tests/support/effort.h"
#include "tests/support/sim_harness.h"

/* Reads a text. The result has a `problem` if it is refused. */
static void read_text(struct operations *operations, const char *text)
{
    *operations = operations_new(text, strlen(text));
    bool is_read = formats_read(operations, &(struct data_value){0});
    cr_assert_eq(is_read, operations->problem == NULL);
}

/* Returns a copy with `to` in place of each `from`, to be freed. */
static char *replace(const char *text, const char *from, const char *to)
{
    cr_assert_not_null(text);
    struct sim_text copy = {0};
    for (const char *at; (at = strstr(text, from)) != NULL;
         text = at + strlen(from)) {
        sim_text_add(&copy, "%.*s%s", (int)(at - text), text, to);
    }
    sim_text_put(&copy, text);
    return copy.bytes;
}

/* --- refusals ------------------------------------------------------------- */

/* These parts of files have ' in place of ". */
#define EVENT(type, rest) "{:process 1, :type :" type ", " rest "}\n"
#define INVOKE EVENT("invoke", ":f :read")
#define OP(f, invoked, ok)                                                     \
    EVENT("invoke", ":f :" f " :value " invoked)                               \
    EVENT("ok", ":f :" f " :value " ok)
#define LINE(kind, rest) "{'kind': '" kind "', " rest "}\n"
#define WRITE(more) LINE("write", "'value': 5, 'start': 1, 'end': 2" more)
#define LOG "jepsen.util - 0 :invoke :write 1\njepsen.util - 0 :ok :write 1\n"
#define RUN "{'record': 'run'}\n"
#define CALL(value)                                                            \
    "{'record': 'call', 'operation': 1, 'kind': 'write', 'key': 'k', " value   \
    ": 'v'}\n"

#define NO_TRANSACTIONS "transactions are not supported"

/* Invalid files, each with the line and the message of its error. */
static const struct refusal {
    const char *text;
    size_t line;
    const char *message; /* A part of the problem. */
} refusals[] = {
    {INVOKE "{:process 1", 2, "this bracket is never closed"},
    {"\n[" INVOKE, 2, "this bracket is never closed"},
    {INVOKE INVOKE, 2, "has not ended"},
    {INVOKE EVENT("done", ":f :read"), 2, "not 'done'"},
    {EVENT("ok", ":f :read :value 1"), 1, "has begun none"},
    {EVENT("invoke", ":value 1"), 1, "needs :f"},
    {"{:thread 1, :type :invoke, :f :read}", 1, ":process; unknown here: :thr"},
    {INVOKE EVENT("ok", ":f :read"), 2, "needs :value"},
    {OP("cas", "1", "1"), 2, "a list of two"},
    {OP("write", "1", "1") OP("read", "[1 nil]", "[1 1]"), 1, "[key value]"},
    {OP("cas", "[1 2 3]", "[1 2 3]") OP("read", "[1 nil]", "[1 3]"), 1,
     "[key [old new]]"},
    {OP("read", "[1 nil]", "[2 nil]"), 2, "another key"},
    {OP("read", "nil", "{:a 1 :b}"), 2, "a value is missing here"},
    /* Models other than a register. */
    {EVENT("invoke", ":f :incr"), 1, "'incr' is not a known"},
    {OP("add", "1", "1"), 1, "only registers are checked"},
    {OP("enqueue", "1", "1"), 1, "only registers are checked"},
    {OP("append", "1", "1") OP("read", "nil", "#{1}"), 4, "reads a set"},
    {LOG "reader :invoke :dequeue nil\n", 3, "only registers"},
    /* Transactions, whatever else their events have or lack. */
    {EVENT("invoke", ":f :txn"), 1, NO_TRANSACTIONS},
    {EVENT("invoke", ":value [[:append :x 1] [:r :y nil]]"), 1,
     NO_TRANSACTIONS},
    {EVENT("invoke", ":f :mop :value [[:r 1 nil]]"), 1, NO_TRANSACTIONS},
    {EVENT("ok", ":value [[:r 1 [3]]]"), 1, NO_TRANSACTIONS},
    {"{:type :ok, :f :txn, :value []}", 1, NO_TRANSACTIONS},
    {"{'process': 0, 'type': 'invoke', 'value': [['w', 'x', 1]]}", 1,
     NO_TRANSACTIONS},
    {OP("write", "[[:w 1 2]]", "[[:w 1 2]]"), 1, NO_TRANSACTIONS},
    {OP("write", "[[:w 1 2] [:w 2 3]]", "[[:w 1 2] [:w 2 3]]"), 1,
     NO_TRANSACTIONS},
    {OP("write", "[7 [[:w 1 2]]]", "[7 [[:w 1 2]]]"), 1, NO_TRANSACTIONS},
    {OP("write", "1", "1") EVENT("invoke", ":value [[:r 1 nil]]"), 3,
     NO_TRANSACTIONS},
    {LOG "jepsen.util - 0 :invoke :txn [[:r 1 nil]]\n", 3, NO_TRANSACTIONS},
    {LINE("txn", "'start': 1, 'end': 2"), 1, NO_TRANSACTIONS},
    /* JSON Lines. */
    {WRITE("") LINE("write", "'value': 5, 'start': 'now'"), 2,
     "'now' is not a number"},
    {LINE("write", "'value': 5, 'start': 1e"), 1, "'1e' is not a number"},
    {LINE("write", "'value': 5, 'start': -1"), 1, "'-1' is not a number"},
    {LINE("write", "'value': 5, 'start': 1.2.3"), 1, "is not a number"},
    {LINE("write", "'value': 5, 'start': 2e19"), 1, "is not a number"},
    {WRITE("") LINE("write", "'value': 5, 'start': 3, 'end': 2"), 2,
     "ends before it starts"},
    {WRITE("") LINE("read", "'result': 5, 'start': 1, 'end': 2"), 2,
     "needs \"value\"; unknown here: \"result\""},
    {WRITE("") LINE("read", "'value': 5, 'start': 1, 'stop': 2"), 2,
     "a read with a value needs \"end\"; unknown here: \"stop\""},
    {WRITE("") LINE("read", "'value': 4, 'start': 2, 'end': null"), 2,
     "needs a time as \"end\""},
    {WRITE("") LINE("cas",
                    "'value': 4, 'expected': 7, 'succeeded': true, 'start': 2"),
     2, "that succeeded needs \"end\""},
    {WRITE(", 'succeeded': false"), 1, "\"succeeded\": false"},
    {LINE("cas", "'value': 5, 'start': 1, 'end': 2"), 1, "needs \"expected\""},
    {WRITE(", 'value': 6"), 1, "given twice"},
    {LINE("write", "'value': None, 'start': 1"), 1, "not a value in JSON"},
    {WRITE("") WRITE(", 'key': 1"), 2, "in line 1 has none"},
    {WRITE("") "{}", 2, "neither an event"},
    {WRITE("") INVOKE, 2, "files of their own"},
    /* Text around the history. */
    {"// on Monday\n" WRITE(""), 1, "a comment"},
    {WRITE("") "# on Monday\n" WRITE(""), 2, "a comment"},
    {"```json\n" WRITE("") "```\n", 1, "a fence of Markdown"},
    {"History\n" OP("write", "1", "1"), 1, "in braces"},
    /* Logs and traces. */
    {LOG "jepsen.util - 1 :invoke :write [1\n", 3, "never closed"},
    {LOG "jepsen.util - 1 :invoke :write a b\n", 3, "more than one value"},
    {LOG "jepsen.util - 1 :invoke", 3, "which operation"},
    {LOG "jepsen.core - Analyzing\n" LOG, 4, "a file of its own"},
    {RUN CALL("'valeu'"), 2, "unknown here: \"valeu\""},
    {RUN CALL("'value'") RUN, 3, "a file of its own"},
    {"\x1f\x8b\x08", 1, "gunzip -c FILE"},
};

Test(formats, a_refusal_names_the_line_and_the_reason)
{
    for (size_t i = 0; i < sizeof refusals / sizeof *refusals; i++) {
        const struct refusal *refusal = &refusals[i];
        char *text = replace(refusal->text, "'", "\"");
        struct operations operations;
        read_text(&operations, text);
        cr_assert_not_null(operations.problem, "%s", text);
        cr_expect_not_null(strstr(operations.problem, refusal->message),
                           "%s: %s", text, operations.problem);
        cr_expect_eq(operations_line(&operations, operations.problem_at),
                     refusal->line, "%s", text);
        operations_free(&operations);
        free(text);
    }
}

/* --- files as people save them -------------------------------------------- */

/* Returns the operations of a text and what was skipped, with their lines, to
 * be freed. */
static char *describe(const char *text)
{
    struct operations operations;
    struct sim_text out = {0};
    read_text(&operations, text);
    cr_assert(operations.problem == NULL && operations.count > 0, "%s", text);
    for (size_t i = 0; i < operations.count; i++) {
        const struct operation *each = &operations.items[i];
        const uint64_t ids[] = {each->client, each->request.key,
                                each->request.value, each->request.expected,
                                each->result.value};
        sim_text_add(
            &out, "\nlines %zu %zu, kind %d, outcome %d, events %d %d:",
            operations_line(&operations, each->began_at),
            operations_line(&operations, each->ended_at), each->request.kind,
            each->outcome, (int)each->began, (int)each->ended);
        for (size_t k = 0; k < sizeof ids / sizeof *ids; k++) {
            sim_text_put(&out, " ");
            value_add(&out, &operations, ids[k]);
        }
    }
    for (size_t i = 0; i < SKIP_COUNT; i++) {
        sim_text_add(&out, "\n%s: %zu", skip_texts[i].id,
                     operations.notes.skipped[i].count);
    }
    operations_free(&operations);
    return out.bytes;
}

/* Expects `variant` to give the same operations as `text`. Frees `variant`. */
static void expect_alike(const char *text, char *variant)
{
    char *expected = describe(text);
    char *found = describe(variant);
    cr_expect_str_eq(found, expected, "%s", variant);
    free(found);
    free(expected);
    free(variant);
}

#define BYTE_ORDER_MARK "\xef\xbb\xbf"

/* Expects a log to be read alike with colours, and with an error after each
 * value and spaces for tabs. */
static void expect_log_variants(const char *text)
{
    struct sim_text coloured = {0};
    struct sim_text with_errors = {0};
    for (const char *at = text; *at != '\0'; at = strchr(at, '\n') + 1) {
        char *line = sim_format("%.*s", (int)strcspn(at, "\n"), at);
        sim_text_add(&coloured,
                     strstr(line, "INFO") != NULL ? "\x1b[32m%s\x1b[0m\n"
                                                  : "%s\n",
                     line);
        sim_text_add(&with_errors,
                     strstr(line, ":ok") != NULL ? "%s\tslow\n" : "%s\n", line);
        free(line);
    }
    expect_alike(text, coloured.bytes);
    expect_alike(text, replace(with_errors.bytes, "\t", "  "));
    free(with_errors.bytes);
}

Test(formats, line_ends_and_marks_make_no_difference)
{
    static const char *const names[] = {
        "appended.edn",     "initial-value.edn",   "lost-append.jsonl",
        "lost-update.edn",  "named-client.edn",    "overlapping-reads.jsonl",
        "stale-read.jsonl", "unknown-outcome.log", "with-analysis.log"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        size_t size = 0;
        char *text = harness_read_file(
            sim_phrase("tests/histories/%s", names[i]).text, &size);
        expect_alike(text, sim_format(BYTE_ORDER_MARK "%s", text));
        expect_alike(text, replace(text, "\n{", "\n" BYTE_ORDER_MARK "{"));
        expect_alike(text, replace(text, "\n", "\r\n"));
        expect_alike(text, replace(text, "\n", "\r"));
        expect_alike(text, replace(text, "\n", " \n  "));
        expect_alike(text, sim_format("%.*s", (int)size - 1, text));
        expect_alike(text, sim_format("%s\n\n", text));
        if (strstr(names[i], ".log") != NULL) {
            expect_log_variants(text);
        }
        free(text);
    }
}

/* --- times ---------------------------------------------------------------- */

/* Appends a time of `nanos` / 1e9, with its point at a random position and the
 * exponent that makes up for that. */
static void add_time(struct sim_text *text, uint64_t nanos,
                     struct sim_prng *prng)
{
    struct sim_phrase digits = sim_phrase("%llu", (unsigned long long)nanos);
    int n = (int)strlen(digits.text);
    int point = (int)sim_prng_between(prng, 1, (uint64_t)n);
    int exponent = n - point - 9;
    sim_text_add(text, "%.*s%s%s", point, digits.text, point < n ? "." : "",
                 digits.text + point);
    if (exponent != 0) {
        sim_text_add(text, sim_prng_below(prng, 2) == 0 ? "e%d" : "E%+03d",
                     exponent);
    }
}

/* A double could not distinguish these times. */
Test(formats, times_are_ordered_exactly_in_any_spelling)
{
    for (uint64_t seed = 1; seed <= effort(2000); seed++) {
        struct sim_prng prng = sim_prng_stream(seed, SIM_STREAM_SCENARIO, 0, 0);
        uint64_t end =
            1 + sim_prng_below(&prng, UINT64_C(2) << sim_prng_below(&prng, 62));
        uint64_t start = end - 1 + sim_prng_below(&prng, 3);
        struct sim_text text = {0};
        sim_text_put(
            &text,
            "{\"kind\": \"write\", \"value\": 1, \"start\": 0, \"end\": ");
        add_time(&text, end, &prng);
        sim_text_put(&text, "}{\"kind\": \"read\", \"start\": ");
        add_time(&text, start, &prng);
        sim_text_put(&text, "}");
        struct operations operations;
        read_text(&operations, text.bytes);
        cr_assert_null(operations.problem, "%s", text.bytes);
        cr_assert_eq(operations.items[0].ended < operations.items[1].began,
                     end < start, "%s", text.bytes);
        operations_free(&operations);
        free(text.bytes);
    }
}
