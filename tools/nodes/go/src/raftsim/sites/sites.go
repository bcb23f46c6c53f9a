// Package sites lists the statements of the program under test. The build instruments each
// (build/sites.go), so that raftsim can record line coverage and preempt goroutines. A Raft's own
// files do not call it.
//
// Nothing here allocates during a run, because that would move a collection, and so reorder
// goroutines.
package sites

import (
	"strconv"

	"raftsim/tracing"
)

// A Site is a statement, without the blocks in it.
type Site struct {
	Line int32 // its line in the source file; 0 if it is not the Raft's own code

	SharesData      bool // it may touch more than local variables
	ChangesState    bool // it may change the Raft's state
	StartsGoroutine bool
	UsesChannel     bool
	Locks           bool // it is a call of Lock
	MayLoop         bool // it may be a loop over events

	Visits uint8 // the number of times that a goroutine could have been preempted here, up to 255
	state  uint8 // unseen, hasRun or isReported (to raftsim, as having run)
}

const (
	unseen     = iota // the statement has not run
	hasRun            // it has run, and raftsim is not told yet
	isReported        // raftsim was told that it has run
)

// A File has the sites of one source file, in the order in which the build instrumented them.
type File struct {
	Path  string // the file's path, quoted as a JSON string
	Sites []Site
	next  *File // the next file in the list of all registered files
}

var (
	files       *File // the head of the list of all registered files
	hasNewLines bool  // some site with a Line is in the state hasRun

	// BeforeStatement is called before each statement, unless it is nil.
	BeforeStatement func(*Site)
)

// Add registers a file. It returns true, so that a variable's initializer can call it.
func Add(f *File) bool {
	files, f.next = f, files
	return true
}

// Reach is called before the statement. It records coverage, and calls BeforeStatement.
func (s *Site) Reach() {
	if s.state == unseen || BeforeStatement != nil {
		s.reach()
	}
}

func (s *Site) reach() {
	if tracing.Peeks() {
		return
	}
	if s.state == unseen {
		s.state, hasNewLines = hasRun, hasNewLines || s.Line != 0
	}
	if BeforeStatement != nil {
		BeforeStatement(s)
	}
}

// appendLines appends to text a JSON list with an object per file: the lines of the sites that
// `takes` accepts, after the literal key. It appends nothing if there are none.
func appendLines(text []byte, key string, takes func(*Site) bool) []byte {
	start := len(text)
	for f := files; f != nil; f = f.next {
		isOpen := false
		for i := range f.Sites {
			if s := &f.Sites[i]; s.Line != 0 && takes(s) {
				if !isOpen {
					text, isOpen = append(append(append(text, `,{"file":`...), f.Path...), key...), true
				}
				text = append(strconv.AppendInt(text, int64(s.Line), 10), ',')
			}
		}
		if isOpen {
			text = append(text[:len(text)-1], "]}"...)
		}
	}
	if len(text) > start {
		text[start] = '['
		text = append(text, ']')
	}
	return text
}

// Code returns the lines of all the Raft's statements as a JSON list by file, or nil if there are
// none.
func Code() []byte { return appendLines(nil, `,"code":[`, func(*Site) bool { return true }) }

var buffer [1 << 18]byte // holds the result of WithNewLines

// WithNewLines adds the newly covered lines to output, a JSON object. The next call overwrites the
// result.
func WithNewLines(output []byte) []byte {
	if !hasNewLines {
		return output
	}
	hasNewLines = false
	text := appendLines(append(append(buffer[:0], output[:len(output)-len("}\n")]...), `,"lines":`...), `,"ran":[`,
		func(s *Site) bool {
			isNew := s.state == hasRun
			if isNew {
				s.state = isReported
			}
			return isNew
		})
	return append(text, "}\n"...)
}
