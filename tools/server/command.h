/* The subcommands of raftkv, a replicated key-value server. Each gets its own
 * arguments, with its name first, and returns the exit code. */
#ifndef SERVER_COMMAND_H
#define SERVER_COMMAND_H

#define DEFAULT_ADDRESS "127.0.0.1:7001" /* to listen at, or connect to */

int command_serve(int argc, char **argv);   /* runs a server */
int command_status(int argc, char **argv);  /* lists the servers */
int command_remove(int argc, char **argv);  /* removes a server */
int command_recover(int argc, char **argv); /* makes a server sole voter */
int command_demo(int argc, char **argv);    /* runs three local servers */

/* Prints `problem` and the bad `argument` (or NULL). Returns exit code 2. */
int usage_error(const char *problem, const char *argument);

#endif
