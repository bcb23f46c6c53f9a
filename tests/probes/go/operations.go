package main

import (
	"errors"
	"fmt"
	"os"
	"sort"
	"strings"
	. "syscall"
	"time"
	"unsafe"
)

const (
	waitTimeout  = time.Minute
	mostBuffered = 1 << 26

	pollIn, pollOut, pollRdHup = 0x1, 0x4, 0x2000
	adviceSequential           = 2
)

var began = time.Now()
var opened = map[int]bool{}

func add(fd int, err error) (int, error) {
	if err == nil {
		opened[fd] = true
	}
	return fd, err
}

func closeOne(fd int) error {
	delete(opened, fd)
	return Close(fd)
}

func errorOf(_, _ uintptr, number Errno) error {
	if number == 0 {
		return nil
	}
	return number
}

func describe(status *Stat_t, err error) (string, error) {
	kinds := map[uint32]string{S_IFDIR: "folder", S_IFSOCK: "socket", S_IFIFO: "pipe", S_IFCHR: "device"}
	if kind, ok := kinds[status.Mode&S_IFMT]; ok {
		return kind, err
	}
	return fmt.Sprintf("%d bytes, %d links", status.Size, status.Nlink), err
}

func stat(path string) (*Stat_t, error) {
	status := new(Stat_t)
	return status, Stat(path, status)
}

// receive returns the bytes that a call puts into a buffer of this size.
func receive(size int, call func([]byte) (int, error)) ([]byte, error) {
	buffer := make([]byte, size)
	count, err := call(buffer)
	if err != nil {
		return nil, err
	}
	return buffer[:count], nil
}

func read(fd, size int) ([]byte, error) {
	return receive(size, func(buffer []byte) (int, error) { return Read(fd, buffer) })
}

func poll(fd, events int) int {
	request := struct {
		fd               int32
		events, happened int16
	}{int32(fd), int16(events), 0}
	Syscall6(SYS_PPOLL, uintptr(unsafe.Pointer(&request)), 1, uintptr(unsafe.Pointer(&Timespec{})), 0, 0, 0)
	return int(request.happened)
}

// wait polls for the events, with sleeps in between, because Go never blocks in poll.
func wait(fd, events int) error {
	for pause := time.Millisecond; poll(fd, events) == 0; pause *= 2 {
		if pause > waitTimeout {
			return errors.New("timeout")
		}
		time.Sleep(pause)
	}
	return nil
}

func recv(fd, size int) ([]byte, error) {
	if err := wait(fd, pollIn); err != nil {
		return nil, err
	}
	return read(fd, size)
}

// take reads this many bytes, or to the end, and returns their number.
func take(fd, size int) (count int, err error) {
	for count < size {
		most := 1 << 16
		if size-count < most {
			most = size - count
		}
		data, err := recv(fd, most)
		if len(data) == 0 {
			return count, err
		}
		count += len(data)
	}
	return count, nil
}

// fill writes until nothing more fits, and returns the number of bytes.
func fill(fd int) (count int, err error) {
	for count < mostBuffered {
		more, err := Write(fd, make([]byte, 1<<16))
		if err == EAGAIN {
			return count, nil
		} else if err != nil {
			return count, err
		}
		count += more
	}
	return count, errors.New("unlimited")
}

func writev(fd int, first, second string) (int, error) {
	var parts [2]Iovec
	for i, text := range []string{first, second} {
		parts[i].Base = &[]byte(text)[0]
		parts[i].SetLen(len(text))
	}
	count, _, number := Syscall(SYS_WRITEV, uintptr(fd), uintptr(unsafe.Pointer(&parts)), 2)
	return int(count), errorOf(0, 0, number)
}

func list(path string) ([]string, error) {
	folder, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer folder.Close()
	names, err := folder.Readdirnames(0)
	sort.Strings(names)
	return names, err
}

func at(port int) Sockaddr { return &SockaddrInet4{Port: port, Addr: [4]byte{127, 0, 0, 1}} }

func portOf(address Sockaddr, err error) (int, error) {
	if err != nil {
		return 0, err
	}
	return address.(*SockaddrInet4).Port, nil
}

func both(fds [2]int, err error) (int, int, error) {
	add(fds[0], err)
	add(fds[1], err)
	return fds[0], fds[1], err
}

