package raftsim

import "reflect"

// comparedEntries bounds the cost of finding changes in the log. Each update compares this many
// entries at the end, going back while they differ, and as many earlier ones in rotation, which
// only a wrong Raft changes.
const comparedEntries = 12

// reported is the Raft's state and log as last reported to the simulator, which gets only the log's
// changes.
type reported struct {
	state  State
	log    []Entry // the entries after state.Snapshot
	cursor int     // the position in log at which the rotating window of compared entries ends
}

func (e *Entry) equals(other *Entry) bool {
	return e.Term == other.Term && e.Command == other.Command &&
		(e.Members == other.Members || reflect.DeepEqual(e.Members, other.Members))
}

// update writes the new state, without the parts named in hides, and the log's changes to the
// output a.
func (s *reported) update(now State, hides []string, a *output) {
	before := s.state
	s.state = now
	a.Term, a.Applied = now.Term, now.Applied
	if !contains(hides, "role") {
		if a.Role = now.Role; now.Role == "" {
			a.Leads = &s.state.Leads
		}
	}
	if !contains(hides, "vote") {
		a.Vote = &s.state.Vote
	}
	if !contains(hides, "commit") {
		a.Commit = &s.state.Commit
	}
	if a.Vote != nil && now.Vote < 0 || a.Commit != nil && int64(now.Commit) < 0 ||
		int64(now.Term|now.Applied|now.Snapshot.Index|now.Snapshot.Term) < 0 {
		failInvalid(theNode.step.hasReportedState || theNode.Life > 1, "State has a vote, term or index below 0")
	}
	if now.Snapshot != before.Snapshot {
		a.Snapshot = &s.state.Snapshot
		covered := now.Snapshot.Index - before.Snapshot.Index
		if covered-1 < uint64(len(s.log)) && s.log[covered-1].Term == now.Snapshot.Term {
			s.log = s.log[covered:]
		} else {
			s.log = nil
		}
	}
	if now.Entry == nil && now.Last > now.Snapshot.Index {
		Fail("State needs the function Entry")
	}

	first, same := now.Snapshot.Index+1, s.unchanged()
	if same < len(s.log) || a.Snapshot != nil {
		a.Truncate = first + uint64(same)
	}
	s.log = s.log[:same]
	for index := first + uint64(same); index <= now.Last; index++ {
		entry := now.Entry(index)
		s.log = append(s.log, entry)
		entry.Command = clientCommand(entry.Command)
		a.Append = append(a.Append, entry)
	}
}

// unchanged counts the entries at the start of s.log that the Raft still has.
func (s *reported) unchanged() int {
	same := min(len(s.log), int(s.state.Last-s.state.Snapshot.Index))
	compare := func(end int) {
		for i := end - 1; i >= 0 && (i >= end-comparedEntries || same == i+1); i-- {
			if entry := s.state.Entry(s.state.Snapshot.Index + uint64(i) + 1); !entry.equals(&s.log[i]) {
				same = i
			}
		}
	}
	compare(same)
	if s.cursor -= comparedEntries; s.cursor <= 0 || s.cursor > same {
		s.cursor = same - comparedEntries
	}
	compare(s.cursor)
	return same
}
