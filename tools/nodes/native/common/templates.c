#include "tools/nodes/native/common/templates.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/nodes/native/common/binary.h"
#include "tools/nodes/native/common/encodings.h"
#include "tools/nodes/native/common/incarnation.h"
#include "tools/nodes/native/linux/kit.h"

#define LOWER_CASE "abcdefghijklmnopqrstuvwxyz"
#define DIGITS "0123456789"

static bool skip(const char **at, const char *word)
{
    bool is_there = strncmp(*at, word, strlen(word)) == 0;
    *at += is_there ? strlen(word) : 0;
    return is_there;
}

static bool read_factor(const char **at, uint32_t node, long *value)
{
    char *end = NULL;
    if (isdigit((unsigned char)**at) != 0) {
        *value = strtol(*at, &end, 10) % INT32_MAX;
        *at = end;
        return true;
    }
    if (skip(at, "generation")) {
        *value = incarnation.generation;
        return true;
    }
    bool is_count = skip(at, "nodes");
    *value = is_count ? machine.nodes : node;
    return is_count || skip(at, "node");
}

/* Reads a sum such as "7000+10*node}". Returns what follows, or NULL. */
static const char *read_sum(const char *at, uint32_t node, long *sum)
{
    long product = 1;
    long factor = 0;
    *sum = 0;
    while (read_factor(&at, node, &factor)) {
        product = product * factor % INT32_MAX;
        char sign = *at++;
        if (sign == '*') {
            continue;
        }
        *sum += product;
        product = sign == '-' ? -1 : 1;
        if (sign != '+' && sign != '-') {
            return sign == '}' ? at : NULL;
        }
    }
    return NULL;
}

/* Returns whether a brace after this text belongs to another notation, as in
 * "${home}" and "%d{yyyy}". */
static bool is_foreign(const struct sim_text *before)
{
    size_t size = before->size;
    if (size > 0 && before->bytes[size - 1] == '$') {
        return true;
    }
    while (size > 0 && (isalnum((unsigned char)before->bytes[size - 1]) != 0 ||
                        strchr("-.", before->bytes[size - 1]) != NULL)) {
        size--;
    }
    return size > 0 && before->bytes[size - 1] == '%';
}

/* Returns whether the text begins with a lone number of another notation, as in
 * "%logger{36}" and "[0-9]{3}". */
static bool is_foreign_number(const struct sim_text *before, const char *at)
{
    return at[1 + strspn(at + 1, DIGITS)] == '}' && before->size > 0 &&
           (is_foreign(before) || before->bytes[before->size - 1] == ']' ||
            before->bytes[before->size - 1] == ')');
}

/* Adds what the text begins with, unless that is a list. Returns what follows.
 */
static const char *put_one(struct sim_text *result, const char *at,
                           const struct placeholders *values)
{
    assert(*at != '\0');
    if (skip(&at, "{literal:")) {
        sim_text_put(result, "{");
        return at;
    }
    long number = 0;
    const char *end =
        *at == '{' ? read_sum(at + 1, values->node, &number) : NULL;
    if (end != NULL && !is_foreign_number(result, at)) {
        sim_text_add(result, "%lld", (long long)number);
        return end;
    }
    const char *const texts[][2] = {{"{key}", values->key},
                                    {"{value}", values->value},
                                    {"{found}", values->found}};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        if (texts[i][1] != NULL && skip(&at, texts[i][0])) {
            sim_text_put(result, texts[i][1]);
            return at;
        }
    }
    if (values->id != 0 && (values->is_raw || !is_foreign(result)) &&
        skip(&at, "{id}")) {
        sim_text_add(result, "%llu", (unsigned long long)values->id);
        return at;
    }
    int size = (int)strspn(at + 1, LOWER_CASE DIGITS "+-*_");
    if (*at == '{' && at[size + 1] == '}' &&
        (int)strcspn(at + 1, LOWER_CASE) < size && !is_foreign(result)) {
        kit_fail("there is no placeholder %.*s here. There are sums such as "
                 "{node}, {nodes} and {7000+node}, {all(,)TEXT}, "
                 "{peers(,)TEXT}, and in a request {key}, {value} and {id}. "
                 "To keep the braces, write {literal:%.*s.",
                 size + 2, at, size + 1, at + 1);
    }
    bytes_add(result, at, 1);
    return at + 1;
}

/* Returns the brace that closes one before this text, or NULL. */
static const char *closing_brace(const char *at)
{
    for (int depth = 1; *at != '\0'; at++) {
        depth += (*at == '{') - (*at == '}');
        if (depth == 0) {
            return at;
        }
    }
    return NULL;
}

