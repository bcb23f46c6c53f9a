#include "tools/nodes/native/client/protocols.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/text.h"
#include "tools/nodes/native/client/patterns.h"
#include "tools/nodes/native/common/binary.h"
#include "tools/nodes/native/linux/bytes.h"
#include "tools/nodes/native/linux/kit.h"

/* Returns what follows the next end of a line, or NULL. */
static const char *next_line(const struct sim_text *received, const char *at)
{
    assert(at >= received->bytes);
    assert(at <= received->bytes + received->size);
    const char *end =
        memchr(at, '\n', (size_t)(received->bytes + received->size - at));
    return end != NULL ? end + 1 : NULL;
}

static bool has_bytes(const struct sim_text *received, const char *at,
                      long count)
{
    assert(count >= 0);
    return at != NULL && count <= received->bytes + received->size - at;
}

/* Returns the number that the text begins with, or -1 if there is none. One
 * that is too large for any reply becomes INT32_MAX. */
static long size_at(const char *at, int base)
{
    int first = (unsigned char)*at;
    if ((base == 16 ? isxdigit(first) : isdigit(first)) == 0) {
        return -1;
    }
    long size = strtol(at, NULL, base);
    return size < INT32_MAX ? size : INT32_MAX;
}

/* Returns what follows `size` bytes and the end of their line, or NULL. */
static const char *after_block(const struct sim_text *received, const char *at,
                               long size)
{
    return has_bytes(received, at, size) ? next_line(received, at + size)
                                         : NULL;
}

/* --- lines: one in each direction ----------------------------------------- */

static void put_line(struct sim_text *bytes, const struct request *request)
{

    sim_text_add(bytes, "%s\n", request->line.bytes);
}

static size_t take_line(const struct sim_text *received, bool is_at_end,
                        struct sim_text *text)
{
    bool is_whole = next_line(received, received->bytes) != NULL ||
                    (is_at_end && received->size > 0);
    bytes_add(text, received->bytes,
              is_whole ? strcspn(received->bytes, "\r\n") : 0);
    return is_whole ? received->size : 0;
}

/* --- raw: any bytes, with a reply that a length or a pattern ends --------- */

static void put_raw(struct sim_text *bytes, const struct request *request)
{

    bytes_add(bytes, request->line.bytes, request->line.size);
}

static size_t take_raw(const struct sim_text *received, bool is_at_end,
                       struct sim_text *text)
{
    const struct sim_server_strings *until = &settings.client.until;
    const struct sim_server_frame *frame = &settings.client.frame;
    struct sim_text all = {0};
    size_t taken = 0;
    bool is_whole = false;
    sim_text_put(&all, "");
    if (frame->length == NULL) {
        for (; taken < received->size; taken++) {
            bytes_add(&all,
                      received->bytes[taken] != '\0' ? received->bytes + taken
                                                     : " ",
                      1);
        }
        is_whole =
            until->n_items > 0 ? matches_any(until, all.bytes) : is_at_end;
    }
    for (size_t size = 1; frame->length != NULL && size > 0 && !is_whole;
         taken += size) {
        size = binary_take_frame(frame, received->bytes + taken,
                                 received->size - taken, &all);
        is_whole =
            size > 0 && (until->n_items == 0 || matches_any(until, all.bytes));
    }
    bytes_add(text, all.bytes, is_whole ? all.size : 0);
    bytes_free(&all);
    return is_whole ? taken : 0;
}

/* --- Redis: RESP 2 and 3 -------------------------------------------------- */

static void put_command(struct sim_text *bytes, const struct request *request)
{
    struct sim_text parts = {0};
    const char *at = request->line.bytes;
    size_t count = 0;

    sim_text_put(&parts, "");
    for (size_t size; *(at += strspn(at, " ")) != '\0'; at += size) {
        size = strcspn(at, " ");
        sim_text_add(&parts, "$%zu\r\n%.*s\r\n", size, (int)size, at);
        count++;
    }
    sim_text_add(bytes, "*%zu\r\n%s", count, parts.bytes);
    bytes_free(&parts);
}

/* Returns what follows a value with all its parts, or NULL until then. */
static const char *after_value(const struct sim_text *received, const char *at)
{
    for (long n_left = 1; n_left > 0 && at != NULL; n_left--) {
        const char *next = next_line(received, at);
        long size = next != NULL ? size_at(at + 1, 10) : -1;
        if (size < 0) {
            at = next;
        } else if (*at == '$' || *at == '!' || *at == '=') {
            at = after_block(received, next, size);
        } else {
            n_left += *at == '*' || *at == '~' || *at == '>' ? size : 0;
            n_left += *at == '%' || *at == '|' ? 2 * size : 0;
            at = next;
        }
    }
    return at;
}

