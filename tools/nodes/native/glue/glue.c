#include "tools/nodes/native/glue/glue.h"

#include <assert.h>
#include <fcntl.h>
#include <poll.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_write.h"
#include "sim/base/numbers.h"
#include "sim/base/text.h"
#include "tools/nodes/native/common/encodings.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/common/settings.h"
#include "tools/nodes/native/debug/tracing.h"
#include "tools/nodes/native/linux/bytes.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/linux/threads.h"

#define GLUE_PORT 1

/* The entries are compared with this number of the latest commands. */
#define KEPT_COMMANDS 16u

/* After glue_insist(), the glue is taken out of at most this many waits. */
#define MAX_FORCED_WAITS 64u

#define DIGITS "0123456789abcdef"

static struct {
    struct description *socket;
    int reader_id; /* The last thread that has blocked in a read of it, or 0. */
    bool is_read;  /* That thread has not returned from the read. */
    bool has_order; /* Since it blocked, it has read more than "state". */
    bool insists;   /* glue_insist() was called. */
    struct sim_text to_glue, from_glue;
    bool is_asked; /* The glue still owes a reply. */
    uint64_t from; /* First index of the latest request. */

    /* The digits of the latest commands that it was given in a first
     * incarnation. */
    char *given[KEPT_COMMANDS];
    size_t n_given;
    uint64_t cut_index; /* Last entry with only a part of a command. */
    size_t cut_digits;
} glue;

/* --- the socket ----------------------------------------------------------- */

/* Returns the thread that blocks in a read, or NULL. execve() may end it. */
static struct thread *blocked_reader(void)
{
    return glue.is_read ? threads_find(glue.reader_id) : NULL;
}

static long read_glue(struct description *socket, void *data, size_t size)
{
    size = sim_min(size, glue.to_glue.size);
    bool blocks = size == 0 && (socket->flags & O_NONBLOCK) == 0;
    glue.is_read = blocks;
    glue.reader_id = blocks ? current->id : glue.reader_id;
    if (size == 0) {
        glue.has_order = false;
        return -EAGAIN;
    }
    glue.has_order |= strspn(glue.to_glue.bytes, "state 0123456789\n") < size;
    memcpy(data, glue.to_glue.bytes, size);
    bytes_drop(&glue.to_glue, size);
    return (long)size;
}

static long write_glue(struct description *socket, const void *data,
                       size_t size)
{
    (void)socket;
    char *added = memcpy(bytes_extend(&glue.from_glue, size), data, size);
    for (char *zero; (zero = memchr(added, '\0', size)) != NULL;) {
        *zero = ' ';
    }
    return (long)size;
}

static unsigned events_of_glue(const struct description *socket)
{
    (void)socket;
    return POLLOUT | (glue.to_glue.size > 0 ? POLLIN : 0u);
}

static long unread_of_glue(const struct description *socket)
{
    (void)socket;
    return (long)glue.to_glue.size;
}

static void close_glue(struct description *socket)
{
    (void)socket;
    glue.socket = NULL;
    glue.is_read = false;
}

bool glue_connect(struct description *socket, uint16_t port)
{
    static const struct description_type glue_type = {
        read_glue,      write_glue, events_of_glue,
        unread_of_glue, close_glue, .is_socket = true};
    if (port != GLUE_PORT) {
        return false;
    }
    if (glue.socket != NULL && glue.socket != socket) {
        kit_fail("the glue has connected twice");
    }
    glue.socket = socket;
    socket->type = &glue_type;
    description_notify(socket);
    return true;
}

bool glue_is_connected(void)
{
    return glue.socket != NULL;
}

void glue_end_invalid(const char *format, ...)
{
    if (glue.insists) {
        _Exit(2);
    }
    struct sim_text text = {0};
    va_list list;
    va_start(list, format);
    sim_text_add_list(&text, format, list);
    va_end(list);
    sim_json_rewind(output_object());
    pipe_put_text(output_object(), "invalid", text.bytes);
    tracing_report(output_object());
    output_send();
    _Exit(2);
}

/* --- commands that are cut ------------------------------------------------ */

/* Returns the length of a word with `n_digits`. */
static size_t length_of_word(size_t n_digits)
{
    return strlen(COMMAND_BEGINNING) + n_digits + strlen(COMMAND_END);
}

/* After a restart, a cut command may be a torn write, and so a defect. */
static void remember_command(const char *line)
{
    size_t n_digits = 0;
    const char *digits = command_find(line, &n_digits);
    if (digits != NULL && incarnation.is_first) {
        char **slot = &glue.given[glue.n_given++ % KEPT_COMMANDS];
        free(*slot);
        *slot = sim_format("%.*s", (int)n_digits, digits);
    }
}

/* Returns the digits of a given command that begins with these, or NULL. */
static const char *given_with(const char *digits, size_t n_digits)
{
    for (size_t i = 0; i < sim_min(glue.n_given, KEPT_COMMANDS); i++) {
        if (n_digits > 0 && strncmp(glue.given[i], digits, n_digits) == 0) {
            return glue.given[i];
        }
    }
    return NULL;
}

