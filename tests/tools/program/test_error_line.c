/* Which lines of a program's standard error state an error. */
#include <criterion/criterion.h>

#include "tools/command/program/error_line.h"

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
