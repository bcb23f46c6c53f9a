//go:build since_3_7

// From version 3.7 on, etcd's Raft library passes messages and all their fields as pointers. This
// file gives the adapter the plain values of earlier versions; before_3_7.go is the counterpart.

package main

import (
	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
	"google.golang.org/protobuf/proto"
)

func convertAll[From, To any](items []From, convert func(From) To) []To {
	converted := make([]To, len(items))
	for i, item := range items {
		converted[i] = convert(item)
	}
	return converted
}

// --- values ------------------------------------------------------------------

type Entry struct {
	Term, Index uint64
	Type        raftpb.EntryType
	Data        []byte
}

func entryOf(e *raftpb.Entry) Entry {
	return Entry{e.GetTerm(), e.GetIndex(), e.GetType(), e.GetData()}
}

func (e Entry) toProto() *raftpb.Entry {
	return &raftpb.Entry{Term: &e.Term, Index: &e.Index, Type: &e.Type, Data: e.Data}
}

type HardState struct{ Term, Vote, Commit uint64 }

func hardStateOf(s *raftpb.HardState) HardState {
	return HardState{s.GetTerm(), s.GetVote(), s.GetCommit()}
}

func (s HardState) toProto() *raftpb.HardState {
	return &raftpb.HardState{Term: &s.Term, Vote: &s.Vote, Commit: &s.Commit}
}

type ConfState struct {
	Voters, Learners, VotersOutgoing, LearnersNext []uint64
	AutoLeave                                      bool
}

func confStateOf(s *raftpb.ConfState) ConfState {
	return ConfState{s.GetVoters(), s.GetLearners(), s.GetVotersOutgoing(), s.GetLearnersNext(), s.GetAutoLeave()}
}

func (s ConfState) toProto() *raftpb.ConfState {
	return &raftpb.ConfState{Voters: s.Voters, Learners: s.Learners,
		VotersOutgoing: s.VotersOutgoing, LearnersNext: s.LearnersNext, AutoLeave: &s.AutoLeave}
}

func (s *ConfState) Marshal() ([]byte, error) { return proto.Marshal(s.toProto()) }

func (s *ConfState) Unmarshal(bytes []byte) error {
	var decoded raftpb.ConfState
	err := proto.Unmarshal(bytes, &decoded)
	*s = confStateOf(&decoded)
	return err
}

type ConfChangeSingle struct {
	Type   raftpb.ConfChangeType
	NodeID uint64
}

func singleChangeOf(c *raftpb.ConfChangeSingle) ConfChangeSingle {
	return ConfChangeSingle{c.GetType(), c.GetNodeId()}
}

func (c ConfChangeSingle) toProto() *raftpb.ConfChangeSingle {
	return &raftpb.ConfChangeSingle{Type: &c.Type, NodeId: &c.NodeID}
}

type ConfChangeV2 struct {
	Transition raftpb.ConfChangeTransition
	Changes    []ConfChangeSingle
	Context    []byte
}

func (c ConfChangeV2) toProto() *raftpb.ConfChangeV2 {
	return &raftpb.ConfChangeV2{Transition: &c.Transition,
		Changes: convertAll(c.Changes, ConfChangeSingle.toProto), Context: c.Context}
}

func (c *ConfChangeV2) Unmarshal(bytes []byte) error {
	var decoded raftpb.ConfChangeV2
	err := proto.Unmarshal(bytes, &decoded)
	*c = changeOf(&decoded)
	return err
}

func changeOf(c *raftpb.ConfChangeV2) ConfChangeV2 {
	return ConfChangeV2{c.GetTransition(), convertAll(c.Changes, singleChangeOf), c.Context}
}

func decodeOldChange(data []byte) ConfChangeV2 {
	var change raftpb.ConfChange
	must(proto.Unmarshal(data, &change))
	return changeOf(change.AsV2())
}

type SnapshotMetadata struct {
	ConfState   ConfState
	Index, Term uint64
}

type Snapshot struct {
	Data     []byte
	Metadata SnapshotMetadata
}

func snapshotOf(s *raftpb.Snapshot) Snapshot {
	m := s.GetMetadata()
	return Snapshot{s.GetData(), SnapshotMetadata{confStateOf(m.GetConfState()), m.GetIndex(), m.GetTerm()}}
}

func (s Snapshot) toProto() *raftpb.Snapshot {
	m := &s.Metadata
	return &raftpb.Snapshot{Data: s.Data,
		Metadata: &raftpb.SnapshotMetadata{ConfState: m.ConfState.toProto(), Index: &m.Index, Term: &m.Term}}
}

