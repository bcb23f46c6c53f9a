#include "tools/nodes/native/linux/pipe.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "tools/nodes/native/linux/bytes.h"

#define READ_BYTES ((size_t)65536)

static struct sim_text unsent;

/* raftsim sends nothing before it has the answer to its last line, so no byte
 * is read ahead, and a fork can take over. */
char *pipe_receive(void)
{
    static struct sim_text line;
    line.size = 0;
    do {
        ssize_t size =
            read(STDIN_FILENO, bytes_extend(&line, READ_BYTES), READ_BYTES);
        if (size <= 0) {
            _exit(0);
        }
        line.size -= READ_BYTES - (size_t)size;
    } while (line.bytes[line.size - 1] != '\n');
    line.bytes[line.size] = '\0';
    return line.bytes;
}

void pipe_post(struct sim_json_writer *value)
{
    memcpy(bytes_extend(&unsent, value->size), value->text, value->size);
    sim_json_rewind(value);
}

size_t pipe_posted_size(void)
{
    return unsent.size;
}

void pipe_send(struct sim_json_writer *line)
{
    sim_json_end_line(line);
    pipe_post(line);
    for (size_t sent = 0; sent < unsent.size;) {
        ssize_t size =
            write(STDOUT_FILENO, unsent.bytes + sent, unsent.size - sent);
        if (size < 0) {
            _exit(0);
        }
        sent += (size_t)size;
    }
    unsent.size = 0;
}

void pipe_put_text(struct sim_json_writer *writer, const char *name,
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

void pipe_send_text(const char *name, const char *text)
{
    struct sim_json_writer line = {0};
    sim_json_open_object(&line, NULL);
    pipe_put_text(&line, name, text);
    sim_json_close_object(&line);
    pipe_send(&line);
}
