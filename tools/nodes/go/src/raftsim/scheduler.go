package raftsim

import (
	"runtime"
	"strings"
	"time"

	"raftsim/sites"
	"raftsim/tracing"
)

const (
	maxSchedulingPoints = 100000  // more in one step mean that a goroutine polls
	maxLoopIterations   = 1000000 // more iterations of a loop in one step mean that it polls
	pollsPerStep        = 20      // the visits that a call site which polls gets in a step
	delayShare          = 16      // delays take at most 1/16 of a node's time between restarts
	hotVisits           = 64      // the visits after which a delay at a call site gets no rarer
)

// scheduler decides where goroutines give way to others.
//
// A yield changes the order of goroutines within a step. A race between two
// critical sections often needs another message in between, so a goroutine can
// also be delayed before a lock, until a later step. That happens only while no
// mutex is held, because other goroutines would only wait for it.
type scheduler struct {
	draws                  draws // the random generators
	usesYields, usesDelays bool  // whether yields, and delays, are on until the node restarts
	// whether yields and delays are allowed now; not in the start or a state read
	mayDelay bool

	// No lock was taken since a message came. Delaying that first lock would only delay the
	// message.
	isFirstLock bool

	delayed *alarm // the timer that wakes the one delayed goroutine; nil if none is delayed
	odds    int    // an input ends that delay with a chance of 1/odds
	// no delay at a lock begins before this instant, in ns of the node's clock
	nextDelayAt int64
	preemptions preemptions // the state of delays before other statements than locks

	count int // the scheduling points in this step
	// the number of the current period in which visits are counted, usually a step
	step       int
	hasPolling bool     // whether any call site was found to be in a busy loop
	polling    []*alarm // the timers that wake the goroutines that were stopped for polling
	// the call sites seen so far, by their three innermost return addresses
	callSites map[[3]uintptr]*callSite
}

// A callSite is where the program locks, selects or yields.
type callSite struct {
	isOwn            bool // whether it is in the program's own code, not in the standard library
	visits           int  // the times that it could have been delayed, up to hotVisits
	polls            bool // whether it was found to be in a busy loop
	step, stepVisits int  // stepVisits counts its visits while scheduler.step equals step
}

func (s *scheduler) seed(seed uint64) {
	s.draws = newDraws(seed)
	s.usesYields, s.usesDelays = s.draws.incarnation.Intn(2) == 0, s.draws.incarnation.Intn(4) != 0
	s.callSites = map[[3]uintptr]*callSite{}
}

// currentCallSite returns the call site from which schedulingPoint was called.
func (s *scheduler) currentCallSite() *callSite {
	var calls [3]uintptr
	runtime.Callers(6, calls[:]) // up to simLock, or to the caller of select
	p := s.callSites[calls]
	if p == nil {
		p = &callSite{}
		s.callSites[calls] = p
		for frames, more := runtime.CallersFrames(calls[:]), true; more; {
			var frame runtime.Frame
			if frame, more = frames.Next(); !strings.HasPrefix(frame.Function, "sync.") {
				p.isOwn = !isStandard(frame.Function)
				break
			}
		}
	}
	return p
}

// schedulingPoint may yield or delay. The runtime calls it before a lock (atLock), select or
// Gosched. held is the number of mutexes that are locked or waited for in the process.
func schedulingPoint(atLock bool, held int) {
	s := &theNode.scheduler
	if s.count++; s.hasPolling || s.count > maxSchedulingPoints {
		p := s.currentCallSite()
		s.throttlePolling(p, maxSchedulingPoints/10, pollsPerStep)
		s.hasPolling = s.hasPolling || p.polls
	}
	if !atLock || !s.mayDelay {
		return
	}
	if s.usesDelays && held == 0 && s.delayed == nil && theNode.clock.now >= s.nextDelayAt {
		s.maybeDelay(s.currentCallSite())
	}
	odds := 8
	if held > 0 { // another goroutine may wait for the mutex that this one has just let go
		odds = 2
	}
	if s.usesYields && s.draws.yield.Intn(odds) == 0 {
		runtime.Gosched()
		s.preemptions.noteYield()
	}
}

// Loop counts a loop's iterations, to detect polling. The build adds one to each loop without a
// post clause.
type Loop struct{ callSite }

// Turn begins an iteration. A loop that seems to poll still gets many in a step, because it may
// only be long.
func (l *Loop) Turn() {
	theNode.scheduler.throttlePolling(&l.callSite, maxLoopIterations, maxLoopIterations/100)
}

// throttlePolling marks a call site as polling once a step visits it more than `often` times. From
// then on, visits beyond `allowed` block until the next step, which could otherwise never come.
func (s *scheduler) throttlePolling(p *callSite, often, allowed int) {
	if p.step != s.step {
		p.step, p.stepVisits = s.step, 0
	}
	if p.stepVisits++; p.stepVisits > often {
		p.polls = true
	}
	if p.polls && p.stepVisits > allowed {
		wait := theNode.clock.alarm(theNode.ElectionMin / 16)
		s.polling = append(s.polling, wait)
		<-wait.rung
	}
}

// maybeDelay may delay the goroutine. It prefers rare call sites, such as those of elections.
func (s *scheduler) maybeDelay(p *callSite) {
	if !p.isOwn {
		return
	}
	if s.isFirstLock {
		s.isFirstLock = false
		return
	}
	if p.visits < hotVisits {
		p.visits++
	}
	if s.draws.delay.Intn(1+p.visits) == 0 {
		took := s.delay(theNode.ElectionMin/8, 2, false)
		s.nextDelayAt = theNode.clock.now + took*(delayShare-1)
	}
}

// delay blocks the goroutine for at most `longest`, and returns the nanoseconds that have passed.
// Each input ends it with a chance of 1/odds. usesChannel tells the trace that the next statement
// uses a channel.
func (s *scheduler) delay(longest time.Duration, odds int, usesChannel bool) int64 {
	since := theNode.clock.now
	s.delayed, s.odds = theNode.clock.alarm(longest), odds
	// without host.preempts, the hash of a run must not depend on this
	if sites.BeforeStatement != nil {
		theNode.step.output.Preempted = tracing.Preempted(usesChannel)
	}
	<-s.delayed.rung
	tracing.Resumes()
	s.delayed, s.preemptions.reportUntil = nil, theNode.clock.now+int64(longest)
	return theNode.clock.now - since
}

// endDelay ends a delay that keeps raftsim from reading the state.
func (s *scheduler) endDelay() {
	theNode.step.output.Preempted = ""
	theNode.clock.ring(s.delayed)
	theNode.clock.runUntilIdle()
}

// resetPolling restarts the counts of visits, so that call sites which poll may run again.
func (s *scheduler) resetPolling() {
	s.count = 0
	s.step++
}

// noteArrival may end the current delay because an input arrives at the instant now (ns). The
// goroutine then resumes in a step of its own, so that raftsim does not take its work for the
// reaction to that input.
func (s *scheduler) noteArrival(now int64) {
	if a := s.delayed; a != nil && (a.at <= now || s.draws.arrival.Intn(s.odds) == 0) {
		a.at = now + 1
	}
}

// resumePolling lets the goroutines that poll see what the input has changed.
func (s *scheduler) resumePolling(c *clock) {
	s.isFirstLock, s.preemptions.isAfterMessage = false, false
	waits := s.polling
	if s.polling = nil; len(waits) > 0 {
		s.resetPolling()
		c.ring(waits...)
		c.runUntilIdle()
	}
}
