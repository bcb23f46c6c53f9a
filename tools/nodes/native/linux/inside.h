/* inside.c is a library that is preloaded into the program under test, to
 * report its locks to the simulated scheduler. Both sides use these
 * constants. */
#ifndef NATIVE_INSIDE_H
#define NATIVE_INSIDE_H

/* A made-up system call, which says that a thread is about to take a lock. Its
 * argument points to the number of locks that the thread holds. */
#define SYS_inside_lock 511

/* The program's loader finds the library under this name. */
#define INSIDE_PATH "/raftsim/inside.so"

#endif
