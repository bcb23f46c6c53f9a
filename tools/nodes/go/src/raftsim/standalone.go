package raftsim

import (
	"fmt"
	"os"
	"path"
	"syscall"
)

// isStandalone reports whether the program runs without the simulator, as when the build inspects a
// Raft.
func isStandalone() bool { return len(os.Args) > 1 && os.Args[1] == "-raftsim-alone" }

// stubMachine answers system calls in such a process in place of raftsim's simulated OS, so that a
// Raft can open its debug log. It knows which paths were created. All files stay empty, and all
// sockets silent.
type stubMachine struct {
	modes       map[string]int // the file type (S_IFMT bits) of each path that exists
	descriptors int            // the last descriptor that was given out
}

func newStubMachine() *stubMachine {
	const folder = syscall.S_IFDIR
	return &stubMachine{modes: map[string]int{"/": folder, "/tmp": folder, firstFolder: folder, os.DevNull: syscall.S_IFCHR}}
}

// respond returns raftsim's form of a reply to the named call: [result or -errno, events, further
// values].
func (s *stubMachine) respond(call string, arguments []interface{}) lineReader {
	result, mode := 0, syscall.S_IFREG
	switch call {
	case "open", "mkdir", "stat":
		name := string(arguments[1].([]byte))
		if name == "" {
			break
		} else if name = path.Clean(name); !path.IsAbs(name) {
			name = path.Join(firstFolder, name)
		}
		if call == "mkdir" {
			s.modes[name] = syscall.S_IFDIR
		} else if call == "open" && arguments[2].(uintptr)&syscall.O_CREAT != 0 {
			s.modes[name] = syscall.S_IFREG
		}
		if mode = s.modes[name]; mode == 0 {
			result = -int(syscall.ENOENT)
		}
	case "write", "pwrite", "send":
		result = len(arguments[1].([]byte))
	case "pipe":
		s.descriptors += 2
		return lineReader(fmt.Sprintf("[0,[],%d,%d]", s.descriptors-1, s.descriptors))
	}
	if call == "open" && result == 0 || call == "socket" || call == "dup" {
		s.descriptors++
		result = s.descriptors
	}
	return lineReader(fmt.Sprintf(`[%d,[],%d,""]`, result, mode))
}
