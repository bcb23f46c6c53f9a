#include <criterion/criterion.h>
#include <stdlib.h>

#include "tools/symbols/internal.h"
#include "tools/symbols/symbols.h"

Test(names, a_symbol_becomes_the_name_in_the_source)
{
    static const char *const cases[][2] = {
        {"on_vote", "on_vote"},
        {"on_vote.part.0.cold", "on_vote"},
        {"raft.(*raft).Step", "raft.(*raft).Step"},
        {"_ZNK4raft6Server4voteEi", "raft::Server::vote"},
        {"_ZN12_GLOBAL__N_13Log3cutEm.isra.0", "Log::cut"},
        {"_ZN4raft4sendIiEEvT_", "raft::send"},
        {"_ZN3Log4nameB5cxx11Ev", "Log::name"},
        {"_ZNK3LogltERKS_", "Log::operator<"},
        {"_ZZNK3Log3cutEvENKUliE_clEi", "Log::cut::{lambda#1}::operator()"},
        {"_ZN4raft4vote28_$u7b$$u7b$closure$u7d$$u7d$17h0123456789abcdefE",
         "raft::vote::{{closure}}"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char *name = symbols__readable_name(cases[i][0]);
        cr_expect_str_eq(name, cases[i][1]);
        free(name);
    }
    cr_expect_null(symbols__readable_name("_ZN4raft"));
}

Test(names, the_users_files_are_not_the_systems)
{
    cr_expect(symbols_is_of_system("/lib/x86_64-linux-gnu/libc.so.6"));
    cr_expect(symbols_is_of_system("/usr/include/c++/12/vector"));
    cr_expect(symbols_is_of_system("/src/raftsim/sim/answers.h"));
    cr_expect(symbols_is_of_system("/src/raftsim/sim/library.h"));
    cr_expect(symbols_is_of_system("/usr/local/lib64/libstdc++.so.6.0.35"));
    cr_expect(symbols_is_of_system("/opt/gcc/lib/libgcc_s.so.1"));
    cr_expect(symbols_is_of_system("/opt/lib/gcc/x/16/include/immintrin.h"));
    cr_expect(symbols_is_of_system("../libstdc++-v3/libsupc++/vterminate.cc"));
    cr_expect(symbols_is_of_system("/opt/gcc/lib/libatomic.so.1"));
    cr_expect(symbols_is_of_system("../../../libgomp/team.c"));
    cr_expect_not(symbols_is_of_system("/usr/local/lib64/libraft.so.3"));
    cr_expect_not(symbols_is_of_system("/src/libpthread_glue.c"));
    cr_expect_not(symbols_is_of_system("/libraft/src/raft.c"));
    cr_expect_not(symbols_is_of_system("/home/a/lib/raft.c"));
}

Test(names, a_library_is_no_runtime_for_beginning_like_one)
{
    static const char *const runtimes[] = {
        "/opt/lib/libpthread.so.0",
        "/opt/lib/libpthread-2.31.so",
        "/opt/lib/libgcc_s-16-20260501.so.1",
        "/opt/lib/libstdc++-1a2b3c4d.so.6",
        "/opt/lib/libc++abi.so.1",
        "/opt/lib/libclang_rt.asan-x86_64.so",
        "/opt/lib/ld-linux-aarch64.so.1",
        "linux-vdso.so.1"};
    static const char *const others[] = {"./libpthread_glue.so",
                                         "/src/libpthreadpool.so.1",
                                         "libasana.so", "/src/libc++raft.so"};
    for (size_t i = 0; i < sizeof runtimes / sizeof *runtimes; i++) {
        cr_expect(symbols_is_runtime(runtimes[i]), "%s", runtimes[i]);
    }
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        cr_expect_not(symbols_is_runtime(others[i]), "%s", others[i]);
        cr_expect_not(symbols_is_of_system(others[i]), "%s", others[i]);
    }
}

Test(names, a_file_that_cannot_be_read_has_one_empty_frame)
{
    struct source_frames frames = symbols_in_file("/dev/null", 4096);
    cr_assert_eq(frames.count, 1);
    cr_expect_str_eq(frames.items[0].function, "");
    cr_expect_str_eq(frames.items[0].file, "/dev/null");
    cr_expect_not(frames.items[0].has_source);
    cr_expect_eq(symbols_in_process(0).count, 0);
}
