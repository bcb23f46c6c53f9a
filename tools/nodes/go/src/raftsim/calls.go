// Messages and RPCs between nodes, over raftsim's simulated network.

package raftsim

import (
	"errors"
	"reflect"
	"strings"
	"time"

	"raftsim/tracing"
)

// longestTrip caps a measured round trip, in election timeouts, so that a pause does not inflate
// timeouts.
const longestTrip = 4

// calls is a node's state for the RPCs that it makes and serves.
type calls struct {
	count    uint64             // the calls made so far
	waiting  map[uint64]*call   // the calls that wait for a reply, by number
	served   map[[2]uint64]bool // whether a request was served, by {caller, call's number}
	slowest  time.Duration      // the longest recent round trip, including late replies
	exported reflect.Value      // the value given to Export
}

// A call is an RPC that waits for its reply.
type call struct {
	timeout *alarm   // fires at the timeout, or early when the reply arrives
	reply   *Message // the answer; nil until it arrives
}

// ErrNoReply is the error of an Invoke whose request or reply did not arrive.
var ErrNoReply = errors.New("raftsim: no reply")

// Send sends a message, which may be lost, overtaken or delivered twice.
func (n *Node) Send(to int, m *Message) { n.send(&packet{To: to, Message: *m}) }

// Call sends a request, which is served at most once between restarts of the receiver.
// It returns the reply, or nil after the timeout. A timeout of 0 follows the speed
// of the network: a third of the election timeout, or twice a recent round trip.
func (n *Node) Call(to int, request *Message, timeout time.Duration) *Message {
	return n.call(&packet{To: to, Message: *request}, timeout)
}

// StartCall is a Call that returns when the request is sent. Call its result once, to wait for the
// reply.
func (n *Node) StartCall(to int, request *Message, timeout time.Duration) func() *Message {
	p := &packet{To: to, Message: *request}
	waiting := n.startCall(p, timeout)
	return func() *Message { return n.calls.await(p, waiting) }
}

func (n *Node) call(p *packet, timeout time.Duration) *Message {
	return n.calls.await(p, n.startCall(p, timeout))
}

func (n *Node) startCall(p *packet, timeout time.Duration) *call {
	c := &n.calls
	if timeout == 0 {
		timeout = max(n.ElectionMin/3, 2*c.slowest)
	}
	if c.count++; c.waiting == nil {
		c.waiting = map[uint64]*call{}
	}
	// A reply must not fit a call of another incarnation.
	p.Call, p.CalledAt = uint64(n.Life)*1e9+c.count, int(n.clock.now/1000)
	waiting := &call{timeout: n.clock.alarm(timeout)}
	c.waiting[p.Call] = waiting
	n.send(p)
	return waiting
}

func (c *calls) await(p *packet, waiting *call) *Message {
	<-waiting.timeout.rung
	delete(c.waiting, p.Call)
	return waiting.reply
}

func (n *Node) send(p *packet) {
	if p.Kind == "" {
		p.Kind = "other"
	}
	p.Body = append([]byte(nil), p.Body...)
	if p.To == n.ID {
		n.receive(n.ID, p)
	} else if p.To < 1 || p.To > n.Nodes {
		// An adapter that counts from 0 sends to node 0, but maybe not in its first message.
		failInvalid(n.step.hasSent && (p.To != 0 || n.step.hasReportedEntry),
			"a message is sent to node %d, but the nodes are 1 to %d", p.To, n.Nodes)
	} else {
		n.step.hasSent = true
		tracing.Sends(p.To, len(n.step.output.send), p.IsReply)
		n.step.output.send = append(n.step.output.send, p)
	}
}

func (n *Node) receive(from int, p *packet) {
	c := &n.calls
	switch key := [2]uint64{uint64(from), p.Call}; {
	case p.IsReply && p.Call/1e9 == uint64(n.Life):
		trip := min(time.Duration(n.clock.now-int64(p.CalledAt)*1000), longestTrip*n.ElectionMin)
		c.slowest = max(c.slowest-c.slowest/16, trip)
		if waiting := c.waiting[p.Call]; waiting != nil {
			waiting.reply = &p.Message
			n.clock.ring(waiting.timeout)
		}
	case !p.IsReply && !c.served[key]:
		if c.served == nil {
			c.served = map[[2]uint64]bool{}
		}
		c.served[key] = p.Call != 0
		go n.serve(from, p)
	}
}

func (n *Node) serve(from int, p *packet) {
	var reply *Message
	if p.Invokes {
		reply = n.serveInvoke(&p.Message)
	} else if n.raft.Serve != nil {
		reply = n.raft.Serve(from, &p.Message)
	} else if !n.step.starting {
		Fail("a message has arrived, and the raftsim.Raft needs the function Serve for it")
	}
	if reply != nil && p.Call != 0 {
		n.send(&packet{To: from, Message: *reply, Call: p.Call, CalledAt: p.CalledAt, IsReply: true, requestTerm: p.Term})
	}
}

// Export lets other nodes Invoke the methods of a value. They have the form
// Method(args A, reply *R), with or without an error as the result.
func (n *Node) Export(value interface{}) { n.calls.exported = reflect.ValueOf(value) }

// Invoke calls a method that another node has exported, as net/rpc does: with
// arguments in gob, and "Raft.Vote" or "Vote" as the name. It returns ErrNoReply
// after the default timeout of Call, and also if the method returns an error.
func (n *Node) Invoke(to int, method string, args, reply interface{}) error {
	request := n.describe(method[strings.LastIndex(method, ".")+1:], args, nil)
	request.Body = encode(args)
	got := n.call(&packet{To: to, Message: *request, Invokes: true}, 0)
	if got == nil {
		return ErrNoReply
	}
	decode(got.Body, reply)
	return nil
}

func (n *Node) serveInvoke(request *Message) *Message {
	var method reflect.Value
	if n.calls.exported.IsValid() {
		method = n.calls.exported.MethodByName(request.Label)
	}
	if !method.IsValid() && n.step.starting {
		return nil
	} else if !method.IsValid() || method.Type().NumIn() != 2 || method.Type().In(1).Kind() != reflect.Ptr {
		Fail("no value with a method %s(args, *reply) was given to Export", request.Label)
	}
	args, reply := reflect.New(method.Type().In(0)), reflect.New(method.Type().In(1).Elem())
	decode(request.Body, args.Interface())
	for _, result := range method.Call([]reflect.Value{args.Elem(), reply}) {
		if _, failed := result.Interface().(error); failed {
			return nil
		}
	}
	m := n.describe(request.Label, args.Elem().Interface(), reply.Interface())
	m.Body = encode(reply.Interface())
	return m
}

// describe returns the message, without a body, that shows a request (reply is nil) or a reply to
// raftsim.
func (n *Node) describe(method string, args, reply interface{}) *Message {
	var m Message
	if n.options.Describe != nil {
		m = n.options.Describe(args, reply)
	}
	m.Label = method
	return &m
}

func encode(value interface{}) []byte {
	b, err := Encode(value)
	if err != nil {
		failInvalid(false, "a %T cannot be sent: %v", value, err)
	}
	return b
}

func decode(body []byte, value interface{}) {
	if err := Decode(body, value); err != nil {
		failInvalid(false, "a %T cannot be received: %v", value, err)
	}
}
