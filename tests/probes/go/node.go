//go:build raftsim

package main

import (
	"fmt"
	"os"
	"raftsim"
	"time"
)

// Under raftsim, node 1 runs the probes, and the other nodes run its "peer" steps. None is a Raft.
func init() {
	timeout := [2]time.Duration{150 * time.Millisecond, 300 * time.Millisecond}
	raftsim.Run(raftsim.Options{ElectionTimeout: timeout}, func(n *raftsim.Node) raftsim.Raft {
		die = func() { select {} } // until the crash that the scenario has for each peer
		awaitDeath = func() {}
		var ports []string
		for peer := 2; peer <= n.Nodes; peer++ {
			ports = append(ports, fmt.Sprint(9000+peer))
		}
		if n.ID > 1 {
			go serve(listen(9000 + n.ID))
		} else { // a start that only declares ends before the probes begin
			time.AfterFunc(time.Second/10, func() { run(os.Args[1], os.Args[2], ports) })
		}
		return raftsim.Raft{
			State:   func() raftsim.State { return raftsim.State{} },
			Propose: func(string) bool { return false },
		}
	})
}
