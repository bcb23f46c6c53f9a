package lab

import (
	"fmt"
	"reflect"
	"time"
)

// An exchange is an RPC in the survey: the trial run that learns which fields of a solution of
// MIT's Raft lab hold what. Its values come from the sender's state, and are compared with the
// request's fields.
type exchange struct {
	from, to *member
	method   string // the RPC's name, such as "RequestVote"
	body     []byte // the encoded request
	kind     string // "vote", "append" or "install"; empty if it is not known
	term     uint64 // the sender's term
	// the index and term of the candidate's last entry, or of the one before the entries
	index, logTerm uint64
	end            uint64 // the last index of the entries

	// The decoded request, if the sender may be a candidate and holds its mutex, so that its term
	// is unknown.
	locked reflect.Value
}

// call is the survey's network, on which only servers that are cut off lose anything.
func (s *survey) call(from, to *member, name string, args, reply interface{}) bool {
	x := &exchange{from: from, to: to, method: name, body: encode(args)}
	sent := reflect.New(reflect.TypeOf(args)) // the sender may use args again
	decode(x.body, sent.Interface())
	shape := shapeOf(name, sent)
	isAlone := s.all(func(m *member) bool { return m.isCutOff }) // so no server can have won
	if s.leader == nil && !hasSlice(sent) && (s.refresh(from) || isAlone()) && s.all(func(m *member) bool { return !m.leads })() {
		s.campaigns[shape] = true
	}
	// A request that is sent again tells nothing of its sender's present state.
	key := fmt.Sprint(from.id, to.id, string(x.body))
	if !s.sent[key] && from.campaignedAt.IsZero() && (s.leader == nil || s.campaigns[shape]) {
		from.campaignedAt = time.Now()
	}
	if !s.sent[key] {
		if !s.refresh(from) && !from.leads && !hasSlice(sent) {
			x.locked, s.AsksLocked = sent, true
		}
		s.sent[key] = true
		s.studyRequest(x, shape, sent)
	}
	if time.Sleep(time.Millisecond); from.isCutOff || to.isCutOff {
		time.Sleep(50 * time.Millisecond)
		return false
	}
	if _, hasSnapshot := markIn(x.body); !hasSnapshot { // a snapshot may not restart the timer
		to.heardAt, to.campaignedAt = time.Now(), time.Time{}
	}
	response := encode(s.deliver(x).Interface())
	if s.lastCommand != "" && carries(sent, s.lastCommand) {
		to.isCutOff = true
		return false
	}
	time.Sleep(time.Millisecond)
	decode(response, reply)
	return true
}

func carries(args reflect.Value, command string) bool {
	for _, entries := range commandSlices(args) {
		if _, has := entries.positions[command]; has {
			return true
		}
	}
	return false
}

// hasSlice reports whether a request can carry entries, and so does not ask for a vote.
func hasSlice(args reflect.Value) (has bool) {
	walk(args, func(_ field, v reflect.Value) { has = has || v.Kind() == reflect.Slice })
	return has
}

// studyRequest classifies a request by its sender's state, and samples its fields.
func (s *survey) studyRequest(x *exchange, shape string, args reflect.Value) {
	log, carried := s.logOf(x.from.raft), commandSlices(args)
	_, hasSnapshot := markIn(x.body)
	switch {
	case hasSnapshot && carried == nil && s.kinds[x.method] != "append":
		x.kind = "install"
	case !s.knowsLog || s.PreVotes[shape]:
		return
	case s.campaigns[shape] && !x.from.leads:
		x.kind, x.index, x.logTerm = "vote", log.last, log.entry(log.last).Term
		s.voteRequest = x
		s.sample(lastIndex, x.method, args, x.index)
		s.sample(lastTerm, x.method, args, x.logTerm)
	case carried != nil && x.locate(&log, carried[0], args):
		x.kind, s.entries[x.method] = "append", &carried[0]
		s.sample(prevIndex, x.method, args, x.index)
		s.sample(prevTerm, x.method, args, x.logTerm)
		s.sample(leaderCommit, x.method, args, s.Commit.number(x.from.raft))
	default:
		return
	}
	if s.kinds[x.method] = x.kind; !x.locked.IsValid() {
		x.term = x.from.term
		s.sample(requestTerm, x.method, args, x.term)
	}
}

