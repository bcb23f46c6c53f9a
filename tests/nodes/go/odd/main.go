//go:build raftsim

// A node that is no Raft, and does what its argument names.
package main

import (
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"raftsim"
	"sync"
	"syscall"
	"time"
)

var (
	mutex sync.Mutex
	never bool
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

var deeds = map[string]func(n *raftsim.Node){
	"files":    files,
	"panics":   func(*raftsim.Node) { time.AfterFunc(time.Second/10, func() { _ = os.Args[7] }) },
	"unlocks":  func(*raftsim.Node) { time.AfterFunc(time.Second/10, func() { mutex.Unlock() }) },
	"locks":    func(*raftsim.Node) { mutex.Lock() },
	"waits":    func(*raftsim.Node) { select {} },
	"executes": func(*raftsim.Node) { exec.Command("true").Run() },
	"maps":     func(*raftsim.Node) { syscall.Mmap(0, 0, 1, 0, 0) },
	"unix":     func(*raftsim.Node) { net.Listen("unix", "socket") },
	"dials":    func(*raftsim.Node) { net.Dial("tcp", "localhost:7099") },
	"polls": func(*raftsim.Node) {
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
		for !never {
		}
	},
}

func main() {
	raftsim.Run(raftsim.Options{}, func(n *raftsim.Node) raftsim.Raft {
		deeds[os.Args[1]](n)
		return raftsim.Raft{
			State: func() raftsim.State {
				mutex.Lock()
				defer mutex.Unlock()
				return raftsim.State{}
			},
			Propose: func(string) bool { return false },
		}
	})
}
