// Parses and edits Go source files, mainly to remove the course's tester from a solution of MIT's
// Raft lab.

package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"sort"
	"strings"
)

// testerFolder is the name of the folder with the lab's tester, and its Persister, since 2025.
const testerFolder = "tester1"

// A source is a parsed file with pending edits, none of which moves a line.
type source struct {
	*ast.File
	path        string
	text        []byte              // the file's content, unedited
	files       *token.FileSet      // turns positions in this file into lines
	edits       map[ast.Node]string // the new text of each replaced node
	hasRemovals bool                // declarations were removed, so imports may be unused
}

// parseFolder returns the files of a package, even if some fail to parse, and the first error.
func parseFolder(folder string) (sources []*source, first error) {
	entries, first := os.ReadDir(folder)
	target := build.Default
	target.BuildTags, target.CgoEnabled = []string{"faketime", "raftsim"}, false
	for _, entry := range entries {
		name := entry.Name()
		if matches, _ := target.MatchFile(folder, name); !matches ||
			!strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			continue
		}
		s := &source{path: filepath.Join(folder, name), files: token.NewFileSet(), edits: map[ast.Node]string{}}
		var err error
		if s.text, err = os.ReadFile(s.path); err == nil {
			s.File, err = parser.ParseFile(s.files, s.path, s.text, 0)
			sources = append(sources, s)
		}
		if first == nil {
			first = err
		}
	}
	return sources, first
}

func (s *source) textOf(n ast.Node) []byte { return s.text[n.Pos()-1 : n.End()-1] }

// replace records an edit that swaps a node for the text, padded to the same number of lines.
func (s *source) replace(n ast.Node, text string) {
	s.edits[n] = text + strings.Repeat("\n", bytes.Count(s.textOf(n), []byte("\n")))
}

// edited returns the text with its edits, and with `inserts` at their positions. Errors name the
// user's file.
func (s *source) edited(inserts map[token.Pos]string) []byte {
	text := []byte("//line " + s.path + ":1:1\n")
	var nodes []ast.Node
	edits := map[ast.Node]string{}
	for n, replacement := range s.edits {
		nodes, edits[n] = append(nodes, n), replacement
	}
	for at, insert := range inserts {
		n := &ast.BadStmt{From: at, To: at}
		nodes, edits[n] = append(nodes, n), insert
	}
	sort.Slice(nodes, func(a, b int) bool { return nodes[a].Pos() < nodes[b].Pos() })
	done := token.Pos(1 + len(s.text) - len(bytes.TrimPrefix(s.text, []byte("\uFEFF"))))
	for _, n := range nodes {
		text = append(append(text, s.text[done-1:n.Pos()-1]...), edits[n]...)
		done = n.End()
	}
	return append(text, s.text[done-1:]...)
}

func importPath(spec *ast.ImportSpec) string { return strings.Trim(spec.Path.Value, "\"`") }

// overlaySources makes Go compile the edited files, with calls inserted that yield in loops and
// trace statements.
func (j *job) overlaySources(sources []*source) {
	for _, s := range sources {
		inserts := s.loopInserts()
		if len(s.edits)+len(inserts) > 0 {
			j.files[s.path] = s.edited(inserts)
		}
		j.marked[s.path] = s.edited(s.withMarks(inserts, s.isOwn() && filepath.Dir(j.givenDir) != j.tool.sources))
	}
}

// importOf returns the import path that ends in base, or "".
func (s *source) importOf(base string) string {
	for _, spec := range s.Imports {
		if path.Base(importPath(spec)) == base {
			return importPath(spec)
		}
	}
	return ""
}

// inspect visits the syntax tree below root, without the nodes that were replaced.
func (s *source) inspect(root ast.Node, visit func(ast.Node)) {
	ast.Inspect(root, func(n ast.Node) bool {
		_, gone := s.edits[n]
		if n != nil && !gone {
			visit(n)
		}
		return !gone
	})
}

// namesUsedFrom returns the names that the file uses of an imported package.
func (s *source) namesUsedFrom(spec *ast.ImportSpec) (names []string) {
	name := path.Base(importPath(spec))
	if spec.Name != nil {
		name = spec.Name.Name
	} else if name == testerFolder {
		name = "tester"
	}
	s.inspect(s.File, func(n ast.Node) {
		if selector, is := n.(*ast.SelectorExpr); is {
			if x, is := selector.X.(*ast.Ident); is && x.Name == name && x.Obj == nil {
				names = append(names, selector.Sel.Name)
			}
		}
	})
	return names
}

// namesUsedFromFolder returns what namesUsedFrom does, for the package in a folder of this name.
func (s *source) namesUsedFromFolder(base string) (names []string) {
	for _, spec := range s.Imports {
		if path.Base(importPath(spec)) == base {
			names = append(names, s.namesUsedFrom(spec)...)
		}
	}
	return names
}

// usedImports returns the imports that are still used, and removes the others.
func (s *source) usedImports() (used []*ast.ImportSpec) {
	for _, spec := range s.Imports {
		if s.hasRemovals && s.namesUsedFrom(spec) == nil {
			s.replace(spec, `_ "unsafe"`)
		} else {
			used = append(used, spec)
		}
	}
	return used
}

