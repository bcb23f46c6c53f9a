// Proposes and applies membership changes for a node of etcd's Raft library.

package main

// #include "tools/nodes/etcd/node.h"
import "C"

import (
	"bytes"
	"reflect"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/quorum"
	"go.etcd.io/etcd/raft/raftpb"
	"go.etcd.io/etcd/raft/tracker"
)

// membership is a configuration, with the position of the entry that introduced it.
type membership struct {
	position C.struct_sim_position
	state    ConfState
}

func (n *node) isOldOrNewVoter() bool {
	state := n.storage.members
	return contains(state.Voters, n.config.ID) || contains(state.VotersOutgoing, n.config.ID)
}

// setMembers adopts the configuration of the entry at the log position `at`.
func (n *node) setMembers(at C.struct_sim_position, state ConfState) {
	n.members = append(n.members, membership{at, state})
	n.storage.members = state
	n.out.view.configuration = at
	n.publishMembers(state)
}

// publishMembers publishes the members to raftsim's checks.
func (n *node) publishMembers(state ConfState) {
	members := &n.out.members
	*members = C.struct_sim_configuration{}
	addToSet(&members.voters, state.Voters)
	addToSet(&members.old_voters, state.VotersOutgoing)
	addToSet(&members.learners, state.Learners)
	addToSet(&members.learners, state.LearnersNext)
}

// libraryMembers returns the members as the library has them, which can differ from a restored
// snapshot's.
func (n *node) libraryMembers() ConfState {
	config := n.raft.Status().Config
	return ConfState{
		Voters:         config.Voters[0].Slice(),
		VotersOutgoing: config.Voters[1].Slice(),
		Learners:       quorum.MajorityConfig(config.Learners).Slice(),
		LearnersNext:   quorum.MajorityConfig(config.LearnersNext).Slice(),
	}
}

// membersAt returns the members after the entry at an index.
func (n *node) membersAt(index uint64) *membership {
	i := len(n.members) - 1
	for i > 0 && uint64(n.members[i].position.index) > index {
		i--
	}
	return &n.members[i]
}

// changeMembers applies a committed configuration entry.
func (n *node) changeMembers(entry *Entry) {
	if entry.Index > 1 {
		n.setMembers(position(entry.Term, entry.Index), *n.raft.ApplyConfChange(decodeChange(entry)))
	} else if len(n.storage.members.Voters) == 0 {
		n.addFirstMembers(firstMembers(entry))
	}
}

// oldChangeID is the ID of each ConfChange. A ConfChangeV2 has its Transition in that
// field, which is lower. raftsim's disk keeps only the bytes, so they have to tell the type.
const oldChangeID = 127

func typeOfChange(data []byte) raftpb.EntryType {
	const firstField = 1 << 3
	if bytes.HasPrefix(data, []byte{firstField, oldChangeID}) {
		return raftpb.EntryConfChange
	}
	return raftpb.EntryConfChangeV2
}

// decodeChange decodes a change of either type.
func decodeChange(entry *Entry) (change ConfChangeV2) {
	if entry.Type == raftpb.EntryConfChange {
		return decodeOldChange(entry.Data)
	}
	must(change.Unmarshal(entry.Data))
	return change
}

// firstMembers returns a new cluster's members, from the context of its first entry, which changes
// nothing.
func firstMembers(entry *Entry) (members ConfState) {
	must(members.Unmarshal(decodeChange(entry).Context))
	return members
}

// addFirstMembers gives the first members, one by one, to a server that has joined later.
func (n *node) addFirstMembers(members ConfState) {
	for _, id := range members.Voters {
		n.raft.ApplyConfChange(ConfChangeV2{Changes: []ConfChangeSingle{{Type: raftpb.ConfChangeAddNode, NodeID: id}}})
	}
	for _, id := range members.Learners {
		n.raft.ApplyConfChange(ConfChangeV2{Changes: []ConfChangeSingle{{Type: raftpb.ConfChangeAddLearnerNode, NodeID: id}}})
	}
	n.setMembers(position(1, 1), members)
}

