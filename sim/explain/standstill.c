#include "sim/explain/standstill.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/memory.h"

uint32_t why__records_by(const struct sim_recorder *rec, uint64_t time_us)
{
    uint32_t low = 0;
    uint32_t high = (uint32_t)rec->n_records;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (rec__get(rec, middle)->time_us <= time_us) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* --- who led -------------------------------------------------------------- */

static void add_reign(struct why_reigns *reigns, uint32_t record,
                      uint64_t from_us, uint32_t leader)
{
    uint32_t before = SIM_NONE;
    if (reigns->n > 0) {
        const struct why_reign *last = &reigns->items[reigns->n - 1];
        before = last->leader != SIM_NONE ? last->leader : last->before;
    }
    reigns->items = sim_grow(reigns->items, &reigns->capacity, reigns->n + 1,
                             sizeof *reigns->items);
    reigns->items[reigns->n++] =
        (struct why_reign){record, from_us, leader, before};
}

struct why_reigns why__reigns(const struct sim_recorder *rec)
{
    struct why_reigns reigns = {0};
    uint64_t terms[SIM_MAX_NODES + 1] = {0}; /* that each node leads */
    uint32_t leader = SIM_NONE;
    add_reign(&reigns, 0, 0, SIM_NONE);
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->kind == REC_DURABLE || r->kind == REC_EVENT) {
            continue;
        }
        uint64_t term = r->kind == REC_STEP && r->view.role == SIM_LEADER
                            ? r->view.hard_state.term
                            : 0;
        if (terms[r->node] == term) {
            continue;
        }
        terms[r->node] = term;
        uint32_t now = SIM_NONE;
        for (uint32_t node = 1; node <= rec->n; node++) {
            if (terms[node] > terms[now]) {
                now = node;
            }
        }
        if (now != leader) {
            leader = now;
            add_reign(&reigns, at, r->time_us, leader);
        }
    }
    return reigns;
}

static size_t reign_number(const struct why_reigns *reigns, uint64_t time_us)
{
    size_t i = reigns->n - 1;
    while (i > 0 && reigns->items[i].from_us > time_us) {
        i--;
    }
    return i;
}

const struct why_reign *why__reign_at(const struct why_reigns *reigns,
                                      uint64_t time_us)
{
    return &reigns->items[reign_number(reigns, time_us)];
}

/* What of that time the reign takes up; empty if nothing. */
static struct why_time part_of(const struct why_reigns *reigns, size_t number,
                               struct why_time time)
{
    uint64_t from_us = reigns->items[number].from_us;
    uint64_t until_us = number + 1 < reigns->n
                            ? reigns->items[number + 1].from_us
                            : time.until_us;
    from_us = from_us < time.from_us ? time.from_us : from_us;
    until_us = until_us > time.until_us ? time.until_us : until_us;
    return (struct why_time){from_us, until_us > from_us ? until_us : from_us};
}

struct why_time why__reign_in(const struct why_reigns *reigns, uint32_t leader,
                              struct why_time time)
{
    struct why_time longest = {time.from_us, time.from_us};
    for (size_t i = reign_number(reigns, time.from_us); i < reigns->n; i++) {
        struct why_time part = part_of(reigns, i, time);
        if (reigns->items[i].leader == leader &&
            part.until_us - part.from_us > longest.until_us - longest.from_us) {
            longest = part;
        }
    }
    return longest;
}

uint64_t why__led_us(const struct why_reigns *reigns, uint32_t leader,
                     struct why_time time)
{
    uint64_t led_us = 0;
    for (size_t i = reign_number(reigns, time.from_us); i < reigns->n; i++) {
        struct why_time part = part_of(reigns, i, time);
        led_us += reigns->items[i].leader == leader
                      ? part.until_us - part.from_us
                      : 0;
    }
    return led_us;
}

