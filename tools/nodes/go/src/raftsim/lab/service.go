package lab

import (
	"fmt"
	"reflect"
	"time"

	"raftsim/tracing"
)

// service plays the application above a solution of MIT's Raft lab: it reads applyCh and takes
// snapshots, in one goroutine as the lab's tester does. Delivered indexes are the log's, unless the
// Raft hides its no-ops.
type service struct {
	*node
	snapshotRequests chan bool // the channel on which raftsim asks the service to take a snapshot
	resume           chan bool // the channel on which a value ends the service's pause early
	// appended to the report of a deadlock: the call that the service is in
	deadlockHint string

	received *tracing.Item // the trace item of the last delivery; nil unless tracing

	number         int          // the index that applyCh gave for the last delivered entry
	snapshotNumber int          // the same index for the last snapshot that was taken or installed
	restored       int          // the same index for the last snapshot that was installed
	pending        []event      // the deliveries that are not yet reported to raftsim
	applied        snapshotMark // the last entry that was reported to raftsim
	// the index and term of the entry after applied, if it was seen to hold a command
	upcoming snapshotMark

	// by log index: whether the entry was a no-op that applyCh skips; kept for compacted entries
	hidden map[uint64]bool
}

// An event is a delivery that is not yet reported to raftsim. For a snapshot, restores is its
// position.
type event struct {
	delivery
	restores  snapshotMark
	traceItem *tracing.Item // its item in the trace; nil unless tracing
}

func (s *service) run() {
	cases := []reflect.SelectCase{
		{Dir: reflect.SelectRecv, Chan: s.applyCh},
		{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(s.snapshotRequests)},
	}
	for {
		chosen, message, open := reflect.Select(cases)
		if !open {
			return
		}
		if chosen == 0 {
			s.received = tracing.Received()
			s.take(deliveryOf(message))
		}
		if every := int(s.sim.SnapshotEvery); chosen == 1 || every > 0 && s.number >= s.snapshotNumber+every {
			s.snapshot()
		} else if !s.leads && s.random.Intn(32) == 0 {
			s.pause(time.Duration(s.random.Int63n(int64(s.Timeout[0]/4) + 1)))
		}
	}
}

// pause lets messages arrive while the Raft is in the middle of its deliveries. It ends
// early if GetState is blocked, because the Raft may be waiting for the service.
func (s *service) pause(wait time.Duration) {
	select {
	case <-time.After(wait):
	case <-s.resume:
	}
}

// callLate calls a method of the Raft, sometimes so late that its arguments are out of date.
func (s *service) callLate(method string, call func()) {
	if wait := s.sim.Late(method); wait > 0 {
		s.pause(wait)
	}
	s.deadlockHint = "; the service is in " + method + "(), and does not read applyCh meanwhile"
	call()
	s.deadlockHint = ""
}

// take queues a delivery for the next report, unless it is to be ignored.
func (s *service) take(d delivery) {
	switch {
	case d.index <= 0 && d.command == "": // a placeholder, or the snapshot of nothing
	case d.isSnapshot:
		s.install(d)
	case !d.isCommand:
	case s.CondInstalls && d.index <= s.restored:
		// it was in flight when CondInstallSnapshot agreed
	case d.index <= s.number && s.isHarmlessRepeat(d):
	default:
		s.number, s.pending = d.index, append(s.pending, event{delivery: d, traceItem: s.received})
	}
}

// isHarmlessRepeat reports whether d repeats a command in a lab before 2021, whose tester allows
// that.
func (s *service) isHarmlessRepeat(d delivery) bool {
	if s.snapshotMismatch() == "" {
		return false
	}
	log := s.logOf(s.raft)
	return log.entry(uint64(d.index)).Command == d.command
}

// install checks a delivered snapshot, and restores it if the Raft agrees.
func (s *service) install(d delivery) {
	agrees := true
	if s.CondInstalls {
		s.callLate(condInstall, func() { agrees = s.callCondInstall(d) })
	}
	if !agrees {
		return
	}
	given, found := markIn(d.snapshot)
	if !found {
		panic("applyCh delivers a snapshot without the service's bytes")
	} else if given.number != d.index {
		panic(fmt.Sprintf("applyCh delivers the snapshot of index %d with SnapshotIndex %d", given.number, d.index))
	} else if given.number != s.number {
		s.restore(given)
	}
}

func (s *service) restore(given snapshotMark) {
	s.number, s.snapshotNumber, s.restored = given.number, given.number, given.number
	s.pending = append(s.pending, event{delivery{isSnapshot: true}, given, s.received})
}

// snapshot calls the Raft's Snapshot at the last delivered entry, if that is new.
func (s *service) snapshot() {
	if s.layout.Snapshot == nil || s.number <= s.snapshotNumber {
		return
	}
	for len(s.pending) > 0 { // raftsim has to see the entries before they go
		time.Sleep(time.Microsecond)
	}
	if s.snapshotNumber = s.number; s.applied.term != 0 {
		s.terms[s.applied.index] = s.applied.term
	}
	s.callLate("Snapshot", func() { s.takeSnapshot(s.number, s.applied.bytes()) })
}

// isHidden reports whether an entry before the last is a no-op that applyCh skips. The Raft may
// drop such entries together with the service's snapshot that they follow.
func (s *service) isHidden(log *log, index uint64) bool {
	if log.has(index) {
		return log.entry(index).Command == "" && index < log.last
	}
	if saved, _ := s.savedMark(); index <= saved.index {
		return s.hidden[index]
	}
	// A leader's no-op may have replaced the command that was seen there.
	next := s.upcoming
	isCommand := index == next.index && index == log.snapshot && s.snapshotTerm(s.raft, next.term) == next.term
	_, given := s.terms[log.snapshot]
	return !given && !isCommand && index <= log.snapshot
}

// noteHidden remembers which unapplied entries are hidden, before a leader's snapshot may replace
// the log.
func (s *service) noteHidden() {
	log := s.logOf(s.raft)
	for index := s.applied.index + 1; index <= log.last; index++ {
		s.hidden[index] = s.isHidden(&log, index)
	}
}

// report tells raftsim the pending deliveries, with their indexes in the log.
func (s *service) report(log *log) {
	for _, e := range s.pending {
		if e.isSnapshot {
			s.applied = e.restores
			s.sim.Restored(s.applied.index)
			e.traceItem.Applies(s.applied.index)
			continue
		}
		index := s.applied.index + uint64(e.index-s.applied.number)
		for e.command != "" && s.isHidden(log, index) {
			index++
		}
		s.applied = snapshotMark{index, log.entry(index).Term, e.index}
		s.sim.Applied(index, e.command)
		e.traceItem.Applies(index)
		s.delivered[index] = e.command
		raise(&s.commit, index) // an old snapshot may follow in this step
	}
	s.pending = s.pending[:0]
	if next := s.applied.index + 1; log.entry(next).Command != "" {
		s.upcoming = snapshotMark{index: next, term: log.entry(next).Term}
	}
}
