package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"strings"
)

// A marker instruments one source file. Around each statement that may change the Raft's state, it
// inserts "marks": calls of package raftsim/tracing, which can then name the statement behind a
// change. Unless tracing is on, a mark only tests a flag. A change by unmarked code counts for a
// marked caller, if any.
type marker struct {
	*source
	real     string               // the file's path without links
	function *ast.FuncDecl        // the function being marked, or nil
	before   map[token.Pos]string // the code to insert before what starts at a position
	after    map[token.Pos]string // the code to insert after what ends at a position

	isOwn bool // whether the file is part of the Raft itself, and not an adapter or generated
	// a Go literal for each site: a statement that records coverage or may be preempted
	sites []string
}

// withMarks returns all code to insert into the file, by position: `inserts` and the marks.
func (s *source) withMarks(inserts map[token.Pos]string, isOwn bool) map[token.Pos]string {
	m := &marker{source: s, real: s.path, isOwn: isOwn, before: map[token.Pos]string{}, after: map[token.Pos]string{}}
	if folder, err := filepath.EvalSymlinks(filepath.Dir(s.path)); err == nil {
		m.real = filepath.Join(folder, filepath.Base(s.path))
	}
	handlers := map[*ast.BlockStmt]*ast.FuncType{}
	visit := func(n ast.Node) {
		switch n := n.(type) {
		case *ast.FuncDecl:
			handlers[n.Body] = n.Type
		case *ast.FuncLit:
			handlers[n.Body] = n.Type
		case *ast.BlockStmt:
			if function := handlers[n]; function != nil {
				m.markHandler(function, n)
				m.markResults(function, n)
			}
			m.markList(n.List)
		case *ast.CaseClause:
			m.markList(n.Body)
		case *ast.CommClause:
			m.markList(n.Body)
		}
	}
	for _, decl := range s.Decls {
		m.function, _ = decl.(*ast.FuncDecl)
		s.inspect(decl, visit)
	}
	m.after[s.Name.End()] = `; import raftsimTracing "raftsim/tracing"; import raftsimSites "raftsim/sites"`
	m.after[token.Pos(len(s.text)+1)] += fmt.Sprintf("\nvar _ = raftsimTracing.File(%q, %q, %t)\n", s.path, m.real, s.isGlue()) +
		m.sitesText()
	all := map[token.Pos]string{}
	for _, texts := range []map[token.Pos]string{m.before, inserts, m.after} {
		for at, text := range texts {
			all[at] += text
		}
	}
	return all
}

// isGlue reports whether the file imports raftsim, and so only connects the Raft to the simulator.
func (s *source) isGlue() bool {
	for _, spec := range s.Imports {
		if importPath(spec) == "raftsim" {
			return true
		}
	}
	return false
}

// declaredName returns a function's name, such as "Raft.lead" for a method, or "" for nil.
func declaredName(function *ast.FuncDecl) string {
	if function == nil {
		return ""
	} else if name := namesOf(function)[0]; function.Recv != nil && token.IsIdentifier(name) {
		return name + "." + function.Name.Name
	}
	return function.Name.Name
}

func (m *marker) line(at token.Pos) int { return m.files.Position(at).Line }

// markList marks the statements of one block, without those of nested blocks.
func (m *marker) markList(list []ast.Stmt) {
	follows := false // a mark
	for _, statement := range list {
		changes := m.mayChange(statement)
		if header, condition := m.changingHeader(statement); header != nil {
			m.before[condition.Pos()] += m.markAfter(header) + " == 0 && ("
			m.after[condition.End()] += ")"
			m.before[statement.Pos()] += "raftsimTracing.Before(); "
		} else if changes {
			if !follows {
				m.before[statement.Pos()] += "raftsimTracing.Before(); "
			}
			m.after[statement.End()] += "; " + m.markAfter(statement)
		}
		m.markSite(statement)
		if follows = changes; isLockCall(statement) && !m.isGlue() {
			location := fmt.Sprint(m.line(statement.Pos()), " ", declaredName(m.function), " ", m.real)
			m.after[statement.End()] += fmt.Sprintf("; raftsimTracing.Locked(%q)", location)
		}
	}
}

// changingHeader returns the statement of an "if" or a "for" that runs before its
// condition, and that condition; or nil if it changes nothing.
func (m *marker) changingHeader(statement ast.Stmt) (ast.Stmt, ast.Expr) {
	switch s := statement.(type) {
	case *ast.IfStmt:
		if m.mayChange(s.Init) {
			return s.Init, s.Cond
		}
	case *ast.ForStmt:
		if _, calls := s.Post.(*ast.ExprStmt); s.Cond != nil && !calls && m.mayChange(s.Post) {
			return s.Post, s.Cond
		}
	}
	return nil, nil
}

