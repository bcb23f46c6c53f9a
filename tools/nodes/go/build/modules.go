package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"sort"
	"strings"
)

// This file builds a module in a GOPATH if the modules that it requires are not downloaded. Each
// module that is on this machine as go.mod or go.work asks for it is linked in. Any other, unless
// it is replaced, is substituted by a library that is installed as source, and the program reports
// that to raftsim. A Raft library is never substituted by another version from Debian, because it
// is the code under test.

// A requiredModule is a module that the sources ask for.
type requiredModule struct {
	version   string // the required version, such as "v1.7.0"; "" if no go.mod names one
	folder    string // the folder in which the module is, or will be when it is downloaded
	whyPinned string // a sentence on why no other copy may replace the module; "" if one may
}

type moduleVersion struct{ Path, Version string }

// A moduleFile is a go.mod or a go.work, as Go prints it.
type moduleFile struct {
	path    string // the file's own path
	Module  moduleVersion
	Require []moduleVersion
	Replace []struct{ Old, New moduleVersion }
	Use     []struct{ DiskPath string }
}

// newerDirectives matches the lines of a go.mod that select no module, and that an older Go may
// refuse.
var newerDirectives = regexp.MustCompile(`(?m)^[ \t]*(go|toolchain|godebug|tool|ignore)[ \t]+(\([^)]*\)|.*)`)

// readModuleFile reads a go.mod if the kind is "mod", and a go.work if it is "work".
func readModuleFile(kind, path string) (*moduleFile, error) {
	file := &moduleFile{path: path}
	text, err := os.ReadFile(path)
	if err != nil {
		return file, err
	}
	folder, err := os.MkdirTemp("", "raftsim")
	if err != nil {
		return file, err
	}
	defer os.RemoveAll(folder)
	plain := filepath.Join(folder, "go."+kind)
	if err := os.WriteFile(plain, newerDirectives.ReplaceAll(text, nil), 0o666); err != nil {
		return file, err
	}
	output, err := goCommand("/", nil, kind, "edit", "-json", plain)
	if err == nil {
		err = json.Unmarshal(output, file)
	}
	return file, err
}

// resolve returns the folder that the file means by a path.
func (f *moduleFile) resolve(path string) string {
	if filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	return filepath.Join(filepath.Dir(f.path), path)
}

// findWorkspace returns the go.work that uses the module with this go.mod, or nil.
func findWorkspace(goMod string) (*moduleFile, error) {
	output, err := goCommand(filepath.Dir(goMod), nil, "env", "GOWORK")
	path := strings.TrimSpace(string(output))
	if err != nil || path == "" || path == "off" {
		return nil, err
	}
	work, err := readModuleFile("work", path)
	for _, use := range work.Use {
		if isWithin(work.resolve(use.DiskPath), filepath.Dir(goMod)) &&
			isWithin(filepath.Dir(goMod), work.resolve(use.DiskPath)) {
			return work, err
		}
	}
	return nil, err
}

// isWithin tells whether a path is the folder or lies below it, behind all links.
func isWithin(path, folder string) bool {
	path, _ = filepath.EvalSymlinks(path)
	folder, err := filepath.EvalSymlinks(folder)
	return err == nil && strings.HasPrefix(path+"/", folder+"/")
}

// downloadFolder returns where "go mod download" puts a module.
func (t *toolchain) downloadFolder(m moduleVersion) string {
	return filepath.Join(t.downloads, regexp.MustCompile(`[A-Z]`).ReplaceAllStringFunc(m.Path+"@"+m.Version,
		func(letter string) string { return "!" + strings.ToLower(letter) }))
}

// readRequired returns the modules that a go.mod and its workspace ask for, by their paths.
func (t *toolchain) readRequired(goMod string) (map[string]requiredModule, error) {
	all := map[string]requiredModule{}
	if goMod == "" {
		return all, nil
	}
	work, err := findWorkspace(goMod)
	if err != nil {
		return nil, err
	}
	paths := []string{goMod}
	for i := 0; work != nil && i < len(work.Use); i++ {
		paths = append(paths, filepath.Join(work.resolve(work.Use[i].DiskPath), "go.mod"))
	}
	require := func(file *moduleFile) {
		for _, m := range file.Require {
			if _, has := all[m.Path]; !has {
				all[m.Path] = requiredModule{version: m.Version, folder: t.downloadFolder(m)}
			}
		}
	}
	var own []*moduleFile
	for _, path := range paths {
		file, err := readModuleFile("mod", path)
		if err != nil {
			return nil, err
		}
		require(file)
		own = append(own, file)
	}
	for _, file := range append(own, work) { // the workspace takes precedence
		for _, folder := range t.applyReplacements(file, all) {
			if replacement, err := readModuleFile("mod", filepath.Join(folder, "go.mod")); err == nil {
				require(replacement)
			}
		}
	}
	for _, file := range own {
		folder := filepath.Dir(file.path)
		all[file.Module.Path] = requiredModule{folder: folder, whyPinned: fmt.Sprintf("%s is the module in %s", file.Module.Path, folder)}
	}
	return all, nil
}

