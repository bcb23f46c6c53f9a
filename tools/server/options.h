/* Parses the options of raftkv's subcommands. Each function prints what is
 * wrong and returns the exit code, or returns 0. */
#ifndef SERVER_OPTIONS_H
#define SERVER_OPTIONS_H

#include <stdbool.h>

/* A long option, such as --listen ADDRESS. */
struct command_option {
    const char *name;   /* without "--"; NULL ends the list */
    const char **value; /* the place for its argument; NULL: it takes none */
    bool *flag;         /* set if it is given; unused unless `value` is NULL */
};

#define COMMAND_MAX_OPTIONS 8u /* in one list */

/* Sets the targets of `options` from `argv`, whose first is the subcommand. */
int options_read(int argc, char **argv, const struct command_option *options,
                 const char **folder); /* gets the one non-option argument */

/* Checks that the text `given` is IP:PORT or NULL. */
int options_check_address(const char *given);

/* Rejects a wildcard address such as 0.0.0.0:7001, which no peer can reach. */
int options_check_advertised(const char *text);

/* Copies the address `given`, unless NULL, to `present` (64 bytes), which must
 * be empty or the same. Errors name `option`, such as "--listen". */
int options_set_address(char *present, const char *given, const char *option);

#endif
