package raftsim

import (
	"fmt"
	"syscall"
	"time"
)

// A connection that the program has closed gives up after so many repeats.
const closedRepeats = 3

// tcp makes streams of raftsim's messages, which can be lost, repeated and
// overtaken. Each message costs a step, so all that is due for a node travels
// together, and acknowledgements wait for data unless something was repeated.
type tcp struct {
	count       uint64
	connections []*connection // oldest first
	byName      map[name]*connection
	ended       map[name]bool
	resets      map[int][]segment
	repeats     map[int]*repeat
}

// A name tells a connection's end from all others of a run.
type name struct {
	peer   int
	number uint64 // given by the node that dialed
	dialed bool   // this end has dialed
}

// A segment carries the bytes of one direction from Offset on. The opening and
// the end of a direction count as one byte each.
type segment struct {
	Number uint64
	Port   int // from the end that dialed
	Life   int // the sender's
	Offset int
	Data   []byte
	Ends   bool
	Ack    int
	Again  bool
	Reset  bool
}

type connection struct {
	name
	port     int // that was dialed
	fd       int // 0 before it is accepted, and after it is closed
	peerLife int

	out         []byte // from acked on
	acked, sent int
	sentAt      int64 // when the first of out was sent last
	finished    bool  // the last byte of out is the end

	in       []byte
	received int
	early    []*segment
	owesAck  bool

	ended, isReset, closed bool
	repeated               int // since it was closed
}

// repeat is the timer for all connections to one node.
type repeat struct {
	timer *alarm
	wait  time.Duration
}

// ownPort returns the port of the end that dialed.
func (c *connection) ownPort() int { return 32768 + int(c.number%28000) }

func (t *tcp) add(c *connection) *connection {
	if t.byName == nil {
		t.byName, t.ended = map[name]*connection{}, map[name]bool{}
	}
	t.byName[c.name] = c
	t.connections = append(t.connections, c)
	return c
}

func (nw *network) dial(to, port int) *connection {
	nw.count++
	number := uint64(nw.node.Life)*1e9 + nw.count
	return nw.add(&connection{name: name{to, number, true}, port: port, out: []byte{0}})
}

func (c *connection) read(b []byte) (uintptr, errno) {
	size := copy(b, c.in)
	c.in = c.in[size:]
	switch {
	case size > 0 || c.ended:
		return uintptr(size), 0
	case c.isReset:
		return 0, syscall.ECONNRESET
	}
	return 0, syscall.EAGAIN
}

func (c *connection) write(b []byte) errno {
	if c.isReset || c.finished {
		return syscall.EPIPE
	}
	c.out = append(c.out, b...)
	if c.peer == the.ID {
		the.kernel.network.flushOwn()
	}
	return 0
}

func (c *connection) finish() {
	if !c.finished {
		c.out, c.finished = append(c.out, 0), true
	}
	if c.peer == the.ID {
		the.kernel.network.flushOwn()
	}
}

func (c *connection) close() {
	c.closed, c.fd = true, 0
	c.finish()
}

// take accepts a segment that leaves no gap.
func (c *connection) take(s *segment) bool {
	if s.Offset > c.received {
		return false
	}
	if end := s.Offset + len(s.Data); end > c.received {
		data := s.Data[c.received-s.Offset:]
		if c.received == 0 && !c.dialed {
			data = data[1:]
		}
		if c.received, c.ended = end, s.Ends; s.Ends {
			data = data[:len(data)-1]
		}
		c.in = append(c.in, data...)
	}
	return true
}

// connection returns the one of a segment, which it may open, or nil to drop the segment.
func (nw *network) connection(from int, s *segment) *connection {
	key := name{from, s.Number, s.Port == 0}
	c := nw.byName[key]
	switch {
	case c != nil && (c.peerLife == 0 || c.peerLife == s.Life || s.Reset):
		return c
	case s.Reset:
	case c == nil && !key.dialed && !nw.ended[key] && s.Ack == 0:
		// Until something listens, the other end repeats itself.
		if l := nw.bound[binding{s.Port, true}]; l != nil && l.listens {
			c = nw.add(&connection{name: key, port: s.Port})
			l.accepted = append(l.accepted, c)
			wakePoller(l.fd)
			return c
		}
	case !nw.ended[key] || s.Again:
		reset := segment{Number: s.Number, Reset: true}
		if key.dialed {
			reset.Port = 1
		}
		if nw.resets == nil {
			nw.resets = map[int][]segment{}
		}
		nw.resets[from] = append(nw.resets[from], reset)
	}
	return nil
}

