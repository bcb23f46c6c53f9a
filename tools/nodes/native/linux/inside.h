/* inside.c is a library that is preloaded into the program, to report its
 * locks. It shares these constants with the kit. */
#ifndef NATIVE_INSIDE_H
#define NATIVE_INSIDE_H

/* The number of a system call that Linux does not have. It says that a thread
 * is about to take a lock, and points to the count of those that it holds. */
#define SYS_inside_lock 511

/* The program's loader finds the library under this name. */
#define INSIDE_PATH "/raftsim/inside.so"

#endif
