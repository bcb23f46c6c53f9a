//go:build !since_3_6

// Adapts to etcd's Raft library before version 3.6; since_3_6.go is the counterpart.

package main

import (
	"math/rand"
	"sync"
	"unsafe" // go:linkname

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/tracker"
)

// lockedRand mirrors the library's type of this name, to which globalRand points.
type lockedRand struct {
	mu   sync.Mutex
	rand *rand.Rand
}

// globalRand is the generator from which the library draws election timeouts for all
// nodes. useRandomSource points it to the generator of the node that handles an input.
//
//go:linkname globalRand go.etcd.io/etcd/raft.globalRand
var globalRand unsafe.Pointer

func useRandomSource(source *rand.Rand) {
	(*lockedRand)(globalRand).rand = source
}

// lastIndex returns the last log index of a leader.
func (n *node) lastIndex() (last uint64) {
	n.raft.WithProgress(func(id uint64, _ raft.ProgressType, progress tracker.Progress) {
		if id == n.config.ID {
			last = progress.Match
		}
	})
	return last
}

// configureSince36 does nothing, because the library lacks those settings.
func (n *node) configureSince36() {}

func setSnapshot(message *Message, snapshot Snapshot) { message.Snapshot = snapshot }
