#include "tools/nodes/native/common/output.h"

#include <stdarg.h>

#include "sim/base/text.h"

static struct {
    struct sim_json_writer writer;
    const char *doubt_about; /* NULL if this step has no doubt */
    struct sim_text doubt;
} output;

struct sim_json_writer *output_object(void)
{
    if (output.writer.size == 0) {
        sim_json_open_object(&output.writer, NULL);
    }
    return &output.writer;
}

void answer_doubt(const char *about, const char *format, ...)
{
    if (output.doubt_about == NULL) {
        va_list list;
        va_start(list, format);
        output.doubt_about = about;
        output.doubt.size = 0;
        sim_text_add_list(&output.doubt, format, list);
        va_end(list);
    }
}

void output_send(void)
{
    struct sim_json_writer *writer = output_object();
    if (output.doubt_about != NULL) {
        sim_json_open_object(writer, "doubt");
        sim_json_put_text(writer, "about", output.doubt_about);
        pipe_put_text(writer, "text", output.doubt.bytes);
        sim_json_close_object(writer);
        output.doubt_about = NULL;
    }
    sim_json_close_object(writer);
    pipe_send(writer);
}

struct sim_json_writer *output_reset(void)
{
    sim_json_rewind(&output.writer);
    output.doubt_about = NULL;
    return output_object();
}

void output_move_list(const char *name, struct sim_json_writer *items)
{
    if (items->size > 0) {
        sim_json_open_list(output_object(), name);
        sim_json_put_raw(output_object(), NULL, items->text, items->size);
        sim_json_close_list(output_object());
        sim_json_rewind(items);
    }
}
