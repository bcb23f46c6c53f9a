package main

import (
	"raftsim"
	"time"

	"github.com/hashicorp/raft"
)

// pipelineLabel marks a message whose body is a pipelinedRequest.
const pipelineLabel = "pipelined"

// A pipeline is a raft.AppendPipeline that behaves like NetworkTransport's on one TCP connection.
// The receiver handles its requests in order, and none after a lost one. Their results reach the
// library in order too.
type pipeline struct {
	transport *transport
	to        raft.ServerID
	next      pipelinePosition       // the position of the next request
	inFlight  chan struct{}          // holds one item for each request without a result
	results   chan raft.AppendFuture // the finished requests, for the library
	// closed when the library has taken the result of the latest request
	consumed chan struct{}
	closed   chan struct{}
}

// pipelinePosition identifies a request among those of all pipelines.
type pipelinePosition struct {
	Sender, Life int
	Pipeline     int // counts the pipelines of that incarnation
	Request      int // counts the requests of that pipeline, from 0
}

type pipelinedRequest struct {
	Position pipelinePosition
	*raft.AppendEntriesRequest
}

func (t *transport) AppendEntriesPipeline(to raft.ServerID, _ raft.ServerAddress) (raft.AppendPipeline, error) {
	if t.pipelineDepth == 0 {
		return nil, raft.ErrPipelineReplicationNotSupported
	}
	t.pipelines++
	return &pipeline{transport: t, to: to, next: pipelinePosition{t.node.ID, t.node.Life, t.pipelines, 0},
		inFlight: make(chan struct{}, t.pipelineDepth), results: make(chan raft.AppendFuture),
		closed: make(chan struct{})}, nil
}

func (p *pipeline) AppendEntries(a *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	m := describeAppend(a)
	m.Label, m.Body = pipelineLabel, encode(pipelinedRequest{p.next, a})
	await := p.transport.node.StartCall(parseOrZero(string(p.to)), m, 0)
	f := &appendFuture{start: time.Now(), request: a, response: r, done: make(chan struct{})}
	previous, consumed := p.consumed, make(chan struct{})
	p.consumed = consumed
	p.next.Request++
	p.inFlight <- struct{}{}
	go func() {
		f.err = decodeReply(await(), r)
		close(f.done)
		<-p.inFlight
		if previous != nil {
			<-previous
		}
		select {
		case p.results <- f:
		case <-p.closed:
		}
		close(consumed)
	}()
	p.inFlight <- struct{}{} // waits until there is room for another request
	<-p.inFlight
	return f, nil
}

func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.results }

func (p *pipeline) Close() error {
	close(p.closed)
	return nil
}

type appendFuture struct {
	start    time.Time
	request  *raft.AppendEntriesRequest
	response *raft.AppendEntriesResponse
	err      error
	done     chan struct{} // closed when response and err are final
}

func (f *appendFuture) Start() time.Time                      { return f.start }
func (f *appendFuture) Request() *raft.AppendEntriesRequest   { return f.request }
func (f *appendFuture) Response() *raft.AppendEntriesResponse { return f.response }

func (f *appendFuture) Error() error {
	<-f.done
	return f.err
}

// turnOf returns a channel that is closed when the request before this one has been handled.
func (t *transport) turnOf(position pipelinePosition) chan struct{} {
	// not at the start, because a map takes random numbers, and saved failures would not replay
	if t.turns == nil {
		t.turns = map[pipelinePosition]chan struct{}{}
	}
	if t.turns[position] == nil {
		t.turns[position] = make(chan struct{})
	}
	return t.turns[position]
}

// servePipelined handles a request in its turn. It drops the request if its turn does not come in
// time.
func (t *transport) servePipelined(m *raftsim.Message) *raftsim.Message {
	var request pipelinedRequest
	decode(m.Body, &request)
	position := request.Position
	if position.Request > 0 {
		timeout := time.NewTimer(t.node.ElectionMax)
		select {
		case <-t.turnOf(position):
			timeout.Stop()
			delete(t.turns, position)
		case <-timeout.C:
			return nil
		}
	}
	reply := t.handle(m, raft.RPC{Command: request.AppendEntriesRequest})
	position.Request++
	close(t.turnOf(position))
	return reply
}
