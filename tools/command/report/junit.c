#include "tools/command/report/junit.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/utf8.h"
#include "tools/command/report/implementation.h"

/* What stands for a character that XML does not allow even if escaped. */
#define REPLACEMENT "\xef\xbf\xbd"

static bool is_forbidden(const char *character, size_t size)
{
    return size == 0 || (size == 1 && (unsigned char)*character < 0x20) ||
           (size == 3 && (memcmp(character, "\xef\xbf\xbe", 3) == 0 ||
                          memcmp(character, "\xef\xbf\xbf", 3) == 0));
}

/* Returns the escape for a character, or NULL if it needs none. White space in
 * an attribute would become a space. */
static const char *escape(char character, bool attribute)
{
    switch (character) {
    case '&':
        return "&amp;";
    case '<':
        return "&lt;";
    case '>':
        return "&gt;";
    case '"':
        return "&quot;";
    case '\r':
        return "&#13;";
    case '\n':
        return attribute ? "&#10;" : "\n";
    case '\t':
        return attribute ? "&#9;" : "\t";
    default:
        return NULL;
    }
}

void junit_add_escaped(struct sim_text *text, const char *plain, bool attribute)
{
    while (*plain != '\0') {
        size_t size = sim_utf8_character(plain, SIM_UTF8_MAX_SIZE);
        const char *escaped = escape(*plain, attribute);
        if (escaped != NULL) {
            sim_text_put(text, escaped);
        } else if (is_forbidden(plain, size)) {
            sim_text_put(text, REPLACEMENT);
        } else {
            sim_text_add(text, "%.*s", (int)size, plain);
        }
        plain += size == 0 ? 1 : size;
    }
}

void junit_add_implementation(struct sim_text *cases, const char *node,
                              const struct arguments *substituted)
{
    char *words = implementation_words(node, substituted);
    sim_text_put(cases, "    <properties>\n"
                        "      <property name=\"implementation\" value=\"");
    junit_add_escaped(cases, words, true);
    sim_text_put(cases, "\"/>\n    </properties>\n");
    free(words);
}

void junit_begin_case(struct sim_text *text, const char *class,
                      const char *name)
{
    sim_text_add(text, "    <testcase classname=\"raftsim.%s\" name=\"", class);
    junit_add_escaped(text, name, true);
    sim_text_put(text, "\" time=\"0\"");
}

void junit_add_suite(struct sim_text *text, const char *name,
                     struct sim_text *cases, struct junit_counts counts)
{
    sim_text_add(text,
                 "  <testsuite name=\"%s\" tests=\"%" PRIu64
                 "\" failures=\"%" PRIu64 "\" errors=\"0\" skipped=\"%" PRIu64
                 "\" time=\"0\">\n",
                 name, counts.cases, counts.failed, counts.skipped);
    sim_text_put(text, cases->bytes);
    sim_text_put(text, "  </testsuite>\n");
    free(cases->bytes);
}

char *junit_file(const char *command, struct sim_text *suites,
                 struct junit_counts counts)
{
    struct sim_text all = {0};
    sim_text_add(&all,
                 "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites "
                 "name=\"raftsim %s\" tests=\"%" PRIu64 "\" failures=\"%" PRIu64
                 "\" errors=\"0\" time=\"0\">\n%s</testsuites>\n",
                 command, counts.cases, counts.failed, suites->bytes);
    free(suites->bytes);
    return all.bytes;
}
