/* What the records of released headers (*.def, made by record.py) are checked
 * with. Include one released header, then this, then the header's record: it
 * compiles if the header alone still declares all that it declared, and links
 * if the library has its functions.
 *
 * LAYOUT=1: sizes, offsets and values are what they were, too: what was
 * compiled then works with the library of now. */
#ifndef RELEASED_CHECK_H
#define RELEASED_CHECK_H

#include <stdbool.h>

#ifdef __cplusplus
#define RELEASED_SAME(a, b) true /* the check in C is enough */
#else
#include <assert.h>
#define RELEASED_SAME(a, b) __builtin_types_compatible_p(a, b)
#endif

/* Only the library or the adapter makes these, and others read them through a
 * pointer, or nobody does: they may grow at their end. */
#define RELEASED_GROWS(type)                                                   \
    (RELEASED_SAME(type, struct sim_answers) ||                                \
     RELEASED_SAME(type, struct sim_node_type) ||                              \
     RELEASED_SAME(type, struct sim_node_options) ||                           \
     RELEASED_SAME(type, struct sim_input) ||                                  \
     RELEASED_SAME(type, struct sim_result))

/* These never leave the adapter that was compiled with them. */
#define RELEASED_HAS_NO_LAYOUT(type)                                           \
    (RELEASED_SAME(type, struct sim_adapter) ||                                \
     RELEASED_SAME(type, struct sim_library))

#define FUNCTION(name, type)                                                   \
    __attribute__((used)) static __typeof__(type) *const released_##name = name;

/* A macro with parameters is there if the preprocessor replaces its call. */
#define RELEASED_TEXT(...) #__VA_ARGS__
#define MACRO(call)                                                            \
    static_assert(sizeof RELEASED_TEXT(call) != sizeof #call, "macro " #call);

#define SAME_TYPE(name, type)                                                  \
    static_assert(RELEASED_SAME(name, type), "type " #name);

#define AT_LEAST(name, value)                                                  \
    static_assert((int)(name) >= (value), "value of " #name);

#if LAYOUT && defined __LP64__ /* where the records were made */
#define VALUE(name, value) static_assert((name) == (value), "value of " #name);
#define SIZE(type, size)                                                       \
    static_assert(sizeof(type) == (size) || RELEASED_HAS_NO_LAYOUT(type) ||    \
                      (RELEASED_GROWS(type) && sizeof(type) > (size)),         \
                  "size of " #type);
#define FIELD(type, name, offset, kind)                                        \
    static_assert(__builtin_offsetof(type, name) == (offset) ||                \
                      RELEASED_HAS_NO_LAYOUT(type),                            \
                  "place of " #name " in " #type);
#else
#define VALUE(name, value) static_assert(sizeof(name) > 0, #name);
#define SIZE(type, size) static_assert(sizeof(type) > 0, #type);
#define FIELD(type, name, offset, kind)                                        \
    static_assert(sizeof(((type *)0)->name) > 0, #name " in " #type);          \
    static_assert(                                                             \
        RELEASED_SAME(__typeof__(((type *)0)->name), __typeof__(kind)),        \
        "type of " #name " in " #type);
#endif

#endif