// applyReplacements pins in `all` the modules that a file (may be nil) replaces, and returns their
// new folders.
func (t *toolchain) applyReplacements(file *moduleFile, all map[string]requiredModule) (folders []string) {
	if file == nil {
		return nil
	}
	// The replacement of one version takes precedence over that of all.
	sort.SliceStable(file.Replace, func(a, b int) bool { return file.Replace[a].Old.Version < file.Replace[b].Old.Version })
	for _, r := range file.Replace {
		version := all[r.Old.Path].version
		if r.Old.Version != "" && version != "" && r.Old.Version != version {
			continue
		}
		folder := file.resolve(r.New.Path)
		if r.New.Version != "" {
			folder = t.downloadFolder(r.New)
		}
		all[r.Old.Path] = requiredModule{version, folder,
			strings.TrimSpace(fmt.Sprintf("%s replaces %s by %s %s", file.path, r.Old.Path, r.New.Path, r.New.Version))}
		folders = append(folders, folder)
	}
	return folders
}

// requiredPaths returns the paths of the required modules, each before those that it lies within.
func (j *job) requiredPaths() (paths []string) {
	for path := range j.required {
		paths = append(paths, path)
	}
	sort.Sort(sort.Reverse(sort.StringSlice(paths)))
	return paths
}

// linkRequired links each available module into a GOPATH root of its own, because links cannot be
// nested.
func (j *job) linkRequired() error {
	os.RemoveAll(filepath.Join(j.home, "modules"))
	for i, path := range j.requiredPaths() {
		if !isFolder(j.required[path].folder) || path == j.module {
			continue
		}
		root := filepath.Join(j.home, "modules", fmt.Sprint(i))
		if err := symlink(j.required[path].folder, filepath.Join(root, "src", filepath.Clean("/"+path))); err != nil {
			return err
		}
		j.roots = append(j.roots, root)
	}
	return nil
}

// withRealFolders puts the user's folders into a message of Go, in place of the links to them.
func (j *job) withRealFolders(text string) string {
	for i, path := range j.requiredPaths() {
		link := regexp.MustCompile(`(?m)^[^\n:]*` + regexp.QuoteMeta(fmt.Sprintf("/modules/%d/src/%s/", i, path)))
		text = link.ReplaceAllLiteralString(text, j.required[path].folder+"/")
	}
	return text
}

// moduleOf returns the path of the required module that has a package, or "".
func (j *job) moduleOf(importPath string) string {
	for _, path := range j.requiredPaths() {
		if strings.HasPrefix(importPath+"/", path+"/") {
			return path
		}
	}
	return ""
}

// lacksModules tells whether Go misses a package, as opposed to refusing one that it has.
func (j *job) lacksModules() bool {
	all, err := j.list()
	for _, p := range all {
		if p.Error != nil && p.Dir == "" {
			return true
		}
	}
	return err != nil
}

