// tricks NAME [TEXT]: a test server for raftsim's adapter for native servers.
// It is not a Raft: it runs the case NAME of TRICKS. A thread, its "glue",
// answers each `state` query of raftsim with TEXT, in which "|" ends a line.
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <netinet/in.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <x86intrin.h>

#include <algorithm>
#include <cstring>
#include <fstream>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <random>
#include <thread>

static std::mutex state_lock;
static int glue_stream;
static std::string answer; // the reply to a `state` query

static int connect_to(int type, int port)
{
    sockaddr_in to = {AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
    int descriptor = socket(AF_INET, type, 0);
    return connect(descriptor, (sockaddr *)&to, sizeof to) == 0 ? descriptor
                                                                : -1;
}

static void be_glue()
{
    glue_stream = connect_to(SOCK_STREAM, 1);
    FILE *lines = fdopen(glue_stream, "r");
    for (char line[512]; fgets(line, sizeof line, lines) != nullptr;) {
        if (line[0] == 's') {
            std::lock_guard<std::mutex> guard(state_lock);
            std::replace(answer.begin(), answer.end(), '|', '\n');
            dprintf(glue_stream, "%s\n.\n", answer.c_str());
        }
    }
}

// Lets the run's hash depend on a number, by the time at which a message
// leaves.
static void depend_on(const char *name, uint64_t number)
{
    std::cout << name << " is " << number << std::endl;
    usleep(10000 + number % 9973);
    send(connect_to(SOCK_DGRAM, 7001), &number, sizeof number, 0);
}

static void use_addresses()
{
    static thread_local int own;
    int local = 0;
    auto small = std::make_unique<int>();
    depend_on("stack", uintptr_t(&local));
    depend_on("heap", uintptr_t(small.get()));
    depend_on("map", uintptr_t(mmap(nullptr, 1, PROT_READ,
                                    MAP_PRIVATE | MAP_ANONYMOUS, -1, 0)));
    depend_on("code", uintptr_t(&use_addresses));
    depend_on("library", uintptr_t(stdout));
    depend_on("environment", uintptr_t(getenv("RAFTSIM_NODE")));
    std::thread([] { depend_on("thread", uintptr_t(&own)); }).join();
    depend_on("random_device", std::random_device()());
    depend_on("rdtsc", __rdtsc());
}

static void change_files()
{
    std::string word;
    std::ifstream("read") >> word;
    std::ofstream("new") << "changed";
    std::ofstream(getenv("WRITTEN")) << "changed";
    unlink("removed");
    std::cout << "read " << word;
    std::ifstream(getenv("WRITTEN")) >> word;
    std::cout << ", then " << word << std::endl;
}

static void loop()
{
    for (volatile uint64_t count = 1; count != 0; count = count + 1) {
    }
}

static void break_pipe()
{
    int ends[2];
    if (pipe(ends) == 0 && close(ends[0]) == 0) {
        dprintf(ends[1], "lost");
    }
}

static void print_result(const char *name, long result)
{
    std::cout << name << ": " << (result < 0 ? strerror(errno) : "works")
              << std::endl;
}

static void make_rare_calls()
{
    epoll_event event;
    timespec span = {0, 1000000};
    print_result("epoll_pwait2", syscall(SYS_epoll_pwait2, epoll_create1(0),
                                         &event, 1, &span, nullptr, 0));
    print_result("error queue", recv(connect_to(SOCK_DGRAM, 7001), &event,
                                     sizeof event, MSG_ERRQUEUE));
    print_result("no path", syscall(SYS_newfstatat, 0, nullptr, nullptr, 0));
}

static long submit(aio_context_t context, iocb request)
{
    iocb *requests[] = {&request};
    return syscall(SYS_io_submit, context, 1, requests);
}

static void collect(aio_context_t context, long least)
{
    io_event events[4];
    timespec span = {0, 1000000};
    long count = syscall(SYS_io_getevents, context, least, 4, events,
                         least > 0 ? nullptr : &span);
    print_result("events", count);
    for (long i = 0; i < count; i++) {
        std::cout << "event " << events[i].data << ": " << events[i].res
                  << "\n";
    }
}

// Prints the results of Linux's AIO calls. It also runs without raftsim.
static void use_aio()
{
    aio_context_t context = 0;
    char text[] = "abcdef";
    iovec parts[] = {{text + 4, 2}, {text, 1}};
    eventfd_t count = 0;
    iocb request = {};
    print_result("no room", syscall(SYS_io_setup, 0, &context));
    print_result("setup", syscall(SYS_io_setup, 4, &context));
    request.aio_data = 7;
    request.aio_fildes = 999;
    request.aio_lio_opcode = IOCB_CMD_PWRITEV;
    request.aio_buf = uintptr_t(parts);
    request.aio_nbytes = 2;
    request.aio_offset = 1;
    request.aio_flags = IOCB_FLAG_RESFD;
    request.aio_resfd = unsigned(eventfd(0, 0));
    print_result("no file", submit(context, request));
    collect(context, 0);
    request.aio_fildes = unsigned(open("data", O_RDWR | O_CREAT, 0600));
    request.aio_rw_flags = RWF_DSYNC;
    print_result("write", submit(context, request));
    collect(context, 1);
    request.aio_lio_opcode = IOCB_CMD_PREAD;
    request.aio_buf = uintptr_t(text);
    request.aio_nbytes = 5;
    request.aio_rw_flags = 0;
    print_result("read", submit(context, request));
    collect(context, 1);
    eventfd_read(int(request.aio_resfd), &count);
    std::cout << text << ": " << count << " signals\n";
    print_result("destroy", syscall(SYS_io_destroy, context));
    print_result("no context", submit(context, request));
}

static void connect_under_lock()
{
    std::lock_guard<std::mutex> guard(state_lock);
    connect_to(SOCK_STREAM, 7001);
}

// Holds the state's lock for 1 ms, like a runtime that stops all threads.
static void lock_briefly()
{
    state_lock.lock();
    int stream = connect_to(SOCK_DGRAM, 7001);
    static_cast<void>(send(stream, "x", 1, 0));
    usleep(1000);
    state_lock.unlock();
}

static void read_nothing()
{
    // NOLINTNEXTLINE(clang-analyzer-core.*): it is meant to crash.
    std::cout << *getenv("MISSING");
}

static void measure_nothing()
{
    // NOLINTNEXTLINE(clang-analyzer-core.*): it is meant to crash.
    std::cout << strlen(getenv("MISSING")) << std::endl;
}

static void lose_glue()
{
    std::cerr << "thread 'raft' panicked at raft.rs:1:1:\n";
    usleep(10000);
    std::cerr << "thread 'glue' panicked at glue.rs:1:1:\n";
    close(glue_stream);
    usleep(10000);
}

static void poll_under_lock()
{
    for (std::mutex own;;) {
        std::lock_guard<std::mutex> guard(own);
    }
}

// Reports a snapshot first, and cuts the log only after a sync.
static void compact_in_halves()
{
    answer = "follower 3 0 2|snapshot 2 2|3 1|4 2|5 3";
    fsync(creat("snapshot", 0600));
    answer = "follower 3 0 2|snapshot 2 2|3 3";
}

static void compact_wrongly()
{
    answer = "follower 3 0 2|snapshot 2 2|3 1|4 2|5 3";
}

static void listen_twice()
{
    int six = socket(AF_INET6, SOCK_STREAM, 0);
    int on = 1;
    sockaddr_in own = {AF_INET, htons(7100), {}, {}};
    sockaddr_in6 own_six = {AF_INET6, htons(7100), 0, {}, 0};
    setsockopt(six, IPPROTO_IPV6, IPV6_V6ONLY, &on, sizeof on);
    print_result("IPv6 only", bind(six, (sockaddr *)&own_six, sizeof own_six));
    for (int i = 0; i < 2; i++) {
        print_result("IPv4", bind(socket(AF_INET, SOCK_STREAM, 0),
                                  (sockaddr *)&own, sizeof own));
    }
}

// The cases by name. Each runs 10 ms after the start.
//
// The run is expected to pass:
//   nothing     It only answers with TEXT, so the result depends on that.
//   addresses   Addresses and random numbers are the same for the same seed.
//   files       Real files can be read, and changes do not reach them.
//   rare_calls  Rare system calls get the answers of Linux.
//   aio         Asynchronous I/O gives the results of Linux.
//   both_ips    A port can be bound once for IPv6 only, and once for IPv4.
//   no_timer    It waits without a timeout, while a scenario expires its timer.
//   brief_lock  The glue is blocked for 1 ms.
//   busy        A thread locks and unlocks a mutex for ever.
//   halves      A compaction is half made while it waits for the disk.
//
// raftsim is expected to report a finding:
//   half             A compaction stays half made, which breaks log matching.
//   null             It reads through a null pointer.
//   null_in_library  It passes a null pointer to strlen().
//   exception        It throws an exception that nothing catches.
//   sigpipe          It writes to a pipe that has no reader.
//   exit             It exits with code 7; the settings may allow that.
//
// raftsim is expected to refuse the program, and to name the reason:
//   leftover      It reads a real file, and then changes it.
//   child         It starts a child process.
//   unknown_call  It makes a system call that is not simulated.
//   alarm         It sets a timer that sends a signal.
//   locked        It waits for another node with the lock that the glue needs.
//   lose_glue     It prints Rust's panics, and closes the glue's connection.
//   loop          It loops for ever without a system call.
//
// With `astray`, it connects to a port that belongs to no node.
static const std::map<std::string, void (*)()> TRICKS = {
    {"nothing", [] {}},
    {"addresses", use_addresses},
    {"files", change_files},
    {"leftover", [] { std::ifstream("read"), std::ofstream("read"); }},
    {"astray", [] { connect_to(SOCK_STREAM, 9999); }},
    {"child", [] { fork(); }},
    {"unknown_call", [] { syscall(SYS_sysfs, 3); }},
    {"alarm", [] { alarm(1); }},
    {"rare_calls", make_rare_calls},
    {"no_timer", [] { pause(); }},
    {"aio", use_aio},
    {"locked", connect_under_lock},
    {"brief_lock", lock_briefly},
    {"lose_glue", lose_glue},
    {"loop", loop},
    {"busy", poll_under_lock},
    {"halves", compact_in_halves},
    {"half", compact_wrongly},
    {"both_ips", listen_twice},
    {"null", read_nothing},
    {"null_in_library", measure_nothing},
    {"exception", [] { throw std::runtime_error("no log"); }},
    {"sigpipe", break_pipe},
    {"exit", [] { _exit(7); }},
};

int main(int argc, char **argv)
{
    const char *node = getenv("RAFTSIM_NODE");
    if (argc == 2 && node == nullptr && argv[1] == std::string("aio")) {
        use_aio();
        return 0;
    }
    if (argc < 2 || node == nullptr) {
        std::cerr << "only the native kit can run this\n";
        return 2;
    }
    std::cout << "my last words" << std::endl;
    answer = argc > 2 ? argv[2] : "follower 0 0 0";
    if (!answer.empty()) {
        std::thread(be_glue).detach();
    }
    sockaddr_in own = {AF_INET, htons(7000 + std::stoi(node)), {}, {}};
    if (bind(socket(AF_INET, SOCK_DGRAM, 0), (sockaddr *)&own, sizeof own) !=
        0) {
        return 1;
    }
    usleep(10000);
    TRICKS.at(argv[1])();
    for (;;) {
        usleep(100000);
    }
}
