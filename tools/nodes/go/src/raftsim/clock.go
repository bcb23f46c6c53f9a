package raftsim

import (
	"runtime"
	"time"
)

const (
	boot  = int64(time.Second) // the monotonic clock when the process starts
	never = int64(1) << 62     // an instant that is not reached

	// The heap is collected when it exceeds twice its live size by this many bytes.
	garbageBytes = 4 << 20

	// The default for clock.day, in microseconds since 1970.
	defaultDayUs = 1.6e15
)

// clock is the node's simulated clock and timers, in nanoseconds. It stands still within a step.
// Only time.Now moves, by a nanosecond for each reading.
type clock struct {
	now  int64 // the monotonic time
	wall int64 // the time of day minus now
	// the time of day minus raftsim's clock, in microseconds, as raftsim last gave it
	day int64
	// the instant of the runtime's next timer, read when all goroutines last blocked
	timer  int64
	alarms []*alarm // the alarms that have not fired

	longest         int64 // the longest duration of any sleep, timer or alarm so far
	reportedLongest int64 // the value of longest that raftsim last got

	idleSteps     int   // steps in a row in which only timers ran, without any effect
	deferredUntil int64 // the instant to which the runtime's timers are put off
}

// An alarm is a timer that closes rung at the instant at. Unlike the runtime's, it costs no step
// once stopped.
type alarm struct {
	at   int64
	rung chan struct{}
}

// begin sets the clock from the start input. It adds random nanoseconds, because programs seed from
// them.
func (c *clock) begin(start *input) {
	c.wall = start.Now*1000 - boot + int64(start.Seed%1000)
	c.setDay(defaultDayUs)
	c.setDay(start.Day)
	c.set(boot)
}

// setDay sets c.day and shifts the time of day with it. 0 changes nothing.
func (c *clock) setDay(day int64) {
	if day != 0 {
		c.wall, c.day = c.wall+(day-c.day)*1000, day
	}
}

func (c *clock) alarm(after time.Duration) *alarm {
	a := &alarm{at: c.now + int64(after), rung: make(chan struct{})}
	c.alarms = append(c.alarms, a)
	c.longest = max(c.longest, int64(after))
	return a
}

// longerWait returns the longest wait so far in microseconds, or 0 if that is already reported to
// raftsim.
func (c *clock) longerWait() int64 {
	if c.longest = max(c.longest, longestTimer()); c.longest == c.reportedLongest {
		return 0
	}
	c.reportedLongest = c.longest
	return c.reportedLongest/1000 + 1
}

// ring fires the alarms now, unless they have already fired.
func (c *clock) ring(alarms ...*alarm) {
	for _, a := range alarms {
		a.at = c.now
	}
	c.set(c.now)
}

// set sets the monotonic time, and fires the alarms that are due.
func (c *clock) set(now int64) {
	c.now = now
	setClock(now, c.wall)
	later := c.alarms[:0]
	for _, a := range c.alarms {
		if a.at > now {
			later = append(later, a)
		} else {
			close(a.rung)
		}
	}
	c.alarms = later
}

func (c *clock) runUntilIdle() { c.timer = awaitIdle() }

// next returns the instant of the earliest timer or alarm, or never.
func (c *clock) next() int64 {
	next := min(never, c.timer)
	for _, a := range c.alarms {
		next = min(next, a.at)
	}
	return next
}

// deadline returns the instant of the next step, or never. isIdle: this step ran only timers, to no
// effect. Many Rafts poll with sleeps of a millisecond, and nearly all steps would be theirs. So
// the timers of an idle node are put off, by up to a sixteenth of the election timeout, and then
// run in one step. To other nodes, that is a late message.
func (c *clock) deadline(isIdle bool) int64 {
	wait := shortestSleep()
	if !isIdle {
		c.idleSteps = 0
	} else if c.idleSteps < 2 {
		c.idleSteps++
	}
	if c.idleSteps > 0 { // a random time, or different timeouts would end together
		wait <<= 2*c.idleSteps - 1
		wait += theNode.scheduler.draws.idle.Int63n(wait + 1)
	}
	if c.deferredUntil = c.now + wait; c.timer >= c.deferredUntil {
		return c.next()
	}
	late := *c
	late.timer = c.deferredUntil
	return late.next()
}

// shortestSleep returns the least duration of a sleep: 1/256 of the election timeout, in
// nanoseconds.
func shortestSleep() int64 { return int64(theNode.ElectionMin/256) + 1 }

// advance moves the clock to now. Deferred timers run at their own times; later ones late, as after
// a pause.
func (c *clock) advance(now int64) {
	for {
		next := max(c.timer, c.now+shortestSleep())
		if next >= now || next >= c.deferredUntil {
			break
		}
		c.set(next)
		c.runUntilIdle()
	}
	c.set(now)
	c.runUntilIdle()
}

// collect runs the garbage collector if it is due. Between steps, that cannot change the order of
// goroutines.
func (c *clock) collect() {
	if now, live := heapBytes(); now > 2*live+garbageBytes {
		runtime.GC()
		c.runUntilIdle()
	}
}
