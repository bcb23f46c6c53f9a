package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// The "go" line of a go.mod decides the scope of loop variables and the defaults of GODEBUG. A
// build without modules ignores that line, so this file passes its effects on to the compiler and
// the linker.

const (
	assumedMinor    = 16 // the minor version of Go for a go.mod without a "go" line
	godebugMinor    = 21 // the first minor version whose GODEBUG defaults depend on the "go" line
	sharedLoopMinor = 21 // the last minor version with one variable for all turns of a loop
)

var (
	goLine        = regexp.MustCompile(`(?m)^[ \t]*go[ \t]+1\.(\d+)`)
	godebugLines  = regexp.MustCompile(`(?m)^[ \t]*godebug[ \t]*(\([^)]*\)|.*)`)
	debugComments = regexp.MustCompile(`(?m)^//go:debug[ \t].*`)
)

// requestedMinor returns the minor version of Go in the text of a go.mod or a go.work.
func requestedMinor(text []byte) int {
	minor := assumedMinor
	if line := goLine.FindSubmatch(text); line != nil {
		fmt.Sscan(string(line[1]), &minor)
	}
	return minor
}

// minorOf returns the minor version that a go.mod asks for, but at least `least`, and at most this
// Go's.
func (t *toolchain) minorOf(text []byte, least int) int {
	if minor := requestedMinor(text); minor > t.minor {
		return t.minor
	} else if minor > least {
		return minor
	}
	return least
}

// keepVersions adds flags so that a build without modules follows each go.mod's "go" line.
func (j *job) keepVersions() error {
	if j.tool.minor < godebugMinor {
		return nil
	}
	all, err := j.list()
	if err != nil {
		return err
	}
	for _, p := range all {
		if p.Standard || p.Dir == "" {
			continue
		}
		if text, err := os.ReadFile(findModule(p.Dir)); err == nil {
			// Older languages only forbid more, and Debian's patches do not heed that.
			minor := j.tool.minorOf(text, sharedLoopMinor)
			j.flags = append(j.flags, fmt.Sprintf("-gcflags=%s=-lang=go1.%d", p.ImportPath, minor))
		}
	}
	defaults, err := j.godebugDefaults(all[len(all)-1])
	j.symbols = append(j.symbols, "runtime.godebugDefault="+defaults)
	return err
}

// readMainModule returns the text of the build's go.work, or else its go.mod, or else what "go run"
// assumes.
func (j *job) readMainModule() ([]byte, error) {
	goMod := findModule(j.givenDir)
	if j.root != "" {
		goMod = findModule(j.root)
	}
	if goMod == "" {
		return []byte(fmt.Sprint("go 1.", j.tool.minor)), nil
	}
	work, err := findWorkspace(goMod)
	if err != nil {
		return nil, err
	} else if work != nil {
		return os.ReadFile(work.path)
	}
	return os.ReadFile(goMod)
}

// godebugDefaults returns the program's default GODEBUG, by asking Go about an empty program with
// its settings.
func (j *job) godebugDefaults(program listedPackage) (string, error) {
	text, err := j.readMainModule()
	if err != nil {
		return "", err
	}
	module := append([]string{"module empty", fmt.Sprint("go 1.", j.tool.minorOf(text, 0))},
		godebugLines.FindAllString(string(text), -1)...)
	var source []string
	for _, name := range program.GoFiles {
		text, _ := os.ReadFile(filepath.Join(program.Dir, name)) // a generated file has no settings
		source = append(source, debugComments.FindAllString(string(text), -1)...)
	}
	folder := filepath.Join(j.home, "empty")
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return "", err
	}
	for name, lines := range map[string][]string{"go.mod": module, "main.go": append(source, "package main")} {
		if err := replaceFile(filepath.Join(folder, name), []byte(strings.Join(lines, "\n")+"\n"), 0o666); err != nil {
			return "", err
		}
	}
	output, err := goCommand(folder, []string{"GOWORK=off"}, "list", "-f={{.DefaultGODEBUG}}")
	return strings.TrimSpace(string(output)), err
}
