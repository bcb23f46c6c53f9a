package main

import (
	"go/ast"
	"go/token"
	"path/filepath"
	"strings"
)

// loopInserts returns the code to insert, by position, so that a file's loops yield if they poll a
// variable. raftsim's build of Go has no preemption, so such a loop would otherwise never end.
func (s *source) loopInserts() map[token.Pos]string {
	starts, isTarget := map[ast.Stmt]*ast.LabeledStmt{}, map[string]bool{}
	var loops []*ast.ForStmt
	s.inspect(s.File, func(n ast.Node) {
		switch n := n.(type) {
		case *ast.LabeledStmt:
			starts[n.Stmt] = n
		case *ast.BranchStmt:
			if n.Tok == token.GOTO && n.Label != nil {
				isTarget[n.Label.Name] = true
			}
		case *ast.ForStmt:
			if n.Post == nil {
				loops = append(loops, n)
			}
		}
	})
	inserts := map[token.Pos]string{}
	for _, loop := range loops {
		start := loop.Pos()
		if label := starts[loop]; label != nil {
			if start = label.Pos(); isTarget[label.Label.Name] || starts[label] != nil {
				continue // a block around it would hide the label
			}
		}
		inserts[start] += "{ var raftsimLoop raftsimKit.Loop; "
		inserts[loop.Body.Lbrace+1] += "raftsimLoop.Turn();"
		inserts[loop.End()] += "}"
		inserts[s.Name.End()] = `; import raftsimKit "raftsim"`
	}
	return inserts
}

// overlayOwnPackages inserts loop yields and tracing calls into those of `all` below `top` that are
// not libraries.
func (j *job) overlayOwnPackages(all []listedPackage, top string) {
	for _, p := range all {
		below, _ := filepath.Rel(top, p.Dir)
		isLibrary := p.Standard || strings.HasPrefix(below, "vendor/") || p.Module != nil && p.Module.Version != ""
		if isLibrary || p.Dir == "" || strings.HasPrefix(below, "..") {
			continue
		}
		// or else the compiler tells what is wrong
		if sources, err := parseFolder(p.Dir); err == nil {
			j.overlaySources(sources)
		}
	}
}
