package main

import (
	"bytes"
	"errors"
	"io"
	"raftsim"
	"reflect"

	"github.com/hashicorp/raft"
)

// transport is hashicorp/raft's Transport. Each RPC is a call on raftsim's network.
type transport struct {
	node      *raftsim.Node
	store     *store
	rpcs      chan raft.RPC  // incoming requests, for the library's main loop
	heartbeat func(raft.RPC) // the library's handler for heartbeats, which bypasses that loop

	preVoteTerm uint64 // the last term for which the node has asked for pre-votes

	pipelineDepth int                                // see choices
	pipelines     int                                // how many the library has opened
	turns         map[pipelinePosition]chan struct{} // see turnOf
}

type snapshotRequest struct {
	*raft.InstallSnapshotRequest
	Data []byte // the whole snapshot
}

// call sends args as the body of m, which describes the RPC to raftsim, and waits to decode the
// reply.
func (t *transport) call(to raft.ServerID, m *raftsim.Message, args, reply interface{}) error {
	m.Body = encode(args)
	return decodeReply(t.node.Call(parseOrZero(string(to)), m, 0), reply)
}

func decodeReply(got *raftsim.Message, reply interface{}) error {
	if got == nil {
		return raftsim.ErrNoReply
	} else if got.Body == nil {
		return errors.New(got.Text)
	}
	decode(got.Body, reply)
	return nil
}

func (t *transport) AppendEntries(to raft.ServerID, _ raft.ServerAddress,
	a *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) error {
	return t.call(to, describeAppend(a), a, r)
}

func describeAppend(a *raft.AppendEntriesRequest) *raftsim.Message {
	return &raftsim.Message{Kind: "append_request", Term: a.Term, PrevTerm: a.PrevLogTerm,
		PrevIndex: a.PrevLogEntry, Entries: len(a.Entries), Commit: a.LeaderCommitIndex}
}

func (t *transport) RequestVote(to raft.ServerID, _ raft.ServerAddress,
	a *raft.RequestVoteRequest, r *raft.RequestVoteResponse) error {
	return t.call(to, &raftsim.Message{Kind: "vote_request", Term: a.Term, LastTerm: a.LastLogTerm,
		LastIndex: a.LastLogIndex, Transfer: a.LeadershipTransfer}, a, r)
}

func (t *transport) InstallSnapshot(to raft.ServerID, _ raft.ServerAddress,
	a *raft.InstallSnapshotRequest, r *raft.InstallSnapshotResponse, source io.Reader) error {
	data, _ := io.ReadAll(source)
	return t.call(to, &raftsim.Message{Kind: "install_request", Term: a.Term, LastTerm: a.LastLogTerm,
		LastIndex: a.LastLogIndex}, snapshotRequest{a, data}, r)
}

// The library's TimeoutNow has no term; the one here is only for the trace.
func (t *transport) TimeoutNow(to raft.ServerID, _ raft.ServerAddress,
	a *raft.TimeoutNowRequest, r *raft.TimeoutNowResponse) error {
	return t.call(to, &raftsim.Message{Kind: "timeout_now", Term: t.store.term}, a, r)
}

func (t *transport) LocalAddr() raft.ServerAddress {
	_, address := serverIDAndAddress(t.node.ID)
	return address
}

func (t *transport) Consumer() <-chan raft.RPC                               { return t.rpcs }
func (t *transport) EncodePeer(_ raft.ServerID, a raft.ServerAddress) []byte { return []byte(a) }
func (t *transport) DecodePeer(b []byte) raft.ServerAddress                  { return raft.ServerAddress(b) }
func (t *transport) SetHeartbeatHandler(handler func(raft.RPC))              { t.heartbeat = handler }

var newRequestOfKind = map[string]func() interface{}{
	"append_request": func() interface{} { return new(raft.AppendEntriesRequest) },
	"vote_request":   func() interface{} { return new(raft.RequestVoteRequest) },
	"timeout_now":    func() interface{} { return new(raft.TimeoutNowRequest) },
}

func decodeRPC(m *raftsim.Message) (rpc raft.RPC) {
	if m.Kind == "install_request" {
		var request snapshotRequest
		decode(m.Body, &request)
		return raft.RPC{Command: request.InstallSnapshotRequest, Reader: bytes.NewReader(request.Data)}
	}
	rpc.Command = newRequestOfKind[m.Kind]()
	decode(m.Body, rpc.Command)
	return rpc
}

// serve passes a request from another node to the library, and returns its reply.
func (t *transport) serve(_ int, m *raftsim.Message) *raftsim.Message {
	if m.Label == pipelineLabel {
		return t.servePipelined(m)
	}
	return t.handle(m, decodeRPC(m))
}

// handle passes rpc, which is the body of m, to the library, and waits for the reply.
func (t *transport) handle(m *raftsim.Message, rpc raft.RPC) *raftsim.Message {
	done := make(chan raft.RPCResponse, 1)
	rpc.RespChan = done
	if *fastHeartbeats && m.Kind == "append_request" && m.PrevIndex == 0 && m.Entries == 0 && m.Commit == 0 {
		t.heartbeat(rpc)
	} else {
		t.rpcs <- rpc
	}
	response := <-done
	if response.Error != nil {
		return &raftsim.Message{Label: "error", Text: response.Error.Error()}
	}
	reply := raftsim.Message{Label: "TimeoutNowResponse"}
	switch r := response.Response.(type) {
	case *raft.AppendEntriesResponse:
		reply = raftsim.Message{Kind: "append_response", Term: r.Term, Granted: r.Success,
			Match: m.PrevIndex + uint64(m.Entries)}
	case *raft.RequestVoteResponse:
		reply = raftsim.Message{Kind: "vote_response", Term: r.Term, Granted: r.Granted}
	case *raft.InstallSnapshotResponse:
		reply = raftsim.Message{Kind: "install_response", Term: r.Term, Granted: r.Success, Match: m.LastIndex}
	}
	if m.Kind == "pre_vote_request" { // older versions lack the type of this response
		r := reflect.ValueOf(response.Response).Elem()
		reply = raftsim.Message{Kind: "pre_vote_response", Term: r.FieldByName("Term").Uint(),
			Granted: r.FieldByName("Granted").Bool()}
	}
	reply.Body = encode(response.Response)
	return &reply
}
