package raftsim

import (
	"encoding/binary"
	"fmt"
	"syscall"
)

// A port that the program leaves open is this, plus the node, plus a multiple of
// 100.
const firstPort = 7000

// Address is where a node listens, by the default of Options.NodeOfPort.
func (n *Node) Address(id int) string { return fmt.Sprint("127.0.0.1:", firstPort+id) }

// network has the node's sockets. The host in an address is ignored: the port
// tells the node.
type network struct {
	node  *Node
	bound map[binding]*socket
	tcp
}

type binding struct {
	port   int
	stream bool
}

type socket struct {
	*network
	binding
	fd   int
	peer int // the port that it is connected to

	listens   bool
	accepted  []*connection
	conn      *connection
	datagrams []*datagram
}

type datagram struct {
	From, To int // ports
	Data     []byte
}

func (nw *network) socket(family, kind, protocol uintptr) (uintptr, errno) {
	const kindMask, multipath = 0xf, 262
	switch kind &= kindMask; {
	case family == syscall.AF_UNIX:
		return refuse("Unix sockets", "Use TCP or net.Pipe")
	case family != syscall.AF_INET:
		return 0, syscall.EAFNOSUPPORT
	case protocol == multipath || kind != syscall.SOCK_STREAM && kind != syscall.SOCK_DGRAM:
		return 0, syscall.EPROTONOSUPPORT
	}
	s := &socket{network: nw, binding: binding{stream: kind == syscall.SOCK_STREAM}}
	s.fd = nw.node.kernel.open(s)
	return uintptr(s.fd), 0
}

// owner is the node that has a port, or 0.
func (nw *network) owner(port int) int {
	id := port % 100
	if of := nw.node.options.NodeOfPort; of != nil {
		id = of(port)
	}
	if id < 1 || id > nw.node.Nodes {
		return 0
	}
	return id
}

func readPort(address uintptr) int { return int(binary.BigEndian.Uint16(memory(address, 4)[2:])) }

func writePort(address uintptr, port int) {
	in := (*syscall.RawSockaddrInet4)(pointer(address))
	*in = syscall.RawSockaddrInet4{Family: syscall.AF_INET, Addr: [4]byte{127, 0, 0, 1}}
	binary.BigEndian.PutUint16(memory(address, 4)[2:], uint16(port))
}

func (s *socket) bind(port int) errno {
	if s.bound == nil {
		s.bound = map[binding]*socket{}
	}
	if port == 0 {
		for port = firstPort + s.node.ID; s.bound[binding{port, s.stream}] != nil; {
			port += 100
		}
	} else if s.bound[binding{port, s.stream}] != nil {
		return syscall.EADDRINUSE
	}
	s.port = port
	s.bound[s.binding] = s
	return 0
}

func (s *socket) call(trap uintptr, a [6]uintptr) (uintptr, errno) {
	switch trap {
	case syscall.SYS_BIND:
		return 0, s.bind(readPort(a[1]))
	case syscall.SYS_LISTEN:
		s.listens = true
	case syscall.SYS_ACCEPT4:
		return s.accept(a[1])
	case syscall.SYS_CONNECT:
		return 0, s.connect(readPort(a[1]))
	case syscall.SYS_GETSOCKNAME:
		writePort(a[1], s.port)
	case syscall.SYS_GETPEERNAME:
		if s.peer == 0 {
			return 0, syscall.ENOTCONN
		}
		writePort(a[1], s.peer)
	case syscall.SYS_READ, syscall.SYS_RECVFROM:
		if s.conn != nil {
			return s.conn.read(memory(a[1], a[2]))
		}
		return s.readDatagram(memory(a[1], a[2]), a[4])
	case syscall.SYS_WRITE, syscall.SYS_SENDTO:
		if s.conn != nil {
			return a[2], s.conn.write(memory(a[1], a[2]))
		}
		return a[2], s.writeDatagram(memory(a[1], a[2]), a[4])
	case syscall.SYS_SHUTDOWN:
		if s.conn != nil && a[1] != syscall.SHUT_RD {
			s.conn.finish()
		}
	case syscall.SYS_CLOSE:
		s.close()
	default:
		return 0, syscall.EINVAL
	}
	return 0, 0
}

// connect succeeds at once, so that a Raft can dial while it starts.
func (s *socket) connect(port int) errno {
	to := s.owner(port)
	if to == 0 {
		Fail("the program connects to port %d, which belongs to no node. Give it the addresses "+
			"of Node.Address, or set Options.NodeOfPort", port)
	}
	if s.peer = port; s.stream {
		s.conn = s.dial(to, port)
		s.conn.fd, s.port = s.fd, s.conn.ownPort()
	} else if s.port == 0 {
		// A late reply must not reach the next socket, nor one of the next life.
		s.count++
		return s.bind(firstPort + s.node.ID + 100*int((s.node.Seed+s.count)%500+80))
	}
	return 0
}

func (s *socket) accept(address uintptr) (uintptr, errno) {
	if len(s.accepted) == 0 {
		return 0, syscall.EAGAIN
	}
	c := s.accepted[0]
	s.accepted = s.accepted[1:]
	c.fd = s.node.kernel.open(&socket{network: s.network, binding: s.binding, peer: c.ownPort(), conn: c})
	writePort(address, c.ownPort())
	return uintptr(c.fd), 0
}

func (s *socket) close() {
	if s.bound[s.binding] == s {
		delete(s.bound, s.binding)
	}
	for _, c := range append(s.accepted, s.conn) {
		if c != nil {
			c.close()
		}
	}
}

func (s *socket) readDatagram(b []byte, address uintptr) (uintptr, errno) {
	if len(s.datagrams) == 0 {
		return 0, syscall.EAGAIN
	}
	d := s.datagrams[0]
	if s.datagrams = s.datagrams[1:]; address != 0 {
		writePort(address, d.From)
	}
	return uintptr(copy(b, d.Data)), 0
}

func (s *socket) writeDatagram(b []byte, address uintptr) errno {
	d := &datagram{From: s.port, To: s.peer, Data: *copied(b)}
	if address != 0 {
		d.To = readPort(address)
	}
	to := s.owner(d.To)
	if to == 0 {
		return syscall.EHOSTUNREACH
	}
	s.node.send(&packet{To: to, Message: Message{Label: "udp"}, Datagram: d})
	return 0
}

func (nw *network) receive(from int, p *packet) {
	if d := p.Datagram; d != nil {
		if s := nw.bound[binding{port: d.To}]; s != nil {
			s.datagrams = append(s.datagrams, d)
			wakePoller(s.fd)
		}
	}
	for i := range p.Segments {
		nw.receiveSegment(from, &p.Segments[i])
	}
}
