package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"sort"
	"strings"
	"time"
)

// debianLibraries is where Debian's golang-*-dev packages are.
const debianLibraries = "/usr/share/gocode"

// A job builds the Go package in one folder as a node program for raftsim. It writes nothing into
// that folder.
type job struct {
	tool     *toolchain // the installed Go
	givenDir string     // the folder that the user gave; dir may become another
	dir      string     // the folder in which Go runs
	// the values of --field, such as "vote=votedFor": where an MIT lab's Raft keeps its state
	fields []string

	// the overlay: what Go sees in place of real files, by absolute path; nil hides one
	files map[string][]byte
	// a second overlay, which takes precedence: the sources with tracing calls inserted
	marked     map[string][]byte
	env, flags []string // extra environment variables and flags for Go
	symbols    []string // NAME=VALUE for each string that the linker sets
	target     string   // the package or file that Go builds
	tags       string   // further build tags, each after a comma

	// the folder and name of the package's module; "" unless it requires other modules
	root, module string
	// whether it is built in a GOPATH, because required modules are not downloaded
	inGopath     bool
	hasNoModules bool // whether Go runs with GO111MODULE=off

	// Set only if inGopath.
	required map[string]requiredModule // what go.mod and go.work ask for, by module path
	// the GOPATH entries with links to the modules that are on this machine
	roots       []string
	substituted []string // a description of each library that replaces a missing module

	home   string // the job's folder in the cache
	output string // the path of the built program
	isNew  bool   // whether this process has built the program
}

// A listedPackage is what "go list" says of a package.
type listedPackage struct {
	ImportPath, Name, Dir string
	Standard              bool
	Deps, GoFiles         []string
	IgnoredGoFiles        []string
	Error                 *struct{ Err string }
	Module                *struct{ GoMod, Version string }
}

func (t *toolchain) newJob(dir string, fields []string) *job {
	home := filepath.Join(t.cache, digest(dir, fields, t.gopath, t.downloads, os.Getenv("GOWORK")))
	return &job{tool: t, givenDir: dir, dir: dir, fields: fields, files: map[string][]byte{}, marked: map[string][]byte{},
		target: ".", home: home, output: filepath.Join(home, "node")}
}

// writeOverlay stores the overlay's files in the cache, and returns the path of the list for "go
// -overlay".
func (j *job) writeOverlay() (string, error) {
	all := map[string][]byte{}
	for path, content := range j.tool.overlay {
		all[filepath.Join(j.tool.links, "src", path)] = content
	}
	for _, layer := range []map[string][]byte{j.files, j.marked} {
		for path, content := range layer {
			all[path] = content
		}
	}
	if err := os.MkdirAll(j.home, 0o777); err != nil {
		return "", err
	}
	paths := map[string]string{}
	for path, content := range all {
		if content == nil { // hidden
			paths[path] = ""
			continue
		}
		paths[path] = filepath.Join(j.tool.cache, fmt.Sprint(digest(content), "-", filepath.Base(path)))
		if _, err := os.Stat(paths[path]); err != nil {
			if err := replaceFile(paths[path], content, 0o666); err != nil {
				return "", err
			}
		}
	}
	list, _ := json.Marshal(map[string]interface{}{"Replace": paths})
	path := filepath.Join(j.home, "overlay.json")
	return path, replaceFile(path, list, 0o666)
}

// goCommand runs "go VERB" on the target with the job's overlay and flags, and returns its output.
func (j *job) goCommand(verb string, arguments ...string) ([]byte, error) {
	overlay, err := j.writeOverlay()
	if err != nil {
		return nil, err
	}
	all := append([]string{verb, "-tags=faketime,raftsim" + j.tags, "-overlay=" + overlay}, j.flags...)
	if j.symbols != nil {
		all = append(all, "-ldflags=-X="+strings.Join(j.symbols, " -X="))
	}
	return goCommand(j.dir, append(j.env, "GOROOT="+j.tool.links), append(append(all, arguments...), j.target)...)
}

// list returns the target and all that it imports, the target last.
func (j *job) list() ([]listedPackage, error) {
	output, err := j.goCommand("list", "-e", "-deps", "-json=ImportPath,Name,Dir,Standard,Deps,GoFiles,IgnoredGoFiles,Error,Module")
	var all []listedPackage
	for decoder := json.NewDecoder(bytes.NewReader(output)); err == nil && decoder.More(); {
		all = append(all, listedPackage{})
		err = decoder.Decode(&all[len(all)-1])
	}
	if err == nil && len(all) == 0 {
		err = fmt.Errorf("%s has no package in Go", j.dir)
	}
	return all, err
}

