package main

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"time"
)

// A lab is the build of a student's solution of the Raft lab of MIT 6.5840 (6.824), of any year.
// Go's overlay turns the year's folder layout into one module, and removes the course's tester.
type lab struct {
	*job
	raft               []*source       // the parsed files of the solution's package
	folder             string          // that package's folder
	top, name          string          // the module's folder and name
	labrpc             string          // the folder of labrpc, the course's RPC package
	importsOtherModule bool            // whether the solution imports a package of another module
	visited            map[string]bool // the folders that are already in the overlay
	// the minor version of Go that the solution's go.mod asks for
	minor int
}

// labDepth is how many levels below the given folder a solution is looked for.
const labDepth = 5

// findLab returns the solution in or below j.dir, or nil. It prefers the lab's usual path, then the
// nearest.
func (j *job) findLab() (*lab, error) {
	own, _ := parseFolder(j.dir)
	for _, s := range own {
		if s.importOf("raftsim") != "" {
			return nil, nil
		}
	}
	for _, below := range []string{"", "raft1", "raft", "src/raft1", "src/raft"} {
		if l := j.labIn(filepath.Join(j.dir, below)); l != nil {
			return l, nil
		}
	}
	var found []string
	for depth, folders := 0, []string{j.dir}; depth < labDepth && found == nil; depth++ {
		folders = subfolders(folders)
		for _, folder := range folders {
			if strings.Contains(strings.ToLower(filepath.Base(folder)), "raft") && j.labIn(folder) != nil {
				found = append(found, folder)
			}
		}
	}
	if len(found) > 1 {
		return nil, fmt.Errorf("%s has several solutions of the lab; give one of these folders:\n  %s",
			j.dir, strings.Join(found, "\n  "))
	} else if found == nil {
		return nil, nil
	}
	return j.labIn(found[0]), nil
}

// refuseOtherLab returns an error if the folder has a package of the course other than the Raft.
func (j *job) refuseOtherLab() error {
	own, _ := parseFolder(j.dir)
	for _, s := range own {
		if s.importOf("labrpc") != "" {
			return fmt.Errorf("the package in %s uses labrpc, but does not have the Raft lab's func Make. "+
				"raftsim tests only the Raft, not the services on top of it, such as kvraft. "+
				"Give the folder raft or raft1: see 'raftsim help mit-lab'", j.dir)
		}
	}
	return nil
}

func subfolders(folders []string) (below []string) {
	for _, folder := range folders {
		entries, _ := os.ReadDir(folder)
		for _, entry := range entries {
			if entry.IsDir() && !strings.HasPrefix(entry.Name(), ".") {
				below = append(below, filepath.Join(folder, entry.Name()))
			}
		}
	}
	return below
}

// labIn returns the solution in the folder, or nil unless the folder has the lab's function Make.
func (j *job) labIn(folder string) *lab {
	l := &lab{job: j, folder: folder, visited: map[string]bool{}}
	l.raft, _ = parseFolder(folder)
	for _, s := range l.raft {
		if spelled := s.importOf("labrpc"); spelled != "" && s.declaresMake() {
			l.locate(spelled)
			return l
		}
	}
	return nil
}

