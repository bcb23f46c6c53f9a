//go:build faketime

// Replaces the Go Playground's fake clock in the runtime. With build/edits.go, it gives the
// simulator's package raftsim control of the clock, the scheduler and the poller. There is one
// thread, so nothing is locked.

package runtime

import "unsafe"

var faketime int64 = 1e9 // the simulated monotonic clock; all times here are in ns

// simStartup replaces the system's random bytes, from which the runtime makes its hash keys.
var simStartup = [16]byte{1, 2, 3, 4, 5, 6, 7, 8, 9}

var sim struct {
	wall    int64 // the time of day is faketime plus this
	read    int64 // the program's last reading of the monotonic clock
	longest int64 // the duration of the program's longest timer so far
	// the goroutines that wait until all others are blocked; the last one wakes first
	waiters gList
	polled  []*pollDesc // the poller's entry for each descriptor
	held    int         // mutexes that are locked or waited for

	turn     func(atLock bool, held int) // called by simTurn, to let other goroutines run first
	panics   func(value any)             // called at an unrecovered panic
	exits    func(code int)              // called before the process exits
	main     func()                      // runs in place of main.main, unless it is nil
	inMain   bool                        // main has begun
	outputFD uintptr                     // the pipe to raftsim

	showsStack bool // whether the runtime's prints go to outputFD, to show a hung goroutine's stack

	idleCount, idleCountAtTick uint64 // calls of simAwaitIdle: so far, and at the last simTick
}

//go:nosplit
func nanotime() int64 { return faketime }

// time_now is the program's clock, on which each reading takes a nanosecond. The runtime's
// own stands still, so that no timer fires in the middle of a step.
//
//go:linkname time_now time.now
func time_now() (sec int64, nsec int32, mono int64) {
	if sim.read++; sim.read <= faketime {
		sim.read = faketime + 1
	}
	t := sim.read + sim.wall
	return t / 1e9, int32(t % 1e9), sim.read
}

// SimWait returns how long a timer has to run, so that it ends at least a microsecond after
// its deadline by the program's clock. It adds whole microseconds, so that equal timers
// still end in one step.
func SimWait(ns int64) int64 {
	if ns <= 0 || ns > maxWhen/2 {
		return ns
	} else if sim.read > faketime {
		ns += (sim.read - faketime) / 1000 * 1000
	}
	if ns > sim.longest {
		sim.longest = ns
	}
	return ns + 2000
}

// SimStack returns the bounds of the running goroutine's stack.
//
//go:nosplit
func SimStack() (low, high uintptr) { return getg().stack.lo, getg().stack.hi }

//go:nosplit
func write(fd uintptr, p unsafe.Pointer, n int32) int32 { // replaces the runtime's write(2)
	if sim.showsStack {
		fd = sim.outputFD
	}
	return write1(fd, p, n)
}

// simIdle is called when nothing can run. It returns a goroutine to wake, or true if a timer is
// due.
func simIdle() (*g, bool) {
	if timeSleepUntil() <= faketime {
		return nil, true
	}
	return sim.waiters.pop(), false
}

var simSlots uint32 // the calls of simNextSlot so far

// simNextSlot chooses the one of n slots of a cache that is to be replaced.
func simNextSlot(n uint32) uint32 {
	simSlots++
	return simSlots % n
}

// simTurn is called where a goroutine of the program may yield: before a lock (atLock), select or
// Gosched.
func simTurn(atLock bool) {
	gp := getg()
	if sim.turn != nil && !simTracing.peeks && gp == gp.m.curg && gp.goid != 1 && gp.m.locks == 0 &&
		gp.m.preemptoff == "" && (atLock || !isSystemGoroutine(gp, false)) {
		sim.turn(atLock, sim.held)
	}
}

// SimLock is called by package sync before it locks a mutex.
func SimLock(lock unsafe.Pointer) {
	simTurn(true)
	sim.held++
	getg().racectx = uintptr(lock) // the field is free without the race detector
}

func SimHeld(change int) { sim.held += change } // adjusts the count of held mutexes

//go:linkname simHeldMutexes raftsim.heldMutexes
func simHeldMutexes() int { return sim.held }

func simPanic(value any) {
	if sim.panics != nil {
		sim.panics(value)
	}
}

func simExit(code int) {
	if sim.exits != nil {
		sim.exits(code)
	}
}

// simMain returns the function to run as main: the replacement if there is one, or else the
// program's own.
func simMain(own func()) func() {
	sim.inMain = true
	if sim.main != nil {
		return sim.main
	}
	return own
}

