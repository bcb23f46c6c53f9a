# shellcheck shell=bash
# The functions that every transcript has.

# scenario [MEMBERS]: prints a scenario of one second, with these members of JSON.
scenario() {
    printf '{"description": "x", "duration": "1s"%s}\n' "${1:+, $1}"
}

# Spaces in a row become one, and those at the ends of a line none. So a column
# that is wider changes no transcript.
squeeze() {
    sed 's/  */ /g; s/^ //; s/ $//'
}

# tests/regenerate does not write this into a transcript: the case has to be mended.
unexpected() {
    echo "UNEXPECTED: $*" >&2
    return 1
}

# pick [OPTION...] PATTERN: the lines of the input that a case is about, as grep -E
# finds them. There has to be one; to see that there is none, use grep -c.
pick() {
    squeeze | grep -aE "$@" | squeeze || unexpected "nothing matches $*"
}

# Prints the input as one line, for a sentence that is wrapped.
unwrap() {
    tr '\n' ' ' | squeeze
    echo
}

# table TITLE: prints the rows of each table whose title begins so, with their headings.
table() {
    awk -v title="$1" '$0 ~ "^ *" title { is_in = 1; next } /^ *$/ { is_in = 0 } is_in' | pick .
}

# Removes the implementation from the end of a verdict, where it has a path of this machine.
unnamed() {
    sed 's/ (--node .*)$//'
}

# Removes the notices of a build in Go that depend on what else has run or is running.
without_build_notices() {
    sed '/this is done once/d; /waiting for another build/d'
}

# Begins a case of many runs, which is left out of the quick tests under sanitizers. Meson
# lets glibc overwrite all memory that is freed, which would double the time of such a case.
slow() {
    [ -z "${WITHOUT_SLOW-}" ] || exit 80
    unset MALLOC_PERTURB_
}

# effort USUAL LONG: prints the first, and with `tools/test --long` the second.
effort() {
    if [ -z "${RAFTSIM_LONG-}" ]; then echo "$1"; else echo "$2"; fi
}

# refused COMMAND...: prints what it says, without the hint at the help. It has to
# exit with 2, for wrong usage or input.
refused() {
    "$@" 2>&1 | sed "/^Try 'raftsim help/d"
    local code=$?
    [ "$code" = 2 ] || unexpected "exit code $code"
}

# Prints the value of each member KEY in JSON on one line, if it is no list or object.
members() { # KEY...
    local keys=$*
    pick -o "\"(${keys// /|})\":(\"[^\"]*\"|[-0-9a-z]+)"
}

# Takes the list "failures" out of a run's JSON, because it repeats "failure".
without_list() {
    sed -E 's/"failures":\[(\{("([^"\\]|\\.)*"|[^}"])*\},?)*\],?//'
}

# Prints why the build leaves a part out; nothing if it does not.
left_out() { # PURPOSE
    sed -n "s/^$1|[^|]*|//p" ../build/left-out.txt
}

# python_with MODULE: prints the first python3 on the PATH that has it, or fails.
python_with() {
    local python
    while read -r python; do
        "$python" -c "import $1" 2>/dev/null && echo "$python" && return
    done < <(type -aP python3)
    return 1
}

# in_background COMMAND...: as at a terminal. A script would have it ignore Ctrl-C.
in_background() {
    env --default-signal=INT,HUP "$@" &
}

# await COMMAND...: waits until it succeeds.
await() {
    until "$@" 2>/dev/null; do
        sleep 0.02
    done
}

# with_jumping_clock COMMAND...: its clock jumps an hour ahead each time that the file
# `jump` is made. So a limit of `--time 30m` ends at an event, on a machine of any speed.
with_jumping_clock() {
    # AddressSanitizer would otherwise insist on being loaded first.
    ASAN_OPTIONS=${ASAN_OPTIONS-}:verify_asan_link_order=0 CLOCK_JUMP_FILE=$PWD/jump \
        LD_PRELOAD=$PWD/../build/tests/jumping_clock.so "$@"
}

# Sends a signal to the last command in the background, and has its exit code.
interrupt() { # [SIGNAL]
    kill "-${1:-INT}" $!
    wait $!
}

# Waits for the end of the process whose number is in the file. It fails after minutes.
has_ended() { # FILE
    for _ in {1..6000}; do
        kill -0 "$(cat "$1")" 2>/dev/null || return 0
        sleep 0.02
    done
    return 1
}

# Succeeds once the process has had a tenth of a second of processor time.
has_worked() { # PID
    awk '{ exit $14 + $15 < 10 }' "/proc/$1/stat"
}

# Removes the lines that appear only on a slow machine.
progress_filter=$PWD/../tests/support/progress.py
without_progress() {
    "$CRAM_PYTHON" "$progress_filter"
}

# Leaves a case out under sanitizers. They need more address space than a limit would
# leave them, and a program in C that has their runtime cannot load C++ that throws.
unless_sanitized() {
    [ -z "${SANITIZES-}" ] || exit 80
}
