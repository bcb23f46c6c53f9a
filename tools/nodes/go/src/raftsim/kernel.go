package raftsim

import (
	"math/rand"
	"runtime"
	"syscall"
	"unsafe"
)

type errno = syscall.Errno

// firstDescriptor is above those that the process really has.
const firstDescriptor = 16

// kernel handles the program's system calls. Files are on the simulated disk and
// sockets on the simulated network. Any other call that would reach the machine
// is refused.
type kernel struct {
	chance      *rand.Rand
	descriptors []descriptor // from firstDescriptor on; nil: free
	files       files
	network     network
}

// A descriptor is an open file or a socket.
type descriptor interface {
	call(trap uintptr, a [6]uintptr) (uintptr, errno)
}

// Package syscall does not have these numbers under one name on both processors.
var sysStat, sysRandom, sysCopyRange = func() (uintptr, uintptr, uintptr) {
	if runtime.GOARCH == "arm64" {
		return 79, 278, 285
	}
	return 262, 318, 326
}()

func (k *kernel) boot(n *Node) {
	k.chance = rand.New(rand.NewSource(int64(n.Seed) + 2))
	k.files.mount(n)
	k.network.node = n
	setKernel(k.call, k.network.resolve)
}

func (k *kernel) open(d descriptor) int {
	i := 0
	for i < len(k.descriptors) && k.descriptors[i] != nil {
		i++
	}
	if i == len(k.descriptors) {
		k.descriptors = append(k.descriptors, nil)
	}
	k.descriptors[i] = d
	return firstDescriptor + i
}

func (k *kernel) descriptor(fd uintptr) descriptor {
	if i := fd - firstDescriptor; i < uintptr(len(k.descriptors)) {
		return k.descriptors[i]
	}
	return nil
}

// pointer converts an argument of a system call back to a pointer. The overlay keeps its
// target alive and unmoved.
func pointer(address uintptr) unsafe.Pointer { return *(*unsafe.Pointer)(unsafe.Pointer(&address)) }

func memory(address, size uintptr) []byte { return unsafe.Slice((*byte)(pointer(address)), size) }

func refuse(what, instead string) (uintptr, errno) {
	Fail("the program uses %s, which raftsim cannot simulate. %s", what, instead)
	return 0, syscall.ENOSYS
}

func (k *kernel) call(trap uintptr, a [6]uintptr) (uintptr, errno) {
	switch trap {
	case syscall.SYS_READ, syscall.SYS_WRITE, syscall.SYS_WRITEV, syscall.SYS_CLOSE,
		syscall.SYS_PREAD64, syscall.SYS_PWRITE64, syscall.SYS_LSEEK, syscall.SYS_FSTAT,
		syscall.SYS_FSYNC, syscall.SYS_FDATASYNC, syscall.SYS_FTRUNCATE, syscall.SYS_GETDENTS64,
		syscall.SYS_BIND, syscall.SYS_LISTEN, syscall.SYS_ACCEPT4, syscall.SYS_CONNECT,
		syscall.SYS_GETSOCKNAME, syscall.SYS_GETPEERNAME, syscall.SYS_SHUTDOWN,
		syscall.SYS_SENDTO, syscall.SYS_RECVFROM:
		return k.callDescriptor(trap, a)
	case syscall.SYS_OPENAT, sysStat, syscall.SYS_MKDIRAT, syscall.SYS_UNLINKAT, syscall.SYS_RENAMEAT,
		syscall.SYS_TRUNCATE, syscall.SYS_GETCWD:
		return k.files.call(trap, a)
	case syscall.SYS_SOCKET:
		return k.network.socket(a[0], a[1], a[2])
	case sysRandom:
		k.chance.Read(memory(a[0], a[1]))
		return a[1], 0
	case syscall.SYS_GETPID:
		return uintptr(2 + the.Seed%4000000), 0
	case syscall.SYS_UNAME:
		*(*byte)(unsafe.Pointer(&(*syscall.Utsname)(pointer(a[0])).Nodename)) = 'n'
		return 0, 0
	case syscall.SYS_FCNTL, syscall.SYS_FLOCK, syscall.SYS_FCHMOD, syscall.SYS_FCHMODAT, syscall.SYS_UTIMENSAT,
		syscall.SYS_FADVISE64, syscall.SYS_SETSOCKOPT, syscall.SYS_GETSOCKOPT:
		return 0, 0
	case syscall.SYS_SENDFILE, sysCopyRange, syscall.SYS_FALLOCATE, syscall.SYS_IOCTL,
		syscall.SYS_READLINKAT, syscall.SYS_GETRLIMIT, syscall.SYS_GETRUSAGE, syscall.SYS_STATFS:
		return 0, syscall.ENOSYS // callers do without
	case syscall.SYS_PIPE2:
		return 0, syscall.EMFILE // io.Copy then does without splice
	case syscall.SYS_EXECVE:
		return refuse("child processes", "Call that code in the same process, or leave it out")
	case syscall.SYS_SOCKETPAIR:
		return refuse("Unix sockets", "Use TCP or net.Pipe")
	case syscall.SYS_MMAP:
		return refuse("mmap", "Give the Raft a store that writes plain files, or uses Node.Store")
	}
	Fail("the program makes system call %d, which raftsim cannot simulate", trap)
	return 0, syscall.ENOSYS
}

func (k *kernel) callDescriptor(trap uintptr, a [6]uintptr) (uintptr, errno) {
	d := k.descriptor(a[0])
	switch {
	case a[0] == 0 && trap == syscall.SYS_READ:
		select {} // as at a terminal where nothing is typed
	case a[0] <= 2 && trap == syscall.SYS_WRITE:
		syscall.RawSyscall6(trap, 2, a[1], a[2], 0, 0, 0)
		return a[2], 0
	case d == nil:
		return 0, syscall.EBADF
	case trap == syscall.SYS_CLOSE:
		k.descriptors[a[0]-firstDescriptor] = nil
	case trap == syscall.SYS_WRITEV:
		first := (*syscall.Iovec)(pointer(a[1]))
		return d.call(syscall.SYS_WRITE, [6]uintptr{a[0], uintptr(unsafe.Pointer(first.Base)), uintptr(first.Len)})
	}
	return d.call(trap, a)
}
