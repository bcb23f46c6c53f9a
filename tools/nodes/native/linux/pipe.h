/* Exchanges lines of JSON with the raftsim process on stdin and stdout. */
#ifndef NATIVE_PIPE_H
#define NATIVE_PIPE_H

#include "sim/base/json_write.h"

/* Returns raftsim's next line, which the caller may change, and which is valid
 * until the next call. Ends the process at the end of the input. */
char *pipe_receive(void);

/* Sends the line, and empties it. */
void pipe_send(struct sim_json_writer *line);

/* Keeps a value that needs no reply, to begin the next line. Empties it. */
void pipe_post(struct sim_json_writer *value);
size_t pipe_posted_size(void); /* Returns how many bytes are kept. */

/* Adds a JSON string member, with '?' for all but printable ASCII. */
void pipe_put_text(struct sim_json_writer *writer, const char *name,
                   const char *text);

/* Sends the line {"NAME": "TEXT"}. */
void pipe_send_text(const char *name, const char *text);

#endif
