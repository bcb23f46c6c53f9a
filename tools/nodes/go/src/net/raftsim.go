//go:build faketime

package net

import "syscall"

func simLookup(host string) []IPAddr {
	ip := syscall.SimResolve(host)
	return []IPAddr{{IP: IPv4(ip[0], ip[1], ip[2], ip[3])}}
}
