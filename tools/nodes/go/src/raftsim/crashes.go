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
	theNode.scheduler.mayDelay = false
	theNode.step.pipe.send(map[string]interface{}{"invalid": text,
		"doubt": map[string]string{"about": "commands", "text": text}})
	exit(2)
}

// findCaller returns the innermost call of the running goroutine whose function is wanted.
func findCaller(isWanted func(function string) bool) (frame runtime.Frame, found bool) {
	calls := make([]uintptr, 64)
	for frames, more := runtime.CallersFrames(calls[:runtime.Callers(0, calls)]), true; more && !found; {
		frame, more = frames.Next()
		found = isWanted(frame.Function)
	}
	return frame, found
}

// panicked leaves out a stack that has only raftsim's code, which says nothing about the Raft.
func panicked(value interface{}) {
	theNode.scheduler.mayDelay = false
	fmt.Fprintf(os.Stderr, "panic: %v\n", value)
	if _, found := findCaller(func(f string) bool { return !tracing.IsKit(f) && !strings.HasPrefix(f, "runtime.") }); found {
		fmt.Fprintf(os.Stderr, "\n%s", debug.Stack())
	}
	crash(fmt.Sprintf("panic: %.160s", fmt.Sprint(value)))
}

// exited is called by os.Exit, and so by log.Fatal. In a first start, raftsim quotes the last line instead.
func exited(code int) {
	if theNode.scheduler.mayDelay = false; !theNode.step.starting || theNode.Life > 1 || isStandalone() && code != 0 {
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
	if frame, found := findCaller(func(f string) bool { return !isStandard(f) && !isAssertion(f) }); found {
		text += fmt.Sprintf(" in %s:%d in %s", path.Base(frame.File), frame.Line,
			frame.Function[strings.LastIndex(frame.Function, "/")+1:])
	}
	if s := &theNode.step; s.observing {
		isBelowZero := int64(s.reported.state.Last) < 0
		hasWorked := s.hasReportedState && (s.hasReportedEntry || !s.readsEntries || isBelowZero)
		failInvalid(hasWorked || theNode.Life > 1, "State failed: %s", text)
	}
	theNode.step.end("crashed", text)
}
