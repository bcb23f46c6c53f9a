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

# pick [OPTION...] PATTERN: the lines of the input that a case is about.
pick() {
    squeeze | grep -aE "$@"
}

# The input as one line, for a sentence that is wrapped.
unwrap() {
    tr '\n' ' ' | squeeze
    echo
}

# Leaves a case of thousands of runs out of the quick tests under sanitizers.
slow() {
    [ -z "${WITHOUT_SLOW-}" ] || exit 80
}
