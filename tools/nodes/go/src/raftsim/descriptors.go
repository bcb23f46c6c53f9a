// Translates the program's system calls on file descriptors to calls of the OS that raftsim
// simulates.

package raftsim

import (
	"syscall"
	"unsafe"

	"raftsim/tracing"
)

const (
	// The number under which the program sees raftsim's descriptor 0. It is above the process's
	// real ones.
	firstDescriptor = 16

	// The most bytes in one write to a connection or pipe, which takes only what fits its buffer.
	offeredBytes = 1 << 16
)

type kind int // what a descriptor refers to

const (
	file      kind = iota // a file or a folder
	stream                // a TCP socket
	datagrams             // a UDP socket
	pipeEnd               // either end of a pipe
)

// A descriptor is the local state of an open file, socket or pipe. Duplicates share it.
type descriptor struct {
	kind  kind
	flags uintptr // the O_ flags that F_GETFL returns

	name    string           // the path by which a file was opened
	entries []syscall.Dirent // a folder's entries that are not yet read; nil before it is listed

	port      int      // a socket's local port; 0: not known
	listens   bool     // whether listen has succeeded on it
	wantsPort bool     // whether it was bound to port 0, and has no port yet
	dialed    endpoint // the node and port to which the socket has connected
	caller    int      // the node at the other end of an accepted connection; otherwise 0
	// the calls queued while a dial that was reported as successful awaits its handshake, or nil
	promise *promise
}

// open stores d for raftsim's new descriptor fd, and returns the program's number for it, unless
// err is set.
func (k *kernel) open(fd uintptr, err errno, d *descriptor) (uintptr, errno) {
	if err != 0 {
		return 0, err
	}
	for len(k.descriptors) <= int(fd) {
		k.descriptors = append(k.descriptors, nil)
	}
	k.descriptors[fd] = d
	return firstDescriptor + fd, 0
}

func (k *kernel) pipe(ends *[2]int32, flags uintptr) (uintptr, errno) {
	_, err := k.ask("pipe")
	for i, access := range []uintptr{syscall.O_RDONLY, syscall.O_WRONLY} {
		fd, _ := k.open(uintptr(k.reply.number()), err, &descriptor{kind: pipeEnd, flags: access | flags&syscall.O_NONBLOCK})
		ends[i] = int32(fd)
	}
	return 0, err
}

// A syscallHandler runs system call number trap, with the arguments a, on raftsim's descriptor fd.
type syscallHandler = func(trap uintptr, fd int, d *descriptor, a [6]uintptr) (uintptr, errno)

// withDescriptor looks up the descriptor in the first argument of system call `trap`, and calls
// handle.
func (k *kernel) withDescriptor(handle syscallHandler, trap uintptr, a [6]uintptr) (uintptr, errno) {
	if a[0] <= 2 {
		return callStandardStream(trap, a)
	} else if fd := a[0] - firstDescriptor; fd < uintptr(len(k.descriptors)) && k.descriptors[fd] != nil {
		return handle(trap, int(fd), k.descriptors[fd], a)
	}
	return 0, syscall.EBADF
}

// callStandardStream treats standard input, output and error as pipes. No input comes.
func callStandardStream(trap uintptr, a [6]uintptr) (uintptr, errno) {
	switch trap {
	case syscall.SYS_READ:
		select {}
	case syscall.SYS_WRITE:
		realCall(trap, 2, uintptr(unsafe.Pointer(pointerAt[byte](a[1]))), a[2], 0, 0, 0)
		return a[2], 0
	case syscall.SYS_FSTAT:
		*pointerAt[syscall.Stat_t](a[1]) = syscall.Stat_t{Mode: syscall.S_IFIFO | 0o600, Nlink: 1}
	case syscall.SYS_IOCTL:
		return 0, syscall.ENOTTY
	case syscall.SYS_LSEEK:
		return 0, syscall.ESPIPE
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
		return 0, syscall.EINVAL
	case syscall.SYS_FCNTL, syscall.SYS_CLOSE:
	default:
		return refuseCall("on descriptor", a[0])
	}
	return 0, 0
}

func (k *kernel) callDescriptor(trap uintptr, fd int, d *descriptor, a [6]uintptr) (uintptr, errno) {
	switch trap {
	case syscall.SYS_READ:
		data, err := k.read(fd, d, int(a[2]), 0)
		return uintptr(copy(memory(a[1], a[2]), data)), err
	case syscall.SYS_WRITE:
		return k.write(fd, d, memory(a[1], a[2]), 0, endpoint{})
	case syscall.SYS_WRITEV:
		var data []byte
		for _, part := range unsafe.Slice(pointerAt[syscall.Iovec](a[1]), a[2]) {
			data = append(data, unsafe.Slice(part.Base, part.Len)...)
		}
		return k.write(fd, d, data, 0, endpoint{})
	case syscall.SYS_CLOSE:
		k.descriptors[fd] = nil
		k.notify() // it may have held a lock
		if d.promise != nil {
			return d.promise.add(func() { k.ask("close", fd) })
		}
		return k.ask("close", fd)
	case syscall.SYS_DUP:
		return k.control(fd, d, syscall.F_DUPFD, 0)
	case syscall.SYS_FCNTL:
		return k.control(fd, d, a[1], a[2])
	}
	if a[1] == syscall.TCGETS || a[1] == syscall.TIOCGWINSZ { // ioctl is left
		return 0, syscall.ENOTTY
	} else if a[1] == syscall.TIOCINQ {
		size, err := k.ask("unread", fd)
		*pointerAt[int32](a[2]) = int32(size)
		return 0, err
	}
	return refuseCall("request", a[1])
}

