//go:build raftsim

package raft

import (
	"raftsim"
	"time"
)

type calls struct{ *raftsim.Node }

func (c calls) Call(peer int, method string, args, reply interface{}) error {
	return c.Invoke(peer, method, args, reply)
}

func (s *Server) state() raftsim.State {
	return raftsim.State{
		Leads: s.leads, Term: uint64(s.term), Vote: s.vote,
		Commit: uint64(s.commit), Last: uint64(len(s.log) - 1),
		Entry: func(i uint64) raftsim.Entry {
			return raftsim.Entry{Term: uint64(s.log[i].Term), Command: s.log[i].Command}
		},
	}
}

func init() {
	timeout := [2]time.Duration{300 * time.Millisecond, 600 * time.Millisecond}
	raftsim.Run(raftsim.Options{ElectionTimeout: timeout}, func(n *raftsim.Node) raftsim.Raft {
		s := New(n.ID, n.Nodes, "raft.log", calls{n}, func(index int, command string) {
			n.Applied(uint64(index), command)
		})
		n.Export(s)
		return raftsim.Raft{State: s.state, Propose: s.Submit}
	})
}
