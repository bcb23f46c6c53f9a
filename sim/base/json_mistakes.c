/* Common mistakes in JSON that was written by hand, or went through a word
 * processor or a chat, and what to write instead. */
#include <string.h>

#include "sim/base/json.h"

#define NO_COMMENTS                                                            \
    "JSON has no comments; remove this one, or write it as a key: "            \
    "\"comment\": \"...\""
#define QUOTE_ADVICE                                                           \
    "this is a typographic quotation mark; write a straight one: \""
#define SPACE_ADVICE                                                           \
    "this is a non-breaking or other special space; write a normal one"
#define UTF_16_ADVICE "this is UTF-16; save the file as UTF-8"

static const struct mistake {
    const char *text;   /* The bytes at the position of a syntax error. */
    const char *advice; /* The error message for them. */
} mistakes[] = {
    {"//", NO_COMMENTS},
    {"/*", NO_COMMENTS},
    {"#", NO_COMMENTS},
    {"'", "JSON has no single quotation marks; write double ones: \""},
    {"True", "write true, in small letters"},
    {"False", "write false, in small letters"},
    {"None", "write null"},
    {"\xe2\x80\x9c", QUOTE_ADVICE}, /* U+201C to U+201F */
    {"\xe2\x80\x9d", QUOTE_ADVICE},
    {"\xe2\x80\x9e", QUOTE_ADVICE},
    {"\xe2\x80\x9f", QUOTE_ADVICE},
    {"\xe2\x80\x98", QUOTE_ADVICE}, /* U+2018 and U+2019 */
    {"\xe2\x80\x99", QUOTE_ADVICE},
    {"\xc2\xab", QUOTE_ADVICE}, /* U+00AB and U+00BB */
    {"\xc2\xbb", QUOTE_ADVICE},
    {"\xc2\xa0", SPACE_ADVICE},     /* U+00A0 */
    {"\xe2\x80\x82", SPACE_ADVICE}, /* U+2002 */
    {"\xe2\x80\x83", SPACE_ADVICE}, /* U+2003 */
    {"\xe2\x80\x89", SPACE_ADVICE}, /* U+2009 */
    {"\xe2\x80\xaf", SPACE_ADVICE}, /* U+202F */
    {"\xe3\x80\x80", SPACE_ADVICE}, /* U+3000 */
    {"```", "this is a fence of Markdown; remove it, at the end of the file as "
            "well"},
    {"\xff\xfe", UTF_16_ADVICE},
    {"\xfe\xff", UTF_16_ADVICE},
    {"\xe2\x80\x8b", "an invisible character (U+200B) stands here; remove it"},
    {"\xef\xbb\xbf", "a byte order mark stands here, which is invisible; "
                     "remove it, and what joined two files"},
    {"\xef\xbc\x8c", "this is a full-width comma; write a normal one: ,"},
    {"\xef\xbc\x9a", "this is a full-width colon; write a normal one: :"},
};

/* Moves `*offset` from a bracket to a trailing comma; returns whether it
 * did. */
static bool move_to_comma(const struct sim_json *json, size_t *offset)
{
    size_t before = *offset;
    if (before >= json->size || strchr("}]", json->text[before]) == NULL) {
        return false;
    }
    do {
        before = before > 0 ? before - 1 : 0;
    } while (before > 0 && strchr(" \t\r\n", json->text[before]) != NULL);
    if (json->text[before] != ',') {
        return false;
    }
    *offset = before;
    return true;
}

const char *json__slip(const struct sim_json *json, size_t *offset)
{
    if (move_to_comma(json, offset)) {
        return "remove this comma: nothing follows it";
    }
    for (size_t i = 0; i < sizeof mistakes / sizeof *mistakes; i++) {
        size_t size = strlen(mistakes[i].text);
        if (size <= json->size - *offset &&
            memcmp(json->text + *offset, mistakes[i].text, size) == 0) {
            return mistakes[i].advice;
        }
    }
    return NULL;
}
