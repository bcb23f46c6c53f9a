/* Puts the user's program on the simulated machine: its addresses, files,
 * environment and command, and the hooks that join linux/ to the other layers.
 */
#ifndef NATIVE_PROGRAM_H
#define NATIVE_PROGRAM_H

/* Makes the thread that runs this incarnation's command. `disks` is the folder
 * of forming_disks(), or NULL. */
void program_start(char *disks);

#endif
