#include "tools/command/triage/shrink/settings.h"

#include <string.h>

/* A message or a write takes this long in the simplest world. */
#define PLAIN_TIME "\"1ms\""
#define PLAIN_US 1000u

struct setting {
    const char *section, *key;
    const char *values[2]; /* JSON or NULL, the simplest first. */
    bool needs_clients;    /* Whether it needs a workload. */
};

/* These settings do not follow from the table of keys. */
static const struct setting named[] = {
    {"workload", "clients", {"0", "1"}, false},
    {"workload", "keys", {"1"}, true},
    {"workload", "operations", {"{\"set\": 1}"}, true},
    {"disk", "unfinished_writes", {"\"lost\"", "\"kept\""}, false},
    {"expect", "progress_within", {"\"never\""}, false},
};

/* Returns the setting of a section's key; without values if it is not one. */
static struct setting setting_of(const cJSON *scenario, const char *section,
                                 const struct sim_key *key)
{
    struct setting setting = {section, key->name, .needs_clients = false};
    if (key->type->form == SIM_FORM_FLAG && key->default_value != 0) {
        setting.values[0] = "false";
    } else if (key->type->form == SIM_FORM_DISTRIBUTION &&
               key->default_high > 0) {
        setting.values[0] = PLAIN_TIME;
    }
    for (size_t i = 0; i < sizeof named / sizeof *named; i++) {
        if (strcmp(named[i].section, section) == 0 &&
            strcmp(named[i].key, key->name) == 0 &&
            (!named[i].needs_clients || has_clients(scenario))) {
            setting = named[i];
        }
    }
    return setting;
}

bool settings_include(const struct edit_site *site)
{
    return site->depth == 2 && site->item->string != NULL &&
           setting_of(site->shrink->best.scenario, site->section, &site->key)
                   .values[0] != NULL;
}

static bool is_plain(const cJSON *section, const char *time)
{
    uint64_t us = time_of(section, time);
    return us > 0 && us <= PLAIN_US;
}

bool settings_may_stall(const struct shrink *shrink)
{
    const cJSON *network = get(shrink->best.scenario, "network");
    const cJSON *disk = get(shrink->best.scenario, "disk");
    return shrink->original.stalls && !shrink_is_controlled(shrink) &&
           !(is_plain(network, "delay") && cJSON_GetArraySize(network) == 1 &&
             is_plain(disk, "fsync") && get(disk, "write") == NULL &&
             get(disk, "by_node") == NULL);
}

/* --- trying them ---------------------------------------------------------- */

struct settings {
    struct shrink_changes base;
    cJSON *scenario; /* Owned copy, without changes. */
    uint64_t choice;
    struct setting items[SIM_MAX_KEYS];
};

/* Returns whether it has a value of that choice, and neither that nor a simpler
 * one is there already. */
static bool is_open(const struct settings *settings,
                    const struct setting *setting)
{
    const cJSON *now =
        get(get(settings->scenario, setting->section), setting->key);
    bool open = setting->values[settings->choice] != NULL;
    for (uint64_t i = 0; open && i <= settings->choice; i++) {
        cJSON *value = cJSON_Parse(setting->values[i]);
        open = !cJSON_Compare(now, value, 1);
        cJSON_Delete(value);
    }
    return open;
}

static void add_section(struct settings *settings,
                        const struct sim_key *section)
{
    struct sim_keys keys;
    sim_keys_below(section, &keys);
    for (size_t i = 0; i < keys.count; i++) {
        struct setting setting =
            setting_of(settings->scenario, section->name, keys.rows[i]);
        if (is_open(settings, &setting) &&
            settings->base.count < SIM_MAX_KEYS) {
            settings->items[settings->base.count++] = setting;
        }
    }
}

static cJSON *apply(const struct shrink_changes *self, const bool *chosen)
{
    const struct settings *settings = (const struct settings *)self;
    cJSON *changed = cJSON_Duplicate(settings->scenario, 1);
    for (size_t i = 0; i < self->count; i++) {
        const struct setting *setting = &settings->items[i];
        if (chosen[i]) {
            put(section_of(changed, setting->section), setting->key,
                cJSON_Parse(setting->values[settings->choice]));
        }
    }
    return changed;
}

static void collect(struct settings *settings, const struct shrink *shrink)
{
    struct sim_keys top;
    sim_keys_below(&sim_key_top, &top);
    for (size_t i = 0; i < top.count; i++) {
        if (top.rows[i]->type->form == SIM_FORM_OBJECT &&
            !(strcmp(top.names[i], "raft") == 0 &&
              settings_may_stall(shrink))) {
            add_section(settings, top.rows[i]);
        }
    }
}

bool settings_simplify(struct shrink *shrink, uint64_t choice)
{
    struct settings settings = {
        .base.apply = apply, .scenario = shrink_copy(shrink), .choice = choice};
    collect(&settings, shrink);
    bool any = shrink_try_all(shrink, &settings.base, SHRINK_SIMPLER);
    cJSON_Delete(settings.scenario);
    return any;
}

cJSON *settings_draw(struct shrink *shrink, cJSON *scenario, uint32_t ppm)
{
    struct settings settings = {.base.apply = apply, .scenario = scenario};
    collect(&settings, shrink);
    cJSON *changed = shrink_apply_random(shrink, &settings.base, ppm);
    cJSON_Delete(scenario);
    return changed;
}
