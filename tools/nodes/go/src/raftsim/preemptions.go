package raftsim

import (
	"math"
	"time"

	"raftsim/sites"
	"raftsim/tracing"
)

const (
	// preemptions take at most 1/8 of a node's time between restarts, in the long run
	preemptionShare  = 8
	preemptionCredit = 16 // the election timeouts by which a new site may exceed that share
	// the application is late for 1/4 of its calls, and at most 1/4 of its time
	lateShare = 4
)

// preemptions stop a goroutine before a statement of the Raft while it has no mutex, as a busy
// machine may. So a new goroutine, or a send after an unlock, can be overtaken by later
// messages, and two goroutines can interleave statements that have no lock.
//
// As in PCT (Burckhardt et al., 2010), a node has only a few of them between restarts. PCT needs
// the length of the run, which is unknown here. So the chance at a site (a statement that the build
// has instrumented) falls with its visits, and each doubling of those gets about as many
// preemptions.
//
// A goroutine that loops over events or uses a channel may own the state without a lock. It
// is preempted only while it has changed nothing since it woke or had a lock, so that raftsim does
// not see half of a change. A Raft that starts no goroutine is not preempted at all, because
// its adapter may rely on this package to run one call at a time.
type preemptions struct {
	// the instant, in ns of the node's clock, from which no preemption begins
	until  int64
	rarity int // the factor by which preemptions are rarer at sites without a channel
	// the instant at which past preemptions are back within preemptionShare
	shareUsedUntil        int64
	serviceShareUsedUntil int64 // the instant before which Late returns 0, to keep within lateShare

	hasThreads bool // whether the Raft has started a goroutine
	// what limits each goroutine's preemption, by its ID; 0: nothing
	roles map[uint64]goroutineRole

	switches uint64 // the count of goroutine switches at the last site
	// whether the running goroutine may be in the middle of changing the Raft's state
	isMidChange bool
	// whether no site has run since a message came, so a preemption would only delay the message
	isAfterMessage bool
	isActive       bool  // whether a goroutine is preempted now
	reportUntil    int64 // the instant up to which traces mention the last preemption
}

type goroutineRole uint8 // what limits the preemption of a goroutine

const (
	mayOwnState goroutineRole = 1 + iota // it loops over events or uses a channel
	// it reads the Raft's state for raftsim, and so is never preempted
	readsState
)

// begin turns preemptions on, and draws their rarity.
func (p *preemptions) begin(t *scheduler) {
	p.rarity, p.roles = 2<<t.draws.incarnation.Intn(3), map[uint64]goroutineRole{}
	sites.BeforeStatement = func(s *sites.Site) { t.reachSite(s) }
}

// reachSite runs before each instrumented statement, and may preempt the goroutine there.
func (t *scheduler) reachSite(s *sites.Site) {
	p, isLocked := &t.preemptions, hasMutex()
	tracing.Resumes()
	if isLocked || p.switches != tracing.Switches() {
		p.isMidChange = false
	}
	if s.SharesData && !isLocked && t.mayDelay && !p.isAfterMessage && p.hasThreads && t.delayed == nil {
		t.maybePreempt(s)
	}
	if (s.UsesChannel || s.MayLoop) && p.roles[tracing.Goroutine()] == 0 {
		p.roles[tracing.Goroutine()] = mayOwnState
	}
	p.switches, p.isMidChange = tracing.Switches(), p.isMidChange || s.ChangesState && !isLocked
	p.hasThreads, p.isAfterMessage = p.hasThreads || s.StartsGoroutine, p.isAfterMessage && s.Line == 0
}

func (t *scheduler) maybePreempt(s *sites.Site) {
	p, now, timeout := &t.preemptions, theNode.clock.now, theNode.ElectionMin
	// that lock has its own delay
	if now >= p.until || s.Locks && !t.isFirstLock && heldMutexes() == 0 {
		return
	}
	if s.Visits < math.MaxUint8 {
		s.Visits++
	}
	odds := 2 + int(s.Visits)
	if !s.UsesChannel {
		odds *= p.rarity
	}
	if now+preemptionCredit*int64(timeout)/int64(s.Visits) < p.shareUsedUntil || t.draws.preemption.Intn(odds) >= 2 {
		return
	}
	role, longest := p.roles[tracing.Goroutine()], timeout/2 // long enough for the next heartbeat
	if role == readsState || role == mayOwnState && p.isMidChange {
		return
	} else if role == mayOwnState { // all else may wait for it
		longest /= 2
	}
	p.shareUsedUntil = max(p.shareUsedUntil, now)
	p.isActive = true
	p.shareUsedUntil += preemptionShare * t.delay(longest, 2<<t.draws.preemption.Intn(4), s.UsesChannel)
	p.isActive = false
	tracing.Before()
}

// Late is for a goroutine that plays the application (service) above the Raft, before it makes the
// named call. It returns how long to wait first, which is 0 unless the scenario sets host.preempts.
// No election waits for a service, so that may be long enough for a follower to fall behind.
func (n *Node) Late(call string) time.Duration {
	p, chance, now := &n.scheduler.preemptions, n.scheduler.draws.service, n.clock.now
	if now >= p.until || now < p.serviceShareUsedUntil || chance.Intn(lateShare) != 0 {
		return 0
	}
	wait := 1 + chance.Int63n(int64(n.ElectionMin))
	wait = min(wait, p.until-now) // the wait for progress begins then
	p.serviceShareUsedUntil, n.step.output.Preempted = now+lateShare*wait, "the service's call of "+call
	return time.Duration(wait)
}

// noteYield notes that the goroutine has given way at a point that it has not chosen.
func (p *preemptions) noteYield() { p.switches, p.isMidChange = tracing.Switches(), true }
