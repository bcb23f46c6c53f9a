/* Rewrites other spellings of keys, and other shapes of faults. A spelling that
 * would overwrite a key of the file stays as it is, and so is refused. */
#include "sim/scenario/spellings.h"

#include <string.h>

#include "sim/scenario/action_table.h"
#include "sim/scenario/draft.h"
#include "sim/scenario/reader.h"
#include "sim/scenario/units.h"

const struct sim_synonym sim_key_synonyms[] = {
    {"name", .meant = "description"},
    {"title", .meant = "description"},
    {"name", "comment", .where = "description"},
    {"name", "comment", .where = "crash"},
    {"title", "comment", .where = "description"},
    {"description", "comment", .where = "crash"},
    {"servers", .meant = "nodes"},
    {"replicas", .meant = "nodes"},
    {"cluster_size", "nodes", .where = "faults"},
    {"num_nodes", "nodes", .where = "faults"},
    {"node_count", "nodes", .where = "faults"},
    {"events", .meant = "faults"},
    {"nemesis", .meant = "nemeses"},
    {"loss", .meant = "drop"},
    {"packet_loss", .meant = "drop"},
    {"loss_rate", .meant = "drop"},
    {"drop_rate", .meant = "drop"},
    {"duplication", .meant = "duplicate"},
    {"duplicate_rate", .meant = "duplicate"},
    {"latency", .meant = "delay"},
    {"bidirectional", .meant = "both_ways"},
    {"heartbeat", .meant = "heartbeat_interval"},
    {"time", .meant = "at"},
    {"duration", .meant = "for"},
    {"interval", "every", .where = "crash"},
    {"kill", .meant = "crash"},
    {"reboot", .meant = "restart"},
    {"unpause", .meant = "resume"},
    {"split", .meant = "partition"},
    {"disconnect", .meant = "isolate"},
    {"add_node", .meant = "add"},
    {"remove_node", .meant = "remove"},
    {"clients", "clients", "workload", "faults"},
    {"election_timeout", "election_timeout", "raft", "faults"},
    {"heartbeat", "heartbeat_interval", "raft", "faults"},
    {"heartbeat_interval", "heartbeat_interval", "raft", "faults"},
    {"pre_vote", "pre_vote", "raft", "faults"},
    {"drop", "drop", "network", "faults"},
    {"drop_rate", "drop", "network", "faults"},
    {"packet_loss", "drop", "network", "faults"},
    {"loss", "drop", "network", "faults"},
    {"loss_rate", "drop", "network", "faults"},
    {"duplication", "duplicate", "network", "faults"},
    {"duplicate_rate", "duplicate", "network", "faults"},
    {"latency", "delay", "network", "faults"},
    {0},
};

const char *const sim_action_name_keys[] = {"type", "action", "kind", NULL};
const char *const sim_action_value_keys[] = {"node", "nodes", "target",
                                             "groups", NULL};

/* --- keys ----------------------------------------------------------------- */

static const struct sim_key *row_named(const struct sim_keys *keys,
                                       const char *name)
{
    for (size_t i = 0; i < keys->count; i++) {
        if (sim_json_same_key(keys->names[i], name)) {
            return keys->rows[i];
        }
    }
    return NULL;
}

const struct sim_key *sim_synonym_row(const struct sim_synonym *synonym,
                                      const struct sim_keys *keys)
{
    if (sim_keys_have(keys, synonym->given) ||
        (synonym->where != NULL && !sim_keys_have(keys, synonym->where))) {
        return NULL;
    }
    return synonym->section != NULL
               ? sim_key_below(sim_key_find(synonym->section), synonym->meant)
               : row_named(keys, synonym->meant);
}

static const struct sim_synonym *next_synonym(const struct sim_synonym *from,
                                              const char *name,
                                              const struct sim_keys *keys)
{
    for (; from->given != NULL; from++) {
        if (sim_json_same_key(from->given, name) &&
            sim_synonym_row(from, keys) != NULL) {
            return from;
        }
    }
    return NULL;
}

