//go:build faketime

package time

import "runtime"

func simWait(d Duration) Duration { return Duration(runtime.SimWait(int64(d))) }
