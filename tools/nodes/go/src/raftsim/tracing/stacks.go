package tracing

import (
	"path"
	"runtime"
	"strings"
)

// This file reduces a goroutine's stack (calls: its program counters) to the frames of the Raft
// under test.
const maxCalls = 64 // the most frames that are read

type frame struct {
	File     string `json:"file"`
	Line     int    `json:"line"`
	Function string `json:"function"`
}

// A file is a source file of the program under test. Its fields are the parameters of File.
type file struct {
	compiled, real string
	isGlue         bool
}

var files []file

// File registers an instrumented file, by the compiler's path and by its real path (without
// symlinks). It is glue (the user's adapter, not the Raft) if it imports raftsim. The result is
// always true.
func File(compiled, real string, isGlue bool) bool {
	files = append(files, file{compiled, real, isGlue})
	return true
}

// splitName splits a name such as "example.com/raft.(*Raft).lead.func1" after the package.
func splitName(function string) (importPath, rest string) {
	folder, name := path.Split(function)
	name, rest, _ = strings.Cut(name, ".")
	return folder + name, rest
}

// declaredName returns "Raft.lead" for that function.
func declaredName(function string) string {
	_, name := splitName(function)
	parts := strings.Split(strings.NewReplacer("(*", "", ")", "", "[...]", "").Replace(name), ".")
	for len(parts) > 1 && strings.Trim(strings.TrimPrefix(parts[len(parts)-1], "func"), "0123456789") == "" {
		parts = parts[:len(parts)-1]
	}
	return strings.Join(parts, ".")
}

// IsKit reports whether a function belongs to raftsim's own packages.
func IsKit(function string) bool {
	return strings.HasPrefix(function, "raftsim.") || strings.HasPrefix(function, "raftsim/")
}

// frameOf converts a frame, and reports whether it is in the Raft: in the program's own packages
// without their glue, or in a library that has "raft" in its path.
func frameOf(call runtime.Frame) (frame, bool) {
	for _, f := range files {
		if f.compiled == call.File {
			return frame{f.real, call.Line, declaredName(call.Function)}, !f.isGlue
		}
	}
	importPath, _ := splitName(call.Function)
	if _, vendored, found := strings.Cut(importPath, "/vendor/"); found {
		importPath = vendored
	}
	// In a program without marks, glue cannot be told from a library. The kit is not known by its
	// folder, because Go's cache may have compiled each of its packages in another one.
	isLibrary := files != nil && path.IsAbs(call.File) && !IsKit(call.Function)
	return frame{call.File, call.Line, declaredName(call.Function)},
		isLibrary && strings.Contains(strings.ToLower(importPath), "raft")
}

// split returns the Raft's frames, and the functions that the innermost one is calling.
func split(calls []uintptr) (stack []frame, callees []string) {
	for frames, more := runtime.CallersFrames(calls), len(calls) > 0; more; {
		var call runtime.Frame
		call, more = frames.Next()
		if own, is := frameOf(call); is {
			stack = append(stack, own)
		} else if stack == nil {
			callees = append(callees, call.Function)
		}
	}
	return stack, callees
}

func stackOf(calls []uintptr) []frame { // returns only the Raft's frames
	stack, _ := split(calls)
	return stack
}

// currentStack returns the running goroutine's frames in the Raft. A line other than 0 replaces the
// innermost frame's, because the inserted call that asks for the stack may stand after its
// statement.
func currentStack(line int) []frame {
	calls := make([]uintptr, maxCalls)
	stack, callees := split(calls[:runtime.Callers(1, calls)])
	if stack != nil && line != 0 && IsKit(callees[len(callees)-1]) {
		stack[0].Line = line
	}
	return stack
}
