#include "tools/nodes/native/linux/kit.h"

#include <assert.h>
#include <stdarg.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "tools/nodes/native/linux/pipe.h"

struct linux_machine machine;
struct hooks hooks;

void kit_fail(const char *format, ...)
{
    struct sim_text text = {0};
    va_list list;
    va_start(list, format);
    sim_text_add_list(&text, format, list);
    va_end(list);
    pipe_send_text("error", text.bytes);
    _exit(2);
}

/* assert() calls this. The C library's own would abort, and raftsim would take
 * that for a crash of the program. */
/* NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*,readability-inconsistent-*) */
void __assert_fail(const char *condition, const char *file, unsigned line,
                   const char *function)
{
    kit_fail("the native kit has a defect: %s:%u: %s() asserts %s", file, line,
             function, condition);
}
