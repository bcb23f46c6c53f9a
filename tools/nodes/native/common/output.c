#include "tools/nodes/native/common/output.h"

#include <stdarg.h>

#include "sim/base/json_write.h"
#include "sim/base/text.h"

static struct {
    struct sim_json_writer writer;
    const char *suspect; /* NULL if this step has no suspicion */
    struct sim_text suspicion;
} output;

struct sim_json_writer *output_object(void)
{
    if (output.writer.size == 0) {
        sim_json_open_object(&output.writer, NULL);
    }
    return &output.writer;
}

void output_suspect(const char *about, const char *format, ...)
{
    if (output.suspect == NULL) {
        va_list list;
        va_start(list, format);
        output.suspect = about;
        output.suspicion.size = 0;
        sim_text_add_list(&output.suspicion, format, list);
        va_end(list);
    }
}

void output_send(void)
{
    struct sim_json_writer *writer = output_object();
    if (output.suspect != NULL) {
        sim_json_open_object(writer, "doubt");
        sim_json_put_text(writer, "about", output.suspect);
        pipe_put_text(writer, "text", output.suspicion.bytes);
        sim_json_close_object(writer);
        output.suspect = NULL;
    }
    sim_json_close_object(writer);
    pipe_send(writer);
}

struct sim_json_writer *output_reset(void)
{
    sim_json_rewind(&output.writer);
    output.suspect = NULL;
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