static size_t take_value(const struct sim_text *received, bool is_at_end,
                         struct sim_text *text)
{
    const char *at = received->bytes;
    const char *end = after_value(received, at);
    (void)is_at_end;
    /* Pushes and attributes come before a reply, and are not one. */
    while (end != NULL && (*at == '>' || *at == '|')) {
        at = end;
        end = after_value(received, at);
    }
    if (end == NULL) {
        return 0;
    }
    for (; at + 1 < end; at++) {
        bytes_add(text, *at == '\n' ? " " : at, *at == '\r' ? 0 : 1);
    }
    return (size_t)(end - received->bytes);
}

/* --- HTTP/1.1 (RFC 9112) -------------------------------------------------- */

/* Returns the value of a header line if it has this name, or else NULL. */
static const char *value_of(const char *line, const char *name)
{
    size_t size = strlen(name);
    if (strncasecmp(line, name, size) != 0) {
        return NULL;
    }
    line += size + strspn(line + size, " \t");
    return *line == ':' ? line + 1 + strspn(line + 1, " \t") : NULL;
}

static bool has_header(const struct request *request, const char *name)
{
    for (uint32_t i = 0; i < request->form->headers.n_items; i++) {
        if (value_of(request->form->headers.items[i], name) != NULL) {
            return true;
        }
    }
    return false;
}

static void put_default(struct sim_text *bytes, const struct request *request,
                        const char *name, const char *value)
{
    if (!has_header(request, name)) {
        sim_text_add(bytes, "%s: %s\r\n", name, value);
    }
}

/* The user's header replaces the kit's, but only the kit knows the length. */
static void put_http(struct sim_text *bytes, const struct request *request)
{
    char *body = template_expand_with(or_default(request->form->body, ""),
                                      &request->values)
                     .bytes;
    size_t size = strlen(body);
    bool is_chunked = has_header(request, "Transfer-Encoding");
    sim_text_add(bytes, "%s HTTP/1.1\r\n", request->line.bytes);
    put_default(bytes, request, "Host", "localhost");
    put_default(bytes, request, "Connection", "close");
    if (!is_chunked) {
        sim_text_add(bytes, "Content-Length: %zu\r\n", size);
    }
    for (uint32_t i = 0; i < request->form->headers.n_items; i++) {
        char *header = template_expand_with(request->form->headers.items[i],
                                            &request->values)
                           .bytes;
        if (value_of(header, "Content-Length") == NULL) {
            sim_text_add(bytes, "%s\r\n", header);
        }
        free(header);
    }
    if (size > 0) {
        put_default(bytes, request, "Content-Type",
                    strchr("{[\"", body[0]) != NULL ? "application/json"
                                                    : "text/plain");
    }
    sim_text_put(bytes, "\r\n");
    if (is_chunked && size > 0) {
        sim_text_add(bytes, "%zx\r\n%s\r\n", size, body);
    }
    sim_text_put(bytes, is_chunked ? "0\r\n\r\n" : body);
    free(body);
}

/* The head of a reply. Its pointers lead into the bytes that have come. */
struct head {
    long status;
    long length; /* Size of the body, or -1 if the head gives none. */
    bool is_chunked;
    const char *malformed; /* Line that is not HTTP, or NULL. */
    const char *body;      /* NULL until the head is whole. */
};

#define SPACE_IN_LIST ", \t\r\n"

static bool ends_with_chunked(const char *codings, const char *end)
{
    static const char word[] = "chunked";
    while (end > codings && strchr(SPACE_IN_LIST, end[-1]) != NULL) {
        end--;
    }
    return (size_t)(end - codings) >= strlen(word) &&
           strncasecmp(end - strlen(word), word, strlen(word)) == 0;
}

static void read_header(struct head *head, const char *line, const char *end)
{
    const char *length = value_of(line, "Content-Length");
    const char *transfer = value_of(line, "Transfer-Encoding");
    if (length != NULL) {
        length += strspn(length, SPACE_IN_LIST);
        long size = length < end ? size_at(length, 10) : -1;
        if (size < 0 || (head->length >= 0 && head->length != size)) {
            head->malformed = line;
        }
        head->length = size;
    } else if (transfer != NULL) {
        head->is_chunked = ends_with_chunked(transfer, end);
    }
}

/* A line may end with a bare LF (2.2), and a header may go on in lines that
 * begin with a space (5.2). */
