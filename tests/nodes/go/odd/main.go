//go:build raftsim

// A test node for raftsim, not a Raft. It runs the case in `deeds` that its argument names.
package main

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io/fs"
	"log"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"raftsim"
	"reflect"
	"runtime/debug"
	"sync"
	"syscall"
	"time"
)

var (
	mutex sync.Mutex
	never bool
	state = func() raftsim.State { return raftsim.State{} }
)

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func files(n *raftsim.Node) {
	if n.ID != 1 {
		return
	} else if n.Life == 1 {
		must(os.MkdirAll("/var/a/b", 0o700))
		must(os.WriteFile("/var/a/b/new", []byte("0123456789"), 0o600))
		must(os.WriteFile("/var/a/state", []byte("old"), 0o600))
		must(os.Rename("/var/a/b/new", "/var/a/state"))
		f, err := os.OpenFile("/var/a/state", os.O_RDWR, 0)
		must(err)
		must(f.Truncate(6))
		f.WriteAt([]byte("xy"), 1)
		f.Seek(-1, 2)
		f.WriteString("end")
		must(os.MkdirAll("/var/gone/deep", 0o700))
		must(os.WriteFile("/var/gone/deep/file", nil, 0o600))
		must(os.RemoveAll("/var/gone"))
	}
	must(filepath.WalkDir("/var", func(path string, _ fs.DirEntry, err error) error {
		content, _ := os.ReadFile(path)
		fmt.Printf("life %d: %s %q\n", n.Life, path, content)
		return err
	}))
}

func assert(holds bool, state string) {
	if !holds {
		panic("as " + state)
	}
}

// counts prints how long 500 sleeps of a millisecond take.
func counts(n *raftsim.Node) {
	go func() {
		began := time.Now()
		for i := 0; i < 500; i++ {
			time.Sleep(time.Millisecond)
		}
		fmt.Println("counted", time.Since(began).Round(50*time.Millisecond))
	}()
}

// gobs compares raftsim.Encode and Decode with package gob, on values that introduce new types.
func gobs(*raftsim.Node) {
	type inner struct{ N int }
	type outer struct{ Any []interface{} }
	gob.Register(inner{})
	for _, list := range [][]interface{}{{"a"}, {1, "b"}, {inner{1}}, nil, {"c", inner{2}}, {inner{3}}, {2}} {
		var plain bytes.Buffer
		var back outer
		must(gob.NewEncoder(&plain).Encode(outer{list}))
		b, err := raftsim.Encode(outer{list})
		must(err)
		must(raftsim.Decode(b, &back))
		assert(bytes.Equal(b, plain.Bytes()) && reflect.DeepEqual(back.Any, list), fmt.Sprint(list))
		assert(raftsim.Decode(b[:len(b)-1], &back) != nil && raftsim.Decode(nil, &back) != nil, "cut")
	}
}

// shows returns a case in which the node reports the state f() after 100 ms.
func shows(f func() raftsim.State) func(*raftsim.Node) {
	return func(*raftsim.Node) { time.AfterFunc(time.Second/10, func() { state = f }) }
}

func noEntry(uint64) raftsim.Entry { panic("no entry") }

