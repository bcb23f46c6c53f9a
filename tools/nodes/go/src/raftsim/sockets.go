// Translates the program's system calls on TCP and UDP sockets to calls of raftsim's simulated
// network.

package raftsim

import (
	"encoding/binary"
	"fmt"
	"syscall"
)

const (
	// A listener on port 0 gets this port, plus the node, plus a multiple of 100.
	firstPort = 7000

	// From here on raftsim chooses ports, whose last two digits are the node.
	firstFreePort = 32800
)

// Address is where a node listens, by the default of Options.NodeOfPort.
func (n *Node) Address(id int) string { return fmt.Sprint("127.0.0.1:", firstPort+id) }

// An endpoint is an address as raftsim has it. The node is derived from the port, or by
// Options.NodeOfHost.
type endpoint struct{ node, port int }

func isNode(node int) bool { return node >= 1 && node <= theNode.Nodes }

// ipOf returns an address that contains the node's number, if hosts tell nodes apart.
func ipOf(node int) [4]byte {
	if theNode.options.NodeOfHost == nil || !isNode(node) {
		return [4]byte{127, 0, 0, 1}
	}
	return [4]byte{127, 1, 0, byte(node)}
}

// nodeOfHost returns the node that has this name or IP address, or 0 if the host does not tell.
func nodeOfHost(host string) (node int) {
	if theNode.options.NodeOfHost == nil {
		return 0
	} else if _, err := fmt.Sscanf(host, "127.1.0.%d", &node); err != nil {
		return theNode.options.NodeOfHost(host)
	}
	return node
}

// resolve returns the IPv4 address of a host name.
func resolve(host string) [4]byte { return ipOf(nodeOfHost(host)) }

// An address is a struct sockaddr_in: its family, its port and its host.
type address [8]byte

func (a *address) port() int { return int(binary.BigEndian.Uint16(a[2:])) }

// endpoint converts the address. The result's node is 0 if the address belongs to none.
func (a *address) endpoint() (e endpoint) {
	if a == nil {
		return e
	}
	if e.port = a.port(); theNode.options.NodeOfHost != nil {
		e.node = nodeOfHost(fmt.Sprintf("%d.%d.%d.%d", a[4], a[5], a[6], a[7]))
	}
	if e.node == 0 && theNode.options.NodeOfPort != nil {
		e.node = theNode.options.NodeOfPort(e.port)
	}
	if e.node == 0 && theNode.options.NodeOfPort == nil || !isNode(e.node) && e.port >= firstFreePort {
		e.node = e.port % 100
	}
	if !isNode(e.node) {
		e.node = 0
	}
	return e
}

func (a *address) set(e endpoint) {
	if ip := ipOf(e.node); a != nil {
		*a = address{syscall.AF_INET, 0, byte(e.port >> 8), byte(e.port), ip[0], ip[1], ip[2], ip[3]}
	}
}

func (v *lineReader) endpoint() endpoint { return endpoint{v.number(), v.number()} }

func refuseUnixSockets() (uintptr, errno) { return refuse("Unix sockets", "Use TCP or net.Pipe") }

// socket creates a socket, as a Linux without IPv6 and multipath TCP would.
func (k *kernel) socket(family, flags, protocol uintptr) (uintptr, errno) {
	const typeMask, multipath = 0xf, 262
	d := &descriptor{kind: kind(flags & typeMask), flags: syscall.O_RDWR | flags&syscall.SOCK_NONBLOCK}
	switch {
	case family == syscall.AF_UNIX:
		return refuseUnixSockets()
	case family == syscall.AF_INET6:
		return 0, syscall.EAFNOSUPPORT
	case family != syscall.AF_INET || d.kind != stream && d.kind != datagrams:
		return refuse("raw sockets", "Use TCP or UDP")
	case protocol == multipath:
		return 0, syscall.EPROTONOSUPPORT
	}
	fd, err := k.ask("socket", int(d.kind))
	return k.open(fd, err, d)
}

