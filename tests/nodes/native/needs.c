/* This program makes the system calls that packaged servers make at startup,
 * and prints the results. They must be the same on Linux and under raftsim,
 * whether it is linked statically or not. With the argument "facts", it prints
 * values that would differ between two runs if they came from the real machine.
 * With "large", it makes a large file, or prints what that file has. With
 * "spin", "pauses N" and "count", it runs loops without system calls. With
 * "execute", it replaces itself by execve(). */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define MIB ((off_t)1 << 20)
#define PAGE 4096
#define VSYSCALL_PAGE "ffffffffff600000"

static char own_stack[1 << 16];

static void print_result(const char *name, long result)
{
    printf("%s: %s\n", name, result < 0 ? strerror(errno) : "works");
}

static void use_sparse_file(void)
{
    struct stat status;
    char byte = 1;
    int file = open("sparse", O_RDWR | O_CREAT | O_TRUNC, 0600);
    print_result("truncate", ftruncate(file, 64 * MIB));
    print_result("write", pwrite(file, "x", 1, PAGE));
    print_result("allocate", fallocate(file, 0, 64 * MIB, PAGE));
    print_result("reserve",
                 fallocate(file, FALLOC_FL_KEEP_SIZE, 64 * MIB, MIB));
    print_result("sync", fsync(file));
    print_result("read", pread(file, &byte, 1, 32 * MIB));
    fstat(file, &status);
    printf("a hole has %d, and the file %ld bytes\n", byte, status.st_size);
}

static void use_large_map(void)
{
    char byte = 0;
    int file = open("mapped", O_RDWR | O_CREAT | O_TRUNC, 0600);
    print_result("write", write(file, "a", 1));
    char *map = mmap(NULL, (size_t)(10240 * MIB), PROT_READ | PROT_WRITE,
                     MAP_SHARED | MAP_POPULATE, file, 0);
    print_result("map", map == MAP_FAILED ? -1 : 0);
    print_result("grow", ftruncate(file, 16 * MIB));
    print_result("write", pwrite(file, "b", 1, PAGE));
    map[MIB] = 'c'; /* NOLINT(clang-analyzer-core.*): a crash would show. */
    print_result("read", pread(file, &byte, 1, MIB));
    printf("the map has %c, %c and %d, and the file %c\n", map[0], map[PAGE],
           map[8 * MIB], byte);
    print_result("unmap", munmap(map, (size_t)(10240 * MIB)));
}

/* Prints whether it runs on sigaltstack's stack, which Go's handlers check. */
static void print_stack(int signal)
{
    stack_t now;
    sigaltstack(NULL, &now);
    uintptr_t depth = (uintptr_t)&now - (uintptr_t)now.ss_sp;
    printf("signal %d: flags %d, on that stack %d, has %d\n", signal,
           now.ss_flags, depth < now.ss_size,
           signal == 0 && now.ss_sp == own_stack);
}

static void use_signal_stack(void)
{
    const struct sigaction action = {.sa_handler = print_stack,
                                     .sa_flags = SA_ONSTACK};
    sigaction(SIGPIPE, &action, NULL);
    raise(SIGPIPE);
    print_result("small stack", sigaltstack(&(stack_t){own_stack, 0, 1}, NULL));
    sigaltstack(&(stack_t){own_stack, 0, sizeof own_stack}, NULL);
    raise(SIGPIPE);
    print_stack(0);
    sigaltstack(&(stack_t){.ss_flags = SS_DISABLE}, NULL);
    print_stack(0);
}

static void *sleep_on(void *unused)
{
    pause();
    return unused;
}

static void send_ignored_signals(void)
{
    pthread_t other;
    pthread_create(&other, NULL, sleep_on, NULL);
    usleep(1000);
    signal(SIGUSR1, SIG_IGN);
    printf("ignored signals: %d, %d\n", pthread_kill(other, SIGURG),
           pthread_kill(other, SIGUSR1));
}

static _Atomic long receiver;
static _Atomic int is_created;

static void note_receiver(int signal)
{
    (void)signal;
    receiver = syscall(SYS_gettid);
}

