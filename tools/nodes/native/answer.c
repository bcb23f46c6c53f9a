#include "tools/nodes/native/answer.h"

#include <stdarg.h>
#include <stdlib.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/nodes/native/machine.h"
#include "tools/nodes/native/watch.h"

static struct {
    struct sim_json_writer writer;
    const char *doubt_about; /* NULL if this step has no doubt */
    struct sim_text doubt;
} answer;

struct sim_json_writer *answer_object(void)
{
    if (answer.writer.size == 0) {
        sim_json_open_object(&answer.writer, NULL);
    }
    return &answer.writer;
}

void answer_put_text(struct sim_json_writer *writer, const char *name,
                     const char *text)
{
    char *plain = sim_strdup(text);
    for (char *at = plain; *at != '\0'; at++) {
        if (*at < ' ' || *at > '~') {
            *at = '?';
        }
    }
    sim_json_put_text(writer, name, plain);
    free(plain);
}

void answer_doubt(const char *about, const char *format, ...)
{
    if (answer.doubt_about == NULL) {
        va_list list;
        va_start(list, format);
        answer.doubt_about = about;
        answer.doubt.size = 0;
        sim_text_add_list(&answer.doubt, format, list);
        va_end(list);
    }
}

void answer_send(void)
{
    struct sim_json_writer *writer = answer_object();
    if (answer.doubt_about != NULL) {
        sim_json_open_object(writer, "doubt");
        sim_json_put_text(writer, "about", answer.doubt_about);
        answer_put_text(writer, "text", answer.doubt.bytes);
        sim_json_close_object(writer);
        answer.doubt_about = NULL;
    }
    sim_json_close_object(writer);
    machine_send(writer);
}

struct sim_json_writer *answer_anew(void)
{
    sim_json_rewind(&answer.writer);
    answer.doubt_about = NULL;
    return answer_object();
}

void answer_only(const char *name, const char *text)
{
    answer_put_text(answer_anew(), name, text);
    answer_send();
}

void answer_invalid(const char *format, ...)
{
    struct sim_text text = {0};
    va_list list;
    va_start(list, format);
    sim_text_add_list(&text, format, list);
    va_end(list);
    sim_json_rewind(&answer.writer);
    answer_put_text(answer_object(), "invalid", text.bytes);
    watch_report(answer_object());
    answer_send();
    _Exit(2);
}
