// The ways in which an incarnation ends by itself: a panic, an exit or an impossible state.

package raftsim

import (
	"fmt"
	"os"
	"path"
	"runtime"
	"runtime/debug"
	"strings"

	"raftsim/tracing"
)

// end gives the last output of this process.
func (s *step) end(key, text string) {
	theNode.scheduler.mayDelay = false
	s.pipe.send(map[string]string{key: text})
	exit(2)
}

// failInvalid ends the run for something that no output can show, which is a finding. Unless
// the same has worked before, raftsim first looks whether the adapter is wrong.
func failInvalid(hasWorked bool, format string, values ...interface{}) {
	text := fmt.Sprintf(format, values...)
	if hasWorked {
		theNode.step.end("invalid", text)
	}
	doubt("commands", text, text)
}

// doubt ends the run with the finding, unless that part of the adapter does not work in a
// run without faults either. raftsim then prints the mistake.
func doubt(about, mistake, finding string) {
	theNode.scheduler.mayDelay = false
	theNode.step.pipe.send(map[string]interface{}{"invalid": finding,
		"doubt": map[string]string{"about": about, "text": mistake}})
	exit(2)
}

// isOfKit tells whether the goroutine runs only raftsim's code. Its stack would then say
// nothing about the Raft.
func isOfKit() bool {
	calls := make([]uintptr, 64)
	for frames, more := runtime.CallersFrames(calls[:runtime.Callers(0, calls)]), true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); !tracing.IsKit(frame.Function) && !strings.HasPrefix(frame.Function, "runtime.") {
			return false
		}
	}
	return true
}

func panicked(value interface{}) {
	theNode.scheduler.mayDelay = false
	fmt.Fprintf(os.Stderr, "panic: %v\n", value)
	if !isOfKit() {
		fmt.Fprintf(os.Stderr, "\n%s", debug.Stack())
	}
	crash(fmt.Sprintf("panic: %.160s", fmt.Sprint(value)))
}

// exited is called by os.Exit, and so by log.Fatal.
func exited(code int) {
	if theNode.scheduler.mayDelay = false; !theNode.step.starting || theNode.Life > 1 || isStandalone() && code != 0 { // otherwise raftsim quotes its last line
		crash(fmt.Sprint("exit: code ", code))
	}
}

// isAssertion tells by its name whether a function only fails for its caller.
func isAssertion(function string) bool {
	name := strings.ToLower(function[strings.LastIndex(function, ".")+1:])
	return strings.Contains(name, "assert") || strings.Contains(name, "panic") ||
		strings.Contains(name, "fatal") || name == "must"
}

// crash adds the innermost location in the program's own code, by which raftsim tells
// crashes apart.
func crash(text string) {
	tracing.Crashes(text, isAssertion)
	calls := make([]uintptr, 64)
	frames := runtime.CallersFrames(calls[:runtime.Callers(0, calls)])
	for more := true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); !isStandard(frame.Function) && !isAssertion(frame.Function) {
			text += fmt.Sprintf(" in %s:%d in %s", path.Base(frame.File), frame.Line,
				frame.Function[strings.LastIndex(frame.Function, "/")+1:])
			break
		}
	}
	if s := &theNode.step; s.observing {
		isBelowZero := int64(s.reported.state.Last) < 0
		hasWorked := s.hasReportedState && (s.hasReportedEntry || !s.readsEntries || isBelowZero)
		failInvalid(hasWorked || theNode.Life > 1, "State failed: %s", text)
	}
	theNode.step.end("crashed", text)
}