/* The C library changes the masks while it creates or ends a thread, and Linux
 * may then give the signal to this one. */
static void *signal_process(void *unused)
{
    do {
        usleep(1000);
    } while (!is_created);
    kill(getpid(), SIGTERM);
    while (receiver == 0) {
        usleep(1000);
    }
    return unused;
}

/* No other thread may exist yet, because it would take a blocked signal. */
static void send_signals_to_process(void)
{
    pthread_t other;
    sigset_t set;
    sigaction(SIGTERM, &(struct sigaction){.sa_handler = note_receiver}, NULL);
    pthread_create(&other, NULL, signal_process, NULL);
    is_created = 1;
    pthread_join(other, NULL);
    printf("the main thread gets the signal: %d\n", receiver == getpid());

    sigemptyset(&set);
    sigaddset(&set, SIGTERM);
    sigprocmask(SIG_BLOCK, &set, NULL);
    pthread_create(&other, NULL, signal_process, NULL);
    printf("if all block it, sigwait gets %d\n", sigwaitinfo(&set, NULL));
    pthread_join(other, NULL);

    receiver = 0;
    kill(getpid(), SIGTERM);
    printf("it stays pending: %d\n", receiver == 0);
    sigprocmask(SIG_UNBLOCK, &set, NULL);
    printf("until a thread unblocks it: %d\n", receiver != 0);
}

static sigjmp_buf after_fault;

static void leave_fault(int signal)
{
    sigset_t set;
    sigprocmask(SIG_BLOCK, NULL, &set);
    printf("a fault is blocked in its handler: %d\n",
           sigismember(&set, signal));
    siglongjmp(after_fault, 1);
}

static void handle_fault(void)
{
    sigaction(SIGILL, &(struct sigaction){.sa_handler = leave_fault}, NULL);
    if (sigsetjmp(after_fault, 1) == 0) {
        __asm__ volatile("ud2");
    }
}

/* Reads the clock by the vsyscall page, if it exists, as Go up to 1.13 does. */
static void read_old_clock(void)
{
    int (*read_day)(struct timeval *day, void *zone);
    const uintptr_t address = strtoul(VSYSCALL_PAGE, NULL, 16);
    struct timeval day = {time(NULL), 0};
    memcpy(&read_day, &address, sizeof address);
    if (getenv("HAS_VSYSCALL") != NULL) {
        read_day(&day, NULL);
    }
    printf("the clocks agree: %d\n", labs(day.tv_sec - time(NULL)) < 3600);
}

static void pass_bad_buffers(void)
{
    char *gone = mmap(NULL, PAGE, 0, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    int file = open("mapped", O_RDWR);
    int ends[2];
    print_result("pipe", pipe(ends));
    print_result("write to a file", write(file, gone, 1));
    print_result("read from a file", read(file, gone, 1));
    print_result("write to a pipe", write(ends[1], gone, 1));
}

static void bind_without_name(void)
{
    const struct sockaddr none = {.sa_family = AF_UNIX};
    print_result("bind",
                 bind(socket(AF_UNIX, SOCK_DGRAM, 0), &none, sizeof(short)));
}

static void print_status(const char *name, int file)
{
    struct stat status = {0};
    fstat(file, &status);
    printf("%s: device %lu, inode %lu, owner %u, times %ld %ld %ld\n", name,
           status.st_dev, status.st_ino, status.st_uid, status.st_atim.tv_nsec,
           status.st_mtim.tv_nsec, status.st_ctim.tv_nsec);
}

static void print_facts(void)
{
    static const char *const paths[] = {"/proc/uptime",
                                        "/proc/stat",
                                        "/proc/sys/kernel/random/uuid",
                                        "/proc/self/stat",
                                        "/proc/net/tcp",
                                        "/proc/self/maps",
                                        "/dev/urandom",
                                        "/dev/random",
                                        "/proc/loadavg",
                                        "/proc/meminfo",
                                        "/sys/../proc/uptime",
                                        "//proc/uptime",
                                        "/usr/../proc/self/stat"};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        uint64_t start[4] = {0};
        print_result(paths[i],
                     read(open(paths[i], O_RDONLY), start, sizeof start));
        printf("%lx\n", start[0] ^ start[1] ^ start[2] ^ start[3]);
    }
    print_status("memory", memfd_create("memory", 0));
    print_status("synthetic", open("/etc/hosts", O_RDONLY));
    print_status("real", open("/proc/self/exe", O_RDONLY));
    for (clockid_t clock = 0; clock <= CLOCK_TAI; clock++) {
        struct timespec now = {0};
        clock_gettime(clock, &now);
        printf("clock %d: %ld.%ld\n", clock, now.tv_sec, now.tv_nsec);
    }
    printf("%d %ld %p %lx\n", getpid(), syscall(SYS_gettid), (void *)own_stack,
           getauxval(AT_RANDOM));
}