type pollRequest struct {
	fd               int32  // the program's descriptor
	wanted, happened uint16 // masks of poll(2) events, as events and revents in struct pollfd
}

// poll is poll(2) without waiting, as libraries use it to see whether a connection has ended.
func (k *kernel) poll(requests []pollRequest) (count uintptr, _ errno) {
	const invalid = 0x20
	for i, request := range requests {
		happened, fd := invalid, int(request.fd)-firstDescriptor
		if request.fd <= 2 {
			happened = 0
		} else if fd >= 0 && fd < len(k.descriptors) && k.descriptors[fd] != nil {
			if happened = syscall.EPOLLIN | syscall.EPOLLOUT; k.descriptors[fd].kind != file {
				happened = k.events[fd]
			}
			happened &= int(request.wanted) | syscall.EPOLLERR | syscall.EPOLLHUP
		}
		if requests[i].happened = uint16(happened); happened != 0 {
			count++
		}
	}
	return count, 0
}

// control is fcntl. A process's own record locks never conflict.
func (k *kernel) control(fd int, d *descriptor, command, value uintptr) (uintptr, errno) {
	const lockOpenFile, awaitOpenFile, pipeBytes = 37, 38, 1 << 16
	switch command {
	case syscall.F_GETFL:
		return d.flags, 0
	case syscall.F_SETFL:
		if (value^d.flags)&syscall.O_APPEND != 0 {
			return refuse("fcntl to change O_APPEND", "Open the file again")
		}
		d.flags = d.flags&^syscall.O_NONBLOCK | value&syscall.O_NONBLOCK
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		other, err := k.ask("dup", fd, -1)
		return k.open(other, err, d)
	case syscall.F_GETLK:
		pointerAt[syscall.Flock_t](value).Type = syscall.F_UNLCK
	case lockOpenFile, awaitOpenFile:
		operations := [...]uintptr{syscall.LOCK_SH, syscall.LOCK_EX, syscall.LOCK_UN}
		if lock := pointerAt[syscall.Flock_t](value); lock.Start == 0 && lock.Len == 0 && uint16(lock.Type) <= syscall.F_UNLCK {
			return k.lock(fd, operations[lock.Type], command == awaitOpenFile)
		}
		return refuseCall("command", command)
	case syscall.F_GETPIPE_SZ, syscall.F_SETPIPE_SZ:
		return pipeBytes, 0
	case syscall.F_GETFD, syscall.F_SETFD, syscall.F_SETLK, syscall.F_SETLKW:
	default:
		return refuseCall("command", command)
	}
	return 0, 0
}

// blocks tells whether a call with these MSG_ flags has to wait when it cannot be done at once.
func (d *descriptor) blocks(flags uintptr) bool {
	return d.flags&syscall.O_NONBLOCK == 0 && flags&syscall.MSG_DONTWAIT == 0
}

// askWhenReady makes raftsim's call `name` once fd is readable. If d does not block, it may return
// EAGAIN.
func (k *kernel) askWhenReady(fd int, d *descriptor, flags uintptr, name string, arguments ...interface{}) (uintptr, errno) {
	isMistake := d.listens != (name == "accept") || d.flags&syscall.O_ACCMODE == syscall.O_WRONLY
	for ; ; k.await() {
		result, err := uintptr(0), syscall.EAGAIN
		if d.kind == file || isMistake || k.has(fd, readable) && d.promise == nil {
			result, err = k.ask(name, arguments...)
		}
		if err != syscall.EAGAIN || !d.blocks(flags) {
			return result, err
		}
	}
}

// read reads up to size bytes. For a socket, the sender's address remains to be read from k.reply.
func (k *kernel) read(fd int, d *descriptor, size int, flags uintptr) (data []byte, err errno) {
	if d.kind == stream || d.kind == datagrams {
		_, err = k.askWhenReady(fd, d, flags, "recv", fd, size, flags&syscall.MSG_PEEK)
	} else {
		tracing.Accesses("read", d.name)
		_, err = k.askWhenReady(fd, d, flags, "read", fd, size)
	}
	if err != 0 {
		return nil, err
	}
	return k.reply.data(), 0
}

// write writes or sends data. flags are MSG_ flags, and `to` is a datagram's receiver, or zero for
// the peer.
func (k *kernel) write(fd int, d *descriptor, data []byte, flags uintptr, to endpoint) (uintptr, errno) {
	k.hasActed = k.hasActed || d.kind != file || !theNode.options.ScratchFiles
	if d.kind == stream || d.kind == datagrams {
		receiver := to.node
		if receiver == 0 {
			receiver = d.dialed.node
		}
		if receiver == 0 {
			receiver = d.caller
		}
		tracing.Sends(receiver, -1, true)
		theNode.step.output.noteSentTo(receiver)
	}
	switch {
	case d.kind == file:
		d.traceWrite()
		return k.ask("write", fd, data)
	case d.kind == datagrams:
		return k.ask("send", fd, data, to.node, to.port)
	case d.promise != nil:
		own := *copied(data)
		d.promise.add(func() { k.writeStream(fd, own, true) })
		return uintptr(len(data)), 0
	}
	return k.writeStream(fd, data, d.blocks(flags))
}

// writeStream writes to a connection or a pipe. An error counts only if nothing was written.
func (k *kernel) writeStream(fd int, data []byte, blocks bool) (written uintptr, _ errno) {
	for {
		part := data[written:]
		size, err := k.ask("write", fd, part[:min(len(part), offeredBytes)])
		switch written += size; {
		case err == syscall.EAGAIN && blocks:
			k.await()
		case err != 0 && written == 0:
			return 0, err
		case err != 0 || int(written) == len(data) || !blocks:
			return written, 0
		}
	}
}