// markAfter returns the call that is inserted after a statement.
func (m *marker) markAfter(statement ast.Stmt) string {
	if assignment, is := statement.(*ast.AssignStmt); is {
		for _, target := range assignment.Lhs {
			if name := m.pointerParameterOf(target); name != "" {
				return fmt.Sprintf("raftsimTracing.Sets(%d, %s)", m.line(statement.Pos()), name)
			}
		}
	}
	return fmt.Sprintf("raftsimTracing.After(%d)", m.line(statement.Pos()))
}

// pointerParameterOf returns the pointer parameter that an assignment writes through ("reply" for
// reply.Term), or "".
func (m *marker) pointerParameterOf(target ast.Expr) string {
	var inner ast.Expr
	switch target := target.(type) {
	case *ast.SelectorExpr:
		inner = target.X
	case *ast.StarExpr:
		inner = target.X
	case *ast.ParenExpr:
		inner = target.X
	default:
		return ""
	}
	if name, is := inner.(*ast.Ident); is && name.Obj != nil {
		if parameter, is := name.Obj.Decl.(*ast.Field); is && isPointer(parameter) && !m.isReceiver(parameter) {
			return name.Name
		}
	}
	return m.pointerParameterOf(inner)
}

func (m *marker) isReceiver(parameter *ast.Field) bool {
	return m.function != nil && m.function.Recv.NumFields() == 1 && m.function.Recv.List[0] == parameter
}

func isPointer(parameter *ast.Field) bool {
	_, is := parameter.Type.(*ast.StarExpr)
	return is
}

// mayChange reports whether a simple statement sets more than a local variable, or may call
// unmarked code.
func (m *marker) mayChange(statement ast.Stmt) (may bool) {
	var targets []ast.Expr
	switch s := statement.(type) {
	case *ast.AssignStmt:
		targets = s.Lhs
	case *ast.IncDecStmt:
		targets = []ast.Expr{s.X}
	case *ast.ExprStmt:
		if isPanicCall(s.X) { // it may have to be the last statement of its function
			return false
		}
	default:
		return false
	}
	for _, target := range targets {
		name, is := target.(*ast.Ident)
		may = may || !is || name.Name != "_" && (name.Obj == nil || m.Scope.Lookup(name.Name) == name.Obj)
	}
	ast.Inspect(statement, func(n ast.Node) bool {
		if call, is := n.(*ast.CallExpr); is {
			name, is := call.Fun.(*ast.Ident)
			may = may || !is || name.Name == "copy" || name.Name == "delete" || name.Name == "clear"
		}
		_, isFunction := n.(*ast.FuncLit)
		return !isFunction
	})
	return may
}

func isPanicCall(x ast.Expr) bool {
	call, is := x.(*ast.CallExpr)
	return is && fmt.Sprint(call.Fun) == "panic"
}

func isLockCall(statement ast.Stmt) bool {
	if s, is := statement.(*ast.ExprStmt); is {
		if call, is := s.X.(*ast.CallExpr); is {
			method, is := call.Fun.(*ast.SelectorExpr)
			return is && (strings.EqualFold(method.Sel.Name, "Lock") || strings.EqualFold(method.Sel.Name, "RLock"))
		}
	}
	return false
}

// markReturns inserts a call of the tracing function named `mark` before each return of a
// function's body.
func (m *marker) markReturns(body *ast.BlockStmt, mark string) {
	ast.Inspect(body, func(n ast.Node) bool {
		if _, is := n.(*ast.ReturnStmt); is {
			m.before[n.Pos()] += fmt.Sprintf("raftsimTracing.%s(%d); ", mark, m.line(n.Pos()))
		}
		_, isFunction := n.(*ast.FuncLit)
		return !isFunction
	})
}

// markResults marks each return of a function whose result is one bool, as a decision.
func (m *marker) markResults(function *ast.FuncType, body *ast.BlockStmt) {
	if function.Results.NumFields() == 1 && fmt.Sprint(function.Results.List[0].Type) == "bool" {
		m.markReturns(body, "ReturnsBool")
	}
}

// markHandler marks a function that looks like an RPC handler: func(args, *reply), with at most one
// result.
func (m *marker) markHandler(function *ast.FuncType, body *ast.BlockStmt) {
	if function.Params.NumFields() != 2 || function.Results.NumFields() > 1 {
		return
	}
	last := function.Params.List[len(function.Params.List)-1]
	if !isPointer(last) || last.Names == nil || last.Names[len(last.Names)-1].Name == "_" {
		return
	}
	m.before[body.Lbrace+1] += fmt.Sprintf("raftsimTracing.Serves(%s); ", last.Names[len(last.Names)-1])
	m.markReturns(body, "Returns")
	if function.Results.NumFields() == 0 {
		m.after[body.Rbrace] += fmt.Sprintf("; raftsimTracing.Returns(%d)", m.line(body.Rbrace))
	}
}
