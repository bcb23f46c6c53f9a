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

// network has the node's sockets. The port in an address tells the node, unless
// Options.NodeOfHost knows the host.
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
	peer endpoint // that it is connected to

	listens   bool
	accepted  []*connection
	conn      *connection
	datagrams []*datagram
}

type endpoint struct{ node, port int }

type datagram struct {
	From, To int // ports
	Data     []byte
	sender   int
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

// ipOf returns an address that contains the node's number, if hosts tell nodes apart.
func (nw *network) ipOf(node int) [4]byte {
	if nw.node.options.NodeOfHost == nil || node < 1 || node > nw.node.Nodes {
		return [4]byte{127, 0, 0, 1}
	}
	return [4]byte{127, 1, 0, byte(node)}
}

func (nw *network) nodeOfHost(host string) (node int) {
	if _, err := fmt.Sscanf(host, "127.1.0.%d", &node); err != nil && nw.node.options.NodeOfHost != nil {
		node = nw.node.options.NodeOfHost(host)
	}
	return node
}

func (nw *network) resolve(host string) [4]byte { return nw.ipOf(nw.nodeOfHost(host)) }

func readPort(address uintptr) int { return int(binary.BigEndian.Uint16(memory(address, 4)[2:])) }

// readAddress gives the node 0 if the address belongs to none.
func (nw *network) readAddress(address uintptr) endpoint {
	at, options := endpoint{port: readPort(address)}, &nw.node.options
	if ip := memory(address, 8)[4:]; options.NodeOfHost != nil {
		at.node = nw.nodeOfHost(fmt.Sprintf("%d.%d.%d.%d", ip[0], ip[1], ip[2], ip[3]))
	}
	if at.node == 0 && options.NodeOfPort != nil {
		at.node = options.NodeOfPort(at.port)
	} else if at.node == 0 {
		at.node = at.port % 100
	}
	if at.node < 1 || at.node > nw.node.Nodes {
		at.node = 0
	}
	return at
}

func (nw *network) writeAddress(address uintptr, at endpoint) {
	in := (*syscall.RawSockaddrInet4)(pointer(address))
	*in = syscall.RawSockaddrInet4{Family: syscall.AF_INET, Addr: nw.ipOf(at.node)}
	binary.BigEndian.PutUint16(memory(address, 4)[2:], uint16(at.port))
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
		return 0, s.connect(s.readAddress(a[1]))
	case syscall.SYS_GETSOCKNAME:
		s.writeAddress(a[1], endpoint{s.node.ID, s.port})
	case syscall.SYS_GETPEERNAME:
		if s.peer.node == 0 {
			return 0, syscall.ENOTCONN
		}
		s.writeAddress(a[1], s.peer)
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
func (s *socket) connect(to endpoint) errno {
	if to.node == 0 {
		Fail("the program connects to port %d, which belongs to no node. Give it the addresses "+
			"of Node.Address, or set Options.NodeOfPort or NodeOfHost", to.port)
	}
	if s.peer = to; s.stream {
		s.conn = s.dial(to.node, to.port)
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
	peer := endpoint{c.peer, c.ownPort()}
	c.fd = s.node.kernel.open(&socket{network: s.network, binding: s.binding, peer: peer, conn: c})
	s.writeAddress(address, peer)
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
		s.writeAddress(address, endpoint{d.sender, d.From})
	}
	return uintptr(copy(b, d.Data)), 0
}

func (s *socket) writeDatagram(b []byte, address uintptr) errno {
	to := s.peer
	if address != 0 {
		to = s.readAddress(address)
	}
	if to.node == 0 {
		return syscall.EHOSTUNREACH
	}
	d := &datagram{From: s.port, To: to.port, Data: *copied(b)}
	s.node.send(&packet{To: to.node, Message: Message{Label: "udp"}, Datagram: d})
	return 0
}

func (nw *network) receive(from int, p *packet) {
	if d := p.Datagram; d != nil {
		if s := nw.bound[binding{port: d.To}]; s != nil {
			d.sender, s.datagrams = from, append(s.datagrams, d)
			wakePoller(s.fd)
		}
	}
	for i := range p.Segments {
		nw.receiveSegment(from, &p.Segments[i])
	}
}