// --- requested changes -------------------------------------------------------

// change proposes a joint configuration, or only the first single-server change toward the
// requested members.
func (n *node) change(input *C.struct_etcd_input) {
	wanted := ConfState{
		Voters:   idsOf(&input.members.voters),
		Learners: idsOf(&input.members.learners),
	}
	now := n.storage.members
	changes := n.changesBetween(&now, &wanted)
	transition := raftpb.ConfChangeTransitionAuto
	if input.joint {
		transition = raftpb.ConfChangeTransitionJointExplicit
		wanted = enterJoint(&now, &wanted)
	} else if len(changes) > 0 {
		changes = changes[:1]
		wanted = membersAfter(&now, changes[0])
	}
	switch {
	case !n.leads():
		n.reject(input, C.SIM_NOT_LEADER)
	case len(now.VotersOutgoing) > 0, n.isChanging() && (len(changes) == 0 || !n.triesOverlap(changes)):
		n.reject(input, C.SIM_LATER)
	case len(idsOf(&input.members.witnesses)) > 0, len(changes) == 0:
		n.reject(input, C.SIM_NEVER_SO)
	case n.catchUp && !n.areCaughtUp(changes), !n.proposeChange(transition, changes, wanted):
		n.reject(input, C.SIM_LATER)
	default:
		n.overlapping = nil
		n.acceptAtLastIndex(input)
	}
}

// triesOverlap counts a request that overlaps an earlier change, and reports whether to leave its
// refusal to the library. That appends an empty entry each time, so only attempts 1, 2, 4, 8 and so
// on reach it.
func (n *node) triesOverlap(changes []ConfChangeSingle) bool {
	if !reflect.DeepEqual(changes, n.overlapping) {
		n.overlapping, n.overlaps = changes, 0
	}
	n.overlaps++
	return n.overlaps&(n.overlaps-1) == 0
}

// membersAfter returns the members after one change.
func membersAfter(now *ConfState, change ConfChangeSingle) ConfState {
	next := ConfState{
		Voters:   withoutID(now.Voters, change.NodeID),
		Learners: withoutID(now.Learners, change.NodeID),
	}
	if change.Type == raftpb.ConfChangeAddNode {
		next.Voters = append(next.Voters, change.NodeID)
	} else if change.Type == raftpb.ConfChangeAddLearnerNode {
		next.Learners = append(next.Learners, change.NodeID)
	}
	return next
}

// proposeChange proposes changes that lead to `members`, and reports whether the library has
// appended them.
func (n *node) proposeChange(transition raftpb.ConfChangeTransition,
	changes []ConfChangeSingle, members ConfState) bool {
	context, err := members.Marshal()
	must(err)
	if n.proposesOldType && transition == raftpb.ConfChangeTransitionAuto && len(changes) == 1 {
		err = n.proposeOldChange(changes[0], context)
	} else {
		err = n.raft.ProposeConfChange(ConfChangeV2{
			Transition: transition, Changes: changes, Context: context})
	}
	return err == nil && n.logEndsWithChange()
}

// unstableLog returns the library's private record of the entries that are not yet durable.
func (n *node) unstableLog() reflect.Value {
	log := reflect.ValueOf(n.raft).Elem().FieldByName("raft").Elem().FieldByName("raftLog").Elem()
	return log.FieldByName("unstable")
}

// logEndsWithChange reports whether a change that was just proposed is in the log. The library
// returns no error if it refuses one, and appends an empty entry instead.
func (n *node) logEndsWithChange() bool {
	entries := n.unstableLog().FieldByName("entries")
	if entries.Len() == 0 {
		return false
	}
	kind := reflect.Indirect(reflect.Indirect(entries.Index(entries.Len() - 1)).FieldByName("Type"))
	return kind.IsValid() && raftpb.EntryType(kind.Int()) != raftpb.EntryNormal
}