// callSocket handles system call number trap, with the arguments a, on raftsim's descriptor fd.
func (k *kernel) callSocket(trap uintptr, fd int, d *descriptor, a [6]uintptr) (uintptr, errno) {
	if d.kind != stream && d.kind != datagrams {
		return 0, syscall.ENOTSOCK
	}
	switch trap {
	case syscall.SYS_BIND:
		if k.peer(fd, d); d.port != 0 || d.wantsPort {
			return 0, syscall.EINVAL
		} else if port := pointerAt[address](a[1]).port(); port != 0 {
			return k.ask("bind", fd, port)
		}
		// a stream that dials must not take the port of Node.Address
		if d.wantsPort = true; d.kind == datagrams {
			k.choosePort(fd, d)
		}
	case syscall.SYS_LISTEN:
		k.choosePort(fd, d)
		_, err := k.ask("listen", fd, a[1])
		d.listens = d.listens || err == 0
		return 0, err
	case syscall.SYS_ACCEPT4:
		other, err := k.askWhenReady(fd, d, 0, "accept", fd)
		if err != 0 {
			return 0, err
		}
		from := k.reply.endpoint()
		pointerAt[address](a[1]).set(from)
		flags := syscall.O_RDWR | a[3]&syscall.SOCK_NONBLOCK
		return k.open(other, 0, &descriptor{kind: stream, flags: flags, port: d.port, caller: from.node})
	case syscall.SYS_CONNECT:
		return 0, k.connect(fd, d, pointerAt[address](a[1]).endpoint())
	case syscall.SYS_SHUTDOWN:
		if how := a[1]; d.promise != nil {
			return d.promise.add(func() { k.ask("shutdown", fd, how) })
		}
		return k.ask("shutdown", fd, a[1])
	case syscall.SYS_GETSOCKNAME:
		if k.choosePort(fd, d); d.port == 0 {
			k.peer(fd, d)
		}
		pointerAt[address](a[1]).set(endpoint{theNode.ID, d.port})
	case syscall.SYS_GETPEERNAME:
		peer := k.peer(fd, d)
		if peer.port == 0 {
			return 0, syscall.ENOTCONN
		}
		pointerAt[address](a[1]).set(peer)
	case syscall.SYS_SETSOCKOPT:
		return k.setOption(fd, d, a[1], a[2], a[3], a[4])
	case syscall.SYS_GETSOCKOPT:
		return k.getOption(fd, d, a[1], a[2], a[3], uintptr(*pointerAt[uint32](a[4])))
	case syscall.SYS_SENDTO:
		return k.write(fd, d, memory(a[1], a[2]), checkFlags(a[3]), pointerAt[address](a[4]).endpoint())
	case syscall.SYS_RECVFROM:
		data, err := k.read(fd, d, int(a[2]), checkFlags(a[3]))
		if err == 0 && d.kind == datagrams {
			pointerAt[address](a[4]).set(k.reply.endpoint())
		}
		return uintptr(copy(memory(a[1], a[2]), data)), err
	}
	return 0, 0
}

// checkFlags returns the MSG_ flags of a send or a receive, and ends the run if one is not
// simulated.
func checkFlags(flags uintptr) uintptr {
	if flags&(syscall.MSG_OOB|syscall.MSG_WAITALL|syscall.MSG_TRUNC|syscall.MSG_ERRQUEUE) != 0 {
		refuseCall("flags", flags)
	}
	return flags
}

// choosePort binds a socket that has asked for port 0 to the node's first free port.
func (k *kernel) choosePort(fd int, d *descriptor) {
	for port := firstPort + theNode.ID; d.wantsPort && port < firstFreePort; port += 100 {
		_, err := k.ask("bind", fd, port)
		d.wantsPort = err == syscall.EADDRINUSE
	}
}

// peer returns the socket's remote address, and stores its own port in d.
func (k *kernel) peer(fd int, d *descriptor) endpoint {
	k.ask("names", fd)
	if d.port = k.reply.number(); d.promise != nil {
		return d.dialed
	}
	return k.reply.endpoint()
}

func (k *kernel) setOption(fd int, d *descriptor, level, name, value, size uintptr) (uintptr, errno) {
	switch isOfSocket := level == syscall.SOL_SOCKET; {
	case isOfSocket && name == syscall.SO_LINGER && pointerAt[syscall.Linger](value).Onoff == 0:
		return k.ask("setsockopt", fd, level, name, -1)
	case isOfSocket && name == syscall.SO_LINGER:
		return k.ask("setsockopt", fd, level, name, int(pointerAt[syscall.Linger](value).Linger))
	case isOfSocket && (name == syscall.SO_RCVTIMEO || name == syscall.SO_SNDTIMEO) && !d.blocks(0):
		return 0, 0 // they only limit calls that block
	case size == 4:
		return k.ask("setsockopt", fd, level, name, int(*pointerAt[int32](value)))
	}
	return refuseCall("option", name)
}

func (k *kernel) getOption(fd int, d *descriptor, level, name, value, size uintptr) (uintptr, errno) {
	if size != 4 {
		return refuseCall("option", name)
	} else if level == syscall.SOL_SOCKET && name == syscall.SO_ERROR && (d.promise != nil || !k.has(fd, syscall.EPOLLERR)) {
		*pointerAt[int32](value) = 0
		return 0, 0
	}
	_, err := k.ask("getsockopt", fd, level, name)
	*pointerAt[int32](value) = int32(k.reply.number())
	return 0, err
}
