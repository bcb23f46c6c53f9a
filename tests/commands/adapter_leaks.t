Memory that an adapter with ASan leaves after destroy(). `build CODE` runs the code at each timeout of the example.

  $ unless_sanitized
  $ unset ASAN_OPTIONS; raftsim init >/dev/null
  $ sed -i 's/^    raft_timeout(/    void extra(int); extra(node->options.n_nodes);\n&/' my_node.c
  $ compile() { ${CC_OF_NODE:-cc} -g -w -fsanitize=address -shared -fPIC -I../tests/.. my_*.c "$@" -o l.so; }
  $ build() { printf '#include <stdlib.h>\n#include <string.h>\nvoid *xmalloc(int n) { return malloc(n); }\nvoid extra(int nodes) {\n%b\n}\n' "$1" >x.c; compile x.c "${@:2}"; }
  $ echo '{"nodes": 3, "duration": "1s"}' >s.json
  $ with() { raftsim "$@" --node ./l.so 2>&1 | sed -E 's/my_node\.c:[0-9]+/my_node.c:N/g'; }
  $ strictly() { ASAN_OPTIONS=detect_leaks=1 with "$@"; }
  $ sites() { strictly sweep s.json "$@" --seeds 1..3 -j 1 --json r.json >/dev/null; members site <r.json | sort -u; }

## A leak is a remark, once for each site (all)

  $ build 'void **list = xmalloc(8);\n*list = malloc(1);\nchar *name = strdup("a");'
  $ with sweep s.json --seeds 1..3 -j 1 | pick -A1 '^Remark|^PASSED'
  Remark: destroy() leaves memory that was allocated in extra@x.c:7: that was
  called from timeout@my_node.c:N.
  Remark: destroy() leaves memory that was allocated in xmalloc@x.c:3 from
  extra@x.c:5: that was called from timeout@my_node.c:N.
  PASSED: 3 runs (--node ./l.so)
  $ with run s.json | pick -c 'Remark: destroy'
  2
  $ with run s.json --seeds 1..3 | pick -c 'Remark: destroy'
  2
  $ with test --runs 2 -j 1 | pick -c 'Remark: destroy'
  2
  [1]
  $ ASAN_OPTIONS=detect_leaks=1:detect_leaks=0 with run s.json | sed -n /destroy/p

## With detect_leaks=1, a leak is a failure that can be replayed (all)

  $ build 'void *lost = malloc(8);'
  $ strictly run s.json --failures f | pick 'leak|^x.c'
  s.json, seed 1: node 2 leaked memory in step 24 at 0.209 s: LeakSanitizer found it after destroy() (--node ./l.so)
  In step 24, node 2 leaks memory that it allocates:
  x.c:5, in extra
  A leak fails a scenario only with ASAN_OPTIONS=detect_leaks=1.
  [3]
  $ strictly test --runs 2 -j 1 --no-shrink | pick -o 'leaks memory .* in extra|FAILED: 1 cause'
  leaks memory that it allocates in extra
  FAILED: 1 cause
  [3]
  $ with replay f | pick '^[A-Z]{4}'
  STILL FAILING in the same way (--node ./l.so)
  [3]
  $ ASAN_OPTIONS=detect_leaks=0 with replay f | pick '^[A-Z]{4}'
  UNDECIDED: the check is off for this node (--node ./l.so)
  $ build 'free(malloc(8));'; with replay f --search 2 | pick '^[A-Z]{4}|A search'
  UNDECIDED: the run may have taken another way (--node ./l.so)
  A search of its scenario did not find the same failure in 2 runs, with the

## The options of LeakSanitizer give the verdict that it gives (all)

  $ build 'char *name = malloc(3);'; echo leak:extra >known.txt; echo leak:other >other.txt
  $ for option in max_leaks=1 report_objects=0 suppressions=other.txt suppressions=known.txt; do
  >   LSAN_OPTIONS=$option strictly run s.json >out; echo "$option $?"
  > done
  max_leaks=1 3
  report_objects=0 3
  suppressions=other.txt 3
  suppressions=known.txt 0

