#include "tools/command/report/junit.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/utf8.h"
#include "tools/command/report/implementation.h"

/* This replaces a character that XML does not allow even if escaped. */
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

static void add_escaped(struct sim_text *text, const char *plain,
                        bool attribute)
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

static void add_attribute(struct sim_text *xml, const char *name,
                          const char *value)
{
    sim_text_add(xml, " %s=\"", name);
    add_escaped(xml, value, true);
    sim_text_put(xml, "\"");
}

/* Ends an opening tag, and adds the content, if any, with its closing tag. */
static void end_element(struct sim_text *xml, const char *tag,
                        const char *content)
{
    if (content == NULL) {
        sim_text_put(xml, "/>\n");
        return;
    }
    sim_text_put(xml, ">");
    add_escaped(xml, content, false);
    sim_text_add(xml, "</%s>\n", tag);
}

static void add_result(struct junit_suite *suite, const struct junit_case *one)
{
    struct sim_text *xml = &suite->xml;
    if (one->failure != NULL) {
        sim_text_put(xml, "      <failure");
        add_attribute(xml, "type", one->failure);
        add_attribute(xml, "message", one->message.bytes);
        end_element(xml, "failure", one->text.bytes);
        suite->failed++;
    } else if (one->message.bytes != NULL) {
        sim_text_put(xml, "      <skipped");
        add_attribute(xml, "message", one->message.bytes);
        /* GitLab shows only the element's content. */
        end_element(xml, "skipped", one->message.bytes);
        suite->skipped++;
    } else if (one->text.size > 0) {
        sim_text_put(xml, "      <system-out");
        end_element(xml, "system-out", one->text.bytes);
    }
}

void junit_add(struct junit_suite *suite, struct junit_case one)
{
    struct sim_text *xml = &suite->xml;
    sim_text_add(xml, "    <testcase classname=\"raftsim.%s\"", suite->name);
    add_attribute(xml, "name", one.name);
    add_attribute(xml, "time", "0");
    if (one.file != NULL) {
        add_attribute(xml, "file", one.file);
        sim_text_add(xml, " line=\"%" PRIu64 "\"", one.line);
    }
    if (one.message.bytes == NULL && one.text.bytes == NULL) {
        end_element(xml, "testcase", NULL);
    } else {
        sim_text_put(xml, ">\n");
        add_result(suite, &one);
        sim_text_put(xml, "    </testcase>\n");
    }
    suite->cases++;
    free(one.message.bytes);
    free(one.text.bytes);
}

void junit_add_property(struct junit_suite *suite, const char *name,
                        const char *value)
{
    sim_text_put(&suite->properties, "      <property");
    add_attribute(&suite->properties, "name", name);
    add_attribute(&suite->properties, "value", value);
    end_element(&suite->properties, "property", NULL);
}

static void add_suite(struct sim_text *xml, const struct junit_suite *suite,
                      const char *implementation)
{
    sim_text_add(xml,
                 "  <testsuite name=\"%s\" tests=\"%" PRIu64
                 "\" failures=\"%" PRIu64 "\" errors=\"0\" skipped=\"%" PRIu64
                 "\" time=\"0\">\n",
                 suite->name, suite->cases, suite->failed, suite->skipped);
    sim_text_put(xml,
                 "    <properties>\n      <property name=\"implementation\"");
    add_attribute(xml, "value", implementation);
    sim_text_add(xml, "/>\n%s    </properties>\n%s  </testsuite>\n",
                 suite->properties.size > 0 ? suite->properties.bytes : "",
                 suite->cases > 0 ? suite->xml.bytes : "");
}

char *junit_file(struct junit_suite *suites, size_t count, const char *node,
                 const struct strvec *substituted, const struct strvec *guesses)
{
    char *implementation = implementation_describe(node, substituted);
    struct junit_suite all = {.name = suites[count - 1].name};
    for (size_t i = 0; i < guesses->count; i++) {
        junit_add_property(&suites[count - 1], "guess", guesses->items[i]);
    }
    for (size_t i = 0; i < count; i++) {
        add_suite(&all.xml, &suites[i], implementation);
        all.cases += suites[i].cases;
        all.failed += suites[i].failed;
        free(suites[i].xml.bytes);
        free(suites[i].properties.bytes);
    }
    char *file = sim_format(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites "
        "name=\"raftsim %s\" tests=\"%" PRIu64 "\" failures=\"%" PRIu64
        "\" errors=\"0\" time=\"0\">\n%s</testsuites>\n",
        all.name, all.cases, all.failed, all.xml.bytes);
    free(all.xml.bytes);
    free(implementation);
    return file;
}
