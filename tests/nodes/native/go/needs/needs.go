// This program uses the parts of Go's runtime that raftsim's adapter for native servers has to
// support. Output lines that begin with "same" must be the same as on Linux.
package main

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"
)

// collectBesideWork runs the garbage collector, which stops a busy goroutine with SIGURG.
func collectBesideWork() {
	var isDone int32
	go func() {
		for atomic.LoadInt32(&isDone) == 0 {
			time.Now()
		}
	}()
	time.Sleep(time.Millisecond)
	runtime.GC()
	atomic.StoreInt32(&isDone, 1)
	fmt.Println("same: collected")
}

// survive recovers from a nil dereference. Go's handler of SIGSEGV queries its signal stack.
func survive() {
	defer func() { fmt.Println("same:", recover()) }()
	var none *int
	*none = 1
}

func breakPipe() {
	reader, writer, _ := os.Pipe()
	reader.Close()
	_, err := writer.WriteString("lost")
	fmt.Println("same:", err)
}

// readClocks compares time.Now, which reads the vDSO, with clocks that make system calls.
func readClocks() {
	var day syscall.Timeval
	before := time.Now()
	syscall.Gettimeofday(&day)
	time.Sleep(10 * time.Millisecond)
	fmt.Println("same:", time.Since(before) >= 10*time.Millisecond,
		day.Sec >= before.Unix() && day.Sec <= time.Now().Unix())
	fmt.Println("time:", time.Now().UnixNano())
}

func main() {
	collectBesideWork()
	survive()
	breakPipe()
	readClocks()
	if os.Getenv("RAFTSIM_NODE") == "" {
		return
	}
	net.Listen("tcp", "127.0.0.1:7001")
	interfaces, err := net.Interfaces()
	fmt.Println("lacks: interfaces", interfaces, err)
	addresses, err := net.InterfaceAddrs()
	fmt.Println("lacks: addresses", addresses, err)
	time.Sleep(100 * time.Millisecond)
	fmt.Println("lacks:", os.Symlink("a", "b"))
	time.Sleep(100 * time.Millisecond)
	fmt.Println("lacks:", exec.Command("/bin/true").Run())
	time.Sleep(time.Hour)
}
