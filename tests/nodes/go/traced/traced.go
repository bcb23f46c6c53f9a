// Package traced tests how raftsim traces a state change to its source line. It is not a Raft: each
// client command names a method, which changes the state or blocks in its own way.
package traced

import (
	"reflect"
	"sync"
	"sync/atomic"
	"time"
)

type Raft struct {
	mu     sync.RWMutex
	signal chan bool

	term, commit, cut, missing uint64
	vote                       int
	leads                      bool
	log                        []uint64 // the terms

	stateLocks, stateAsks, stateCounts bool

	send, call      func(to int)
	apply           func(index uint64)
	sync, elsewhere func()
}

type Reply struct{ Granted bool }

type flag bool

func (r *Raft) Do(command string) bool {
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
