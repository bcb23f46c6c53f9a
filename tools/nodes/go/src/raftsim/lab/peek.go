package lab

import "raftsim/tracing"

// peek reads the solution's own fields for a traced step. Unlike state, it neither waits
// nor changes anything. A GetState that asks another goroutine leaves term and role unknown.
func (n *node) peek() tracing.State {
	const leader = 3
	s := tracing.State{Term: tracing.Unknown, Role: tracing.Unknown, Applied: tracing.Unknown,
		Vote: int64(n.Vote.number(n.raft)), Commit: int64(n.Commit.number(n.raft))}
	tracing.Attempt(func() {
		term, leads := n.GetState()
		if s.Term, s.Role = int64(n.term(term)), 0; leads {
			s.Role = leader
		}
	})
	log := n.logOf(n.raft)
	s.Snapshot, s.Last = log.snapshot, log.last
	s.Entry = func(index uint64) tracing.Entry {
		entry := log.entry(index)
		return tracing.Entry{Term: entry.Term, Command: entry.Command}
	}
	return s
}
