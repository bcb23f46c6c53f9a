/* An excuse is an event since a node's last start that exempts it from a part
 * of a check. traits.h has what a kind of node is always excused from.
 *
 * The world reports an excuse with observers__exempt(). It then lasts until the
 * node crashes, in the field `exemptions` of the checker's node and of each
 * record. */
#ifndef SIM_EXEMPTIONS_H
#define SIM_EXEMPTIONS_H

enum sim_exemption {
    /* The node has been told that a write failed. It may take back the end of
     * its log, unless it has acknowledged that in a readable message, or no
     * majority is left with what is committed. */
    SIM_EXEMPT_FAILED_WRITE = 1 << 0,
    /* The program has ended in this step, as it may after a fault of its disk.
     * If that was its start, it has not restored its snapshot. */
    SIM_EXEMPT_ENDED = 1 << 1,
};

#endif
