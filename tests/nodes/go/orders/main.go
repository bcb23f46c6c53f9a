//go:build raftsim

// A test Raft with snapshots and a key-value service, which lets raftsim see half-made changes: it
// assigns its variables in a random order, and is delayed between them. It installs a snapshot in
// two writes: the snapshot first, and then the removal of a log that conflicts with it. The
// command-line arguments choose variants. These are defects, which raftsim is expected to find:
//
//	goes-on-leading     A leader takes a higher term, and stays the leader.
//	keeps-conflicts     It keeps the entries after an installed snapshot that conflicts with its
//	                    log.
//	votes-twice         It grants a vote although it has voted for another node in that term.
//	keeps-term          It grants a vote for a higher term, and stores neither the term nor the
//	                    vote.
//	ok-by-index         It answers OK when any entry is applied at the index of the client's
//	                    command.
//	refuses-if-deposed  It refuses a command that was committed, if its term has changed meanwhile.
//
// These are harmless, and must not be reported:
//
//	old-term            The reply to a vote request has the term from before the request.
//	holds-a-lock        An unrelated mutex stays locked for ever.
//	describes-votes     It decodes its vote requests and replies for raftsim.
package main

import (
	"errors"
	"math/rand"
	"os"
	"raftsim"
	"sync"
	"time"
)

type entry struct {
	Term         uint64
	Key, Command string
}

type snapshot struct {
	raftsim.Position
	Values map[string]string
}

type stored struct {
	Term     uint64
	Vote     int
	Snapshot snapshot
	Dropped  uint64 // the index before Log[0], which is not above that of the snapshot
	Log      []entry
}

type Request struct {
	Term, Commit uint64
	From         int
	At           raftsim.Position // the last entry of a candidate, or the one before Entries
	Entries      []entry
	Snapshot     *snapshot
}

type Reply struct {
	Term, Commit uint64
	OK           bool
}

type Server struct {
	stored
	node            *raftsim.Node
	turn            chan bool // it is not a mutex, so that its holder can be delayed
	leads           bool
	heard           time.Time
	commit, applied uint64
	values          map[string]string
	match           map[int]uint64
	waiting         map[uint64]func(term uint64)
}

func has(argument string) bool {
	for _, each := range os.Args[1:] {
		if each == argument {
			return true
		}
	}
	return false
}

func (s *Server) enter()       { s.turn <- true }
func (s *Server) leave()       { <-s.turn }
func (s *Server) last() uint64 { return s.Dropped + uint64(len(s.Log)) }

func (s *Server) at(index uint64) raftsim.Position {
	if index == s.Snapshot.Index {
		return s.Snapshot.Position
	}
	return raftsim.Position{Index: index, Term: s.Log[index-s.Dropped-1].Term}
}

func (s *Server) save() {
	bytes, _ := raftsim.Encode(s.stored)
	s.node.Store(raftsim.Set("raft", bytes))
	s.node.Sync()
}

// delay lets other goroutines run: it takes a lock, sleeps with one, or waits for the disk.
func (s *Server) delay() {
	var other sync.Mutex
	switch rand.Intn(3) {
	case 0:
		other.Lock()
		other.Unlock()
	case 1:
		other.Lock()
		time.Sleep(s.node.ElectionMin / 100)
		other.Unlock()
	case 2:
		s.node.Sync()
	}
}

func (s *Server) change(assignments ...func()) {
	for _, i := range rand.Perm(len(assignments)) {
		assignments[i]()
		s.delay()
	}
	s.save()
}

func (s *Server) follow(term uint64) {
	if term > s.Term {
		s.change(func() { s.Term = term }, func() { s.Vote = 0 }, func() { s.leads = s.leads && has("goes-on-leading") })
	}
}

// trim drops the entries that the snapshot covers, and all others if they conflict with it.
func (s *Server) trim(keepsConflicts bool) {
	covered := s.Snapshot.Index - s.Dropped
	if covered > uint64(len(s.Log)) || covered > 0 && s.Log[covered-1].Term != s.Snapshot.Term && !keepsConflicts {
		covered = uint64(len(s.Log))
	}
	s.Dropped, s.Log = s.Snapshot.Index, s.Log[covered:]
}

