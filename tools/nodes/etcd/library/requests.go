// Passes proposals, reads and leadership transfers to etcd's Raft library.

package main

// #include "tools/nodes/etcd/node.h"
import "C"

import (
	"encoding/binary"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/tracker"
)

// leads reports whether the node is the leader, both in the library and for raftsim.
func (n *node) leads() bool {
	return n.out.view.role == C.SIM_LEADER && n.raft.BasicStatus().RaftState == raft.StateLeader
}

// acceptAtLastIndex tells raftsim that the request is accepted, with the position of the log's last
// entry.
func (n *node) acceptAtLastIndex(input *C.struct_etcd_input) {
	C.sim_answers_accept(n.answers, input.tag, position(n.raft.BasicStatus().Term, n.lastIndex()))
}

// reject refuses a request for a reason such as SIM_LATER. It names the leader only if it was
// heard within two election timeouts, because a learner that was removed never times out.
func (n *node) reject(input *C.struct_etcd_input, reason uint32) {
	leader := n.raft.BasicStatus().Lead
	if leader == n.config.ID || n.ticks-n.leaderHeardTick > 2*uint64(n.config.ElectionTick) {
		leader = raft.None
	}
	C.sim_answers_reject(n.answers, input.tag, reason, C.uint32_t(leader))
}

func (n *node) propose(input *C.struct_etcd_input) {
	if !n.leads() {
		n.reject(input, C.SIM_NOT_LEADER)
	} else if n.raft.Propose(bytesOf(input)) != nil {
		n.reject(input, C.SIM_LATER)
	} else {
		n.acceptAtLastIndex(input)
	}
}

// transfer transfers the leadership, by default to the voter with the longest log.
func (n *node) transfer(input *C.struct_etcd_input) {
	to, match := uint64(input.peer), uint64(0)
	n.raft.WithProgress(func(id uint64, kind raft.ProgressType, progress tracker.Progress) {
		if input.peer == C.SIM_NONE && kind == raft.ProgressTypePeer &&
			id != n.config.ID && progress.Match >= match {
			to, match = id, progress.Match
		}
	})
	if !n.leads() {
		n.reject(input, C.SIM_NOT_LEADER)
		return
	}
	n.raft.TransferLeader(to)
	if to == raft.None || n.raft.BasicStatus().LeadTransferee != to {
		n.reject(input, C.SIM_LATER)
	} else {
		n.acceptAtLastIndex(input)
	}
}

// --- reads -------------------------------------------------------------------

type pendingRead struct {
	context string      // identifies the read to the library
	tag     C.uint64_t  // identifies the request to raftsim
	status  BasicStatus // the library's term and leader when the read was requested
	tick    uint64      // the node's count of clock ticks when the read was requested
}

// read asks the leader for a read index. The answer comes with a Ready, or never.
func (n *node) read(input *C.struct_etcd_input) {
	status := n.raft.BasicStatus()
	if status.Lead == raft.None || len(n.reads) >= n.maxReads && !n.leads() {
		n.reject(input, C.SIM_NOT_LEADER)
		return
	} else if len(n.reads) >= n.maxReads {
		n.reject(input, C.SIM_LATER)
		return
	}
	context := make([]byte, 16) // no other read of any node has it
	n.readCounter++
	binary.LittleEndian.PutUint64(context, n.config.ID)
	binary.LittleEndian.PutUint64(context[8:], n.readCounter)
	n.reads = append(n.reads, pendingRead{string(context), input.tag, status, n.ticks})
	n.raft.ReadIndex(context)
}

// completeRead gives raftsim the read index that the library has found for a pending read.
func (n *node) completeRead(state raft.ReadState) {
	for i, each := range n.reads {
		if each.context == string(state.RequestCtx) {
			C.sim_answers_ready(n.answers, each.tag, C.uint64_t(state.Index))
			n.reads = append(n.reads[:i], n.reads[i+1:]...)
			return
		}
	}
}

func (n *node) rejectReads(isLost func(each *pendingRead) bool) {
	left := n.reads[:0]
	for i := range n.reads {
		if each := &n.reads[i]; isLost(each) {
			C.sim_answers_reject(n.answers, each.tag, C.SIM_READ_LOST, C.SIM_NONE)
		} else {
			left = append(left, *each)
		}
	}
	n.reads = left
}

// rejectStaleReads rejects the reads that were requested under another term or leader than `now`
// has.
func (n *node) rejectStaleReads(now BasicStatus) {
	n.rejectReads(func(each *pendingRead) bool { return each.status.Term != now.Term || each.status.Lead != now.Lead })
}

// giveUpReads rejects the reads that have timed out, because the library does not retry.
func (n *node) giveUpReads() {
	n.rejectReads(func(each *pendingRead) bool { return n.ticks-each.tick >= uint64(n.config.ElectionTick) })
}
