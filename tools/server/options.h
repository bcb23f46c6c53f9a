/* Options and addresses on the command line. What is wrong is said, and the
 * exit code given; 0: all is well. */
#ifndef SERVER_OPTIONS_H
#define SERVER_OPTIONS_H

#include <stdbool.h>

/* One of the two is there: an option with a value, or one without. */
struct command_option {
    const char *name; /* NULL after the last */
    const char **value;
    bool *flag;
};

#define COMMAND_MAX_OPTIONS 8u

int options_read(int argc, char **argv, const struct command_option *options,
                 const char **folder);

/* Whether it is an address, if one was given. */
int options_check_address(const char *given);

/* Whether an address can become that of a member. */
int options_check_advertised(const char *text);

/* Takes an address over, if one was given. One that is there already has to be
 * the same. `present` has room for 64 bytes. */
int options_set_address(char *present, const char *given, const char *option);

#endif
