#!/usr/bin/env python3
"""Lists how the simulated system differs from Linux in each kit (raftsim's adapter for
one language). As a script, it prints the table for tools/manual/machine.md."""

from typing import NamedTuple

ACCUSATION, MISS, REFUSAL = "accusation", "miss", "refusal"
PYTHON, GO, NATIVE = ("python",), ("go",), ("native",)
ALL = PYTHON + GO + NATIVE
REFUSED = "refused"
LARGE_FILES = ("A file cannot grow beyond 256 MiB: `EFBIG`. A hole before data takes "
               "raftsim's memory.")
HEAD = """\
[Tests](../../tests/probes/table.txt) compare each kit with Linux. The last column says
what a difference can do. An *accusation* means that correct code may fail, a *miss* that
wrong code may pass, and a *refusal* that raftsim does not run such code.

| kit | difference | effect |
|---|---|---|"""


class Difference(NamedTuple):
    kits: tuple[str, ...]
    effect: str
    text: str
    # By name of a probe (a sequence of system calls): the kit's results that differ, as
    # run.py prints them. Empty if the difference needs faults, or is random on Linux.
    probes: dict[str, str] = {}


DIFFERENCES = [
    # Files.
    Difference(ALL, MISS, "Creating a file or a folder makes its missing parents.",
               {"creating_in_a_missing_folder": "ok, ok"}),
    Difference(PYTHON, MISS,
               "`rename` and `link` also make missing parents, and a file can be "
               "created in an open folder that was removed.",
               {"naming_in_a_missing_folder": "ok, ok",
                "removed_folder_stays_empty": "ok, ok"}),
    Difference(PYTHON, MISS, "`.`, `..` and a final `/` are removed from a path before "
               "it is followed, so `file/` and `missing/../file` work.",
               {"wrong_dots_in_a_path": "6 bytes, 1 links, 6 bytes, 1 links, ok",
                "slash_after_a_file": "ok, ok, ok, ok"}),
    Difference(PYTHON + NATIVE, MISS,
               "Owners, permissions and times that are set are not kept.",
               {"permissions_are_kept": "'0o100644'"}),
    Difference(GO, MISS, "Owners, permissions and times that are set are not kept.",
               {"permissions_are_kept": "-rw-r--r--"}),
    Difference(PYTHON + GO, ACCUSATION, LARGE_FILES),
    Difference(NATIVE, ACCUSATION, LARGE_FILES, {"missing_large_files": "'EFBIG'"}),
    Difference(ALL, REFUSAL, "The files of a node can hold 512 MiB of data together, "
               "although `statfs` reports more."),
    Difference(ALL, MISS, "Synced data changes only if a scenario's fault damages it, "
               "as `corrupt` does. Reads never fail, and a sector that is overwritten "
               "is never torn."),
    Difference(ALL, MISS, "After a failed `fsync`, the unwritten data vanishes when the "
               "process ends. Linux may keep it in the page cache, so that the next "
               "process reads it, and a later power failure loses it."),
    Difference(ALL, MISS, "While a node starts, an `fsync` takes no time and does not "
               "fail."),
    Difference(ALL, MISS,
               "If a process ends after a disk error, the changes that it made since "
               "it last blocked are all lost."),
    Difference(PYTHON, MISS,
               "The `flush` of a map syncs its whole file. While one SQLite statement "
               "syncs, others wait, and do not find the database locked. After a disk "
               "error, all statements fail."),
    Difference(PYTHON, ACCUSATION, "Before Python 3.13, `shelve` uses `dbm.dumb`, which "
               "a kill can corrupt."),
    Difference(PYTHON + GO, REFUSAL, "There are no symbolic links.",
               {"symbolic_links": REFUSED}),
    Difference(NATIVE, ACCUSATION, "Making a symbolic link gives `EPERM`, and a program "
               "in Go that starts a child process gets `EAGAIN`.",
               {"symbolic_links": "EPERM, ENOENT"}),
    Difference(ALL, MISS, "`fdatasync` keeps as much as `fsync`, even a rename."),
    Difference(NATIVE, MISS, "`msync` syncs the whole file, a map has no `SIGBUS` past "
               "the end, and `fcntl`'s locks always succeed.",
               {"ranges_are_locked": "[True, True]"}),
    Difference(NATIVE, ACCUSATION, "Real links look like their targets. `O_TMPFILE`, "
               "extended attributes, and punching or zeroing a range give `EOPNOTSUPP`. "
               "There is no `/dev/zero` or `F_GETPIPE_SZ`.",
               {"real_links_are_seen": "False", "zeros_can_be_read": "False",
                "missing_size_of_a_pipe": "('OSError', 'EINVAL')",
                "missing_zeroing_of_a_range": "'ENOTSUP'"}),
    Difference(NATIVE, REFUSAL, "There is no `splice`, `RENAME_EXCHANGE`, or shared map "
               "with `O_DSYNC`.",
               {"missing_splice": REFUSED, "missing_exchange_of_names": REFUSED,
                "missing_map_that_syncs": REFUSED}),

    # Sockets.
    Difference(ALL, MISS, "Any number is accepted as a socket option.",
               {"unknown_option": "ok"}),
    Difference(ALL, MISS, "TCP has no congestion control, Nagle's algorithm or delayed "
               "acknowledgements, and the wait for a retransmission doubles only twice."),
    Difference(ALL, MISS, "Only a cut or a power failure loses a keep-alive."),
    Difference(ALL, MISS, "Descriptors and free ports do not run out, and the "
               "connections of a killed process do not keep its port in `TIME_WAIT`."),
    Difference(GO, MISS,
               "While a node starts, a dial to another node succeeds at once, and "
               "connects when that node listens."),
    Difference(GO, REFUSAL, "`Socketpair`, `Dup3`, `mmap`, `epoll`, `sendmsg`, "
               "`recvmsg` and a `poll` that waits are not simulated.",
               {"pair_of_streams": REFUSED, "pair_of_datagrams": REFUSED,
                "duplicate_replaces_a_descriptor": REFUSED,
                "packets_with_control_messages": REFUSED}),
    Difference(NATIVE, ACCUSATION, "IPv6 reaches only `::1` and addresses of IPv4. "
               "There is no netlink, so `getifaddrs` fails, and Go finds no interfaces.",
               {"interfaces_are_listed": "'EAFNOSUPPORT'"}),
    Difference(NATIVE, ACCUSATION, "If a port is bound at several addresses, the first "
               "socket gets everything. `SO_RCVLOWAT` has no effect.",
               {"low_water_mark": "True"}),
    Difference(NATIVE, REFUSAL, "There is no multicast, control data, `SIOCOUTQ`, "
               "`SOCK_SEQPACKET`, `pthread_cancel` or timer signal.",
               {"missing_cancellation": REFUSED, "missing_signal_from_a_timer": REFUSED,
                "missing_count_of_unsent_bytes": REFUSED,
                "missing_sequenced_packets": REFUSED}),

    # The process.
    Difference(NATIVE, ACCUSATION, "Newer calls, such as `statx` and io_uring's, give "
               "`ENOSYS`. `/proc` and `/sys` have only a few made-up files. Addresses "
               "above 42 TiB are taken.",
               {"missing_highest_addresses": "'EEXIST'",
                "newer_calls_exist": "('OSError', 'ENOSYS')",
                "proc_describes_the_process": "False"}),
    Difference(NATIVE, ACCUSATION, "Processor time passes during a sleep, `signalfd` "
               "and inotify get nothing, real-time signals do not queue, a robust mutex "
               "stays locked when its owner ends, and `backtrace` stops at a signal "
               "handler.",
               {"missing_events_of_inotify": "'EAGAIN'",
                "missing_queue_of_signals": "[True, False]",
                "processor_time_stands_in_a_sleep": "False",
                "missing_signal_in_a_descriptor": "'EAGAIN'",
                "missing_robust_mutex": "'EBUSY'",
                "missing_frames_below_a_handler": "False"}),
    Difference(NATIVE, MISS, "A second inotify watch of a path gets a new number, and "
               "removing an unknown watch succeeds.",
               {"missing_list_of_watches": "(False, 0)"}),
    Difference(NATIVE, ACCUSATION, "A thread that spins without a system call hangs if a "
               "turn of its loop has more than 1,024 instructions, or changes a count."),
    Difference(NATIVE, ACCUSATION, "These values are the host's, so a run that depends "
               "on them may not repeat: the content, mode and modification time of real "
               "files, the program's path, `LD_LIBRARY_PATH`, the results of `cpuid`, "
               "`rdpid`, `rdrand`, `rdseed` and `madvise`, and the address of a signal "
               "handler's stack."),
    Difference(NATIVE, ACCUSATION, "A program in Go gets its own path with leading "
               "slashes up to 127 bytes, so that its runs do not depend on its folder."),
    Difference(NATIVE, REFUSAL, "There is no priority inheritance or `FUTEX_WAKE_OP`, "
               "and a bad pointer gives `EFAULT` only at the start of a buffer.",
               {"missing_inheritance_of_priorities": REFUSED,
                "missing_operation_in_a_wake": REFUSED,
                "missing_error_for_unmapped_memory": REFUSED}),
    Difference(NATIVE, MISS, "Some wrong arguments, such as unknown clocks or advice, "
               "are accepted or give another error. `FUTEX_CMP_REQUEUE` does not "
               "compare.",
               {"missing_errors_for_arguments": "(0, False, 0, 0)",
                "missing_comparison_in_a_requeue": "0"}),
    Difference(NATIVE, MISS,
               "Limits, priorities, affinities and `mlock` have no effect. In Rust, "
               "taking a free lock never switches threads."),
    Difference(ALL, REFUSAL, "There are no child processes or named Unix sockets."),
    Difference(NATIVE, REFUSAL, "`execve` loads only real files, and there is no "
               "`execveat`."),
    Difference(ALL, MISS, "Computing takes no time. Races are not found within a "
               "statement or a library, or in native code between locks and system "
               "calls."),
    Difference(PYTHON, ACCUSATION,
               "A `while` loop is treated as a busy wait after 30,000 turns, or after "
               "3 million if it has a counter. It is then paused until the next event."),
    Difference(GO, ACCUSATION, "`Getpid`, `Getuid` and `Umask` of `x/sys/unix` give "
               "the real values, so a run that uses them may not repeat."),
    Difference(PYTHON, MISS, "gRPC's channels do not share connections, and a call "
               "that is dropped is not cancelled."),
    Difference(GO, ACCUSATION, "While only timers fire, a message can leave up to a "
               "sixteenth of the election timeout late."),
    Difference(PYTHON, ACCUSATION, "A class without a base gets the base `Ordered`, "
               "which gives its objects a hash that repeats.",
               {"bases_of_a_plain_class": "['StableHash']"}),
]


def main() -> None:
    rows: dict[tuple[str, str], list[str]] = {}
    for difference in DIFFERENCES:
        rows.setdefault((difference.text, difference.effect), []).extend(difference.kits)
    print(HEAD)
    for (text, effect), kits in rows.items():
        names = "all" if len(kits) == len(ALL) else ", ".join(map(str.title, kits))
        print(f"| {names} | {text} | {effect} |")


if __name__ == "__main__":
    main()
