The jobs of tools/ci, on small repositories. tests/machine/bare.sh also runs the steps that install raftsim.

  $ slow; command -v git >/dev/null || exit 80
  $ top=$(cd ../tools && cd -P .. && pwd)
  $ python=$(python_with yaml) || exit 80
  $ mkdir 'temporary files' && export TMPDIR="$PWD/temporary files"
  $ export GIT_CONFIG_GLOBAL=/dev/null GIT_{AUTHOR,COMMITTER}_{NAME=test,EMAIL=test@localhost,DATE='@1000000000 +0000'}
  $ unset $(git rev-parse --local-env-vars) GITHUB_{EVENT_NAME,EVENT_PATH,REF,SHA} CI_DEFAULT_BRANCH
  $ git init -q -b main project && cd project || exit 1
  $ commit() { git add --all && git commit -q --allow-empty -m "$1" && git tag "$1"; }
  $ job() {
  >     git clean -qfd && "$python" "$top/tests/machine/jobs.py" --no-install "$@" RAFT_RUNS=required >../job.sh
  >     sh ../job.sh >../log 2>&1; echo "exit code $?"
  >     sed -n '/Testing without/p' ../log; git clean -qfd
  > }
  $ base() { "$top/tools/ci/build-base" "$@" 2>&1 | tail -n 1 | sed "s|.*count too: ||; s|.*/base|BASE|; s|$PWD|PROJECT|"; }
  $ add_raft() {
  >     cp "$top"/tools/nodes/example/my_* . && mv my_node.c adapter.c && mv my_raft.c raft.c
  > }
  $ add_defect() { sed -i 's/if (is_majority(raft, votes))/if (2 * votes >= raft->config.n_servers)/' raft.c; }

## A job fails only for a defect that the push or the request adds (all)

  $ slow
  $ add_raft && commit correct
  $ add_defect && commit defect
  $ sed -i '1i /* A comment. */' raft.c && commit comment
  $ for service in github gitlab; do JOB_BEFORE=defect job $service; done
  exit code 0
  exit code 0
  $ for service in github gitlab; do JOB_BEFORE=defect JOB_TARGET=correct job $service; done
  exit code 1
  exit code 1

## The first push of a branch fails only for a defect of that branch (long)

  $ add_raft && add_defect && commit defect
  $ git checkout -qb harmless && sed -i '1i /* A comment. */' raft.c && commit comment
  $ for service in github gitlab; do job $service; done
  exit code 0
  exit code 0
  $ git checkout -q main && add_raft && commit correct
  $ git checkout -qb harmful && add_defect && commit again && commit later
  $ for service in github gitlab; do job $service; done
  exit code 1
  exit code 1

## Each kind of event is compared with the right commit (all)

  $ cp "$top"/tools/nodes/template.py my_node.py
  $ chosen() { "$top/tools/ci/build-base" "$1" 'git describe --tags; false' my_node.py 2>&1 | grep -x '[a-z0-9]*'; }
  $ zeros=0000000000000000000000000000000000000000
  $ commit m1; commit m2; git checkout -qb topic; commit t1; commit t2; git checkout -q main; commit m3
  $ chosen m1; chosen $zeros; chosen ''
  m1
  m2
  m2
  $ git checkout -q topic; chosen t1; chosen $zeros
  t1
  m2

A forced push after a rebase, with and without the old commit in the clone, and one to the default branch:

  $ git checkout -qB topic main; commit r1; commit r2; chosen t2; chosen 1234567
  m3
  m3
  $ git checkout -qB main m1; commit f1; commit f2; chosen m3; git reset -q --hard m3
  m1

The parent does not serve if it may be a part of the push. It does after a rollback, and for a schedule.

  $ why() { "$top/tools/ci/build-base" "$1" false my_node.py; }
  $ why 1234567
  Testing without --against, so old failures count too: this clone has no commit from before the change
  $ CI_PIPELINE_SOURCE=push CI_COMMIT_BRANCH=main CI_DEFAULT_BRANCH=main why $zeros
  Testing without --against, so old failures count too: this clone has no commit from before the change
  $ CI_PIPELINE_SOURCE=schedule CI_COMMIT_BRANCH=main CI_DEFAULT_BRANCH=main chosen $zeros
  m2
  $ git reset -q --hard m2; chosen m3; git reset -q --hard m3
  m1

The target of a pull request has moved since the event. A push of the same merge counts all that it adds.

  $ git checkout -q --detach m3; git merge -q --no-ff -m merged t2
  $ GITHUB_EVENT_NAME=pull_request GITHUB_SHA=$(git rev-parse HEAD) chosen m2; chosen m2
  m3
  m2
  $ git checkout -q t2; GITHUB_EVENT_NAME=pull_request chosen m3
  m2

Each service names the default branch in its own way.

  $ git update-ref refs/remotes/origin/develop t1; CI_DEFAULT_BRANCH=develop chosen $zeros
  t1
  $ echo '{"repository": {"default_branch": "develop"}}' >../event.json; GITHUB_EVENT_PATH=$PWD/../event.json chosen $zeros
  t1

## Without an earlier node, a job says so, and every failure counts (all)

  $ add_raft && add_defect && commit first
  $ job github
  exit code 1
  ::warning::Testing without --against, so old failures count too: this clone has no commit from before the change
  $ git rm -q raft.c && commit empty
  $ add_raft && commit correct
  $ JOB_BEFORE=empty job gitlab
  exit code 0
  Testing without --against, so old failures count too: the commit empty does not build

## The earlier node in Python has its own code, or is not used (all)

  $ commit empty
  $ cp "$top/tests/python/threaded.py" my_node.py && commit incomplete
  $ cp "$top/tests/python/threaded_raft.py" . && commit complete
  $ base complete true my_node.py
  BASE/my_node.py
  $ base empty true my_node.py
  the commit empty has no file my_node.py
  $ PYTHONPATH=$PWD base incomplete true my_node.py
  my_node.py of the commit incomplete does not start
  $ base complete 'echo "int no_adapter;" | gcc -shared -x c - -o my.so' ./my.so
  ./my.so of the commit complete does not start
  $ GITHUB_EVENT_NAME=pull_request base 1234567 true my_node.py
  this clone does not have the commit 1234567
  $ base complete true "$PWD/my_node.py"
  PROJECT/my_node.py is not a relative path
  $ base complete true 'python3 my_node.py'
  the commit complete has no file python3 my_node.py
  $ base complete 'touch server.json' server.json
  server.json is not an adapter, a Python file or a folder
  $ base complete "make -C $PWD" my_node.py
  the build names PROJECT; use relative paths
  $ ln -s "$PWD/my_node.py" link.py && commit link
  $ base link true link.py
  link.py is outside the repository

## The earlier node in Go is used if it compiles (long)

  $ command -v go >/dev/null || exit 80
  $ cp -R "$top/tests/nodes/lab/." . && commit correct
  $ echo 'var _ = absent' >>raft/replication.go && commit broken
  $ base correct true ./raft
  BASE/raft
  $ base broken true ./raft
  ./raft of the commit broken does not start