const struct sim_synonym *sim_synonym_find(const char *name,
                                           const struct sim_keys *keys)
{
    return next_synonym(sim_key_synonyms, name, keys);
}

bool sim_key_takes_time(const struct sim_key *key)
{
    const struct sim_key_type *type = key->type;
    enum sim_form form =
        type->form == SIM_FORM_RANGE ? type->item->form : type->form;
    return form == SIM_FORM_DURATION || form == SIM_FORM_DISTRIBUTION;
}

/* Returns a key's name without "_ms" at its end. */
static struct sim_phrase stem_of(const char *name)
{
    struct sim_phrase stem = sim_phrase("%s", name);
    char *suffix = strrchr(stem.text, '_');
    if (suffix != NULL && strcmp(suffix, "_ms") == 0) {
        *suffix = '\0';
    }
    return stem;
}

const struct sim_key *sim_key_meant(const struct sim_keys *keys,
                                    const char *name)
{
    const struct sim_phrase stem = stem_of(name);
    const struct sim_synonym *synonym = sim_synonym_find(stem.text, keys);
    return synonym != NULL ? sim_synonym_row(synonym, keys)
                           : row_named(keys, stem.text);
}

/* Makes the member the key `row` of its object, or of that object's `section`.
 * Returns false if that is taken, if it is ambiguous, or if "_ms" does not fit.
 */
static bool adopt(struct draft *draft, struct draft_value *member,
                  const struct sim_key *row, const char *section)
{
    struct draft_value *object = member->parent;
    struct draft_value *home =
        section != NULL ? draft__member(object, section) : object;
    if (home != NULL && row != &sim_key_comment &&
        (home->kind != SIM_JSON_OBJECT ||
         draft__member(home, row->name) != NULL)) {
        return false;
    }
    member->error = scenario__ambiguity(draft, member, row);
    if (member->error != NULL) {
        return false;
    }
    if (strcmp(stem_of(member->name).text, member->name) != 0 &&
        !(sim_key_takes_time(row) &&
          scenario__add_milliseconds(draft, member))) {
        return false;
    }

    if (home == NULL) {
        home =
            draft__add(draft, object, section, SIM_JSON_OBJECT, member->source);
    }
    if (home != object) {
        draft__move(draft, member, home);
    }
    draft__rename(draft, member, row->name);
    return true;
}

static void normalize_key(struct draft *draft, struct draft_value *member,
                          const struct sim_keys *keys)
{
    const struct sim_phrase stem = stem_of(member->name);
    const struct sim_key *row = row_named(keys, stem.text);
    if (row != NULL) {
        adopt(draft, member, row, NULL);
        return;
    }

    const struct sim_synonym *each = sim_synonym_find(stem.text, keys);
    while (each != NULL &&
           !adopt(draft, member, sim_synonym_row(each, keys), each->section)) {
        each = next_synonym(each + 1, stem.text, keys);
    }
}

static void normalize_keys(struct draft *draft, struct draft_value *object,
                           const struct sim_keys *keys)
{
    for (size_t i = 0; i < object->n_items;) {
        struct draft_value *member = object->items[i];
        if (!sim_keys_have(keys, member->name)) {
            normalize_key(draft, member, keys);
        }
        i += member->parent == object ? 1 : 0;
    }
}

/* --- faults --------------------------------------------------------------- */

static bool has_action(const struct draft_value *fault)
{
    for (size_t i = 0; i < fault->n_items; i++) {
        if (sim_action_named(fault->items[i]->name) != SIM_ACTION_KIND_COUNT) {
            return true;
        }
    }
    return false;
}

static struct draft_value *first_of(const struct draft_value *object,
                                    const char *const *names)
{
    struct draft_value *member = NULL;
    for (; member == NULL && *names != NULL; names++) {
        member = draft__member(object, *names);
    }
    return member;
}

