// The probe is a test node without a Raft. It sends a digest of all that Go leaves to chance, such
// as the order of maps and goroutines, so its outputs change if any of that does not follow from
// the seed.
package main

import (
	crand "crypto/rand"
	"errors"
	"fmt"
	"math/rand"
	"net"
	"os"
	"raftsim"
	"runtime"
	"sync"
	"syscall"
	"time"
	"unsafe"
)

var (
	digest            uint64       // a hash of all values passed to mix
	mutex             sync.RWMutex // makes the goroutines contend
	liveSlices        [64][]*int   // keeps some allocations reachable
	pool              = sync.Pool{New: func() interface{} { mix(1); return new(int) }}
	initTimeAndRandom = time.Now().UnixNano() + rand.Int63()
)

func init() {
	go mix(3)
	time.Sleep(time.Millisecond)
}

func mix(n int) { digest = (digest ^ uint64(n)) * 0x100000001b3 }

func must(err error) {
	if err != nil {
		raftsim.Fail("%v", err)
	}
}

func mixSelectAndMapOrder(id int) {
	a, b := make(chan int), make(chan int)
	close(a)
	close(b)
	select {
	case <-a:
		mix(id)
	case <-b:
	}
	byName, byAddress := map[string]int{}, map[*int]int{}
	for i := 0; i < 12; i++ {
		byName[fmt.Sprint(i)], byAddress[new(int)] = i, i
	}
	for _, i := range byName {
		mix(i)
	}
	for _, i := range byAddress {
		mix(i)
	}
}

// makeGarbage allocates memory, so that the garbage collector and the scavenger run.
func makeGarbage() {
	slot := &liveSlices[rand.Intn(len(liveSlices))]
	*slot = make([]*int, 1+rand.Intn(4000))
	mix(int(uintptr(unsafe.Pointer(&(*slot)[0]))))
	pool.Put(pool.Get())
	runtime.SetFinalizer(new([4]int), func(*[4]int) { mix(2) })
}

func mixForever(id int) {
	for range time.Tick(20 * time.Millisecond) { // all at the same time
		mixSelectAndMapOrder(id)
		makeGarbage()
		var bytes [1]byte
		crand.Read(bytes[:])
		mix(int(bytes[0]) + rand.Int() + time.Now().Nanosecond())
		mutex.Lock()
		runtime.Gosched()
		mutex.Unlock()
		mutex.RLock()
		for i := 0; i < 2000; i++ { // a data race
			mix(id)
		}
		mutex.RUnlock()
	}
}

// checkSystemCalls fails unless system calls reach the simulator, which build/confirm.go plays
// here, and the simulator's events wake Go's network poller.
func checkSystemCalls() {
	if _, err := net.Listen("tcp4", ":0"); !errors.Is(err, syscall.EPERM) {
		raftsim.Fail("sockets are not simulated")
	}
	if _, err := os.Open("."); !errors.Is(err, syscall.EPERM) {
		raftsim.Fail("files are not simulated")
	}
	from, to, err := os.Pipe()
	must(err)
	time.AfterFunc(time.Millisecond, func() { to.Write([]byte{1}) })
	_, err = from.Read(make([]byte, 1))
	must(err)
}

func main() {
	raftsim.Run(raftsim.Options{}, func(n *raftsim.Node) raftsim.Raft {
		mix(int(initTimeAndRandom) + os.Getpid() + runtime.NumCPU() + len(os.Environ()))
		checkSystemCalls()
		for id := 0; id < 8; id++ {
			go mixForever(id)
		}
		return raftsim.Raft{
			State: func() raftsim.State {
				n.Send(2, &raftsim.Message{Text: fmt.Sprint(digest)})
				return raftsim.State{}
			},
			Propose: func(string) bool { return false },
		}
	})
}
