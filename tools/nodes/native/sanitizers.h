/* Most sanitizers need addresses that the kit keeps for itself. */
#ifndef NATIVE_SANITIZERS_H
#define NATIVE_SANITIZERS_H

/* Fails, with the sanitizer's name, if the program is built with such a one. */
void sanitizers_refuse(const char *path);

#endif