// findSubstituted describes each library that is not taken from where go.mod asks. It fails if one
// is pinned.
func (j *job) findSubstituted() (texts []string, err error) {
	all, err := j.list()
	if err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for _, p := range all[:len(all)-1] {
		parts := strings.Split("/"+p.ImportPath, "/vendor/")
		importPath, isVendored := strings.TrimPrefix(parts[len(parts)-1], "/"), len(parts) > 1
		name := j.moduleOf(importPath)
		w := j.required[name]
		isOwn := strings.HasPrefix(p.Dir, filepath.Join(j.home, "src")+"/") && !isVendored
		switch {
		case p.Standard, name != "" && isWithin(p.Dir, w.folder) && !isVendored:
			continue
		case isOwn && (name == "" || name == j.module):
			// a lab may have no go.mod, or no folder for labrpc
			continue
		case w.whyPinned != "" && !isFolder(w.folder):
			return nil, fmt.Errorf("%s, which is missing, and raftsim takes no other copy in its place. "+
				"Correct the path, or run 'go mod download'.", w.whyPinned)
		case w.whyPinned != "" && p.Dir != "":
			folder, _ := filepath.EvalSymlinks(p.Dir)
			return nil, fmt.Errorf("%s, so raftsim does not take the package %s from %s.", w.whyPinned, importPath, folder)
		case p.Dir == "":
			continue // the compiler says that it is missing
		case name == "":
			name = libraryOf(importPath, p.Dir)
		case !seen[name] && strings.Contains(importPath, "raft") && isWithin(p.Dir, debianLibraries):
			if version := debianVersion(p); !isRelease(version, w.version) {
				return nil, fmt.Errorf("go.mod asks for %s %s, which is not downloaded. Debian's copy is version %s, "+
					"so the verdict would be about another Raft. Run 'go mod download'.", name, w.version, version)
			}
		}
		if !seen[name] {
			seen[name] = true
			texts = append(texts, describeSubstitute(name, w.version, p, isVendored))
		}
	}
	sort.Strings(texts)
	sort.SliceStable(texts, func(a, b int) bool { // those that a go.mod names come first
		return strings.Contains(texts[a], insteadOf) && !strings.Contains(texts[b], insteadOf)
	})
	return texts, nil
}

// libraryOf returns the path of the module that has the package in dir, or else importPath.
func libraryOf(importPath, dir string) string {
	text, _ := os.ReadFile(findModule(dir))
	if name := moduleName(text); name != "" && strings.HasPrefix(importPath+"/", name+"/") {
		return name
	}
	return importPath
}

const insteadOf = " instead of " // precedes the required version in describeSubstitute's text

// describeSubstitute returns a text such as "a.org/b 1.1.2-1 from Debian instead of v1.7.0".
func describeSubstitute(name, version string, p listedPackage, isVendored bool) string {
	text := name + " from GOPATH"
	if isWithin(p.Dir, debianLibraries) {
		text = strings.TrimSpace(name+" "+debianVersion(p)) + " from Debian"
	} else if isVendored {
		text = name + " from vendor/"
	}
	if version != "" {
		text += insteadOf + version
	}
	return text
}

// debianVersion returns the version of the Debian package that has installed the Go package, or "".
func debianVersion(p listedPackage) string {
	folder, err := filepath.EvalSymlinks(p.Dir)
	if err != nil || len(p.GoFiles) == 0 {
		return ""
	}
	owner, _ := exec.Command("dpkg-query", "--search", filepath.Join(folder, p.GoFiles[0])).Output()
	name, _, found := strings.Cut(string(owner), ": ")
	if !found {
		return ""
	}
	version, _ := exec.Command("dpkg-query", "--show", "--showformat=${Version}", name).Output()
	return string(version)
}

// isRelease tells whether a Debian version, such as "1:1.1.2+dfsg-3", packages a module version,
// such as "v1.1.2".
func isRelease(debian, module string) bool {
	number := regexp.QuoteMeta(strings.TrimSuffix(strings.TrimPrefix(module, "v"), "+incompatible"))
	return regexp.MustCompile(`^(\d+:)?` + number + `(\+(dfsg|ds)[^-]*)?-`).MatchString(debian)
}

// declareSubstituted adds a file to package raftsim that lists the substituted libraries for the
// simulator.
func (j *job) declareSubstituted() (err error) {
	if j.substituted, err = j.findSubstituted(); j.substituted != nil {
		j.files[filepath.Join(j.tool.links, "src", "raftsim", "substituted.go")] = []byte(
			fmt.Sprintf("package raftsim\n\nfunc init() { substituted = %#v }\n", j.substituted))
	}
	return err
}

// bothErrors combines the error of the first build, as a module, with that of the second, in a
// GOPATH.
func (j *job) bothErrors(first, second error) error {
	if !errors.As(second, new(goError)) {
		return second
	}
	// Go's complaint about modules names any that is not downloaded, also one that is installed as
	// source.
	if missing := regexp.MustCompile(`cannot find package ("[^"]+")`).FindStringSubmatch(second.Error()); missing != nil {
		return fmt.Errorf("%w\nNeither GOPATH nor %s has %s.", first, debianLibraries, missing[1])
	}
	return fmt.Errorf("%w\nWith the libraries in GOPATH and %s for those that are missing, it does not build either: %s",
		first, debianLibraries, j.withRealFolders(second.Error()))
}
