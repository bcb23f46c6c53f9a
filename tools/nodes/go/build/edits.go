package main

import "runtime"

// An edit is a patch to Go's standard library that makes a program deterministic, or hands control
// to raftsim. Edits are applied through "go build -overlay". None adds a line, so tracebacks match
// the installed source.
type edit struct {
	file         string // the path below GOROOT/src
	old          string // must be in the file exactly once
	new          string // the text that replaces old; "@" in it stands for old
	since, until int    // the range of Go's minor versions that need it, inclusive; 0: no limit
}

// The functions that begin with "sim" are in ../src.
var edits = []edit{
	// One thread runs all goroutines, and nothing preempts them.
	{file: "runtime/proc.go", old: "newm(sysmon, nil, -1)", new: "if false { @ }"},
	{file: "runtime/proc.go", old: "if procresize(procs) != nil {", new: "procs = 1; @"},
	{file: "runtime/proc.go", old: "func LockOSThread() {", new: "@ return;"},
	{file: "runtime/proc.go", old: "func lockOSThread() {", new: "@ return;"},
	{file: "runtime/proc.go", old: "func unlockOSThread() {", new: "@ return;"},
	{file: "runtime/mgc.go", old: "notetsleepg(&work.bgMarkReady, -1)",
		new: "for work.bgMarkReady.key == 0 { mcall(gosched_m) }", until: 22},
	{file: "runtime/debug.go", old: "func GOMAXPROCS(n int) int {", new: "@ return 1;"},
	{file: "runtime/debug.go", old: "func NumCPU() int {", new: "@ return 1;"},
	{file: "runtime/cgroup_linux.go", old: "func defaultGOMAXPROCSInit() {", new: "@ return;", since: 25},
	{file: "os/signal/signal.go", old: "func Notify(c chan<- os.Signal, sig ...os.Signal) {", new: "@ return;"},

	// A step ends when nothing can run. The scavenger's timer would be a deadline.
	{file: "runtime/proc.go", old: "beforeIdle(now, pollUntil)", new: "simIdle()"},
	{file: "runtime/mgcscavenge.go", old: "func (s *scavengerState) wake() {", new: "@ return;"},
	{file: "runtime/signal_unix.go", old: "func sighandler(sig uint32, info *siginfo, ctxt unsafe.Pointer, gp *g) {",
		new: "@ if sig == _SIGWINCH { simShowStack(&sigctxt{info, ctxt}, gp); return };" +
			"if sig == _SIGVTALRM { simTick(); return };"},

	// Nothing comes from the system: its random bytes and cycles, and the environment,
	// whose size would move the addresses of all objects.
	{file: "runtime/proc.go", old: "func schedinit() {", new: "@ startupRandomData = simStartup[:];", until: 21},
	{file: "runtime/proc.go", old: "func schedinit() {", new: "@ startupRand = simStartup[:];", since: 22},
	{file: "runtime/proc.go", old: "int64Hash(uint64(cputicks()),", new: "int64Hash(1,", until: 21},
	{file: "runtime/vgetrandom_linux.go", old: "func vgetrandomInit() {", new: "@ return;", since: 24},
	{file: "runtime/runtime1.go", old: "func goenvs_unix() {", new: "@ envs = []string{}; return;"},

	// Walking a stack draws no random numbers. The size of each function would decide the order of
	// goroutines.
	{file: "runtime/symtab.go", old: "ci := fastrandn(", new: "ci := simNextSlot(", until: 21},
	{file: "runtime/symtab.go", old: "ci := cheaprandn(", new: "ci := simNextSlot(", since: 22},

	// Two readings of the clock differ, and a timer ends after its deadline.
	{file: "time/time.go", old: "func Since(t Time) Duration {", new: "@ return Now().Sub(t);"},
	{file: "time/time.go", old: "func Until(t Time) Duration {", new: "@ return t.Sub(Now());"},
	{file: "time/sleep.go", old: "func when(d Duration) int64 {", new: "@ d = simWait(d);"},
	{file: "runtime/time.go", old: "func timeSleep(ns int64) {", new: "@ ns = SimWait(ns);"},
	{file: "runtime/netpoll.go", old: "(pd *pollDesc, d int64, mode int) {", new: "@ d = SimWait(d);"},

	// Package raftsim is initialized before the program's packages, can replace
	// main, and hears of a panic or an exit.
	{file: "runtime/proc.go", old: "main_init_done = make(chan bool)", new: "@; simInit()"},
	{file: "runtime/proc.go", old: "fn := main_main", new: "fn := simMain(main_main)"},
	{file: "runtime/panic.go", old: "func preprintpanics(p *_panic) {", new: "@ simPanic(p.arg);"},
	{file: "runtime/panic.go", old: "func sync_fatal(s string) {", new: "@ simPanic(s);"},
	{file: "runtime/panic.go", old: "func internal_sync_fatal(s string) {", new: "@ simPanic(s);", since: 24},
	{file: "runtime/runtime.go", old: "func syscall_Exit(code int) {", new: "@ simExit(code);"},

	// The seed decides which goroutine runs next, and where it gives way.
	{file: "runtime/proc.go", old: "const randomizeScheduler = raceenabled", new: "const randomizeScheduler = true"},
	{file: "runtime/proc.go", old: "func Gosched() {", new: "@ simTurn(false);"},
	{file: "runtime/select.go", old: "block bool) (int, bool) {", new: "@ simCommunicates(block); simTurn(false);"},
	{file: "runtime/chan.go", old: "c *hchan) (selected, received bool) {", new: "@ simTurn(false);"},
	{file: "sync/mutex.go", old: "func (m *Mutex) Lock() {", new: "@ if simPeeks() { return }; simLock(m); defer simLocked(m);"},
	{file: "sync/mutex.go", old: "func (m *Mutex) Unlock() {", new: "@ if simPeeks() { return }; simUnlock(m);"},
	{file: "sync/mutex.go", old: ") TryLock() bool {",
		new: ") TryLock() (locked bool) { if simPeeks() { return true }; defer simTried(m, &locked);"},
	{file: "sync/rwmutex.go", old: "func (rw *RWMutex) RLock() {",
		new: "@ if simPeeks() { return }; simLock(&rw.w); defer simLocked(&rw.w);"},
	{file: "sync/rwmutex.go", old: "func (rw *RWMutex) RUnlock() {", new: "@ if simPeeks() { return }; simUnlock(&rw.w);"},
	{file: "sync/rwmutex.go", old: ") TryRLock() bool {",
		new: ") TryRLock() (locked bool) { if simPeeks() { return true }; defer simTried(&rw.w, &locked);"},

	// Tracing reads the Raft's state between statements (a "peek"), and records switches and
	// channel sends.
	{file: "sync/rwmutex.go", old: "func (rw *RWMutex) Lock() {", new: "@ if simPeeks() { return };"},
	{file: "sync/rwmutex.go", old: "func (rw *RWMutex) Unlock() {", new: "@ if simPeeks() { return };"},
	{file: "sync/rwmutex.go", old: ") TryLock() bool {", new: "@ if simPeeks() { return true };"},
	{file: "runtime/chan.go", old: "block bool, callerpc uintptr) bool {", new: "@ simCommunicates(true);"},
	{file: "runtime/chan.go", old: "block bool) (selected, received bool) {", new: "@ simCommunicates(block);"},
	{file: "runtime/chan.go", old: "func send(c *hchan, sg *sudog, ep unsafe.Pointer, unlockf func(), skip int) {",
		new: "@ simHandOff(c, getg());"},
	{file: "runtime/chan.go", old: "func recv(c *hchan, sg *sudog, ep unsafe.Pointer, unlockf func(), skip int) {",
		new: "@ simHandOff(c, sg.g);"},
	{file: "runtime/proc.go", old: "func execute(gp *g, inheritTime bool) {", new: "@ simTracing.switches++;"},

	// Files and sockets are simulated, and so are the names of hosts.
	{file: "syscall/syscall_linux.go", old: "\nfunc Syscall(", new: "\nfunc unusedSyscall("},
	{file: "syscall/syscall_linux.go", old: "\nfunc Syscall6(", new: "\nfunc unusedSyscall6("},
	{file: "syscall/syscall_linux.go", old: "\nfunc RawSyscall(", new: "\nfunc unusedRawSyscall("},
	{file: "syscall/syscall_linux.go", old: "\nfunc RawSyscall6(", new: "\nfunc RealSyscall6("},
	{file: "runtime/internal/syscall/syscall_linux.go", old: "_RawSyscall6 syscall.RawSyscall6",
		new: "_RawSyscall6 syscall.RealSyscall6", until: 22},
	{file: "syscall/syscall_linux.go", old: "//go:linkname RawSyscall6", new: "//go:linkname RealSyscall6", since: 23},
	{file: "syscall/syscall_linux.go", old: "\nfunc rawSyscallNoError(", new: "\nfunc unusedNoError("},
	{file: "syscall/asm_linux_" + runtime.GOARCH + ".s", old: "TEXT ·rawSyscallNoError(", new: "TEXT ·unusedNoError("},
	{file: "syscall/syscall_linux_amd64.go", old: "\nfunc gettimeofday(", new: "\nfunc unusedTimeOfDay("},
	{file: "syscall/asm_linux_amd64.s", old: "TEXT ·gettimeofday(", new: "TEXT ·unusedTimeOfDay("},
	{file: "syscall/exec_unix.go", old: "\nfunc forkExec(argv0 string, argv []string, attr *ProcAttr) (pid int, err error) {",
		new: "@ Syscall(SYS_EXECVE, 0, 0, 0);"},
	{file: "runtime/proc.go", old: "\nfunc entersyscall() {", new: "@ simBypass();"},
	{file: "internal/syscall/unix/fcntl_unix.go", old: "func Fcntl(fd int, cmd int, arg int) (int, error) {",
		new: "@ if r, _, e := syscall.Syscall(syscall.SYS_FCNTL, uintptr(fd), uintptr(cmd), uintptr(arg)); e != 0 " +
			"{ return -1, e } else { return int(r), nil };", since: 21},
	{file: "os/exec/exec.go", old: "func (c *Cmd) Start() error {", new: "@ syscall.Syscall(syscall.SYS_EXECVE, 0, 0, 0);"},
	{file: "runtime/netpoll_epoll.go", old: "func netpollinit() {", new: "@ return;"},
	{file: "runtime/netpoll.go", old: "netpollopen(fd, pd)", new: "0; simPollOpen(fd, pd)"},
	{file: "runtime/netpoll.go", old: "netpollclose(pd.fd)", new: "simPollOpen(pd.fd, nil)"},
	{file: "net/lookup.go", old: "func (r *Resolver) lookupIPAddr(ctx context.Context, network, host string) ([]IPAddr, error) {",
		new: "@ return simLookup(host), nil;"},
	{file: "net/lookup.go", old: "return r.lookupHost(ctx, host)", new: "return []string{simLookup(host)[0].String()}, nil"},
	{file: "net/interface_linux.go", old: "func interfaceTable(ifindex int) ([]Interface, error) {",
		new: "@ return []Interface{simLoopback}, nil;"},
	{file: "net/interface_linux.go", old: "func interfaceAddrTable(ifi *Interface) ([]Addr, error) {",
		new: "@ return simAddresses(), nil;"},
}