// Message has copies of the fields that the adapter reads. The original is what travels.
type Message struct {
	Type     raftpb.MessageType
	From, To uint64
	Snapshot *Snapshot // if not nil, it replaces the original's
	original *raftpb.Message
}

func messageOf(m *raftpb.Message) Message {
	return Message{Type: m.GetType(), From: m.GetFrom(), To: m.GetTo(), original: m}
}

func (m *Message) Marshal() ([]byte, error) {
	if m.Snapshot != nil {
		m.original.Snapshot = m.Snapshot.toProto()
	}
	return proto.Marshal(m.original)
}

func (m *Message) Unmarshal(bytes []byte) error {
	var decoded raftpb.Message
	err := proto.Unmarshal(bytes, &decoded)
	*m = messageOf(&decoded)
	return err
}

// --- the storage -------------------------------------------------------------

type MemoryStorage struct{ *raft.MemoryStorage }

func newMemoryStorage() *MemoryStorage { return &MemoryStorage{raft.NewMemoryStorage()} }

func (s *MemoryStorage) InitialState() (HardState, ConfState, error) {
	state, members, err := s.MemoryStorage.InitialState()
	return hardStateOf(state), confStateOf(members), err
}

func (s *MemoryStorage) SetHardState(state HardState) error {
	return s.MemoryStorage.SetHardState(state.toProto())
}

func (s *MemoryStorage) Append(entries []Entry) error {
	return s.MemoryStorage.Append(convertAll(entries, Entry.toProto))
}

func (s *MemoryStorage) Snapshot() (Snapshot, error) {
	snapshot, err := s.MemoryStorage.Snapshot()
	return snapshotOf(snapshot), err
}

func (s *MemoryStorage) ApplySnapshot(snapshot Snapshot) error {
	return s.MemoryStorage.ApplySnapshot(snapshot.toProto())
}

func (s *MemoryStorage) CreateSnapshot(index uint64, members *ConfState, data []byte) (Snapshot, error) {
	snapshot, err := s.MemoryStorage.CreateSnapshot(index, members.toProto(), data)
	return snapshotOf(snapshot), err
}

// libraryStorage is a disk as the library reads it.
type libraryStorage struct {
	*raft.MemoryStorage
	disk *disk
}

func (s libraryStorage) InitialState() (*raftpb.HardState, *raftpb.ConfState, error) {
	state, members, err := s.disk.InitialState()
	return state.toProto(), members.toProto(), err
}

// --- the node ----------------------------------------------------------------

type BasicStatus struct {
	HardState
	raft.SoftState
	Applied, LeadTransferee uint64
}

// Ready hides some fields of the library's Ready behind their plain values.
type Ready struct {
	raft.Ready
	Entries, CommittedEntries []Entry
	Snapshot                  Snapshot
	Messages                  []Message
}

type RawNode struct{ *raft.RawNode }

func newRawNode(config *raft.Config, storage *disk) (*RawNode, error) {
	config.Storage = libraryStorage{storage.MemoryStorage.MemoryStorage, storage}
	node, err := raft.NewRawNode(config)
	return &RawNode{node}, err
}

func (n *RawNode) BasicStatus() BasicStatus {
	status := n.RawNode.BasicStatus()
	return BasicStatus{hardStateOf(status.HardState), status.SoftState, status.Applied, status.LeadTransferee}
}

func (n *RawNode) Step(message Message) error { return n.RawNode.Step(message.original) }

func (n *RawNode) ProposeConfChange(change ConfChangeV2) error {
	return n.RawNode.ProposeConfChange(change.toProto())
}

func (n *node) proposeOldChange(change ConfChangeSingle, context []byte) error {
	return n.raft.RawNode.ProposeConfChange(&raftpb.ConfChange{
		Id: proto.Uint64(oldChangeID), Type: &change.Type, NodeId: &change.NodeID, Context: context})
}

func (n *RawNode) ApplyConfChange(change ConfChangeV2) *ConfState {
	members := confStateOf(n.RawNode.ApplyConfChange(change.toProto()))
	return &members
}

func (n *RawNode) Ready() Ready {
	ready := n.RawNode.Ready()
	return Ready{
		Ready:            ready,
		Entries:          convertAll(ready.Entries, entryOf),
		CommittedEntries: convertAll(ready.CommittedEntries, entryOf),
		Snapshot:         snapshotOf(ready.Snapshot),
		Messages:         convertAll(ready.Messages, messageOf),
	}
}

func (n *RawNode) Advance(ready Ready) { n.RawNode.Advance(ready.Ready) }