/* Rewrites {"type": "crash", "node": 1} and {"type": "heal"}. */
static void join_action(struct draft *draft, struct draft_value *fault,
                        const struct sim_keys *keys)
{
    struct draft_value *name = first_of(fault, sim_action_name_keys);
    struct draft_value *value = first_of(fault, sim_action_value_keys);
    const struct sim_key *row =
        name != NULL ? sim_key_meant(keys, draft__scalar(draft, name).text)
                     : NULL;
    if (row == NULL || sim_action_named(row->name) == SIM_ACTION_KIND_COUNT) {
        return;
    }
    /* In "nodes": [1, 2], these may be one group or two. */
    if (row->type == &scenario__partition) {
        value = draft__member(fault, "groups");
    }

    if (value != NULL && value->kind == SIM_JSON_NUMBER &&
        strcmp(value->name, "nodes") == 0) {
        value->error = scenario__node_or_count;
        draft__rename(draft, value, row->name);
        draft__set_string(draft, value, ""); /* The reader refuses this. */
        draft__move(draft, name, NULL);
    } else if (value != NULL) {
        const struct sim_synonym *synonym =
            sim_synonym_find(draft__scalar(draft, name).text, keys);
        draft__rename(draft, value,
                      synonym != NULL ? synonym->given : row->name);
        draft__move(draft, name, NULL);
        normalize_keys(draft, fault, keys);
    } else if (sim_action_named(row->name) == SIM_ACTION_HEAL) {
        draft__rename(draft, name, row->name);
        draft__set_string(draft, name, "all");
    }
}

/* Returns whether a value, which may be NULL, is a constant duration. */
static bool read_time(struct draft *draft, struct draft_value *value,
                      uint64_t *us)
{
    if (value == NULL) {
        return false;
    }
    scenario__normalize_value(draft, value, &scenario__duration);
    return sim_read_duration(draft__scalar(draft, value).text,
                             SIM_MAX_SCENARIO_US, us);
}

/* Returns whether the member is a "from" or "to" that gives a time, and not a
 * node. */
static bool is_time_bound(struct draft *draft, struct draft_value *member)
{
    uint64_t us = 0;
    return member != NULL &&
           (strcmp(member->name, "from") == 0 ||
            strcmp(member->name, "to") == 0) &&
           member->kind == SIM_JSON_STRING && read_time(draft, member, &us);
}

static void move_into_link(struct draft *draft, struct draft_value *member,
                           struct draft_value *link,
                           const struct sim_keys *keys)
{
    /* The reader would take the number 1 in a link, but it refuses "1". */
    const struct sim_key *row = sim_key_meant(keys, member->name);
    if (row != NULL && scenario__ambiguity(draft, member, row) ==
                           scenario__percent_or_always) {
        draft__rename(draft, member, row->name);
        draft__set_string(draft, member, "1");
    }
    draft__move(draft, member, link);
}

/* Adds the end of that name if it is missing. `other` may be NULL. */
static void add_link_end(struct draft *draft, struct draft_value *link,
                         const char *name, struct draft_value *other)
{
    if (draft__member(link, name) != NULL) {
        return;
    }

    /* "to" draws among the nodes outside "from", and "all" would leave none. */
    bool is_drawn = false;
    if (other != NULL && strcmp(name, "from") == 0) {
        scenario__normalize_value(draft, other, &scenario__targets);
        is_drawn = strncmp(draft__scalar(draft, other).text, "a ", 2) == 0;
    }
    struct draft_value *end =
        draft__add(draft, link, name, SIM_JSON_STRING, link->source);
    draft__set_string(draft, end, is_drawn ? "rest" : "all");
}

