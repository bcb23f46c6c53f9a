package tracing

import "unsafe"

// The overlay defines these in package runtime.

// Goroutine returns the number of the running goroutine. It is not 0, and never reused.
//
//go:linkname Goroutine
func Goroutine() uint64

// Switches counts how often the scheduler has let a goroutine run.
//
//go:linkname Switches
func Switches() uint64

// setPeeking begins or ends a peek. In it, mutexes do nothing, and a use of a channel that
// could block or wake a goroutine panics. Its end resets the clock and the runtime's random numbers.
//
//go:linkname setPeeking
func setPeeking(peeks bool)

// setChannel names the channel of lastSender, which has no buffer.
//
//go:linkname setChannel
func setChannel(channel unsafe.Pointer, buffer []uintptr)

// lastSender returns the calls of the goroutine that has last sent on it, at that moment.
//
//go:linkname lastSender
func lastSender() []uintptr

// setLockLocation adds a text to the mutex that the goroutine has just locked.
//
//go:linkname setLockLocation
func setLockLocation(location string)

// holder returns the goroutine that has held a mutex longest, or 0, and that text.
//
//go:linkname holder
func holder(lock uintptr) (goroutine uint64, location string)

// visitGoroutines gives the calls of each goroutine, and the last mutex that it has asked for.
//
//go:linkname visitGoroutines
func visitGoroutines(buffer []uintptr, visit func(id uint64, isBlocked bool, lock uintptr, calls []uintptr))
