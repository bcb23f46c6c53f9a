/* The subcommands of raftkv, a replicated key-value server. Each gets its own
 * arguments, with its name first, and returns the exit code. */
#ifndef SERVER_COMMAND_H
#define SERVER_COMMAND_H

#define DEFAULT_ADDRESS "127.0.0.1:7001"

int command_serve(int argc, char **argv);
int command_status(int argc, char **argv);
int command_remove(int argc, char **argv);
int command_recover(int argc, char **argv);
int command_demo(int argc, char **argv);

/* Prints an error in the command line; `argument` may be NULL. Returns 2. */
int usage_error(const char *problem, const char *argument);

#endif
