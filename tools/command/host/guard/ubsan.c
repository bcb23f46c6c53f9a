/* memmem() needs this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/ubsan.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/text.h"

/* With -g, gcc records its options in the debug information. */
#define RECORDED_FLAG " -fsanitize="

#define ARITHMETIC "add_overflow sub_overflow mul_overflow negate_overflow"

/* The first row whose words are in an error is its check. */
static const struct check {
    const char *words;
    const char *flags;    /* The values of -fsanitize= that include it. */
    const char *handlers; /* Its code calls one, after "__ubsan_handle_". */
} checks[] = {
    {"unsigned integer overflow", "integer unsigned-integer-overflow",
     ARITHMETIC},
    {"signed integer overflow", "undefined signed-integer-overflow",
     ARITHMETIC},
    {"negation of", "undefined signed-integer-overflow", ARITHMETIC},
    {"division of", "undefined signed-integer-overflow", "divrem_overflow"},
    {"division by zero",
     "undefined integer-divide-by-zero float-divide-by-zero",
     "divrem_overflow"},
    {"shift exponent", "undefined shift shift-exponent", "shift_out_of_bounds"},
    {"left shift of", "undefined shift shift-base", "shift_out_of_bounds"},
    {"out of bounds for type", "undefined bounds bounds-strict",
     "out_of_bounds"},
    {"null pointer of type", "undefined null", "type_mismatch"},
    {"misaligned address", "undefined alignment", "type_mismatch"},
    {"with insufficient space", "undefined object-size", "type_mismatch"},
    {"null pointer passed", "undefined nonnull-attribute",
     "nonnull_arg nullability_arg"},
    {"null pointer returned", "undefined returns-nonnull-attribute",
     "nonnull_return nullability_return"},
    {"valid value for type 'bool'", "undefined bool", "load_invalid_value"},
    {"valid value for type '_Bool'", "undefined bool", "load_invalid_value"},
    {"valid value for type", "undefined enum", "load_invalid_value"},
    {"variable length array", "undefined vla-bound", "vla_bound"},
    {"unreachable program point", "undefined unreachable",
     "builtin_unreachable"},
    {"value-returning function", "undefined return", "missing_return"},
    {"passing zero to", "undefined builtin", "invalid_builtin"},
    {"zero offset", "undefined pointer-overflow", "pointer_overflow"},
    {"overflowed to", "undefined pointer-overflow", "pointer_overflow"},
    {"does not point to an object", "undefined vptr", "dynamic_type"},
    {"outside the range of", "float-cast-overflow", "float_cast_overflow"},
    {"implicit conversion", "integer implicit-conversion",
     "implicit_conversion"},
    {"incorrect function type", "function", "function_type_mismatch"},
    {"", "undefined", ""},
};

/* --- the file ------------------------------------------------------------- */

struct mapping {
    char *bytes; /* NULL if the file cannot be read. */
    size_t size;
};

static struct mapping map(const char *path)
{
    struct stat status;
    int file = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (file < 0) {
        return (struct mapping){NULL, 0};
    }
    size_t size = fstat(file, &status) == 0 ? (size_t)status.st_size : 0;
    void *bytes = mmap(NULL, size, PROT_READ, MAP_PRIVATE, file, 0);
    close(file);
    return (struct mapping){bytes != MAP_FAILED ? bytes : NULL, size};
}

static void unmap(struct mapping file)
{
    if (file.bytes != NULL) {
        munmap(file.bytes, file.size);
    }
}

static char *find(struct mapping file, const char *text)
{
    return file.bytes != NULL
               ? memmem(file.bytes, file.size, text, strlen(text))
               : NULL;
}

static bool has_runtime(struct mapping file)
{
    return find(file, "UndefinedBehaviorSanitizer") != NULL;
}

bool ubsan_has_runtime(const char *path)
{
    struct mapping file = map(path);
    bool has = has_runtime(file);
    unmap(file);
    return has;
}

/* --- its checks ----------------------------------------------------------- */

/* `values` is a list with commas, and is used up. */
static bool names_check(char *values, const struct check *check)
{
    const struct sim_phrase flags = sim_phrase(" all %s ", check->flags);
    while (values != NULL) {
        if (strstr(flags.text, sim_phrase(" %s ", strsep(&values, ",")).text) !=
            NULL) {
            return true;
        }
    }
    return false;
}

/* `options` are those of a compiler, and are used up. The last one prevails. */
static bool turns_on(char *options, const struct check *check)
{
    bool is_on = false;
    while (options != NULL) {
        char *values = strsep(&options, " ");
        const char *name = strsep(&values, "=");
        bool enables = strcmp(name, "-fsanitize") == 0;
        if ((enables || strcmp(name, "-fno-sanitize") == 0) &&
            names_check(values, check)) {
            is_on = enables;
        }
    }
    return is_on;
}

static bool has_flag(struct mapping rest, const struct check *check)
{
    bool has = false;
    char *at;
    while (!has && (at = find(rest, RECORDED_FLAG)) != NULL) {
        size_t left = rest.size - (size_t)(at - rest.bytes);
        size_t length = strnlen(at, left);
        char *options = sim_format("%.*s", (int)length, at);
        has = turns_on(options, check);
        free(options);
        rest = (struct mapping){at + length, left - length};
    }
    return has;
}

static bool calls_handler(struct mapping file, const struct check *check)
{
    struct sim_phrase handlers = sim_phrase("%s", check->handlers);
    for (char *rest = handlers.text; rest != NULL && rest[0] != '\0';) {
        const char *name = strsep(&rest, " ");
        if (find(file, sim_phrase("__ubsan_handle_%s", name).text) != NULL) {
            return true;
        }
    }
    return false;
}

/* The flags are the better evidence. Some checks share a handler, a fix may
 * remove the last call of one, and the runtime has the names of all. */
bool ubsan_has_check(const char *path, const char *error)
{
    const struct check *check = checks;
    while (strstr(error, check->words) == NULL) {
        check++;
    }

    struct mapping file = map(path);
    bool has = find(file, RECORDED_FLAG) != NULL
                   ? has_flag(file, check)
                   : !has_runtime(file) && calls_handler(file, check);
    unmap(file);
    return has;
}