/* Removes a "type" that only repeats the link, as "delay" beside a delay. */
static void remove_link_type(struct draft *draft,
                             const struct draft_value *link,
                             const struct sim_keys *keys)
{
    struct draft_value *type = first_of(link->parent, sim_action_name_keys);
    if (type == NULL) {
        return;
    }

    const struct sim_phrase word = draft__scalar(draft, type);
    const struct sim_key *row = sim_key_meant(keys, word.text);
    bool repeats =
        strcmp(word.text, "link") == 0 || strcmp(word.text, "network") == 0;
    for (size_t i = 0; row != NULL && row->changes && i < link->n_items; i++) {
        repeats = repeats || sim_key_meant(keys, link->items[i]->name) == row;
    }
    if (repeats) {
        draft__move(draft, type, NULL);
    }
}

/* Rewrites {"drop": "5%", "to": 2} and {"network": {"drop": "5%"}}. */
static void gather_link(struct draft *draft, struct draft_value *fault)
{
    struct draft_value *link = draft__member(fault, "network");
    struct sim_keys keys;
    sim_keys_list(scenario__link.keys, &keys);
    for (size_t i = 0; link == NULL && i < fault->n_items; i++) {
        const struct sim_key *row = sim_key_meant(&keys, fault->items[i]->name);
        if (row != NULL && row->changes) {
            link = draft__add(draft, fault, "link", SIM_JSON_OBJECT,
                              fault->items[i]->source);
        }
    }
    if (link == NULL || link->kind != SIM_JSON_OBJECT) {
        return;
    }

    draft__rename(draft, link, "link");
    for (size_t i = 0; i < fault->n_items;) {
        struct draft_value *member = fault->items[i];
        if (sim_key_meant(&keys, member->name) != NULL &&
            !is_time_bound(draft, member)) {
            move_into_link(draft, member, link, &keys);
        } else {
            i++;
        }
    }

    add_link_end(draft, link, "from", draft__member(link, "to"));
    add_link_end(draft, link, "to", draft__member(link, "from"));
    remove_link_type(draft, link, &keys);

    struct draft_value *node = first_of(fault, sim_action_value_keys);
    if (node != NULL) {
        node->error =
            "this could mean the senders or the receivers; write \"from\" or "
            "\"to\" instead, with \"both_ways\": true for both";
    }
}

/* Rewrites "from" and "until" of a scripted fault into "at" and "for". */
static void normalize_window(struct draft *draft, struct draft_value *fault)
{
    struct draft_value *from = draft__member(fault, "from");
    if (draft__member(fault, "at") == NULL && is_time_bound(draft, from)) {
        if (draft__member(fault, "when") == NULL) {
            draft__rename(draft, from, "at");
        } else {
            from->error = "a fault with \"when\" has no start time; it waits "
                          "for its event once all faults above it have begun";
        }
    }

    struct draft_value *until = draft__member(fault, "until");
    uint64_t at_us = 0;
    uint64_t until_us = 0;
    if (!draft->keeps_until && draft__member(fault, "for") == NULL &&
        read_time(draft, until, &until_us) &&
        read_time(draft, draft__member(fault, "at"), &at_us) &&
        at_us < until_us) {
        draft__rename(draft, until, "for");
        draft__set_string(draft, until, sim_duration(until_us - at_us).text);
    }
}

/* Takes back the "for" of a nemesis if it was a "duration" of several turns. */
static void refuse_long_duration(struct draft *draft,
                                 const struct draft_value *nemesis)
{
    struct draft_value *length = draft__member(nemesis, "for");
    uint64_t for_us = 0;
    uint64_t every_us = 0;
    if (read_time(draft, length, &for_us) &&
        strcmp(stem_of(length->source->name).text, "duration") == 0 &&
        read_time(draft, draft__member(nemesis, "every"), &every_us) &&
        for_us > every_us) {
        draft__rename(draft, length, "duration");
        length->error = "this could mean \"for\", the length of each fault, or "
                        "\"until\", the time at which the nemesis stops";
    }
}

