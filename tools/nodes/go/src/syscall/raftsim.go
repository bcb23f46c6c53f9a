//go:build faketime

// Redirects system calls to the simulator's package raftsim, once that is initialized. A stack can
// move during a call, so a pointer into it is passed as an offset from its top. The functions from
// Syscall6 on replace Go's own: trap is the call's number, a1 to a6 are its arguments, and r1 is
// its result.

package syscall

import (
	"runtime"
	"unsafe"
)

// handles each call; nil: use the real kernel
var simKernel func(trap uintptr, a [6]uintptr) (uintptr, Errno)

// SimResolve returns the simulated IPv4 address of a host, for package net.
var SimResolve func(host string) [4]byte

//go:linkname simSetKernel raftsim.setKernel
func simSetKernel(kernel func(uintptr, [6]uintptr) (uintptr, Errno), resolve func(string) [4]byte) {
	simKernel, SimResolve = kernel, resolve
}

//go:nosplit
//go:uintptrescapes
func Syscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {
	if simKernel == nil {
		return RealSyscall6(trap, a1, a2, a3, a4, a5, a6)
	}
	a := [6]uintptr{a1, a2, a3, a4, a5, a6}
	low, high := runtime.SimStack()
	for i := range a {
		if a[i] >= low && a[i] < high {
			a[i] -= high
		}
	}
	if r1, err = simKernel(trap, a); err != 0 {
		r1 = ^uintptr(0)
	}
	return r1, 0, err
}

//go:nosplit
//go:uintptrescapes
func Syscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {
	return Syscall6(trap, a1, a2, a3, 0, 0, 0)
}

//go:nosplit
//go:uintptrescapes
func RawSyscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {
	return Syscall6(trap, a1, a2, a3, 0, 0, 0)
}

//go:nosplit
//go:uintptrescapes
//go:linkname RawSyscall6
func RawSyscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {
	return Syscall6(trap, a1, a2, a3, a4, a5, a6)
}

func rawSyscallNoError(trap, a1, a2, a3 uintptr) (r1, r2 uintptr) {
	r1, r2, _ = Syscall(trap, a1, a2, a3)
	return r1, r2
}

//go:linkname gettimeofday
func gettimeofday(tv *Timeval) (err Errno) {
	_, _, err = Syscall(SYS_GETTIMEOFDAY, uintptr(unsafe.Pointer(tv)), 0, 0)
	return err
}
