package lab

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"sort"
	"strings"
	"time"

	"raftsim"
)

const (
	surveySize  = 5                     // the servers in the cluster
	surveyWait  = 20 * time.Second      // the limit for an election; the lab allows 5 s
	lostEntries = 8                     // how many entries a leader gets while it is cut off
	timeoutUnit = 50 * time.Millisecond // measured election timeouts are rounded to this

	// The consequence that the user is warned of if the log is not found.
	withoutLogLoss = "only terms, leaders and what is applied are checked"
)

// A survey is a trial run of a solution of MIT's Raft lab: a cluster within this process, which
// shows which fields hold known values. In each round a leader is elected, takes commands, and is
// cut off.
type survey struct {
	findings
	members []*member       // the servers of the cluster
	leader  *member         // the leader of the last round
	rounds  int             // the number of completed rounds
	timeout []time.Duration // the election timeouts that were measured

	// A command whose index in the log is known. Start may count otherwise.
	anchor      string
	anchorIndex uint64 // the log index of anchor
	commands    int    // the number of commands proposed so far
	// the command that is to stay uncommitted: a server that receives it is cut off
	lastCommand string

	// whether the fields found so far suffice to read a server's log
	knowsLog     bool
	campaigns    map[string]bool      // the RPCs (name and flags) sent before the first leader
	sent         map[string]bool      // the requests seen so far, by sender, receiver and body
	oldExchanges map[string]*exchange // a request of each kind, to deliver again in a later term
	voteRequest  *exchange            // any request for a vote
	// whether CondInstallSnapshot has ever returned true, and false
	installed, refused bool
}

type member struct {
	*server
	id             int
	isCutOff, slow bool   // whether it is partitioned, and whether its applyCh is left unread
	term           uint64 // the server's term, from the last GetState
	leads          bool   // whether the server leads, from the last GetState
	applied        int    // the highest index that its applyCh has delivered
	// when it last got a request, and when it first made a call after that
	heardAt, campaignedAt time.Time
}

// returnsSoon runs f, which may block on the Raft's lock, and reports whether it returns within 1
// ms.
func returnsSoon(f func()) bool {
	done := make(chan bool, 1)
	go func() { f(); done <- true }()
	select {
	case <-done:
		return true
	case <-time.After(time.Millisecond):
		return false
	}
}

// refresh reads a member's term and role, and returns false if it has not started or GetState is
// blocked.
func (s *survey) refresh(m *member) bool {
	returned := m.api != nil && returnsSoon(func() {
		term, leads := m.GetState()
		m.term, m.leads = s.term(term), leads
	})
	m.slow = m.slow && returned // it may be waiting for the service
	return returned
}

// await reports whether the condition came true within the limit.
func (s *survey) await(limit time.Duration, condition func() bool) bool {
	for end := time.Now().Add(limit); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
		for _, m := range s.members {
			s.refresh(m)
		}
		if condition() {
			return true
		}
	}
	return false
}

// all returns a test of whether every member meets the condition.
func (s *survey) all(condition func(*member) bool) func() bool {
	return func() bool {
		for _, m := range s.members {
			if !condition(m) {
				return false
			}
		}
		return true
	}
}

// serve reads a member's applyCh, as its service does.
func (s *survey) serve(m *member) {
	for {
		for m.slow {
			time.Sleep(10 * time.Millisecond)
		}
		message, open := m.applyCh.Recv()
		if !open {
			return
		}
		d := deliveryOf(message)
		if d.isSnapshot && m.api != nil && m.hasCondInstall() {
			if !m.callCondInstall(d) {
				s.refused = true
				continue
			}
			s.installed = true
		}
		if d.index > m.applied {
			m.applied, s.hasApplied = d.index, true
		}
	}
}

// begin starts the servers, all cut off. If their terms stay as they are, their requests are
// pre-votes.
func (s *survey) begin(create interface{}) {
	for id := 1; id <= surveySize; id++ {
		s.members = append(s.members, &member{server: newServer(create), id: id, isCutOff: true})
	}
	first := 0
	for _, m := range s.members {
		m := m
		time.Sleep(1234567 * time.Nanosecond) // many solutions seed their timeouts by the clock
		m.heardAt = time.Now()
		go s.serve(m)
		m.start(m.id, surveySize, func(to int, name string, args, reply interface{}) bool {
			return s.call(m, s.members[to-1], name, args, reply)
		})
		if m.id == 1 {
			s.noteLengths(m.raft)
			if first, _ = m.GetState(); first < 0 {
				s.TermAdd = -first
			}
		}
	}
	s.timeout = s.timeouts(s.members)
	s.PreVotes = map[string]bool{}
	if !s.await(2*time.Second, func() bool { return s.members[0].term > s.term(first) }) {
		for shape := range s.campaigns {
			s.PreVotes[shape] = true
		}
	}
}

