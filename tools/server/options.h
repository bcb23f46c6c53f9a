/* Parses the options of raftkv's subcommands. Each function prints what is
 * wrong and returns the exit code, or returns 0. */
#ifndef SERVER_OPTIONS_H
#define SERVER_OPTIONS_H

#include <stdbool.h>

/* A long option. Its argument goes to `*value`, or else it sets `*flag`. */
struct command_option {
    const char *name; /* without "--"; NULL ends the list */
    const char **value;
    bool *flag;
};

#define COMMAND_MAX_OPTIONS 8u /* in one list */

/* Parses a subcommand's arguments, and sets the targets of `options`. */
int options_read(int argc, char **argv, const struct command_option *options,
                 const char **folder); /* gets the one non-option argument */

/* Checks that the text `given` is IP:PORT or NULL. */
int options_check_address(const char *given);

/* Checks that other servers can connect to it: it is not a wildcard. */
int options_check_advertised(const char *text);

/* Copies the address `given`, unless NULL, to the 64 bytes of `present`, which
 * must be empty or the same. `option` is its name for the error message. */
int options_set_address(char *present, const char *given, const char *option);

#endif
