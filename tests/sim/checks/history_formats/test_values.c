/* Which values of a recorded history are equal, and which operation gets them.
 * Each test writes a small history and asks whether it is linearizable. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/history_formats/formats.h"
#include "sim/checks/history_formats/operations.h"
#include "sim/checks/linearizability/linearizability.h"
#include "sim/engine/random/prng.h"
#include "tests/support/effort.h"

/* Returns whether a valid history is linearizable, and frees `text`. */
static bool is_linearizable(char *text)
{
    struct operations operations = operations_new(text, strlen(text));
    cr_assert(formats_read(&operations, &(struct data_value){0}), "%s: %s",
              text, operations.problem);
    uint32_t *numbers = NULL;
    struct sim_history *history = operations_history(&operations, &numbers);
    struct sim_linearizability found;
    sim_linearizability_check(history, 1000, &found);
    bool is_good = found.verdict == SIM_LINEARIZABLE;
    sim_linearizability_free(&found);
    sim_history_free(history);
    free(numbers);
    operations_free(&operations);
    free(text);
    return is_good;
}

/* Returns whether a read of `read` can follow a write of `written`. */
static bool are_equal(enum format format, const char *written, const char *read)
{
    if (format == FORMAT_EDN) {
        return is_linearizable(
            sim_format("{:process 0 :type :invoke :f :write :value %s}"
                       "{:process 0 :type :ok :f :write}"
                       "{:process 0 :type :invoke :f :read :value nil}"
                       "{:process 0 :type :ok :f :read :value %s}",
                       written, read));
    }
    if (format == FORMAT_JSON) {
        return is_linearizable(
            sim_format("{\"process\": 0, \"type\": \"invoke\", \"f\": "
                       "\"write\", \"value\": %s}"
                       "{\"process\": 0, \"type\": \"ok\"}"
                       "{\"process\": 0, \"type\": \"invoke\", \"f\": "
                       "\"read\", \"value\": null}"
                       "{\"process\": 0, \"type\": \"ok\", \"value\": %s}",
                       written, read));
    }
    return is_linearizable(sim_format(
        "{\"kind\": \"write\", \"value\": %s, \"start\": 0, \"end\": 1}"
        "{\"kind\": \"read\", \"value\": %s, \"start\": 2, \"end\": 3}",
        written, read));
}

#define MAX_SPELLINGS 3

/* Expects the spellings in one row to be equal, and to differ from all other
 * rows. An empty row is the last. */
static void expect_rows(enum format format,
                        const char *const (*rows)[MAX_SPELLINGS])
{
    size_t n = 0;
    while (rows[n / MAX_SPELLINGS][0] != NULL) {
        n += MAX_SPELLINGS;
    }
    for (size_t i = 0; i < n * n; i++) {
        size_t one = i / n;
        size_t other = i % n;
        const char *a = rows[one / MAX_SPELLINGS][one % MAX_SPELLINGS];
        const char *b = rows[other / MAX_SPELLINGS][other % MAX_SPELLINGS];
        if (a != NULL && b != NULL &&
            are_equal(format, a, b) !=
                (one / MAX_SPELLINGS == other / MAX_SPELLINGS)) {
            cr_expect_fail("%s and %s", a, b);
        }
    }
}

