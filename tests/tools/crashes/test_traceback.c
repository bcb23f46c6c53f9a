/* Tests the reading of the stacks that programs print. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "sim/base/text.h"
#include "tools/crashes/traceback.h"

/* `lines` ends with NULL. */
static struct traceback read_lines(const char *const *lines)
{
    struct traceback traceback = {.n_frames = 0};
    for (; *lines != NULL; lines++) {
        traceback_take_line(&traceback, *lines);
    }
    return traceback;
}

static void expect_frames(const char *const *lines, const char *frames)
{
    struct traceback traceback = read_lines(lines);
    struct sim_text text = {0};
    sim_text_put(&text, "");
    traceback_add(&text, &traceback);
    cr_expect_str_eq(text.bytes, frames);
    free(text.bytes);
}

Test(traceback, of_python_is_the_last_one_without_the_library)
{
    const char *lines[] = {
        "Traceback (most recent call last):",
        "  File \"a.py\", line 1, in caught",
        "KeyError: 3",
        "Traceback (most recent call last):",
        "  File \"a.py\", line 9, in outer",
        "    inner()",
        "  File \"a.py\", line 4, in inner",
        "  File \"/usr/lib/python3.11/json/decoder.py\", line 7, in decode",
        NULL};
    expect_frames(lines, "\n  at a.py:4, in inner\n  at a.py:9, in outer");
}

Test(traceback, of_go_is_that_of_the_first_goroutine)
{
    const char *lines[] = {"goroutine 7 [running]:",
                           "runtime.throw({0x1, 0x2})",
                           "\t/go/src/runtime/panic.go:10 +0x5d",
                           "main.(*Raft).step(0x0)",
                           "\t/my/raft.go:12 +0x1",
                           "",
                           "goroutine 1 [sleep]:",
                           "main.main()",
                           "\t/my/main.go:3",
                           NULL};
    expect_frames(lines, "\n  at /my/raft.go:12, in main.(*Raft).step");
}

Test(traceback, of_a_sanitizer_is_that_of_the_access)
{
    const char *lines[] = {"    #0 0x4f2a in get(int, char) /my/log.cc:5:9",
                           "    #1 0x4f3b in _start (/my/node+0x10)",
                           "",
                           "freed by thread T0 here:",
                           "    #0 0x4f4c in drop /my/log.cc:2",
                           NULL};
    expect_frames(lines, "\n  at /my/log.cc:5, in get");
}

Test(traceback, of_an_overflow_has_its_site_in_the_recursion)
{
    const char *lines[] = {"at a.c:2, in leaf", "at a.c:9, in odd",
                           "at a.c:5, in even", "at a.c:9, in odd",
                           "at a.c:5, in even", NULL};
    struct traceback traceback = read_lines(lines);
    cr_expect_eq(traceback_site(&traceback, false)->line, 2);
    cr_expect_eq(traceback_site(&traceback, true)->line, 5);
}
