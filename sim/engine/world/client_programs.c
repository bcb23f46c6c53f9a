#include "sim/engine/world/client_programs.h"

#include <assert.h>
#include <stdlib.h>

#include "sim/base/numbers.h"
#include "sim/engine/linux/machine_numbers.h"
#include "sim/engine/world/cluster_internal.h"

/* These bits in the `b` of a SIM_QUEUE_KERNEL say that the rest of it is not a
 * kernel's alarm. Its `a` is SIM_NONE, unless a packet goes to that node. */
#define EVENT_PACKET (UINT64_C(1) << 63) /* The rest is the packet's slot. */
#define EVENT_WAKE (UINT64_C(1) << 62)   /* The rest is a machine's number. */

struct client_machine {
    uint32_t number;  /* Its number among the kernels, after those of nodes. */
    uint32_t program; /* Its program's number in the user's list, from 1. */
    uint32_t hook_of; /* The node that a hook is for; SIM_NONE for a tester. */
    struct sim_kernel *kernel; /* NULL if no program has this number. */
    struct sim_node *process;  /* The running program, or NULL. */
    uint32_t incarnation;      /* Number of starts so far. */
    struct sim_prng seeds;     /* Source of each start's seed. */
    uint64_t wake_us;          /* When it next runs by itself, or SIM_NEVER. */
    uint64_t clock_us;         /* Its program's clock, which may be ahead. */
    bool wants_start;          /* The program starts anew at `wake_us`. */
    uint32_t answered_by; /* The last node to send data to it, or SIM_NONE. */
    bool has_pattern, has_history, is_prompt; /* See struct sim_client_step. */
    uint64_t writes, reads; /* Successes that its process has reported. */
    bool has_succeeded;     /* It has reported a success in this run. */
    char *last_words;       /* Sentences on its last exit, or NULL. */
};

struct client_programs {
    bool faults_are_over;    /* The testers have been told so. */
    uint64_t deadline_us;    /* By when they then have to exit. */
    uint64_t day_offset_us;  /* Time of day minus the clock, for all of them. */
    struct sim_text history; /* The operations that they have printed. */
    const char *gap; /* What the end of the run left unchecked, or NULL. */
    char *headline;  /* That of the first finding, or NULL. */
    struct sim_text remark; /* The result of sim_client_programs_gap(). */
    /* When a write and a read were last reported to have succeeded, or 0. */
    uint64_t written_us, read_us;
    /* By node: when a program that reports successes last sent to it. */
    uint64_t asked_us[SIM_MAX_NODES + 1];
    uint32_t count;
    struct client_machine machines[];
};

static struct client_programs *programs_of(const struct sim_cluster *cluster)
{
    return world_of(cluster)->client_programs;
}

#define FOR_EACH_MACHINE(each, cluster)                                        \
    for (struct client_machine * (each) = next_machine(cluster, NULL);         \
         (each) != NULL; (each) = next_machine(cluster, each))

static struct client_machine *next_machine(const struct sim_cluster *cluster,
                                           struct client_machine *at)
{
    struct client_programs *all = programs_of(cluster);
    if (all == NULL) {
        return NULL;
    }
    struct client_machine *end = all->machines + all->count;
    for (at = at != NULL ? at + 1 : all->machines; at < end; at++) {
        if (at->kernel != NULL) {
            return at;
        }
    }
    return NULL;
}

static struct client_machine *machine_of(const struct sim_cluster *cluster,
                                         uint32_t number)
{
    assert(number > cluster->n);
    return &programs_of(cluster)->machines[number - cluster->n - 1];
}

static void wake_at(struct sim_cluster *cluster, struct client_machine *machine,
                    uint64_t at_us, bool starts)
{
    machine->wants_start = starts;
    if (at_us != machine->wake_us) {
        machine->wake_us = at_us;
        sim_event_queue_push(cluster->queue, at_us, SIM_QUEUE_KERNEL, SIM_NONE,
                             EVENT_WAKE | machine->number);
    }
}

/* --- successes ------------------------------------------------------------ */

static bool reports_successes(const struct client_machine *machine)
{
    return machine->hook_of == SIM_NONE &&
           (machine->has_pattern || machine->has_history);
}

/* Of a program that reports no successes, only the replies can be seen. */
static bool has_worked(const struct client_machine *machine)
{
    return machine->answered_by != SIM_NONE &&
           (machine->has_succeeded || !reports_successes(machine));
}

