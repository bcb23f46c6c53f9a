// Package lab runs a Raft that has the interface of the MIT 6.5840 labs as a node of
// raftsim. It replaces the lab's network, tester and service.
//
// The lab does not fix the names of a solution's fields and RPCs. So the build command
// first runs a survey: a trial run that finds them by the values that they hold. It puts
// the result into the program. A solution that the survey cannot read gets a note that
// names a --field option; do not add a trial run for it.
package lab

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"reflect"
	"strings"
	"time"

	"raftsim"
	"raftsim/tracing"
)

// surveyed is the layout, as parts of JSON in base 64, joined by "." and padded with "_". The build
// sets it.
var surveyed string

// Main runs the node, or the survey. Its argument is the solution's function Make.
func Main(create interface{}) {
	if surveyed = strings.TrimRight(surveyed, "_"); surveyed == "" {
		runSurvey(create, os.Args[2:])
		return
	}
	n := &node{server: newServer(create)}
	for _, part := range strings.Split(surveyed, ".") {
		text, _ := base64.StdEncoding.DecodeString(part)
		if err := json.Unmarshal(text, &n.layout); err != nil {
			raftsim.Fail("%v", err)
		}
	}
	raftsim.Run(n.options(), n.begin)
}

func (l *layout) options() raftsim.Options {
	// The lab never tests a cluster of one, which a solution that acts only on replies cannot
	// run. The lab's servers restart within one process, so a solution's files hold at most
	// its debugging output.
	o := raftsim.Options{Name: "lab", ElectionTimeout: l.Timeout, Storage: "immediate", MinNodes: 3, ScratchFiles: true}
	o.More = map[string]interface{}{"offers": []string{"snapshots"}, "guesses": l.Guesses}
	if l.Snapshot != nil {
		o.Features = []string{"snapshots"}
	}
	if l.Commit == nil {
		o.Hides = append(o.Hides, "commit")
	}
	seesVotes := false
	for _, m := range l.Methods {
		seesVotes = seesVotes || m.Kind == "vote"
	}
	if !seesVotes {
		o.Hides = append(o.Hides, "vote")
	}
	if l.Log == nil {
		o.More["shows"] = []string{"role"}
	}
	return o
}

// node is one server from a start to its crash.
type node struct {
	layout
	*server
	sim     *raftsim.Node // the simulator's side of this node
	service service       // the application that reads applyCh
	random  *rand.Rand

	currentTerm  uint64 // the node's term, as of the last GetState or message
	campaignTerm uint64 // the last term in which it has asked for votes
	ledTerm      uint64 // the last term in which it has sent entries or heartbeats
	// the last term in which the node has heard a leader, or led according to GetState
	leaderKnownTerm uint64
	leads           bool      // whether it is the leader of currentTerm
	getStateSince   time.Time // when a call of GetState began that has not returned; zero: none
	getStateSteps   int       // the steps for which that call of GetState has been blocked
	voteFieldTerm   uint64    // the last term in which the solution's votedFor held a vote
	// closed a step after this candidate releases its mutex; nil unless it holds the mutex
	unlocked     chan bool
	hasJustVoted bool              // whether it has voted in this step
	handlers     int32             // the calls of its RPC handlers that have not returned
	commit       uint64            // the commit index that is reported to raftsim
	terms        map[uint64]uint64 // the term at the last index of each snapshot that it was given
	delivered    map[uint64]string // the command at each index that the service has got

	kit, storedKit kitState // this adapter's own state: kit in memory, storedKit on disk
	stored         [][]byte // the disk's copy of each byte slice of the lab's Persister
}

// kitState is what this adapter, not the solution, stores across restarts.
type kitState struct {
	// The term and candidate (0: none) of the vote that the node has acted on, by a grant or by
	// leading. The solution's votedFor may hold something else without harm, such as the leader of
	// the term.
	VoteTerm uint64
	Vote     int

	Snapshot raftsim.Position // the end of the last snapshot that was reported
}

