// The Go half of the adapter that runs etcd's Raft library as a raftsim node (../node.h).
// EtcdCreate makes a node from the image of its disk, EtcdStep passes it one input, and EtcdDestroy
// forgets it. Their `out` is the state shared with C. Nothing runs between two calls.
//
//	main.go      the functions that C calls
//	node.go      a node's start and its inputs
//	choices.go   the settings that a node draws
//	ready.go     what the library asks for: the disk, messages, entries to apply
//	members.go   changes of the members
//	requests.go  commands, reads and transfers
//	snapshots.go snapshots and log compaction
//	*_3_?.go     what differs between versions of the library
package main

/*
#include <stdlib.h>
#include "tools/nodes/etcd/node.h"
*/
import "C"

import (
	"fmt"
	"io"
	"log"
	"os"
	"runtime/debug"

	"go.etcd.io/etcd/raft"
)

var (
	nodes      = map[C.uint64_t]*node{} // the running nodes, by handle (etcd_adapter.number)
	lastHandle C.uint64_t               // the latest key of nodes
)

// abortOnPanic ends the process as a failed assertion in C would. Go's own exit code 2
// would look like wrong usage of the command.
func abortOnPanic() {
	if problem := recover(); problem != nil {
		fmt.Fprintf(os.Stderr, "panic: %v\n\n%s\npanic: %v\n", problem,
			debug.Stack(), problem)
		C.abort()
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

//export EtcdCreate
func EtcdCreate(out *C.struct_etcd_adapter, options *C.struct_sim_node_options,
	image *C.struct_sim_image) {
	defer abortOnPanic()
	lastHandle++
	out.number = lastHandle
	nodes[lastHandle] = newNode(out, options, image)
}

//export EtcdStep
func EtcdStep(out *C.struct_etcd_adapter, input *C.struct_etcd_input) {
	defer abortOnPanic()
	nodes[out.number].step(input)
}

//export EtcdDestroy
func EtcdDestroy(out *C.struct_etcd_adapter) {
	delete(nodes, out.number)
}

func main() {}

// The library logs nothing. Its fatal errors are panics.
var silentLogger = &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}

func init() {
	raft.SetLogger(silentLogger)
	debug.SetTraceback("crash") // fatal errors of Go then abort too
}
