// Package traced tests how raftsim traces a state change to its source line. It is not a Raft: each
// client command names a method, which changes the state or blocks. The cases are listed at the
// end.
package traced

import (
	"reflect"
	"sync"
	"sync/atomic"
	"time"
)

type Raft struct {
	mu     sync.RWMutex
	signal chan bool // unbuffered, so that a case can block on it

	// cut: the snapshot's last index; missing: entries counted but not in log
	term, commit, cut, missing uint64
	vote                       int      // the node that it has voted for
	leads                      bool     // whether it is the leader
	log                        []uint64 // the terms of the entries after the snapshot

	// whether State takes mu, waits for signal, or raises commit
	stateLocks, stateAsks, stateCounts bool

	send, call      func(to int)       // send a message; call Vote on that node
	apply           func(index uint64) // reports an entry as applied
	sync, elsewhere func()             // wait for the disk; run unmarked in another goroutine
}

type Reply struct{ Granted bool }

type flag bool

func (r *Raft) Do(command string) bool { // runs the method that command names
	reflect.ValueOf(r).MethodByName(command).Call(nil)
	return true
}

func (r *Raft) next() uint64 {
	r.send(2)
	return r.term + 1
}

func (r *Raft) Statements() {
	r.term, r.vote =
		r.next(), 1
	if r.leads = true; flag(r.leads) {
		atomic.AddUint64(&r.term, 1)
	}
	for r.log = []uint64{1, 1}; r.commit < 2; r.commit++ {
		r.apply(r.commit + 1)
	}
	switch {
	default:
		func() { r.leads = false }()
	}
}

func (r *Raft) Log() {
	r.log = append(r.log, 1, 1, 2, 2)
	r.log = r.log[:3]
	r.log[1] = 3
	r.missing = 1
	r.log, r.missing = append(r.log, 4), 0
}

func (r *Raft) CutsLogFirst() {
	r.log = r.log[1:]
	r.cut++
	r.log = append(r.log, 5)
}

func (r *Raft) CutsLogLast() {
	r.cut++
	r.log = r.log[1:]
}

func (r *Raft) StateLocks() {
	r.mu.Lock()
	r.stateLocks = true
	r.term++
	r.stateLocks = false
	r.mu.Unlock()
}

func (r *Raft) StateAsks() {
	r.stateAsks = true
	r.term++
	r.stateAsks = false
	r.vote = 3
}

func (r *Raft) StateCounts() {
	r.stateCounts = true
	r.stateCounts = false
}

// unmarked stands for the goroutine of a library.
func (r *Raft) unmarked() {
	switch r.term++; {
	default:
		r.signal <- true
	}
}

func (r *Raft) Elsewhere() {
	r.elsewhere()
	r.leads = <-r.signal && r.leads
}

func (r *Raft) Calls() { r.call(2) }

func (r *Raft) refuse(reply *Reply) { reply.Granted = false }

func (r *Raft) Vote(_ int, reply *Reply) {
	reply.Granted = true
	r.refuse(reply)
	if r.vote = 2; r.leads {
		r.sync()
		return
	}
}

func (r *Raft) Leads() { r.leads = true }

func (r *Raft) Locks() { r.mu.Lock() }

func (r *Raft) SendsLocked() {
	r.mu.Lock()
	r.signal <- true
}

func (r *Raft) SleepsReading() {
	r.mu.RLock()
	time.Sleep(time.Hour)
}

func (r *Raft) LocksTwice() {
	r.mu.Lock()
	r.Locks()
}

func (r *Raft) Fails() { must(r.leads) }

func must(holds bool) {
	if !holds {
		panic("wrong")
	}
}

// The cases, with what raftsim is expected to report. State is the callback through which raftsim
// reads the fields of Raft. tests/commands/node_go_lines.t quotes the lines above.
//
// Changes of state:
//
//	Statements     Each change belongs to its own statement, also in one of two lines, in the head
//	               of an if or a for, in an atomic call and in a closure.
//	Log            An append and a cut are reported as such, and an overwrite as both. An entry that
//	               is counted before it exists belongs to the statement that then appends it.
//	CutsLogFirst   A compaction drops entries and then raises cut: a snapshot, and no truncation.
//	CutsLogLast    The same holds in the opposite order.
//	StateLocks     State needs the lock that the method holds. The new term still has its statement.
//	StateAsks      State blocks while the term changes, so only the later vote has a statement.
//	StateCounts    State itself changes the commit index. That must not reach the run.
//	Elsewhere      Code without tracing marks changes the term, and no statement is blamed.
//	Fails          A panic in the helper must belongs to the helper's caller.
//
// Messages:
//
//	Calls          The request of an RPC to Vote belongs to the call.
//	Vote           It is the handler of that RPC. Its reply belongs to the last statement that has
//	               set it, which is in refuse.
//	Leads          It makes Vote wait for the disk. The reply then belongs to Vote's return.
//
// Locks. A goroutine that waits for mu is reported with the holder, and with what that is doing:
//
//	Locks          It returns with mu locked. It is also the waiter, when it runs after a holder.
//	SendsLocked    The holder is blocked in a send on a channel.
//	SleepsReading  The holder has a read lock, and sleeps.
//	LocksTwice     The holder waits for its own lock.