// deeds has the cases by name. Each runs while its node starts. State is the callback through which
// raftsim reads the node's state.
//
// The run is expected to pass:
//
//	files         Files that were written, renamed and removed are the same after a crash.
//	clocks        Waits end after their deadline, and the time of day outlasts a crash.
//	greets        A dial during the start succeeds, although the peer listens only later.
//	system        System calls on files and sockets give the results of Linux.
//	counts        Many short sleeps keep their pace, and cost few steps.
//	gobs          raftsim.Encode and Decode agree with package gob.
//	polls         Endless polling loops let time pass, and loops that end take no time.
//
// raftsim is expected to report a finding:
//
//	second-fails  Node 2 panics at its start, after node 1 has started well.
//	panics        An index is out of range.
//	asserts       One assertion fails with a text that depends on the seed, which is one cause.
//	exits         It calls log.Fatal.
//	unlocks       It unlocks a mutex that is not locked.
//	loses-state   State begins to panic after 100 ms.
//	last-falls    The last index becomes -1, as an unsigned number.
//	vote-falls    The vote becomes -1.
//
// raftsim is expected to refuse the program, and to name the reason:
//
//	never-starts  Every node panics at its start.
//	no-state      State panics from the start.
//	no-entry      The first entry that State shows cannot be read.
//	locks         State waits for a lock that is never released.
//	waits         The start never returns.
//	spins         A loop never blocks.
//	dials         It connects to a port that belongs to no node.
//	executes      It starts a child process with os/exec; forks does so with os.StartProcess.
//	maps          It calls mmap, which is not simulated. Nor are Unix sockets (unix), symbolic
//	              links (links), splice (splices) and a raw epoll_create1 (raw).
var deeds = map[string]func(n *raftsim.Node){
	"files":        files,
	"clocks":       clocks,
	"greets":       greets,
	"system":       system,
	"never-starts": func(*raftsim.Node) { panic("no start") },
	"second-fails": func(n *raftsim.Node) { assert(n.ID != 2, "node 2") },
	"no-state":     func(*raftsim.Node) { state = nil },
	"no-entry":     shows(func() raftsim.State { return raftsim.State{Last: 1, Entry: noEntry} }),
	"loses-state":  shows(nil),
	"last-falls":   shows(func() raftsim.State { return raftsim.State{Last: ^uint64(0), Entry: noEntry} }),
	"vote-falls":   shows(func() raftsim.State { return raftsim.State{Vote: -1} }),
	"panics":       func(*raftsim.Node) { time.AfterFunc(time.Second/10, func() { _ = os.Args[7] }) },
	"asserts": func(n *raftsim.Node) {
		time.AfterFunc(time.Second/10, func() { assert(false, []string{"leader", "follower"}[n.Seed%2]) })
	},
	"exits":    func(*raftsim.Node) { time.AfterFunc(time.Second/10, func() { log.Fatal("no more") }) },
	"counts":   counts,
	"recurses": func(*raftsim.Node) { debug.SetMaxStack(1 << 20); time.AfterFunc(time.Second/10, recurse) },
	"gobs":     gobs,
	"unlocks":  func(*raftsim.Node) { time.AfterFunc(time.Second/10, func() { mutex.Unlock() }) },
	"locks":    func(*raftsim.Node) { mutex.Lock() },
	"waits":    func(*raftsim.Node) { select {} },
	"executes": func(*raftsim.Node) { exec.Command("true").Run() },
	"maps":     func(*raftsim.Node) { syscall.Mmap(0, 0, 1, 0, 0) },
	"unix":     func(*raftsim.Node) { net.Listen("unix", "socket") },
	"forks":    func(*raftsim.Node) { os.StartProcess("/bin/true", nil, &os.ProcAttr{}) },
	"links":    func(*raftsim.Node) { os.Symlink("a", "b") },
	"splices":  func(*raftsim.Node) { syscall.Splice(0, nil, 1, nil, 1, 0) },
	"raw":      func(*raftsim.Node) { syscall.RawSyscall6(syscall.SYS_EPOLL_CREATE1, 0, 0, 0, 0, 0, 0) },
	"dials":    func(*raftsim.Node) { net.Dial("tcp", "localhost:7099") },
	"polls": func(*raftsim.Node) {
		go func() {
		spin:
			for !never {
				continue spin
			}
		}()
		// these loops end, and take no time
		for began, round := time.Now(), 0; round < 2000; round++ {
			for left := 1000; left > 0; {
				left--
			}
			if time.Since(began) > 10*time.Microsecond {
				panic("a loop was held up")
			}
		}
		go func() {
			for {
				mutex.Lock()
				mutex.Unlock()
			}
		}()
		go func() {
			for ticks := time.Tick(time.Second / 10); ; {
				select {
				case <-ticks:
					fmt.Println("tick")
				default:
				}
			}
		}()
	},
	"spins": func(*raftsim.Node) {
		for i := 0; !never; i++ {
		}
	},
}

func main() {
	var options raftsim.Options
	if len(os.Args) > 2 {
		fmt.Sscan(os.Args[2], &options.MaxCommandLength)
	}
	raftsim.Run(options, func(n *raftsim.Node) raftsim.Raft {
		deeds[os.Args[1]](n)
		return raftsim.Raft{
			State: func() raftsim.State {
				mutex.Lock()
				defer mutex.Unlock()
				return state()
			},
			Propose: func(command string) bool { fmt.Println("digits", len(command)); return false },
		}
	})
}

// recurse overflows the stack.
func recurse() { recurse() }
