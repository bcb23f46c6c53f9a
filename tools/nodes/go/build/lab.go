package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// A lab is a solution of the Raft lab of MIT 6.5840 (6.824), of any year. The
// overlay makes one module of each of their layouts, and takes the tester out.
type lab struct {
	*job
	raft     []*source // the solution's package
	folder   string    // of that
	root     string    // of the module
	module   string
	labrpc   string // its folder
	external bool   // a package of another module is imported
	visited  map[string]bool
	minor    int // of the Go that its go.mod asks for
}

// findLab returns nil unless the folder, or the usual one below it, has the lab's
// function Make.
func (j *job) findLab() *lab {
	for _, below := range []string{"", "raft1", "raft", "src/raft1", "src/raft"} {
		l := &lab{job: j, folder: filepath.Join(j.dir, below), visited: map[string]bool{}}
		l.raft, _ = parseFolder(l.folder)
		for _, s := range l.raft {
			if s.importOf("raftsim") != "" {
				return nil
			}
		}
		for _, s := range l.raft {
			if spelled := s.importOf("labrpc"); spelled != "" && s.declaresMake() {
				l.locate(spelled)
				return l
			}
		}
	}
	return nil
}

func (s *source) declaresMake() bool {
	found := s.Scope.Lookup("Make")
	return found != nil && found.Kind == ast.Fun && found.Decl.(*ast.FuncDecl).Type.Params.NumFields() == 4
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// locate finds the module by the way in which labrpc is imported: as "labrpc",
// as "../labrpc", or with the module's name before it.
func (l *lab) locate(spelled string) {
	l.root, l.module = filepath.Dir(l.folder), path.Dir(spelled)
	for dir := l.root; dir != "/"; dir = filepath.Dir(dir) {
		if isFolder(filepath.Join(dir, "labrpc")) {
			l.root = dir
			break
		}
	}
	l.labrpc = filepath.Join(l.root, "labrpc")
	if strings.HasPrefix(l.module, ".") {
		l.module = "6.824"
	} else if file := findModule(l.folder); file != "" {
		text, _ := os.ReadFile(file)
		name := regexp.MustCompile(`(?m)^module\s+"?([^\s"]+)`).FindSubmatch(text)
		if name != nil && strings.HasPrefix(spelled, string(name[1])+"/") {
			l.root, l.module = filepath.Dir(file), string(name[1])
			l.labrpc = filepath.Join(l.root, spelled[len(l.module):])
		}
	}
}

func (l *lab) pathOf(folder string) string {
	below, _ := filepath.Rel(l.root, folder)
	return path.Join(l.module, below)
}

// folderOf returns "" for an import that is not of the lab's tree.
func (l *lab) folderOf(from *source, spelled string) string {
	switch {
	case path.Base(spelled) == "labrpc":
		return l.labrpc
	case strings.HasPrefix(spelled, "."):
		return filepath.Join(filepath.Dir(from.path), spelled)
	case strings.HasPrefix(spelled, l.module+"/"):
		return filepath.Join(l.root, spelled[len(l.module):])
	case isFolder(filepath.Join(l.tool.root, "src", spelled)):
		return ""
	case isFolder(filepath.Join(l.root, spelled)):
		return filepath.Join(l.root, spelled)
	}
	l.external = true
	return ""
}

// add lays a package over its folder, and those of the tree that it imports.
func (l *lab) add(sources []*source) error {
	for _, s := range sources {
		for _, spec := range s.usedImports() {
			folder := l.folderOf(s, importPath(spec))
			if folder == "" {
				continue
			}
			if l.pathOf(folder) != importPath(spec) {
				s.replace(spec.Path, fmt.Sprintf("%q", l.pathOf(folder)))
			}
			if l.visited[folder] {
				continue
			}
			l.visited[folder] = true
			imported, err := parseFolder(folder)
			if folder == l.labrpc {
				imported, err = l.replaceLabrpc(imported), nil
			} else if filepath.Base(folder) == testerFolder {
				keepOfTester(imported, l.raft)
			}
			if err == nil {
				err = l.add(imported)
			}
			if err != nil {
				return err
			}
		}
		if len(s.edits) > 0 {
			l.files[s.path] = s.edited()
		}
	}
	return nil
}

const labrpcText = "package labrpc\n\nimport \"raftsim/lab\"\n\ntype ClientEnd = lab.ClientEnd\n"

// replaceLabrpc keeps of the real one only constants that the solution uses.
func (l *lab) replaceLabrpc(sources []*source) []*source {
	var wanted []string
	for _, s := range l.raft {
		for _, name := range s.takesOf("labrpc") {
			if name != "ClientEnd" {
				wanted = append(wanted, name)
			}
		}
	}
	keepOnly(sources, wanted)
	l.files[filepath.Join(l.labrpc, "raftsim.go")] = []byte(labrpcText)
	return sources
}

// writeModule leaves out the requirements, which are the tester's, unless the
// solution has some of its own.
func (l *lab) writeModule() error {
	file := filepath.Join(l.root, "go.mod")
	text, _ := os.ReadFile(findModule(l.folder))
	version := regexp.MustCompile(`(?m)^go 1\.(\d+)`).FindSubmatch(text)
	if version != nil {
		fmt.Sscan(string(version[1]), &l.minor)
	}
	minor := l.minor
	if minor >= 22 && l.tool.minor < 22 {
		for _, s := range l.raft {
			if where := s.sharedLoopVariable(); where != "" {
				return fmt.Errorf("%s relies on the loop variables of Go 1.22, as its go.mod allows, "+
					"but the Go on the PATH is %s; install a newer one", where, l.tool.version)
			}
		}
	}
	if minor < oldest {
		minor = oldest
	} else if minor > l.tool.minor {
		minor = l.tool.minor
	}
	if !l.external || text == nil {
		l.files[file] = []byte(fmt.Sprintf("module %s\n\ngo 1.%d\n", l.module, minor))
		l.flags = append(l.flags, "-mod=mod") // not what is in vendor/
	}
	l.env = append(l.env, "GOWORK=off")
	return nil
}

const labMain = `package main

import (
	"raftsim/lab"
	solution %q
)

func main() { lab.Main(solution.Make) }
`

func (l *lab) build() error {
	if _, err := parseFolder(l.folder); err != nil {
		return err
	}
	dropTester(l.raft)
	l.visited[l.folder] = true
	if err := l.add(l.raft); err != nil {
		return err
	}
	if err := l.writeModule(); err != nil {
		return err
	}
	l.dir, l.target = l.folder, filepath.Join(l.folder, "raftsim-main", "main.go")
	l.files[l.target] = []byte(fmt.Sprintf(labMain, l.pathOf(l.folder)))
	if err := l.compile(); err != nil && l.minor > l.tool.minor {
		return fmt.Errorf("%w\nIts go.mod asks for Go 1.%d, but the Go on the PATH is %s; try a newer one.",
			err, l.minor, l.tool.version)
	} else if err != nil {
		return err
	}
	layout, err := l.survey()
	if err != nil {
		return err
	}
	l.flags = append(l.flags, "-ldflags=-X=raftsim/lab.surveyed="+layout)
	return l.compile()
}

// survey runs the program by itself, tells what it has found, and returns that.
// A Raft that crashes or hangs there is built with what was found before, so that
// a run can show how it fails.
func (l *lab) survey() (layout string, err error) {
	limit, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	output, failure := exec.CommandContext(limit, l.output, append([]string{"-raftsim-alone"}, l.fields...)...).Output()
	var report bytes.Buffer
	for _, line := range strings.Split(string(output), "\n") {
		var ending struct{ Crashed, Error string }
		switch word, text, _ := strings.Cut(line, " "); {
		case word == "layout":
			layout = text
		case word == "error":
			return "", errors.New(text)
		case word == "found":
			fmt.Fprintf(&report, "  %s\n", text)
		case word == "note":
			fmt.Fprintf(&report, "  note: %s\n", text)
		case json.Unmarshal([]byte(line), &ending) == nil:
			failure = errors.New(ending.Crashed + ending.Error)
		}
	}
	if layout == "" {
		return "", fmt.Errorf("the Raft in %s does not start: %v", l.folder, failure)
	} else if failure != nil {
		fmt.Fprintf(&report, "  note: not all fields were found, because the Raft failed in a trial run: %v\n", failure)
	}
	fmt.Fprintf(os.Stderr, "raftsim: %s has the interface of the MIT 6.5840 labs. Its fields:\n%s", l.folder, &report)
	return layout, nil
}
