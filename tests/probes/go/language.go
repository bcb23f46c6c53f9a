package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"sort"
	"sync"
	"syscall"
	"time"
)

// short is a wait that is used only to see that something does not happen, or where both orders
// give the same result. Otherwise a probe waits for events.
const short = 20 * time.Millisecond

// kind returns an error without its addresses and paths.
func kind(err error) any {
	var number syscall.Errno
	for _, known := range []error{os.ErrDeadlineExceeded, net.ErrClosed, os.ErrClosed} {
		if errors.Is(err, known) {
			return known
		}
	}
	if errors.As(err, &number) {
		return number
	}
	return err
}

func second(_ any, err error) any { return kind(err) }

func connected() (near, far *net.TCPConn) {
	listener := listen(0)
	defer listener.Close()
	near = must(net.Dial("tcp", listener.Addr().String())).(*net.TCPConn)
	far = must(listener.Accept()).(*net.TCPConn)
	for _, end := range []*net.TCPConn{near, far} {
		end.SetKeepAlive(false)
		end.SetDeadline(time.Now().Add(waitTimeout))
	}
	return near, far
}

func narrow() (near, far *net.TCPConn) {
	near, far = connected()
	near.SetWriteBuffer(16384)
	far.SetReadBuffer(65536)
	return near, far
}

func one() []byte { return make([]byte, 1) }