// simShowStack prints where the running goroutine is, and ends the process. If the
// runtime is on a stack of its own, the signal comes again.
func simShowStack(c *sigctxt, gp *g) {
	if sim.outputFD != 0 && gp == gp.m.curg {
		sim.showsStack = true
		print("\n")
		tracebacktrap(c.sigpc(), c.sigsp(), c.siglr(), gp)
		exit(2)
	}
}

// simTick handles the signal that comes every few seconds of processor time in a process
// that raftsim does not time. If the process has not been idle since the last one, the step will
// not end.
func simTick() {
	if sim.idleCount != sim.idleCountAtTick {
		sim.idleCountAtTick = sim.idleCount
		return
	}
	simEnd(`{"error":"a goroutine has run for seconds without blocking. ` +
		`If it polls a variable, the loop needs a lock, a select or a sleep"}` + "\n")
}

// simBypass ends the process with an error, because golang.org/x/sys is about to bypass package
// syscall.
func simBypass() {
	simEnd(`{"error":"the program uses unix.Sync or unix.Exit, which raftsim cannot simulate. ` +
		`Use those of package syscall"}` + "\n")
}

// simEnd writes a last line to raftsim, and exits.
func simEnd(output string) {
	write1(sim.outputFD, stringStructOf(&output).str, int32(len(output)))
	exit(2)
}

// simPollOpen registers the poller's entry for a descriptor, or removes it if pd is nil.
func simPollOpen(fd uintptr, pd *pollDesc) {
	for uintptr(len(sim.polled)) <= fd {
		sim.polled = append(sim.polled, nil)
	}
	if sim.polled[fd] = pd; pd != nil {
		pd.wg.Store(pdReady) // a dial to the node itself has ended before this
	}
}

// Package raftsim calls the following functions, under the names that go:linkname gives them.

// waits until all other goroutines block; returns the next timer's due time
//
//go:linkname simAwaitIdle raftsim.awaitIdle
func simAwaitIdle() int64 {
	sim.idleCount++
	sim.waiters.push(getg())
	gopark(nil, nil, waitReasonZero, 0, 1)
	return timeSleepUntil()
}

// wall: the time of day minus now
//
//go:linkname simSetClock raftsim.setClock
func simSetClock(now, wall int64) { faketime, sim.wall = now, wall }

//go:linkname simSetSeed raftsim.setSeed
func simSetSeed(seed uint64) { // seeds the order of goroutines, select and maps
	mp := getg().m
	mp.p.ptr().schedtick = 0
	simSeed(mp, seed)
	startingStackSize = 16 << 10 // growing the stack of each new goroutine is slow
}

// sets these fields of sim
//
//go:linkname simSetHooks raftsim.setHooks
func simSetHooks(turn func(bool, int), panics func(any), exits func(int), outputFD int) {
	sim.turn, sim.panics, sim.exits, sim.outputFD = turn, panics, exits, uintptr(outputFD)
}

//go:linkname simReplaceMain raftsim.replaceMain
func simReplaceMain(main func()) bool { // false if main has already begun
	sim.main = main
	return !sim.inMain
}

//go:linkname simWake raftsim.wakePoller
func simWake(fd int, reads, writes bool) { // wakes the goroutines that wait to read or to write fd
	if fd >= len(sim.polled) || sim.polled[fd] == nil {
		return
	}
	var woken gList
	if reads {
		netpollready(&woken, sim.polled[fd], 'r')
	}
	if writes {
		netpollready(&woken, sim.polled[fd], 'w')
	}
	for gp := woken.pop(); gp != nil; gp = woken.pop() {
		goready(gp, 0)
	}
}

//go:linkname simStackTop raftsim.stackTop
func simStackTop() uintptr { return getg().stack.hi }

//go:linkname simLongest raftsim.longestTimer
func simLongest() int64 { return sim.longest } // the longest timer's duration

//go:linkname simHeap raftsim.heapBytes
func simHeap() (now, live uint64) { // the heap's bytes: now, and live after the last collection
	return *(*uint64)(unsafe.Pointer(&gcController.heapLive)), gcController.heapMarked
}

//go:linkname simIsStandard raftsim.isStandard
func simIsStandard(function string) bool { // whether it is in the standard library or in raftsim
	end := len(function)
	for i := 0; i < len(function); i++ {
		if function[i] == '/' {
			end = i
			break
		} else if function[i] == '.' && end == len(function) {
			end = i
		}
	}
	for _, folder := range simStandardFolders {
		if folder == function[:end] {
			return true
		}
	}
	return false
}
