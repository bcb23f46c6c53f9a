/* Maps a Raft implementation's own name for a role, such as "StateLeader", to
 * raftsim's role, and checks that guess against the node's elections. "Your
 * file" in errors is the user's file that connects the Raft to raftsim. */
#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "tools/command/host/program/internal.h"

/* Returns whether `word` ends right before `found`, a position in `name`. */
static bool follows(const char *name, const char *found, const char *word)
{
    size_t size = strlen(word);
    return (size_t)(found - name) >= size &&
           strncmp(found - size, word, size) == 0;
}

/* Returns whether the lower-case `name`, with "lead" or "master" at `found`,
 * means the leader, unlike "leaderless" or "notleader". */
static bool means_leader(const char *name, const char *found)
{
    return strstr(found, "less") == NULL && !follows(name, found, "no") &&
           !follows(name, found, "non") && !follows(name, found, "not") &&
           !follows(name, found, "for") && !follows(name, found, "former");
}

bool program__role_named(const char *text, enum sim_role *role)
{
    /* The first hint whose `part` is in the name decides, so a name with both
     * "lead" and another role means the other role. */
    static const struct {
        const char *part;
        enum sim_role role;
    } hints[] = {
        {"precand", SIM_PRE_CANDIDATE}, {"prevot", SIM_PRE_CANDIDATE},
        {"cand", SIM_CANDIDATE},        {"follow", SIM_FOLLOWER},
        {"slave", SIM_FOLLOWER},        {"lead", SIM_LEADER},
        {"master", SIM_LEADER},         {"pre", SIM_PRE_CANDIDATE},
    };
    char *name = sim_calloc(strlen(text) + 1, 1);
    for (char *end = name; *text != '\0'; text++) {
        const size_t plural = strlen("followers");
        if (end > name && strncasecmp(text, "followers", plural) == 0 &&
            isalpha((unsigned char)text[plural]) == 0) {
            text += plural - 1; /* These are the followers of a leader. */
        } else if (isalpha((unsigned char)*text) != 0) {
            *end++ = (char)tolower((unsigned char)*text);
        }
    }
    const char *leader = strstr(name, "lead");
    leader = leader != NULL ? leader : strstr(name, "master");
    bool leads = leader != NULL && means_leader(name, leader);
    bool is_known = strlen(name) == 1 && strchr("fcl", name[0]) != NULL;
    *role = name[0] == 'c' ? SIM_CANDIDATE : SIM_FOLLOWER;
    *role = name[0] == 'l' ? SIM_LEADER : *role;
    for (size_t i = 0; !is_known && i < sizeof hints / sizeof *hints; i++) {
        is_known = strstr(name, hints[i].part) != NULL;
        *role =
            hints[i].role != SIM_LEADER || leads ? hints[i].role : SIM_FOLLOWER;
    }
    free(name);
    return is_known;
}

/* Records the guess that the name `text` means `role`. Values at its end, as in
 * "Leader { term: 3 }", are left out. */
static void note_role_name(struct program_node *node, const char *text,
                           enum sim_role role)
{
    char name[PROGRAM_ROLE_NAME_SIZE];
    int size = (int)strcspn(text, "({[@0123456789");
    for (; size > 0 && strchr(" :=-_#", text[size - 1]) != NULL; size--) {
    }
    snprintf(name, sizeof name, "%.*s", size > 0 ? size : (int)sizeof name,
             text);
    if (strcasecmp(name, sim_role_name(role)) != 0) {
        program__add_guess(node->program,
                           sim_phrase("the role \"%s\" was taken to mean %s",
                                      name, sim_role_name(role))
                               .text);
    }
    node->program->history.has_candidates |= role == SIM_CANDIDATE;
    if (role == SIM_LEADER) {
        memcpy(node->view.new_leader_name, name, sizeof name);
    }
}

bool program__answer_role_query(struct program_node *node, const char *line)
{
    struct sim_json json;
    enum sim_role role = SIM_FOLLOWER;
    if (!node->program->shows_variables ||
        strncmp(line, "[\"role\",", strlen("[\"role\",")) != 0) {
        return false;
    }
    const char *name = NULL;
    if (sim_json_open_foreign(&json, line, strlen(line))) {
        name = sim_json_string(
            sim_json_next(&json, sim_json_first(&json, sim_json_top(&json))));
    }
    sim_json_rewind(&node->line);
    sim_json_open_list(&node->line, NULL);
    if (name != NULL && program__role_named(name, &role)) {
        sim_json_put_text(&node->line, NULL, sim_role_name(role));
        note_role_name(node, name, role);
    }
    sim_json_close_list(&node->line);
    sim_json_end_line(&node->line);
    sim_json_close(&json, NULL);
    return true;
}

/* Followers called "awaiting_leader" would seem to lead without an election.
 * The name that the Raft's elected leaders have is never blamed. */
void program__check_leader_name(struct program_node *node,
                                const struct node_state now)
{
    struct program *program = node->program;
    char *name = node->view.new_leader_name;
    const struct node_state last = node->view.last;
    bool has_campaigned = now.vote == node->options.id ||
                          (last.role != SIM_FOLLOWER && last.term == now.term);
    bool is_guess = strcasecmp(name, sim_role_name(SIM_LEADER)) != 0;
    if (now.term > 0 && has_campaigned &&
        program->history.leader_name[0] == '\0') {
        memcpy(program->history.leader_name, name,
               sizeof program->history.leader_name);
    }
    if (node->options.n_nodes > 1 &&
        strcmp(name, program->history.leader_name) != 0 &&
        (now.term == 0 ||
         (is_guess && !has_campaigned && program->history.has_candidates))) {
        char *problem = sim_format(
            "the role \"%s\" was taken to mean leader, but a node has it "
            "without an election, in term %" PRIu64 ". Let your file call each "
            "role \"follower\", \"candidate\" or \"leader\".%s",
            name, now.term,
            now.term == 0 ? " If a leader can have term 0, add 1 to all terms."
                          : "");
        if (is_guess) {
            program__refuse_file(node, problem);
        }
        program__suspect(node, PROGRAM_PROPOSALS, "%s", problem);
        free(problem);
    }
    name[0] = '\0';
}