// timeouts waits until servers that are cut off campaign, and returns how long each took.
func (s *survey) timeouts(followers []*member) (all []time.Duration) {
	for _, m := range followers {
		s.await(surveyWait/4, func() bool { return !m.campaignedAt.IsZero() })
		if waited := m.campaignedAt.Sub(m.heardAt); waited > time.Millisecond {
			all = append(all, waited)
		}
	}
	return all
}

// elect connects all servers but the last leader, and returns the new one's followers, or nil if
// none wins.
func (s *survey) elect() (followers []*member) {
	for _, m := range s.members {
		m.isCutOff = m == s.leader
	}
	var leader *member
	if !s.await(surveyWait, func() bool {
		for _, leader = range s.members {
			if leader.leads && !leader.isCutOff {
				return s.all(func(m *member) bool { return m.isCutOff || m.term == leader.term })()
			}
		}
		return false
	}) {
		return nil
	}
	if s.leader == nil {
		s.timeout = nil // a first timeout may be unlike the others
	}
	s.leader = leader
	for _, m := range s.members {
		if !m.isCutOff && m != leader {
			followers = append(followers, m)
		}
	}
	return followers
}

// position returns where the leader's slice has a command, or -1.
func (s *survey) position(command string) int {
	log := s.Log.in(s.leader.raft)
	for i := 0; i < s.Log.length(s.leader.raft); i++ {
		if commandOf(s.Command.in(log.Index(i))) == command {
			return i
		}
	}
	return -1
}

// propose gives the leader a command and waits until the others apply it. It returns the
// command's position, whose index is 0 unless all went well.
func (s *survey) propose() (at snapshotMark) {
	s.commands++
	text, leader := fmt.Sprint("command ", s.commands), s.leader
	var number, term int
	var taken bool
	go func() { number, term, taken = leader.propose(text) }()
	isApplied := s.all(func(m *member) bool { return taken && (m.isCutOff || m.slow || m.applied >= number) })
	applied := s.await(2*time.Second, isApplied)
	if !applied && leader.slow { // its commit index may wait for its service
		leader.slow = false
		applied = s.await(2*time.Second, isApplied)
	}
	if s.Log == nil && s.commands >= 3 {
		s.findLog(leader.raft)
	}
	position, anchor := s.position(text), s.Placeholders[0]-1
	if s.anchor != "" {
		anchor = s.position(s.anchor)
	}
	if !taken || position < 0 || s.anchor != "" && anchor < 0 {
		return snapshotMark{}
	}
	at = snapshotMark{s.anchorIndex + uint64(position-anchor), s.term(term), number}
	s.sample(entryTerm, "", s.Log.in(leader.raft).Index(position), at.term)
	if !applied {
		return snapshotMark{}
	}
	s.anchor, s.anchorIndex = text, at.index
	if s.endsWith(text) {
		s.sample(commitIndex, "", leader.raft, at.index)
		s.sample(logEnd, "", leader.raft, at.index)
	}
	return at
}

// endsWith returns false if the leader has appended an entry of its own behind the command.
func (s *survey) endsWith(command string) bool {
	log, next := s.Log.in(s.leader.raft), s.position(command)+1
	return next == log.Len() || commandOf(s.Command.in(log.Index(next))) != "" || log.Index(next).IsZero()
}

// round runs one round, with a snapshot if compacts is set, and reports whether a leader was
// elected.
func (s *survey) round(compacts bool) bool {
	followers := s.elect()
	if followers == nil {
		return false
	}
	s.replay()
	s.leader.slow = !compacts // so that its commit index gets ahead of what it applies
	marks := [...]snapshotMark{s.propose(), s.propose(), s.propose(), s.propose()}
	s.leader.slow = false
	if at := marks[1]; compacts && at.index > 0 && marks[3].index > 0 {
		s.compact(at)
	}
	// not in each round, or last index and commit index would differ by a constant
	if s.rounds++; s.rounds%2 == 1 {
		s.leaveUncommitted(marks[3])
	}
	for _, m := range s.members {
		m.isCutOff = true
	}
	s.timeout = append(s.timeout, s.timeouts(followers)...)
	return true
}

// runRounds runs the rounds, and stops if no leader is elected.
func (s *survey) runRounds(rounds int, compacts bool) {
	for rounds > 0 && s.round(compacts) {
		rounds--
	}
}

