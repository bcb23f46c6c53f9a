package lab

import (
	"fmt"
	"reflect"
	"strings"
	"time"

	"raftsim"
)

// A layout says which fields hold the state of a solution of MIT's Raft lab. A trial run (the
// survey) finds them by their values. A field that it has not found is nil.
type layout struct {
	Timeout [2]time.Duration // the shortest and the longest election timeout
	TermAdd int              // the number to add to the solution's terms so that they begin at 0
	Vote    *field           // votedFor
	Commit  *field           // commitIndex
	Log     *field           // the slice of entries
	// the log's last index, if the slice Log may keep deleted entries after it
	End          *field
	EntryTerm    *field  // the term, in an element of Log
	Command      *field  // the command, in an element of Log
	Snapshot     *field  // the snapshot's last index
	SnapshotTerm []field // every field that holds the term of the snapshot's last entry
	// dummy elements at the start of Log: [0] without a snapshot, [1] with one
	Placeholders [2]int
	CondInstalls bool // whether the application must confirm a snapshot by CondInstallSnapshot
	// whether the Raft grants a vote only as it enters a term, and so need not store it
	VotesOnce  bool
	AsksLocked bool               // whether a candidate holds its lock while it asks for votes
	Methods    map[string]*method // the recognised RPCs, by name
	PreVotes   map[string]bool    // the results of shapeOf that are pre-vote requests
	Guesses    []string           // the survey's caveats, which raftsim prints with its verdict
}

// method is an RPC whose meaning is known.
type method struct {
	Kind string // "vote", "append" or "install"
	Term *field // the sender's term, in the request
	// the request's lastLogIndex and lastLogTerm, or prevLogIndex and prevLogTerm
	Index, LogTerm  *field
	Entries, Commit *field  // the slice of entries, and the leader's commit index
	Command         *field  // the command, in an element of Entries
	Granted, Match  *field  // in the reply: the yes or no, and the last acknowledged index
	Conditions      []field // flags that go with every "yes", such as one that the reply is valid
}

func (m *method) grants(reply reflect.Value) bool {
	for i := range m.Conditions {
		if m.Conditions[i].in(reply).IsValid() && !m.Conditions[i].yes(reply) {
			return false
		}
	}
	return m.Granted.yes(reply)
}

// shapeOf returns a call's name with its flags, which tells a pre-vote from a vote even in one
// method.
func shapeOf(name string, args reflect.Value) string {
	if args = dereference(args); args.Kind() == reflect.Struct {
		for i := 0; i < args.NumField(); i++ {
			v := args.Field(i)
			if value, is := scalar(v); is && (v.Kind() == reflect.Bool || namesKind(args.Type().Field(i).Name)) {
				name += fmt.Sprint(" ", value)
			}
		}
	}
	return name
}

// namesKind reports whether a field's name suggests that it holds the type of a message.
func namesKind(field string) bool {
	return strings.HasSuffix(field, "Type") || strings.HasSuffix(field, "Kind")
}

// request returns the message for a call of the RPC `name`. An unrecognised one gets the kind
// "other".
func (l *layout) request(name string, args interface{}) *raftsim.Message {
	m := &raftsim.Message{Kind: "other", Label: name, Body: encode(args)}
	known, v := l.Methods[name], reflect.ValueOf(args)
	if known == nil || known.Kind == "vote" && l.PreVotes[shapeOf(name, v)] {
		return m
	}
	m.Term = known.Term.number(v)
	snapshot, hasSnapshot := markIn(m.Body)
	switch {
	case known.Kind == "vote":
		m.Kind, m.LastIndex, m.LastTerm = "vote_request", known.Index.number(v), known.LogTerm.number(v)
	case known.Kind == "append" && !hasSnapshot:
		m.Kind, m.PrevIndex, m.PrevTerm = "append_request", known.Index.number(v), known.LogTerm.number(v)
		m.Entries, m.Commit = known.Entries.length(v), known.Commit.number(v)
	case known.Kind == "install" && hasSnapshot:
		m.Kind, m.LastIndex, m.LastTerm = "install_request", snapshot.index, snapshot.term
	}
	// The placeholder may have any term.
	if m.PrevIndex == 0 {
		m.PrevTerm = 0
	}
	if m.LastIndex == 0 {
		m.LastTerm = 0
	}
	return m
}

// log is a view of a Raft's log. It is valid until the Raft runs again.
type log struct {
	*layout
	slice          reflect.Value // the Raft's slice of entries
	placeholders   int           // the dummy elements at its start
	snapshot, last uint64        // the last index of the snapshot (0: none), and that of the log
}

func (l *layout) logOf(raft reflect.Value) log {
	view := log{layout: l, slice: l.Log.in(raft), placeholders: l.Placeholders[0], snapshot: l.Snapshot.number(raft)}
	if view.snapshot > 0 {
		view.placeholders = l.Placeholders[1]
	}
	view.last = view.snapshot
	if n := l.Log.length(raft) - view.placeholders; n > 0 {
		view.last += uint64(n)
	}
	if end := l.End.number(raft); l.End != nil && end >= view.snapshot && end < view.last {
		view.last = end
	}
	return view
}

func (l *log) has(index uint64) bool { return index > l.snapshot && index <= l.last }

// entry returns an empty entry for an index that the log does not have.
func (l *log) entry(index uint64) raftsim.Entry {
	if !l.has(index) {
		return raftsim.Entry{}
	}
	v := l.slice.Index(int(index-l.snapshot) - 1 + l.placeholders)
	return raftsim.Entry{Term: l.EntryTerm.number(v), Command: commandOf(l.Command.in(v))}
}

// placeholderTerm returns the term of the element before the first entry, or 0.
func (l *log) placeholderTerm() uint64 {
	if l.placeholders == 0 || l.slice.Len() < l.placeholders {
		return 0
	}
	return l.EntryTerm.number(l.slice.Index(l.placeholders - 1))
}

// snapshotTerm returns the term that the Raft has for its snapshot, or the expected one if no
// field is known. One field with that term is enough, because the others may be unused copies.
func (l *layout) snapshotTerm(raft reflect.Value, expected uint64) uint64 {
	term := expected
	for i := range l.SnapshotTerm {
		if term = l.SnapshotTerm[i].number(raft); term == expected {
			break
		}
	}
	return term
}

// continues reports whether entries can follow the one with this index and term.
func (l *log) continues(index, term uint64) bool {
	return index <= l.snapshot || l.has(index) && l.entry(index).Term == term
}

// term converts a term of GetState or Start to raftsim's numbering.
func (l *layout) term(term int) uint64 { return uint64(term + l.TermAdd) }