/* Lets the faults strike that wait for a commit. */
static void note_commit(struct sim_cluster *cluster, uint32_t node)
{
    if (cluster->traits.lacks_service) {
        NOTE_EVENT(cluster, SIM_EVENT_COMMITTED, .node = node,
                   .index = ++cluster->counts.served.writes);
    }
}

static void take_successes(struct sim_cluster *cluster,
                           struct client_machine *machine,
                           const struct sim_client_step *step)
{
    struct client_programs *all = programs_of(cluster);
    uint64_t writes = step->writes - machine->writes;
    uint64_t reads = step->reads - machine->reads;
    machine->has_pattern = step->has_pattern;
    machine->has_history = step->has_history;
    machine->writes = step->writes;
    machine->reads = step->reads;
    /* No operation can have succeeded before a node has answered. */
    if (!reports_successes(machine) || machine->answered_by == SIM_NONE) {
        return;
    }

    machine->has_succeeded |= writes + reads > 0;
    if (reads > 0) {
        all->read_us = cluster->now_us;
    }
    if (writes > 0) {
        all->written_us = cluster->now_us;
        machine->is_prompt = step->is_prompt;
    }
    for (uint64_t i = 0; machine->has_pattern && i < writes; i++) {
        note_commit(cluster, machine->answered_by);
    }
}

static bool is_running(const struct client_machine *machine)
{
    return machine->hook_of == SIM_NONE &&
           (machine->process != NULL || machine->wants_start);
}

bool sim_client_programs_wrote(const struct sim_cluster *cluster,
                               uint64_t after_us)
{
    return programs_of(cluster) != NULL &&
           programs_of(cluster)->written_us > after_us;
}

bool sim_client_programs_may_write(const struct sim_cluster *cluster)
{
    bool may = false;
    FOR_EACH_MACHINE (machine, cluster) {
        may |=
            is_running(machine) && (machine->has_pattern || machine->is_prompt);
    }
    return may;
}

bool sim_client_programs_were_refused(const struct sim_cluster *cluster,
                                      const struct sim_set *nodes,
                                      uint64_t after_us)
{
    const struct client_programs *all = programs_of(cluster);
    bool is_sure =
        sim_client_programs_may_write(cluster) && all->read_us <= after_us;
    FOR_EACH_MACHINE (machine, cluster) {
        is_sure &= !reports_successes(machine) || !is_running(machine) ||
                   machine->is_prompt;
    }
    SIM_SET_FOR_EACH (node, nodes) {
        is_sure = is_sure && all->asked_us[node] > after_us;
    }
    return is_sure;
}

/* --- processes ------------------------------------------------------------ */

static void end_process(struct sim_cluster *cluster,
                        struct client_machine *machine)
{
    if (machine->process != NULL) {
        cluster->type->destroy(machine->process);
        machine->process = NULL;
        machine->wake_us = SIM_NEVER;
        sim_kernel_stop(machine->kernel, false, SIM_UNFINISHED_KEPT,
                        &machine->seeds);
    }
}

static void take_exit(struct sim_cluster *cluster,
                      struct client_machine *machine,
                      const struct sim_client_step *step)
{
    struct client_programs *all = programs_of(cluster);
    bool is_tested = !step->restarts && machine->hook_of == SIM_NONE;
    bool is_finding = is_tested && step->exit_code != 0;
    const char *quoted = is_finding ? step->meaning : step->last_line;
    char *text =
        sim_format("client program %u exits with %u%s%s", machine->program,
                   step->exit_code, quoted[0] != '\0' ? ": " : "", quoted);
    SIM_REPORT(cluster, SIM_WORLD_TEXT, .text = text);
    free(text);
    sim_text_put(&all->history, step->history);
    free(machine->last_words);
    machine->last_words = sim_format(
        ". It %s%s%s%s",
        step->tried[0] != '\0' ? "tried" : "addressed no machine", step->tried,
        step->last_line[0] != '\0' ? ". Its last line was: " : "",
        step->last_line);
    if (is_finding && cluster->client_exit_code == 0) {
        quoted = step->last_line[0] != '\0' ? step->last_line : step->meaning;
        cluster->client_exit_code = step->exit_code;
        all->headline = quoted[0] != '\0' ? sim_format("Client program %u: %s",
                                                       machine->program, quoted)
                                          : NULL;
    }
    if (is_finding || (is_tested && has_worked(machine))) {
        observers__client_exit(cluster, machine->program, step);
    }
    bool restarts = step->restarts; /* The process owns `step`. */
    end_process(cluster, machine);
    if (restarts) {
        wake_at(cluster, machine,
                sim_max(cluster->now_us, machine->clock_us) +
                    cluster->scenario->raft.heartbeat_interval_us,
                true);
    }
}

