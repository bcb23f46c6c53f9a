// Builds a package in Go as a node for raftsim. The script go.kit compiles and runs this.
//
//	build SOURCES CACHE [--output FILE] [--field MEANING=NAME]... FOLDER
//
// SOURCES is the folder above this one. Without --output, the program stays in
// the folder CACHE and its path is printed. --field names a field of an MIT lab's Raft.
package main

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// lockTimeout limits the wait for another build, which can take minutes on a loaded machine.
const lockTimeout = 15 * time.Minute

// build builds the program. If its modules are not downloaded, it tries again with installed
// libraries.
func (j *job) build() error {
	first := j.buildOnce()
	if j.root == "" || !errors.As(first, new(goError)) || !j.lacksModules() {
		return first
	}
	var err error
	if j.required, err = j.tool.readRequired(findModule(j.dir)); err != nil {
		return first
	}
	if err := j.moveToGopath(); err != nil {
		return err
	}
	if err := j.buildOnce(); err != nil {
		return j.bothErrors(first, err)
	}
	return nil
}

// buildOnce makes one attempt: as a solution of MIT's Raft lab if it finds one, or else as a plain
// package.
func (j *job) buildOnce() error {
	if l, err := j.findLab(); err != nil {
		return err
	} else if l != nil {
		return l.build()
	}
	if err := j.prepare(); err != nil {
		return err
	}
	return j.compile()
}

// lock makes other builds that use the same folder wait until this process ends.
func lock(folder string) error {
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return err
	}
	fd, err := syscall.Open(folder, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	if err != nil {
		return err
	}
	hasWarned := false
	for began := time.Now(); time.Since(began) < lockTimeout; time.Sleep(20 * time.Millisecond) {
		if !hasWarned && time.Since(began) > time.Minute {
			hasWarned = true
			fmt.Fprintf(os.Stderr, "raftsim: waiting for another build in %s\n", folder)
		}
		if err := syscall.Flock(fd, syscall.LOCK_EX|syscall.LOCK_NB); err != syscall.EWOULDBLOCK {
			return err
		}
	}
	return fmt.Errorf("another build has held %s for %v; end it, or set XDG_CACHE_HOME to another folder",
		folder, lockTimeout)
}

// replaceFile writes a file so that a reader sees the old one or the new one.
func replaceFile(path string, content []byte, mode os.FileMode) error {
	temporary := fmt.Sprint(path, ".", os.Getpid())
	if err := os.WriteFile(temporary, content, mode); err != nil {
		return fmt.Errorf("cannot write %s: %w", path, err.(*os.PathError).Err)
	}
	defer os.Remove(temporary)
	return os.Rename(temporary, path)
}

// checkOutput returns an error if writing to the path would destroy a file that this tool has not
// built.
func checkOutput(path string) error {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return nil
	}
	// A program keeps the names of its functions even if it is stripped.
	old, _ := os.ReadFile(path)
	if bytes.HasPrefix(old, []byte("\x7fELF")) && bytes.Contains(old, []byte("raftsim.(*Node).")) {
		return nil
	}
	return fmt.Errorf("--output %s would overwrite a file that is not a program of 'raftsim build-go'; "+
		"choose another name, or remove the file first", path)
}

// writeOutput writes the program to path. It replaces a regular file, but writes into a device,
// FIFO or link.
func writeOutput(path string, program []byte) error {
	if info, err := os.Lstat(path); err != nil || info.Mode().IsRegular() {
		return replaceFile(path, program, 0o777)
	}
	if err := os.WriteFile(path, program, 0o777); err != nil {
		return fmt.Errorf("cannot write %s: %w", path, err.(*os.PathError).Err)
	}
	if target, err := os.Stat(path); err == nil && target.Mode().IsRegular() && target.Mode()&0o100 == 0 {
		return os.Chmod(path, target.Mode()|target.Mode()&0o444>>2)
	}
	return nil
}

// update builds the program in the cache, unless its sources are as they were.
func (j *job) update() error {
	if j.tool.isConfirmed() && j.isFresh() { // workers must not wait for another build
		return nil
	}
	if err := lock(j.tool.cache); err != nil {
		return err
	}
	if err := j.tool.link(); err != nil {
		return err
	}
	if err := j.tool.confirm(); err != nil || j.isFresh() {
		return err
	}
	final, began := j.output, time.Now()
	j.output += ".new"
	os.Remove(j.surveyPath())
	if err := j.build(); err != nil {
		return err
	}
	if err := os.Rename(j.output, final); err != nil {
		return err
	}
	j.output, j.isNew = final, true
	return j.stamp(began)
}

// run does the command's work. Its parameters are those of the usage above; output is "" without
// --output.
func run(sources, cache, folder, output string, fields []string) error {
	dir, err := filepath.Abs(folder)
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir)
	}
	if err != nil || !isFolder(dir) {
		return fmt.Errorf("%s is not a folder; give the folder of a package in Go", folder)
	}
	if err := checkOutput(output); err != nil {
		return err
	}
	tool, err := findToolchain(sources, cache)
	if err != nil {
		return err
	}
	j := tool.newJob(dir, fields)
	if err := j.update(); err != nil {
		return err
	}
	// only a lab has one
	if survey, err := os.ReadFile(j.surveyPath()); err == nil && output != "" {
		os.Stderr.Write(survey)
	}
	if j.substituted != nil && (j.isNew || output != "") {
		fmt.Fprintf(os.Stderr, "raftsim: its modules are not downloaded, so it was built with the "+
			"libraries in GOPATH and %s:\n  %s\n", debianLibraries, strings.Join(j.substituted, "\n  "))
	}
	if output == "" {
		fmt.Println(j.output)
		return nil
	}
	program, err := os.ReadFile(j.output)
	if err != nil {
		return err
	}
	return writeOutput(output, program)
}

func main() {
	var fields []string
	flags := flag.NewFlagSet("go.kit", flag.ExitOnError)
	output := flags.String("output", "", "write the program to this `file`")
	addField := func(field string) error { fields = append(fields, field); return nil }
	flags.Func("field", "`MEANING=NAME` of a field of a lab's Raft", addField)
	if flags.Parse(os.Args[3:]); flags.NArg() != 1 {
		flags.Usage()
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2], flags.Arg(0), *output, fields); err != nil {
		fmt.Fprintln(os.Stderr, "raftsim:", err)
		os.Exit(2)
	}
}
