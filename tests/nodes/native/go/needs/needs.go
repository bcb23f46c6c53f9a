// This program uses the parts of Go's runtime that need something of the native
// kit. The lines that begin with "same" have to be those of Linux.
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

// The collector stops this goroutine with SIGURG.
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

// The handler of SIGSEGV asks for its stack.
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

// time.Now reads the vDSO, and the others make system calls.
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