static void step_process(struct sim_cluster *cluster,
                         struct client_machine *machine,
                         enum sim_input_kind kind)
{
    const struct sim_node_type *type = cluster->type;
    const struct sim_input input = {.kind = kind, .now_us = cluster->now_us};
    struct sim_outputs outputs;
    if (kind != SIM_INPUT_START) {
        sim_kernel_begin_step(machine->kernel);
    }
    if (type->step(machine->process, &input, &outputs) != SIM_NODE_OK) {
        sim_cluster_violate(cluster, SIM_CHECK_CLIENT_PROGRAM_CRASHED,
                            "client program %u: %s", machine->program,
                            type->reason(machine->process));
        bool hangs = type->program->end(machine->process).is_silent;
        cluster->program_end.is_silent = hangs;
        cluster->headline = sim_phrase("Client program %u %s", machine->program,
                                       hangs ? "hangs" : "crashed");
        return;
    }
    const struct sim_client_step *step =
        type->program->client_step(machine->process);
    machine->clock_us = step->clock_us;
    sim_kernel_end_step(machine->kernel, true);
    take_successes(cluster, machine, step);
    if (step->has_exited) {
        take_exit(cluster, machine, step);
    } else {
        wake_at(cluster, machine, sim_max(step->wake_us, cluster->now_us + 1),
                false);
    }
}

static void start_process(struct sim_cluster *cluster,
                          struct client_machine *machine)
{
    struct client_programs *all = programs_of(cluster);
    struct sim_node_options options = cluster->scenario->raft;
    struct sim_image image = {.first_index = 1};
    const struct sim_program_start start = {
        .now_us = cluster->now_us,
        .incarnation = ++machine->incarnation,
        .first_members = &cluster->initial,
        .usual = &cluster->scenario->raft,
        .image = &image,
        .kernel = machine->kernel,
        .applies = &cluster->counts.applies,
        .served = &cluster->counts.served,
        .faults_are_over = &all->faults_are_over};
    machine->writes = machine->reads = 0;
    options.id = machine->number;
    options.n_nodes = cluster->n;
    options.random_seed = sim_prng_next(&machine->seeds);
    sim_kernel_start(machine->kernel, options.random_seed);
    sim_kernel_set_day_shift(machine->kernel, 0);
    uint64_t own_us = sim_kernel_day_offset_us(machine->kernel);
    all->day_offset_us = all->day_offset_us > 0 ? all->day_offset_us : own_us;
    sim_kernel_set_day_shift(machine->kernel,
                             (int64_t)(all->day_offset_us - own_us));
    machine->process = cluster->type->create(&options, &image);
    cluster->type->program->begin(machine->process, &start, &image);
    step_process(cluster, machine, SIM_INPUT_START);
}

static void wake(struct sim_cluster *cluster, struct client_machine *machine)
{
    if (machine->wake_us != cluster->now_us) {
        return;
    }
    machine->wake_us = SIM_NEVER;
    if (!machine->wants_start) {
        step_process(cluster, machine, SIM_INPUT_TIMER);
        return;
    }
    machine->wants_start = false;
    end_process(cluster, machine);
    if (machine->hook_of == SIM_NONE ||
        sim_cluster_is_up(cluster, machine->hook_of)) {
        start_process(cluster, machine);
    }
}

void client_programs__note_start(struct sim_cluster *cluster, uint32_t node)
{
    FOR_EACH_MACHINE (machine, cluster) {
        if (machine->hook_of == node) {
            end_process(cluster, machine);
            wake_at(cluster, machine, cluster->now_us, true);
        }
    }
}

/* --- packets -------------------------------------------------------------- */