// leaveUncommitted gives all servers an uncommitted entry, so that last index and commit index
// differ.
func (s *survey) leaveUncommitted(committed snapshotMark) {
	s.commands++
	s.lastCommand = fmt.Sprint("command ", s.commands)
	go s.leader.propose(s.lastCommand)
	s.await(time.Second, s.all(func(m *member) bool { return m.isCutOff || m == s.leader }))
	if committed.index > 0 && s.endsWith(s.anchor) {
		s.sample(commitIndex, "", s.leader.raft, committed.index)
	}
	s.lastCommand = ""
}

// compact makes each server that has applied beyond the entry take a snapshot up to it.
func (s *survey) compact(at snapshotMark) {
	s.await(time.Second, func() bool { return s.leader.applied > at.number })
	before := s.position(s.anchor)
	for _, m := range s.members {
		saved, _ := m.savedMark()
		s.sampleSnapshot(m.raft, saved)
		if m.applied > at.number {
			go m.takeSnapshot(at.number, at.bytes())
			time.Sleep(100 * time.Millisecond)
			saved, _ = m.savedMark() // some solutions take snapshots only as leaders
			s.sampleSnapshot(m.raft, saved)
		}
	}
	if after := s.position(s.anchor); after >= 0 && after < before {
		s.Placeholders[1] = after - int(s.anchorIndex-at.index-1)
	}
}

// run finds the log, then the messages, which it compares with the log, and then the
// snapshots. It reports after each part, because the Raft may crash in the next.
func (s *survey) run(create interface{}) error {
	s.begin(create)
	s.report(withoutLogLoss)
	elected := 0
	for ; elected < 3 && s.round(false); elected++ {
		if s.EntryTerm = s.find(entryTerm, ""); s.EntryTerm != nil {
			s.report("the commit index and calls are not checked, and snapshots are not tested")
		}
	}
	if elected == 0 {
		s.notes = []string{fmt.Sprintf("%d servers elect no leader within %v, although no message is lost", surveySize, surveyWait)}
		return nil
	}
	if s.Commit = s.find(commitIndex, ""); s.EntryTerm == nil {
		return s.withoutLog()
	}
	if s.given[logEnd] != "" {
		s.End = s.find(logEnd, "")
	}
	s.report("calls are not checked, and snapshots are not tested")
	s.knowsLog = true
	s.runRounds(6, false)
	s.findMethods()
	s.VotesOnce = s.refusesWithinTerm()
	s.Vote = s.find(theVote, "")
	s.report("snapshots are not tested, and the end of the log was not confirmed")
	hasLeftovers := s.leavesLeftovers()
	if mismatch := s.leader.snapshotMismatch(); mismatch != "" {
		s.notes = append(s.notes, mismatch+", so snapshots are not tested")
	} else {
		s.report("snapshots are not tested")
		s.findSnapshots()
	}
	if s.voteRequest == nil && s.AsksLocked {
		s.notes = append(s.notes, "GetState() was blocked during the elections, and no request made its receiver "+
			"enter a term, so votes are not checked")
	} else if s.voteRequest == nil {
		s.notes = append(s.notes, "no candidate raises its term before it asks for votes, so votes are not checked")
	} else if !s.VotesOnce {
		s.need(theVote, "", "a vote that a restart loses is noticed only when another is given")
	}
	if s.Commit == nil {
		s.Commit = s.need(commitIndex, "", "an entry counts as committed only when it is applied")
	}
	if hasLeftovers {
		s.End = s.need(logEnd, "", withoutLogLoss)
	}
	if hasLeftovers && s.End == nil { // they would count as part of the log
		s.Log, s.Commit, s.Snapshot, s.Methods = nil, nil, nil, nil
	}
	if s.Snapshot != nil {
		s.report("the field of the snapshot's index was not confirmed")
		s.confirmSnapshot()
	}
	return s.checkGiven()
}

// findSnapshots runs rounds with snapshots, to find the field that holds the snapshot's index.
func (s *survey) findSnapshots() {
	s.knowsLog, s.Placeholders[1] = false, -1
	s.runRounds(4, true)
	s.findMethods()
	if s.Placeholders[1] < 0 {
		s.notes = append(s.notes, "no snapshot shortened the log in a trial run, so snapshots are not tested")
	} else {
		s.Snapshot = s.need(snapshotIndex, "", "snapshots are not tested")
		s.Commit = s.find(commitIndex, "")
	}
	// later labs keep the method, and never call it
	s.CondInstalls = s.leader.hasCondInstall() && (s.installed || !s.refused)
}

