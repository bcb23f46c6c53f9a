#include "tools/nodes/native/client/leader.h"

#include <stdlib.h>
#include <string.h>

#include "tools/nodes/native/client/clients.h"
#include "tools/nodes/native/client/patterns.h"
#include "tools/nodes/native/common/output.h"
#include "tools/nodes/native/linux/bytes.h"
#include "tools/nodes/native/linux/kit.h"
#include "tools/nodes/native/linux/pipe.h"
#include "tools/nodes/native/linux/threads.h"

#define MAX_TERM_DIGITS 15u /* JSON holds such a number exactly. */
#define MAX_LINE_BYTES ((size_t)16384)
#define POLLS_PER_TIMEOUT 2u

struct claim {
    bool leads;
    uint64_t term;
};

struct line {
    struct sim_text text;
    int thread;      /* Id of the thread that began the line. */
    bool is_garbled; /* Another thread has added to it, or it is too long. */
};

static struct {
    struct line lines[2];
    struct claim claim;
    bool is_unreported;
    struct sim_text reply; /* Last status reply, for error messages. */
} leader;

const char *leader_pattern(void)
{
    if (settings.state || source.formed_into != NULL || incarnation.is_setup) {
        return NULL;
    }
    return or_default(settings.leader.line, settings.leader.status.ok);
}

static struct claim claim_in(const char *text)
{
    char *digits =
        pattern_capture(leader_pattern(), LEADER_TERM, "0123456789", text);
    struct claim claim = {.leads = digits != NULL};
    if (claim.leads && strlen(digits) > MAX_TERM_DIGITS) {
        kit_fail("/leader: " LEADER_TERM
                 " matches %.40s, which is too large for a "
                 "term, in: %.200s",
                 digits, text);
    }
    claim.term = claim.leads ? strtoull(digits, NULL, 10) : 0;
    free(digits);
    return claim;
}

/* --- printed lines -------------------------------------------------------- */

static void end_line(struct line *line)
{
    struct sim_text *text = &line->text;
    if (text->size > 0 && text->bytes[text->size - 1] == '\r') {
        text->bytes[--text->size] = '\0';
    }
    if (text->size > 0 && !line->is_garbled) {
        struct claim claim = claim_in(text->bytes);
        leader.claim = claim.leads ? claim : leader.claim;
        leader.is_unreported = leader.is_unreported || claim.leads;
    }
    text->size = 0;
    line->is_garbled = false;
}

/* Pieces of two threads could make up a term that neither has printed. */
bool leader_take_output(int descriptor, const char *data, size_t size)
{
    if (settings.leader.line == NULL || leader_pattern() == NULL) {
        return true;
    }
    struct line *line = &leader.lines[descriptor - 1];
    while (size > 0) {
        const char *end = memchr(data, '\n', size);
        size_t n = end != NULL ? (size_t)(end - data) : size;
        line->thread = line->text.size == 0 ? current->id : line->thread;
        line->is_garbled = line->is_garbled || line->thread != current->id ||
                           line->text.size + n > MAX_LINE_BYTES;
        bytes_add(&line->text, data, line->is_garbled ? 0 : n);
        if (end != NULL) {
            end_line(line);
            n++;
        }
        data += n;
        size -= n;
    }
    return true;
}

/* --- the status request --------------------------------------------------- */

static bool is_same(struct claim a, struct claim b)
{
    return a.leads == b.leads && a.term == b.term;
}

static struct claim ask(void)
{
    struct sim_text reply = {0};
    clients_ask(machine.node, &settings.leader.status, NULL, &reply);
    bytes_free(&leader.reply);
    leader.reply = reply;
    return claim_in(reply.bytes);
}

/* A server may read its role, lose it, and then read the next term. So a new
 * term counts only if the next reply has it too. */
static void poll_status(void *argument)
{
    (void)argument;
    for (;;) {
        threads_wait(SLEEPS,
                     machine.now_ns + machine.timeout_ns / POLLS_PER_TIMEOUT);
        struct claim claim = ask();
        if (!claim.leads || (!is_same(claim, leader.claim) &&
                             (claim.term == 0 || is_same(claim, ask())))) {
            leader.claim = claim;
            leader.is_unreported = true;
        }
    }
}

void leader_begin(void)
{
    if (settings.leader.status.is_given && leader_pattern() != NULL) {
        threads_start(poll_status, NULL);
    }
}

void leader_report(struct sim_json_writer *output)
{
    if (!leader.is_unreported) {
        return;
    }
    leader.is_unreported = false;
    sim_json_open_object(output, "claim");
    sim_json_put_bool(output, "leads", leader.claim.leads);
    if (leader.claim.leads) {
        sim_json_put_number(output, "term", leader.claim.term);
    } else {
        pipe_put_text(output, "text", leader.reply.bytes);
    }
    sim_json_close_object(output);
}
