// Checks that runs are deterministic with the installed Go, by running the test node in ../probe
// repeatedly.

package main

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// probeSteps is the number of inputs in a run of the probe (that test node), which collects garbage
// about 60 times.
const probeSteps = 4000

// probeTimeout limits a run of the probe, which takes half a second on an idle machine.
const probeTimeout = 2 * time.Minute

// The replies to the probe's system calls, by name. Any other call gives EPERM.
var syscallReplies = map[string]string{"pipe": "[0,[0,0,1,4],0,1]", "write": "[1,[0,1]]", "read": `[1,[0,0],"01"]`}

// probe runs the probe program for `steps` inputs, and returns its outputs. With `disturbed`, it
// also changes the environment and the program's name, which must not affect them.
func probe(program string, seed, steps int, disturbed bool) ([]byte, error) {
	command := exec.Command(program)
	command.Dir, command.Env = filepath.Dir(program), []string{}
	if disturbed {
		command.Args[0] += strings.Repeat("x", 100)
		command.Env = []string{"GOMAXPROCS=3", "GOGC=10", "TZ=Asia/Tokyo", "PADDING=" + strings.Repeat("x", 9973)}
	}
	in, _ := command.StdinPipe()
	out, _ := command.StdoutPipe()
	command.Stderr = os.Stderr
	if err := command.Start(); err != nil {
		return nil, err
	}
	defer command.Wait()
	defer in.Close()
	defer time.AfterFunc(probeTimeout, func() { command.Process.Kill() }).Stop()

	var outputs []byte
	reader := bufio.NewReader(out)
	fmt.Fprintf(in, `{"input":"start","node":1,"nodes":2,"life":1,"seed":%d,"election_timeout_min_us":150000}`+"\n", seed)
	for step := 1; step <= steps; step++ {
		line, err := reader.ReadBytes('\n')
		for ; err == nil && line[0] == '['; line, err = reader.ReadBytes('\n') {
			reply, found := syscallReplies[strings.Split(string(line), `"`)[1]]
			if !found {
				reply = "[-1,[]]"
			}
			fmt.Fprintln(in, reply)
		}
		if err != nil || !bytes.Contains(line, []byte(`"send"`)) {
			return nil, fmt.Errorf("the probe has failed in step %d: %s", step, bytes.TrimSpace(line))
		}
		outputs = append(outputs, line...)
		fmt.Fprintf(in, `{"input":"timer","now_us":%d}`+"\n", step*10000)
	}
	if threads, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", command.Process.Pid)); err == nil && len(threads) > 1 {
		return nil, fmt.Errorf("the probe has %d threads", len(threads))
	}
	return outputs, nil
}

// compareProbes fails unless two runs with one seed are equal, and a run with another seed differs.
func compareProbes(program string) error {
	first, err := probe(program, 1, probeSteps, false)
	if err != nil {
		return err
	}
	second, err := probe(program, 1, probeSteps, true)
	if err != nil {
		return err
	} else if !bytes.Equal(first, second) {
		return errors.New("two runs of the probe with one seed differ")
	}
	other, err := probe(program, 2, 10, false)
	if err == nil && bytes.HasPrefix(first, other) {
		err = errors.New("the probe does not follow its seed")
	}
	return err
}

func (t *toolchain) confirmedMarkerPath() string {
	return filepath.Join(t.cache, "confirmed-"+digestOfFiles([]string{filepath.Join(t.sources, "probe")}, nil, time.Now()))
}

// isConfirmed reports whether this Go has already passed the check.
func (t *toolchain) isConfirmed() bool {
	_, err := os.Stat(t.confirmedMarkerPath())
	return err == nil
}

// confirm makes sure, once for each Go, that a run depends on its seed only. A marker file records
// success.
func (t *toolchain) confirm() error {
	if t.isConfirmed() {
		return nil
	}
	fmt.Fprintf(os.Stderr, "raftsim: building and checking the simulated runtime for %s; "+
		"this is done once, and can take a minute\n", t.version)
	j := t.newJob(filepath.Join(t.sources, "probe"), nil)
	j.withoutModule()
	_, err := j.goCommand("build", "-o", j.output)
	if err == nil {
		err = compareProbes(j.output)
	}
	if err != nil {
		return t.refuse(err)
	}
	return replaceFile(t.confirmedMarkerPath(), nil, 0o666)
}
