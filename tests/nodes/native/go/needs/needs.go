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

// spin ends only if the runtime preempts this goroutine with SIGURG.
func spin() {
	var isDone int32
	go atomic.StoreInt32(&isDone, 1)
	for atomic.LoadInt32(&isDone) == 0 {
	}
	fmt.Println("same: preempted")
}

// collectOnFourProcessors lets the sweeper of Go 1.24 and later spin while another thread waits for
// its turn.
func collectOnFourProcessors() {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	for i := 0; i < 10; i++ {
		runtime.GC()
		time.Sleep(time.Millisecond)
	}
	fmt.Println("same: collected on four processors")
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
	self, _ := os.Executable()
	_, selfError := os.Stat(self)
	fmt.Println("path:", len(self), selfError)
	collectBesideWork()
	spin()
	collectOnFourProcessors()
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
