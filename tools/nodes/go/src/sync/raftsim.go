//go:build faketime

package sync

import "runtime"

func simLock()   { runtime.SimLock() }
func simUnlock() { runtime.SimHeld(-1) }

func simTried(locked *bool) {
	if *locked {
		runtime.SimHeld(1)
	}
}
