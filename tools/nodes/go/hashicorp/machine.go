package main

import (
	"fmt"
	"io"
	"raftsim"

	"github.com/hashicorp/raft"
)

// machine is the raft.FSM of the hashicorp/raft adapter. raftsim keeps the real state machine, so
// the state, and its snapshot, is only the index up to which entries are applied.
type machine struct {
	node          *raftsim.Node
	lastDelivered uint64 // the index of the last entry that the library has handed over
	applied       uint64 // lastDelivered, advanced over the following entries without a command
}

func (m *machine) Apply(l *raft.Log) interface{} {
	m.node.Applied(l.Index, string(l.Data))
	m.lastDelivered, m.applied = l.Index, l.Index
	return nil
}

// StoreConfiguration lets the library take a snapshot that ends with a configuration entry.
func (m *machine) StoreConfiguration(index uint64, _ raft.Configuration) { m.lastDelivered = index }

// batchingMachine is a machine that is a raft.BatchingFSM.
type batchingMachine struct{ *machine }

func (m batchingMachine) ApplyBatch(logs []*raft.Log) []interface{} {
	for _, l := range logs {
		if l.Type == raft.LogCommand {
			m.Apply(l)
		} else {
			m.lastDelivered = l.Index
		}
	}
	return make([]interface{}, len(logs))
}

// skipTo advances applied over entries without a command, up to index, and returns applied.
func (m *machine) skipTo(index uint64, s *store) uint64 {
	for m.applied < index && s.logs[m.applied+1] != nil && s.logs[m.applied+1].Type != raft.LogCommand {
		m.applied++
	}
	return m.applied
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) { return indexSnapshot(m.lastDelivered), nil }

func (m *machine) Restore(source io.ReadCloser) error {
	_, err := fmt.Fscan(source, &m.lastDelivered)
	m.applied = m.lastDelivered
	m.node.Restored(m.lastDelivered)
	return err
}

// An indexSnapshot is a raft.FSMSnapshot that holds only the last index that it covers.
type indexSnapshot uint64

// Persist advances the index over barriers, which the library counts as applied but does not hand
// over.
func (i indexSnapshot) Persist(sink raft.SnapshotSink) error {
	for p := sink.(*snapshot); uint64(i) < p.Index && p.store.isInternal[uint64(i)+1]; {
		i++
	}
	_, err := fmt.Fprint(sink, uint64(i))
	return err
}

func (indexSnapshot) Release() {}
