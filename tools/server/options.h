/* Parses the options of raftkv's subcommands. Each function prints what is
 * wrong and returns the exit code, or returns 0. */
#ifndef SERVER_OPTIONS_H
#define SERVER_OPTIONS_H

#include <stdbool.h>

/* A long option. Its argument goes to `*value`, or else it sets `*flag`. */
struct command_option {
    const char *name; /* NULL after the last */
    const char **value;
    bool *flag;
};

#define COMMAND_MAX_OPTIONS 8u

int options_read(int argc, char **argv, const struct command_option *options,
                 const char **folder); /* gets the only operand */

/* Checks that `given` is an address or NULL. */
int options_check_address(const char *given);

/* Checks that an address can become that of a member. */
int options_check_advertised(const char *text);

/* Copies an address, if one was given, to the 64 bytes of `present`. An address
 * that is there already has to be the same. */
int options_set_address(char *present, const char *given, const char *option);

#endif
