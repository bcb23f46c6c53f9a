/* The shrinker's pass for settings whose default is not their simplest value,
 * such as features that are on by default, random delays, and clients. */
#ifndef TOOLS_SHRINK_SETTINGS_H
#define TOOLS_SHRINK_SETTINGS_H

#include "tools/command/triage/shrink/edits.h"

/* Sets these settings to their simplest value (`choice` 0: no clients, say) or
 * second simplest (1: one client), and keeps each change with which the
 * scenario still fails. Returns whether any change was kept. */
bool settings_simplify(struct shrink *shrink, uint64_t choice);

/* Takes over the scenario, and returns it with each of these settings at its
 * simplest value with a chance of `ppm` in a million. */
cJSON *settings_draw(struct shrink *shrink, cJSON *scenario, uint32_t ppm);

/* Returns whether the scenario's value at `site` is one of these settings. */
bool settings_include(const struct edit_site *site);

/* Returns whether changing timeouts, limits or features could stall a correct
 * Raft unnoticed: the failure is a stall, no control (a correct Raft) checks
 * the changes, and the network or the disk is still slow or lossy. */
bool settings_may_stall(const struct shrink *shrink);

#endif