void client_programs__post(struct sim_cluster *cluster,
                           const struct sim_kernel_packet *sent)
{
    bool is_request = sent->from > cluster->n;
    uint32_t node = is_request ? sent->to : sent->from;
    if (node > cluster->n) { /* Client programs do not reach each other. */
        return;
    }
    struct client_machine *machine =
        machine_of(cluster, is_request ? sent->from : sent->to);
    /* A request leaves after each time that its program has read, so that the
     * times in a history enclose the operation. */
    uint64_t leaves_us = is_request ? machine->clock_us : 0;
    uint32_t slot = sim_packets_put(cluster->packets, sent->from, sent->to,
                                    sent->bytes, sent->size, 1);
    sim_event_queue_push(cluster->queue,
                         sim_max(cluster->now_us, leaves_us) +
                             cluster__client_delay_us(cluster, node),
                         SIM_QUEUE_KERNEL, is_request ? node : SIM_NONE,
                         EVENT_PACKET | slot);
    if (is_request && reports_successes(machine)) {
        programs_of(cluster)->asked_us[node] = cluster->now_us;
    } else if (!is_request && sent->is_new) {
        machine->answered_by = node;
        /* A history may come too late to aim faults by, so a reply has to do.
         */
        if (!machine->has_pattern) {
            note_commit(cluster, node);
        }
    }
}

static void deliver(struct sim_cluster *cluster, uint32_t slot)
{
    struct sim_kernels *kernels = world_of(cluster)->kernels;
    const struct sim_packet *packet = sim_packets_get(cluster->packets, slot);
    bool is_request = packet->from > cluster->n;
    uint32_t node = is_request ? packet->to : packet->from;
    struct sim_kernel *kernel = sim_kernel_of(kernels, packet->to);
    bool arrives = sim_kernel_has_power(kernel) &&
                   (is_request ? cluster__is_reached(cluster, node)
                               : sim_cluster_is_heard(cluster, node));
    if (arrives) {
        uint32_t number = is_request ? packet->from : packet->to;
        observers__client_packet(cluster, machine_of(cluster, number)->program,
                                 packet);
        sim_kernels_deliver(kernels, packet->from, packet->to, packet->bytes,
                            packet->size);
    } else {
        sim_kernels_lose(kernels, packet->bytes);
    }
    sim_packets_drop(cluster->packets, slot);
    if (arrives && is_request && sim_kernel_has_events(kernel)) {
        step_of(cluster)->is_for_client = true;
        cluster__step(cluster, node,
                      &(struct sim_input){.kind = SIM_INPUT_TIMER});
        step_of(cluster)->is_for_client = false;
    }
}

bool client_programs__take_event(struct sim_cluster *cluster,
                                 const struct sim_event *event)
{
    if ((event->b & EVENT_PACKET) != 0) {
        deliver(cluster, (uint32_t)event->b);
    } else if ((event->b & EVENT_WAKE) != 0) {
        wake(cluster, machine_of(cluster, (uint32_t)event->b));
        return true;
    } else if (event->a == SIM_NONE) {
        sim_kernels_fire_alarm(world_of(cluster)->kernels, event->b);
    } else {
        return false;
    }
    FOR_EACH_MACHINE (machine, cluster) {
        if (machine->process != NULL && cluster->contract[0] == '\0' &&
            sim_kernel_has_events(machine->kernel)) {
            step_process(cluster, machine, SIM_INPUT_TIMER);
        }
    }
    return true;
}

/* --- the end of a run ----------------------------------------------------- */

bool sim_client_programs_finish(struct sim_cluster *cluster, bool has_healed)
{
    struct client_programs *all = programs_of(cluster);
    uint64_t within_us = cluster->scenario->expect.progress_within_us;
    const struct client_machine *running = NULL;
    FOR_EACH_MACHINE (machine, cluster) {
        bool runs = is_running(machine);
        running = runs && running == NULL ? machine : running;
        if (runs && has_healed && !all->faults_are_over &&
            machine->process != NULL) {
            wake_at(cluster, machine, cluster->now_us, false);
        }
    }
    if (running != NULL && !has_healed) {
        all->gap = "a client program was killed without its last checks, and "
                   "no history was checked, because the run ended with faults";
        return false;
    }
    if (running != NULL && !all->faults_are_over) {
        all->faults_are_over = true;
        all->deadline_us = cluster->now_us + within_us;
        SIM_REPORT(cluster, SIM_WORLD_TEXT,
                   .text = "client programs learn that the faults are over");
    } else if (running != NULL && cluster->now_us > all->deadline_us) {
        sim_cluster_violate(
            cluster, SIM_CHECK_CLIENT_PROGRAM_HANGS,
            "client program %u has not finished %s after its standard input "
            "had ended (\"progress_within\"). It ignores that input, or the "
            "cluster does not serve it",
            running->program, sim_span(within_us).text);
        cluster->headline =
            sim_phrase("Client program %u does not finish", running->program);
        return false;
    } else if (running == NULL && all != NULL && all->history.size > 0 &&
               cluster->checker != NULL) {
        if (!cluster->type->program->check_history(all->history.bytes,
                                                   cluster->checker)) {
            all->gap =
                "the history of the client programs was too hard to check";
        }
        all->history.size = 0;
    }
    return running != NULL;
}