static struct head read_head(const struct sim_text *received, const char *at)
{
    struct head head = {.length = -1};
    at += strspn(at, "\r\n");
    const char *line = next_line(received, at);
    if (line == NULL) {
        return head;
    }
    const char *status = at + strcspn(at, " \n");
    head.status = size_at(status + strspn(status, " "), 10);
    if (head.status < 100 || head.status > 999) {
        head.malformed = at;
    }
    for (const char *end; (end = next_line(received, line)) != NULL;
         line = end) {
        if (line + strspn(line, "\r") + 1 == end) {
            head.body = end;
            break;
        }
        while (end != NULL && (*end == ' ' || *end == '\t')) {
            end = next_line(received, end);
        }
        if (end == NULL || end == received->bytes + received->size) {
            break;
        }
        read_header(&head, line, end);
    }
    return head;
}

static bool take_chunks(const struct sim_text *received, struct head *head,
                        struct sim_text *body)
{
    const char *data;
    for (const char *at = head->body;
         (data = next_line(received, at)) != NULL;) {
        long size = size_at(at + strspn(at, " \t"), 16);
        if (size <= 0) {
            head->malformed = size < 0 ? at : NULL;
            return size == 0;
        }
        at = after_block(received, data, size);
        if (at == NULL) {
            break;
        }
        bytes_add(body, data, (size_t)size);
    }
    return false;
}

/* Adds the body as 6.3 delimits it, and returns whether it is whole. */
static bool take_body(const struct sim_text *received, bool is_at_end,
                      struct head *head, struct sim_text *body)
{
    assert(head->body != NULL);
    long size = received->bytes + received->size - head->body;
    if (head->status < 200 || head->status == 204 || head->status == 304) {
        return true;
    }
    if (head->is_chunked) {
        return take_chunks(received, head, body);
    }
    if (head->length >= 0 ? size < head->length : !is_at_end) {
        return false;
    }
    bytes_add(body, head->body,
              (size_t)(head->length >= 0 ? head->length : size));
    return true;
}

/* The text is the status and the body, as in "200 done". */
static size_t take_http(const struct sim_text *received, bool is_at_end,
                        struct sim_text *text)
{
    struct head head = read_head(received, received->bytes);
    /* An interim reply is not the reply, but after 101 no other follows. */
    while (head.body != NULL && head.status / 100 == 1 && head.status != 101) {
        head = read_head(received, head.body);
    }
    struct sim_text body = {0};
    bool is_whole = head.malformed == NULL && head.body != NULL &&
                    take_body(received, is_at_end, &head, &body);
    while (body.size > 0 && strchr("\r\n", body.bytes[body.size - 1]) != NULL) {
        body.size--;
    }
    if (head.malformed != NULL) {
        sim_text_put(text, "(not HTTP) ");
        bytes_add(text, head.malformed, strcspn(head.malformed, "\r\n"));
    } else if (is_whole) {
        sim_text_add(text, "%ld ", head.status);
        bytes_add(text, body.bytes, body.size);
    }
    bytes_free(&body);
    return is_whole || head.malformed != NULL ? received->size : 0;
}

/* --- all of them ---------------------------------------------------------- */

const struct protocol *protocol(void)
{
    static const struct protocol all[] = {
        [SIM_SERVER_REDIS] = {.keeps_connections = true,
                              .requests = {"SET {key} {value}", "GET {key}",
                                           "APPEND {key} {value}", "DEL {key}"},
                              .oks = {"+OK", "[$+=]*", ":*", ":*"},
                              .missing = {"$-1", "[*]-1", "_"},
                              .put_request = put_command,
                              .take_reply = take_value},
        [SIM_SERVER_HTTP] = {.oks = {"2?? *", "2?? *", "2?? *", "2?? *"},
                             .missing = {"404 *"},
                             .put_request = put_http,
                             .take_reply = take_http},
        [SIM_SERVER_LINES] = {.put_request = put_line, .take_reply = take_line},
        [SIM_SERVER_RAW] = {.put_request = put_raw, .take_reply = take_raw},
        [SIM_SERVER_GLUE] = {.port = "2",
                             .refused = "refused",
                             .requests = {"write {key} {value}", "read {key}",
                                          "append {key} {value}",
                                          "delete {key}"},
                             .oks = {"ok", "ok *", "ok", "ok"},
                             .missing = {"missing"},
                             .put_request = put_line,
                             .take_reply = take_line},
    };
    assert(settings.client.is_given);
    return &all[settings.client.protocol];
}