// language has probes of Go's library, whose results ../run.py compares on Linux and raftsim.
var language = map[string]func() []any{
	"deadlines": func() []any {
		near, far := narrow()
		defer far.Close()
		near.SetDeadline(time.Now().Add(short))
		seen := []any{second(near.Write(make([]byte, 900000))), second(near.Read(one()))}
		far.Write(one())
		seen = append(seen, second(near.Read(one())))
		near.SetDeadline(time.Time{})
		return append(seen, second(near.Read(one())))
	},
	"new_deadline_wakes_read": func() []any {
		near, far := connected()
		defer far.Close()
		near.SetDeadline(time.Time{})
		time.AfterFunc(short, func() { near.SetReadDeadline(time.Now()) })
		return []any{second(near.Read(one()))}
	},
	"close_wakes_blocked_calls": func() []any {
		near, far := connected()
		defer far.Close()
		listener := listen(0)
		time.AfterFunc(short, func() { near.Close(); listener.Close() })
		return []any{second(near.Read(one())), second(listener.Accept()), kind(near.Close())}
	},
	"blocking_write_takes_everything": func() []any {
		near, far := narrow()
		go func() { near.Write(make([]byte, 400000)); near.Close() }()
		first, _ := far.Read(make([]byte, 400000))
		rest, err := io.Copy(io.Discard, far)
		return []any{first < 400000, first + int(rest), kind(err)}
	},
	"closing_one_direction": func() []any {
		near, far := connected()
		near.Write([]byte("ab"))
		near.CloseWrite()
		data, err := io.ReadAll(far)
		near.CloseRead()
		return []any{string(data), kind(err), second(near.Write(one())), second(near.Read(one()))}
	},
	"reset_wakes_read": func() []any {
		near, far := connected()
		far.SetLinger(0)
		time.AfterFunc(short, func() { far.Close() })
		return []any{second(near.Read(one())), second(near.Write(one()))}
	},
	"copying_between_connections": func() []any {
		source, in := connected()
		out, sink := connected()
		go func() { source.Write([]byte("ab")); source.Close() }()
		count, err := io.Copy(out, in)
		out.Close()
		return []any{count, kind(err), string(must(io.ReadAll(sink)))}
	},
	"copying_files": func() []any {
		near, far := connected()
		os.WriteFile("original", []byte("ab"), 0o600)
		toFile := second(io.Copy(must(os.Create("copy")), must(os.Open("original"))))
		toSocket := second(io.Copy(near, must(os.Open("copy"))))
		near.Close()
		return []any{toFile, toSocket, string(must(io.ReadAll(far)))}
	},
	"dialing_fails": func() []any {
		near, far := connected() // it keeps other programs off the listener's port
		defer far.Close()
		address := near.RemoteAddr().String()
		cancelled, cancel := context.WithCancel(context.Background())
		cancel()
		_, err := (&net.Dialer{}).DialContext(cancelled, "tcp", address)
		return []any{second(net.DialTimeout("tcp", address, waitTimeout)), err != nil}
	},
	"connect_blocks": func() []any {
		listener := listen(0)
		defer listener.Close()
		fd := must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0))
		defer syscall.Close(fd)
		return []any{kind(syscall.Connect(fd, at(listener.Addr().(*net.TCPAddr).Port)))}
	},
	"listening_twice": func() []any {
		listener := listen(0)
		defer listener.Close()
		return []any{second(net.Listen("tcp", listener.Addr().String()))}
	},
	"packets": func() []any {
		server := must(net.ListenPacket("udp", "127.0.0.1:0"))
		client := must(net.Dial("udp", server.LocalAddr().String()))
		tooLarge := second(client.Write(make([]byte, 65508)))
		client.Write([]byte("abc"))
		size, from, err := server.ReadFrom(make([]byte, 2))
		return []any{tooLarge, size, kind(err), from.String() == client.LocalAddr().String()}
	},
	"buffers_are_joined": func() []any {
		near, far := connected()
		count, err := (&net.Buffers{[]byte("ab"), nil, []byte("c")}).WriteTo(near)
		near.Close()
		return []any{count, kind(err), string(must(io.ReadAll(far)))}
	},
	"connection_from_a_file": func() []any {
		near, far := connected()
		file := must(near.File())
		again := must(net.FileConn(file))
		near.Close()
		file.Close()
		go func() { again.Write([]byte("a")); again.Close() }()
		return []any{string(must(io.ReadAll(far))), again.RemoteAddr().String() == far.LocalAddr().String()}
	},
	"packets_with_control_messages": func() []any {
		server := must(net.ListenPacket("udp", "127.0.0.1:0")).(*net.UDPConn)
		size, _, err := server.WriteMsgUDP(one(), nil, server.LocalAddr().(*net.UDPAddr))
		return []any{size, kind(err)}
	},
	"pipes_block": func() []any {
		reader, writer, _ := os.Pipe()
		go func() { writer.Write(make([]byte, 200000)); writer.Close() }()
		return []any{len(must(io.ReadAll(reader)))}
	},

	"sleeps_are_longer_than_asked": func() []any {
		for i := 0; i < 10; i++ {
			before := time.Now()
			if time.Sleep(time.Millisecond); time.Since(before) <= time.Millisecond {
				return []any{false}
			}
		}
		return []any{true}
	},
	"readings_of_a_clock_differ": func() []any {
		readings := map[int64]string{}
		for i := 0; i < 3; i++ {
			readings[time.Now().UnixNano()] = fmt.Sprint(make([]int, 100))
		}
		return []any{len(readings)}
	},
	"ticks_are_never_early": func() []any {
		before, ticker := time.Now(), time.NewTicker(time.Millisecond)
		defer ticker.Stop()
		<-ticker.C
		<-ticker.C
		return []any{time.Since(before) > 2*time.Millisecond}
	},
	"timers_and_contexts": func() []any {
		timer := time.NewTimer(time.Hour)
		wasActive := timer.Reset(time.Millisecond)
		<-timer.C
		limited, cancel := context.WithTimeout(context.Background(), short)
		defer cancel()
		<-limited.Done()
		return []any{wasActive, timer.Stop(), limited.Err()}
	},
	"select_and_maps_vary": func() []any {
		ready, firsts, count := make(chan bool), map[int]bool{}, 0
		close(ready)
		for i := 0; i < 2000; i++ {
			select {
			case <-ready:
				count++
			case <-ready:
			}
			for key := range map[int]bool{1: true, 2: true, 3: true} {
				firsts[key] = true
				break
			}
		}
		return []any{count > 800 && count < 1200, len(firsts)}
	},
	"waiting_writer_keeps_readers_out": func() []any {
		var lock sync.RWMutex
		lock.RLock()
		defer lock.RUnlock()
		go lock.Lock()
		for before := time.Now(); time.Since(before) < waitTimeout; time.Sleep(short) {
			if !lock.TryRLock() {
				return []any{true}
			}
			lock.RUnlock()
		}
		return []any{"timeout"}
	},
	"conditions_and_groups": func() []any {
		var group sync.WaitGroup
		condition, order := sync.NewCond(&sync.Mutex{}), []int{}
		for i := 4; i >= 0; i-- {
			group.Add(1)
			go func(mine int) {
				defer group.Done()
				for condition.L.Lock(); len(order) != mine; {
					condition.Wait()
				}
				order = append(order, mine)
				condition.L.Unlock()
				condition.Broadcast()
			}(i)
		}
		group.Wait()
		return []any{order}
	},

	"errors_of_files": func() []any {
		file := must(os.OpenFile("appended", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600))
		_, err := os.Stat("missing")
		return []any{second(file.Read(one())), second(file.WriteAt(one(), 0)), kind(file.Chmod(0o600)),
			kind(file.Close()), kind(file.Sync()), os.IsNotExist(err)}
	},
	"folders_are_not_sorted": func() []any {
		os.Mkdir("unsorted", 0o700)
		for i := 0; i < 20; i++ {
			os.WriteFile(fmt.Sprintf("unsorted/%02d", i*7%20), nil, 0o600)
		}
		folder := must(os.Open("unsorted"))
		names := append(must(folder.Readdirnames(3)), must(folder.Readdirnames(0))...)
		return []any{len(names), sort.StringsAreSorted(names), must(os.ReadDir("unsorted"))[0].Name()}
	},
	"trees_of_files": func() []any {
		os.MkdirAll("tree/branch", 0o700)
		must(os.CreateTemp("tree/branch", "*.log")).Close()
		found := must(filepath.Glob("tree/*/*.log"))
		return []any{len(found), kind(os.Remove("tree")), kind(os.RemoveAll("tree")), second(os.Stat("tree"))}
	},
	"flock_waits": func() []any {
		first, other := must(os.Create("locked")), must(os.Create("locked"))
		defer other.Close()
		syscall.Flock(int(first.Fd()), syscall.LOCK_EX)
		releasing := make(chan bool, 1)
		time.AfterFunc(short, func() { releasing <- true; first.Close() })
		return []any{kind(syscall.Flock(int(other.Fd()), syscall.LOCK_EX)), len(releasing)}
	},
	"working_folder_changes": func() []any {
		home := must(os.Getwd())
		defer os.Chdir(home)
		os.Mkdir("inner", 0o700)
		os.Chdir("inner")
		os.WriteFile("a", one(), 0o600)
		return []any{must(filepath.Rel(home, must(os.Getwd()))), second(os.Stat(home + "/inner/a")),
			kind(os.Chdir("a")), second(filepath.EvalSymlinks("../inner/a"))}
	},
	"permissions_are_kept": func() []any {
		os.WriteFile("private", nil, 0o600)
		return []any{must(os.Stat("private")).Mode()}
	},
}
