#include "sim/engine/faults/trigger.h"

#include <inttypes.h>

#include "sim/base/text.h"
#include "sim/checks/model/log_tree.h"
#include "sim/engine/world/disk.h"
#include "sim/node.h"

uint32_t sim_trigger_find_node(const struct sim_trigger *trigger,
                               const struct sim_cluster *cluster)
{
    for (uint32_t node = 1; node <= cluster->n; node++) {
        if (trigger->node != SIM_NONE && trigger->node != node) {
            continue;
        }
        const struct sim_machine *machine = &cluster->machines[node];
        bool up = machine->node != NULL;
        if ((trigger->event == SIM_EVENT_COMMITTED && up &&
             trigger->backlog == 0 &&
             machine->view.commit_index >= trigger->index) ||
            (trigger->event == SIM_EVENT_TERM && up &&
             machine->view.hard_state.term >= trigger->term) ||
            (trigger->event == SIM_EVENT_STORED &&
             sim_log_tree_position(cluster->tree, sim_disk_log(machine->disk))
                     .index >= trigger->index)) {
            return node;
        }
    }
    return SIM_NONE;
}

bool sim_trigger_fits(const struct sim_trigger *trigger,
                      const struct sim_trigger_event *event)
{
    if (trigger->event != event->kind ||
        (trigger->node != SIM_NONE && trigger->node != event->node)) {
        return false;
    }
    switch (trigger->event) {
    case SIM_EVENT_LEADER_ELECTED:
        return trigger->term == 0 || trigger->term == event->term;
    case SIM_EVENT_COMMITTED:
    case SIM_EVENT_STORED:
    case SIM_EVENT_SYNCING:
        return event->index >= trigger->index &&
               event->backlog >= trigger->backlog;
    case SIM_EVENT_TERM:
        return event->term >= trigger->term;
    case SIM_EVENT_SENT:
    case SIM_EVENT_RECEIVED:
        return event->message == trigger->message &&
               (trigger->from == SIM_NONE || trigger->from == event->from) &&
               (trigger->to == SIM_NONE || trigger->to == event->to);
    case SIM_EVENT_WRITING:
        return trigger->writing == SIM_WRITING_ANYTHING ||
               (trigger->writing == SIM_WRITING_VOTE && event->vote) ||
               (trigger->writing == SIM_WRITING_ENTRIES && event->entries) ||
               (trigger->writing == SIM_WRITING_SNAPSHOT && event->snapshot) ||
               (trigger->writing == SIM_WRITING_TRUNCATION &&
                event->truncation);
    case SIM_EVENT_CONFIGURED:
        return !trigger->has_joint || trigger->joint == event->joint;
    case SIM_EVENT_RESTORED:
    case SIM_EVENT_RESTARTED:
    case SIM_EVENT_PROGRESS:
    case SIM_EVENT_STEPPED:
        return true;
    }
    return false;
}

bool sim_trigger_fires(const struct sim_trigger *trigger,
                       const struct sim_trigger_event *event, uint64_t now_us,
                       uint64_t *n_steps)
{
    if (!sim_trigger_fits(trigger, event)) {
        return false;
    }
    return trigger->event != SIM_EVENT_STEPPED ||
           (now_us >= trigger->at_us && ++*n_steps >= trigger->index);
}

/* --- in words ------------------------------------------------------------- */

/* Appends the key that names the event, whose value is a node. */
static void add_event_of_node(struct sim_text *text, const char *name,
                              uint32_t node)
{
    if (node == SIM_NONE) {
        sim_text_add(text, "{\"%s\": \"any\"", name);
    } else {
        sim_text_add(text, "{\"%s\": %u", name, node);
    }
}

/* Appends a key that narrows the event, if it was given. */
static void add_node(struct sim_text *text, const char *name, uint32_t node)
{
    if (node != SIM_NONE) {
        sim_text_add(text, ", \"%s\": %u", name, node);
    }
}

