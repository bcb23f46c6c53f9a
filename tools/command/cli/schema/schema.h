/* Writes the JSON Schema of the scenario format, which editors read. It is made
 * from the rows of sim/scenario/keys.h. */
#ifndef TOOLS_SCHEMA_H
#define TOOLS_SCHEMA_H

#include <stdio.h>

void schema_print(FILE *out);

#endif
