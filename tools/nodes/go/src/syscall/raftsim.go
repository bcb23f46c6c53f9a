//go:build faketime

// System calls go to package raftsim, once that is initialized. Their arguments
// escape to the heap, because a stack can move while raftsim handles a call.

package syscall

import _ "unsafe"

var simKernel func(trap uintptr, a [6]uintptr) (uintptr, Errno)

// SimResolve is for package net.
var SimResolve func(host string) [4]byte

//go:linkname simSetKernel raftsim.setKernel
func simSetKernel(kernel func(uintptr, [6]uintptr) (uintptr, Errno), resolve func(string) [4]byte) {
	simKernel, SimResolve = kernel, resolve
}

//go:uintptrescapes
func Syscall6(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {
	if simKernel == nil {
		return RawSyscall6(trap, a1, a2, a3, a4, a5, a6)
	}
	if r1, err = simKernel(trap, [6]uintptr{a1, a2, a3, a4, a5, a6}); err != 0 {
		r1 = ^uintptr(0)
	}
	return r1, 0, err
}

//go:uintptrescapes
func Syscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {
	return Syscall6(trap, a1, a2, a3, 0, 0, 0)
}

//go:uintptrescapes
func RawSyscall(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {
	return Syscall6(trap, a1, a2, a3, 0, 0, 0)
}
