/* process_vm_readv() needs this. */
#define _GNU_SOURCE

#include "tools/command/host/guard/statics.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "sim/configuration.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/host/guard/libraries.h"
#include "tools/command/workers/process/crash_record.h"
#include "tools/symbols/symbols.h"

/* Only so much of each variable is watched. */
#define MAX_VARIABLE_BYTES ((size_t)64 << 10)

/* The watch ends after so many bytes, so that it stays cheap. */
#define MAX_COMPARED_BYTES (UINT64_C(1) << 26)

/* All of a large variable is compared only once in so many calls. */
#define CALLS_PER_SURVEY 1024u

#define MAX_NAMES 3u
#define MIN_PAGE_BYTES 4096u

_Static_assert(SIM_MAX_NODES <= UINT8_MAX, "A byte holds a node's id.");

struct variable {
    char *name;
    const volatile uint8_t *bytes;
    size_t size;
    uint8_t *copy;
    uint8_t *writers; /* The node that has changed each byte last. */
    /* This range is compared after each call. In a large variable, it has only
     * the bytes that have been seen to change, and those between them. */
    size_t from, until;
    bool has_two_writers;
    /* So far, it has changed in just those steps that follow a step of another
     * node. That is how an adapter notes which node is running. */
    bool names_current_node;
};

/* The monitor's function has no argument for this. */
static struct statics {
    struct variable *items;
    size_t count, capacity;
    struct sim_node_call previous;
    uint64_t n_calls, compared_bytes;
} statics;

static bool is_large(const struct variable *variable)
{
    return variable->size >= MIN_PAGE_BYTES;
}

/* A symbol's size may include ASan's red zone, so memcmp() must not read it. */
__attribute__((no_sanitize_address)) static void
read_small(const struct variable *variable, uint8_t *into)
{
    typedef uint64_t any_word __attribute__((may_alias, aligned(1)));
    const volatile uint8_t *bytes = variable->bytes;
    size_t at = 0;
    for (; at + sizeof(any_word) <= variable->size; at += sizeof(any_word)) {
        *(any_word *)(into + at) = *(const volatile any_word *)(bytes + at);
    }
    for (; at < variable->size; at++) {
        into[at] = bytes[at];
    }
}

/* A large variable may have a guard page, as the stack of a coroutine does. */
static bool read_large(const struct variable *variable, size_t from,
                       size_t until, void *into)
{
    const struct iovec to = {(uint8_t *)into + from, until - from};
    const struct iovec source = {(void *)(variable->bytes + from),
                                 until - from};
    return process_vm_readv(getpid(), &to, 1, &source, 1, 0) ==
           (ssize_t)(until - from);
}

/* Attributes the changes in a range to `node`, which is SIM_NONE if that is not
 * known. Returns whether there are any. */
static bool take_changes(struct variable *variable, size_t from, size_t until,
                         uint32_t node)
{
    static uint8_t now[MAX_VARIABLE_BYTES];
    if (from == until) {
        return false;
    }
    if (!is_large(variable)) {
        read_small(variable, now);
    } else if (!read_large(variable, from, until, now)) {
        variable->size = variable->from = variable->until = 0;
        return false;
    }
    statics.compared_bytes += until - from;
    if (memcmp(now + from, variable->copy + from, until - from) == 0) {
        return false;
    }

    for (size_t i = from; i < until; i++) {
        if (now[i] != variable->copy[i]) {
            uint32_t writer = variable->writers[i];
            variable->has_two_writers |=
                writer != SIM_NONE && node != SIM_NONE && writer != node;
            variable->writers[i] = (uint8_t)node;
            variable->copy[i] = now[i];
            bool is_first = variable->from == variable->until;
            variable->from =
                is_first || i < variable->from ? i : variable->from;
            variable->until = sim_max(variable->until, i + 1);
        }
    }
    return true;
}

