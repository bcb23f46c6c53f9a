//go:build raft.WithPreVote

package main

import (
	"raftsim"

	"github.com/hashicorp/raft"
)

// RequestPreVote sends a pre-vote RPC. hashicorp/raft, from 1.7 on, uses pre-vote if its transport
// has this method.
func (t *transport) RequestPreVote(to raft.ServerID, _ raft.ServerAddress,
	a *raft.RequestPreVoteRequest, r *raft.RequestPreVoteResponse) error {
	t.preVoteTerm = a.Term
	return t.call(to, &raftsim.Message{Kind: "pre_vote_request", Term: a.Term, LastTerm: a.LastLogTerm,
		LastIndex: a.LastLogIndex}, a, r)
}

func init() {
	features = append(features, "pre_vote")
	setPreVote = func(c *raft.Config, on bool) { c.PreVoteDisabled = !on }
	newRequestOfKind["pre_vote_request"] = func() interface{} { return new(raft.RequestPreVoteRequest) }
}