// operations has the steps of ../table.txt. Each takes ints and strings, and returns its results.
var operations = map[string]any{
	"own": func(name string) string { return strings.TrimSpace(fmt.Sprintln(language[name]()...)) },
	"finish": func() {
		for fd := range opened {
			closeOne(fd)
		}
	},

	// Numbers and clocks, in microseconds.
	"equal": func(a, b int) bool { return a == b },
	"less":  func(a, b int) bool { return a < b },
	"minus": func(a, b int) int { return a - b },
	"now":   func() int64 { return time.Since(began).Microseconds() },
	"day":   func() int64 { return time.Now().UnixMicro() },
	"sleep": func(ms int) { time.Sleep(time.Duration(ms) * time.Millisecond) },
	"kill":  func() { die() },

	// Any descriptor.
	"close":  closeOne,
	"dup":    func(fd int) (int, error) { return add(Dup(fd)) },
	"dup2":   func(fd, other int) error { return Dup3(fd, other, 0) },
	"read":   read,
	"write":  func(fd int, data string) (int, error) { return Write(fd, []byte(data)) },
	"writev": writev,
	"fstat":  func(fd int) (string, error) { status := new(Stat_t); return describe(status, Fstat(fd, status)) },
	"unread": func(fd int) (count int32, err error) {
		err = errorOf(Syscall(SYS_IOCTL, uintptr(fd), TIOCINQ, uintptr(unsafe.Pointer(&count))))
		return count, err
	},
	"events": func(fd int) int { return poll(fd, pollIn|pollOut|pollRdHup) },
	"wait":   wait,
	"recv":   recv,
	"take":   take,
	"drain":  func(fd int) (int, error) { return take(fd, mostBuffered) },
	"fill":   fill,

	// Files.
	"open":   func(path string, flags int) (int, error) { return add(Open(path, flags, 0o600)) },
	"openat": func(d int, path string, flags int) (int, error) { return add(Openat(d, path, flags, 0o600)) },
	"pread": func(fd, size, offset int) ([]byte, error) {
		return receive(size, func(buffer []byte) (int, error) { return Pread(fd, buffer, int64(offset)) })
	},
	"pwrite":    func(fd int, data string, offset int) (int, error) { return Pwrite(fd, []byte(data), int64(offset)) },
	"seek":      func(fd, offset, whence int) (int64, error) { return Seek(fd, int64(offset), whence) },
	"ftruncate": func(fd, size int) error { return Ftruncate(fd, int64(size)) },
	"truncate":  func(path string, size int) error { return Truncate(path, int64(size)) },
	"allocate":  func(fd, size int) error { return Fallocate(fd, 0, 0, int64(size)) },
	"advise":    func(fd int) error { return errorOf(Syscall6(SYS_FADVISE64, uintptr(fd), 0, 0, adviceSequential, 0, 0)) },
	"fsync":     Fsync,
	"fdatasync": Fdatasync,
	"flock":     Flock,
	"stat":      func(path string) (string, error) { return describe(stat(path)) },
	"inode":     func(path string) (uint32, error) { status, err := stat(path); return uint32(status.Ino), err },
	"mtime":     func(path string) (int64, error) { status, err := stat(path); return status.Mtim.Nano() / 1000, err },
	"space": func(path string) (bool, error) {
		var status Statfs_t
		err := Statfs(path, &status)
		return status.Bavail > 0, err
	},
	"list":     list,
	"mkdir":    func(path string) error { return Mkdir(path, 0o700) },
	"mkdirat":  func(d int, path string) error { return Mkdirat(d, path, 0o700) },
	"rmdir":    Rmdir,
	"unlink":   Unlink,
	"unlinkat": Unlinkat,
	"rename":   Rename,
	"renameat": Renameat,
	"link":     Link,
	"symlink":  Symlink,

	// Sockets and pipes.
	"socket": func(kind int) (int, error) { return add(Socket(AF_INET, kind|SOCK_NONBLOCK, 0)) },
	"pair":   func(kind int) (int, int, error) { return both(Socketpair(AF_UNIX, kind|SOCK_NONBLOCK, 0)) },
	"pipe": func() (int, int, error) {
		var fds [2]int
		err := Pipe2(fds[:], O_NONBLOCK)
		return both(fds, err)
	},
	"bind":      func(fd, port int) error { return Bind(fd, at(port)) },
	"listen":    Listen,
	"accept":    func(fd int) (int, error) { other, _, err := Accept4(fd, SOCK_NONBLOCK); return add(other, err) },
	"connect":   func(fd, port int) error { return Connect(fd, at(port)) },
	"shutdown":  Shutdown,
	"port":      func(fd int) (int, error) { return portOf(Getsockname(fd)) },
	"peer_port": func(fd int) (int, error) { return portOf(Getpeername(fd)) },
	"peek": func(fd, size int) ([]byte, error) {
		return receive(size, func(buffer []byte) (int, error) {
			count, _, err := Recvfrom(fd, buffer, MSG_PEEK)
			return count, err
		})
	},
	"sender":     func(fd int) (int, error) { _, from, err := Recvfrom(fd, make([]byte, 1), 0); return portOf(from, err) },
	"sendto":     func(fd int, data string, port int) error { return Sendto(fd, []byte(data), 0, at(port)) },
	"getsockopt": GetsockoptInt,
	"setsockopt": SetsockoptInt,
	"linger": func(fd, seconds int) error {
		return SetsockoptLinger(fd, SOL_SOCKET, SO_LINGER, &Linger{Onoff: 1, Linger: int32(seconds)})
	},
}
