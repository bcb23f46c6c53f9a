//go:build since_3_6

package main

import (
	secure "crypto/rand"
	"math/rand"
	"reflect"

	"go.etcd.io/etcd/raft/raftpb"
)

// The library draws election timeouts from crypto/rand, which no seed reaches.
func useRandomSource(source *rand.Rand) { secure.Reader = source }

// A leader's own progress counts only entries that are durable, so this asks its log.
func (n *node) lastIndex() uint64 {
	log := reflect.ValueOf(n.raft).Elem().FieldByName("raft").Elem().FieldByName("raftLog").Elem()
	unstable := log.FieldByName("unstable")
	return unstable.FieldByName("offset").Uint() + uint64(unstable.FieldByName("entries").Len()) - 1
}

func setSnapshot(message *raftpb.Message, snapshot raftpb.Snapshot) { message.Snapshot = &snapshot }
