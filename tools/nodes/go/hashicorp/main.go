// hashicorp/raft as a node of raftsim, through the interfaces that an application
// implements: stores, a transport and a state machine. A copy of this folder in a
// module is built with the version of the library that the module names.
package main

import (
	"flag"
	"io"
	"os"
	"raftsim"
	"reflect"
	"strconv"
	"time"

	"github.com/hashicorp/raft"
)

var (
	verbose        = flag.Bool("v", false, "print the library's log")
	fastHeartbeats = flag.Bool("fast-heartbeats", true, "handle heartbeats beside the main loop, as NetworkTransport does")
)

// The features that raftsim may test, and a setter for pre-vote. pre_vote.go extends both.
var (
	features   = []string{"check_quorum", "snapshots", "members", "transfer", "reads"}
	setPreVote = func(*raft.Config, bool) {}
)

// A change of members that the main loop does not take within this time is rejected.
const changeTimeout = time.Millisecond

// The capacity of NotifyCh. No input from raftsim causes more changes of leadership, so the library
// never blocks on it.
const noticesInStep = 16

// A server is a running node: the library, and the parts that this adapter gives it.
type server struct {
	choices
	raft      *raft.Raft
	store     *store
	machine   *machine
	transport *transport
	// the library's private field commitIndex; Raft.Stats has the value too, but is slow
	commit reflect.Value

	notices    chan bool // the library's NotifyCh
	lastNotice bool      // the last value read from notices: whether the node leads

	barrierTerm uint64 // the last term in which a barrier has succeeded
}

func must(err error) {
	if err != nil {
		raftsim.Fail("hashicorp: %v", err)
	}
}

func parseOrZero(name string) int {
	id, _ := strconv.Atoi(name)
	return id
}

func serverIDAndAddress(id int) (raft.ServerID, raft.ServerAddress) {
	return raft.ServerID(strconv.Itoa(id)), raft.ServerAddress(strconv.Itoa(id))
}

func toConfiguration(m raftsim.Members) (c raft.Configuration) {
	for i, id := range append(append([]int{}, m.Voters...), m.Learners...) {
		server := raft.Server{Suffrage: raft.Voter}
		if server.ID, server.Address = serverIDAndAddress(id); i >= len(m.Voters) {
			server.Suffrage = raft.Nonvoter
		}
		c.Servers = append(c.Servers, server)
	}
	return c
}

func toMembers(c raft.Configuration) *raftsim.Members {
	var m raftsim.Members
	for _, server := range c.Servers {
		if id := parseOrZero(string(server.ID)); server.Suffrage == raft.Voter {
			m.Voters = append(m.Voters, id)
		} else {
			m.Learners = append(m.Learners, id)
		}
	}
	return &m
}

// firstMissing returns the first of ids that is in none of the lists, or 0.
func firstMissing(ids []int, lists ...[]int) int {
	found := map[int]bool{}
	for _, list := range lists {
		for _, id := range list {
			found[id] = true
		}
	}
	for _, id := range ids {
		if !found[id] {
			return id
		}
	}
	return 0
}

func (s *server) state() raftsim.State {
	for len(s.notices) > 0 {
		s.lastNotice = <-s.notices
	}
	state := s.store.state()
	state.Role = [...]string{"follower", "candidate", "leader"}[s.raft.State()]
	if state.Role == "candidate" && s.transport.preVoteTerm > state.Term {
		state.Role = "pre-candidate"
	}
	state.Leader = parseOrZero(string(s.raft.Leader()))
	state.Commit = s.commit.Uint()
	state.Applied = s.machine.skipTo(s.raft.AppliedIndex(), s.store)
	return state
}

func (s *server) leads() bool { return s.raft.State() == raft.Leader }

// propose applies a command, and returns false if it is rejected. Like an application that follows
// NotifyCh, it keeps proposing until the library has announced the end of its leadership.
func (s *server) propose(command string) bool {
	if !s.leads() && !s.lastNotice {
		return false
	}
	err := s.raft.Apply([]byte(command), 0).Error()
	return err != raft.ErrNotLeader && err != raft.ErrLeadershipTransferInProgress
}

// read returns true when the state machine may be read. Like Consul, it relies on VerifyLeader only
// after a barrier in the same term. It also takes a barrier if the state machine is behind the
// commit index.
func (s *server) read(bool) bool {
	if !s.leads() {
		return false
	}
	term := s.store.term
	if s.verifiesReads && s.barrierTerm == term && s.machine.applied >= s.commit.Uint() {
		return s.raft.VerifyLeader().Error() == nil && s.store.term == term
	} else if s.raft.Barrier(0).Error() != nil {
		return false
	}
	s.barrierTerm = term
	return true
}

