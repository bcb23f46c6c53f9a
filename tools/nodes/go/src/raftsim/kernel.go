package raftsim

import (
	"fmt"
	"math/rand"
	"runtime"
	"strings"
	"syscall"
	"time"
	"unsafe"

	"raftsim/tracing"
)

type errno = syscall.Errno

// kernel handles the Go program's system calls in place of Linux. It passes those on files and
// sockets to the OS that raftsim simulates (machine), answers a few itself, and refuses the rest.
type kernel struct {
	machine
	random      *rand.Rand    // the source of getrandom's bytes
	descriptors []*descriptor // indexed by raftsim's descriptor; nil: free
	folder      string        // the working directory
	// whether the program has dialed, sent or stored since raftsim's last input
	hasActed bool
}

// The numbers of fstatat, getrandom, copy_file_range and syncfs, which have no portable names in
// syscall.
var sysStat, sysRandom, sysCopyRange, sysSyncFS = func() (_, _, _, _ uintptr) {
	if runtime.GOARCH == "arm64" {
		return 79, 278, 285, 267
	}
	return 262, 318, 326, 306
}()

const sysPidfdOpen, sysAccess2, sysChmod2 = 434, 439, 452 // pidfd_open, faccessat2, fchmodat2

// boot initializes the kernel for node n, and routes the program's system calls to it.
func (k *kernel) boot(n *Node) {
	k.random = rand.New(rand.NewSource(int64(n.Seed) + 2))
	k.tickets, k.folder = map[int]chan int{}, firstFolder
	if isStandalone() {
		k.stub = newStubMachine()
	}
	setKernel(k.call, resolve)
}

// pointerAt converts an argument of a system call back to a pointer. A negative one is an offset
// from the top of the goroutine's stack, which can move: see ../syscall/raftsim.go.
func pointerAt[T any](address uintptr) *T {
	if int(address) < 0 {
		address += stackTop()
	}
	return *(**T)(unsafe.Pointer(&address))
}

// memory returns the buffer that a system call's arguments give by its address and its size in
// bytes.
func memory(address, size uintptr) []byte { return unsafe.Slice(pointerAt[byte](address), size) }

// libraryCall returns the name of the library function, such as os.Chown, that led to this system
// call.
func libraryCall() (name string) {
	calls := make([]uintptr, 32)
	frames := runtime.CallersFrames(calls[:runtime.Callers(0, calls)])
	for more := true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); !isStandard(frame.Function) && !strings.Contains(frame.Function, "golang.org/x/sys/") {
			break
		} else if !strings.HasPrefix(frame.Function, "runtime.") {
			name = frame.Function[strings.LastIndex(frame.Function, "/")+1:]
		}
	}
	return name
}

// refuse ends the run because `what` is not simulated, and advises the user what to do instead.
func refuse(what, instead string) (uintptr, errno) {
	Fail("the program uses %s, which raftsim cannot simulate. %s", what, instead)
	return 0, syscall.ENOSYS
}

// refuseCall ends the run because a call is not simulated. meaning names the argument whose value
// is number.
func refuseCall(meaning string, number uintptr) (uintptr, errno) {
	return refuse(fmt.Sprintf("%s (%s %d)", libraryCall(), meaning, number), "Leave it out under the build tag raftsim")
}