// begin loads the stored state, starts the solution, and returns the functions that raftsim calls.
func (n *node) begin(sim *raftsim.Node) raftsim.Raft {
	n.sim, n.random = sim, rand.New(rand.NewSource(int64(sim.Seed)+3))
	n.load()
	n.terms, n.delivered = map[uint64]uint64{0: 0}, map[uint64]string{}
	n.service = service{node: n, snapshotRequests: make(chan bool, 1), resume: make(chan bool), hidden: map[uint64]bool{}}
	if saved, found := n.savedMark(); found {
		n.terms[saved.index] = saved.term
		n.service.restore(saved)
	}
	tracing.SetApplyChannel(n.applyCh.UnsafePointer())
	go n.service.run()
	n.start(sim.ID, sim.Nodes, n.call)
	tracing.Peek = n.peek
	n.checkSnapshot()
	if term, _ := n.GetState(); n.term(term) != n.kit.VoteTerm || !n.hasVote() {
		n.kit.VoteTerm, n.kit.Vote = 0, 0
	}
	return raftsim.Raft{
		State: n.state,
		Serve: n.serve,
		Propose: func(text string) bool {
			_, _, leads := n.propose(text)
			return leads
		},
		Snapshot: func(_, _ uint64) { signal(n.service.snapshotRequests) },
	}
}

// checkSnapshot panics if the Raft has forgotten its snapshot's index, which would shift the log's
// indexes.
func (n *node) checkSnapshot() {
	saved, _ := n.savedMark()
	if log := n.logOf(n.raft); n.Snapshot != nil && log.snapshot < saved.index && log.entry(saved.index).Term != saved.term {
		panic(fmt.Sprintf("snapshot forgotten: the persister's ends at index %d, but after Make(), %s stands for %d",
			saved.index, n.Snapshot.Name, log.snapshot))
	}
}

// signal sends on c unless that would block.
func signal(c chan bool) {
	select {
	case c <- true:
	default:
	}
}

func raise(number *uint64, to uint64) {
	if to > *number {
		*number = to
	}
}

// hasVote returns false only if the Raft needs a field for its vote, and that holds none. A
// number that is not a server's may still keep it from voting again.
func (n *node) hasVote() bool {
	return n.Vote == nil || n.VotesOnce || n.Vote.number(n.raft) > 0
}

// votesForItself reports whether the node holds its own vote. If the field for the vote is
// not known, it relies on the votes that the node has granted.
func (n *node) votesForItself(term uint64) bool {
	if n.Vote == nil {
		return n.kit.VoteTerm != term || n.kit.Vote == n.sim.ID
	}
	return n.Vote.number(n.raft) == uint64(n.sim.ID)
}

// vote records that the node has voted for candidate in term, unless it has voted in a later term.
func (n *node) vote(term uint64, candidate int) {
	if term >= n.kit.VoteTerm {
		n.kit.VoteTerm, n.kit.Vote, n.hasJustVoted = term, candidate, true
	}
}

// shownVote returns the vote that the node has acted on, until the node clears its field.
func (n *node) shownVote() int {
	isNew, atRest := n.hasJustVoted, n.getStateSince.IsZero()
	n.hasJustVoted = false
	if atRest && n.hasVote() {
		n.voteFieldTerm = n.currentTerm
	}
	isCleared := atRest && !isNew && n.voteFieldTerm == n.currentTerm && !n.hasVote()
	switch {
	case n.kit.VoteTerm == n.currentTerm && !isCleared:
		return n.kit.Vote
	case n.kit.VoteTerm != n.currentTerm && n.campaignTerm == n.currentTerm && n.campaignTerm > 0:
		return n.sim.ID
	}
	return 0
}

// The persister's data is stored in blocks of this size, and only those that have changed are
// written.
const blockBytes = 256

// blockKey returns the disk key of the block at byte offset `at` of the Persister's slice number
// `field`.
func blockKey(field, at int) string { return fmt.Sprint(field, "/", at/blockBytes) }

func block(data []byte, at int) []byte {
	if at >= len(data) {
		return nil
	}
	if data = data[at:]; len(data) > blockBytes {
		return data[:blockBytes]
	}
	return data
}

