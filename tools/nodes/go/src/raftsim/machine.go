package raftsim

import (
	"bytes"
	"encoding/hex"
	"strconv"
	"syscall"
)

// The events of poll(2) for which a read or a write does not give EAGAIN.
const (
	readable = syscall.EPOLLIN | syscall.EPOLLERR | syscall.EPOLLHUP
	writable = syscall.EPOLLOUT | syscall.EPOLLERR | syscall.EPOLLHUP
)

// machine is the client of the OS that raftsim simulates for this node, with its files and sockets.
// Each call is a line of JSON on the pipe to raftsim. Descriptors are raftsim's here, and so count
// from 0.
type machine struct {
	line  []byte     // the buffer for a call
	reply lineReader // the unread part of the last call's reply; valid until another goroutine runs

	events []int // the poll(2) events of each descriptor
	// the descriptors with new events, whose goroutines have not been woken yet
	changed []int
	waiting []chan struct{} // a channel for each goroutine in await
	// the channel for the result of each pending disk call, by the call's number
	tickets map[int]chan int

	stub *stubMachine // the stand-in OS of a program that runs without the simulator; otherwise nil
}

// lineReader is the part of a line that has not been read.
type lineReader []byte

// number consumes the next integer, and returns 0 if none is left.
func (v *lineReader) number() (value int) {
	rest := bytes.TrimLeft(*v, ",[]\n")
	digits := bytes.TrimPrefix(rest, []byte("-"))
	isNegative := len(digits) < len(rest)
	for ; len(digits) > 0 && digits[0] >= '0' && digits[0] <= '9'; digits = digits[1:] {
		value = value*10 + int(digits[0]-'0')
	}
	*v = digits
	if isNegative {
		return -value
	}
	return value
}

// between consumes the next list or string, and returns what lies between its two delimiters.
func (v *lineReader) between(opening, closing byte) lineReader {
	rest := (*v)[bytes.IndexByte(*v, opening)+1:]
	size := bytes.IndexByte(rest, closing)
	*v = rest[size+1:]
	return lineReader(rest[:size])
}

// data consumes the next string, and decodes its hexadecimal digits in place.
func (v *lineReader) data() []byte {
	digits := v.between('"', '"')
	size, _ := hex.Decode(digits, digits)
	return digits[:size]
}

// ask makes the call `name` with int, uintptr or []byte arguments. Others run while it waits for
// the disk.
func (m *machine) ask(name string, arguments ...interface{}) (uintptr, errno) {
	if m.stub != nil {
		m.reply = m.stub.respond(name, arguments)
	} else {
		m.format(name, arguments)
		theNode.step.pipe.write(m.line)
		m.reply = theNode.step.pipe.readLine()
	}
	result := m.reply.number()
	m.takeEvents(m.reply.between('[', ']'))
	m.wake()
	if result == -int(syscall.EINPROGRESS) && m.reply[0] == ',' {
		done := make(chan int, 1)
		m.tickets[m.reply.number()] = done
		result = <-done
	}
	if result < 0 {
		return 0, errno(-result)
	}
	return uintptr(result), 0
}

// format writes a call into m.line as a JSON list, with bytes in hexadecimal.
func (m *machine) format(name string, arguments []interface{}) {
	line := append(append(append(m.line[:0], `["`...), name...), '"')
	for _, argument := range arguments {
		switch value := argument.(type) {
		case int:
			line = strconv.AppendInt(append(line, ','), int64(value), 10)
		case uintptr:
			line = strconv.AppendInt(append(line, ','), int64(value), 10)
		case []byte:
			start := len(line) + len(`,"`)
			line = append(append(line, `,"`...), make([]byte, 2*len(value))...)
			hex.Encode(line[start:], value)
			line = append(line, '"')
		}
	}
	m.line = append(line, "]\n"...)
}

// takeEvents records a list of pairs of a descriptor and its poll(2) events.
func (m *machine) takeEvents(ready lineReader) {
	for len(ready) > 0 {
		fd := ready.number()
		for len(m.events) <= fd {
			m.events = append(m.events, 0)
		}
		m.events[fd], m.changed = ready.number(), append(m.changed, fd)
	}
}

// has tells whether fd has any of the poll(2) events in the mask.
func (m *machine) has(fd, events int) bool { return fd < len(m.events) && m.events[fd]&events != 0 }

// wake resumes the goroutines that wait for the descriptors in m.changed.
func (m *machine) wake() {
	for _, fd := range m.changed {
		wakePoller(firstDescriptor+fd, m.has(fd, readable), m.has(fd, writable))
		m.notify()
	}
	m.changed = m.changed[:0]
}

// finish completes pending disk calls. done has pairs of a call's number and its result.
func (m *machine) finish(done []int) {
	for ; len(done) > 0; done = done[2:] {
		m.tickets[done[0]] <- done[1]
		delete(m.tickets, done[0])
	}
}

// await blocks until any descriptor has changed. Packages net and os wait in the runtime's poller
// instead.
func (m *machine) await() {
	changed := make(chan struct{})
	m.waiting = append(m.waiting, changed)
	<-changed
}

// notify wakes all goroutines in await.
func (m *machine) notify() {
	for _, changed := range m.waiting {
		close(changed)
	}
	m.waiting = nil
}
