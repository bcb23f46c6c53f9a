// The environment variable DEFECT lists bugs to plant, separated by spaces.
//
// Elections, replication and membership changes:
//   even_majority   Half of the members count as a majority.
//   half_commits    Half of the members commit an entry.
//   removed_vote    Nodes that are not members count towards a majority.
//   figure_8        A leader commits entries of earlier terms by counting.
//   race            A leader unlocks between checking its role and appending.
//   two_changes     A change begins before the last one is committed.
//   early_change    A change begins before an entry of this term is committed.
//
// Limits that only long logs or long commands reach:
//   full_queue      With over 256 uncommitted entries, a higher term hangs it.
//   short_cache     A follower that lags by over 1000 entries is sent none.
//   small_batch     No request can begin with a command of over 32768 bytes.
//   small_buffer    A command of over 90 bytes aborts the process.
//   short_only      A command of over 45 bytes is refused.
//   page_buffer     A command of over 255 bytes is refused.
//   cuts_at_1000    Only the first 1000 bytes of a command are logged.
//
// The service and the network:
//   stale_read         Any node answers a read from its own state.
//   early_reply        A write is acknowledged before it is committed.
//   failed_dial_leaks  The socket of a failed connect() is never closed.
//   never_refused      A refused connection throws an exception.
//   whole_message      What one read returns is taken for a whole line.
//
// Storage:
//   forgotten_vote   The vote is not stored.
//   no_fsync         New records are not synced.
//   empty_snapshot   A snapshot replaces the stored log with an empty one.
//   checksums        Records have checksums. This is no bug.
//   damage_is_torn   The same, but any damaged record is taken for the torn end
//                    of the file, and is cut off with all that follows.
//   new_format       It writes a new format, and reads both. This is no bug.
//   only_new_format  It writes the new format, and drops records in the old.
#ifndef NATIVE_DEFECT_H
#define NATIVE_DEFECT_H

#include <cstdlib>
#include <string>

inline bool has_defect(const std::string &name)
{
    const char *planted = std::getenv("DEFECT");
    return planted != nullptr &&
           (" " + std::string(planted) + " ").find(" " + name + " ") !=
               std::string::npos;
}

#endif