## A leak is shrunk (all)

  $ build 'void *lost = malloc(8);'; strictly run s.json --failures f >/dev/null
  [3]
  $ with shrink f/s-1.json -o small.json -j 1 --time 600s >/dev/null; pick -o 'a leak, with .*=1' <small.json
  a leak, with ASAN_OPTIONS=detect_leaks=1
  $ strictly explain small.json | pick '^x.c'
  x.c:5, in extra
  [3]

## A run fails only by its own leaks, and by the rarest of them (all)

  $ echo '{"nodes": 5, "duration": "1s"}' >five.json
  $ build 'void *lost = nodes == 5 ? malloc(8) : 0;'
  $ with run five.json s.json --seeds 1..2 --json | awk '{ print /destroy/ ? "leaks" : "clean" }'
  leaks
  clean
  leaks
  clean
  $ build 'for (int i = 0; i < 2; i++) xmalloc(8);\nif (nodes == 5) xmalloc(8);'; sites five.json
  "site":"LeakSanitizer: leak in xmalloc@x.c:3 from extra@x.c:5"
  "site":"LeakSanitizer: leak in xmalloc@x.c:3 from extra@x.c:6"

## What a global holds is not a leak, but a cycle is (all)

  $ build 'static void **all; void **new = malloc(8); *new = all; all = new;\nstatic __thread void *own; own = realloc(own, 9);'
  $ strictly sweep s.json --seeds 1..3 -j 1 -q
  PASSED: 3 runs (--node ./l.so)
  $ build 'void **a = malloc(8), **b = malloc(8); *a = b; *b = a;'; sites
  "site":"LeakSanitizer: leak in extra@x.c:5"

## The search does not depend on where a thread-local variable lies (all)

The variable is allocated at its first use, here 16 bytes after the start of a page.

  $ aligned='static int once; static __thread void *own;\nwhile (!once) { char *p = malloc(8); once = (long)(p + 32) % 4096 == 16; free(p); }\nown = realloc(own, 9);'
  $ build "$aligned"; strictly run s.json | tail -n 1
  AS EXPECTED (--node ./l.so)
  $ build "$aligned"'\nvoid *lost = malloc(8);'; sites
  "site":"LeakSanitizer: leak in extra@x.c:8"

## A leak does not hide a violation (all)

  $ sed -i '/raft->voted_for == 0 ||/d' my_raft.c; build 'void *lost = malloc(8);'
  $ strictly run test/churn --portable --seed 1 --json | members property | sort -u
  "property":"one_vote_per_term"
  [1]

## Leaks are found in C++, with optimization, and with clang (all)

  $ printf '#include <vector>\nextern "C" void extra(int n)\n{\n    auto *volatile lost = new std::vector<int>(n);\n}\n' >x.cc
  $ compile x.cc -lstdc++ -O1; sites
  "site":"LeakSanitizer: leak in extra@x.cc:4"
  $ [ -e "$(clang -print-file-name=libclang_rt.asan-$(uname -m).so)" ] || exit 80
  $ CC_OF_NODE=clang; compile x.cc -lstdc++; sites
  "site":"LeakSanitizer: leak in extra@x.cc:4"

## raftsim says when LeakSanitizer cannot run (all)

  $ cat >no_ptrace.c <<'END'
  > #include <linux/filter.h>
  > #include <linux/seccomp.h>
  > #include <sys/prctl.h>
  > #include <sys/syscall.h>
  > __attribute__((constructor)) static void forbid(void) {
  >     struct sock_filter rules[] = {
  >         BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0), BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_ptrace, 0, 1),
  >         BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | 1), BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)};
  >     prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  >     prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){4, rules});
  > }
  > END
  $ build 'void *lost = malloc(8);' no_ptrace.c
  $ with run s.json | pick -A1 Remark
  Remark: Leaks were not searched for, because LeakSanitizer cannot run here;
  it needs ptrace, which a sandbox, strace or a debugger can keep from it.
  $ strictly run s.json
  raftsim: cannot search for leaks, because LeakSanitizer cannot run here; it needs ptrace, which a sandbox, strace or a debugger can keep from it
  [2]
  $ strictly sweep s.json --seeds 1..2 -j 1 | pick -o 'cannot search for leaks'
  cannot search for leaks
  [2]
