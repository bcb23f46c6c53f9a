package main

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
)

// Go has no build tags for the versions of a library, and one adapter has to fit several.
// So a build tag such as raft.WithPreVote is set if an imported package of that name declares it.
var declarationTag = regexp.MustCompile(`(?m)^//go:build (?:raftsim && )?((\w+)\.([A-Z]\w*))$`)

// setDeclarationTags adds to j.tags each declarationTag that holds in `all` (target last); true if
// any does.
func (j *job) setDeclarationTags(all []listedPackage) bool {
	for _, file := range all[len(all)-1].IgnoredGoFiles {
		text, _ := os.ReadFile(filepath.Join(j.dir, file))
		tag := declarationTag.FindStringSubmatch(string(text))
		for _, p := range all {
			if tag != nil && p.Name == tag[2] && p.declares(tag[3]) {
				j.tags += "," + tag[1]
			}
		}
	}
	return j.tags != ""
}

func (p *listedPackage) declares(name string) bool {
	for _, file := range p.GoFiles {
		parsed, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, file), nil, 0)
		if err == nil && parsed.Scope.Lookup(name) != nil {
			return true
		}
	}
	return false
}
