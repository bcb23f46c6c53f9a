/* Tests which lines of a node's standard error are recognized as an error, and
 * the signature by which such crashes are grouped. */
#include <criterion/criterion.h>

#include "tools/crashes/error_line.h"

Test(error_line, knows_the_forms_of_runtimes)
{
    static const char *const lines[] = {
        "KeyError: 3",
        "AssertionError",
        "json.decoder.JSONDecodeError: Expecting value",
        "struct.error: unpack requires a buffer",
        "AssertionError [ERR_ASSERTION]: false == true",
        "Exception in thread \"main\" java.lang.IllegalStateException: x",
        "raft.rb:3:in `step': undefined method `x' (NoMethodError)",
        "panic: runtime error: index out of range [3]",
        "fatal error: all goroutines are asleep - deadlock!",
        "thread 'main' panicked at src/log.rs:8:5:",
        "assertion `left == right` failed",
        "raft: raft.c:12: step: Assertion `term > 0' failed.",
        "terminate called after throwing an instance of 'std::logic_error'",
        "node.sh: line 3: syntax error near unexpected token",
        "error[E0382]: use of moved value",
    };
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        cr_expect(error_line_matches(lines[i]), "%s", lines[i]);
    }
}

Test(error_line, passes_over_logs_and_stacks)
{
    static const char *const lines[] = {
        "",
        "using the mirror",
        "mirror: node 2",
        "no error so far",
        "errors: 0",
        "error_count=0",
        "Errors: 0",
        "an exceptional delay",
        "Exceptionally slow",
        "reasserting leadership",
        "the hispanic: locale",
        "do not panic",
        "\t/usr/lib/go/src/runtime/panic.go:884 +0x212",
        "    at new NodeError (node:internal/errors:405:5)",
    };
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        cr_expect_not(error_line_matches(lines[i]), "%s", lines[i]);
    }
}

Test(error_line, leaves_values_out_of_a_signature)
{
    static const char *const rows[][3] = {
        {"panic: term 7 as leader in a/raft.go:12 in f", "",
         "panic in raft.go:12"},
        {"KeyError in raft.py:3 in f", "", "KeyError in raft.py:3"},
        {"KeyError: 1", "on_timer", "KeyError in on_timer"},
        {"bad index 12", "", "bad index"},
        {"Error: no [a] at 10.0.0.1:80", "", "Error"},
        {"thread x panicked at src/log.rs:8:5", "",
         "thread x panicked in log.rs:8"},
        {"12", "", "error"},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char signature[48];
        error_line_signature(signature, sizeof signature, rows[i][0],
                             rows[i][1]);
        cr_expect_str_eq(signature, rows[i][2]);
    }
}