/* A Raft that keeps commands in a buffer of a fixed size cuts each long one at
 * the same length. Such an entry counts as a no-op, so the Raft would seem to
 * stall. A single one may be a change that is half made. */
static void check_entries(const char *reply)
{
    for (const char *at = reply;
         glue.n_given > 0 && (at = strstr(at, COMMAND_BEGINNING)) != NULL;) {
        at += strlen(COMMAND_BEGINNING);
        size_t n_digits = strspn(at, DIGITS);
        const char *whole =
            at[n_digits] != COMMAND_END[0] ? given_with(at, n_digits) : NULL;
        if (whole == NULL) {
            continue;
        }
        const char *line = memrchr(reply, '\n', (size_t)(at - reply));
        uint64_t index = line != NULL ? strtoull(line, NULL, 10) : 0;
        size_t kept = strlen(COMMAND_BEGINNING) + n_digits;
        bool is_cut = n_digits == glue.cut_digits && index != glue.cut_index;
        if (is_cut && settings.max_command_length > 0) {
            glue_end_invalid(
                "it was given a command of %zu characters, but its "
                "entry has only the first %zu",
                length_of_word(strlen(whole)), kept);
        }
        if (is_cut) {
            kit_fail("the glue was given a command of %zu characters, but its "
                     "entry has only the first %zu. If the Raft takes no more, "
                     "add \"max_command_length\": %zu.",
                     length_of_word(strlen(whole)), kept, kept);
        }
        glue.cut_index = index;
        glue.cut_digits = n_digits;
    }
}

/* --- the state ------------------------------------------------------------ */

/* Cuts off the line "." if the glue has written it. */
static bool take_reply(void)
{
    struct sim_text *text = &glue.from_glue;
    size_t size = text->size;
    if (size < 2 || text->bytes[size - 1] != '\n') {
        return false;
    }
    size -= text->bytes[size - 2] == '\r' ? 2 : 1;
    if (size == 0 || text->bytes[size - 1] != '.' ||
        (size > 1 && text->bytes[size - 2] != '\n')) {
        return false;
    }
    text->bytes[size - 1] = '\0';
    text->size = 0;
    glue.is_asked = false;
    return true;
}

struct thread *glue_thread(void)
{
    return glue.socket != NULL ? threads_find(glue.reader_id) : NULL;
}

/* The word of a free lock is 0, both in glibc and in Rust's library. */
static void break_lock(struct thread *waiter)
{
    int *lock = pointer_to((uintptr_t)waiter->futex);
    lock[0] = 0;
    if (threads_find(lock[OWNER_OF_MUTEX]) != NULL) {
        lock[OWNER_OF_MUTEX] = 0;
    }
    waiter->futex = NULL;
}

/* Runs the glue's thread until it waits for another line. */
static void force_to_read(void)
{
    for (unsigned i = 0; i < MAX_FORCED_WAITS && blocked_reader() == NULL;
         i++) {
        struct thread *thread = glue_thread();
        if (thread == NULL) {
            return;
        }
        if (thread->wait == WAITS_FOR_FUTEX) {
            break_lock(thread);
        }
        threads_run_only(thread);
    }
}

bool glue_insist(void)
{
    glue.insists = true;
    glue.to_glue.size = 0;
    /* Work on any other line may change the state. */
    if (!glue.has_order) {
        force_to_read();
    }
    glue.from_glue.size = 0;
    glue.is_asked = false;
    return blocked_reader() != NULL;
}

bool glue_insists(void)
{
    return glue.insists;
}

/* Zeros fill the number up to the line's size, if that is larger. */
static char *ask(uint64_t from)
{
    /* A late reply may be older than what the node has done since. */
    if (glue.socket == NULL || incarnation.has_exited ||
        (glue.is_asked && !take_reply())) {
        return NULL;
    }
    glue.is_asked = true;
    glue.from = from;
    sim_text_add(&glue.to_glue, "state %llu\n", (unsigned long long)from);
    if (blocked_reader() != NULL) {
        threads_run_only(blocked_reader());
    } else {
        description_notify(glue.socket);
        while (!threads_run()) {
        }
    }
    if (glue.insists) {
        force_to_read();
    }
    return take_reply() ? glue.from_glue.bytes : NULL;
}

char *glue_ask(uint64_t from)
{
    assert(current == NULL);
    char *reply = ask(from);
    if (reply != NULL && !glue.insists) {
        check_entries(reply);
    }
    return reply;
}

/* --- other lines ---------------------------------------------------------- */

void glue_send(const char *format, ...)
{
    struct sim_text line = {0};
    va_list list;
    assert(current == NULL);
    va_start(list, format);
    sim_text_add_list(&line, format, list);
    va_end(list);
    assert(strchr(line.bytes, '\n') == NULL);
    if (glue.socket != NULL) {
        remember_command(line.bytes);
        bytes_add(&glue.to_glue, line.bytes, line.size);
        sim_text_put(&glue.to_glue, "\n");
        description_notify(glue.socket);
    }
    free(line.bytes);
}

void glue_note_send(void)
{
    if (blocked_reader() != NULL && !machine.is_starting && settings.state) {
        threads_interrupt();
    }
}