// findModule returns the go.mod that the folder belongs to, or "".
func findModule(dir string) string {
	for ; ; dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return filepath.Join(dir, "go.mod")
		} else if dir == "/" {
			return ""
		}
	}
}

// moduleName returns the module path in the text of a go.mod, or "".
func moduleName(text []byte) string {
	if name := regexp.MustCompile(`(?m)^module\s+"?([^\s"]+)`).FindSubmatch(text); name != nil {
		return string(name[1])
	}
	return ""
}

// symlink makes a link, and the folders above it.
func symlink(target, link string) error {
	os.MkdirAll(filepath.Dir(link), 0o777) // if this fails, so does the link
	return os.Symlink(target, link)
}

// moveToGopath resets the job to build in a GOPATH, through a link that has the module's name.
func (j *job) moveToGopath() error {
	link := filepath.Join(j.home, "src", filepath.Clean("/"+j.module))
	below, _ := filepath.Rel(j.root, j.dir)
	os.RemoveAll(filepath.Join(j.home, "src"))
	if err := symlink(j.root, link); err != nil {
		return err
	}
	j.dir, j.inGopath = filepath.Join(link, below), true
	j.files, j.env, j.flags, j.symbols, j.target, j.tags = map[string][]byte{}, nil, nil, nil, ".", ""
	j.marked = map[string][]byte{}
	return j.linkRequired()
}

// checkVersion refuses a module for a newer Go. Before 1.21, Go would build it
// with one variable for all turns of a loop, and so plant defects in it.
func (j *job) checkVersion(module string, text []byte) error {
	if minor := requestedMinor(text); minor > j.tool.minor && minor >= 22 {
		return fmt.Errorf("%s needs Go 1.%d, but the Go on the PATH is %s; install a newer one",
			module, minor, j.tool.version)
	}
	return nil
}

// withoutModule turns modules off. Imports are then found in any "src" above, GOPATH and Debian's
// libraries.
func (j *job) withoutModule() {
	var roots []string
	for dir := j.dir; dir != "/"; dir = filepath.Dir(dir) {
		if filepath.Base(dir) == "src" {
			roots = append(roots, filepath.Dir(dir))
		}
	}
	roots = append(append(roots, j.roots...), j.tool.gopath, debianLibraries)
	j.hasNoModules = true
	j.env = append(j.env, "GO111MODULE=off", "GOPATH="+strings.Join(roots, ":"))
	if j.tool.minor >= 22 { // as "go run" would: a variable for each turn of a loop
		j.flags = append(j.flags, fmt.Sprintf("-gcflags=./...=-lang=go1.%d", j.tool.minor))
	}
}

// prepare sets the job up for a package that calls raftsim.Run.
func (j *job) prepare() error {
	// raftsim's own packages may lie in any folder, also in a module.
	module := findModule(j.dir)
	if text, _ := os.ReadFile(module); module == "" || j.inGopath || filepath.Dir(j.dir) == j.tool.sources {
		j.withoutModule()
	} else if err := j.checkVersion(module, text); err != nil {
		return err
	} else if bytes.Contains(text, []byte("require")) {
		j.root, j.module = filepath.Dir(module), moduleName(text)
	}
	all, err := j.list()
	if err == nil && j.setDeclarationTags(all) {
		all, err = j.list()
	}
	if err != nil {
		return err
	}
	own := all[len(all)-1]
	if own.Error != nil && own.Name == "" {
		return fmt.Errorf("%s; give the folder of the package that has the Raft", own.Error.Err)
	} else if own.Error != nil {
		return errors.New(own.Error.Err)
	}
	if !strings.Contains(" "+strings.Join(own.Deps, " ")+" ", " raftsim ") {
		if err := j.refuseOtherLab(); err != nil {
			return err
		}
		return fmt.Errorf("the package in %s does not import \"raftsim\". Add a file that calls raftsim.Run: "+
			"see 'raftsim help build-go'", j.dir)
	}
	if module == "" {
		module = filepath.Join(j.dir, "go.mod")
	}
	j.overlayOwnPackages(all, filepath.Dir(module))
	if own.Name != "main" {
		path := own.ImportPath
		if strings.HasPrefix(path, "_") {
			path = ".."
		}
		j.target = filepath.Join(j.dir, "raftsim-main", "main.go")
		j.files[j.target] = []byte(fmt.Sprintf(generatedMain, path))
	}
	return nil
}

// generatedMain is the main package for a target that is a library.
const generatedMain = `package main

import (
	"raftsim"
	_ %q
)

func main() { raftsim.Fail("no init function of the package has called raftsim.Run") }
`

