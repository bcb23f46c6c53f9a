#include "sim/checks/model/phrases.h"

#include <inttypes.h>

struct sim_phrase sim_phrase_entry(struct sim_position position)
{
    if (position.index == 0) {
        return sim_phrase("no entry");
    }
    return position.term == 0 ? sim_phrase("entry %" PRIu64, position.index)
                              : sim_phrase("entry %" PRIu64 " of term %" PRIu64,
                                           position.index, position.term);
}

struct sim_phrase sim_phrase_position(struct sim_position position)
{
    return position.index == 0 ? sim_phrase("the start")
                               : sim_phrase_entry(position);
}

struct sim_phrase sim_phrase_entry_at(const struct sim_log_tree *tree,
                                      sim_tip tip, uint64_t index)
{
    sim_tip entry = sim_log_tree_ancestor(tree, tip, index);
    if (entry != SIM_NO_TIP) {
        return sim_phrase_entry(sim_log_tree_position(tree, entry));
    }
    uint64_t end = sim_log_tree_position(tree, tip).index;
    return index < end
               ? sim_phrase("entry %" PRIu64 " of an unknown term", index)
               : sim_phrase("no entry %" PRIu64 " (its log ends at %" PRIu64
                            ")",
                            index, end);
}

struct sim_phrase sim_phrase_end(struct sim_position last)
{
    return last.index == 0
               ? sim_phrase("is empty")
               : sim_phrase("ends with %s", sim_phrase_entry(last).text);
}