static void keep_large_file(void)
{
    char first = 0;
    char last = 0;
    int file = open("large", O_RDWR | O_CREAT, 0600);
    if (pread(file, &first, 1, 0) == 1 &&
        pread(file, &last, 1, 33 * MIB) == 1) {
        printf("found %ld bytes, with %c and %c\n", lseek(file, 0, SEEK_END),
               first, last);
        return;
    }
    print_result("write", pwrite(file, "a", 1, 0));
    print_result("write", pwrite(file, "z", 1, 33 * MIB));
    print_result("truncate", ftruncate(file, 64 * MIB));
}

static _Atomic int flag, phase, n_turns;

__attribute__((noinline)) static int read_flag(int number)
{
    phase = number;
    return flag;
}

/* Each lap calls a function several times, and stores different values. */
static void *spin(void *unused)
{
    while (read_flag(1) + read_flag(2) + read_flag(3) + read_flag(4) == 0) {
    }
    return unused;
}

static void set_flag(int signal)
{
    flag = signal;
}

static void end_spins(void)
{
    pthread_t spinner;
    struct timespec now;
    for (int round = 0; round < 4; round++) {
        flag = 0;
        pthread_create(&spinner, NULL, spin, NULL);
        usleep(30000);
        int seen = phase;
        flag = 1;
        pthread_join(spinner, NULL);
        clock_gettime(CLOCK_MONOTONIC, &now);
        printf("round %d has ended, in phase %d at %ld\n", round, seen,
               now.tv_nsec);
    }
    flag = 0;
    signal(SIGUSR2, set_flag);
    pthread_create(&spinner, NULL, spin, NULL);
    usleep(30000);
    pthread_kill(spinner, SIGUSR2);
    pthread_join(spinner, NULL);
    puts("a signal has ended a spin");
}

static void *set_flag_later(void *unused)
{
    usleep(30000);
    flag = 1;
    return unused;
}

static void spin_with_pauses(long n_pauses)
{
    pthread_t other;
    pthread_create(&other, NULL, set_flag_later, NULL);
    while (flag == 0) {
        for (long i = 0; i < n_pauses; i++) {
            __builtin_ia32_pause();
        }
    }
    puts("the spin has ended");
}

static void *take_turns(void *unused)
{
    for (; flag == 0; sched_yield()) {
        n_turns++;
    }
    return unused;
}

/* In both loops, the general registers and the flags are the same in each lap.
 * Each takes many ticks of the timer that looks for spins. */
static void count_beside_a_thread(void)
{
    pthread_t other;
    uint64_t count = 0;
    double sum = 0;
    pthread_create(&other, NULL, take_turns, NULL);
    int before = n_turns;
    __asm__ volatile("1: addq $256, %0; btq $34, %0; jnc 1b"
                     : "+m"(count)
                     :
                     : "cc", "memory");
    int between = n_turns;
    __asm__ volatile("1: addsd %1, %0; comisd %2, %0; jb 1b"
                     : "+x"(sum)
                     : "x"(1.0), "x"(1e8)
                     : "cc", "memory");
    int after = n_turns;
    flag = 1;
    printf("in memory: the other thread has run %d times\n", between - before);
    printf("in a vector register: the other thread has run %d times\n",
           after - between);
}