uint32_t why__leader_in(const struct why_reigns *reigns, struct why_time time,
                        uint64_t *led_us)
{
    uint32_t longest = SIM_NONE;
    *led_us = 0;
    for (size_t i = reign_number(reigns, time.from_us);
         i < reigns->n && reigns->items[i].from_us < time.until_us; i++) {
        uint32_t leader = reigns->items[i].leader;
        uint64_t own_us =
            leader == SIM_NONE ? 0 : why__led_us(reigns, leader, time);
        if (own_us > *led_us) {
            *led_us = own_us;
            longest = leader;
        }
    }
    return longest;
}

const struct sim_configuration *why__members_at(const struct sim_recorder *rec,
                                                const struct why_reigns *reigns,
                                                uint64_t time_us)
{
    const struct why_reign *reign = why__reign_at(reigns, time_us);
    uint32_t leader = reign->leader != SIM_NONE ? reign->leader : reign->before;
    uint32_t node = leader != SIM_NONE ? leader : 1;
    uint32_t record = why__records_by(rec, time_us);
    uint32_t at = record > 0 ? rec__at(rec, node, record - 1) : REC_NONE;
    return at != REC_NONE ? rec__members_of(rec, at)
                          : rec__members(rec, SIM_ROOT);
}

uint32_t why__change_by(const struct sim_recorder *rec, uint64_t from_us,
                        uint64_t until_us, sim_tip *entry)
{
    for (uint32_t at = why__records_by(rec, until_us); at > 0; at--) {
        const struct rec_record *r = rec__get(rec, at - 1);
        if (r->time_us < from_us) {
            break;
        }
        if (r->kind != REC_STEP || r->view.role != SIM_LEADER ||
            r->tip == rec__tip_before(rec, at - 1)) {
            continue;
        }
        *entry = sim_log_tree_configuration(rec->tree, r->tip);
        if (*entry != sim_log_tree_configuration(
                          rec->tree, rec__tip_before(rec, at - 1))) {
            return at - 1;
        }
    }
    return REC_NONE;
}

/* --- commits and reads ---------------------------------------------------- */

static int compare_times(const void *left, const void *right)
{
    uint64_t a = *(const uint64_t *)left;
    uint64_t b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

/* The longest part of that time in which no client got an answer. */
static struct why_time longest_unanswered(const struct sim_recorder *rec,
                                          struct why_time time)
{
    uint64_t *answers = sim_calloc(rec->n_operations + 1, sizeof *answers);
    struct why_time longest = {time.from_us, time.from_us};
    uint64_t last_us = time.from_us;
    size_t n = 0;
    for (size_t i = 0; i < rec->n_operations; i++) {
        const struct rec_operation *operation = &rec->operations[i];
        if (operation->text != SIZE_MAX && operation->node != SIM_NONE &&
            operation->answered_us >= time.from_us &&
            operation->answered_us < time.until_us) {
            answers[n++] = operation->answered_us;
        }
    }
    answers[n++] = time.until_us;
    qsort(answers, n, sizeof *answers, compare_times);
    for (size_t i = 0; i < n; i++) {
        if (answers[i] - last_us > longest.until_us - longest.from_us) {
            longest = (struct why_time){last_us, answers[i]};
        }
        last_us = answers[i];
    }
    free(answers);
    return longest;
}

struct why_time why__longest_without(const struct sim_recorder *rec,
                                     enum why_goods goods, struct why_time time)
{
    if (goods == WHY_ANSWERS) {
        return longest_unanswered(rec, time);
    }
    struct why_time longest = {time.from_us, time.from_us};
    uint64_t last_us = time.from_us;
    uint64_t committed = 0;
    for (uint32_t at = 0; at <= rec->n_records; at++) {
        const struct rec_record *r =
            at < rec->n_records ? rec__get(rec, at) : NULL;
        bool over = r == NULL || r->time_us >= time.until_us;
        bool came = over;
        if (!over && r->kind == REC_STEP) {
            came = goods == WHY_READS ? r->n_ready > 0
                                      : r->view.commit_index > committed;
            committed = r->view.commit_index > committed ? r->view.commit_index
                                                         : committed;
        }
        if (!came || (!over && r->time_us < time.from_us)) {
            continue;
        }
        uint64_t now_us = over ? time.until_us : r->time_us;
        if (now_us - last_us > longest.until_us - longest.from_us) {
            longest = (struct why_time){last_us, now_us};
        }
        last_us = now_us;
        if (over) {
            break;
        }
    }
    return longest;
}

uint32_t why__commit_number(const struct sim_recorder *rec, struct why_time time,
                            uint64_t number)
{
    uint64_t committed = 0;
    uint64_t before = 0;
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->time_us >= time.until_us) {
            break;
        }
        if (r->kind != REC_STEP || r->view.commit_index <= committed) {
            continue;
        }
        committed = r->view.commit_index;
        if (r->time_us < time.from_us) {
            before = committed;
        } else if (committed - before >= number) {
            return at;
        }
    }
    return REC_NONE;
}

