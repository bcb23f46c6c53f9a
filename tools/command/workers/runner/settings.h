/* Applies the settings of --set. A setting, KEY=VALUE, edits a scenario's JSON
 * as if its file said so. The value null removes a key or an item. */
#ifndef TOOLS_SETTINGS_H
#define TOOLS_SETTINGS_H

#include "tools/command/workers/runner/key_path.h"
#include "tools/command/workers/runner/values.h"

/* Returns the value of a setting, for cJSON_Delete(), and sets `path`. If no
 * scenario can take it, adds the reason to `problem` and returns NULL. */
cJSON *settings_read(const char *setting, struct key_path *path,
                     struct sim_text *problem);

/* Returns the setting that gives the key at `path` this value, to be freed.
 * Returns NULL if the format has no such key. */
char *settings_write(const char *path, const cJSON *value);

/* Returns the value that a setting gives to the key at `path`, such as
 * "raft.pre_vote", to be deleted. Returns NULL if it gives none. */
cJSON *settings_value(const char *setting, const char *path);

/* Returns whether a setting changes or removes the top-level `key`. Unless
 * `member` is NULL, it has to name that member of the key. */
bool settings_have(const struct strvec *settings, const char *key,
                   const char *member);

/* Takes over `bytes`, the text of the scenario at `file`, and returns it with
 * the well-formed settings applied in order, updating `*size`. Returns NULL,
 * after printing why, if they make it invalid. A scenario that is invalid with
 * and without them is returned unchanged. */
char *settings_apply(const struct strvec *settings, const char *file,
                     char *bytes, size_t *size);

/* Like settings_apply(), but leaves `bytes` to the caller and prints nothing.
 * Returns a text to be freed, or NULL if that is not a valid scenario. */
char *settings_try(const struct strvec *settings, const char *bytes,
                   size_t size);

/* Copies the keys that the settings name from `set`, the scenario with them
 * applied, to `adapted`, its copy that was adapted to another Raft. */
void settings_restore(const struct strvec *settings, const cJSON *set,
                      cJSON *adapted);

/* Returns a scenario's text as a tree to edit, in which ranges written "A..B"
 * have their long JSON form, or NULL if the text is not a JSON object. */
cJSON *settings_tree(const char *bytes, size_t size);

#endif