func copyOf(values map[string]string) map[string]string {
	own := map[string]string{}
	for key, value := range values {
		own[key] = value
	}
	return own
}

func (s *Server) restore() {
	s.values, s.commit, s.applied = copyOf(s.Snapshot.Values), s.Snapshot.Index, s.Snapshot.Index
	s.node.Restored(s.applied)
}

func (s *Server) compact(_, _ uint64) {
	s.enter()
	defer s.leave()
	s.Snapshot = snapshot{s.at(s.applied), copyOf(s.values)}
	s.delay()
	s.trim(false)
	s.save()
}

// apply applies the entries that follow index. It runs without the lock, in its own goroutine.
func (s *Server) apply(committed []entry, index uint64) {
	time.Sleep(s.node.ElectionMin / 50)
	for _, e := range committed {
		if index++; index == s.applied+1 {
			s.applied, s.values[e.Key] = index, e.Command
			s.node.Applied(index, e.Command)
			if notify := s.waiting[index]; notify != nil {
				notify(e.Term)
			}
		}
	}
}

func (s *Server) commitTo(index uint64) {
	if index > s.commit {
		s.commit = index
		go s.apply(append([]entry(nil), s.Log[:index-s.Dropped]...), s.Dropped)
	}
}

// toEach calls f for each node, in a goroutine that holds the lock `turn`.
func (s *Server) toEach(f func(id int)) {
	for id := 1; id <= s.node.Nodes; id++ {
		go func(id int) { s.enter(); f(id); s.leave() }(id)
	}
}

// call releases `turn` during an RPC. It returns nil if that fails or the term has changed.
func (s *Server) call(id int, method string, r Request) *Reply {
	var reply Reply
	s.leave()
	err := s.node.Invoke(id, method, r, &reply)
	s.enter()
	if s.follow(reply.Term); err != nil || s.Term != r.Term {
		return nil
	}
	return &reply
}

func (s *Server) runElections() {
	for n := s.node; ; s.leave() {
		timeout := n.ElectionMin + time.Duration(rand.Int63n(int64(n.ElectionMax-n.ElectionMin)+1))
		time.Sleep(timeout)
		if s.enter(); s.leads || time.Since(s.heard) < timeout {
			continue
		}
		s.change(func() { s.Term++ }, func() { s.Vote = n.ID })
		r, votes := Request{Term: s.Term, From: n.ID, At: s.at(s.last())}, 0
		s.toEach(func(id int) {
			if id != n.ID {
				if reply := s.call(id, "Elect", r); reply == nil || !reply.OK {
					return
				}
			}
			if votes++; votes == n.Nodes/2+1 && s.Term == r.Term {
				s.leads, s.match = true, map[int]uint64{}
				s.add(entry{Term: s.Term})
				s.toEach(func(id int) { s.replicate(id, r.Term) })
			}
		})
	}
}

func (s *Server) Elect(r Request, reply *Reply) {
	s.enter()
	defer s.leave()
	if reply.Term = s.Term; has("keeps-term") && s.Term > 0 && r.Term > s.Term {
		reply.OK = true
		return
	}
	if s.follow(r.Term); !has("old-term") {
		reply.Term = s.Term
	}
	last := s.at(s.last())
	reply.OK = r.Term == s.Term && (s.Vote == 0 || s.Vote == r.From || has("votes-twice") && s.Vote != s.node.ID) &&
		(r.At.Term > last.Term || r.At.Term == last.Term && r.At.Index >= last.Index)
	if reply.OK {
		s.Vote, s.heard = r.From, time.Now()
		s.save()
	}
}

func (s *Server) add(e entry) {
	s.Log = append(s.Log, e)
	s.save()
	s.matches(s.node.ID, s.last())
}

func (s *Server) matches(id int, index uint64) {
	s.match[id] = index
	copies := 0
	for _, match := range s.match {
		if match >= index {
			copies++
		}
	}
	if copies > s.node.Nodes/2 && index > s.commit && s.at(index).Term == s.Term {
		s.commitTo(index)
	}
}

