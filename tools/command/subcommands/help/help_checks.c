/* The help pages about properties (what every run must keep), rules (what a
 * node must do in one step) and checks (single ways to violate a property). */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/checks/rules/off.h"
#include "sim/checks/rules/rules.h"
#include "sim/checks/safety/checker.h"
#include "sim/checks/safety/checks.h"
#include "tools/command/subcommands/help/pages.h"

static void begin_table(const char *heading, FILE *out)
{
    fprintf(out, "\n| %s | |\n|---|---|\n", heading);
}

static void print_row(const char *term, const char *text, FILE *out)
{
    fprintf(out, "| `%s` | %s |\n", term, text);
}

static const struct help_format markdown_format = {.heading = begin_table,
                                                   .item = print_row};

static const struct help_line about_properties[] = {
    {NULL, "raftsim checks these properties in every run, and the first "
           "violation ends the run. A scenario can expect one: \"expect\": "
           "{\"violation\": NAME}."},
    {NULL, "A check is one way to violate a property. 'raftsim help NAME' "
           "describes a check, or lists those of a property."},
    {NULL, NULL},
};

static void print_property(enum sim_property property,
                           const struct help_format *format, FILE *out)
{
    char *text = sim_format("%s. %s", sim_property_title(property),
                            sim_property_text(property));
    format->item(sim_property_name(property), text, out);
    free(text);
}

static void print_properties(const struct help_format *format, FILE *out)
{
    format->heading("Properties", out);
    for (uint32_t i = 0; i < SIM_PROPERTY_COUNT; i++) {
        print_property((enum sim_property)i, format, out);
    }
}

static void print_table_of_properties(FILE *out)
{
    print_properties(&markdown_format, out);
}

const struct help_page help_properties = {
    .name = "properties",
    .man_section = '7',
    .purpose = "what is checked in every run",
    .sections = (const struct help_section[]){{"DESCRIPTION", about_properties},
                                              {NULL, NULL}},
    .more = print_properties,
    .markdown = print_table_of_properties,
};

static const struct help_line about_rules[] = {
    {NULL, "A rule says what a correct node does in a single step. With "
           "--rules, or \"keeps_rules\": true in \"expect\", a run fails under "
           "the name of the first rule about safety that a node breaks, even "
           "if no property is violated. Each other rule that the run breaks "
           "needs a waiver of its own. 'raftsim explain' also points out "
           "broken rules about availability."},
    {NULL, "A rule is off for a node if raftsim cannot see whether the node "
           "keeps it. The properties are still checked. Each rule below names "
           "the reasons that turn it off, and 'raftsim run --rules' names the "
           "rules that are off for your node. The kits for Python and Go have "
           "late_messages and ticks, and with sockets also opaque_messages."},
    {NULL, "With late_messages or opaque_messages, a step does not show what "
           "it reacts to. The rules about votes, logs, commits and snapshots "
           "are then checked by the states of all nodes: a step breaks one if "
           "no message of a correct node can have asked for its change. That "
           "misses some mistakes, such as a term that is ignored in a reply."},
    {NULL, NULL},
};

static void print_rule(const struct sim_rule *rule,
                       const struct help_format *format, FILE *out)
{
    struct sim_text text = {0};
    sim_text_add(&text, "%s. %s",
                 rule->kind == SIM_SAFETY ? "Safety" : "Availability",
                 rule->text);
    for (size_t i = 0; i < SIM_RULE_MAX_CHECKS && rule->checks[i].how != NULL;
         i++) {
        sim_text_add(&text, "%s %s",
                     i == 0 ? " In every run, breaking it can fail as" : " or",
                     sim_check_name(rule->checks[i].check));
    }
    sim_text_put(&text, rule->checks[0].how != NULL ? "." : "");
    const char *before = " Off with ";
    const struct sim_off_reason *reason;
    for (size_t i = 0; (reason = sim_off_reason(i)) != NULL; i++) {
        if ((rule->off_with & reason->bit) != 0) {
            sim_text_add(&text, "%s%s", before, reason->name);
            before = " or ";
        }
    }
    sim_text_put(&text, rule->off_with != 0 ? "." : "");
    format->item(rule->name, text.bytes, out);
    free(text.bytes);
}

static void print_rules(const struct help_format *format, FILE *out)
{
    const struct sim_rule_group *topic;
    for (size_t t = 0; (topic = sim_rule_group(t)) != NULL; t++) {
        format->heading(topic->title, out);
        for (size_t i = 0; i < topic->count; i++) {
            print_rule(&topic->rules[i], format, out);
        }
    }
    format->heading("Why a rule is off", out);
    const struct sim_off_reason *reason;
    for (size_t i = 0; (reason = sim_off_reason(i)) != NULL; i++) {
        struct sim_text text = {0};
        sim_text_add(&text, "%s, because %s.",
                     reason->bit == SIM_OFF_HIDES_LOG ? "Every rule is off"
                                                      : "Off",
                     reason->text);
        format->item(reason->name, text.bytes, out);
        free(text.bytes);
    }
}