// missingPackageError matches Go's errors about a missing package.
var missingPackageError = regexp.MustCompile(`module|go\.sum|cannot find package|not in (std|GOROOT)|cgo|build constraints`)

// compile builds the prepared target into j.output. If that fails, it tries again without tracing
// calls.
func (j *job) compile() error {
	if j.inGopath {
		if err := j.declareSubstituted(); err != nil {
			return err
		}
	}
	if j.hasNoModules && filepath.Dir(j.givenDir) != j.tool.sources {
		if err := j.keepVersions(); err != nil {
			return err
		}
	}
	_, err := j.goCommand("build", "-o", j.output)
	if err != nil { // marks must neither stop a build, nor move the columns in its errors
		j.marked = nil
		_, err = j.goCommand("build", "-o", j.output)
	}
	if err != nil && !j.inGopath && missingPackageError.MatchString(err.Error()) {
		return fmt.Errorf("%w\nraftsim builds without cgo, and downloads nothing. "+
			"If a module is missing, run 'go mod download' first, or put its source into GOPATH.", err)
	}
	return err
}

// digestOfFiles hashes the names, sizes and times of the files, and of those directly in the
// folders. It leaves out a file that changed after `until`, so that a later check sees it as
// changed.
func digestOfFiles(folders, files []string, until time.Time) string {
	var text strings.Builder
	add := func(name, path string) {
		info, err := os.Stat(path)
		if err == nil && !info.IsDir() && (info.ModTime().Before(until) || info.ModTime().After(time.Now())) {
			fmt.Fprintln(&text, name, info.Size(), info.ModTime().UnixNano())
		}
	}
	for _, folder := range folders {
		entries, _ := os.ReadDir(folder)
		for _, entry := range entries {
			add(entry.Name(), filepath.Join(folder, entry.Name()))
		}
	}
	for _, file := range files {
		add(file, file)
	}
	return digest(text.String())
}

// digestOfSources hashes the code of all packages but Go's own. Unlike the program, it does not
// depend on folders, so raftsim names the build by it.
func digestOfSources(packages []listedPackage) string {
	var digests []string
	for _, p := range packages {
		if p.Standard {
			continue
		}
		for _, name := range p.GoFiles {
			text, _ := os.ReadFile(filepath.Join(p.Dir, name))
			digests = append(digests, digest(string(text)))
		}
	}
	sort.Strings(digests)
	return digest(digests)
}

// A stamp records the inputs of a built program, to check without running Go that it is up to date.
type stamp struct {
	Folders, Files []string // the inputs, which need not exist
	State          string   // a hash of the inputs' names, sizes and modification times
	Substituted    []string // a description of each library that replaced a missing module
}

// stamp writes the stamp for a build that started at the instant `began`.
func (j *job) stamp(began time.Time) error {
	all, err := j.list()
	if err != nil {
		return err
	}
	s := stamp{Folders: []string{j.dir, filepath.Join(j.tool.sources, "build")}, Substituted: j.substituted}
	// These decide which modules are taken, also if they appear only later.
	s.Files = []string{os.Getenv("GOWORK")}
	for _, dir := range []string{j.givenDir, j.root} {
		for ; dir != "" && dir != "/"; dir = filepath.Dir(dir) {
			for _, name := range []string{"go.mod", "go.sum", "go.work", "vendor/modules.txt"} {
				s.Files = append(s.Files, filepath.Join(dir, name))
			}
		}
	}
	for _, w := range j.required {
		s.Folders = append(s.Folders, w.folder)
	}
	for _, p := range all {
		if !p.Standard {
			s.Folders = append(s.Folders, p.Dir)
		}
		if p.Module != nil && p.Module.GoMod != "" {
			s.Folders = append(s.Folders, filepath.Dir(p.Module.GoMod))
		}
	}
	if err := replaceFile(j.output+".sources", []byte(digestOfSources(all)), 0o666); err != nil {
		return err
	}
	s.State = digestOfFiles(s.Folders, s.Files, began)
	text, _ := json.Marshal(s)
	return replaceFile(filepath.Join(j.home, "stamp.json"), text, 0o666)
}

// isFresh reports whether the program is up to date, and if so loads j.substituted from its stamp.
func (j *job) isFresh() bool {
	var s stamp
	text, _ := os.ReadFile(filepath.Join(j.home, "stamp.json"))
	_, err := os.Stat(j.output)
	if err != nil || json.Unmarshal(text, &s) != nil || digestOfFiles(s.Folders, s.Files, time.Now()) != s.State {
		return false
	}
	j.substituted = s.Substituted
	return true
}