func (nw *network) receiveSegment(from int, s *segment) {
	if r := nw.repeats[from]; r != nil {
		r.wait = 0
	}
	c := nw.connection(from, s)
	if c == nil {
		return
	}
	if c.isReset = c.isReset || s.Reset; !s.Reset {
		c.peerLife, c.owesAck = s.Life, c.owesAck || s.Again
		if s.Ack > c.acked {
			c.out, c.acked, c.sentAt = c.out[s.Ack-c.acked:], s.Ack, nw.node.clock.now
		}
		c.early = append(c.early, s)
		for i := 0; i < len(c.early); i++ {
			if c.take(c.early[i]) {
				c.early, i = append(c.early[:i], c.early[i+1:]...), -1
			}
		}
	}
	wakePoller(c.fd)
}

// segment returns what is new, or all that is not acknowledged.
func (c *connection) segment(again bool) segment {
	s := segment{Number: c.number, Life: the.Life, Offset: c.sent, Ack: c.received, Again: again}
	if again || c.sent == c.acked {
		s.Offset, c.sentAt = c.acked, the.clock.now
	}
	if c.dialed {
		s.Port = c.port
	}
	s.Data = c.out[s.Offset-c.acked:]
	s.Ends = c.finished && len(s.Data) > 0
	c.sent, c.owesAck = c.acked+len(c.out), false
	return s
}

// flushOwn passes on what a node sends to itself, where nothing is lost.
func (nw *network) flushOwn() {
	for i := 0; i < len(nw.connections); i++ {
		if c := nw.connections[i]; c.peer == nw.node.ID && c.sent < c.acked+len(c.out) {
			s := c.segment(false)
			nw.receiveSegment(c.peer, &s)
			if other := nw.byName[name{c.peer, c.number, !c.dialed}]; other == nil {
				c.isReset = true
				wakePoller(c.fd)
			}
			c.out, c.acked = nil, c.sent
		}
	}
}

// flush sends what the step has left, and repeats what is overdue.
func (nw *network) flush() {
	if len(nw.connections) == 0 && len(nw.resets) == 0 {
		return
	}
	open := nw.connections[:0]
	for _, c := range nw.connections {
		if c.isReset || c.closed && (len(c.out) == 0 || c.repeated > closedRepeats) {
			delete(nw.byName, c.name)
			nw.ended[c.name] = true
		} else {
			open = append(open, c)
		}
	}
	nw.connections = open
	for peer := 1; peer <= nw.node.Nodes; peer++ {
		if peer != nw.node.ID {
			nw.flushTo(peer)
		}
	}
	nw.resets = nil
}

func (nw *network) flushTo(peer int) {
	n := nw.node
	if nw.repeats[peer] == nil {
		if nw.repeats == nil {
			nw.repeats = map[int]*repeat{}
		}
		nw.repeats[peer] = &repeat{}
	}
	r, patience := nw.repeats[peer], n.ElectionMin/4
	isDue := r.timer != nil && r.timer.at <= n.clock.now
	segments, size, oldest := nw.resets[peer], 0, never
	for _, c := range nw.connections {
		if c.peer != peer {
			continue
		}
		again := isDue && c.sent > c.acked && c.sentAt+int64(patience) <= n.clock.now
		if again || c.owesAck || c.sent < c.acked+len(c.out) {
			segments = append(segments, c.segment(again))
			size += len(segments[len(segments)-1].Data)
		}
		if again && c.closed {
			c.repeated++
		}
		if again && r.wait < 3*patience {
			r.wait += patience / 2 // until the node is heard again
		}
		if len(c.out) > 0 && c.sentAt < oldest {
			oldest = c.sentAt
		}
	}
	if r.timer != nil && (isDue || oldest == never) {
		n.clock.ring(r.timer)
		r.timer = nil
	}
	if r.timer == nil && oldest != never {
		r.timer = n.clock.alarm(time.Duration(oldest-n.clock.now) + patience + r.wait)
	}
	if len(segments) > 0 {
		n.send(&packet{To: peer, Message: Message{Label: "tcp", Text: fmt.Sprint(size, " bytes")}, Segments: segments})
	}
}
