package tracing

import "unsafe"

// What tracing needs of Go's runtime. raftsim's patched package runtime defines these functions.

// Goroutine returns the number of the running goroutine. It is not 0, and never reused.
//
//go:linkname Goroutine
func Goroutine() uint64

// Switches counts how often the scheduler has let a goroutine run.
//
//go:linkname Switches
func Switches() uint64

// setPeeking begins or ends a peek: a reading of the Raft's state without effects. Mutexes then do
// nothing, and a channel operation that could block or wake panics. Its end restores the clock and
// random numbers.
//
//go:linkname setPeeking
func setPeeking(peeks bool)

// setChannel selects the unbuffered channel that lastSender is about. buffer is room for the stack.
//
//go:linkname setChannel
func setChannel(channel unsafe.Pointer, buffer []uintptr)

// lastSender returns the stack that the last sender on that channel had when it sent.
//
//go:linkname lastSender
func lastSender() []uintptr

// setLockLocation records the source location at which the goroutine has just locked a mutex.
//
//go:linkname setLockLocation
func setLockLocation(location string)

// holder returns the goroutine that has held the mutex at address lock longest, or 0, and where it
// locked it.
//
//go:linkname holder
func holder(lock uintptr) (goroutine uint64, location string)

// visitGoroutines calls visit for each goroutine, with the address of the last mutex that it asked
// for (lock) and its stack's program counters (calls), which are stored in buffer.
//
//go:linkname visitGoroutines
func visitGoroutines(buffer []uintptr, visit func(id uint64, isBlocked bool, lock uintptr, calls []uintptr))