// namesOf returns what a declaration declares; for a method, its type.
func namesOf(decl ast.Decl) (names []string) {
	ast.Inspect(decl, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GenDecl:
			return true
		case *ast.TypeSpec:
			names = append(names, n.Name.Name)
		case *ast.ValueSpec:
			for _, name := range n.Names {
				names = append(names, name.Name)
			}
		case *ast.FuncDecl:
			name := ast.Expr(n.Name)
			if n.Recv.NumFields() == 1 {
				name = n.Recv.List[0].Type
			}
			if star, is := name.(*ast.StarExpr); is {
				name = star.X
			}
			names = append(names, fmt.Sprint(name))
		}
		return false
	})
	return names
}

// keepOnly removes the declarations that the wanted ones do not need.
func keepOnly(sources []*source, wanted []string) {
	kept, seen := map[ast.Decl]bool{}, map[string]bool{}
	for ; len(wanted) > 0; wanted = wanted[1:] {
		if seen[wanted[0]] {
			continue
		}
		seen[wanted[0]] = true
		for _, s := range sources {
			for _, decl := range s.Decls {
				for _, name := range namesOf(decl) {
					if name == wanted[0] && !kept[decl] {
						kept[decl], wanted = true, append(wanted, s.mentions(decl)...)
					}
				}
			}
		}
	}
	for _, s := range sources {
		s.hasRemovals = true
		for _, decl := range s.Decls {
			if !kept[decl] && namesOf(decl) != nil {
				s.replace(decl, "")
			}
		}
	}
}

// mentions returns the identifiers below root that may refer to top-level names of the file's
// package.
func (s *source) mentions(root ast.Node) (names []string) {
	unresolved := map[*ast.Ident]bool{}
	for _, name := range s.Unresolved {
		unresolved[name] = true
	}
	s.inspect(root, func(n ast.Node) {
		if name, is := n.(*ast.Ident); is && (unresolved[name] || name.Obj != nil && s.Scope.Lookup(name.Name) == name.Obj) {
			names = append(names, name.Name)
		}
	})
	return names
}

// isTesterAnnotation reports whether a name belongs to the tester's API for annotating its timeline
// of a test.
func isTesterAnnotation(name string) bool {
	return strings.Contains(name, "Annotat") || strings.HasPrefix(name, "COLOR_")
}

// isTester reports whether the file belongs to the course's tester: it uses more of labrpc or of
// the tester's package than a Raft needs, or a type from `testers`, the tester's files found so
// far.
func (s *source) isTester(testers []*source) bool {
	for _, name := range append(s.namesUsedFromFolder("labrpc"), s.namesUsedFromFolder(testerFolder)...) {
		if name != "ClientEnd" && !strings.HasSuffix(name, "Persister") && !isTesterAnnotation(name) {
			return true
		}
	}
	for _, name := range s.Unresolved {
		for _, tester := range testers {
			if found := tester.Scope.Lookup(name.Name); found != nil && found.Kind == ast.Typ {
				return true
			}
		}
	}
	return false
}

// dropTester removes all of the tester's files but what the solution uses.
func dropTester(sources []*source) {
	var testers []*source
	var wanted []string
	for range sources {
		for _, s := range sources {
			if !s.hasRemovals && !s.declaresMake() && s.isTester(testers) {
				s.hasRemovals, testers = true, append(testers, s)
			}
		}
	}
	for _, s := range sources {
		if !s.hasRemovals {
			wanted = append(wanted, s.mentions(s.File)...)
		}
	}
	keepOnly(testers, wanted)
}

// keepOfTester strips the tester's package to what the solution uses, and empties its timeline
// annotations.
func keepOfTester(tester, solution []*source) {
	var wanted []string
	for _, s := range solution {
		wanted = append(wanted, s.namesUsedFromFolder(testerFolder)...)
	}
	for _, s := range tester {
		for _, name := range wanted {
			if found := s.Scope.Lookup(name); found != nil && found.Kind == ast.Fun && isTesterAnnotation(name) {
				function := found.Decl.(*ast.FuncDecl)
				var zeros []string
				for i := 0; function.Type.Results != nil && i < len(function.Type.Results.List); i++ {
					zeros = append(zeros, fmt.Sprintf("*new(%s)", s.textOf(function.Type.Results.List[i].Type)))
				}
				s.replace(function.Body, "{ return "+strings.Join(zeros, ", ")+" }")
			}
		}
	}
	keepOnly(tester, wanted)
}

// sharedLoopVariable returns a location where a closure or a pointer captures a loop variable, or
// "".
func (s *source) sharedLoopVariable() (where string) {
	loops := map[*ast.Object]token.Pos{}
	declare := func(names ...ast.Expr) {
		for _, each := range names {
			if name, is := each.(*ast.Ident); is && name.Obj != nil && name.Obj.Pos() == name.Pos() {
				loops[name.Obj] = name.Pos()
			}
		}
	}
	escapes := func(n ast.Node) {
		s.inspect(n, func(inner ast.Node) {
			if name, is := inner.(*ast.Ident); is && loops[name.Obj] != token.NoPos && loops[name.Obj] < n.Pos() {
				where = fmt.Sprintf("%s: %s", s.files.Position(name.Pos()), name.Name)
			}
		})
	}
	s.inspect(s.File, func(n ast.Node) {
		switch n := n.(type) {
		case *ast.RangeStmt:
			declare(n.Key, n.Value)
		case *ast.ForStmt:
			if init, is := n.Init.(*ast.AssignStmt); is {
				declare(init.Lhs...)
			}
		case *ast.FuncLit:
			escapes(n)
		case *ast.UnaryExpr:
			if _, indexes := n.X.(*ast.IndexExpr); n.Op == token.AND && !indexes {
				if _, makes := n.X.(*ast.CompositeLit); !makes {
					escapes(n)
				}
			}
		}
	})
	return where
}
