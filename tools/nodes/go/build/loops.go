package main

import (
	"fmt"
	"go/ast"
	"path/filepath"
	"strings"
)

const loopsText = "package %s\n\nimport \"raftsim\"\n\nvar raftsimLoops [%d]raftsim.Loop\n"

// watchLoops lets the loops of a package give way if they poll a variable. Nothing
// preempts a goroutine, so such a loop would never end.
func (j *job) watchLoops(sources []*source) {
	count := 0
	for _, s := range sources {
		s.inspect(s.File, func(n ast.Node) {
			if loop, is := n.(*ast.ForStmt); is && loop.Post == nil {
				at := loop.Body.Lbrace + 1
				s.edits[&ast.BadStmt{From: at, To: at}] = fmt.Sprintf("raftsimLoops[%d].Turn();", count)
				count++
			}
		})
	}
	if count > 0 {
		name := filepath.Join(filepath.Dir(sources[0].path), "raftsim_loops.go")
		j.files[name] = []byte(fmt.Sprintf(loopsText, sources[0].Name.Name, count))
	}
}

// watchOwnLoops is for the packages in the module or folder of the job.
func (j *job) watchOwnLoops(all []listed, top string) {
	for _, p := range all {
		below, _ := filepath.Rel(top, p.Dir)
		if p.Standard || p.Dir == "" || strings.HasPrefix(below, "..") || strings.HasPrefix(below, "vendor/") {
			continue
		}
		if sources, err := parseFolder(p.Dir); err == nil { // or else the compiler tells what is wrong
			j.watchLoops(sources)
			j.lay(sources)
		}
	}
}
