// Package raftsim runs a Raft with goroutines, timers, sockets and files as a
// node of the simulator raftsim. It exists only in programs that are built with
// "raftsim build-go". The manual is tools/manual/go.md.
//
// A process is one node from a start to its crash (an incarnation). Goroutines switch only where
// they block or lock, or in the Raft's own files, so nothing in this package is locked.
package raftsim

import (
	"fmt"
	"time"

	"raftsim/tracing"
)

// Options say what the Raft can do. The zero value is valid.
type Options struct {
	Name string // the Raft's name in reports

	// The shortest and longest election timeout, if they are constants of the
	// Raft. If they can be configured, take them from Node instead.
	ElectionTimeout [2]time.Duration

	// Features are what the Raft supports, such as "pre_vote" or "snapshots"; some need a function
	// in Raft. Assumes is what it relies on, such as "fifo" for ordered messages.
	Features, Assumes []string

	Hides        []string // what State cannot tell: "role", "vote", "commit"
	Storage      string   // what a crash leaves: "files" (default), "synced", "immediate"
	TakesInitial bool     // the Raft can be started from Node.Initial
	MinNodes     int      // the smallest cluster that it supports

	// Limits for the runs of 'raftsim test'.
	MaxCommands      int // about how many commands a run has (default: 200, but 1,500 in a few)
	MaxCommandLength int // hexadecimal digits in one, from 10 (default: 336, but 82,000 in a few)

	// ScratchFiles keeps files off the simulated disk, so that each incarnation begins
	// without any. It is for a Raft that has another store, and logs to files.
	ScratchFiles bool

	// DetectsDamage says that the Raft notices a flipped bit in its files, and then ends
	// or repairs itself. 'raftsim test' then has the topic "corruption".
	DetectsDamage bool

	// NodeOfPort tells which node has a TCP or UDP port (default: port % 100).
	// A listener on port 0 gets the port of Node.Address.
	NodeOfPort func(port int) int

	// NodeOfHost is for nodes that have one port on different hosts. It gets a name or
	// an IP address, and returns 0 to leave the matter to the port. Node 2 then has the
	// address 127.1.0.2. Without NodeOfHost, every name is the local host.
	NodeOfHost func(host string) int

	// Describe tells raftsim what an RPC of Node.Invoke is about: a request if reply is nil,
	// or else its reply. Without it, messages have the kind "other".
	Describe func(args, reply interface{}) Message

	More map[string]interface{} // further JSON keys for the line that describes the Raft to raftsim

	ReadsSince int // It has no effect. Users' copies of the file for hashicorp/raft set it.
}

// Raft is how raftsim reaches the code under test. State is required, and Propose
// or Put. All but State run in a goroutine of their own, and may block.
// A result of false rejects the request.
type Raft struct {
	// State is called at the end of each step, when all goroutines are blocked.
	// One of them may hold a lock, so State must read fields without locking.
	State func() State

	// Propose offers a client's command. It is text, to be stored as it is.
	Propose func(command string) bool

	// Put and Get, with the features "put" and "get", send a client's request to this
	// node, whatever its role, and return what the server answers. The value is the
	// entry's command. After an error but ErrRefused, the write may still take effect,
	// so Put must not send it twice. Get returns "" if the key has no value.
	Put func(key, value string) error
	Get func(key string) (string, error)

	// Append and Delete, with the features "append" and "delete", need Get, and answer
	// as Put does. Append adds the value directly to the end of what the key has, if
	// anything. The entry of a Delete has an empty command.
	Append func(key, value string) error
	Delete func(key string) error

	// Serve gets what another node gave to Call or Send. It returns the reply to
	// a Call, or nil for none.
	Serve func(from int, m *Message) *Message

	// asks for a snapshot at index that keeps the log from keepFrom on
	Snapshot func(index, keepFrom uint64)
	// returns when the state machine may be read; lease: by a lease
	Read     func(lease bool) bool
	Change   func(wanted Members) bool // makes one change of membership towards these members
	Transfer func(to int) bool         // transfers the leadership; 0: to any node
}

// State is what a Raft has in memory. Nodes and entries count from 1.
type State struct {
	Role   string // "follower", "pre-candidate", "candidate" or "leader"; may be empty
	Leads  bool   // whether it is the leader; read only if Role is empty
	AtRest bool   // only for raftsim's own adapters: no change is half made, despite a held mutex
	Term   uint64
	Vote   int // in Term; 0: none. If it can be an older vote, Options.Hides needs "vote"
	Leader int // where to send clients; 0: unknown

	Commit  uint64 // the commit index
	Applied uint64 // the last applied index; not needed if Node.Applied reports each command

	Snapshot Position                 // the last entry that the latest snapshot covers
	Last     uint64                   // the index at which the log ends
	Entry    func(index uint64) Entry // returns the entry at an index after Snapshot, up to Last
}

