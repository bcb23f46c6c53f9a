package raftsim

import (
	"runtime"
	"strings"
	"time"

	"raftsim/sites"
	"raftsim/tracing"
)

const (
	busyTurns  = 100000  // so many in one step mean that a goroutine polls
	spinTurns  = 1000000 // the same for the turns of a loop that takes no lock
	pollTurns  = 20      // the turns that a call site which polls gets in a step
	delayShare = 16      // delays take at most one part in so many of an incarnation
	hotVisits  = 64      // a call site does not become less likely after so many
)

// turns decides where goroutines give way to others.
//
// A yield changes the order of goroutines within a step. A race between two
// critical sections often needs another message in between, so a goroutine can
// also be delayed before a lock, until a later step. That happens only while no
// mutex is held, because other goroutines would only wait for it.
type turns struct {
	draws          draws
	yields, delays bool // in this incarnation
	open           bool // false in start and in Try, which neither yield nor are delayed

	// The first lock after an input is not delayed: the network does that.
	first bool

	delayed     *alarm // wakes the one goroutine that is delayed
	odds        int    // an input ends that delay with a chance of one in so many
	rested      int64  // no delay at a lock begins before this
	preemptions preemptions

	count     int // in this step
	step      int
	polls     bool // some call site polls
	polling   []*alarm
	callSites map[[3]uintptr]*callSite
}

// A callSite is where the program locks, selects or yields.
type callSite struct {
	own         bool // not in the standard library
	visits      int
	polls       bool
	step, turns int
}

func (t *turns) seed(seed uint64) {
	t.draws = newDraws(seed, the.step.start.OneStream)
	t.yields, t.delays = t.draws.incarnation.Intn(2) == 0, t.draws.incarnation.Intn(4) != 0
	t.callSites = map[[3]uintptr]*callSite{}
}

// currentCallSite returns the call site from which turn was called.
func (t *turns) currentCallSite() *callSite {
	var calls [3]uintptr
	runtime.Callers(6, calls[:]) // up to simLock, or to the caller of select
	p := t.callSites[calls]
	if p == nil {
		p = &callSite{}
		t.callSites[calls] = p
		for frames, more := runtime.CallersFrames(calls[:]), true; more; {
			var frame runtime.Frame
			if frame, more = frames.Next(); !strings.HasPrefix(frame.Function, "sync.") {
				p.own = !isStandard(frame.Function)
				break
			}
		}
	}
	return p
}

func turn(atLock bool, held int) {
	t := &the.turns
	if t.count++; t.polls || t.count > busyTurns {
		p := t.currentCallSite()
		t.visitBusy(p, busyTurns/10, pollTurns)
		t.polls = t.polls || p.polls
	}
	if !atLock || !t.open {
		return
	}
	if t.delays && held == 0 && t.delayed == nil && the.clock.now >= t.rested {
		t.visit(t.currentCallSite())
	}
	odds := 8
	if held > 0 { // another goroutine may wait for the mutex that this one has just let go
		odds = 2
	}
	if t.yields && t.draws.yield.Intn(odds) == 0 {
		runtime.Gosched()
		t.preemptions.yields()
	}
}

// Loop counts the turns of a loop. The build command adds one to each loop of the program
// that has no post statement.
type Loop struct{ callSite }

// Turn begins the loop's body. A loop that seems to poll still gets many turns in a step,
// because it may only be long.
func (l *Loop) Turn() { the.turns.visitBusy(&l.callSite, spinTurns, spinTurns/100) }

// visitBusy lets a goroutine that polls wait for the next step, which it would
// otherwise keep from coming. A call site polls if a step has come to it so often.
func (t *turns) visitBusy(p *callSite, often, allowed int) {
	if p.step != t.step {
		p.step, p.turns = t.step, 0
	}
	if p.turns++; p.turns > often {
		p.polls = true
	}
	if p.polls && p.turns > allowed {
		wait := the.clock.alarm(the.ElectionMin / 16)
		t.polling = append(t.polling, wait)
		<-wait.rung
	}
}

// visit may delay the goroutine. It prefers rare call sites, such as those of elections.
func (t *turns) visit(p *callSite) {
	if !p.own {
		return
	}
	if t.first {
		t.first = false
		return
	}
	if p.visits < hotVisits {
		p.visits++
	}
	if t.draws.delay.Intn(1+p.visits) == 0 {
		took := t.delay(the.ElectionMin/8, 2, false)
		t.rested = the.clock.now + took*(delayShare-1)
	}
}

// delay blocks the goroutine until a later step, and returns how long that took.
func (t *turns) delay(longest time.Duration, odds int, talks bool) int64 {
	since := the.clock.now
	t.delayed, t.odds = the.clock.alarm(longest), odds
	if sites.Offer != nil { // without host.preempts, the hash of a run must not depend on this
		the.step.output.Preempted = tracing.Preempted(talks)
	}
	<-t.delayed.rung
	tracing.GoesOn()
	t.delayed, t.preemptions.shown = nil, the.clock.now+int64(longest)
	return the.clock.now - since
}

// release ends a delay that keeps raftsim from reading the state.
func (t *turns) release() {
	the.step.output.Preempted = ""
	the.clock.ring(t.delayed)
	the.clock.runUntilIdle()
}

// again gives the call sites that poll their turns anew.
func (t *turns) again() {
	t.count = 0
	t.step++
}

// arrive is called before the clock is set for a message or a request. A delay may
// end because of it, but in a step of its own: raftsim takes what a step does for
// the reaction to its input.
func (t *turns) arrive(now int64) {
	if a := t.delayed; a != nil && (a.at <= now || t.draws.arrival.Intn(t.odds) == 0) {
		a.at = now + 1
	}
}

// resume lets the goroutines that poll see what the input has changed.
func (t *turns) resume(c *clock) {
	t.first, t.preemptions.arrived = false, false
	waits := t.polling
	if t.polling = nil; len(waits) > 0 {
		t.again()
		c.ring(waits...)
		c.runUntilIdle()
	}
}
