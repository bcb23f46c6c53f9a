package raftsim

import "reflect"

// So many committed entries at the end of the log are compared in each step, and
// more only if the first of them differs.
const comparedEntries = 16

// shown is what raftsim knows of the Raft.
type shown struct {
	state State
	log   []Entry // after state.Snapshot
}

func (e *Entry) equals(other *Entry) bool {
	return e.Term == other.Term && e.Command == other.Command &&
		(e.Members == other.Members || reflect.DeepEqual(e.Members, other.Members))
}

// update puts into the answer what has changed.
func (s *shown) update(now State, hides []string, a *answer) {
	before := s.state
	s.state = now
	a.Term, a.Applied = now.Term, now.Applied
	if !has(hides, "role") {
		if a.Role = now.Role; now.Role == "" {
			a.Leads = &s.state.Leads
		}
	}
	if !has(hides, "vote") {
		a.Vote = &s.state.Vote
	}
	if !has(hides, "commit") {
		a.Commit = &s.state.Commit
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

	first, same := now.Snapshot.Index+1, s.unchanged(before.Commit)
	if same < len(s.log) || a.Snapshot != nil {
		a.Truncate = first + uint64(same)
	}
	s.log = s.log[:same]
	for index := first + uint64(same); index <= now.Last; index++ {
		entry := now.Entry(index)
		s.log = append(s.log, entry)
		entry.Command = known(entry.Command)
		a.Append = append(a.Append, entry)
	}
}

// unchanged counts the entries at the start of s.log that the Raft still has.
func (s *shown) unchanged(commit uint64) int {
	base := s.state.Snapshot.Index
	same := len(s.log)
	if length := int(s.state.Last - base); length < same {
		same = length
	}
	checkFrom := same
	if commit != 0 && int(commit)-int(base) < checkFrom {
		checkFrom = int(commit) - int(base)
	}
	checkFrom -= comparedEntries
	for i := same - 1; i >= 0 && (i >= checkFrom || same == i+1); i-- {
		if entry := s.state.Entry(base + uint64(i) + 1); !entry.equals(&s.log[i]) {
			same = i
		}
	}
	return same
}
