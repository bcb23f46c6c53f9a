// Runs the probes (sequences of system calls) of ../table.txt in Go, on Linux or under raftsim, and
// prints their results. ../run.py fills steps.txt; ../python/interpreter.py gives its format.
package main

import (
	"bufio"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"net"
	"os"
	"reflect"
	"strconv"
	"strings"
	"syscall"
)

//go:embed steps.txt
var table string

const mostShown = 32 // a longer result is printed as its size in bytes

// die kills this process, and awaitDeath waits for a peer's end. node.go replaces both.
var die = func() { syscall.Kill(os.Getpid(), syscall.SIGKILL); select {} }
var awaitDeath = func() { os.Stdin.Read(make([]byte, 1)) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func argument(word string) reflect.Value {
	count, text, isText := strings.Cut(word, ":")
	if isText {
		return reflect.ValueOf(strings.Repeat(text, must(strconv.Atoi(count))))
	}
	return reflect.ValueOf(must(strconv.Atoi(count)))
}

func perform(words []string) string {
	var arguments []reflect.Value
	for _, word := range words[1:] {
		arguments = append(arguments, argument(word))
	}
	var shown []string
	for _, result := range reflect.ValueOf(operations[words[0]]).Call(arguments) {
		var number syscall.Errno
		switch value := result.Interface().(type) {
		case nil:
		case error:
			if errors.As(value, &number) {
				return fmt.Sprint("!", int(number))
			}
			return value.Error()
		case []byte:
			if len(value) > mostShown {
				shown = append(shown, fmt.Sprint(len(value), " bytes"))
			} else {
				shown = append(shown, fmt.Sprintf("=%x", value))
			}
		default:
			shown = append(shown, fmt.Sprint(value))
		}
	}
	if shown == nil {
		return "ok"
	}
	return strings.Join(shown, " ")
}

// listen opens a port without keep-alives, which would go on for hours until a peer's crash.
func listen(port int) net.Listener {
	config := net.ListenConfig{KeepAlive: -1}
	return must(config.Listen(context.Background(), "tcp", fmt.Sprint("127.0.0.1:", port)))
}

func serve(listener net.Listener) {
	connection := must(listener.Accept())
	for lines := bufio.NewScanner(connection); lines.Scan(); {
		fmt.Fprintln(connection, perform(strings.Fields(lines.Text())))
	}
}

// peers is the connection to a helper process, and the ports of its successors after a kill.
type peers struct {
	ports      []string
	connection net.Conn
	lines      *bufio.Scanner
}

func (p *peers) perform(words []string) string {
	if p.connection == nil {
		p.connection = must((&net.Dialer{KeepAlive: -1}).Dial("tcp", "127.0.0.1:"+p.ports[0]))
		p.lines, p.ports = bufio.NewScanner(p.connection), p.ports[1:]
	}
	fmt.Fprintln(p.connection, strings.Join(words, " "))
	if p.lines.Scan() {
		return p.lines.Text()
	}
	awaitDeath()
	p.connection = nil
	return "dead"
}

func runSteps(steps []string, peer *peers) (results []string) {
	values := map[string]string{}
	for _, step := range steps {
		fields := strings.Fields(step)
		who, variables, words := fields[0], fields[1], fields[2:]
		for i, word := range words {
			if word[0] == '$' {
				if words[i] = values[word[1:]]; words[i] == "" {
					words[i] = "-1"
				}
			}
		}
		var result string
		if who == "peer" {
			result = peer.perform(words)
		} else {
			result = perform(words)
		}
		if variables != "-" && strings.Trim(result, "-0123456789 ") == "" {
			for i, name := range strings.Split(variables, ",") {
				values[name] = strings.Fields(result)[i]
			}
			result = "ok"
		}
		results = append(results, result)
	}
	return results
}

func run(first, end string, ports []string) {
	peer := &peers{ports: ports}
	for _, row := range strings.Split(table, "\n")[must(strconv.Atoi(first)):must(strconv.Atoi(end))] {
		steps := strings.Split(row, "\t")
		results := strings.Join(runSteps(steps[1:], peer), "\t")
		fmt.Fprintf(os.Stderr, "PROBE\t%s\t%s\n", steps[0], results)
	}
}

func main() {
	if os.Args[1] != "serve" {
		run(os.Args[1], os.Args[2], os.Args[3:])
		return
	}
	listener := listen(0)
	fmt.Println(listener.Addr().(*net.TCPAddr).Port)
	serve(listener)
}
