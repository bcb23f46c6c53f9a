// Runs etcd's RawNode as a node of raftsim, with fixed members and without snapshots.
package main

import (
	"fmt"
	"raftsim"
	"time"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

type server struct {
	*raft.MemoryStorage
	members pb.ConfState
	shown   raftsim.State // as of the last Ready
}

// A record is what one Ready asks to store.
type record struct {
	State   pb.HardState
	Entries []pb.Entry
}

func (s *server) InitialState() (pb.HardState, pb.ConfState, error) {
	state, _, err := s.MemoryStorage.InitialState()
	return state, s.members, err
}

func (s *server) keep(r record) {
	s.SetHardState(r.State)
	s.Append(r.Entries)
	s.shown.Term, s.shown.Vote, s.shown.Commit = r.State.Term, int(r.State.Vote), r.State.Commit
	for _, e := range r.Entries {
		s.shown.Last = e.Index
	}
}

func start(n *raftsim.Node) raftsim.Raft {
	s := &server{MemoryStorage: raft.NewMemoryStorage()}
	for _, id := range n.Members.Voters {
		s.members.Voters = append(s.members.Voters, uint64(id))
	}
	s.shown.Entry = func(i uint64) raftsim.Entry {
		entries, _ := s.Entries(i, i+1, 0)
		return raftsim.Entry{Term: entries[0].Term, Command: string(entries[0].Data)}
	}
	keys := n.Keys("")
	for _, key := range keys {
		var r record
		raftsim.Decode(n.Load(key), &r)
		s.keep(r)
	}
	node, _ := raft.NewRawNode(&raft.Config{ID: uint64(n.ID), Storage: s, ElectionTick: 6, HeartbeatTick: 2,
		MaxSizePerMsg: 1 << 16, MaxInflightMsgs: 16, DisableProposalForwarding: true})

	inputs, ticks := make(chan func()), time.Tick(n.ElectionMin/6)
	go func() {
		for count := len(keys); ; {
			for !node.HasReady() {
				select {
				case <-ticks:
					node.Tick()
				case input := <-inputs:
					input()
				}
			}
			ready, status := node.Ready(), node.BasicStatus()
			r := record{status.HardState, ready.Entries}
			s.keep(r)
			s.shown.Leads, s.shown.Leader = status.RaftState == raft.StateLeader, int(status.Lead)
			if ready.MustSync {
				bytes, _ := raftsim.Encode(r)
				n.Store(raftsim.Set(fmt.Sprintf("%09d", count), bytes))
				n.Sync()
				count++
			}
			for _, m := range ready.Messages {
				body, _ := m.Marshal()
				n.Send(int(m.To), &raftsim.Message{Label: m.Type.String(), Body: body})
			}
			for _, e := range ready.CommittedEntries {
				n.Applied(e.Index, string(e.Data))
			}
			node.Advance(ready)
		}
	}()
	return raftsim.Raft{
		State: func() raftsim.State { return s.shown },
		Propose: func(command string) bool {
			result := make(chan error)
			inputs <- func() { result <- node.Propose([]byte(command)) }
			return <-result == nil
		},
		Serve: func(_ int, got *raftsim.Message) *raftsim.Message {
			var m pb.Message
			m.Unmarshal(got.Body)
			inputs <- func() { node.Step(m) }
			return nil
		},
	}
}

func main() { raftsim.Run(raftsim.Options{Storage: "synced", MinNodes: 2}, start) }
