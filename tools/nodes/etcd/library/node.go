// Starts a node of etcd's Raft library from its disk, and passes raftsim's inputs to it.

package main

// #include "tools/nodes/etcd/node.h"
import "C"

import (
	"math/rand"
	"unsafe"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

// The fewest ticks in an election timeout, as the library advises.
const electionTicks = 10

// node is one incarnation of a server: it lasts from a start to a crash.
type node struct {
	out     *C.struct_etcd_adapter // the state shared with C, in C's memory
	answers *C.struct_sim_answers  // the outputs for the current input
	config  raft.Config            // the library's settings
	// the durable log, hard state and members, which the library reads
	storage *disk
	raft    *RawNode   // the library's instance for this node
	random  *rand.Rand // draws the election timeouts
	choices

	tickUs          uint64 // the duration of a tick, in microseconds
	nextTickUs      uint64 // the node's clock when the next tick is due
	ticks           uint64 // the ticks since the start
	leaderHeardTick uint64 // the value of ticks at the last message from the leader
	// the value of ticks at which a removed leader steps down; 0: none is due
	stepDownTick uint64
	nNodes       uint32 // all nodes of the run, members or not

	ready  *pendingReady // the Ready in progress, or nil
	commit uint64        // the commit index that is written, or being written

	members  []membership // the configuration of each change, from the latest snapshot on
	snapshot *ownSnapshot // the snapshot that this node has taken and is writing, or nil

	overlapping []ConfChangeSingle // the latest request that has overlapped an earlier change
	overlaps    uint64             // how often that request was made

	maxInflightBytes uint64            // the limit on the payload in flight to one follower
	catchUp          bool              // whether learners must catch up before they vote
	maxReads         int               // the limit on len(reads)
	reads            []pendingRead     // the reads that wait for their read index
	readCounter      uint64            // a counter for unique read contexts, from a random start
	snapshotsSentAt  map[uint64]uint64 // by receiver: the tick when a snapshot was last sent to it
	// by receiver: the tick of the first MsgApp since its last message
	unansweredSince map[uint64]uint64
}

func newNode(out *C.struct_etcd_adapter, options *C.struct_sim_node_options,
	image *C.struct_sim_image) *node {
	n := &node{
		out:              out,
		answers:          &out.answers,
		random:           rand.New(rand.NewSource(int64(options.random_seed))),
		nNodes:           uint32(options.n_nodes),
		maxInflightBytes: uint64(options.max_inflight_bytes),
		catchUp:          bool(options.catch_up),
		maxReads:         int(options.max_pending_reads),
		readCounter:      uint64(options.random_seed),
		snapshotsSentAt:  map[uint64]uint64{},
		unansweredSince:  map[uint64]uint64{},
		choices:          drawChoices(uint64(options.random_seed)),
	}
	electionUs := uint64(options.election_timeout_min_us)
	heartbeatUs := uint64(options.heartbeat_interval_us)
	n.tickUs = max(1, min(heartbeatUs, electionUs/electionTicks))
	n.nextTickUs = uint64(options.random_seed) % n.tickUs // so that nodes do not tick together
	heartbeat := int(heartbeatUs / n.tickUs)
	election := int(electionUs / n.tickUs)
	if election <= heartbeat {
		election = heartbeat + 1
	}
	n.config = raft.Config{
		ID:                        uint64(options.id),
		ElectionTick:              election,
		HeartbeatTick:             heartbeat,
		MaxSizePerMsg:             uint64(options.max_bytes_per_message),
		MaxCommittedSizePerReady:  1 << 30,
		MaxUncommittedEntriesSize: uint64(options.max_uncommitted_bytes),
		MaxInflightMsgs:           int(options.max_inflight_messages),
		CheckQuorum:               bool(options.check_quorum),
		PreVote:                   bool(options.pre_vote),
		Logger:                    silentLogger,
		DisableProposalForwarding: true, // a node has to know the index of what it accepts
	}
	if options.max_entries_per_message == 1 {
		n.config.MaxSizePerMsg = 0 // it has no other limit on the number of entries
	}
	if options.lease_reads {
		n.config.ReadOnlyOption = raft.ReadOnlyLeaseBased
	}
	n.load(image)
	return n
}

// load fills the storage from the image of the disk.
func (n *node) load(image *C.struct_sim_image) {
	n.storage = &disk{MemoryStorage: newMemoryStorage()}
	snapshot := &image.snapshot
	start := uint64(snapshot.position.index)
	n.commit = start
	if start > 0 { // MemoryStorage refuses an empty one
		n.keepSnapshot(loadSnapshot(snapshot))
	}
	if !n.answers.log_is_void && image.n_entries > 0 {
		entries := logEntriesOf(image)
		n.storage.Append(entries)
		if start == 0 {
			n.setMembers(position(1, 1), firstMembers(&entries[0]))
			n.commit = 1 // all servers begin with this entry
		}
	}
	last, _ := n.storage.LastIndex()
	state := HardState{
		Term: uint64(image.hard_state.term),
		Vote: uint64(image.hard_state.vote),
	}
	n.storage.SetHardState(state)
	lastTerm, _ := n.storage.Term(last)
	view := &n.out.view
	view.hard_state = image.hard_state
	view.last = position(lastTerm, last)
	view.commit_index = C.uint64_t(n.commit)
	view.last_applied = C.uint64_t(start)
	view.snapshot = snapshot.position
}

func logEntriesOf(image *C.struct_sim_image) []Entry {
	items := unsafe.Slice(image.entries, int(image.n_entries))
	entries := make([]Entry, len(items))
	for i := range items {
		entries[i] = Entry{
			Index: uint64(image.first_index) + uint64(i),
			Term:  uint64(items[i].term),
			Type:  raftpb.EntryNormal,
			Data:  C.GoBytes(unsafe.Pointer(items[i].data), C.int(items[i].size)),
		}
		if items[i].kind == C.SIM_ENTRY_CONFIGURATION {
			entries[i].Type = typeOfChange(entries[i].Data)
		}
	}
	return entries
}

// start boots the library with the stored commit index, which decides the members.
func (n *node) start(commit uint64) {
	last, _ := n.storage.LastIndex()
	n.commit = max(n.commit, min(last, commit)) // the end of the log may be lost
	state, _, _ := n.storage.InitialState()
	state.Commit = n.commit
	n.storage.SetHardState(state)
	n.out.view.commit_index = C.uint64_t(n.commit)
	n.configureSince36()
	if n.maxCommittedBytes != 0 {
		n.config.MaxCommittedSizePerReady = n.maxCommittedBytes
	}
	n.boot()
	n.restore()
}

// boot restarts the library from the durable state. The state machine stays, and gets no entry
// twice.
func (n *node) boot() {
	var err error
	useRandomSource(n.random)
	n.config.Applied = uint64(n.out.view.last_applied)
	n.raft, err = newRawNode(&n.config, n.storage)
	must(err)
	n.ready = nil
	n.out.view.role, n.out.view.leader = C.SIM_FOLLOWER, C.SIM_NONE
	n.rejectStaleReads(n.raft.BasicStatus())
}

// step handles one input from raftsim, and leaves the outputs in n.answers.
func (n *node) step(input *C.struct_etcd_input) {
	now := uint64(input.now_us)
	useRandomSource(n.random)
	switch input.kind {
	case C.SIM_INPUT_START:
		n.nextTickUs += now + 1
		n.start(uint64(input.index))
	case C.SIM_INPUT_TIMER:
		if now >= n.nextTickUs {
			n.nextTickUs = now + n.tickUs
			n.tick()
		}
	case C.SIM_INPUT_MESSAGE:
		var message Message
		must(message.Unmarshal(bytesOf(input)))
		n.raft.Step(message) // an error means an unknown sender, which is ignored
		delete(n.unansweredSince, message.From)
		if message.From == n.raft.BasicStatus().Lead {
			n.leaderHeardTick = n.ticks
		}
	case C.SIM_INPUT_WRITTEN:
		n.written(uint64(input.write_id))
	case C.SIM_INPUT_PROPOSAL:
		n.propose(input)
	case C.SIM_INPUT_CHANGE:
		n.change(input)
	case C.SIM_INPUT_TRANSFER:
		n.transfer(input)
	case C.SIM_INPUT_READ:
		n.read(input)
	case C.SIM_INPUT_SNAPSHOT:
		n.storeOwnSnapshot(input)
	}
	n.handleReadies()
	if input.kind == C.SIM_INPUT_START || input.kind == C.SIM_INPUT_TIMER {
		C.sim_answers_timer(n.answers, C.uint64_t(n.nextTickUs))
	}
}

// isRemovedLeader reports whether the node still leads although it is not a voter any more.
func (n *node) isRemovedLeader() bool {
	return !n.isOldOrNewVoter() && n.raft.BasicStatus().RaftState == raft.StateLeader
}

// tick advances the library's clock by one tick, and handles the adapter's own timeouts.
func (n *node) tick() {
	n.ticks++
	if n.stepDownTick != 0 && n.ticks >= n.stepDownTick && n.ready == nil {
		// The library leaves it to its application to stop such a leader. etcd
		// waits for a while, so that the others hear of the change.
		n.stepDownTick = 0
		if n.isRemovedLeader() {
			n.boot()
		}
	}
	n.raft.Tick()
	n.giveUpReads()
	n.giveUpSnapshots()
	n.reportUnreachable()
}

// noteAppend records that entries were sent to a follower.
func (n *node) noteAppend(to uint64) {
	if _, waits := n.unansweredSince[to]; n.reportsUnreachable && !waits {
		n.unansweredSince[to] = n.ticks
	}
}

// reportUnreachable reports the followers that have been silent for half an election timeout
// after they were sent entries. It stands in for a transport that notices a broken connection.
func (n *node) reportUnreachable() {
	for id := uint64(1); len(n.unansweredSince) > 0 && id <= uint64(n.nNodes); id++ {
		if since, waits := n.unansweredSince[id]; waits && n.ticks-since > uint64(n.config.ElectionTick/2) {
			delete(n.unansweredSince, id)
			n.raft.ReportUnreachable(id)
		}
	}
}

// bytesOf returns a copy of the input's bytes, because the library keeps them.
func bytesOf(input *C.struct_etcd_input) []byte {
	return C.GoBytes(unsafe.Pointer(input.bytes), C.int(input.size))
}

func min(a, b uint64) uint64 {
	if a < b {
		return a
	}
	return b
}

func max(a, b uint64) uint64 {
	if a > b {
		return a
	}
	return b
}
