#include "tools/command/report/html.h"

#include <stdlib.h>
#include <string.h>

#include "tools/command/cli/terminal.h"

void html_add_start(struct sim_text *html, const char *command)
{
    sim_text_add(
        html,
        "<!doctype html>\n<!-- raftsim %s: open it in a browser; it "
        "loads nothing. -->\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
        "<meta http-equiv=\"Content-Security-Policy\" "
        "content=\"default-src 'none'; style-src 'unsafe-inline'\">\n"
        "<meta name=\"viewport\" content=\"width=device-width, "
        "initial-scale=1\">\n",
        command);
}

void html_add_text(struct sim_text *html, const char *before, const char *text,
                   const char *after)
{
    char *plain = sim_format("%s", text);
    terminal_make_plain(plain, TERMINAL_LINES);
    sim_text_put(html, before);
    for (const char *at = plain; *at != '\0';) {
        size_t size = strcspn(at, "<>&\"");
        sim_text_add(html, "%.*s", (int)size, at);
        at += size;
        if (*at != '\0') {
            sim_text_add(html, "&#%d;", *at++);
        }
    }
    sim_text_put(html, after);
    free(plain);
}
