// The node's main loop. A step reads one input from the simulator, runs the Raft until all its
// goroutines are blocked, and sends one output with the Raft's state and messages.

package raftsim

import (
	"bytes"
	"math/rand"
	"runtime"
	"runtime/debug"
	"syscall"
	"time"
	"unsafe"

	"raftsim/tracing"
)

const (
	startLimit = time.Minute // how long, in simulated time, the function given to Run may sleep

	// The period of CPU time at which a standalone or tracing process checks for a hung goroutine.
	tickSeconds = 2
)

// theNode is the node of this process. The runtime's hooks have no other way to it.
var theNode Node

// step is the state of the main loop.
type step struct {
	pipe     pipe     // the connection to raftsim
	start    *input   // the first input, with the node's settings
	offset   int64    // the process's clock minus raftsim's, in nanoseconds
	output   output   // what this step will send
	reported reported // the Raft's state as raftsim last got it
	number   uint64   // the steps since the node's start

	threads int // the last number of goroutines that was reported

	// whether the function given to Run is running, and whether the Raft's State is
	starting, observing bool

	// Whether a state, a log entry and a message have gone out since the start. If so, the adapter
	// works, and a later impossible value is blamed on the Raft.
	hasReportedState, hasReportedEntry, hasSent bool
	readsEntries                                bool // whether State.Entry may be running
}

// init runs before the program's packages are initialized, which may read the clock or draw random
// numbers.
func init() {
	n := &theNode
	n.step.pipe.open()
	in, limit := &input{Node: 1, Nodes: 1, Life: 1, ElectionMin: 150000}, never
	if !isStandalone() {
		forkIncarnations(&n.step.pipe)
		in, limit = n.step.pipe.read(), boot+int64(startLimit)
	} else {
		startTicks()
	}
	n.configure(in)

	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(1 << 30)
	debug.SetMaxStack(1 << 26)
	setSeed(n.Seed)
	rand.Seed(int64(n.Seed))
	n.clock.begin(in)
	n.scheduler.seed(n.Seed)
	if in.PreemptsUntil != 0 {
		n.scheduler.preemptions.begin(&n.scheduler)
	}
	n.kernel.boot(n)
	setHooks(schedulingPoint, panicked, exited, int(n.step.pipe.out))
	started := make(chan struct{})
	go func() { close(started); n.detectBlocking(limit) }()
	<-started
}

// startTicks starts a CPU timer that ends the process if a step hangs: see simTick in the runtime.
func startTicks() {
	tick := [2]syscall.Timeval{{Sec: tickSeconds}, {Sec: tickSeconds}}
	const virtual = 1
	realCall(syscall.SYS_SETITIMER, virtual, uintptr(unsafe.Pointer(&tick)), 0, 0, 0, 0)
}

func (n *Node) configure(in *input) {
	n.step.start, n.step.starting = in, true
	n.ID, n.Nodes, n.Life, n.Seed, n.Members = in.Node, in.Nodes, in.Life, in.Seed, in.Members
	n.ElectionMin = time.Duration(in.ElectionMin) * time.Microsecond
	n.ElectionMax = time.Duration(in.ElectionMax) * time.Microsecond
	n.Heartbeat = time.Duration(in.Heartbeat) * time.Microsecond
	n.MaxEntries, n.PreVote, n.CheckQuorum = in.MaxEntries, in.PreVote, in.CheckQuorum
	n.SnapshotEvery, n.SnapshotKeep = in.SnapshotEvery, in.SnapshotKeep
	n.Initial.Term, n.Initial.Vote, n.Initial.Log = in.Term, in.Vote, in.Log
	n.disk.data = map[string][]byte{}
	for key, parts := range in.Data {
		n.disk.data[key] = bytes.Join(parts, nil)
	}
}

// detectBlocking runs when all goroutines are blocked. In the start it calls skipTime; later it
// fails.
func (n *Node) detectBlocking(limit int64) {
	complaint := "the program is blocked, and has not called raftsim.Run"
	if limit == never {
		complaint = "all its goroutines are blocked"
	}
	for {
		if n.clock.runUntilIdle(); !n.step.starting {
			Fail("State is blocked. It must read the Raft's fields without taking a lock")
		}
		n.skipTime(limit, complaint)
	}
}

