/* What the files of the composer share while they make one scenario. All draws
 * come from one stream, so their order decides the scenario of each seed. */
#ifndef TOOLS_COMPOSE_COMPOSER_H
#define TOOLS_COMPOSE_COMPOSER_H

#include <cjson/cJSON.h>
#include <stdbool.h>
#include <stdint.h>

#include "sim/base/text.h"
#include "sim/engine/random/prng.h"
#include "tools/command/search/compose/compose.h"
#include "tools/command/search/compose/tables.h"

/* The first fault begins when a leader has served some commands. Nodes that
 * hide their state cannot be made to campaign at once. */
#define FIRST_FAULT_MS 200u
#define FIRST_FAULT_WITHOUT_STATE_MS 600u

/* The nodes get this long to catch up after the sequence. */
#define AFTERMATH_MS 300u

/* The time that the event of a fault that stays has to happen in. */
#define FOCUS_MS 600u

/* The objects of the composer's random streams. */
enum { STREAM_ORDER = 0x636f6d70, STREAM_ROWS };

struct composer {
    uint64_t support;
    struct sim_prng prng;
    const struct compose_workload *workload;
    const struct compose_prelude *prelude;
    const struct compose_event *event;   /* That of the focus. */
    const struct compose_ending *ending; /* NULL if the focus stays. */
    bool rotates; /* Whether leaders take turns after the ending. */
    const struct compose_fault *sequence[COMPOSE_FAULTS];
    uint64_t starts_ms[COMPOSE_FAULTS], ending_ms;
    uint64_t prelude_ms, prelude_end_ms;
    uint64_t focus_ms; /* When the event of the focus is brought about. */
    bool changes_members;
    cJSON *script, *nemeses; /* The lists "faults" and "nemeses". */
    struct composition result;
};

/* A fault, and what the slots of its action stand for. */
struct aimed_fault {
    const struct compose_fault *fault;
    const struct compose_row *target, *links;
    uint64_t strength_ms;
};

/* Draws one of the supported rows of a table, by their weights. */
const void *composer_draw_row(struct composer *composer,
                              const struct compose_table *table);

/* Draws one of the supported rows of a kind, all with the same chance. `number`
 * is as in a composition's `kinds`. */
const struct compose_fault *composer_draw_of_kind(struct composer *composer,
                                                  uint32_t number);

/* Sets the kinds of the seed's sequence. */
void composer_order_kinds(uint64_t support, uint64_t seed,
                          uint32_t kinds[COMPOSE_FAULTS]);

/* Draws the slots of a fault. With `has_it`, it may hit the node of an event.
 */
struct aimed_fault composer_aim(struct composer *composer,
                                const struct compose_fault *fault, bool has_it);

/* Adds a part for the step or the nemesis that is added next, and returns the
 * room for its name. */
struct sim_text composer_add_part(struct composer *composer, bool is_nemesis);

/* These add a fault to the name of a part, and to a step or a nemesis. */
void aimed_fault_add_name(struct sim_text *name,
                          const struct aimed_fault *aimed);
void aimed_fault_add_action(cJSON *object, const struct aimed_fault *aimed);

/* Draws the times, and fills `script`. */
void composer_add_script(struct composer *composer);

/* Fills `nemeses`, once the times are drawn. */
void composer_add_nemeses(struct composer *composer);

#endif
