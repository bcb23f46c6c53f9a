//go:build faketime

package sync

import (
	"runtime"
	"unsafe"
)

// The patched mutexes call these hooks, so that raftsim's runtime knows which goroutine holds
// which. A RWMutex is identified by its inner Mutex.

// raftsim is reading state: mutexes do nothing
func simPeeks() bool { return runtime.SimPeeks() }

// before Lock; may let other goroutines run
func simLock(m *Mutex)   { runtime.SimLock(unsafe.Pointer(m)) }
func simLocked(m *Mutex) { runtime.SimTaken(unsafe.Pointer(m)) } // after Lock

func simUnlock(m *Mutex) { // at Unlock
	runtime.SimHeld(-1)
	runtime.SimReleased(unsafe.Pointer(m))
}

func simTried(m *Mutex, locked *bool) { // after TryLock, whose result is *locked
	if *locked {
		runtime.SimHeld(1)
		simLocked(m)
	}
}
