/* Adds the findings of a test or a sweep to a baseline's file. */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "tools/command/cli/strvec.h"
#include "tools/command/cli/terminal.h"
#include "tools/command/triage/causes/baseline.h"
#include "tools/command/triage/failure/failed_run.h"
#include "tools/command/triage/failure/failure.h"

/* --- entries -------------------------------------------------------------- */

/* Returns whether the finding has the easiest example of its identity. */
static bool is_easiest(const struct findings *findings,
                       const struct finding *finding)
{
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *other = &findings->items[i];
        if (other->may_be_old &&
            identity_compare(&other->identity, &finding->identity) == 0 &&
            finding_example_compare(&other->example, &finding->example) < 0) {
            return false;
        }
    }
    return finding->may_be_old;
}

/* Gives the finding an entry with its present identity. That inherits from
 * those of the first `n_old` entries that had the cause in format 1 or under a
 * former name. Returns whether the cause is new. */
static bool add_entry(struct baseline *baseline, size_t n_old,
                      const struct finding *finding)
{
    struct baseline_entry *entry = baseline_find(baseline, &finding->identity);
    bool is_new = entry == NULL;
    if (is_new) {
        entry =
            baseline_add(baseline, &finding->identity, finding_title(finding),
                         finding->example.run.repro_command, "");
    }
    stored_run_free(&entry->run);
    entry->run = stored_run_copy(&finding->example.stored);

    for (size_t i = 0; i < n_old; i++) {
        const struct baseline_entry *old = &baseline->entries[i];
        if (old != entry && baseline_covers(old, finding)) {
            baseline_inherit(baseline, entry, old);
            is_new = false;
        }
    }
    return is_new;
}

/* An entry gives way to those that have its cause under another identity. */
static bool is_replaced(const struct baseline_entry *entry,
                        const struct findings *findings)
{
    if (baseline_entry_is_outdated(entry)) {
        return false;
    }

    bool has_heir = false;
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        if (!finding->may_be_old || !baseline_covers(entry, finding)) {
            continue;
        }
        if (!entry->is_coarse &&
            identity_compare(&entry->identity, &finding->identity) == 0) {
            return false;
        }
        has_heir = true;
    }
    return has_heir;
}

/* Returns the number of new causes. */
static size_t add_entries(struct baseline *baseline,
                          const struct findings *findings)
{
    size_t n_old = baseline->n_entries;
    size_t n_new = 0;
    for (size_t i = 0; i < findings->count; i++) {
        if (is_easiest(findings, &findings->items[i])) {
            n_new += add_entry(baseline, n_old, &findings->items[i]);
        }
    }
    return n_new;
}

static void remove_replaced(struct baseline *baseline,
                            const struct findings *findings)
{
    for (size_t i = baseline->n_entries; i-- > 0;) {
        if (is_replaced(&baseline->entries[i], findings)) {
            baseline_entry_free(&baseline->entries[i]);
            baseline->entries[i] = baseline->entries[--baseline->n_entries];
        }
    }
}

/* --- counts --------------------------------------------------------------- */

static void add_rule(struct baseline *baseline, const char *rule)
{
    if (rule[0] != '\0' && !strvec_has(&baseline->broken_rules, rule)) {
        strvec_add(&baseline->broken_rules, "%s", rule);
    }
}

static void begin_count(struct baseline *baseline,
                        const struct topic_runs *topic)
{
    baseline_set_runs(&baseline->runs, topic->name.text, topic->runs);
    for (size_t i = 0; i < baseline->n_entries; i++) {
        struct baseline_entry *entry = &baseline->entries[i];
        for (size_t k = 0; k < entry->n_checks; k++) {
            baseline_set_runs(&entry->checks[k].runs, topic->name.text, 0);
        }
    }
}

/* Replaces the counts of the topics that had runs, and adds the broken rules.
 * The follow-ups are always counted anew, because a fix leaves none to make. */
static void recount(struct baseline *baseline, const struct findings *findings,
                    const struct topic_list *topics)
{
    for (uint32_t topic = 0; topic < topics->count; topic++) {
        if (topics->items[topic].runs > 0 || !topics->items[topic].has_rate) {
            begin_count(baseline, &topics->items[topic]);
        }
    }

    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        add_rule(baseline, finding->id.rule);
        for (size_t k = 0; k < finding->broken_rules.count; k++) {
            add_rule(baseline, finding->broken_rules.items[k]);
        }
        if (!finding->may_be_old) {
            continue;
        }

        struct baseline_entry *entry =
            baseline_find(baseline, &finding->identity);
        assert(entry != NULL);
        struct baseline_check *check =
            baseline_add_check(entry, failure_lasting_check(&finding->id));
        for (uint32_t topic = 0; topic < topics->count; topic++) {
            baseline_add_hits(baseline, check, topics->items[topic].name.text,
                              finding->runs[topic]);
        }
        strvec_remove(&baseline->rules_by_name, finding->id.rule);
    }
}

/* --- the file ------------------------------------------------------------- */

/* Waits until no other update is under way, and returns the descriptor to close
 * afterwards, or -1. The lock is on the folder, because an update replaces the
 * file. */
static int lock_folder(const char *path)
{
    char *real = realpath(path, NULL);
    real = real != NULL ? real : sim_strdup(path);
    int folder = open(dirname(real), O_RDONLY | O_CLOEXEC);
    if (folder < 0 || flock(folder, LOCK_EX) != 0) {
        complain("%s: cannot lock its folder (%s), so make only one update at "
                 "a time",
                 path, strerror(errno));
    }
    free(real);
    return folder;
}

/* Reads the file again, because it may have changed during the test. */
static bool reload(struct baseline *baseline)
{
    struct baseline now = {.path = baseline->path, .updates = true};
    if (!baseline_load(&now, "test", 1)) {
        baseline_clear(&now);
        return false;
    }
    baseline_clear(baseline);
    *baseline = now;
    return true;
}

bool baseline_update(struct baseline *baseline, const struct findings *findings,
                     const struct topic_list *topics,
                     const struct strvec *scenarios)
{
    int lock = lock_folder(baseline->path);
    size_t n_new = 0;
    bool good = reload(baseline);
    if (good) {
        n_new = add_entries(baseline, findings);
        recount(baseline, findings, topics);
        remove_replaced(baseline, findings);
        if (scenarios != NULL) {
            strvec_free(&baseline->scenarios);
            strvec_add_all(&baseline->scenarios, scenarios);
        }
        good = baseline_write(baseline);
    }
    if (lock >= 0) {
        close(lock);
    }

    if (good) {
        fprintf(stderr, "Wrote %s with %s, %zu of them new.\n", baseline->path,
                sim_count(baseline->n_entries, "cause").text, n_new);
    }
    return good;
}
