/* Takes the place of raft/ and its adapter in a copy of the command. Each
 * raftsim-NAME is a hard link to that copy, and loads its built-in Raft from
 * raftsim-NAME.so beside it. So the command is linked once for all mutants. */
#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/node.h"

#define SUFFIX ".so"

/* The command exports this, so the shared object's nodes point here too, and
 * not to its own definition. */
struct sim_node_type sim_raft_node_type;

__attribute__((constructor)) static void load_mutant(void)
{
    char path[PATH_MAX + sizeof SUFFIX];
    ssize_t size = readlink("/proc/self/exe", path, PATH_MAX);
    if (size < 0) {
        perror("/proc/self/exe");
        exit(2);
    }
    memcpy(path + size, SUFFIX, sizeof SUFFIX);

    void *mutant = dlopen(path, RTLD_NOW);
    const struct sim_node_type *type =
        mutant != NULL ? dlsym(mutant, "sim_raft_node_type") : NULL;
    if (type == NULL) {
        fprintf(stderr, "%s\n", dlerror());
        exit(2);
    }
    sim_raft_node_type = *type;
}
