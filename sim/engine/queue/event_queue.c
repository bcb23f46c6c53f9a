#include "sim/engine/queue/event_queue.h"

#include <assert.h>
#include <stdlib.h>

#include "sim/base/bits.h"
#include "sim/base/memory.h"

/* Children of a heap node. Four make the heap half as deep as two, and four
 * events of 32 bytes lie side by side in two cache lines. */
#define ARITY ((size_t)4)

/* Events of the next 16 ms lie by their time, in slots of 256 us: most are
 * messages, writes and clients that come soon, and few of them at once. A slot
 * is a list in order; who would have to walk further to his place than WALK, or
 * finds no room, goes to the heap, as all that is further away. So both give
 * and take in a few steps what they are good at. */
#define SLOT_BITS 8u
#define N_SLOTS 64u
#define N_NEAR 64u
#define WALK 4u

struct near {
    struct sim_event event;
    uint8_t next; /* in its slot, or of those that are free; 0: none */
};

struct sim_event_queue {
    uint64_t taken;         /* bit per slot that has events */
    uint8_t first[N_SLOTS]; /* of the slot, by the time's slot number modulo
                               that; 0: none */
    uint8_t first_free;
    struct near near[1 + N_NEAR]; /* the first is `nothing`, for ever */

    struct sim_event *heap; /* no event is before its parent, (i - 1) / ARITY;
                               from `count` on they are `nothing`, so that there
                               are always four children to compare */
    size_t count;           /* places in use, the hole included */
    bool hole; /* the root was popped, and nothing has taken its place yet: most
                  events ask for another one, which then sinks from there */
    size_t capacity;
    uint64_t next_sequence;
    uint64_t now_us; /* time of the event popped last */
};

/* After all events. */
static const struct sim_event nothing = {.time_us = UINT64_MAX,
                                         .sequence = UINT64_MAX};

/* As one number of 128 bits, where the compiler has such: no jump that the
 * processor would have to guess. */
static bool is_before(const struct sim_event *x, const struct sim_event *y)
{
#ifdef __SIZEOF_INT128__
    __extension__ typedef unsigned __int128 wide;
    return ((wide)x->time_us << 64 | x->sequence) <
           ((wide)y->time_us << 64 | y->sequence);
#else
    return x->time_us != y->time_us ? x->time_us < y->time_us
                                    : x->sequence < y->sequence;
#endif
}

/* Moves the hole at `i` up until `event` may fill it. */
static void fill_upwards(struct sim_event *heap, size_t i,
                         const struct sim_event *event)
{
    while (i > 0) {
        size_t parent = (i - 1) / ARITY;
        if (!is_before(event, &heap[parent])) {
            break;
        }
        heap[i] = heap[parent];
        i = parent;
    }
    heap[i] = *event;
}

/* The least of the four at `first`. */
static size_t least_of_four(const struct sim_event *heap, size_t first)
{
    size_t a = first + is_before(&heap[first + 1], &heap[first]);
    size_t b = first + 2 + is_before(&heap[first + 3], &heap[first + 2]);
    return a + (b - a) * is_before(&heap[b], &heap[a]);
}

/* Moves the hole at the root down until `event` may fill it. */
static void fill_downwards(struct sim_event *heap, size_t count,
                           const struct sim_event *event)
{
    size_t i = 0;
    for (size_t first = 1; first < count; first = i * ARITY + 1) {
        size_t child = least_of_four(heap, first);
        if (is_before(event, &heap[child])) {
            break;
        }
        heap[i] = heap[child];
        i = child;
    }
    heap[i] = *event;
}

/* Fills the hole with the last event. */
static void fill_hole(struct sim_event_queue *queue)
{
    queue->hole = false;
    queue->count--;
    struct sim_event last = queue->heap[queue->count];
    queue->heap[queue->count] = nothing;
    if (queue->count > 0) {
        fill_downwards(queue->heap, queue->count, &last);
    }
}

SIM_RARE static void grow(struct sim_event_queue *queue)
{
    queue->heap = sim_grow(queue->heap, &queue->capacity,
                           queue->count + ARITY + 1, sizeof *queue->heap);
    for (size_t i = queue->count; i < queue->capacity; i++) {
        queue->heap[i] = nothing;
    }
}

