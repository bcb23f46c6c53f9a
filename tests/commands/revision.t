The version and the revision tell builds apart. `sources` makes a checkout with only the
files that name the revision.

  $ top=$(cd ../tools && pwd -P)/..
  $ git() { command git -c user.name=x -c user.email=x@example.invalid -c commit.gpgsign=false "$@"; }
  $ sources() {
  >   type -P git >/dev/null && [ -e "$top/.gitattributes" ] || exit 80
  >   mkdir -p one/tools; cp "$top/.gitattributes" one; cp "$top/tools/revision" one/tools
  >   echo '$Format:%H$' >one/tools/revision.txt
  >   git -C one init -q; git -C one add .; git -C one commit -qm first
  >   commit=$(git -C one rev-parse HEAD | cut -c 1-8)
  > }
  $ revision() { "$1/tools/revision" | sed "s/$commit/COMMIT/; s/^$/unknown/"; }

## A checkout and its archive name the commit

  $ sources; revision one
  COMMIT
  $ git -C one archive --prefix=two/ HEAD | tar -x; revision two
  COMMIT
  $ echo >>one/.gitattributes; revision one
  COMMIT-dirty

## A plain copy in another project does not take that project's commit

  $ sources; mkdir one/vendored; cp -R one/tools one/vendored; revision one/vendored
  unknown

## An installed command reads its revision from the installation, and a lone copy has none

  $ mkdir -p usr/bin usr/share/raftsim; cp ../build/tools/raftsim usr/bin; cp usr/bin/raftsim .
  $ echo 0123abcd >usr/share/raftsim/raftsim-revision; usr/bin/raftsim --version
  raftsim *.*.* (revision 0123abcd) (glob)
  $ ./raftsim --version
  raftsim [0-9.]+ (re)

## A saved failure has the revision of --version, and a report has none

  $ scenario '"expect": {"elections_at_most": 0}' >fails.json
  $ raftsim sweep fails.json --seeds 1..1 --failures f --json report.json >/dev/null 2>&1
  [1]
  $ sed -n 's/^  "version": "\(.*\)",/raftsim \1/p; s/^  "revision": "\(.*\)",/(revision \1)/p' f/*.json | xargs >saved
  $ raftsim --version | diff - saved
  $ grep -c revision report.json
  0
  [1]

## A report of release 1.0.0 is merged

  $ scenario >calm.json; raftsim sweep calm.json --seeds 1..1 --json report.json >/dev/null 2>&1
  $ sed 's/"raftsim":"[^"]*"/"raftsim":"1.0.0"/' report.json >older.json
  $ raftsim merge older.json --json merged.json >/dev/null; cmp report.json merged.json
