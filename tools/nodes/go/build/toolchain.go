package main

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
)

// oldestMinor is the oldest supported minor version of Go.
const oldestMinor = 19

// A toolchain is the installed Go, with the overlay: the files that raftsim changes in its standard
// library.
type toolchain struct {
	version   string            // Go's version, such as "go1.19.8"
	minor     int               // its minor version, such as 19
	root      string            // GOROOT
	links     string            // the GOROOT of builds: a folder of symbolic links into root
	gopath    string            // GOPATH
	downloads string            // GOMODCACHE
	sources   string            // the folder tools/nodes/go
	cache     string            // the cache folder for this Go and this overlay
	overlay   map[string][]byte // the files' contents, by path below GOROOT/src
}

// digest returns a hash of the values, as 16 hexadecimal digits.
func digest(parts ...interface{}) string {
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(fmt.Sprintf("%q", parts))))
}

// A goError is a failure of Go itself.
type goError struct{ error }

// goCommand runs Go so that it neither downloads anything nor changes go.mod.
func goCommand(dir string, env []string, arguments ...string) ([]byte, error) {
	command := exec.Command("go", arguments...)
	command.Dir = dir
	command.Env = append(os.Environ(), "GOPROXY=off", "GONOPROXY=none", "GOTOOLCHAIN=local", "GOFLAGS=-buildvcs=false",
		"CGO_ENABLED=0", "GOOS="+runtime.GOOS, "GOARCH="+runtime.GOARCH, "GO111MODULE=on", "PWD="+dir)
	command.Env = append(command.Env, env...)
	var complaint bytes.Buffer
	command.Stderr = &complaint
	output, err := command.Output()
	if err != nil {
		return nil, goError{fmt.Errorf("go %s: %v\n%s", arguments[0], err, bytes.TrimSpace(complaint.Bytes()))}
	}
	return output, nil
}

// findToolchain describes the Go on the PATH. `cache` is the folder below which all builds are
// kept.
func findToolchain(sources, cache string) (*toolchain, error) {
	output, err := goCommand("/", nil, "env", "GOVERSION", "GOROOT", "GOPATH", "GOEXPERIMENT", "GOMODCACHE")
	if err != nil {
		return nil, err
	}
	lines := strings.Split(string(output), "\n")
	t := &toolchain{version: lines[0], root: lines[1], gopath: lines[2], downloads: lines[4], sources: sources}
	experiments := lines[3]
	if fmt.Sscanf(t.version, "go1.%d", &t.minor); t.minor < oldestMinor {
		return nil, fmt.Errorf("%s is not supported; install Go 1.%d or newer", t.version, oldestMinor)
	}
	if runtime.GOOS != "linux" || runtime.GOARCH != "amd64" && runtime.GOARCH != "arm64" {
		return nil, fmt.Errorf("nodes in Go need Linux on amd64 or arm64")
	}
	if err := t.makeOverlay(); err != nil {
		return nil, err
	}
	t.cache = filepath.Join(cache, digest(t.version, t.root, experiments, t.overlay))
	t.links = filepath.Join(cache, "root-"+digest(t.root))
	return t, nil
}

// link makes a GOROOT of links to the real one, with folders for raftsim's packages. Go ignores the
// overlay when it decides whether a package is standard, and in a GOROOT that it has downloaded
// itself.
func (t *toolchain) link() error {
	for name := range t.overlay {
		if strings.HasPrefix(name, "raftsim/") {
			folder := filepath.Join(t.links, "src", filepath.Dir(name))
			os.MkdirAll(folder, 0o777)
			if err := os.WriteFile(filepath.Join(folder, "_overlaid.go"), nil, 0o666); err != nil {
				return err
			}
		}
	}
	for _, folder := range []string{"", "src"} {
		entries, _ := os.ReadDir(filepath.Join(t.root, folder))
		for _, entry := range entries {
			name := filepath.Join(folder, entry.Name())
			if err := os.Symlink(filepath.Join(t.root, name), filepath.Join(t.links, name)); err != nil && !os.IsExist(err) {
				return err
			}
		}
	}
	return nil
}

// refuse returns the error for a Go that cannot be made deterministic.
func (t *toolchain) refuse(reason interface{}) error {
	return fmt.Errorf("%s in %s is refused, because raftsim cannot confirm that its runs are reproducible: %v\n"+
		"Put another Go first on the PATH. Go 1.19, 1.22, 1.24 and 1.26 are known to work.", t.version, t.root, reason)
}

// isInRange reports whether Go's minor version is from since to until, inclusive. 0 means no limit.
func (t *toolchain) isInRange(since, until int) bool {
	return t.minor >= since && (until == 0 || t.minor <= until)
}

func (t *toolchain) makeOverlay() error {
	t.overlay = map[string][]byte{}
	for _, e := range edits {
		if !t.isInRange(e.since, e.until) {
			continue
		}
		text, ok := t.overlay[e.file]
		if !ok {
			text, _ = os.ReadFile(filepath.Join(t.root, "src", e.file))
		}
		if bytes.Count(text, []byte(e.old)) != 1 {
			return t.refuse(fmt.Sprintf("its %s does not have exactly one %q", e.file, e.old))
		}
		t.overlay[e.file] = bytes.Replace(text, []byte(e.old), []byte(strings.Replace(e.new, "@", e.old, 1)), 1)
	}
	t.overlay["runtime/raftsim.go"] = t.runtimeAdditions()
	own := os.DirFS(filepath.Join(t.sources, "src"))
	return fs.WalkDir(own, ".", func(path string, _ fs.DirEntry, err error) error {
		if err == nil && strings.HasSuffix(path, ".go") {
			t.overlay[path], err = fs.ReadFile(own, path)
		}
		return err
	})
}

// runtimeAdditions returns the text of the file that raftsim adds to package runtime for this Go.
func (t *toolchain) runtimeAdditions() []byte {
	folders := []string{"raftsim"}
	entries, _ := os.ReadDir(filepath.Join(t.root, "src"))
	for _, entry := range entries {
		if entry.IsDir() && entry.Name() != "cmd" {
			folders = append(folders, entry.Name())
		}
	}
	text := fmt.Sprintf("package runtime\n\nimport \"unsafe\"\n\nvar simStandardFolders = %#v\n", folders)
	for _, a := range additions {
		if t.isInRange(a.since, a.until) {
			text += "\n" + a.text + "\n"
		}
	}
	return []byte(text)
}