/* clang-format off */
Test(values, equality_in_edn)
{
    static const char *const rows[][MAX_SPELLINGS] = {
        {"nil"}, {":nil"}, {"\"nil\""}, {"\"\""}, {"[]", "()"}, {"#{}"}, {"{}"},
        {"7", "7N", "+7"}, {"\"7\"", "\"\\u0037\""}, {"7.0", "7.00", "0.7e1"},
        {"7M", "7.0M"}, {"-7"}, {"0", "-0"}, {":a"}, {":A"}, {"a"}, {"\"a\""},
        {"\\a"}, {"true"}, {"\"true\""}, {"[7]", "(7)"}, {"[\"7\"]"}, {"#{7}"},
        {"[[7]]"}, {"[1 2]"}, {"[2 1]"}, {"[\"1 2\"]"}, {"#{1 2}", "#{2, 1}"},
        {"{1 2}"}, {"{2 1}"}, {"{\"a\" :b}"}, {"{\"a\" b}"},
        {"{:a #{1 [2]}, :b 3}", "{:b 3 :a #{(2) 1} #_4}"}, {"#uuid \"a\""},
        {"[[\"a\\\" \\\"b\"]]"}, {"[[\"a\" \"b\"]]"}, {"9007199254740993"},
        {"9007199254740992"}, {"##Inf"}, {NULL}};
    expect_rows(FORMAT_EDN, rows);
}

Test(values, equality_in_json)
{
    static const char *const rows[][MAX_SPELLINGS] = {
        {"null"}, {"\"null\""}, {"\"\""}, {"[]"}, {"{}"}, {"7", "7.0", "70e-1"},
        {"\"7\""}, {"0", "-0.0", "0e9"}, {"0.05", "5e-2"}, {"0.5"},
        {"1e40", "10e39"}, {"1e-40", "0.1e-39"}, {"true"}, {"\"true\""},
        {"{\"a\": 1, \"b\": 2}", "{\"b\":2,\"a\":1.0}"}, {"{\"a\": 2, \"b\": 1}"},
        {"[null]"}, {"[\"\"]"}, {NULL}};
    expect_rows(FORMAT_JSON, rows);
}

Test(values, equality_in_json_lines)
{
    static const char *const rows[][MAX_SPELLINGS] = {
        {"null", "\"\"", "[]"}, {"5", "\"5\"", "5.0"}, {"[5]", "[\"5\"]"},
        {"\"1.10\""}, {"\"1.1\""}, {"true", "\"true\""},
        {"{\"a\": 1, \"b\": 2}", "{\"b\":2,\"a\":1.0}"}, {NULL}};
    expect_rows(FORMAT_LINES, rows);
    cr_expect(are_equal(FORMAT_LINES, "1.50", "\"1.50\""));
}
/* clang-format on */

/* Appends a nested value in EDN, which `seed` decides, in a spelling that
 * `style` draws. Its leftmost number is `first`. */
/* NOLINTNEXTLINE(misc-no-recursion): values are nested. */
static void add_value(struct sim_text *text, uint64_t seed, unsigned depth,
                      int first, struct sim_prng *style)
{
    static const char *const brackets[][2] = {
        {"#{", "}"}, {"{", "}"}, {"[", "]"}, {"(", ")"}};
    if (depth == 0) {
        sim_text_add(text, sim_prng_below(style, 2) == 0 ? "%d" : "+%dN",
                     first);
        return;
    }
    struct sim_prng shape =
        sim_prng_stream(seed, SIM_STREAM_SCENARIO, depth, 0);
    uint64_t kind = sim_prng_below(&shape, 3);
    uint64_t n = sim_prng_between(&shape, 1, 3);
    bool is_list = kind == 2;
    uint64_t rotation = is_list ? 0 : sim_prng_below(style, n);
    kind += is_list ? sim_prng_below(style, 2) : 0;
    sim_text_put(text, brackets[kind][0]);
    for (uint64_t k = 0; k < n; k++) {
        uint64_t i = (k + rotation) % n;
        if (kind == 1) {
            sim_text_add(text, ":key%d ", (int)i);
        }
        add_value(text, 3 * seed + i, depth - 1, i == 0 ? first : (int)i,
                  style);
        sim_text_put(text, sim_prng_below(style, 2) == 0 ? " " : ", #_7 ");
    }
    sim_text_put(text, brackets[kind][1]);
}