/* Counters for coverage and the data of sanitizers have reserved names. */
static bool is_of_user(const char *name)
{
    static const char *const beginnings[] = {"__", "std::", "sim_adapter_",
                                             "sim_answers_"};
    for (size_t i = 0; i < sizeof beginnings / sizeof *beginnings; i++) {
        if (strncmp(name, beginnings[i], strlen(beginnings[i])) == 0) {
            return false;
        }
    }
    return name[0] != '\0';
}

static void add_variable(const struct symbol_variable *symbol, uintptr_t bias)
{
    size_t size = symbol->size < MAX_VARIABLE_BYTES ? (size_t)symbol->size
                                                    : MAX_VARIABLE_BYTES;
    struct variable variable = {
        .name = sim_strdup(symbol->name),
        /* NOLINTNEXTLINE(performance-no-int-to-ptr) */
        .bytes = (const uint8_t *)(bias + (uintptr_t)symbol->address),
        .size = size,
        .copy = sim_calloc(size, 1),
        .writers = sim_calloc(size, 1),
        .names_current_node = true};
    take_changes(&variable, 0, size, SIM_NONE);
    variable.from = 0;
    variable.until = is_large(&variable) ? 0 : variable.size;
    SIM_PUSH(statics.items, statics.count, statics.capacity, variable);
}

bool statics_begin(void)
{
    const char *path;
    uintptr_t bias;
    for (size_t i = 0; (path = libraries_path(i, &bias)) != NULL; i++) {
        struct symbol_variables found = symbols_variables(path);
        for (size_t k = 0; k < found.count; k++) {
            if (is_of_user(found.items[k].name)) {
                add_variable(&found.items[k], bias);
            }
            free(found.items[k].name);
        }
        free(found.items);
    }
    return statics.count > 0;
}

static bool is_shared(const struct variable *variable)
{
    return variable->has_two_writers && !variable->names_current_node;
}

static void store_names(struct crash_record *record)
{
    struct strvec names = {0};
    size_t count = 0;
    for (size_t i = 0; i < statics.count; i++) {
        if (is_shared(&statics.items[i]) && ++count <= MAX_NAMES) {
            strvec_add(&names, "'%s'", statics.items[i].name);
        }
    }
    if (count > MAX_NAMES) {
        strvec_add(&names, "%zu more", count - MAX_NAMES);
    }
    struct sim_text text = sim_text_in(record->shared, sizeof record->shared);
    sim_text_add(&text, "the static variable%s ", count > 1 ? "s" : "");
    strvec_enumerate(&text, &names);
    strvec_free(&names);
}

void statics_compare(void)
{
    struct crash_record *record = crash_record_own();
    const struct sim_node_call call = record->call;
    bool are_steps = call.function == SIM_FUNCTION_STEP &&
                     statics.previous.function == SIM_FUNCTION_STEP;
    bool is_other_node = call.node != statics.previous.node;
    bool creates = call.function == SIM_FUNCTION_CREATE;
    bool surveys = creates || ++statics.n_calls % CALLS_PER_SURVEY == 0;
    /* A survey knows the writer only if the previous call had one too. */
    uint32_t surveyed_node =
        creates && statics.n_calls == 0 ? call.node : SIM_NONE;
    statics.previous = call;
    if (statics.compared_bytes > MAX_COMPARED_BYTES) {
        return;
    }

    for (size_t i = 0; i < statics.count; i++) {
        struct variable *variable = &statics.items[i];
        if (is_shared(variable)) {
            continue;
        }
        bool has_changed =
            take_changes(variable, variable->from, variable->until, call.node);
        if (surveys && is_large(variable)) {
            take_changes(variable, 0, variable->size, surveyed_node);
        }
        if (are_steps && has_changed != is_other_node) {
            variable->names_current_node = false;
        }
        if (is_shared(variable)) {
            store_names(record);
        }
    }
}

void statics_end(void)
{
    for (size_t i = 0; i < statics.count; i++) {
        free(statics.items[i].name);
        free(statics.items[i].copy);
        free(statics.items[i].writers);
    }
    free(statics.items);
    statics = (struct statics){.count = 0};
}
