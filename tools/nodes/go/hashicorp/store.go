package main

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"raftsim"
	"strconv"

	"github.com/hashicorp/raft"
)

// Keys on raftsim's disk.
const (
	termKey     = "CurrentTerm"
	voteTermKey = "LastVoteTerm" // the term of the last vote
	voteKey     = "LastVoteCand" // the candidate of the last vote
	logKey      = "log "         // a prefix, followed by the entry's index
	snapshotKey = "snapshot"     // the latest snapshot, in JSON
)

var errNotFound = errors.New("not found") // the library compares the text

// store is hashicorp/raft's log store, stable store and snapshot store, on raftsim's disk. As in
// BoltDB, each write is atomic, has to wait for the one before, and blocks until it is durable. A
// write that returns an error has changed nothing.
type store struct {
	choices
	node   *raftsim.Node
	writer chan struct{} // a lock: full during a write

	term, voteTerm    uint64 // cached values of termKey and voteTermKey
	vote              int    // the node ID under voteKey, or 0
	isVoteHalfWritten bool   // whether the vote's term is written, and its candidate not yet

	logs        map[uint64]*entry // the log entries, by index
	first, last uint64            // the range of indexes in logs; 0 if it is empty
	// by index, also after compaction: whether the entry is a no-op or a barrier
	isInternal map[uint64]bool

	snapshots map[string]*snapshot // the snapshots loaded or written since the node's start, by ID
	latest    *snapshot            // the snapshot that is on the disk, or nil
}

type entry struct {
	raft.Log
	reported raftsim.Entry // the entry as raftsim's checks see it
}

type snapshot struct {
	raft.SnapshotMeta
	Data  []byte // the serialized state machine
	store *store // the store that Close saves it in
}

func loadStore(n *raftsim.Node, chosen choices) *store {
	s := &store{choices: chosen, node: n, writer: make(chan struct{}, 1), logs: map[uint64]*entry{},
		snapshots: map[string]*snapshot{}}
	s.isInternal = map[uint64]bool{}
	for _, key := range n.Keys(logKey) {
		b := n.Load(key)
		s.cacheEntry(&raft.Log{Index: uint64(parseOrZero(key[len(logKey):])), Term: binary.BigEndian.Uint64(b),
			Type: raft.LogType(b[8]), Data: b[9:]})
	}
	if b := n.Load(snapshotKey); b != nil {
		must(json.Unmarshal(b, &s.latest))
		s.snapshots[s.latest.SnapshotMeta.ID] = s.latest
	}
	s.cacheTermAndVote()
	return s
}

// initialize stores the term, vote and log with which a test scenario starts the node.
func (s *store) initialize() {
	initial := &s.node.Initial
	s.SetUint64([]byte(termKey), initial.Term)
	if initial.Vote != 0 {
		s.SetUint64([]byte(voteTermKey), initial.Term)
		s.Set([]byte(voteKey), []byte(strconv.Itoa(initial.Vote)))
	}
	for i, e := range initial.Log {
		l := &raft.Log{Index: uint64(i + 1), Term: e.Term, Data: []byte(e.Command)}
		if e.Members != nil {
			l.Type, l.Data = raft.LogConfiguration, raft.EncodeConfiguration(toConfiguration(*e.Members))
		} else if e.Command == "" {
			l.Type = raft.LogNoop
		}
		s.StoreLog(l)
	}
}

// state returns the term, vote, log and snapshot position to report to raftsim.
func (s *store) state() raftsim.State {
	state := raftsim.State{Term: s.term, Entry: func(index uint64) raftsim.Entry { return s.logs[index].reported }}
	if s.voteTerm == s.term && !s.isVoteHalfWritten {
		state.Vote = s.vote
	}
	if s.latest != nil {
		state.Snapshot = raftsim.Position{Index: s.latest.Index, Term: s.latest.Term}
	}
	if s.logs[state.Snapshot.Index+1] != nil {
		state.Last = s.last
	}
	return state
}

// write calls `change` under the lock, stores the changes that it returns, and waits until they are
// durable.
func (s *store) write(change func() []raftsim.Change) error {
	s.writer <- struct{}{}
	err := s.node.Admit()
	if err == nil {
		s.node.Store(change()...)
		s.node.Sync()
	}
	<-s.writer
	return err
}

// --- the stable store

func (s *store) cacheTermAndVote() {
	s.term, _ = s.GetUint64([]byte(termKey))
	s.voteTerm, _ = s.GetUint64([]byte(voteTermKey))
	s.vote = parseOrZero(string(s.node.Load(voteKey)))
}