func (n *node) load() {
	for i, field := range n.saved() {
		for more := true; more; {
			next := n.sim.Load(blockKey(i, len(*field)))
			*field, more = append(*field, next...), len(next) == blockBytes
		}
		n.stored = append(n.stored, append([]byte(nil), *field...))
	}
	if text := n.sim.Load("notes"); text != nil {
		json.Unmarshal(text, &n.kit)
	}
}

// store writes the changes of the Persister and of n.kit to the simulated disk. load reads them
// back. It reports whether the Persister has changed.
func (n *node) store() (hasSaved bool) {
	var changes []raftsim.Change
	for i, field := range n.saved() {
		now, before := *field, n.stored[i]
		if bytes.Equal(now, before) {
			continue
		}
		for at := 0; at < len(now) || at < len(before); at += blockBytes {
			if at >= len(now) {
				changes = append(changes, raftsim.Delete(blockKey(i, at)))
			} else if !bytes.Equal(block(now, at), block(before, at)) {
				changes = append(changes, raftsim.Set(blockKey(i, at), block(now, at)))
			}
		}
		n.stored[i] = append(before[:0], now...)
		hasSaved = true
	}
	if n.kit != n.storedKit {
		text, _ := json.Marshal(n.kit)
		changes, n.storedKit = append(changes, raftsim.Set("notes", text)), n.kit
	}
	n.sim.Store(changes...)
	return hasSaved
}

// withoutOwnVote marks a vote request whose sender has not voted for itself. Only its reply is
// checked.
const withoutOwnVote = "without its own vote"

// call implements labrpc's Call. Without a reply it returns false, soon or only after the next
// election.
func (n *node) call(to int, method string, args, reply interface{}) bool {
	m := n.request(method, args)
	// If the request's commit index was not found, the sender's own is at least as high.
	if m.Kind == "append_request" && n.Methods[method].Commit == nil {
		m.Commit = n.Commit.number(n.raft)
	}
	switch {
	case m.Kind == "vote_request" && !n.votesForItself(m.Term):
		m.Kind, m.Text = "other", withoutOwnVote
	case m.Kind == "vote_request":
		raise(&n.campaignTerm, m.Term) // a request may be sent again in a later term
	case m.Kind == "append_request":
		raise(&n.ledTerm, m.Term)
		n.correctAppend(m, reflect.ValueOf(args))
	}
	asks := m.Kind == "vote_request" || m.Text == withoutOwnVote
	if n.AsksLocked && n.unlocked == nil && (asks || n.PreVotes[shapeOf(method, reflect.ValueOf(args))]) {
		n.unlocked = make(chan bool)
	}
	n.raiseTerm(m.Term)
	got := n.sim.Call(to, m, time.Duration(n.random.Intn(2))*2*n.Timeout[1])
	if got == nil {
		return false
	}
	if m.Term > 0 && m.Term < n.currentTerm {
		n.awaitUnlock()
	}
	decode(got.Body, reply)
	return true
}

// awaitUnlock delays a message that may bring a later term, while a candidate holds its
// lock. If the message waited for that lock instead, the candidate could win and be deposed
// within one step, and would seem to have sent entries without ever leading.
func (n *node) awaitUnlock() {
	for end := time.Now().Add(n.Timeout[1]); n.unlocked != nil && time.Now().Before(end); {
		select {
		case <-n.unlocked:
		case <-time.After(time.Until(end)):
		}
	}
}

// noteUnlock releases the messages in awaitUnlock in a later step, if GetState has returned.
func (n *node) noteUnlock() {
	if over := n.unlocked; over != nil && n.getStateSince.IsZero() {
		n.unlocked = nil
		raftsim.Try(func() { time.AfterFunc(1, func() { close(over) }) })
	}
}

