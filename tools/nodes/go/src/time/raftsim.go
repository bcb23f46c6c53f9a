//go:build faketime

package time

import "runtime"

// simWait lengthens a timer slightly, so that it fires after its deadline on raftsim's simulated
// clock.
func simWait(d Duration) Duration { return Duration(runtime.SimWait(int64(d))) }
