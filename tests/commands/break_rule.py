"""Breaks a safety rule of Raft in the template, which is raftsim's minimal Raft in
Python, by a change of one line. Tests use it to see that raftsim names that rule.

  break_rule.py RULE   prints the changed template
  break_rule.py cases  prints the rules that have such a change
  break_rule.py all    prints these, and the rules for which a reason is stated instead
"""

import sys
from pathlib import Path

TEMPLATE = Path(__file__).resolve().parents[2] / "tools/nodes/template.py"

# For each rule's name: a text of the template, and the faulty text that replaces it.
CASES = {
    "commit_within_request": ('min(m["commit"], match)',
                              'min(m["commit"], len(self.log))'),
    "majority_commits": ("stored[len(stored) // 2]", "stored[(len(stored) - 1) // 2]"),
    "own_term_commits": ("if self.term_at(index) == self.term:", "if True:"),
    "leader_appends": ("self.write(len(self.log) + 1,",
                       "self.write(max(self.commit + 1, len(self.log)),"),
    "consistency_check": (' and self.term_at(before) == m["prev_term"]', ""),
    "conflict_is_deleted": ('self.term_at(before + 1 + i) != entry["term"]',
                            "before + i >= len(self.log)"),
    "appends_what_is_sent": ("entries[i:])", "entries[i:] + entries[-1:])"),
    "no_match_is_deleted": ('self.term_at(before + 1 + i) != entry["term"]',
                            "before + i >= self.commit"),
    "committed_stays": ('self.term_at(before + 1 + i) != entry["term"]', "True"),
    "logs_what_is_asked": ('event["command"]}', 'event["command"][:-2]}'),
    "leader_replicates": (
        'if self.role == "leader":\n            return',
        'if self.next and self.role != "candidate":\n            return'),
    "names_previous": ("prev_term=self.term_at(i), prev_index=i,",
                       "prev_term=self.term_at(i - 1), prev_index=max(i - 1, 0),"),
    "names_last_entry": ("last_term=self.term_at(last)", "last_term=self.term"),
    "durable_first": ('"vote": self.vote, **', '"vote": 0, **'),
    "acknowledges_match": ("before + len(entries) if",
                           "max(before + len(entries), len(self.log)) if"),
    "term_never_falls": ('= start["term"],',
                         '= (start["log"] or [{"term": 0}])[-1]["term"],'),
    "higher_term_wins": ('= "follower", 0, m["term"], 0', '= self.role, 0, m["term"], 0'),
    "one_vote": ('start["vote"]', "0"),
    "no_vote_in_new_term": ("self.term + 1, self.id",
                            "self.term + 1, self.vote or self.id"),
    "vote_for_newer_log": ('(m["last_term"], m["last_index"]) >= own',
                           'm["last_index"] >= own[1]'),
    "majority_elects": (' and m["term"] == self.term and m["granted"]',
                        ' and m["granted"]'),
}

# The rules without a case, by the reason why the template cannot break them, or cannot do
# harm by that.
REASONS = {
    "It does not show its commit index.": ["commit_never_falls", "applies_committed"],
    "raftsim stores its log, as its answers show it, before anything is applied.": [
        "log_as_written", "applies_durable"],
    "The state machine and its sessions are raftsim's.": ["sessions_are_replicated"],
    "Its followers reject such a request, so it only stalls.": ["names_own_entry"],
    "It has no snapshots.": [
        "snapshot_by_term", "snapshot_never_falls", "begins_with_snapshot",
        "snapshot_of_applied", "snapshot_is_replay", "snapshot_replaces_log"],
    "It does not change its members.": [
        "change_by_majorities", "changes_one_by_one", "change_after_own_entry",
        "latest_members", "change_as_asked"],
    "It answers no reads.": [
        "witness_has_no_state", "follower_asks", "read_after_own_entry",
        "read_of_applied", "lease_excludes_leaders", "read_confirmed"],
    "Only leases rely on the rule, and it has none.": ["heeds_leader", "told_by_leader"],
}


def main(word):
    if word == "cases":
        print(*CASES, sep="\n")
    elif word == "all":
        print(*CASES, *(rule for rules in REASONS.values() for rule in rules), sep="\n")
    else:
        right, wrong = CASES[word]
        text = TEMPLATE.read_text()
        assert text.count(right) == 1, f"the template must have {right!r} once"
        print(text.replace(right, wrong), end="")


main(sys.argv[1])