// change makes one single-server change toward the wanted members, and reports whether it has
// succeeded.
func (s *server) change(wanted raftsim.Members) bool {
	if !s.leads() {
		return false
	}
	now := toMembers(s.raft.GetConfiguration().Configuration())
	var future raft.Future
	if id := firstMissing(wanted.Voters, now.Voters); id != 0 {
		name, address := serverIDAndAddress(id)
		future = s.raft.AddVoter(name, address, 0, changeTimeout)
	} else if id := firstMissing(wanted.Learners, now.Voters, now.Learners); id != 0 {
		name, address := serverIDAndAddress(id)
		future = s.raft.AddNonvoter(name, address, 0, changeTimeout)
	} else if id := firstMissing(wanted.Learners, now.Learners); id != 0 {
		name, _ := serverIDAndAddress(id)
		future = s.raft.DemoteVoter(name, 0, changeTimeout)
	} else if id := firstMissing(append(now.Voters, now.Learners...), wanted.Voters, wanted.Learners); id != 0 {
		name, _ := serverIDAndAddress(id)
		future = s.raft.RemoveServer(name, 0, changeTimeout)
	}
	return future != nil && future.Error() == nil
}

// transfer transfers leadership to a node (0: the library chooses), and reports whether it has
// succeeded.
func (s *server) transfer(to int) bool {
	if !s.leads() {
		return false
	} else if to == 0 {
		return s.raft.LeadershipTransfer().Error() == nil
	}
	voters := toMembers(s.raft.GetConfiguration().Configuration()).Voters
	return firstMissing([]int{to}, voters) == 0 && s.raft.LeadershipTransferToServer(serverIDAndAddress(to)).Error() == nil
}

func configure(n *raftsim.Node, chosen choices) *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID, _ = serverIDAndAddress(n.ID)
	c.LeaderLeaseTimeout = c.HeartbeatTimeout
	c.CommitTimeout = c.HeartbeatTimeout / 3 // an idle leader's messages cost steps
	if c.MaxAppendEntries = n.MaxEntries; c.MaxAppendEntries > 1024 {
		c.MaxAppendEntries = 1024
	}
	c.SnapshotThreshold, c.TrailingLogs = 1<<60, n.SnapshotKeep // raftsim asks for snapshots
	c.ShutdownOnRemove = false
	setPreVote(c, n.PreVote)
	// older versions lack it
	if field := reflect.ValueOf(c).Elem().FieldByName("BatchApplyCh"); field.IsValid() {
		field.SetBool(chosen.batchesInput)
	}
	if c.LogOutput, c.LogLevel = io.Discard, "ERROR"; *verbose {
		c.LogOutput, c.LogLevel = os.Stderr, "DEBUG"
	}
	return c
}

// start starts the library from the node's disk, and returns the functions that raftsim calls.
func start(n *raftsim.Node) raftsim.Raft {
	chosen := drawChoices(n)
	s := &server{choices: chosen, store: loadStore(n, chosen), machine: &machine{node: n}}
	c := configure(n, chosen)
	t := &transport{node: n, store: s.store, rpcs: make(chan raft.RPC), pipelineDepth: chosen.pipelineDepth}
	s.transport, s.notices = t, make(chan bool, noticesInStep)
	c.NotifyCh = s.notices
	if len(n.Initial.Log) > 0 {
		s.store.initialize()
	} else if n.Life == 1 && firstMissing([]int{n.ID}, n.Members.Voters, n.Members.Learners) == 0 {
		must(raft.BootstrapCluster(c, s.store, s.store, s.store, t, toConfiguration(n.Members)))
	}
	var fsm raft.FSM = s.machine
	if chosen.batchesApply {
		fsm = batchingMachine{s.machine}
	}
	var err error
	s.raft, err = raft.NewRaft(c, fsm, s.store, s.store, s.store, t)
	if err != nil && n.Life > 1 {
		panic(err) // the library cannot start from what it has stored
	}
	must(err)
	s.commit = reflect.ValueOf(s.raft).Elem().FieldByName("commitIndex")
	return raftsim.Raft{
		State:    s.state,
		Propose:  s.propose,
		Read:     s.read,
		Serve:    t.serve,
		Snapshot: func(_, _ uint64) { s.raft.Snapshot() },
		Change:   s.change,
		Transfer: s.transfer,
	}
}

func main() {
	flag.Parse()
	// The library's constant times for retries suit its default timeout.
	timeout := raft.DefaultConfig().ElectionTimeout
	raftsim.Run(raftsim.Options{
		Name:            "hashicorp",
		ElectionTimeout: [2]time.Duration{timeout, 2 * timeout},
		Features:        features,
		Assumes:         []string{"first_entry", "heartbeats_apart"},
		Storage:         "synced",
		TakesInitial:    true,
	}, start)
}
