// Package sites lists the statements of the program under test. The build instruments each (build/sites.go),
// so that raftsim can record line coverage and preempt goroutines. A Raft's own files do not call it.
//
// Nothing here allocates during a run, because that would move a collection, and so reorder goroutines.
package sites

import (
	"strconv"

	"raftsim/tracing"
)

// A Site is a statement, without the blocks in it.
type Site struct {
	Line int32 // 0 if it is not the Raft's own

	SharesData      bool // more than local variables
	ChangesState    bool // possibly
	StartsGoroutine bool
	UsesChannel     bool
	Locks           bool // a call of Lock
	MayLoop         bool // possibly a loop over events

	Visits uint8 // the times that it could have been preempted
	state  uint8 // unseen, hasRun or isReported (to raftsim, as having run)
}

const (
	unseen = iota
	hasRun
	isReported
)

// A File has the sites of one file, in the order of their marks.
type File struct {
	Path  string // as a string of JSON
	Sites []Site
	next  *File
}

var (
	files       *File
	hasNewLines bool

	// BeforeStatement is called before each statement, unless it is nil.
	BeforeStatement func(*Site)
)

// Add registers a file. It returns true, so that a variable's initializer can call it.
func Add(f *File) bool {
	files, f.next = f, files
	return true
}

// Reach precedes the statement.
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

// appendLines adds the protocol's list "lines", or nothing if no site is taken.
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

// Code returns the lines of all the Raft's statements as a JSON list by file, or nil if there are none.
func Code() []byte { return appendLines(nil, `,"code":[`, func(*Site) bool { return true }) }

var buffer [1 << 18]byte

// WithNewLines returns the output with the lines that have run for the first time. The result
// is valid until the next call.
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
