/* Turns the symbols of C, C++ and Rust into short names of functions. */
#include <ctype.h>
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "tools/symbols/internal.h"

/* A name in Rust ends with "::h" and this many hexadecimal digits. */
#define RUST_HASH_DIGITS 16u

static bool starts_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* The compiler appends these to the parts and copies of a function, and the
 * linker appends a version. */
static void cut_suffixes(char *symbol)
{
    static const char *const suffixes[] = {
        ".cold",      ".part.", ".isra.",      ".constprop.",
        ".lto_priv.", ".llvm.", ".localalias", "@"};
    for (size_t i = 0; i < sizeof suffixes / sizeof *suffixes; i++) {
        char *suffix = strstr(symbol, suffixes[i]);
        if (suffix != NULL) {
            *suffix = '\0';
        }
    }
}

/* Returns NULL if the symbol is invalid, or C++'s library is not installed. */
static char *demangle(const char *symbol)
{
    static char *(*function)(const char *, char *, size_t *, int *);
    if (function == NULL) {
        void *library = dlopen("libstdc++.so.6", RTLD_LAZY);
        void *found = library != NULL ? dlsym(library, "__cxa_demangle") : NULL;
        memcpy(&function, &found, sizeof found);
    }
    return function != NULL ? function(symbol, NULL, NULL, NULL) : NULL;
}

/* Returns the end of the group in brackets that begins at `at`. */
static const char *skip_group(const char *at)
{
    int depth = 0;
    do {
        depth += (strchr("(<[", *at) != NULL) - (strchr(")>]", *at) != NULL);
        at++;
    } while (depth > 0 && *at != '\0');
    return at;
}

/* Returns the length of "operator<<" or "operator bool" at `at`, or 0. */
static size_t operator_length(const char *at)
{
    size_t word = strlen("operator");
    if (!starts_with(at, "operator") || at[word] == '\0' || at[word] == '_' ||
        isalnum((unsigned char)at[word])) {
        return 0;
    }
    return word + (at[word] == '(' ? 2 : strcspn(at + word, "("));
}

/* Leaves "a::b" of "void a<int>::b(int) const". */
static void shorten_cpp(char *name)
{
    char *out = name;
    for (const char *at = name; *at != '\0';) {
        bool starts_word = out == name || out[-1] == ':';
        size_t length = starts_word ? operator_length(at) : 0;
        if (length > 0) {
            memmove(out, at, length);
            out += length;
            at += length;
        } else if (starts_with(at, "(anonymous namespace)::")) {
            at = skip_group(at) + 2;
        } else if (strchr("(<[", *at) != NULL) {
            bool has_qualifiers = *at == '(' && !starts_word;
            at = skip_group(at);
            at += has_qualifiers && *at == ' ' ? strcspn(at, ":") : 0;
        } else if (*at == ' ') {
            out = name; /* That was the type of the result. */
            at++;
        } else {
            *out++ = *at++;
        }
    }
    *out = '\0';
}

/* Returns false, and changes nothing, if the name is not one of Rust. */
static bool cut_rust_hash(char *name)
{
    char *last = strrchr(name, ':');
    if (last == NULL || last == name || last[1] != 'h' ||
        strspn(last + 2, "0123456789abcdef") != RUST_HASH_DIGITS ||
        last[2 + RUST_HASH_DIGITS] != '\0') {
        return false;
    }
    last[-1] = '\0';
    return true;
}

static void unescape_rust(char *name)
{
    static const struct {
        const char *code;
        char character;
    } escapes[] = {
        {"_$LT$", '<'},  {"$LT$", '<'},  {"$GT$", '>'},  {"$LP$", '('},
        {"$RP$", ')'},   {"$RF$", '&'},  {"$BP$", '*'},  {"$C$", ','},
        {"_$u7b$", '{'}, {"$u7b$", '{'}, {"$u7d$", '}'}, {"$u5b$", '['},
        {"$u5d$", ']'},  {"$u20$", ' '}, {"$u2b$", '+'}, {"$u3b$", ';'},
        {"$u3d$", '='},  {".", ':'},
    };
    char *out = name;
    for (const char *at = name; *at != '\0';) {
        char character = *at;
        size_t length = 1;
        for (size_t i = 0; i < sizeof escapes / sizeof *escapes; i++) {
            if (starts_with(at, escapes[i].code)) {
                character = escapes[i].character;
                length = strlen(escapes[i].code);
            }
        }
        *out++ = character;
        at += length;
    }
    *out = '\0';
}

char *symbols__readable_name(const char *symbol)
{
    char *plain = sim_strdup(symbol);
    cut_suffixes(plain);
    if (!starts_with(plain, "_Z") && !starts_with(plain, "_R")) {
        return plain;
    }

    char *name = demangle(plain);
    free(plain);
    if (name != NULL && cut_rust_hash(name)) {
        unescape_rust(name);
    } else if (name != NULL) {
        shorten_cpp(name);
    }
    return name;
}

/* A static variable in a function of C is "count.0" with gcc, and "tick.count"
 * with clang. */
char *symbols__variable_name(const char *symbol)
{
    char *name = starts_with(symbol, "_Z") ? demangle(symbol) : NULL;
    if (name != NULL) {
        cut_rust_hash(name);
        return name;
    }
    name = sim_strdup(symbol);
    char *dot = strrchr(name, '.');
    if (dot != NULL && strspn(dot + 1, "0123456789") > 0) {
        *dot = '\0';
    }
    return name;
}
