//go:build raftsim

package main

import (
	"fmt"
	"io"
	"net"
	"os"
	"raftsim"
	"syscall"
	"time"
	"unsafe"
)

// These initializers run before raftsim.Run, even in a process that only reports its features.
var (
	initialized = time.Now()
	early       = os.WriteFile("early", []byte("written before Run"), 0o600)
)

// clocks prints checks of the simulated clocks. It sleeps at startup for longer than a downtime.
func clocks(n *raftsim.Node) {
	if n.ID != 1 {
		return
	}
	if stamp, err := os.ReadFile("stamp"); err == nil {
		fmt.Println("clock: after the last life", initialized.Format(time.RFC3339Nano) > string(stamp))
	}
	time.Sleep(10 * time.Second)
	must(os.WriteFile("stamp", []byte(time.Now().Format(time.RFC3339Nano)), 0o600))
	silent, _, err := os.Pipe()
	must(err)
	const wait = 20 * time.Millisecond
	for name, pass := range map[string]func(){
		"sleep":    func() { time.Sleep(wait) },
		"timer":    func() { <-time.After(wait) },
		"deadline": func() { silent.SetDeadline(time.Now().Add(wait)); silent.Read(make([]byte, 1)) },
	} {
		began := time.Now()
		for i := 0; i < 5000; i++ { // the readings run ahead of the runtime's clock
			began = time.Now()
		}
		pass()
		fmt.Println("clock:", name, "ends late", time.Since(began).Microseconds() > wait.Microseconds())
	}
	var day syscall.Timeval
	must(syscall.Gettimeofday(&day))
	fmt.Println("clock: one time of day", time.Since(time.Unix(day.Unix())).Abs() < time.Millisecond)
	first, second := time.Since(initialized), time.Since(initialized)
	fmt.Println("clock: readings differ", first < second && time.Now().UnixNano() < time.Now().UnixNano())
}

// greets dials, writes and closes during its start, although node 2 listens only later.
func greets(n *raftsim.Node) {
	if n.ID == 1 && n.Life == 1 {
		c, err := net.DialTimeout("tcp", n.Address(2), time.Millisecond)
		must(err)
		fmt.Fprint(c, "hello to ", c.RemoteAddr())
		must(c.Close())
		time.AfterFunc(10*time.Millisecond, func() {
			_, err := net.Dial("tcp", n.Address(2))
			fmt.Println("greets: after the start,", err)
		})
	} else if n.ID == 2 {
		time.AfterFunc(50*time.Millisecond, func() {
			listener, err := net.Listen("tcp", ":0")
			must(err)
			c, err := listener.Accept()
			must(err)
			text, err := io.ReadAll(c)
			fmt.Println("greets:", string(text), err)
		})
	}
}

// onStack calls syscall.Syscall indirectly, as x/sys does, so its arguments stay on the stack.
var onStack = syscall.Syscall

// statAtDepth returns a file's size. At some depth of recursion, the stack moves during the call.
func statAtDepth(fd uintptr, depth int) int64 {
	var stat syscall.Stat_t
	if depth > 0 {
		return statAtDepth(fd, depth-1)
	}
	onStack(syscall.SYS_FSTAT, fd, uintptr(unsafe.Pointer(&stat)), 0)
	return stat.Size
}

func show(name string, values ...interface{}) {
	fmt.Println(append([]interface{}{"system:", name}, values...)...)
}

func content(name string) string {
	b, err := os.ReadFile(name)
	must(err)
	return string(b)
}

// system prints the results of system calls that the Go adapter does not merely forward.
func system(n *raftsim.Node) {
	if n.ID == 1 && n.Life == 1 {
		must(early)
		systemFiles()
		systemSockets(n)
	}
}

func systemFiles() {
	must(os.Mkdir("sub", 0o700))
	must(os.Chdir("sub"))
	folder, err := os.Getwd()
	show("chdir", folder, err, content("../early"))

	from, _ := os.Open("../early")
	to, _ := os.Create("copy")
	_, err = io.Copy(to, from)
	must(os.Truncate("copy", 7))
	show("copy", err, content(folder+"/copy"))

	must(syscall.Fallocate(int(to.Fd()), 0, 4, 5))
	info, _ := to.Stat()
	var disk syscall.Statfs_t
	show("stat", info.Size(), time.Since(info.ModTime()).Abs() < time.Second, syscall.Statfs(".", &disk), disk.Bavail > 0)
	sizes := map[int64]bool{}
	for depth := 0; depth < 200; depth++ {
		size := make(chan int64)
		go func() { size <- statAtDepth(to.Fd(), depth) }()
		sizes[<-size] = true
	}
	show("stack", sizes)

	other, _ := os.Open("copy")
	must(syscall.Flock(int(to.Fd()), syscall.LOCK_EX))
	time.AfterFunc(time.Millisecond, func() { to.Close() })
	show("flock", syscall.Flock(int(other.Fd()), syscall.LOCK_EX|syscall.LOCK_NB), syscall.Flock(int(other.Fd()), syscall.LOCK_EX))

	for i := 0; i < 100; i++ {
		must(os.Link("copy", fmt.Sprint(i)))
	}
	entries, err := os.ReadDir(".")
	show("list", len(entries), err)
	_, err = os.Readlink("copy")
	show("errors", err, os.Chmod("missing", 0o600))
}

func systemSockets(n *raftsim.Node) {
	listener, err := net.Listen("tcp", ":0")
	must(err)
	go func() {
		c, err := listener.Accept()
		must(err)
		io.Copy(c, c)
		c.Close()
	}()
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	must(err)
	must(syscall.Connect(fd, &syscall.SockaddrInet4{Port: listener.Addr().(*net.TCPAddr).Port}))
	b := make([]byte, 1<<20)
	go func() { syscall.Write(fd, b); syscall.Shutdown(fd, syscall.SHUT_WR) }()
	echoed, err := io.Copy(io.Discard, os.NewFile(uintptr(fd), "socket"))
	show("blocking socket", listener.Addr().String() == n.Address(n.ID), echoed, err)

	_, open := net.Dial("tcp", n.Address(n.ID))
	listener.Close()
	_, closed := net.Dial("tcp", n.Address(n.ID))
	show("dial to itself", open, closed)

	own, err := net.InterfaceAddrs()
	hosts, _ := net.LookupHost("raft-2")
	show("hosts", own, hosts, err)
}
