package tracing

import "unsafe"

// The build inserts calls of these functions ("marks") into the Raft's source, so that a trace can
// name the source line behind each change. Some return 0, to fit into a condition.

// Before precedes a statement that may change the state.
func Before() {
	if isTracing {
		mark(noStatement, nil)
	}
}

// After follows such a statement, which begins in this line.
func After(line int) int {
	if isTracing {
		mark(line, nil)
	}
	return 0
}

// Sets is After for an assignment through the parameter pointer, which may point to an RPC's reply.
func Sets(line int, pointer interface{}) int {
	if isTracing {
		mark(line, pointer)
	}
	return 0
}

// Serves begins a function that has the form of an RPC handler. reply is its pointer to the reply.
func Serves(reply interface{}) {
	if isTracing {
		serves(reply)
	}
}

// Returns precedes each end of such a function.
func Returns(line int) {
	if isTracing {
		returns(line)
	}
}

// ReturnsBool precedes each return of a function whose result is one bool.
func ReturnsBool(line int) {
	if isTracing {
		returnsBool(line)
	}
}

// Locked follows a call of Lock, even if tracing is off. The location is "LINE FUNCTION FILE".
func Locked(location string) { setLockLocation(location) }

// A handler is a goroutine's call of an RPC handler from outside the Raft.
type handler struct {
	reply uintptr // the reply's address; 0 if the call began in an earlier step
	stack []frame // the last statement that has set the reply, or else the return
	end   []frame // the return
}

var handlers map[uint64]*handler // the key is the goroutine

// address returns the pointer as a number, without making its target escape to the heap.
func address(pointer interface{}) uintptr { return (*[2]uintptr)(unsafe.Pointer(&pointer))[1] }

// mark attributes the latest changes to the line. It is not inlined, so that its callers can be.
//
//go:noinline
func mark(line int, pointer interface{}) {
	target := address(pointer)
	withoutEffects(func() {
		look(line)
		if h := handlers[Goroutine()]; h != nil && target != 0 && h.reply == target {
			h.stack = currentStack(line)
		}
	})
}

//go:noinline
func serves(reply interface{}) { // registers a handler, if the call comes from outside the Raft
	target := address(reply)
	withoutEffects(func() {
		if len(currentStack(0)) == 1 {
			handlers[Goroutine()] = &handler{reply: target}
		}
	})
}

// maxDecisions is the number of trace items after which returns of a bool are no longer recorded.
const maxDecisions = 1000

//go:noinline
func returnsBool(line int) { // records the return as a decision
	withoutEffects(func() {
		if stack := currentStack(line); len(stack) > 1 && len(items) < maxDecisions {
			add(Item{What: "decide", Stack: stack})
		}
	})
}

//go:noinline
func returns(line int) { // attributes a handler's reply to this return, if no statement has set it
	withoutEffects(func() {
		stack := currentStack(line)
		if len(stack) != 1 {
			return
		}
		if h := handlers[Goroutine()]; h == nil || h.stack == nil {
			handlers[Goroutine()] = &handler{stack: stack}
		}
		handlers[Goroutine()].end = stack
	})
}