// skipTime unblocks a start: its dials return, or else only the node's clock moves to the next
// timer. If that is not before the instant limit (in ns), it fails with the text complaint.
func (n *Node) skipTime(limit int64, complaint string) {
	if n.kernel.promiseDials() {
		return
	}
	next := n.clock.next()
	if next >= limit {
		Fail("%s", complaint)
	}
	next = max(next, n.clock.now+shortestSleep())
	if n.step.start.Day != 0 {
		n.kernel.ask("skip", int(next/1000-n.clock.now/1000))
	}
	n.scheduler.resetPolling()
	n.clock.set(next)
}

func (n *Node) run(options Options, start func(*Node) Raft) {
	s := &n.step
	if n.options = options; n.Life == 0 {
		s.pipe.send(options.declaration())
		s.pipe.read()
		Fail("this program needs a newer raftsim")
	}
	go func() { n.raft = start(n); s.starting = false }()
	for n.clock.runUntilIdle(); s.starting; n.clock.runUntilIdle() {
		n.skipTime(boot+int64(startLimit), "the function that was given to raftsim.Run does not return. "+
			"It must not wait for other nodes: start what does with 'go'")
	}
	n.checkRaft()
	if tracing.Peek == nil { // the lab has its own
		tracing.Peek = n.peek
	}
	s.offset = n.clock.now - s.start.Now*1000
	n.scheduler.preemptions.until = s.start.PreemptsUntil*1000 + s.offset
	n.observe(false)
	for {
		s.pipe.send(&s.output, s.output.send...)
		s.output, n.kernel.hasActed = output{}, false
		n.handle(s.pipe.read())
	}
}

// checkRaft fails if the Raft lacks a function that its features need.
func (n *Node) checkRaft() {
	n.checkService()
	r, features := &n.raft, n.options.Features
	for _, part := range []struct {
		name    string
		missing bool
	}{
		{"State", r.State == nil},
		{"Propose", r.Propose == nil},
		{"Read", r.Read == nil && contains(features, "reads")},
		{"Change", r.Change == nil && contains(features, "members")},
		{"Transfer", r.Transfer == nil && contains(features, "transfer")},
	} {
		if part.missing {
			Fail("the raftsim.Raft needs the function %s", part.name)
		}
	}
}

func (n *Node) handle(in *input) {
	s, t := &n.step, &n.scheduler
	isArrival := in.Input == "message" || len(in.ready) > 0
	n.kernel.takeEvents(in.ready) // before any call can bring newer ones
	n.clock.collect()
	n.clock.setDay(in.Day)
	s.number++
	setSeed(n.Seed + s.number*0x9e3779b97f4a7c15)
	t.mayDelay = true
	t.resetPolling()
	now := in.Now*1000 + s.offset
	if in.Input != "timer" {
		t.noteArrival(now)
	}
	if t.delayed == nil && now > t.preemptions.reportUntil {
		tracing.ForgetPreemption()
	}
	n.clock.advance(now)

	var taken *bool
	if in.Input != "timer" {
		t.isFirstLock, t.preemptions.isAfterMessage = isArrival, isArrival
		taken = n.deliver(in)
		n.clock.runUntilIdle()
	}
	t.resumePolling(&n.clock)
	t.mayDelay = false
	n.observe(in.Input == "timer")

	if taken == nil {
		return
	}
	if state := &s.reported.state; *taken {
		s.output.Accepted = true
	} else if state.Leads {
		s.output.Rejected = "later"
	} else {
		s.output.Rejected = state.Leader
	}
}

