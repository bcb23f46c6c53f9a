// Package tracing records which statements of the Raft have changed its state or sent messages in a
// step, and where its goroutines wait. A Raft's own files do not call it.
//
// It is active only in a fork of the process that repeats a step. Elsewhere, most functions return
// at once.
package tracing

import (
	"encoding/json"
	"path"
	"runtime"
	"strconv"
	"unsafe"
)

// An Item is something that a statement did.
type Item struct {
	What string `json:"what"` // the action, such as "term", "send" or "write"
	// the new value ("term"), log index ("append") or receiver ("send")
	Value   int64  `json:"value"`
	Message *int   `json:"message,omitempty"` // the position of a sent message in the output
	Text    string `json:"text,omitempty"`    // a file's name, or a description
	To      string `json:"to,omitempty"`      // a file's new name
	// the Raft's call stack at the statement, innermost first
	Stack []frame `json:"stack"`

	log *log // in place of What: a copy of the Raft's log after the statement
}

var (
	isTracing bool           // whether the step is traced; false while peeking is true
	peeking   bool           // tracing is reading the Raft's state
	items     []*Item        // the step's trace so far
	applyCh   unsafe.Pointer // the channel of SetApplyChannel
)

// withoutEffects runs this package's own work so that the step goes on as it would have.
func withoutEffects(work func()) {
	if isTracing {
		isTracing, peeking = false, true
		setPeeking(true)
		work()
		setPeeking(false)
		isTracing, peeking = true, false
	}
}

// Peeks reports whether the Raft's code runs for this package, so that it must have no effect.
func Peeks() bool { return peeking }

func add(item Item) *Item {
	items = append(items, &item)
	return &item
}

// Begin starts to trace the step.
func Begin() {
	isTracing = true
	withoutEffects(func() {
		setChannel(applyCh, make([]uintptr, maxCalls))
		handlers = map[uint64]*handler{}
		look(noStatement)
		if lastPreemption.usesChannel {
			notePreemption()
		}
	})
}

// End returns the step's items as JSON, or nil if it is called while the state is being read.
func End() (list []byte) {
	withoutEffects(func() {
		known := []*Item{}
		for _, item := range append(withLogChanges(items), waits()...) {
			if item.What != "" && item.Stack != nil {
				known = append(known, item)
			}
		}
		list, _ = json.Marshal(known)
	})
	return list
}

// Sends notes a message to the node to, with its position among the step's messages, or -1. With
// mayReply, it belongs to the handler from which the goroutine has just returned.
func Sends(to, position int, mayReply bool) {
	withoutEffects(func() {
		item := add(Item{What: "send", Value: int64(to), Stack: currentStack(0)})
		if position >= 0 {
			item.Message = new(int)
			*item.Message = position
		}
		if h := handlers[Goroutine()]; h != nil && item.Stack == nil && mayReply {
			item.Stack = h.stack
			delete(handlers, Goroutine())
		}
	})
}

// AnswersByReturn attributes the reply of the handler from which the goroutine has just returned to
// that return, because no field of the reply tells what the handler has decided.
func AnswersByReturn() {
	withoutEffects(func() {
		if h := handlers[Goroutine()]; h != nil && h.end != nil {
			h.stack = h.end
		}
	})
}

// GrantsUnrecorded notes that the handler from which the goroutine has just returned has granted a
// vote, although the Raft's field for it is empty. It notes nothing if the field may have held it.
func GrantsUnrecorded(term uint64, candidate int, field string) {
	withoutEffects(func() {
		look(noStatement)
		for _, item := range items {
			if item.What == "vote" && item.Value == int64(candidate) {
				return
			}
		}
		if h := handlers[Goroutine()]; h != nil && lastLook.state.Term == int64(term) {
			add(Item{What: "vote", Value: int64(candidate), Text: field, Stack: h.stack})
		}
	})
}

// lastPreemption is raftsim's last pause of a goroutine, which may precede the traced step. It is
// traced when the goroutine resumes, and with usesChannel also while it is paused.
var lastPreemption struct {
	calls       [maxCalls]uintptr // the goroutine's stack
	count       int               // the used elements of calls
	goroutine   uint64            // 0 once it has resumed in a traced step
	usesChannel bool              // it may be holding back a value from a channel
}

// Preempted notes the running goroutine in lastPreemption, and returns "FILE:LINE", or "".
func Preempted(usesChannel bool) string {
	lastPreemption.count, lastPreemption.goroutine, lastPreemption.usesChannel = runtime.Callers(1, lastPreemption.calls[:]), Goroutine(), usesChannel
	if usesChannel {
		withoutEffects(notePreemption)
	}
	if stack := stackOf(lastPreemption.calls[:lastPreemption.count]); stack != nil {
		return path.Base(stack[0].File) + ":" + strconv.Itoa(stack[0].Line)
	}
	return ""
}

// Resumes records the last preemption in the trace, if the running goroutine is the one that was
// preempted.
func Resumes() {
	if isTracing && lastPreemption.goroutine == Goroutine() {
		lastPreemption.goroutine = 0
		withoutEffects(notePreemption)
	}
}

func notePreemption() {
	add(Item{What: "held", Stack: stackOf(lastPreemption.calls[:lastPreemption.count])})
}

// ForgetPreemption keeps the last preemption out of later traces.
func ForgetPreemption() { lastPreemption.count = 0 }

// Accesses notes what ("read", "write", "sync" or "look") is done to the file name, unless that
// is "".
func Accesses(what, name string) {
	if name != "" {
		withoutEffects(func() { add(Item{What: what, Text: name, Stack: currentStack(0)}) })
	}
}

// Names notes a "rename" or "link" (what) of a file or folder: name is its old name, and to its new
// one.
func Names(what string, name, to []byte) {
	withoutEffects(func() {
		// Without a stack, End would leave the item out.
		add(Item{What: what, Text: string(name), To: string(to), Stack: append([]frame{}, currentStack(0)...)})
	})
}

// Applies notes that the state machine gets the entry, or the snapshot, with this log index.
func Applies(index uint64) {
	withoutEffects(func() { add(Item{What: "apply", Value: int64(index), Stack: currentStack(0)}) })
}

// SetApplyChannel names a channel without a buffer on which the Raft hands over what it applies.
func SetApplyChannel(channel unsafe.Pointer) {
	applyCh = channel
	withoutEffects(func() { setChannel(applyCh, make([]uintptr, maxCalls)) })
}

// Received adds an item for the last send on applyCh (nil if not tracing). End drops it without
// item.Applies.
func Received() (item *Item) {
	withoutEffects(func() { item = add(Item{Stack: stackOf(lastSender())}) })
	return item
}

// Applies gives an item of Received the index of what was handed over.
func (item *Item) Applies(index uint64) {
	if item != nil {
		item.What, item.Value = "apply", int64(index)
	}
}

// Crashes notes a panic or an exit, described by text. It drops innermost frames for which
// isAssertion holds.
func Crashes(text string, isAssertion func(function string) bool) {
	withoutEffects(func() {
		stack := currentStack(0)
		for len(stack) > 1 && isAssertion(stack[0].Function) {
			stack = stack[1:]
		}
		add(Item{What: "raise", Text: text, Stack: stack})
	})
}