// Position is the index and term of an entry in the log.
type Position struct {
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
}

// Entry holds a command that Propose got, or members, or neither.
type Entry struct {
	Term    uint64   `json:"term"`
	Command string   `json:"command,omitempty"`
	Members *Members `json:"members,omitempty"`
}

// Members are the nodes of a configuration.
type Members struct {
	Voters    []int `json:"voters"`
	Learners  []int `json:"learners,omitempty"`
	OldVoters []int `json:"old_voters,omitempty"` // in joint consensus
}

// Message is the Raft's own message in Body, and what raftsim may know of it.
// A Kind uses the fields of its RPC in the Raft paper.
type Message struct {
	Kind  string // such as "vote_request" or "append_response"; empty: "other"
	Label string // the Raft's own name for the message, such as "RequestVote"
	Text  string // free text that the trace shows with the message

	Term      uint64
	LastTerm  uint64 // the term at LastIndex
	LastIndex uint64 // the last index of the candidate's log, or of the snapshot
	PrevTerm  uint64 // the term at PrevIndex
	PrevIndex uint64 // the index before the entries
	Entries   int    // the number of entries that an append request carries
	Commit    uint64 // the leader's commit index
	Granted   bool   // a response grants the vote, or accepts the entries or the snapshot
	Match     uint64 // the last index that a response acknowledges
	Transfer  bool   // a vote request is due to a transfer of leadership

	Body []byte
}

// Node is this node in this incarnation, with the settings of the scenario.
type Node struct {
	ID    int    // this node's number, from 1 to Nodes
	Nodes int    // the number of nodes in the run
	Life  int    // the incarnation: 1 at the first start, 2 after a restart
	Seed  uint64 // new in each incarnation; math/rand and crypto/rand follow it already

	Members Members // the cluster's initial configuration, also after a restart

	ElectionMin, ElectionMax, Heartbeat time.Duration
	MaxEntries                          int // the most log entries in one message
	PreVote, CheckQuorum                bool
	// entries between snapshots (0: none), and kept behind one
	SnapshotEvery, SnapshotKeep uint64

	// always 0, because raftsim imitates no earlier machine
	MachineVersion int

	// With Options.TakesInitial, in the first incarnation: what to store before the Raft starts.
	Initial struct {
		Term uint64
		Vote int
		Log  []Entry
	}

	options   Options
	raft      Raft // what Run's start function returned
	step      step // the state of the main loop
	clock     clock
	scheduler scheduler
	calls     calls  // the RPCs in flight
	disk      disk   // the key-value disk of Store and Load
	kernel    kernel // handles the program's system calls
}

// Run makes this process a node. It calls start once, which creates the Raft and
// returns when that has loaded what it had stored. start may sleep and use the
// disk, but cannot wait for other nodes.
//
// Called from main, Run does not return. Called from an init function, it
// returns at once and takes the place of main.
func Run(options Options, start func(n *Node) Raft) {
	run := func() { theNode.run(options, start) }
	if !replaceMain(run) {
		run()
	}
}

// Applied reports that the state machine got the command at this index. Other entries may be left
// out.
func (n *Node) Applied(index uint64, command string) {
	tracing.Applies(index)
	n.step.output.Apply = append(n.step.output.Apply, applied{Index: index, Command: clientCommand(command)})
}

// Restored reports that the state machine was replaced by a snapshot that ends at this index.
func (n *Node) Restored(index uint64) {
	tracing.Applies(index)
	n.step.output.Apply = append(n.step.output.Apply, applied{Restore: &index})
}

// Try is for State, where a call might wait for a lock. It runs f in a new
// goroutine until all goroutines are blocked, and tells whether f has returned.
func Try(f func()) bool {
	returned := false
	go func() {
		if roles := theNode.scheduler.preemptions.roles; roles != nil {
			roles[tracing.Goroutine()] = readsState
			defer delete(roles, tracing.Goroutine())
		}
		f()
		returned = true
	}()
	// f may wait for that goroutine
	if theNode.clock.runUntilIdle(); !returned && theNode.scheduler.delayed != nil {
		theNode.scheduler.endDelay()
	}
	return returned
}

// Fail ends the run with an error that is not the Raft's fault.
func Fail(format string, values ...interface{}) {
	theNode.step.end("error", fmt.Sprintf(format, values...))
}

// Print writes to the real standard output. It is for a program that was started with
// -raftsim-alone, which runs without the simulator, on the simulated clock, and with files that
// stay empty.
func Print(text string) { theNode.step.pipe.write([]byte(text)) }
