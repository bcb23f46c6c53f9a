#!/bin/sh
# A node that fails in the way that $1 names. facts.py records the check of each way, so
# add ways, and change none.
way=$1 n=0
while read -r input; do
    n=$((n + 1)) more=''
    case $input in *'"start"'*'"now_us":'[1-9]*) [ "$way" != restart ] || exit 1 ;; esac
    case $way:$n in
    abort:2) kill -ABRT $$ ;;
    signal:2) kill -SEGV $$ ;;
    exit:2) exit 7 ;;
    error:2) echo 'KeyError: 3' >&2 && exit 1 ;;
    crashed:2) echo '{"crashed": "KeyError in raft.py:3 in on_timer"}' && continue ;;
    invalid:2) echo '{"invalid": "its term is -1"}' && continue ;;
    nonsense:2) echo nonsense && continue ;;
    stranger:2) more=',"send":[{"to":9,"kind":"other"}]' ;;
    unknown_snapshot:2) more=',"snapshot":{"index":5,"term":1}' ;;
    snapshot_term:2) more=',"append":[{"term":1}],"apply":[{"term":1}],"commit":1' ;;
    snapshot_term:3) more=',"snapshot":{"index":1,"term":2}' ;;
    esac
    state='"role":"follower","term":0,"vote":0'
    case $way:$n in
    *:1) more=',"commit":0' ;;
    snapshot_term:*) state='"role":"leader","term":1,"vote":1' ;;
    esac
    now_us=${input#*'"now_us":'}
    echo "{$state,\"deadline_us\":$((${now_us%%[,\}]*} + 100000))$more}"
done
