// Outgoing connections on raftsim's simulated network, including those made while the node is still
// starting.

package raftsim

import "syscall"

func (k *kernel) connect(fd int, d *descriptor, to endpoint) errno {
	if to.node == 0 {
		failInvalid(false, "the program connects to port %d, which belongs to no node. Give it the addresses "+
			"of Node.Address, or set Options.NodeOfPort or NodeOfHost", to.port)
	}
	k.hasActed, d.dialed, d.wantsPort = true, to, false
	for d.promise == nil {
		if _, err := k.ask("connect", fd, to.node, to.port); !isUnderWay(err) || !d.blocks(0) {
			return err
		} else if !k.has(fd, writable) {
			k.await()
		}
	}
	return 0
}

func isUnderWay(err errno) bool { return err == syscall.EINPROGRESS || err == syscall.EALREADY }

// A promise is a dial reported as successful before its handshake: no packet arrives while a node
// starts.
type promise struct {
	calls []func() // the writes, shutdown and close that are queued until the handshake is done
}

// add queues a call, and returns a system call's result for success.
func (p *promise) add(call func()) (uintptr, errno) {
	p.calls = append(p.calls, call)
	return 0, 0
}

// promiseDials makes a promise of each dial to another node, and tells whether there were any.
func (k *kernel) promiseDials() (found bool) {
	for fd, d := range k.descriptors {
		if d != nil && d.kind == stream && d.dialed.node != 0 && d.dialed.node != theNode.ID && d.promise == nil {
			d.promise, found = &promise{}, true
			wakePoller(firstDescriptor+fd, false, true)
			k.notify()
			go k.keepPromise(fd, d)
		}
	}
	return found
}

// keepPromise redials until the peer listens, and then makes the calls that the program has queued.
func (k *kernel) keepPromise(fd int, d *descriptor) {
	for {
		for !k.has(fd, writable) {
			k.await()
		}
		_, err := k.ask("connect", fd, d.dialed.node, d.dialed.port)
		if err == 0 || err == syscall.EISCONN {
			break
		} else if !isUnderWay(err) {
			<-theNode.clock.alarm(theNode.ElectionMin / 2).rung
		}
	}
	for i := 0; i < len(d.promise.calls); i++ {
		d.promise.calls[i]()
	}
	d.promise = nil
	wakePoller(firstDescriptor+fd, true, true)
	k.notify()
}
