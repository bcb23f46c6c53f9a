package raftsim

import (
	"bytes"
	"syscall"
	"unsafe"

	"raftsim/tracing"
)

// A shadow is a fork of the node's process that repeats one step, and traces it.
//
// The process itself must not trace. The garbage of that would move its next collection, and
// with it the order of goroutines, and a State may have effects or fail between two statements.
// So it runs the step as ever, allocates nothing more, and passes each line from and to raftsim on
// to the shadow. The shadow's trace counts only if it would have written the same lines.
type shadow struct {
	exists, isSelf bool    // whether this process has a shadow, and whether it is one
	process, fd    uintptr // the shadow's process ID, and the socket between the two

	size   uint64        // the byte count that precedes each message on the socket
	buffer [1 << 12]byte // for copying the shadow's trace to raftsim without allocating
}

// tracingKey in an input asks for a trace of that step.
var tracingKey = []byte(`,"watch":true`)

// begin returns the input without tracingKey. If it had the key, begin forks the shadow, and
// returns in both. The shadow closes outputFD, the pipe to raftsim.
func (s *shadow) begin(line []byte, outputFD uintptr) []byte {
	at := bytes.Index(line, tracingKey)
	if at < 0 {
		return line
	}
	line = append(line[:at], line[at+len(tracingKey):]...)
	ends := (*[2]int32)(unsafe.Pointer(&s.size))
	if _, _, err := realCall(syscall.SYS_SOCKETPAIR, syscall.AF_UNIX, syscall.SOCK_STREAM, 0, uintptr(unsafe.Pointer(ends)), 0, 0); err != 0 {
		return line
	}
	process, _, err := realCall(syscall.SYS_CLONE, uintptr(syscall.SIGCHLD), 0, 0, 0, 0, 0)
	own, other := uintptr(ends[0]), uintptr(ends[1])
	switch {
	case err != 0:
		closeReal(own, other)
	case process != 0:
		closeReal(other)
		s.exists, s.process, s.fd = true, process, own
	default:
		closeReal(own, 0, 1, 2, outputFD)
		s.isSelf, s.fd = true, other
		startTicks()
		tracing.Begin()
	}
	return line
}

func closeReal(fds ...uintptr) {
	for _, fd := range fds {
		realCall(syscall.SYS_CLOSE, fd, 0, 0, 0, 0, 0)
	}
}

// move sends or receives b, by the system call trap, and returns false if the other process has
// ended.
func (s *shadow) move(trap uintptr, b []byte) bool {
	for len(b) > 0 {
		n, _, err := realCall(trap, s.fd, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)), syscall.MSG_NOSIGNAL, 0, 0)
		if err == 0 && n > 0 {
			b = b[n:]
		} else if err != syscall.EINTR {
			return false
		}
	}
	return true
}

// moveSize is move for s.size.
func (s *shadow) moveSize(trap uintptr) bool {
	return s.move(trap, (*[8]byte)(unsafe.Pointer(&s.size))[:])
}

// pass sends the bytes, preceded by their size, to the other process.
func (s *shadow) pass(b []byte) {
	if s.size = uint64(len(b)); s.moveSize(syscall.SYS_SENDTO) {
		s.move(syscall.SYS_SENDTO, b)
	}
}

// next returns, in the shadow, the next line that the real process has read or written.
func (s *shadow) next() []byte {
	if !s.moveSize(syscall.SYS_RECVFROM) {
		exit(0)
	}
	line := make([]byte, s.size)
	if !s.move(syscall.SYS_RECVFROM, line) {
		exit(0)
	}
	return line
}

// compare ends the shadow unless the real process has written the same line.
func (s *shadow) compare(line []byte) {
	if !bytes.Equal(line, s.next()) {
		exit(0)
	}
}

// report sends the trace to the real process if the shadow's output equals its output, and exits.
func (s *shadow) report(output []byte) {
	s.compare(output)
	s.pass(tracing.End())
	exit(0)
}

// complete writes the real process's output to p, with the shadow's trace if one comes, and reaps
// the shadow.
func (s *shadow) complete(output []byte, p *pipe) {
	s.pass(output)
	realCall(syscall.SYS_SHUTDOWN, s.fd, syscall.SHUT_WR, 0, 0, 0, 0)
	s.exists = false
	if s.moveSize(syscall.SYS_RECVFROM) && s.size > 0 {
		end := len(output) - len("}\n")
		p.write(output[:end])
		p.write(append(s.buffer[:0], `,"watched":`...))
		for part := s.buffer[:]; s.size > 0; s.size -= uint64(len(part)) {
			part = part[:min(s.size, uint64(len(part)))]
			if !s.move(syscall.SYS_RECVFROM, part) {
				exit(2)
			}
			p.write(part)
		}
		output = output[end:]
	}
	closeReal(s.fd)
	for err := syscall.EINTR; err == syscall.EINTR; {
		_, _, err = realCall(syscall.SYS_WAIT4, s.process, 0, 0, 0, 0, 0)
	}
	p.write(output)
}

// peek reads the Raft's state between two statements, for the trace.
func (n *Node) peek() tracing.State {
	state := n.raft.State()
	unlessHidden := func(name string, value int) int64 {
		if contains(n.options.Hides, name) {
			return tracing.Unknown
		}
		return int64(value)
	}
	role := map[string]int{"pre-candidate": 1, "candidate": 2, "leader": 3}
	if state.Role == "" && state.Leads {
		state.Role = "leader"
	}
	state.Last = max(state.Last, state.Snapshot.Index)
	return tracing.State{Term: int64(state.Term), Vote: unlessHidden("vote", state.Vote),
		Role: unlessHidden("role", role[state.Role]), Commit: unlessHidden("commit", int(state.Commit)),
		Applied: int64(state.Applied), Snapshot: state.Snapshot.Index, Last: state.Last,
		Entry: func(index uint64) tracing.Entry {
			entry := state.Entry(index)
			return tracing.Entry{Term: entry.Term, Command: entry.Command}
		}}
}
