#include "tools/nodes/native/common/cache.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/text.h"

char *cache_path(const char *name)
{
    const char *cache = getenv("XDG_CACHE_HOME");
    const char *home = getenv("HOME");
    char *path = cache != NULL && cache[0] == '/'
                     ? sim_format("%s/raftsim/%s", cache, name)
                     : sim_format("%s/.cache/raftsim/%s",
                                  home != NULL ? home : "", name);
    for (char *slash = path; (slash = strchr(slash + 1, '/')) != NULL;) {
        *slash = '\0';
        mkdir(path, 0777);
        *slash = '/';
    }
    return path;
}

void cache_hash_age(struct sim_hash *key, const char *path)
{
    struct stat status = {0};
    if (path != NULL && stat(path, &status) == 0 && S_ISREG(status.st_mode)) {
        sim_hash_word(key, status.st_ino);
        sim_hash_word(key, (uint64_t)status.st_size);
        sim_hash_word(key, (uint64_t)status.st_mtim.tv_sec);
        sim_hash_word(key, (uint64_t)status.st_mtim.tv_nsec);
        sim_hash_word(key, (uint64_t)status.st_ctim.tv_sec);
        sim_hash_word(key, (uint64_t)status.st_ctim.tv_nsec);
    }
}
