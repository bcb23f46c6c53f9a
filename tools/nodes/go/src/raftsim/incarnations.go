package raftsim

import (
	"encoding/json"
	"syscall"
	"unsafe"
)

// stopped is the exit code of an incarnation (a node from one start to its crash) that raftsim has
// ended.
const stopped = 251

// forkIncarnations forks a child for each incarnation, and returns only in the children. That saves
// starting the runtime again. The parent has one thread and allocates nothing between forks, so all
// children begin alike. If a child exits with stopped, the parent tells raftsim so on p; otherwise
// it exits with that code.
func forkIncarnations(p *pipe) {
	json.Unmarshal([]byte("{}"), new(input)) // encoding/json studies each type once
	json.Marshal(new(output))
	done, status := []byte("{}\n"), new(syscall.WaitStatus)
	for {
		child, _, err := realCall(syscall.SYS_CLONE, uintptr(syscall.SIGCHLD), 0, 0, 0, 0, 0)
		if err != 0 {
			Fail("this machine allows no more processes: %v", err)
		} else if child == 0 {
			return
		}
		for err = syscall.EINTR; err == syscall.EINTR; {
			_, _, err = realCall(syscall.SYS_WAIT4, child, uintptr(unsafe.Pointer(status)), 0, 0, 0, 0)
		}
		if status.Signaled() {
			exit(128 + uintptr(status.Signal()))
		} else if status.ExitStatus() != stopped {
			exit(uintptr(status.ExitStatus()))
		}
		p.write(done)
	}
}