static void normalize_fault(struct draft *draft, struct draft_value *fault,
                            const struct sim_keys *keys)
{
    if (!has_action(fault)) {
        join_action(draft, fault, keys);
    }
    if (!has_action(fault)) {
        gather_link(draft, fault);
    }

    struct draft_value *to = draft__member(fault, "to");
    if (draft__member(fault, "until") == NULL && is_time_bound(draft, to)) {
        draft__rename(draft, to, "until");
    }
    if (sim_keys_have(keys, "at")) {
        normalize_window(draft, fault);
    } else {
        refuse_long_duration(draft, fault);
    }

    struct draft_value *downtime = draft__member(fault, "restart_after");
    if (downtime != NULL && draft__member(fault, "for") == NULL &&
        first_of(fault, (const char *const[]){"crash", "stop", NULL}) != NULL) {
        draft__rename(draft, downtime, "for");
    }

    struct draft_value *heal = draft__member(fault, "heal");
    if (heal != NULL && sim_json_true(heal->source)) {
        draft__set_string(draft, heal, "all");
    }
}

/* --- the whole scenario --------------------------------------------------- */

/* NOLINTBEGIN(misc-no-recursion): JSON is nested. */
static void normalize(struct draft *draft, struct draft_value *value,
                      const struct sim_key_type *type);

static void normalize_object(struct draft *draft, struct draft_value *object,
                             const struct sim_key_type *type)
{
    struct sim_keys keys;
    sim_keys_below(&(struct sim_key){.type = type}, &keys);
    normalize_keys(draft, object, &keys);
    if (type == scenario__faults.item || type == scenario__nemeses.item) {
        normalize_fault(draft, object, &keys);
    }

    for (size_t i = 0; i < object->n_items; i++) {
        struct draft_value *member = object->items[i];
        const struct sim_key *row = row_named(&keys, member->name);
        if (row != NULL) {
            normalize(draft, member, row->type);
        } else if (type->form == SIM_FORM_PERCENTILES &&
                   strcmp(member->name, sim_key_comment.name) != 0) {
            normalize(draft, member, &scenario__duration);
        }
    }
}

static void normalize_items(struct draft *draft, const struct draft_value *list,
                            const struct sim_key_type *type)
{
    for (size_t i = 0; type != NULL && i < list->n_items; i++) {
        normalize(draft, list->items[i], type);
    }
}

static void normalize(struct draft *draft, struct draft_value *value,
                      const struct sim_key_type *type)
{
    const struct draft_value *alternatives = draft__member(value, "one_of");
    if (alternatives != NULL) {
        normalize_items(draft, alternatives, type);
        return;
    }

    scenario__normalize_value(draft, value, type);
    /* No object with more keys is valid, and it would take quadratic time. */
    if (value->kind == SIM_JSON_OBJECT && value->n_items <= SIM_MAX_KEYS) {
        normalize_object(draft, value, type);
    } else if (value->kind == SIM_JSON_LIST) {
        normalize_items(draft, value,
                        type->form == SIM_FORM_DISTRIBUTION
                            ? &scenario__duration
                            : type->item);
    }
}
/* NOLINTEND(misc-no-recursion) */

void scenario__normalize(struct draft *draft)
{
    normalize(draft, draft->values[0], sim_key_top.type);
}

static char *normalize_text(const char *text, size_t *size, bool keeps_until)
{
    struct sim_json json;
    struct sim_text result = {0};
    if (sim_json_open(&json, text, *size)) {
        struct draft draft;
        draft__open(&draft, &json);
        draft.keeps_until = keeps_until;
        scenario__normalize(&draft);
        if (draft.is_edited) {
            result = draft__print(&draft);
            *size = result.size;
        }
        draft__close(&draft);
    }
    sim_json_close(&json, NULL);
    return result.bytes;
}

char *sim_scenario_normalize(const char *text, size_t *size)
{
    return normalize_text(text, size, false);
}

char *sim_scenario_normalize_for_edits(const char *text, size_t *size)
{
    return normalize_text(text, size, true);
}
