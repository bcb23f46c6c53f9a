//go:build faketime

// raftsim's stand-ins for package net's host lookup and list of interfaces, which has only the
// loopback.

package net

import "syscall"

func simLookup(host string) []IPAddr {
	ip := syscall.SimResolve(host)
	return []IPAddr{{IP: IPv4(ip[0], ip[1], ip[2], ip[3])}}
}

var simLoopback = Interface{Index: 1, MTU: 65536, Name: "lo", Flags: FlagUp | FlagLoopback}

func simAddresses() []Addr { return []Addr{&IPNet{IP: IPv4(127, 0, 0, 1), Mask: CIDRMask(8, 32)}} }