/* Returns the first tester that keeps the run from counting, or NULL. Without
 * raftsim's own clients, reads alone do not show that the cluster works. */
static const struct client_machine *find_idle(const struct sim_cluster *cluster)
{
    bool lacks_write =
        cluster->traits.lacks_service && !sim_client_programs_wrote(cluster, 0);
    FOR_EACH_MACHINE (machine, cluster) {
        if (machine->hook_of == SIM_NONE &&
            (!has_worked(machine) ||
             (lacks_write && reports_successes(machine)))) {
            return machine;
        }
    }
    return NULL;
}

const char *sim_client_programs_headline(const struct sim_cluster *cluster)
{
    return programs_of(cluster) != NULL ? programs_of(cluster)->headline : NULL;
}

bool sim_client_programs_are_idle(const struct sim_cluster *cluster)
{
    return find_idle(cluster) != NULL;
}

const char *sim_client_programs_gap(const struct sim_cluster *cluster)
{
    struct client_programs *all = programs_of(cluster);
    const struct client_machine *idle = find_idle(cluster);
    if (idle == NULL) {
        return all != NULL ? all->gap : NULL;
    }

    all->remark.size = 0;
    if (idle->answered_by == SIM_NONE) {
        sim_text_add(&all->remark, "no node ever answered client program %u",
                     idle->program);
    } else if (idle->has_pattern) {
        sim_text_add(&all->remark,
                     "client program %u printed no line that matches its "
                     "\"success\"",
                     idle->program);
    } else {
        sim_text_add(&all->remark,
                     "the history of client program %u has no %s that "
                     "succeeded",
                     idle->program,
                     idle->has_succeeded ? "write" : "operation");
    }
    sim_text_add(&all->remark, ", so the run does not count%s",
                 idle->last_words != NULL ? idle->last_words : "");
    return all->remark.bytes;
}

/* --- new and free --------------------------------------------------------- */

void client_programs__new(struct sim_cluster *cluster, uint64_t seed)
{
    uint32_t count =
        sim_client_machines(cluster->traits.n_client_programs, cluster->n);
    if (count == 0) {
        return;
    }
    struct client_programs *all =
        sim_calloc(1, sizeof *all + count * sizeof *all->machines);
    world_of(cluster)->client_programs = all;
    all->count = count;
    for (uint32_t i = 0; i < count; i++) {
        struct client_machine *machine = &all->machines[i];
        uint32_t number = cluster->n + 1 + i;
        uint32_t program = sim_program_at(number, cluster->n);
        uint32_t node = sim_node_at(number, cluster->n);
        bool is_hook =
            (cluster->type->program->hooks >> (program - 1) & 1u) != 0;
        *machine = (struct client_machine){
            .number = number,
            .program = program,
            .hook_of = is_hook ? node : SIM_NONE,
            .seeds = sim_prng_stream(seed, SIM_STREAM_NODE, node, program),
            .wake_us = SIM_NEVER};
        if (is_hook || node == 1) {
            machine->kernel =
                sim_kernel_of(world_of(cluster)->kernels, machine->number);
        }
        if (!is_hook && node == 1) {
            wake_at(cluster, machine, 0, true);
        }
    }
}

void client_programs__free(struct sim_cluster *cluster)
{
    FOR_EACH_MACHINE (machine, cluster) {
        if (machine->process != NULL) {
            cluster->type->destroy(machine->process);
        }
        free(machine->last_words);
    }
    if (programs_of(cluster) != NULL) {
        free(programs_of(cluster)->headline);
        free(programs_of(cluster)->remark.bytes);
        free(programs_of(cluster)->history.bytes);
        free(programs_of(cluster));
    }
}
