package tracing

// Unknown is the value of a field of State that cannot be read.
const Unknown = -1

// State is what the Raft has in memory between two statements. Tracing compares it before and after
// each.
type State struct {
	// Role: 0 follower, 1 pre-candidate, 2 candidate, 3 leader
	Term, Vote, Role, Commit, Applied int64

	Snapshot, Last uint64                   // the snapshot's last index, and the log's
	Entry          func(index uint64) Entry // nil: the log is unknown
}

// Entry is enough of an entry to tell it from others.
type Entry struct {
	Term    uint64
	Command string
}

// Peek reads the state, once the Raft has started. It may take the Raft's locks, and may panic in
// the middle of a change.
var Peek func() State

// maxReads is the number of entries that tracing may read for one input. Later changes go
// unrecorded.
const maxReads = 1 << 21

const readsOfState = 32 // what a call of Peek counts towards maxReads

// noStatement is passed to look as the line if no instrumented statement has made the changes.
const noStatement = 0

// lastLook is what the last call of look has read.
var lastLook struct {
	state    State
	isKnown  bool   // Peek has returned without a panic
	log      *log   // the last one that could be read
	switches uint64 // the count of goroutine switches at that time
	reads    uint64 // the total so far, towards maxReads
}

// Attempt reports whether f has returned without a panic.
func Attempt(f func()) (returned bool) {
	defer func() { recover() }()
	f()
	return true
}

// look notes what has changed since the last look. That is the work of the statement in
// this line, unless another goroutine has run in between, whose code may have no marks.
func look(line int) {
	if lastLook.reads += readsOfState; lastLook.reads > maxReads || Peek == nil {
		return
	}
	before, isOwn := lastLook.state, line != noStatement && lastLook.isKnown && lastLook.switches == Switches()
	lastLook.switches = Switches()
	if lastLook.isKnown = Attempt(func() { lastLook.state = Peek() }); !lastLook.isKnown {
		return
	}
	note := func(item Item) {
		if isOwn {
			item.Stack = currentStack(line)
		}
		add(item)
	}
	compare := func(what string, was, is int64) {
		if was != is && was != Unknown && is != Unknown {
			note(Item{What: what, Value: is})
		}
	}
	now := &lastLook.state
	compare("term", before.Term, now.Term)
	compare("vote", before.Vote, now.Vote)
	compare("role", before.Role, now.Role)
	compare("snapshot", int64(before.Snapshot), int64(now.Snapshot))
	if l := readLog(now); l != lastLook.log {
		lastLook.log = l
		note(Item{log: l})
	}
	compare("commit", before.Commit, now.Commit)
	compare("apply", before.Applied, now.Applied)
}