// correctAppend corrects a request by its sender's log. Its first element may not be a new
// entry, but the previous one, the placeholder, or the mark of a heartbeat. And a leader
// may give -1 as the term of an entry that it knows the follower to have. The follower is
// still required to have that entry.
func (n *node) correctAppend(m *raftsim.Message, args reflect.Value) {
	known, log := n.Methods[m.Label], n.logOf(n.raft)
	fitsWithout := func(leading int) bool {
		for i := leading; i < m.Entries; i++ {
			index := m.PrevIndex + uint64(1+i-leading)
			command := log.entry(index).Command
			if index <= log.snapshot { // it was compacted after the request was made
				command = n.delivered[index]
			}
			if index > log.last || command != commandOf(known.Command.in(known.Entries.in(args).Index(i))) {
				return false
			}
		}
		return true
	}
	if !fitsWithout(0) && fitsWithout(1) {
		m.Entries--
	}
	if term, _ := scalar(known.LogTerm.in(args)); m.Entries > 0 || term+known.LogTerm.Add >= 0 {
		return
	}
	if log.has(m.PrevIndex) {
		m.PrevTerm = log.entry(m.PrevIndex).Term
	} else {
		m.PrevTerm = n.terms[m.PrevIndex]
	}
}

// raiseTerm raises the node's term while GetState cannot tell it.
func (n *node) raiseTerm(term uint64) {
	if term > n.currentTerm {
		n.currentTerm, n.leads = term, false
	}
}

// serve passes a request to the solution's RPC handler, and returns the reply as a message for
// raftsim.
func (n *node) serve(from int, m *raftsim.Message) *raftsim.Message {
	if given, found := markIn(m.Body); found {
		n.service.noteHidden()
		n.terms[given.index] = given.term
	}
	if m.Term > n.currentTerm {
		n.awaitUnlock()
	}
	before := n.currentTerm
	if m.Kind == "append_request" || m.Kind == "install_request" {
		raise(&n.leaderKnownTerm, m.Term)
	}
	n.handlers++
	reply := n.handle(m.Label, m.Body)
	n.handlers--
	r := &raftsim.Message{Label: m.Label + " reply", Body: encode(reply.Interface()), Term: m.Term}
	known := n.Methods[m.Label]
	switch {
	case m.Kind == "vote_request" || m.Text == withoutOwnVote:
		if before > r.Term { // a grant to a stale request uses up the vote of its own term
			r.Term = before
		}
		if r.Kind, r.Granted = "vote_response", known.grants(reply); r.Granted {
			n.vote(r.Term, from)
			if !n.hasVote() {
				tracing.GrantsUnrecorded(r.Term, from, n.Vote.Name)
			}
		}
	case m.Kind == "append_request":
		if r.Kind, r.Granted = "append_response", known.grants(reply); r.Granted {
			r.Match = n.acknowledgedIndex(m, known.Match, reply)
		}
	case m.Kind == "install_request" && m.Term <= before:
		// The reply has only a term, and the receiver need not install a snapshot of a new term.
		r.Kind, r.Granted = "install_response", m.Term == before
		if r.Granted && n.Snapshot.number(n.raft) < m.LastIndex {
			tracing.AnswersByReturn()
		}
	}
	// The term in the reply itself may be the one from before the call.
	if r.Granted {
		n.raiseTerm(m.Term)
	} else if n.currentTerm > r.Term {
		r.Term = n.currentTerm
	}
	return r
}

// acknowledgedIndex returns the last index that a successful reply to m acknowledges. That need not
// be m's last: a leader can ignore replies to heartbeats, or use an index in the reply's field
// `own` (nil: none).
func (n *node) acknowledgedIndex(m *raftsim.Message, own *field, reply reflect.Value) uint64 {
	log, end := n.logOf(n.raft), m.PrevIndex+uint64(m.Entries)
	if m.Entries == 0 && !log.continues(m.PrevIndex, m.PrevTerm) {
		return 0
	}
	if own == nil {
		return end
	}
	// An entry of the leader's term is the leader's, and so are all before it.
	if named := own.number(reply); named < end && end > log.last || named > end && log.entry(named).Term == m.Term {
		return named
	}
	return end
}

