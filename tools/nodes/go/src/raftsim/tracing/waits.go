// Describes, for a trace, where the Raft's goroutines are blocked and which of them holds a
// contended lock.

package tracing

import (
	"fmt"
	"strconv"
	"strings"
)

const waitsForLock = "waits for a lock"

// The number of goroutines at one location that is pointed out as a possible leak.
const leakThreshold = 500

// A reason gives the text for a goroutine that is blocked in a function whose name has the prefix.
type reason struct {
	prefix, text string
	// the trace item's Value: 1 if no message or timer is meant to end such a wait, else 0
	value int64
}

// The first match in reasons counts. Functions of the runtime match only if the Raft calls them
// directly.
var reasons = []reason{
	{"raftsim.(*scheduler).", "is about to go on", 0},
	{"raftsim.(*Node).call", "waits for a reply", 0},
	{"raftsim/lab.(*node).call", "waits for a reply", 0},
	{"raftsim.(*Node).Sync", "waits for the disk", 0},
	{"raftsim.(*machine).ask", "waits for the disk", 0},
	{"sync.(*Mutex).Lock", waitsForLock, 1},
	{"sync.(*RWMutex).", waitsForLock, 1},
	{"net/rpc.(*Client).Call", "waits for a reply", 0},
	{"net/http.(*Client).", "waits for a reply", 0},
	{"net.", "waits for the network", 0},
	{"sync.(*Cond).Wait", "waits for a condition", 0},
	{"sync.(*WaitGroup).Wait", "waits for a WaitGroup", 0},
	{"time.Sleep", "sleeps", 0},
	{"runtime.chansend", "sends on a channel", 1},
	{"runtime.chanrecv", "receives from a channel", 0},
	{"runtime.selectgo", "waits in a select", 0},
}

// callees: the functions that the Raft is calling, innermost first
func reasonOf(callees []string) reason {
	for _, r := range reasons {
		for _, function := range callees {
			if strings.HasPrefix(function, r.prefix) &&
				(!strings.HasPrefix(function, "runtime.") || strings.HasPrefix(callees[len(callees)-1], "runtime.")) {
				return r
			}
		}
	}
	return reason{text: "waits in a call"}
}

// A thread is a goroutine with the Raft's code on its stack. lock is the last mutex that it has
// asked for.
type thread struct {
	id        uint64
	isBlocked bool
	lock      uintptr
	stack     []frame
	reason
}

// waits returns an item for each location at which goroutines are blocked in the Raft, and one for
// the holder of its lock.
func waits() (all []*Item) {
	var threads []thread
	visitGoroutines(make([]uintptr, maxCalls), func(id uint64, isBlocked bool, lock uintptr, calls []uintptr) {
		if stack, callees := split(calls); stack != nil {
			threads = append(threads, thread{id, isBlocked, lock, stack, reasonOf(callees)})
		}
	})
	isListed, counts := map[string]bool{}, map[string]int{}
	for _, t := range threads {
		counts[fmt.Sprint(t.text, t.stack)]++
	}
	for _, t := range threads {
		key := fmt.Sprint(t.text, t.stack)
		if !t.isBlocked || isListed[key] {
			continue
		}
		isListed[key] = true
		all = append(all, &Item{What: "wait", Value: t.value, Text: t.text, Stack: t.stack})
		if counts[key] >= leakThreshold {
			all[len(all)-1].Text += ", like hundreds of others"
		}
		if t.text == waitsForLock {
			all = append(all, holderOf(t, threads))
		}
	}
	return all
}

// holderOf describes the holder of the waiter's lock. The item has no stack if the holder is not
// known.
func holderOf(waiter thread, threads []thread) *Item {
	id, location := holder(waiter.lock)
	item := &Item{What: "holds"}
	for _, t := range threads {
		if t.id == id {
			if item.Stack = t.stack; id == waiter.id {
				item.Text = "waits for it again"
			} else if t.isBlocked {
				item.Text = t.text
			}
			return item
		}
	}
	if parts := strings.SplitN(location, " ", 3); len(parts) == 3 {
		line, _ := strconv.Atoi(parts[0])
		item.Text, item.Stack = "took it here, and has returned without releasing it", []frame{{parts[2], line, parts[1]}}
	}
	return item
}