Test(values, nested_values_are_equal_in_any_spelling_and_differ_in_any_number)
{
    for (uint64_t seed = 1; seed <= effort(1000); seed++) {
        struct sim_prng style =
            sim_prng_stream(seed, SIM_STREAM_SCENARIO, 0, 1);
        struct sim_text texts[3] = {0};
        for (int i = 0; i < 3; i++) {
            add_value(&texts[i], seed, (unsigned)(seed % 5), i < 2 ? 100 : 101,
                      &style);
        }
        cr_assert(are_equal(FORMAT_EDN, texts[0].bytes, texts[1].bytes), "%s",
                  texts[0].bytes);
        cr_assert_not(are_equal(FORMAT_EDN, texts[0].bytes, texts[2].bytes),
                      "%s", texts[0].bytes);
        for (int i = 0; i < 3; i++) {
            free(texts[i].bytes);
        }
    }
}

/* An operation of one client in EDN: its function, and the values of its
 * invocation and of its "ok". */
#define OP(f, invoked, ok)                                                     \
    "{:process 0 :type :invoke :f :" f " :value " invoked "}\n"                \
    "{:process 0 :type :ok :f :" f " :value " ok "}\n"
#define READ(value) OP("read", "nil", value)
#define APPEND(value) OP("append", value, value)

/* Returns whether a history, given as a constant string, is linearizable. */
static bool passes(const char *history)
{
    return is_linearizable(sim_format("%s", history));
}

Test(values, the_value_of_the_ok_counts_if_it_has_one)
{
    cr_expect(passes(OP("write", "nil", "2") READ("2")));
    cr_expect(passes(OP("write", "1", "2") READ("2")));
    cr_expect_not(passes(OP("write", "1", "2") READ("1")));
    cr_expect(passes("{:process 0 :type :invoke :f :write :value 1}"
                     "{:process 0 :type :ok :f :write}" OP("read", "5", "1")));
    cr_expect(passes(OP("cas", "nil", "[nil 2]") READ("2")));
    cr_expect_not(passes(OP("cas", "[nil 1]", "[3 1]")));
    cr_expect(passes(OP("write", "[:k nil]", "[:k 2]")
                         OP("read", "[:k nil]", "[:k 2]")));
}

#define WRITE_PAIR OP("write", "[1 2]", "[1 2]")

Test(values, a_list_of_two_has_a_key_only_if_all_operations_have_one)
{
    cr_expect(passes(WRITE_PAIR READ("[1 2]")));
    cr_expect_not(passes(WRITE_PAIR READ("nil")));
    cr_expect(passes(WRITE_PAIR OP("cas", "[[1 2] [3 4]]", "[[1 2] [3 4]]")));
    cr_expect(passes(WRITE_PAIR OP("read", "[3 nil]", "[3 nil]")));
    cr_expect_not(passes(WRITE_PAIR OP("read", "[1 nil]", "[1 nil]")));
    cr_expect(passes(WRITE_PAIR OP("cas", "[1 [2 4]]", "[1 [2 4]]")));
}

Test(values, an_append_adds_text_or_an_item_as_the_reads_show)
{
    cr_expect(passes(APPEND("\"a\"") APPEND("\"b\"") READ("\"ab\"")));
    cr_expect(passes(APPEND("1") APPEND("2") READ("[1 2]")));
    cr_expect_not(passes(APPEND("1") APPEND("2") READ("[\"1\" \"2\"]")));
    cr_expect(passes(APPEND("[1 \"a\"]") APPEND("2") READ("[[1 \"a\"] 2]")));
    cr_expect(passes(APPEND("[1 2]") APPEND("[]") APPEND("3") READ("[1 2 3]")));
    cr_expect(passes(READ("[]") APPEND("1") READ("[1]")));
    cr_expect(passes(OP("get", "nil", "\"\"")));
    cr_expect(passes(APPEND("[:a 1]") APPEND("[:b \"x\"]") OP(
        "read", "[:a nil]", "[:a [1]]") OP("read", "[:b nil]", "[:b \"x\"]")));
}
