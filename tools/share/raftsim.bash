# bash completion for raftsim. The command itself knows what may follow.

# Adds the files that the word begins, or the directories (-d), and of files only
# those with this ending.
_raftsim_files()
{
    local path
    compopt -o filenames 2>/dev/null # it fails outside of a completion
    while IFS= read -r path; do
        [[ -d $path || $path == *"$3" ]] && COMPREPLY+=("$path")
    done < <(compgen "$1" -- "$2")
}

_raftsim()
{
    local line word=${COMP_WORDS[COMP_CWORD]}
    local program=${COMP_WORDS[0]/#\~\//$HOME/}
    [[ $word == '=' ]] && word=
    COMPREPLY=()
    while IFS= read -r line; do
        case $line in
            '<file>') _raftsim_files -f "$word" '' ;;
            '<directory>') _raftsim_files -d "$word" '' ;;
            '<json>') _raftsim_files -f "$word" .json ;;
            *) COMPREPLY+=("${line%%$'\t'*}") ;;
        esac
    done < <("$program" help --complete -- \
        "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
    # A key of a scenario goes on, with a further key or with its value.
    if [[ ${COMPREPLY[0]-} == *[.=] ]]; then
        compopt -o nospace 2>/dev/null
    fi
    return 0
}
complete -F _raftsim raftsim