func (s *store) Set(key, value []byte) error {
	err := s.write(func() []raftsim.Change {
		s.node.Store(raftsim.Set(string(key), value))
		s.isVoteHalfWritten = string(key) == voteTermKey || s.isVoteHalfWritten && string(key) != voteKey
		s.cacheTermAndVote()
		return nil
	})
	if err != nil && string(key) == voteKey {
		// the library now takes the earlier candidate for its vote in this term
		s.isVoteHalfWritten = false
	}
	return err
}

func (s *store) Get(key []byte) ([]byte, error) {
	if value := s.node.Load(string(key)); value != nil {
		return value, nil
	}
	return nil, errNotFound
}

func (s *store) SetUint64(key []byte, value uint64) error {
	return s.Set(key, strconv.AppendUint(nil, value, 10))
}

func (s *store) GetUint64(key []byte) (uint64, error) {
	value, err := s.Get(key)
	return uint64(parseOrZero(string(value))), err
}

// --- the log store

func (s *store) cacheEntry(l *raft.Log) {
	e := &entry{Log: *l, reported: raftsim.Entry{Term: l.Term}}
	if l.Type == raft.LogConfiguration {
		e.reported.Members = toMembers(raft.DecodeConfiguration(l.Data))
	} else {
		e.reported.Command = string(l.Data)
	}
	s.isInternal[l.Index] = l.Type == raft.LogNoop || l.Type == raft.LogBarrier
	if s.logs[l.Index] = e; s.first == 0 || l.Index < s.first {
		s.first = l.Index
	}
	if l.Index > s.last {
		s.last = l.Index
	}
}

func (s *store) FirstIndex() (uint64, error) { return s.first, nil }
func (s *store) LastIndex() (uint64, error)  { return s.last, nil }
func (s *store) StoreLog(l *raft.Log) error  { return s.StoreLogs([]*raft.Log{l}) }

// IsMonotonic makes the library delete the whole log when it installs a snapshot, in the versions
// that ask.
func (s *store) IsMonotonic() bool { return s.isMonotonic }

func (s *store) GetLog(index uint64, l *raft.Log) error {
	if s.logs[index] == nil {
		return raft.ErrLogNotFound
	}
	*l = s.logs[index].Log
	return nil
}

func (s *store) StoreLogs(logs []*raft.Log) error {
	return s.write(func() (changes []raftsim.Change) {
		for _, l := range logs {
			s.cacheEntry(l)
			b := append(append(binary.BigEndian.AppendUint64(nil, l.Term), byte(l.Type)), l.Data...)
			changes = append(changes, raftsim.Set(logKey+strconv.FormatUint(l.Index, 10), b))
		}
		return changes
	})
}

func (s *store) DeleteRange(from, to uint64) error {
	return s.write(func() (changes []raftsim.Change) {
		for index := from; index <= to; index++ {
			if s.logs[index] != nil {
				delete(s.logs, index)
				changes = append(changes, raftsim.Delete(logKey+strconv.FormatUint(index, 10)))
			}
		}
		if len(s.logs) == 0 {
			s.first, s.last = 0, 0
			return changes
		}
		for s.logs[s.first] == nil {
			s.first++
		}
		for s.logs[s.last] == nil {
			s.last--
		}
		return changes
	})
}

// --- the snapshot store

func (s *store) Create(version raft.SnapshotVersion, index, term uint64, c raft.Configuration,
	configurationIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	return &snapshot{store: s, SnapshotMeta: raft.SnapshotMeta{Version: version, ID: fmt.Sprint(term, "-", index),
		Index: index, Term: term, Configuration: c, ConfigurationIndex: configurationIndex}}, nil
}

func (s *store) List() ([]*raft.SnapshotMeta, error) {
	if s.latest == nil {
		return nil, nil
	}
	return []*raft.SnapshotMeta{&s.latest.SnapshotMeta}, nil
}

func (s *store) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	return &s.snapshots[id].SnapshotMeta, io.NopCloser(bytes.NewReader(s.snapshots[id].Data)), nil
}

func (p *snapshot) ID() string    { return p.SnapshotMeta.ID }
func (p *snapshot) Cancel() error { return nil }

func (p *snapshot) Write(b []byte) (int, error) {
	p.Data = append(p.Data, b...)
	p.Size = int64(len(p.Data))
	return len(b), nil
}

// Close keeps the newer of two snapshots, as FileSnapshotStore does.
func (p *snapshot) Close() error {
	s := p.store
	if err := s.node.Admit(); err != nil {
		return err
	}
	s.snapshots[p.ID()] = p
	if s.latest == nil || p.Index >= s.latest.Index {
		b, _ := json.Marshal(p)
		s.latest = p
		s.node.Store(raftsim.Set(snapshotKey, b))
	}
	s.node.Sync()
	return nil
}