static void print_table_of_rules(FILE *out)
{
    print_rules(&markdown_format, out);
}

const struct help_page help_rules = {
    .name = "rules",
    .man_section = '7',
    .purpose = "what a correct node does in each step",
    .sections = (const struct help_section[]){{"DESCRIPTION", about_rules},
                                              {NULL, NULL}},
    .more = print_rules,
    .markdown = print_table_of_rules,
};

/* --- one name ------------------------------------------------------------- */

#define CONTRACT_FAILURE_NAME "contract"

/* These failures have a name, but are neither a property nor a rule. */
static const struct help_line other_failures[] = {
    {CONTRACT_FAILURE_NAME,
     "The node crashed, ended or ran wild, or it did something that "
     "its interface to the simulator "
     "does not allow. The failure's message says what. See 'raftsim "
     "help nodes' and 'raftsim help protocol'."},
    {"died", "The node ended the process in which it ran, as a panic or a "
             "failed assertion does, or an adapter hung."},
    {"not_repeatable", "Two runs with the same seed differed, so the node "
                       "depends on something that the seed does not decide."},
};

static const char *property_name_of(enum sim_check check)
{
    enum sim_property property = sim_check_property(check);
    return property == SIM_CONTRACT ? CONTRACT_FAILURE_NAME
                                    : sim_property_name(property);
}

/* Prints the check with its headline, in which {a} becomes A, {b} becomes B,
 * and any other placeholder N. */
static void print_check(enum sim_check check, FILE *out)
{
    struct sim_text text = {0};
    const char *at = sim_check_headline(check);
    if (at == NULL) {
        fprintf(out, "    %s\n", sim_check_name(check));
        return;
    }
    for (const char *open; (open = strchr(at, '{')) != NULL;
         at = strchr(open, '}') + 1) {
        sim_text_add(&text, "%.*s%c", (int)(open - at), at,
                     open[2] == '}' ? open[1] - 'a' + 'A' : 'N');
    }
    sim_text_add(&text, "%s.", at);
    help_as_text.item(sim_check_name(check), text.bytes, out);
    free(text.bytes);
}

/* Prints the property or other failure of this name; returns whether there is
 * one. */
static bool describe_property(const char *name, FILE *out)
{
    enum sim_property property;
    if (sim_property_named(name, &property)) {
        fputs("PROPERTY\n", out);
        print_property(property, &help_as_text, out);
        return true;
    }
    for (size_t i = 0; i < sizeof other_failures / sizeof *other_failures;
         i++) {
        if (strcmp(name, other_failures[i].term) == 0) {
            fputs("FAILURE\n", out);
            help_as_text.item(name, other_failures[i].text, out);
            return true;
        }
    }
    return false;
}

/* Prints the rules that have this name, or whose breach fails this check.
 * Returns whether there are any. */
static bool describe_rules(const char *name, const char *heading, FILE *out)
{
    const struct sim_rule *rule;
    bool any = false;
    for (size_t k = 0; (rule = sim_rule_at(k)) != NULL; k++) {
        bool fits = strcmp(name, rule->name) == 0;
        for (size_t i = 0;
             i < SIM_RULE_MAX_CHECKS && rule->checks[i].how != NULL; i++) {
            fits |= strcmp(name, sim_check_name(rule->checks[i].check)) == 0;
        }
        if (fits) {
            fputs(any ? "" : heading, out);
            print_rule(rule, &help_as_text, out);
            any = true;
        }
    }
    return any;
}

bool help_describe_check(const char *name, FILE *out)
{
    bool is_property = describe_property(name, out);
    bool any = is_property || describe_rules(name, "RULE\n", out);
    const char *heading = "\nITS CHECKS\n";
    for (int i = 0; i < SIM_CHECK_COUNT; i++) {
        enum sim_check check = (enum sim_check)i;
        const char *whole = sim_check_name(check);
        if (is_property && strcmp(name, property_name_of(check)) == 0) {
            fputs(heading, out);
            heading = "";
            print_check(check, out);
        } else if (strcmp(name, whole) == 0 ||
                   strcmp(name, strchr(whole, '.') + 1) == 0) {
            fputs(any ? "\nCHECK\n" : "CHECK\n", out);
            print_check(check, out);
            fputc('\n', out);
            describe_property(property_name_of(check), out);
            describe_rules(whole, "\nRULES\n", out);
            any = true;
        }
    }
    return any;
}