struct why_demand why__demand(const struct sim_recorder *rec, enum why_goods goods,
                              struct why_time time)
{
    struct why_demand demand = {0, 0};
    uint64_t committed = 0;
    for (uint32_t at = 0; at < rec->n_records; at++) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->time_us >= time.until_us) {
            break;
        }
        if (r->kind != REC_STEP) {
            continue;
        }
        bool within = r->time_us >= time.from_us;
        if (goods != WHY_COMMITS) {
            demand.asked += within && r->input == SIM_INPUT_READ;
            demand.came += within ? r->n_ready : 0;
        }
        if (goods == WHY_READS) {
            continue;
        }
        demand.asked += within && r->accepted;
        if (r->view.commit_index > committed) {
            demand.came += within ? r->view.commit_index - committed : 0;
            committed = r->view.commit_index;
        }
    }
    return demand;
}

/* What is committed as far as any node knows, up to a record. */
struct commits {
    uint32_t record;
    uint64_t index;
};

/* When so much was committed; `until_us` if not by then. */
static uint64_t committed_us(const struct sim_recorder *rec, struct commits *commits,
                             uint64_t index, uint64_t until_us)
{
    for (; commits->record < rec->n_records; commits->record++) {
        const struct rec_record *r = rec__get(rec, commits->record);
        if (r->time_us >= until_us) {
            break;
        }
        if (r->kind == REC_STEP && r->view.commit_index > commits->index) {
            commits->index = r->view.commit_index;
        }
        if (commits->index >= index) {
            return r->time_us;
        }
    }
    return until_us;
}

uint64_t why__mean_wait(const struct sim_recorder *rec, struct why_time time)
{
    uint64_t sum_us = 0;
    uint64_t n = 0;
    uint64_t last_index = 0;
    struct commits commits = {0, 0};
    for (uint32_t at = why__records_by(rec, time.from_us); at < rec->n_records;
         at++) {
        const struct rec_record *r = rec__get(rec, at);
        if (r->time_us >= time.until_us) {
            break;
        }
        if (r->kind != REC_STEP || !r->accepted || r->place.index == 0) {
            continue;
        }
        if (r->place.index <= last_index) {
            commits = (struct commits){at, 0}; /* another leader's log */
        }
        last_index = r->place.index;
        commits.record = commits.record < at ? at : commits.record;
        sum_us +=
            committed_us(rec, &commits, last_index, time.until_us) - r->time_us;
        n++;
    }
    return n > 0 ? sum_us / n : 0;
}

bool why__explains(const struct sim_recorder *rec, enum why_goods goods,
                   struct why_time time, uint64_t part_us, uint64_t wanted)
{
    uint64_t all_us = time.until_us - time.from_us;
    if (part_us >= all_us / 2) {
        return all_us > 0;
    }
    uint64_t came = why__demand(rec, goods, time).came;
    uint64_t each_us = came > 0 ? (all_us - part_us) / came : all_us;
    return part_us >= all_us / 8 &&
           (each_us == 0 || all_us / each_us >= wanted);
}
