//go:build raftsim

package traced

import (
	"raftsim"
	"sync/atomic"
	"time"
)

func init() {
	raftsim.Run(raftsim.Options{Storage: "raftsim"}, func(n *raftsim.Node) raftsim.Raft {
		r := &Raft{signal: make(chan bool), send: func(to int) { n.Send(to, &raftsim.Message{}) },
			apply: func(index uint64) { n.Applied(index, "") }, sync: n.Sync}
		r.call = func(to int) { n.Invoke(to, "Raft.Vote", 1, new(Reply)) }
		r.elsewhere = func() { time.AfterFunc(0, r.unmarked) }
		n.Export(r)
		return raftsim.Raft{Propose: r.Do, State: r.state}
	})
}

// state reports r's state to raftsim. The flags make it lock, block or write, as a faulty one may.
func (r *Raft) state() raftsim.State {
	if r.stateLocks {
		r.mu.Lock()
		defer r.mu.Unlock()
	}
	if r.stateAsks {
		<-r.signal
	}
	if r.stateCounts {
		r.commit++
	}
	return raftsim.State{Term: atomic.LoadUint64(&r.term), Vote: r.vote, Leads: r.leads, Commit: r.commit,
		Snapshot: raftsim.Position{Index: r.cut}, Last: r.cut + uint64(len(r.log)) + r.missing,
		Entry: func(i uint64) raftsim.Entry { return raftsim.Entry{Term: r.log[i-r.cut-1]} }}
}