/* Adds the encoding or the length of a text, for such as "{hex:a{key}}".
 * Returns what follows, or NULL if the text begins with neither. */
/* NOLINTNEXTLINE(misc-no-recursion): the inner text is shorter. */
static const char *put_converted(struct sim_text *result, const char *at,
                                 const struct placeholders *values)
{
    size_t size = *at == '{' ? strspn(at + 1, LOWER_CASE DIGITS) : 0;
    const struct encoding *encoding = encoding_named(at + 1, size);
    /* In a raw request, a '%' or a '$' before this may be a byte of a number.
     */
    bool is_raw = values->is_raw;
    bool is_binary = is_raw && binary_has_placeholder(at + 1, size);
    if (size == 0 || at[size + 1] != ':' || at[size + 2] == ' ' ||
        (!is_raw && is_foreign(result)) ||
        (encoding == NULL && !is_binary &&
         strncmp(at, "{length:", size + 2) != 0)) {
        return NULL;
    }
    const char *first = at + size + 2;
    const char *end = closing_brace(first);
    if (end == NULL) {
        kit_fail("a placeholder has no end: %s", at);
    }
    char *inner = strndup(first, (size_t)(end - first));
    struct sim_text text = template_expand_with(inner, values);
    if (encoding != NULL) {
        encoding_add(encoding, result, text.bytes, text.size);
    } else if (is_binary) {
        binary_add(at + 1, size, text.bytes, result);
    } else {
        sim_text_add(result, "%zu", text.size);
    }
    bytes_free(&text);
    free(inner);
    return end + 1;
}

/* Adds a list such as ",)n{node}}" of the nodes without a bit in `left_out`. */
/* NOLINTNEXTLINE(misc-no-recursion): see put_converted(). */
static const char *put_list(struct sim_text *result, const char *at,
                            uint32_t left_out)
{
    size_t n_between = strcspn(at, ")");
    const char *first = at + n_between + (at[n_between] == ')' ? 1 : 0);
    const char *end = closing_brace(first);
    if (end == NULL) {
        kit_fail("a list has no end: %s. Write such as {all(,)n{node}}.", at);
    }
    bool is_first = true;
    for (uint32_t node = 1; node <= machine.nodes; node++) {
        if ((left_out >> node & 1u) != 0) {
            continue;
        }
        bytes_add(result, at, is_first ? 0 : n_between);
        is_first = false;
        const struct placeholders values = {.node = node};
        for (const char *part = first; part < end;) {
            const char *rest = put_converted(result, part, &values);
            part = rest != NULL ? rest : put_one(result, part, &values);
        }
    }
    return end + 1;
}

/* NOLINTNEXTLINE(misc-no-recursion): see put_converted(). */
struct sim_text template_expand_with(const char *text,
                                     const struct placeholders *values)
{
    assert(text != NULL);
    assert(values->node <= machine.nodes);
    struct sim_text result = {0};
    sim_text_put(&result, "");
    while (*text != '\0') {
        const char *rest = put_converted(&result, text, values);
        if (rest != NULL) {
            text = rest;
        } else if (skip(&text, "{all(")) {
            text = put_list(&result, text, 0);
        } else if (skip(&text, "{peers(")) {
            text = put_list(&result, text, 1u << values->node);
        } else if (skip(&text, "{members(")) {
            text = put_list(&result, text, ~incarnation.members);
        } else {
            text = put_one(&result, text, values);
        }
    }
    return result;
}

char *template_expand(const char *text, uint32_t node)
{
    return template_expand_with(text, &(struct placeholders){.node = node})
        .bytes;
}

char **template_arguments(const char *text, uint32_t node)
{
    char *from = template_expand(text, node);
    char *to = from;
    char **arguments = sim_calloc(strlen(from) + 2, sizeof *arguments);
    size_t count = 0;
    while (*(from += strspn(from, " \t\n")) != '\0') {
        char quote = '\0';
        arguments[count++] = to;
        for (;
             *from != '\0' && (quote != '\0' || strchr(" \t\n", *from) == NULL);
             from++) {
            if (quote != '\0' ? *from == quote
                              : *from == '\'' || *from == '"') {
                quote = (char)(quote != '\0' ? '\0' : *from);
            } else {
                *to++ = *from;
            }
        }
        if (quote != '\0') {
            kit_fail("a quote has no end: %s", text);
        }
        from += *from != '\0' ? 1 : 0;
        *to++ = '\0';
    }
    if (count == 0) {
        kit_fail("a command is empty");
    }
    return arguments;
}
