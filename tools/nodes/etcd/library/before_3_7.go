//go:build !since_3_7

// Names the types of etcd's Raft library before version 3.7; since_3_7.go is the counterpart.

package main

import (
	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

type (
	Entry            = raftpb.Entry
	HardState        = raftpb.HardState
	ConfState        = raftpb.ConfState
	ConfChangeSingle = raftpb.ConfChangeSingle
	ConfChangeV2     = raftpb.ConfChangeV2
	SnapshotMetadata = raftpb.SnapshotMetadata
	Snapshot         = raftpb.Snapshot
	Message          = raftpb.Message

	MemoryStorage = raft.MemoryStorage
	BasicStatus   = raft.BasicStatus
	Ready         = raft.Ready
	RawNode       = raft.RawNode
)

func newMemoryStorage() *MemoryStorage { return raft.NewMemoryStorage() }

func newRawNode(config *raft.Config, storage *disk) (*RawNode, error) {
	config.Storage = storage
	return raft.NewRawNode(config)
}

func (n *node) proposeOldChange(change ConfChangeSingle, context []byte) error {
	return n.raft.ProposeConfChange(raftpb.ConfChange{
		ID: oldChangeID, Type: change.Type, NodeID: change.NodeID, Context: context})
}

func decodeOldChange(data []byte) ConfChangeV2 {
	var change raftpb.ConfChange
	must(change.Unmarshal(data))
	return change.AsV2()
}
