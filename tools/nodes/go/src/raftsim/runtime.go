package raftsim

import (
	"syscall"
	_ "unsafe"
)

// raftsim builds programs with patched packages runtime and syscall, which define these functions.

// awaitIdle returns when all other goroutines are blocked, with the time of the
// runtime's next timer. Of several callers, the latest returns first.
//
//go:linkname awaitIdle
func awaitIdle() int64

// setClock sets the monotonic clock, and how far the time of day is ahead of it.
//
//go:linkname setClock
func setClock(now, wall int64)

// setSeed seeds the order of goroutines, of select and of maps.
//
//go:linkname setSeed
func setSeed(seed uint64)

// setHooks registers the functions to call before a lock, select or Gosched, at an unrecovered panic, and at
// an exit. The runtime prints stacks to outputFD.
//
//go:linkname setHooks
func setHooks(turn func(atLock bool, held int), panics func(value interface{}), exits func(code int), outputFD int)

// heldMutexes returns how many mutexes are locked or waited for.
//
//go:linkname heldMutexes
func heldMutexes() int

// hasMutex tells whether the running goroutine may hold one of them.
//
//go:linkname hasMutex
func hasMutex() bool

// replaceMain makes f run in place of main. It returns false if main has already begun.
//
//go:linkname replaceMain
func replaceMain(f func()) bool

// wakePoller wakes the goroutines that wait to read or to write a descriptor.
//
//go:linkname wakePoller
func wakePoller(fd int, reads, writes bool)

// stackTop returns the address at which the goroutine's stack begins, for now.
//
//go:linkname stackTop
func stackTop() uintptr

// longestTimer returns the longest sleep, timer or deadline that was set so far.
//
//go:linkname longestTimer
func longestTimer() int64

// heapBytes returns the size of the heap, now and after the last collection.
//
//go:linkname heapBytes
func heapBytes() (now, live uint64)

// isStandard tells whether a function is of the standard library or of raftsim.
//
//go:linkname isStandard
func isStandard(function string) bool

// setKernel registers the handler of all system calls but those of realCall, and the resolver of host names.
//
//go:linkname setKernel
func setKernel(kernel func(trap uintptr, a [6]uintptr) (uintptr, syscall.Errno), resolve func(host string) [4]byte)

// realCall makes a system call of the real machine.
//
//go:linkname realCall syscall.RealSyscall6
func realCall(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err syscall.Errno)
