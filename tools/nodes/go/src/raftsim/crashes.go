// Reports to the simulator that the node's process ends by itself: by a panic, an exit or an
// impossible state.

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

// end sends raftsim a last output with one key, such as "crashed" or "error", and exits.
func (s *step) end(key, text string) {
	theNode.scheduler.mayDelay = false
	s.pipe.send(map[string]string{key: text})
	exit(2)
}

// failInvalid ends the run because the Raft has done something impossible. Unless the same
// operation has worked before (hasWorked), raftsim first checks whether the user's adapter is at
// fault.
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

// findCaller returns the innermost call of the running goroutine whose function's name isWanted
// accepts.
func findCaller(isWanted func(function string) bool) (frame runtime.Frame, found bool) {
	calls := make([]uintptr, 64)
	for frames, more := runtime.CallersFrames(calls[:runtime.Callers(0, calls)]), true; more && !found; {
		frame, more = frames.Next()
		found = isWanted(frame.Function)
	}
	return frame, found
}

// panicked reports an unrecovered panic. It prints the stack, unless that has only raftsim's code.
func panicked(value interface{}) {
	theNode.scheduler.mayDelay = false
	fmt.Fprintf(os.Stderr, "panic: %v\n", value)
	if _, found := findCaller(func(f string) bool { return !tracing.IsKit(f) && !strings.HasPrefix(f, "runtime.") }); found {
		fmt.Fprintf(os.Stderr, "\n%s", debug.Stack())
	}
	crash(fmt.Sprintf("panic: %.160s", fmt.Sprint(value)))
}

// exited reports os.Exit as a crash, except in the node's first start, where raftsim quotes the
// last printed line.
func exited(code int) {
	if theNode.scheduler.mayDelay = false; !theNode.step.starting || theNode.Life > 1 || isStandalone() && code != 0 {
		crash(fmt.Sprint("exit: code ", code))
	}
}

// isAssertion reports whether a function's name is that of a helper, such as assert, whose caller
// is at fault.
func isAssertion(function string) bool {
	name := strings.ToLower(function[strings.LastIndex(function, ".")+1:])
	return strings.Contains(name, "assert") || strings.Contains(name, "panic") ||
		strings.Contains(name, "fatal") || name == "must"
}

// crash reports a crash with its innermost location in the program's own code, and exits.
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
