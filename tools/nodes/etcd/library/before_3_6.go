//go:build !since_3_6

package main

import (
	"math/rand"
	"sync"
	"unsafe" // go:linkname

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
	"go.etcd.io/etcd/raft/tracker"
)

// lockedRand mirrors the library's type of this name, to which globalRand points.
type lockedRand struct {
	mu   sync.Mutex
	rand *rand.Rand
}

// The library draws election time-outs from a variable of its own, which all
// nodes share. It is given the generator of the node whose step it is.
//
//go:linkname globalRand go.etcd.io/etcd/raft.globalRand
var globalRand unsafe.Pointer

func useRandomSource(source *rand.Rand) {
	(*lockedRand)(globalRand).rand = source
}

func (n *node) lastIndex() (last uint64) {
	n.raft.WithProgress(func(id uint64, _ raft.ProgressType, progress tracker.Progress) {
		if id == n.config.ID {
			last = progress.Match
		}
	})
	return last
}

func setSnapshot(message *raftpb.Message, snapshot raftpb.Snapshot) { message.Snapshot = snapshot }