// callGetState calls GetState, which waits as long as a goroutine is blocked with the lock.
func (n *node) callGetState() {
	get := func() {
		term, leads := n.GetState()
		n.currentTerm, n.leads, n.getStateSince = n.term(term), leads, time.Time{}
	}
	if n.getStateSince.IsZero() {
		n.getStateSince, n.getStateSteps = time.Now(), 0
		if raftsim.Try(get) {
			return
		}
	}
	raftsim.Try(func() { signal(n.service.resume) })
	if n.getStateSince.IsZero() {
		return
	}
	n.leads = n.leads || n.ledTerm == n.currentTerm && n.ledTerm > 0
	// A pause lets the time pass without any steps.
	if n.getStateSteps++; n.getStateSteps > 20 && time.Since(n.getStateSince) > 20*n.Timeout[1] {
		text := "deadlock: GetState() has not returned for 20 election timeouts" + n.service.deadlockHint
		raftsim.Try(func() { time.Sleep(1); panic(text) })
	}
}

func (n *node) state() raftsim.State {
	n.callGetState()
	n.noteUnlock()
	log := n.logOf(n.raft)
	if !n.getStateSince.IsZero() {
		n.raiseTerm(n.terms[log.snapshot])
		n.raiseTerm(log.entry(log.last).Term)
	}
	// Some solutions say that they lead only when their first entry is committed.
	if n.leads {
		n.leaderKnownTerm = n.currentTerm
	}
	leads := n.leads || n.ledTerm == n.currentTerm && n.leaderKnownTerm < n.currentTerm && log.entry(log.last).Term == n.currentTerm
	// A leader has its own vote, unless it has voted for another node without campaigning in
	// this term.
	if leads && (n.kit.VoteTerm != n.currentTerm || n.kit.Vote != n.sim.ID && n.campaignTerm == n.currentTerm) {
		n.vote(n.currentTerm, n.sim.ID)
	}
	upcoming := n.service.upcoming
	n.service.report(&log)
	term, known := n.terms[log.snapshot]
	if !known && log.snapshot == n.kit.Snapshot.Index {
		term = n.kit.Snapshot.Term
	} else if !known && log.snapshot == upcoming.index { // it has dropped more than it was told to
		term = upcoming.term
	} else if !known {
		term = log.placeholderTerm()
	}
	// With the lock held, the index may be set and the term not yet.
	if log.snapshot > n.kit.Snapshot.Index && (n.getStateSince.IsZero() || term == 0) {
		term = n.snapshotTerm(n.raft, term)
	}
	if log.snapshot > 0 && term == 0 && n.SnapshotTerm == nil {
		raftsim.Fail("a snapshot ends at index %d, which the service has not asked for, and raftsim cannot tell which "+
			"field holds its term; name it with 'raftsim build-go --field snapshot-term=NAME'", log.snapshot)
	}
	n.kit.Snapshot = raftsim.Position{Index: log.snapshot, Term: term}
	hasSaved := n.store()
	// A mutex that holds up neither GetState nor a handler must not hide a saved change.
	atRest := hasSaved && n.getStateSince.IsZero() && n.handlers == 0

	// A follower's field may be ahead of its log without harm, or fall with a late
	// request. So only what it applies counts.
	if commit := n.Commit.number(n.raft); leads && commit > n.commit && commit <= log.last {
		n.commit = commit
	}
	raise(&n.commit, n.service.applied.index)
	return raftsim.State{Leads: leads, Term: n.currentTerm, Vote: n.shownVote(), Commit: n.commit,
		Snapshot: n.kit.Snapshot, Last: log.last, Entry: log.entry, AtRest: atRest}
}

// peek reads the solution's own fields for a traced step. Unlike state, it neither waits
// nor changes anything. A GetState that asks another goroutine leaves term and role unknown.
func (n *node) peek() tracing.State {
	const leader = 3
	s := tracing.State{Term: tracing.Unknown, Role: tracing.Unknown, Applied: tracing.Unknown,
		Vote: int64(n.Vote.number(n.raft)), Commit: int64(n.Commit.number(n.raft))}
	tracing.Attempt(func() {
		term, leads := n.GetState()
		if s.Term, s.Role = int64(n.term(term)), 0; leads {
			s.Role = leader
		}
	})
	log := n.logOf(n.raft)
	s.Snapshot, s.Last = log.snapshot, log.last
	s.Entry = func(index uint64) tracing.Entry {
		entry := log.entry(index)
		return tracing.Entry{Term: entry.Term, Command: entry.Command}
	}
	return s
}