func (s *Server) replicate(id int, term uint64) {
	for known := s.Dropped; id != s.node.ID && s.Term == term; s.enter() {
		r := Request{Term: term, Commit: s.commit}
		if own := s.Snapshot; known < own.Index {
			r.At, r.Snapshot = own.Position, &own
		} else {
			r.At, r.Entries = s.at(known), s.Log[known-s.Dropped:]
		}
		if reply := s.call(id, "Append", r); reply != nil && reply.OK {
			known = r.At.Index + uint64(len(r.Entries))
			s.matches(id, known)
		} else if reply != nil {
			known = reply.Commit
		}
		s.leave()
		time.Sleep(s.node.ElectionMin / 6)
	}
}

func (s *Server) Append(r Request, reply *Reply) {
	s.enter()
	defer s.leave()
	s.follow(r.Term)
	if reply.Term, reply.Commit = s.Term, s.commit; r.Term < s.Term {
		return
	}
	if s.heard = time.Now(); r.Snapshot != nil && r.At.Index > s.commit {
		s.Snapshot = *r.Snapshot
		s.save()
		s.restore()
		s.delay()
		s.trim(has("keeps-conflicts"))
		s.save()
	}
	if reply.OK = r.At.Index >= s.Dropped && r.At.Index <= s.last() && s.at(r.At.Index) == r.At; !reply.OK {
		return
	}
	if end := r.At.Index + uint64(len(r.Entries)); end < r.Commit {
		r.Commit = end
	}
	for i, e := range r.Entries {
		if before := r.At.Index + uint64(i); before == s.last() || s.at(before+1).Term != e.Term {
			kept := before - s.Dropped
			s.Log = s.Log[:kept:kept]
			s.delay()
			s.Log = append(s.Log, r.Entries[i:]...)
			s.save()
			break
		}
	}
	s.commitTo(r.Commit)
}

// execute appends a command, and waits without a timeout until an entry is applied at its index.
func (s *Server) execute(key, command string) error {
	if s.enter(); !s.leads {
		s.leave()
		return raftsim.ErrRefused
	}
	term, applied := s.Term, make(chan uint64, 1)
	s.waiting[s.last()+1] = func(term uint64) { applied <- term }
	s.add(entry{term, key, command})
	s.leave()
	if <-applied != term && !has("ok-by-index") {
		return errors.New("replaced")
	} else if s.Term != term && has("refuses-if-deposed") {
		return raftsim.ErrRefused
	}
	return nil
}

func (s *Server) get(key string) (string, error) {
	err := s.execute("", "")
	return s.values[key], err
}

func (s *Server) state() raftsim.State {
	return raftsim.State{Leads: s.leads, Term: s.Term, Vote: s.Vote, Commit: s.commit,
		Snapshot: s.Snapshot.Position, Last: s.last(),
		Entry: func(index uint64) raftsim.Entry {
			e := s.Log[index-s.Dropped-1]
			return raftsim.Entry{Term: e.Term, Command: e.Command}
		}}
}

// describeVotes decodes vote RPCs for raftsim. Only a request for a vote has From set.
func describeVotes(args, reply interface{}) raftsim.Message {
	if r := args.(Request); r.From == 0 {
		return raftsim.Message{}
	} else if reply == nil {
		return raftsim.Message{Kind: "vote_request", Term: r.Term, LastTerm: r.At.Term, LastIndex: r.At.Index}
	}
	return raftsim.Message{Kind: "vote_response", Term: reply.(*Reply).Term, Granted: reply.(*Reply).OK}
}

func main() {
	options := raftsim.Options{Features: []string{"snapshots", "put", "get"}, Storage: "synced"}
	if has("describes-votes") {
		options.Describe = describeVotes
	}
	raftsim.Run(options, func(n *raftsim.Node) raftsim.Raft {
		s := &Server{node: n, turn: make(chan bool, 1), heard: time.Now(), waiting: map[uint64]func(uint64){}}
		if bytes := n.Load("raft"); bytes != nil {
			raftsim.Decode(bytes, &s.stored)
		}
		s.trim(has("keeps-conflicts"))
		s.restore()
		n.Export(s)
		if has("holds-a-lock") {
			new(sync.Mutex).Lock()
		}
		go s.runElections()
		return raftsim.Raft{State: s.state, Put: s.execute, Get: s.get, Snapshot: s.compact}
	})
}