/* The descriptors of the pipe that is open across execve(). */
enum { CLOSED_END = 20, KEPT_END };

static void *read_pipe(void *unused)
{
    char byte = 0;
    print_result("read", read(CLOSED_END, &byte, 1));
    return unused;
}

static void *execute_self(void *unused)
{
    char id[32];
    snprintf(id, sizeof id, "ID=%d", getpid());
    char *variables[] = {id, getenv("RAFTSIM_NODE") ? "RAFTSIM_NODE=1" : NULL,
                         NULL};
    usleep(1000);
    execve("/proc/self/exe", (char *[]){"renamed", "executed", NULL},
           variables);
    return unused;
}

/* A thread calls execve() while the main thread reads, and another one spins.
 */
static void execute(void)
{
    char *none[] = {"none", NULL};
    pthread_t other;
    sigset_t set;
    int ends[2];
    print_result("a missing file", execv("/missing", none));
    print_result("a folder", execv("/usr", none));
    print_result("a text", execv("/usr/include/stdio.h", none));

    print_result("pipe", pipe2(ends, O_CLOEXEC));
    dup3(ends[0], CLOSED_END, O_CLOEXEC);
    dup2(ends[1], KEPT_END);
    signal(SIGPIPE, SIG_IGN);
    signal(SIGUSR1, set_flag);
    sigemptyset(&set);
    sigaddset(&set, SIGHUP);
    sigprocmask(SIG_BLOCK, &set, NULL);
    pthread_create(&other, NULL, spin, NULL);
    pthread_create(&other, NULL, execute_self, NULL);
    read_pipe(NULL);
}

static void print_what_execve_kept(const char *name)
{
    sigset_t set;
    const char *id = getenv("ID");
    sigprocmask(SIG_BLOCK, NULL, &set);
    printf("%s has the same id: %d, and is the main thread: %d\n", name,
           id != NULL && strtol(id, NULL, 10) == getpid(),
           syscall(SYS_gettid) == getpid());
    printf("mask kept: %d, handler reset: %d, memory new: %d\n",
           sigismember(&set, SIGHUP), signal(SIGUSR1, SIG_DFL) == SIG_DFL,
           phase == 0);
    print_result("close", close(CLOSED_END));
    print_result("write", write(KEPT_END, "a", 1));
}

static void execute_with_many_arguments(void)
{
    static char *arguments[20001];
    for (size_t i = 0; i + 1 < sizeof arguments / sizeof *arguments; i++) {
        arguments[i] = "a";
    }
    print_result("execv", execv("/proc/self/exe", arguments));
}

int main(int argc, char **argv)
{
    const struct sockaddr_in own = {.sin_family = AF_INET};
    setvbuf(stdout, NULL, _IOLBF, 0);
    if (argc > 1 && strcmp(argv[1], "large") == 0) {
        keep_large_file();
    } else if (argc > 1 && strcmp(argv[1], "spin") == 0) {
        end_spins();
    } else if (argc > 2 && strcmp(argv[1], "pauses") == 0) {
        spin_with_pauses(strtol(argv[2], NULL, 10));
    } else if (argc > 1 && strcmp(argv[1], "count") == 0) {
        count_beside_a_thread();
    } else if (argc > 1 && strcmp(argv[1], "execute") == 0) {
        execute();
    } else if (argc > 1 && strcmp(argv[1], "many") == 0) {
        execute_with_many_arguments();
    } else if (argc > 1 && strcmp(argv[1], "executed") == 0) {
        print_what_execve_kept(argv[0]);
    } else if (argc > 1) {
        print_facts();
    } else {
        use_sparse_file();
        use_large_map();
        use_signal_stack();
        send_signals_to_process();
        send_ignored_signals();
        handle_fault();
        read_old_clock();
        pass_bad_buffers();
        bind_without_name();
    }
    if (getenv("RAFTSIM_NODE") != NULL &&
        bind(socket(AF_INET, SOCK_DGRAM, 0), (const struct sockaddr *)&own,
             sizeof own) == 0) {
        pause();
    }
}