// deliverLocked delivers x.locked, returns the reply, and learns x.term if the receiver enters that
// term.
func (s *survey) deliverLocked(x *exchange) reflect.Value {
	to, args := x.to, x.locked
	isKnown, termBefore := s.refresh(to), to.term
	fits := x.kind == "vote" && x.fits(s.logOf(to.raft))
	var highest uint64 // before this delivery, during which the other servers get theirs
	for _, m := range s.members {
		if m != x.from && m.term > highest {
			highest = m.term
		}
	}
	reply := to.handle(x.method, x.body)
	if !isKnown || !s.refresh(to) || to.term == termBefore {
		return reply
	}
	x.term, x.locked = to.term, reflect.Value{}
	// The sender cannot lead a term that no other server has entered.
	if s.leader == nil && highest < x.term {
		s.campaigns[shapeOf(x.method, args)] = true
	}
	if x.kind == "vote" {
		s.sample(requestTerm, x.method, args, x.term)
		s.studyReply(x, reply, termBefore, fits)
	}
	return reply
}

// fits reports whether a receiver with this log may accept the entries, or vote for the candidate.
func (x *exchange) fits(log log) bool {
	if x.kind != "vote" {
		return log.continues(x.index, x.logTerm)
	}
	top := log.entry(log.last).Term
	return x.logTerm > top || x.logTerm == top && x.index >= log.last
}

// locate finds the entries of a request in its sender's log, and reports whether it could.
func (x *exchange) locate(log *log, carried commandSlice, args reflect.Value) bool {
	for index := uint64(1); index <= log.last; index++ {
		if position, has := carried.positions[log.entry(index).Command]; has {
			x.index = index - uint64(position) - 1
			x.logTerm, x.end = log.entry(x.index).Term, x.index+uint64(carried.slice.length(args))
			return true
		}
	}
	return false
}

func (s *survey) deliver(x *exchange) reflect.Value {
	to := x.to
	if x.locked.IsValid() {
		return s.deliverLocked(x)
	}
	if !s.knowsLog || x.kind == "" || !s.refresh(to) {
		return to.handle(x.method, x.body)
	}
	termBefore, fits := to.term, x.fits(s.logOf(to.raft))
	reply := to.handle(x.method, x.body)
	s.studyReply(x, reply, termBefore, fits)
	return reply
}

// studyReply samples a reply's fields where Raft's rules dictate the answer. termBefore is the
// receiver's term before the request, and fits says whether its log allowed a yes.
func (s *survey) studyReply(x *exchange, reply reflect.Value, termBefore uint64, fits bool) {
	to := x.to
	_, _, flag := meaningsOf(x.kind)
	switch {
	case !s.refresh(to):
	case termBefore > x.term || !fits:
		s.sample(flag, x.method, reply, 0)
	case x.kind == "append" && to.term == x.term:
		s.sample(flag, x.method, reply, 1)
		s.sample(matchIndex, x.method, reply, x.end)
	case termBefore < x.term && to.term == x.term:
		s.sample(flag, x.method, reply, 1)
		s.sample(theVote, "", to.raft, uint64(x.from.id))
	}
	if s.oldExchanges[x.kind] == nil {
		s.oldExchanges[x.kind] = x
	}
}

// refusesWithinTerm asks a server for its vote in a new term twice: with an empty log, and
// then with one that is up to date. It reports whether both were refused.
func (s *survey) refusesWithinTerm() (refuses bool) {
	x := s.voteRequest
	if x == nil || s.Methods[x.method] == nil || !s.refresh(x.to) {
		return false
	}
	m, term := s.Methods[x.method], x.to.term+1
	ask := func(index, logTerm uint64) bool {
		args := reflect.New(x.to.raft.MethodByName(x.method).Type().In(0))
		decode(x.body, args.Interface())
		m.Term.set(args, term)
		m.Index.set(args, index)
		m.LogTerm.set(args, logTerm)
		return m.Granted.yes(x.to.handle(x.method, encode(args.Interface())))
	}
	returnsSoon(func() { refuses = !ask(0, 0) && !ask(1<<20, term-1) })
	return refuses && s.refresh(x.to) && x.to.term == term
}

// replay delivers requests of earlier terms again, to see refusals.
func (s *survey) replay() {
	for _, kind := range []string{"vote", "append"} {
		if x := s.oldExchanges[kind]; x != nil && x.term < x.to.term {
			returnsSoon(func() { s.deliver(x) })
			delete(s.oldExchanges, kind)
		}
	}
}