// confirmSnapshot decides between fields that agree so far. One may be the index
// of the first entry, which an empty log lacks, or a copy that a restart loses.
func (s *survey) confirmSnapshot() {
	if s.elect() == nil {
		return
	}
	at := s.propose()
	if at.index == 0 {
		return
	}
	go s.leader.takeSnapshot(at.number, at.bytes())
	time.Sleep(100 * time.Millisecond)
	if saved, _ := s.leader.savedMark(); saved != at {
		return
	}
	s.sampleSnapshot(s.leader.raft, at)
	restarted := &member{server: s.leader.withSameDisk()}
	go s.serve(restarted)
	go restarted.start(s.leader.id, surveySize, func(int, string, interface{}, interface{}) bool { select {} })
	if time.Sleep(time.Millisecond); restarted.api != nil {
		s.sampleSnapshot(restarted.raft, at)
	}
	s.findSnapshotTerm()
	if found := s.find(snapshotIndex, ""); found != nil {
		s.Snapshot = found
	}
}

// leavesLeftovers makes a leader lose entries, and reports whether they stay in the slice.
// Some Rafts only set back a field. In others, such a field may be a copy that is updated
// lazily, so it must not be trusted without this evidence.
func (s *survey) leavesLeftovers() bool {
	if s.knowsLog = false; s.End != nil || s.elect() == nil {
		return false
	}
	old, at := s.leader, s.propose()
	if old.isCutOff = true; at.index == 0 {
		return false
	}
	for i := 0; i < lostEntries; i++ {
		returnsSoon(func() { old.propose("lost") })
	}
	if !s.refresh(old) || s.logOf(old.raft).last < at.index+lostEntries {
		return false
	}
	s.sample(logEnd, "", old.raft, at.index+lostEntries)
	if s.elect() == nil || s.propose().index == 0 {
		return false
	}
	old.isCutOff = false
	if at = s.propose(); at.index == 0 || !s.endsWith(s.anchor) || s.logOf(old.raft).last <= at.index {
		return false
	}
	s.sample(logEnd, "", old.raft, at.index)
	s.End = s.find(logEnd, "")
	return true
}

// withoutLog notes why no log is checked. It returns an error if the user has named one that was
// not found.
func (s *survey) withoutLog() error {
	found, name := s.Log != nil, s.given[theLog]
	s.Log, s.Commit = nil, nil
	switch {
	case name == "none":
	case s.all(func(m *member) bool { return m.applied == 0 })():
		s.notes = []string{"no command is applied, although no message is lost"}
	case found:
		s.need(entryTerm, "", withoutLogLoss)
	case name != "":
		return fmt.Errorf("--field log=%s: no slice of that name has structs with the commands", name)
	default:
		s.notes = []string{"no slice has structs with the commands, so " + withoutLogLoss}
	}
	return nil
}

// report prints the findings so far for the build. loss says what goes unchecked if this report is
// the last.
func (s *survey) report(loss string) {
	if all := s.timeout; all != nil {
		sort.Slice(all, func(a, b int) bool { return all[a] < all[b] })
		s.Timeout = [2]time.Duration{all[0].Round(time.Millisecond), all[len(all)-1].Round(time.Millisecond)}
	}
	// The timeouts scale the clock. Round numbers let a failure replay after a change of the
	// code.
	if s.Timeout[0] >= 2*timeoutUnit {
		s.Timeout[0] = (s.Timeout[0] + timeoutUnit/10).Truncate(timeoutUnit)
		s.Timeout[1] = (s.Timeout[1] + timeoutUnit*9/10).Truncate(timeoutUnit)
	}
	text, _ := json.Marshal(s.layout)
	lines := []string{"layout " + base64.StdEncoding.EncodeToString(text), "loss " + loss}
	for _, line := range s.summary() {
		lines = append(lines, "found "+line)
	}
	if s.timeout != nil {
		lines = append(lines, fmt.Sprintf("found election timeouts of %v to %v", s.Timeout[0], s.Timeout[1]))
	}
	if guess := s.guessedFields(); guess != "" {
		lines = append(lines, "guess "+guess)
	}
	for _, note := range s.notes {
		lines = append(lines, "note "+note)
	}
	raftsim.Print(strings.Join(lines, "\n") + "\n")
}

// runSurvey surveys the Raft that create (the solution's Make) returns; fields are the values of
// --field. It prints lines that begin with "layout", "loss", "found", "guess", "note" or "error".
func runSurvey(create interface{}, fields []string) {
	s := &survey{findings: newFindings(), campaigns: map[string]bool{}, sent: map[string]bool{}, oldExchanges: map[string]*exchange{}}
	err := s.parseFieldOptions(fields)
	if err == nil {
		err = s.run(create)
	}
	if err != nil {
		raftsim.Print("error " + err.Error() + "\n")
		return
	}
	s.report("")
}