// An addition is code that is added to package runtime, and that depends on Go's version.
type addition struct {
	text         string // Go declarations
	since, until int    // the range of Go's minor versions that get it, inclusive; 0: no limit
}

var additions = []addition{
	{until: 21, text: `func simSeed(mp *m, seed uint64) { mp.fastrand = seed }

type simRandom struct{ fastrand uint64 }

func (r *simRandom) save(mp *m)    { r.fastrand = mp.fastrand }
func (r *simRandom) restore(mp *m) { mp.fastrand = r.fastrand }`},
	{since: 22, text: `func simSeed(mp *m, seed uint64) {
	mp.chacha8.Init64([4]uint64{seed})
	mp.cheaprand = rand()
}

type simRandom struct {
	chacha8   [unsafe.Sizeof(m{}.chacha8)]byte
	cheaprand uint64
}

func (r *simRandom) save(mp *m) {
	memmove(unsafe.Pointer(&r.chacha8), unsafe.Pointer(&mp.chacha8), uintptr(len(r.chacha8)))
	r.cheaprand = mp.cheaprand
}

func (r *simRandom) restore(mp *m) {
	memmove(unsafe.Pointer(&mp.chacha8), unsafe.Pointer(&r.chacha8), uintptr(len(r.chacha8)))
	mp.cheaprand = r.cheaprand
}`},
	{until: 20, text: `//go:linkname simInitTask raftsim..inittask
var simInitTask initTask

func simInit() { doInit(&simInitTask) }

var _ unsafe.Pointer`},
	// The linker has sorted the tasks, and standard packages need no others.
	{since: 21, text: `func simInit() {
	for _, task := range firstmoduledata.inittasks {
		first := *(*uintptr)(add(unsafe.Pointer(task), 8))
		if simIsStandard(funcname(findfunc(first))) {
			doInit1(task)
		}
	}
}`},
}
