#include "tools/nodes/native/common/output.h"

#include <stdarg.h>

#include "sim/base/text.h"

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
        pipe_put_text(writer, "text", answer.doubt.bytes);
        sim_json_close_object(writer);
        answer.doubt_about = NULL;
    }
    sim_json_close_object(writer);
    pipe_send(writer);
}

struct sim_json_writer *answer_anew(void)
{
    sim_json_rewind(&answer.writer);
    answer.doubt_about = NULL;
    return answer_object();
}

void answer_move_list(const char *name, struct sim_json_writer *items)
{
    if (items->size > 0) {
        sim_json_open_list(answer_object(), name);
        sim_json_put_raw(answer_object(), NULL, items->text, items->size);
        sim_json_close_list(answer_object());
        sim_json_rewind(items);
    }
}