func (s *source) declaresMake() bool {
	found := s.Scope.Lookup("Make")
	if found == nil || found.Kind != ast.Fun {
		return false
	}
	parameters := found.Decl.(*ast.FuncDecl).Type.Params
	if parameters.NumFields() == 5 { // with options, which the tester leaves out
		_, optional := parameters.List[len(parameters.List)-1].Type.(*ast.Ellipsis)
		return optional
	}
	return parameters.NumFields() == 4
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// locate sets the module's folder and name from the import path of labrpc, as the solution has
// spelled it.
func (l *lab) locate(spelled string) {
	l.top, l.name = filepath.Dir(l.folder), path.Dir(spelled)
	for dir := l.top; dir != "/"; dir = filepath.Dir(dir) {
		if isFolder(filepath.Join(dir, "labrpc")) {
			l.top = dir
			break
		}
	}
	l.labrpc = filepath.Join(l.top, "labrpc")
	if strings.HasPrefix(l.name, ".") {
		l.name = "6.824"
	} else if file := findModule(l.folder); file != "" {
		text, _ := os.ReadFile(file)
		if name := moduleName(text); strings.HasPrefix(spelled, name+"/") {
			l.top, l.name = filepath.Dir(file), name
			l.labrpc = filepath.Join(l.top, spelled[len(l.name):])
		}
	}
}

func (l *lab) importPathOf(folder string) string {
	below, _ := filepath.Rel(l.top, folder)
	return path.Join(l.name, below)
}

// folderOf returns the folder of an imported package, or "" if that is outside the lab's tree.
func (l *lab) folderOf(from *source, spelled string) string {
	switch {
	case path.Base(spelled) == "labrpc":
		return l.labrpc
	case strings.HasPrefix(spelled, "."):
		return filepath.Join(filepath.Dir(from.path), spelled)
	case strings.HasPrefix(spelled, l.name+"/"):
		return filepath.Join(l.top, spelled[len(l.name):])
	case isFolder(filepath.Join(l.tool.root, "src", spelled)):
		return ""
	case isFolder(filepath.Join(l.top, spelled)):
		return filepath.Join(l.top, spelled)
	}
	l.importsOtherModule = true
	return ""
}

// add puts a package into the overlay, with all packages of the lab's tree that it imports.
func (l *lab) add(sources []*source) error {
	for _, s := range sources {
		for _, spec := range s.usedImports() {
			folder := l.folderOf(s, importPath(spec))
			if folder == "" {
				continue
			}
			if l.importPathOf(folder) != importPath(spec) {
				s.replace(spec.Path, fmt.Sprintf("%q", l.importPathOf(folder)))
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
	}
	l.overlaySources(sources)
	return nil
}

const labrpcStandIn = "package labrpc\n\nimport \"raftsim/lab\"\n\ntype ClientEnd = lab.ClientEnd\n"

// replaceLabrpc swaps labrpc for labrpcStandIn, and keeps only the real constants that the solution
// uses.
func (l *lab) replaceLabrpc(sources []*source) []*source {
	var wanted []string
	for _, s := range l.raft {
		for _, name := range s.namesUsedFromFolder("labrpc") {
			if name != "ClientEnd" {
				wanted = append(wanted, name)
			}
		}
	}
	keepOnly(sources, wanted)
	l.files[filepath.Join(l.labrpc, "raftsim.go")] = []byte(labrpcStandIn)
	return sources
}

// writeModule puts a go.mod into the overlay, with requirements only if the solution imports
// another module.
func (l *lab) writeModule() error {
	file := filepath.Join(l.top, "go.mod")
	text, _ := os.ReadFile(findModule(l.folder))
	l.minor = requestedMinor(text)
	if l.minor >= 22 && l.tool.minor < 22 {
		for _, s := range l.raft {
			if where := s.sharedLoopVariable(); where != "" {
				return fmt.Errorf("%s relies on the loop variables of Go 1.22, as its go.mod allows, "+
					"but the Go on the PATH is %s; install a newer one", where, l.tool.version)
			}
		}
	}
	if l.inGopath {
		l.withoutModule()
		return nil
	} else if l.importsOtherModule {
		l.root, l.module = l.top, l.name
	}
	for folder := range l.visited { // some make a module of each package
		if _, err := os.Stat(filepath.Join(folder, "go.mod")); err == nil && folder != l.top {
			l.files[filepath.Join(folder, "go.mod")] = nil
		}
	}
	if !l.importsOtherModule || findModule(l.folder) != file {
		l.files[file] = []byte(fmt.Sprintf("module %s\n\ngo 1.%d\n", l.name, l.tool.minorOf(text, oldestMinor)))
		l.flags = append(l.flags, "-mod=mod") // not what is in vendor/
	} else if work, err := findWorkspace(file); work != nil || err != nil {
		return err // it may replace a library
	}
	l.env = append(l.env, "GOWORK=off")
	return nil
}

// labMain is the main package that runs a solution.
const labMain = `package main

import (
	"raftsim/lab"
	solution %q
)

func main() { lab.Main(solution.Make) }
`

// layoutBytes is the space reserved in the program for the field layout that survey finds. It saves
// a second link.
const layoutBytes = 1 << 14

// build compiles the solution, surveys its fields, and patches the result into the program.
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
	l.files[l.target] = []byte(fmt.Sprintf(labMain, l.importPathOf(l.folder)))
	padding := strings.Repeat("_", layoutBytes)
	l.symbols = append(l.symbols, "raftsim/lab.surveyed="+padding)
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
	program, err := os.ReadFile(l.output)
	if err != nil {
		return err
	} else if len(layout) >= layoutBytes {
		return errors.New("the Raft has too many kinds of calls")
	}
	return replaceFile(l.output, bytes.ReplaceAll(program, []byte(padding), []byte(layout+padding[len(layout):])), 0o777)
}

// survey runs the program without raftsim to learn which fields hold the Raft's state, and returns
// that layout in base 64. If the Raft crashes or hangs, it returns what was found before, so that a
// run can show why.
func (l *lab) survey() (layout string, err error) {
	limit, cancel := context.WithTimeout(context.Background(), lockTimeout)
	defer cancel()
	// Only processor time may cut it short, or a busy machine would change the layout.
	command := exec.CommandContext(limit, "/bin/sh", append([]string{
		"-c", `ulimit -t 121; exec "$0" -raftsim-alone "$@"`, l.output}, l.fields...)...)
	output, failure := command.Output()
	if limit.Err() != nil {
		return "", errors.New("the trial run of the Raft does not end")
	}
	folder, _ := filepath.EvalSymlinks(l.folder)
	var report bytes.Buffer
	var loss string
	var guesses []string
	for _, line := range strings.Split(string(output), "\n") {
		var ending struct{ Crashed, Error string }
		switch word, text, _ := strings.Cut(line, " "); {
		case word == "layout":
			layout, guesses = text, nil
			report.Reset()
		case word == "loss":
			loss = text
		case word == "error":
			return "", errors.New(text)
		case word == "found":
			fmt.Fprintf(&report, "  %s\n", text)
		case word == "note":
			fmt.Fprintf(&report, "  note: %s\n", text)
			fallthrough
		case word == "guess":
			guesses = append(guesses, text)
		case json.Unmarshal([]byte(line), &ending) == nil:
			failure = errors.New(ending.Crashed + ending.Error)
		}
	}
	if end := command.ProcessState; end != nil && end.UserTime()+end.SystemTime() > 2*time.Minute {
		failure = errors.New("it took more than two minutes of processor time")
	}
	if layout == "" {
		return "", fmt.Errorf("the Raft in %s does not start: %v", folder, failure)
	} else if failure != nil {
		guesses = append(guesses, fmt.Sprintf("%s, because the Raft failed in a trial run: %v", loss, failure))
		fmt.Fprintf(&report, "  note: %s\n", guesses[len(guesses)-1])
	}
	more, _ := json.Marshal(struct{ Guesses []string }{guesses})
	layout += "." + base64.StdEncoding.EncodeToString(more)
	title := fmt.Sprintf("raftsim: %s has the interface of the MIT 6.5840 labs. Its fields:\n", folder)
	return layout, replaceFile(l.surveyPath(), []byte(title+report.String()), 0o666)
}

// surveyPath is where the cache keeps what the survey of a lab has found.
func (j *job) surveyPath() string {
	return filepath.Join(j.home, "survey.txt")
}
