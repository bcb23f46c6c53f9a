// Handles each Ready of etcd's Raft library: its writes, messages and entries to apply.

package main

// #include "tools/nodes/etcd/node.h"
import "C"

import (
	"unsafe"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

// disk is the library's Storage, and holds only durable data. The members are those of
// the last entry that was applied: the library asks for them when it starts.
type disk struct {
	*MemoryStorage
	members ConfState
}

func (d *disk) InitialState() (HardState, ConfState, error) {
	state, _, err := d.MemoryStorage.InitialState()
	return state, d.members, err
}

// pendingReady is a Ready, with what is needed to finish it after its write.
type pendingReady struct {
	Ready
	state        HardState // the library's term, vote and commit index when it made the Ready
	awaitedWrite uint64    // the ID of the write that must be durable first, or 0
	// whether the Ready's messages wait for a second write, of the commit index
	delaysMessages bool
	isSoleVoter    bool // whether the node leads by its own vote, which this Ready writes
}

func (p *pendingReady) hasSnapshot() bool { return p.Snapshot.Metadata.Index > 0 }

// handleReadies handles one Ready after the other, until one of them waits for the disk. The
// library goes on taking messages and commands meanwhile, as it does behind its own Node.
func (n *node) handleReadies() {
	n.leaveJoint()
	for n.ready == nil && n.raft.HasReady() {
		n.ready = &pendingReady{state: n.raft.BasicStatus().HardState, Ready: n.raft.Ready()}
		n.beginReady()
		if n.ready.awaitedWrite == 0 {
			n.finishReady()
		}
		n.leaveJoint()
	}
}

// beginReady issues the Ready's write, and the messages that leave after it.
func (n *node) beginReady() {
	ready := n.ready
	n.publishReady()
	if ready.MustSync || ready.hasSnapshot() {
		n.write()
		ready.awaitedWrite = uint64(n.answers.last_write)
		ready.delaysMessages = ready.changesMembers()
	}
	if !ready.delaysMessages {
		n.sendReadyMessages()
	}
	for _, state := range ready.ReadStates {
		n.completeRead(state)
	}
}

// write issues one disk write with the Ready's hard state, snapshot and entries.
func (n *node) write() {
	ready := n.ready
	hasSnapshot := ready.hasSnapshot()
	commit := ready.state.Commit
	// A crash may leave the hard state and not what comes with it.
	if hasSnapshot {
		commit = n.commit
	} else if len(ready.Entries) > 0 {
		commit = min(commit, ready.Entries[0].Index-1)
	}
	n.writeHardState(commit)
	if hasSnapshot {
		n.writeSnapshot(&ready.Snapshot, 0)
	}
	if len(ready.Entries) > 0 {
		C.sim_answers_truncate(n.answers, C.uint64_t(ready.Entries[0].Index))
	}
	for i := range ready.Entries {
		entry := &ready.Entries[i]
		data, size := cBytes(entry.Data)
		C.etcd_append(n.answers, C.uint64_t(entry.Term), simEntryKind(entry), data, C.uint32_t(size))
	}
}

// writeHardState also writes the commit index, because that decides the members.
func (n *node) writeHardState(commit uint64) {
	n.commit = max(n.commit, commit)
	state := &n.ready.state
	C.sim_answers_hard_state(n.answers, C.uint64_t(state.Term), C.uint32_t(state.Vote))
	n.answers.write.commit_index = C.uint32_t(n.commit)
}

// changesMembers reports whether the Ready has a change that is committed already. A server
// that acknowledges later entries has to know that even after a crash, or it would campaign
// in an outdated configuration.
func (p *pendingReady) changesMembers() bool {
	for i := range p.Entries {
		if p.Entries[i].Type != raftpb.EntryNormal && p.Entries[i].Index <= p.state.Commit {
			return true
		}
	}
	return false
}

func (n *node) sendReadyMessages() {
	for i := range n.ready.Messages {
		message := &n.ready.Messages[i]
		if message.Type == raftpb.MsgSnap {
			setSnapshot(message, n.currentSnapshot())
			n.snapshotsSentAt[message.To] = n.ticks
		} else if message.Type == raftpb.MsgApp {
			n.noteAppend(message.To)
		}
		bytes, err := message.Marshal()
		must(err)
		data, size := cBytes(bytes)
		C.etcd_send(n.answers, C.uint32_t(message.To), C.uint64_t(n.ready.awaitedWrite), data, size)
	}
}

// written continues the work that waited for the write with this ID, or an earlier one, to be
// durable.
func (n *node) written(id uint64) {
	C.sim_answers_written(n.answers, C.uint64_t(id))
	if n.snapshot != nil && id >= n.snapshot.awaitedWrite {
		n.compact()
	}
	if n.ready == nil || id < n.ready.awaitedWrite {
		return
	}
	if n.ready.delaysMessages {
		n.writeHardState(n.ready.state.Commit)
		n.ready.awaitedWrite = uint64(n.answers.last_write)
		n.ready.delaysMessages = false
		n.sendReadyMessages()
		return
	}
	n.finishReady()
}

// finishReady applies what is committed, once the Ready is durable, and advances the library.
func (n *node) finishReady() {
	ready := n.ready
	if n.waitsForCommit() {
		return
	}
	if ready.hasSnapshot() {
		n.keepSnapshot(ready.Snapshot)
		n.publishMembers(n.libraryMembers())
		n.restore()
	}
	n.storage.Append(ready.Entries)
	n.storage.SetHardState(ready.state)
	n.publishDurable()
	for i := range ready.CommittedEntries {
		n.apply(&ready.CommittedEntries[i])
	}
	n.raft.Advance(ready.Ready)
	n.ready = nil
	if n.stepDownTick == 0 && n.isRemovedLeader() {
		n.stepDownTick = n.ticks + uint64(n.config.ElectionTick)
	}
}

// waitsForCommit writes the commit index before a change of members is applied. It reports
// whether the Ready has to wait for that write, as the library's MustSync says.
func (n *node) waitsForCommit() bool {
	entries := n.ready.CommittedEntries
	for i := len(entries) - 1; i >= 0 && entries[i].Index > n.commit; i-- {
		if entries[i].Type != raftpb.EntryNormal {
			n.writeHardState(entries[i].Index)
			if n.ready.MustSync {
				n.ready.awaitedWrite = uint64(n.answers.last_write)
			}
			return n.ready.MustSync
		}
	}
	return false
}

// apply applies a committed entry: to the members if it changes them, and to the state machine.
func (n *node) apply(entry *Entry) {
	if entry.Type != raftpb.EntryNormal {
		n.changeMembers(entry)
	}
	data, size := cBytes(entry.Data)
	C.etcd_apply(n.out, C.uint64_t(entry.Term), C.uint64_t(entry.Index), simEntryKind(entry), data, C.uint32_t(size))
	n.out.view.last_applied = C.uint64_t(entry.Index)
}

// --- the state that raftsim's checks see -------------------------------------

// publishReady shows a Ready's state to raftsim. An application sees no later change before the
// next Ready.
func (n *node) publishReady() {
	view, ready := &n.out.view, n.ready
	status := n.raft.BasicStatus()
	n.ready.isSoleVoter = status.RaftState == raft.StateLeader && uint64(view.hard_state.term) != status.Term
	n.rejectStaleReads(status)
	view.hard_state.term = C.uint64_t(status.Term)
	view.hard_state.vote = C.uint32_t(status.Vote)
	view.leader = C.uint32_t(status.Lead)
	view.role = simRoleOfState[status.RaftState]
	if ready.isSoleVoter {
		view.role, view.leader = C.SIM_CANDIDATE, C.SIM_NONE
	}
	if metadata := &ready.Snapshot.Metadata; metadata.Index > 0 {
		view.last = position(metadata.Term, metadata.Index)
		view.snapshot = view.last
	}
	if len(ready.Entries) > 0 {
		last := &ready.Entries[len(ready.Entries)-1]
		view.last = position(last.Term, last.Index)
	}
}

// publishDurable publishes what an application learns when a Ready is durable. The library counts
// a leader's own entries, and its own vote, before they are durable.
func (n *node) publishDurable() {
	view := &n.out.view
	view.commit_index = C.uint64_t(max(uint64(view.commit_index), n.ready.state.Commit))
	if n.ready.isSoleVoter {
		view.role, view.leader = C.SIM_LEADER, C.uint32_t(n.config.ID)
	}
}

var simRoleOfState = map[raft.StateType]uint32{
	raft.StateFollower:     C.SIM_FOLLOWER,
	raft.StatePreCandidate: C.SIM_PRE_CANDIDATE,
	raft.StateCandidate:    C.SIM_CANDIDATE,
	raft.StateLeader:       C.SIM_LEADER,
}

func position(term, index uint64) C.struct_sim_position {
	return C.struct_sim_position{term: C.uint64_t(term), index: C.uint64_t(index)}
}

func simEntryKind(entry *Entry) uint32 {
	switch {
	case entry.Type != raftpb.EntryNormal:
		return C.SIM_ENTRY_CONFIGURATION
	case len(entry.Data) == 0:
		return C.SIM_ENTRY_INTERNAL
	}
	return C.SIM_ENTRY_COMMAND
}

// cBytes returns a pointer and a size that are valid for one call of C.
func cBytes(bytes []byte) (*C.uint8_t, C.size_t) {
	if len(bytes) == 0 {
		return nil, 0
	}
	return (*C.uint8_t)(unsafe.Pointer(&bytes[0])), C.size_t(len(bytes))
}
