/* Keeps what nodes print in this process's crash record.
 *
 * While that is captured, standard output and standard error are one pipe. Each
 * write to it raises a signal, whose handler marks the lines with the node and
 * the step. So a node that prints nothing costs nothing in its steps. */
#ifndef TOOLS_PRINTS_H
#define TOOLS_PRINTS_H

#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* SIGIO would kill a program that replaces raftsim, when the pipe closes. */
#define PRINTS_SIGNAL SIGWINCH

/* Begins to capture what this thread prints. */
void prints_capture(void);

/* Gives raftsim its standard streams back. Returns whether they were captured.
 */
bool prints_release(void);

/* Call it now and then. If a node has blocked all signals, the pipe would fill.
 */
void prints_unblock(void);

/* Sets whether each line also goes to raftsim's standard error at once. */
void prints_show(bool shows);

/* A signal handler may call the rest. */

/* Takes in what is still in the pipe. */
void prints_drain(void);

/* Takes in what a node that dies has left in a buffer of its own for stdout. */
void prints_flush_node(void);

/* Writes the kept lines of the latest step to raftsim's standard error. */
void prints_show_last_step(void);

/* Writes raftsim's own text to a descriptor, past the capture. Returns 0, or
 * the errno of a write that failed. */
int prints_write_own(int descriptor, const char *text, size_t size);

/* Write a text, or a number with at least `digits` digits, to raftsim's
 * standard error. */
void prints_say(const char *text);
void prints_say_number(uint64_t number, unsigned digits);

#endif