static void put_far(struct sim_event_queue *queue,
                    const struct sim_event *event)
{
    if (queue->hole) {
        queue->hole = false;
        fill_downwards(queue->heap, queue->count, event);
        return;
    }
    if (queue->count + ARITY >= queue->capacity) {
        grow(queue);
    }
    fill_upwards(queue->heap, queue->count++, event);
}

/* --- the slots ------------------------------------------------------------ */

static uint64_t slot_of(uint64_t time_us)
{
    return time_us >> SLOT_BITS;
}

/* The slot of the earliest event in any. */
static unsigned next_slot(const struct sim_event_queue *queue)
{
    unsigned now = (unsigned)(slot_of(queue->now_us) % N_SLOTS);
    uint64_t from_now = queue->taken >> now | queue->taken
                                                  << (N_SLOTS - now) % N_SLOTS;
    return (now + sim_lowest_bit(from_now)) % N_SLOTS;
}

/* False if it has to go to the heap. */
static bool put_near(struct sim_event_queue *queue,
                     const struct sim_event *event)
{
    uint64_t number = slot_of(event->time_us);
    uint8_t new = queue->first_free;
    if (new == 0 || number - slot_of(queue->now_us) >= N_SLOTS) {
        return false;
    }
    unsigned slot = (unsigned)(number % N_SLOTS);
    uint8_t *link = &queue->first[slot];
    for (unsigned i = 0; is_before(&queue->near[*link].event, event); i++) {
        if (i == WALK) {
            return false;
        }
        link = &queue->near[*link].next;
    }
    queue->first_free = queue->near[new].next;
    queue->near[new] = (struct near){.event = *event, .next = *link};
    *link = new;
    queue->taken |= UINT64_C(1) << slot;
    return true;
}

/* Frees the place of the slot's first. */
static void drop_near(struct sim_event_queue *queue, unsigned slot)
{
    uint8_t first = queue->first[slot];
    queue->first[slot] = queue->near[first].next;
    if (queue->first[slot] == 0) {
        queue->taken &= ~(UINT64_C(1) << slot);
    }
    queue->near[first].next = queue->first_free;
    queue->first_free = first;
}

/* --- both ----------------------------------------------------------------- */

struct sim_event_queue *sim_event_queue_new(void)
{
    struct sim_event_queue *queue = sim_calloc(1, sizeof *queue);
    queue->near[0].event = nothing;
    for (uint8_t i = N_NEAR; i > 0; i--) {
        queue->near[i].next = queue->first_free;
        queue->first_free = i;
    }
    grow(queue);
    return queue;
}

uint64_t sim_event_queue_number(struct sim_event_queue *queue)
{
    return queue->next_sequence++;
}

void sim_event_queue_insert(struct sim_event_queue *queue,
                            const struct sim_event *event)
{
    assert(event->time_us >= queue->now_us);
    assert(event->time_us != SIM_NO_EVENT);
    assert(event->sequence < queue->next_sequence);
    if (!put_near(queue, event)) {
        put_far(queue, event);
    }
}

uint64_t sim_event_queue_push(struct sim_event_queue *queue, uint64_t time_us,
                              uint32_t kind, uint32_t a, uint64_t b)
{
    struct sim_event event = {
        .time_us = time_us,
        .sequence = queue->next_sequence++,
        .kind = kind,
        .a = a,
        .b = b,
    };
    sim_event_queue_insert(queue, &event);
    return event.sequence;
}

bool sim_event_queue_pop(struct sim_event_queue *queue, struct sim_event *event)
{
    if (queue->hole) {
        fill_hole(queue);
    }
    unsigned slot = next_slot(queue);
    const struct sim_event *near = &queue->near[queue->first[slot]].event;
    if (is_before(near, &queue->heap[0])) {
        *event = *near;
        drop_near(queue, slot);
    } else if (queue->count > 0) {
        *event = queue->heap[0];
        queue->hole = true;
    } else {
        return false;
    }
    queue->now_us = event->time_us;
    return true;
}

uint64_t sim_event_queue_next_us(struct sim_event_queue *queue)
{
    if (queue->hole) {
        fill_hole(queue);
    }
    const struct near *near = &queue->near[queue->first[next_slot(queue)]];
    return near->event.time_us < queue->heap[0].time_us
               ? near->event.time_us
               : queue->heap[0].time_us;
}

void sim_event_queue_free(struct sim_event_queue *queue)
{
    if (queue != NULL) {
        free(queue->heap);
        free(queue);
    }
}
