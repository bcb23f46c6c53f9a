/* A server that fails on a machine that lacks one change of
 * sim/base/versions.def, which its argument names. Otherwise it sleeps. */
#define _GNU_SOURCE

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#ifdef AS_GO /* The kit recognises Go by this section. */
__attribute__((used, section(".noptrdata"))) static int go_data = 1;
#endif

static volatile sig_atomic_t last_code, was_blocked;

static void note_signal(int signal, siginfo_t *info, void *context)
{
    sigset_t blocked;
    (void)context;
    sigprocmask(SIG_BLOCK, NULL, &blocked);
    was_blocked = sigismember(&blocked, signal);
    last_code = info->si_uid == getuid() ? info->si_code : SI_KERNEL;
}

static bool has_signal_delivery(void)
{
    return raise(SIGUSR1) == 0 && was_blocked;
}

static bool has_signal_sender(void)
{
    int ends[2];
    bool has = kill(getpid(), SIGUSR1) == 0 && last_code == SI_USER;
    has &= raise(SIGUSR1) == 0 && last_code == SI_TKILL;
    has &= pipe(ends) == 0 && close(ends[0]) == 0 &&
           write(ends[1], "x", 1) < 0 && last_code == SI_USER;

    /* The C library's sigwaitinfo() would hide SI_TKILL. */
    sigset_t set;
    siginfo_t info = {0};
    sigemptyset(&set);
    sigaddset(&set, SIGUSR1);
    sigprocmask(SIG_BLOCK, &set, NULL);
    kill(getpid(), SIGUSR1);
    raise(SIGUSR1);
    syscall(SYS_rt_sigtimedwait, &set, &info, NULL, sizeof(uint64_t));
    has &= info.si_code == SI_TKILL;
    syscall(SYS_rt_sigtimedwait, &set, &info, NULL, sizeof(uint64_t));
    return has && info.si_code == SI_USER;
}

static bool fails_with(const char *path, int error)
{
    struct stat status;
    return execl(path, "x", NULL) < 0 && errno == error &&
           stat(path, &status) < 0 && errno == error &&
           open(path, O_RDONLY) < 0 && errno == error;
}

static bool has_path_below_file(void)
{
    close(creat("written", 0600));
    return fails_with("/proc/cpuinfo/x", ENOTDIR) &&
           fails_with("/bin/sh/x/y", ENOTDIR) &&
           fails_with("written/x", ENOTDIR) && fails_with("/none/x", ENOENT);
}

static bool has_time_zone_link(void)
{
    char zone[64] = "";
    return readlink("/etc/localtime", zone, sizeof zone - 1) > 0 &&
           strstr(zone, "/zoneinfo/UTC") != NULL;
}

/* The run that forms the disk leaves the file. */
static bool has_fresh_random_bytes(void)
{
    uint64_t drawn = 0;
    uint64_t formed = 0;
    int file = open("drawn", O_RDWR | O_CREAT | O_SYNC, 0600);
    return getrandom(&drawn, sizeof drawn, 0) > 0 &&
           read(file, &formed, sizeof formed) >= 0 &&
           write(file, &drawn, sizeof drawn) > 0 && drawn != formed;
}

static bool has_path_variable(void)
{
    return getenv("PATH") != NULL;
}

static bool has_hidden_host(void)
{
    struct stat status;
    return stat("/bin/sh", &status) == 0 && status.st_dev == 2 &&
           status.st_uid == getuid();
}

static bool has_file_seals(void)
{
    int file = memfd_create("sealed", MFD_ALLOW_SEALING);
    return fcntl(file, F_ADD_SEALS, F_SEAL_GROW) == 0 &&
           fcntl(file, F_GET_SEALS) == F_SEAL_GROW;
}

static bool has_low_mappings(void)
{
    int flags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_32BIT;
    return (uintptr_t)mmap(NULL, 1, PROT_READ, flags, -1, 0) <= INT32_MAX;
}

static bool has_go_path_length(void)
{
    char path[256];
    return readlink("/proc/self/exe", path, sizeof path) == 127;
}

static bool has_go_execve(void)
{
    return fails_with("/none", ENOENT);
}

/* A server cannot see the warning, so the test looks for it. */
static bool spin(void)
{
    for (time_t end = time(NULL) + 2; time(NULL) < end;) {
    }
    return false;
}

static const struct {
    const char *name;
    bool (*is_there)(void);
} changes[] = {
    {"FRESH_RANDOM_BYTES", has_fresh_random_bytes},
    {"SPIN_WARNING", spin},
    {"PATH_VARIABLE", has_path_variable},
    {"SIGNAL_DELIVERY", has_signal_delivery},
    {"HIDDEN_HOST", has_hidden_host},
    {"FILE_SEALS", has_file_seals},
    {"LOW_MAPPINGS", has_low_mappings},
    {"GO_PATH_LENGTH", has_go_path_length},
    {"GO_EXECVE", has_go_execve},
    {"SIGNAL_SENDER", has_signal_sender},
    {"PATH_BELOW_FILE", has_path_below_file},
    {"TIME_ZONE_LINK", has_time_zone_link},
};

/* With a second argument, it exits at once, as for a comparison with Linux. */
int main(int argc, char **argv)
{
    const struct sigaction action = {.sa_sigaction = note_signal,
                                     .sa_flags = SA_SIGINFO};
    sigaction(SIGUSR1, &action, NULL);
    sigaction(SIGPIPE, &action, NULL);

    /* raftsim refuses a server that fails while it starts. */
    const struct sockaddr_in address = {.sin_family = AF_INET,
                                        .sin_port = htons(7001)};
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    if (argc == 2 && bind(listener, (const struct sockaddr *)&address,
                          sizeof address) == 0) {
        listen(listener, 1);
        usleep(100000);
    }

    for (size_t i = 0; argc > 1 && i < sizeof changes / sizeof *changes; i++) {
        if (strcmp(argv[1], changes[i].name) == 0 && !changes[i].is_there()) {
            return 1;
        }
    }
    return argc == 2 ? pause() : 0;
}