// pendingChange returns the log index of the latest change that the library has accepted.
func (n *node) pendingChange() uint64 {
	index := reflect.ValueOf(n.raft).Elem().FieldByName("raft").Elem().FieldByName("pendingConfIndex")
	return index.Uint()
}

// isChanging reports whether the library would turn a change into an empty entry, because
// an earlier one is not applied. It also does so after a change that it dropped, until an
// entry has the change's index; the adapter has to propose that entry.
func (n *node) isChanging() bool {
	pending := n.pendingChange()
	return pending > n.raft.BasicStatus().Applied && pending <= n.lastIndex()
}

func (n *node) changesBetween(now, wanted *ConfState) (changes []ConfChangeSingle) {
	for id := uint64(1); id <= uint64(n.nNodes); id++ {
		votes, learns := contains(now.Voters, id), contains(now.Learners, id)
		change := ConfChangeSingle{NodeID: id}
		switch {
		case contains(wanted.Voters, id) && !votes:
			change.Type = raftpb.ConfChangeAddNode
		case contains(wanted.Learners, id) && !learns:
			change.Type = raftpb.ConfChangeAddLearnerNode
		case !contains(wanted.Voters, id) && !contains(wanted.Learners, id) && (votes || learns):
			change.Type = raftpb.ConfChangeRemoveNode
		default:
			continue
		}
		changes = append(changes, change)
	}
	return changes
}

// enterJoint returns the joint configuration. An old voter becomes a learner only later.
func enterJoint(now, wanted *ConfState) ConfState {
	joint := ConfState{Voters: wanted.Voters, VotersOutgoing: now.Voters}
	for _, id := range wanted.Learners {
		if contains(now.Voters, id) {
			joint.LearnersNext = append(joint.LearnersNext, id)
		} else {
			joint.Learners = append(joint.Learners, id)
		}
	}
	return joint
}

// leaveJoint proposes to end a joint configuration. The library's own entry would not name the
// members.
func (n *node) leaveJoint() {
	now := n.storage.members
	if len(now.VotersOutgoing) == 0 || !n.leads() || n.isChanging() {
		return
	}
	n.proposeChange(raftpb.ConfChangeTransitionAuto, nil, ConfState{
		Voters:   now.Voters,
		Learners: append(append([]uint64(nil), now.Learners...), now.LearnersNext...),
	})
}

// areCaughtUp reports whether all new voters are learners with nine tenths of the log, as etcd
// requires.
func (n *node) areCaughtUp(changes []ConfChangeSingle) bool {
	last := n.lastIndex()
	ready := true
	for _, change := range changes {
		learns := false
		n.raft.WithProgress(func(id uint64, _ raft.ProgressType, progress tracker.Progress) {
			learns = learns || id == change.NodeID && progress.Match*10 >= last*9
		})
		ready = ready && (learns || change.Type != raftpb.ConfChangeAddNode)
	}
	return ready
}

// --- sets --------------------------------------------------------------------

func contains(ids []uint64, id uint64) bool {
	for _, each := range ids {
		if each == id {
			return true
		}
	}
	return false
}

func withoutID(ids []uint64, id uint64) (left []uint64) {
	for _, each := range ids {
		if each != id {
			left = append(left, each)
		}
	}
	return left
}

func addToSet(set *C.struct_sim_set, ids []uint64) {
	for _, id := range ids {
		set.words[(id-1)/64] |= 1 << ((id - 1) % 64)
	}
}

func idsOf(set *C.struct_sim_set) (ids []uint64) {
	for id := uint64(1); id <= C.SIM_MAX_NODES; id++ {
		if set.words[(id-1)/64]>>((id-1)%64)&1 != 0 {
			ids = append(ids, id)
		}
	}
	return ids
}
