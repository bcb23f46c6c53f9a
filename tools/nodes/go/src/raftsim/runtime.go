// Declares the functions by which this kit (the library that runs a Go Raft in the simulator
// raftsim) controls the Go runtime. The patched packages runtime and syscall define them.

package raftsim

import (
	"syscall"
	_ "unsafe"
)

// awaitIdle returns when all other goroutines are blocked, with the instant of the runtime's next
// timer in monotonic nanoseconds (MaxInt64: none). If several goroutines wait in it, the last to
// call returns first.
//
//go:linkname awaitIdle
func awaitIdle() int64

// setClock sets the monotonic clock, and the time of day to that plus wallOffsetNs. Both are in
// nanoseconds.
//
//go:linkname setClock
func setClock(monotonicNs, wallOffsetNs int64)

// setSeed seeds the order of goroutines, of select and of maps.
//
//go:linkname setSeed
func setSeed(seed uint64)

// setHooks registers the runtime's callbacks. beforeSwitch is called, and may yield or block,
// before a mutex is locked (atLock is true) and before a select or Gosched (false). mutexCount is
// the number of mutexes that are locked or waited for in the whole process. onPanic gets the value
// of an unrecovered panic, and onExit the code of os.Exit. The runtime writes its errors and the
// stack of a hung goroutine to outputFD.
//
//go:linkname setHooks
func setHooks(beforeSwitch func(atLock bool, mutexCount int), onPanic func(value interface{}),
	onExit func(code int), outputFD int)

// heldMutexes returns how many mutexes are locked or waited for.
//
//go:linkname heldMutexes
func heldMutexes() int

// hasMutex tells whether the running goroutine holds a mutex. It is also true, to be safe, while
// the runtime's table of mutex owners is full.
//
//go:linkname hasMutex
func hasMutex() bool

// replaceMain makes f run in place of main. It returns false if main has already begun.
//
//go:linkname replaceMain
func replaceMain(f func()) bool

// wakePoller wakes the goroutines that wait to read fd if reads is set, and to write it if writes
// is.
//
//go:linkname wakePoller
func wakePoller(fd int, reads, writes bool)

// stackTop returns the upper end of the running goroutine's stack. It changes when Go moves the
// stack.
//
//go:linkname stackTop
func stackTop() uintptr

// longestTimer returns the duration, in nanoseconds, of the longest sleep, timer or deadline set so
// far.
//
//go:linkname longestTimer
func longestTimer() int64

// heapBytes returns the heap's size now, and the bytes that survived the last garbage collection
// (live).
//
//go:linkname heapBytes
func heapBytes() (now, live uint64)

// isStandard tells whether the function with this full name is in the standard library or in this
// kit.
//
//go:linkname isStandard
func isStandard(function string) bool

// setKernel registers the handler of all system calls but those of realCall, and the resolver of
// host names to IPv4 addresses. trap is a system call's number, and a has its arguments.
//
//go:linkname setKernel
func setKernel(kernel func(trap uintptr, a [6]uintptr) (uintptr, syscall.Errno), resolve func(host string) [4]byte)

// realCall makes system call number trap on the real Linux, not the simulated one, and returns its
// results.
//
//go:linkname realCall syscall.RealSyscall6
func realCall(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err syscall.Errno)
