#!/bin/sh
# usage: caches.sh BUILD
# Prints the variables, as NAME=VALUE, that keep what tests cache in that build folder.
# Every test gets them, so that none uses or waits for a cache of the user. Only what Go
# has compiled outlasts the folder, because Go finds that by the content of its sources.
set -eu
cache=$(cd "$1" && pwd -P)/cache

# raftsim keeps its builds of Go in XDG_CACHE_HOME. Go keeps modules in GOPATH, unless
# GOMODCACHE or the user's file of settings (GOENV) names another folder. With a prefix,
# Python also ignores the bytecode of its standard library, so it must be able to write.
cat <<END
XDG_CACHE_HOME=$cache
GOCACHE=${HOME:-$cache}/.cache/raftsim-tests/go-build
GOPATH=$cache/go
GOMODCACHE=
GOENV=off
PYTHONPYCACHEPREFIX=$cache/python
PYTHONDONTWRITEBYTECODE=
END
