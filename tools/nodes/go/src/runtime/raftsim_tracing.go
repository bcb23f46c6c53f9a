//go:build faketime

// The runtime's support for raftsim's tracing: which goroutine holds each mutex, which sent on a
// channel, and "peeks", in which the Raft's state is read without side effects.

package runtime

import "unsafe"

// A simHeldLock is a mutex that is locked, or one reader of it.
type simHeldLock struct {
	lock      unsafe.Pointer
	goroutine uint64
	location  string // where it was locked: "LINE FUNCTION FILE"
}

var simTracing struct {
	// A lock may be taken long before tracing begins, so this list is always kept.
	locks  [64]simHeldLock // the oldest first
	nLocks int

	switches uint64    // how often a goroutine was scheduled
	peeks    bool      // a peek is under way
	random   simRandom // the random generators' state before the peek
	read     int64     // the program's last clock reading before the peek

	channel unsafe.Pointer // the channel whose senders are recorded
	sender  []uintptr      // the stack of its last sender
}

// SimPeeks reports whether a peek is under way.
func SimPeeks() bool { return simTracing.peeks }

func SimTaken(lock unsafe.Pointer) { // adds a mutex to the held locks
	if w := &simTracing; w.nLocks < len(w.locks) {
		w.locks[w.nLocks] = simHeldLock{lock: lock, goroutine: simGoroutine()}
		w.nLocks++
	}
}

// SimReleased removes a mutex from the held locks: the running goroutine's entry, or else
// another's.
func SimReleased(lock unsafe.Pointer) {
	w, found := &simTracing, -1
	for i := w.nLocks - 1; i >= 0; i-- {
		if w.locks[i].lock == lock {
			if found = i; w.locks[i].goroutine == simGoroutine() {
				break
			}
		}
	}
	if found >= 0 {
		for w.nLocks--; found < w.nLocks; found++ {
			w.locks[found] = w.locks[found+1]
		}
	}
}

// simCommunicates precedes a channel operation, and panics in a peek if that may block or wake
// (mayAct).
func simCommunicates(mayAct bool) {
	if mayAct && simTracing.peeks {
		panic(plainError("a peek uses a channel"))
	}
}

// simHandOff records the sender's stack if a value goes directly to a receiver on the selected
// channel.
func simHandOff(c *hchan, sender *g) {
	if w := &simTracing; unsafe.Pointer(c) == w.channel {
		w.sender = simCalls(sender, w.sender[:cap(w.sender)])
	}
}

func simCalls(gp *g, buffer []uintptr) []uintptr { // returns gp's stack, stored in buffer
	if gp == getg() {
		return buffer[:callers(0, buffer)]
	}
	return buffer[:gcallers(gp, 0, buffer)]
}

//go:linkname simGoroutine raftsim/tracing.Goroutine
func simGoroutine() uint64 { return uint64(getg().goid) } // the running goroutine's id

//go:linkname simSwitches raftsim/tracing.Switches
func simSwitches() uint64 { return simTracing.switches }

//go:linkname simSetPeeking raftsim/tracing.setPeeking
func simSetPeeking(peeks bool) { // begins or ends a peek
	w := &simTracing
	if w.peeks = peeks; peeks {
		w.random.save(getg().m)
		w.read = sim.read
	} else {
		w.random.restore(getg().m)
		sim.read = w.read
	}
}

// buffer is room for a sender's stack
//
//go:linkname simSetChannel raftsim/tracing.setChannel
func simSetChannel(channel unsafe.Pointer, buffer []uintptr) {
	simTracing.channel, simTracing.sender = channel, buffer[:0]
}

//go:linkname simLastSender raftsim/tracing.lastSender
func simLastSender() []uintptr { return simTracing.sender }

//go:linkname simSetLockLocation raftsim/tracing.setLockLocation
func simSetLockLocation(location string) { // for the mutex just locked
	if w := &simTracing; w.nLocks > 0 && w.locks[w.nLocks-1].goroutine == simGoroutine() {
		w.locks[w.nLocks-1].location = location
	}
}

//go:linkname simHolder raftsim/tracing.holder
func simHolder(lock uintptr) (goroutine uint64, location string) { // the oldest holder, or 0
	for _, held := range simTracing.locks[:simTracing.nLocks] {
		if uintptr(held.lock) == lock {
			return held.goroutine, held.location
		}
	}
	return 0, ""
}

//go:linkname simHasMutex raftsim.hasMutex
func simHasMutex() bool { // whether the running goroutine may hold a mutex
	for i := 0; i < simTracing.nLocks; i++ {
		if simTracing.locks[i].goroutine == simGoroutine() {
			return true
		}
	}
	return simTracing.nLocks == len(simTracing.locks)
}

// simVisit passes visit each goroutine, the last mutex that it asked for, and its stack (in
// buffer).
//
//go:linkname simVisit raftsim/tracing.visitGoroutines
func simVisit(buffer []uintptr, visit func(id uint64, isBlocked bool, lock uintptr, calls []uintptr)) {
	for _, gp := range allgs {
		if status := readgstatus(gp); status == _Gwaiting || status == _Grunnable || status == _Grunning {
			visit(uint64(gp.goid), status == _Gwaiting, gp.racectx, simCalls(gp, buffer))
		}
	}
}