void sim_trigger_describe(struct sim_text *text,
                          const struct sim_trigger *trigger)
{
    static const char *const writing[] = {[SIM_WRITING_ANYTHING] = "anything",
                                          [SIM_WRITING_VOTE] = "vote",
                                          [SIM_WRITING_ENTRIES] = "entries",
                                          [SIM_WRITING_SNAPSHOT] = "snapshot",
                                          [SIM_WRITING_TRUNCATION] =
                                              "truncation"};
    switch (trigger->event) {
    case SIM_EVENT_LEADER_ELECTED:
        add_event_of_node(text, "leader_elected", trigger->node);
        if (trigger->term > 0) {
            sim_text_add(text, ", \"term\": %" PRIu64, trigger->term);
        }
        break;
    case SIM_EVENT_COMMITTED:
    case SIM_EVENT_STORED:
        sim_text_add(text, "{\"%s\": %" PRIu64,
                     trigger->event == SIM_EVENT_STORED ? "stored"
                                                        : "committed",
                     trigger->index);
        add_node(text, "node", trigger->node);
        if (trigger->backlog > 0) {
            sim_text_add(text, ", \"backlog\": %u", trigger->backlog);
        }
        break;
    case SIM_EVENT_TERM:
        sim_text_add(text, "{\"term_reached\": %" PRIu64, trigger->term);
        add_node(text, "node", trigger->node);
        break;
    case SIM_EVENT_SENT:
    case SIM_EVENT_RECEIVED:
        sim_text_add(text, "{\"%s\": \"%s\"",
                     trigger->event == SIM_EVENT_SENT ? "sent" : "received",
                     sim_message_kind_name(trigger->message));
        add_node(text, "from", trigger->from);
        add_node(text, "to", trigger->to);
        break;
    case SIM_EVENT_WRITING:
        add_event_of_node(text, "writing", trigger->node);
        sim_text_add(text, ", \"what\": \"%s\"", writing[trigger->writing]);
        break;
    case SIM_EVENT_CONFIGURED:
        add_event_of_node(text, "configured", trigger->node);
        if (trigger->has_joint) {
            sim_text_add(text, ", \"joint\": %s",
                         trigger->joint ? "true" : "false");
        }
        break;
    case SIM_EVENT_RESTORED:
        add_event_of_node(text, "restored", trigger->node);
        break;
    case SIM_EVENT_RESTARTED:
        add_event_of_node(text, "restarted", trigger->node);
        break;
    case SIM_EVENT_SYNCING:
        add_event_of_node(text, "syncing", trigger->node);
        if (trigger->index > 0) {
            sim_text_add(text, ", \"number\": %" PRIu64, trigger->index);
        }
        break;
    case SIM_EVENT_PROGRESS:
        add_event_of_node(text, "progress", trigger->node);
        break;
    case SIM_EVENT_STEPPED:
        add_event_of_node(text, "stepped", trigger->node);
        sim_text_add(text, ", \"number\": %" PRIu64, trigger->index);
        if (trigger->at_us > 0) {
            sim_text_add(text, ", \"since\": \"%s\"",
                         sim_duration(trigger->at_us).text);
        }
        break;
    }
    sim_text_add(text, "}");
}

bool sim_trigger_add_hidden(struct sim_text *text,
                            const struct sim_trigger *trigger,
                            const struct sim_cluster *cluster)
{
    if (trigger->event == SIM_EVENT_PROGRESS &&
        cluster->scenario->expect.progress_within_us == SIM_UNLIMITED) {
        sim_text_put(
            text,
            ", which is not looked for with \"progress_within\": \"never\"");
        return true;
    }
    bool is_of_messages = trigger->event == SIM_EVENT_SENT ||
                          trigger->event == SIM_EVENT_RECEIVED;
    bool has_stand_in =
        (is_of_messages && trigger->message == SIM_MESSAGE_OTHER) ||
        (trigger->event == SIM_EVENT_LEADER_ELECTED && trigger->term == 0) ||
        (trigger->event == SIM_EVENT_WRITING &&
         trigger->writing != SIM_WRITING_SNAPSHOT &&
         trigger->writing != SIM_WRITING_TRUNCATION) ||
        (trigger->event == SIM_EVENT_COMMITTED && trigger->backlog == 0) ||
        trigger->event == SIM_EVENT_RESTARTED ||
        trigger->event == SIM_EVENT_SYNCING ||
        trigger->event == SIM_EVENT_STEPPED ||
        trigger->event == SIM_EVENT_PROGRESS;
    bool is_of_roles = trigger->event == SIM_EVENT_LEADER_ELECTED ||
                       trigger->event == SIM_EVENT_TERM;
    bool is_hidden =
        !has_stand_in && (is_of_roles ? cluster->traits.hides_role
                                      : cluster->traits.hides_commits);
    if (is_hidden) {
        sim_text_put(text, ", which a " SIM_OPAQUE_NOUN " does not show");
    }
    return is_hidden;
}
