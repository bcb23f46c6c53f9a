//go:build faketime

package sync

import (
	"runtime"
	"unsafe"
)

// These hooks tell raftsim's runtime that a mutex is wanted (simLock), taken, tried or released. While
// tracing reads the Raft's state (simPeeks), mutexes do nothing. A RWMutex is identified by its inner Mutex
// w.

func simPeeks() bool     { return runtime.SimPeeks() }
func simLock(m *Mutex)   { runtime.SimLock(unsafe.Pointer(m)) }
func simLocked(m *Mutex) { runtime.SimTaken(unsafe.Pointer(m)) }

func simUnlock(m *Mutex) {
	runtime.SimHeld(-1)
	runtime.SimReleased(unsafe.Pointer(m))
}

func simTried(m *Mutex, locked *bool) {
	if *locked {
		runtime.SimHeld(1)
		simLocked(m)
	}
}