// deliver hands an input to the Raft. For a command, change or transfer, it returns where to read
// whether the Raft has accepted it, and otherwise nil. A request that is still under way counts as
// accepted.
func (n *Node) deliver(in *input) *bool {
	var request func() bool
	switch in.Input {
	case "message":
		n.receive(in.from, in.packet)
	case "ready":
		n.kernel.wake()
		n.kernel.finish(in.done)
	case "synced":
		n.disk.synced(in.Sync)
	case "snapshot":
		if n.raft.Snapshot != nil {
			go n.raft.Snapshot(in.Index, in.KeepFrom)
		}
	case "write", "append", "delete":
		go n.put(in)
	case "read":
		if n.raft.Get != nil {
			go n.get(in)
		} else {
			go n.read(in)
		}
	case "command":
		request = func() bool { return n.raft.Propose(in.Command) }
	case "change":
		request = func() bool { return n.raft.Change(in.Members) }
	case "transfer":
		request = func() bool { return n.raft.Transfer(in.To) }
	}
	if request == nil {
		return nil
	}
	taken := true
	go func() { taken = request() }()
	return &taken
}

func (n *Node) read(in *input) {
	ready := n.raft.Read(in.Lease)
	if a := &n.step.output; ready {
		a.Ready = append(a.Ready, in.ID)
	} else {
		a.Refused = append(a.Refused, refusal{in.ID, n.step.reported.state.Leader})
	}
}

// state calls Raft.State, and normalizes Leads, Leader and Last.
func (n *Node) state() State {
	n.step.observing = true
	state := n.raft.State()
	n.step.observing = false
	if state.Role != "" {
		state.Leads = state.Role == "leader"
	}
	if state.Leader == n.ID || state.Leader < 0 || state.Leader > n.Nodes {
		state.Leader = 0
	}
	state.Last = max(state.Last, state.Snapshot.Index)
	return state
}

// readState adds the Raft's state and the changes of its log to the output.
func (n *Node) readState() {
	s, state := &n.step, n.state()
	s.observing, s.readsEntries = true, true
	s.reported.update(state, n.options.Hides, &s.output)
	s.observing, s.readsEntries = false, false
}

// readStateWhilePreempted ends the preemption if State fails, because the preemption may be the
// reason.
func (n *Node) readStateWhilePreempted() {
	s, before := &n.step, n.step.reported
	before.log = append([]Entry(nil), before.log...)
	if !tracing.Attempt(n.readState) {
		s.reported, s.observing, s.readsEntries = before, false, false
		s.output.Snapshot, s.output.Truncate, s.output.Append = nil, 0, nil
		if n.scheduler.delayed != nil {
			n.scheduler.endDelay()
		}
		n.readState()
	}
}

// observe adds the Raft's state and next deadline to the output. isTimer: the step's input was a
// timer.
func (n *Node) observe(isTimer bool) {
	s, before := &n.step, n.step.reported.state
	if n.scheduler.preemptions.isActive {
		n.readStateWhilePreempted()
	} else {
		n.readState()
	}
	state := s.reported.state
	s.hasReportedState = true
	s.hasReportedEntry = s.hasReportedEntry || len(s.reported.log) > 0

	// raftsim decides which parts of an unfinished change count.
	a := &s.output
	isLocked := heldMutexes() > 0 && !state.AtRest
	a.Unfinished = isLocked || n.scheduler.delayed != nil || len(n.disk.waiting)+len(n.kernel.tickets) > 0
	for _, p := range a.send {
		if p.Kind == "other" {
			a.noteSentTo(p.To)
		}
		// An adapter may know only the term of the request. A Raft that hears its
		// leader may refuse without taking that term (dissertation, 4.2.3).
		if p.IsReply && !p.Granted && p.Term > state.Term {
			p.Term = state.Term
		}
	}
	isIdle := isTimer && !n.kernel.hasActed && len(a.send)+len(a.Store)+len(a.Append)+len(a.Apply) == 0 &&
		state.Term == before.Term && state.Commit == before.Commit && state.Applied == before.Applied
	if next := n.clock.deadline(isIdle); next != never {
		a.Deadline = (next - s.offset + 999) / 1000
	}
	a.Longest = n.clock.longerWait()
	if count := runtime.NumGoroutine(); count >= s.threads+3 || count <= s.threads-3 {
		a.Threads, s.threads = count, count
	}
}