// call handles system call number trap with the arguments a, and returns its result and error.
func (k *kernel) call(trap uintptr, a [6]uintptr) (uintptr, errno) {
	if tracing.Peeks() { // a State may log
		return 0, syscall.EIO
	}
	switch trap {
	case syscall.SYS_READ, syscall.SYS_WRITE, syscall.SYS_WRITEV, syscall.SYS_CLOSE,
		syscall.SYS_DUP, syscall.SYS_FCNTL, syscall.SYS_IOCTL:
		return k.withDescriptor(k.callDescriptor, trap, a)
	case syscall.SYS_PREAD64, syscall.SYS_PWRITE64, syscall.SYS_LSEEK, syscall.SYS_FSTAT, syscall.SYS_FSTATFS,
		syscall.SYS_FSYNC, syscall.SYS_FDATASYNC, sysSyncFS, syscall.SYS_FTRUNCATE, syscall.SYS_FALLOCATE,
		syscall.SYS_GETDENTS64, syscall.SYS_FLOCK, syscall.SYS_FCHMOD, syscall.SYS_FCHOWN,
		syscall.SYS_FADVISE64, syscall.SYS_SYNC_FILE_RANGE:
		return k.withDescriptor(k.callFile, trap, a)
	case syscall.SYS_BIND, syscall.SYS_LISTEN, syscall.SYS_ACCEPT4, syscall.SYS_CONNECT, syscall.SYS_SHUTDOWN,
		syscall.SYS_GETSOCKNAME, syscall.SYS_GETPEERNAME, syscall.SYS_SETSOCKOPT, syscall.SYS_GETSOCKOPT,
		syscall.SYS_SENDTO, syscall.SYS_RECVFROM:
		return k.withDescriptor(k.callSocket, trap, a)
	case syscall.SYS_OPENAT, sysStat, syscall.SYS_MKDIRAT, syscall.SYS_UNLINKAT, syscall.SYS_RENAMEAT,
		syscall.SYS_LINKAT, syscall.SYS_READLINKAT, syscall.SYS_FACCESSAT, sysAccess2,
		syscall.SYS_FCHMODAT, sysChmod2, syscall.SYS_FCHOWNAT, syscall.SYS_UTIMENSAT:
		return k.callPath(trap, a)
	case syscall.SYS_TRUNCATE, syscall.SYS_STATFS, syscall.SYS_CHDIR:
		return k.callPath(trap, [6]uintptr{atWorkingFolder, a[0], a[1]})
	case syscall.SYS_GETCWD:
		return uintptr(copy(memory(a[0], a[1]), k.folder+"\x00")), 0
	case syscall.SYS_SYNC:
		return k.syncAll()
	case syscall.SYS_SOCKET:
		return k.socket(a[0], a[1], a[2])
	case syscall.SYS_PIPE2:
		return k.pipe(pointerAt[[2]int32](a[0]), a[1])
	case syscall.SYS_PPOLL:
		if a[2] != 0 && pointerAt[syscall.Timespec](a[2]).Nano() == 0 {
			return k.poll(unsafe.Slice(pointerAt[pollRequest](a[0]), a[1]))
		}
	case syscall.SYS_SENDFILE, syscall.SYS_SPLICE, sysCopyRange, sysPidfdOpen:
		if name := libraryCall(); !strings.HasPrefix(name, "syscall.") && !strings.HasPrefix(name, "unix.") {
			return 0, syscall.EINVAL // packages io, net and os then do without
		}
	case syscall.SYS_EXECVE:
		return refuse("child processes", "Call that code in the same process, or leave it out")
	case syscall.SYS_SOCKETPAIR:
		return refuseUnixSockets()
	case syscall.SYS_MMAP:
		return refuse("mmap", "Give the Raft a store that writes plain files, or uses Node.Store")
	}
	return k.callProcess(trap, a)
}

// callProcess answers calls about the process, which is the only one, belongs to root, and uses no
// CPU time.
func (k *kernel) callProcess(trap uintptr, a [6]uintptr) (uintptr, errno) {
	const openFiles = 1 << 20
	switch pid := uintptr(2 + theNode.Seed%4000000); {
	case trap == sysRandom:
		k.random.Read(memory(a[0], a[1]))
		return a[1], 0
	case trap == syscall.SYS_GETPID, trap == syscall.SYS_GETTID:
		return pid, 0
	case trap == syscall.SYS_GETPPID:
		return 1, 0
	case trap == syscall.SYS_UMASK:
		return 0o022, 0
	case trap == syscall.SYS_KILL && a[1] == 0:
		if a[0] != pid {
			return 0, syscall.ESRCH
		}
	case trap == syscall.SYS_UNAME:
		names := pointerAt[[6][65]byte](a[0])
		for i, name := range []string{"Linux", "n", "6.1.0"} {
			copy(names[i][:], name+"\x00")
		}
	case trap == syscall.SYS_GETRLIMIT:
		*pointerAt[syscall.Rlimit](a[1]) = syscall.Rlimit{Cur: openFiles, Max: openFiles}
	case trap == syscall.SYS_PRLIMIT64 && a[3] != 0:
		*pointerAt[syscall.Rlimit](a[3]) = syscall.Rlimit{Cur: openFiles, Max: openFiles}
	case trap == syscall.SYS_GETRUSAGE:
		*pointerAt[syscall.Rusage](a[1]) = syscall.Rusage{}
	case trap == syscall.SYS_GETTIMEOFDAY:
		*pointerAt[syscall.Timeval](a[0]) = syscall.NsecToTimeval(time.Now().UnixNano())
	case trap == syscall.SYS_CLOCK_GETTIME:
		now := time.Now().UnixNano()
		if isTimeOfDay := a[0] == 0 || a[0] == 5; !isTimeOfDay {
			now -= theNode.clock.wall
		}
		*pointerAt[syscall.Timespec](a[1]) = syscall.NsecToTimespec(now)
	case trap == syscall.SYS_PRLIMIT64, trap == syscall.SYS_SETRLIMIT, trap == syscall.SYS_GETGROUPS,
		trap == syscall.SYS_GETUID, trap == syscall.SYS_GETEUID, trap == syscall.SYS_GETGID, trap == syscall.SYS_GETEGID:
	default:
		return refuseCall("system call", trap)
	}
	return 0, 0
}
