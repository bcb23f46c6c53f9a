// Generates each file's table of sites: the statements at which raftsim records line coverage or
// may preempt.

package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"regexp"
	"strings"
)

var generatedOrRaftsimOnly = regexp.MustCompile(`(?m)^// Code generated .* DO NOT EDIT\.|^//go:build .*raftsim`)

// isOwn reports whether the file is part of the Raft itself: not the adapter, generated, or from
// MIT's course.
func (s *source) isOwn() bool {
	switch filepath.Base(filepath.Dir(s.path)) {
	case "labgob", "labrpc", testerFolder:
		return false
	}
	isPersister := filepath.Base(s.path) == "persister.go" && s.Scope.Lookup("Persister") != nil
	return !s.isGlue() && !s.hasRemovals && !isPersister && !generatedOrRaftsimOnly.Match(s.text)
}

// table returns the name of the file's array of sites.
func (m *marker) table() string { return "raftsimSites" + digest(filepath.Base(m.path)) }

// markSite adds the statement to the table, and inserts a call of Site.Reach ahead of other
// inserted code.
func (m *marker) markSite(statement ast.Stmt) {
	switch statement.(type) {
	case *ast.CaseClause, *ast.CommClause, *ast.EmptyStmt:
		return
	}
	var fields []string
	has := func(name string, is bool) {
		if is {
			fields = append(fields, name+": true")
		}
	}
	at := statement.Pos()
	label, isLabeled := statement.(*ast.LabeledStmt) // a goto would pass its mark
	if isLabeled {
		statement = label.Stmt
	}
	shares, usesChannel := m.uses(statement)
	header, _ := m.changingHeader(statement)
	has("ChangesState", header != nil || m.mayChange(statement))
	has("UsesChannel", usesChannel)
	has("MayLoop", mayLoopOverEvents(statement))
	if _, starts := statement.(*ast.GoStmt); m.isOwn && !isLabeled {
		has("StartsGoroutine", starts)
		has("SharesData", usesChannel || shares && !bytes.HasPrefix(m.textOf(statement), []byte("time.Sleep(")))
		has("Locks", isLockCall(statement))
		fields = append(fields, fmt.Sprint("Line: ", m.line(at)))
	}
	if fields != nil {
		m.before[at] = fmt.Sprintf("%s[%d].Reach(); %s", m.table(), len(m.sites), m.before[at])
		m.sites = append(m.sites, "{"+strings.Join(fields, ", ")+"},\n")
	}
}

// uses reports whether a statement, without its blocks, may touch shared data, and whether it uses
// a channel.
func (m *marker) uses(statement ast.Stmt) (shares, usesChannel bool) {
	ast.Inspect(statement, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BlockStmt:
			return false
		case *ast.SendStmt, *ast.SelectStmt:
			usesChannel = true
		case *ast.UnaryExpr:
			usesChannel = usesChannel || n.Op == token.ARROW
		case *ast.SelectorExpr, *ast.IndexExpr, *ast.StarExpr, *ast.CallExpr, *ast.IncDecStmt:
			shares = true
		}
		return true
	})
	return shares, usesChannel
}

// mayLoopOverEvents reports whether a statement may be an event loop, such as a range over a
// channel.
func mayLoopOverEvents(statement ast.Stmt) bool {
	switch s := statement.(type) {
	case *ast.ForStmt:
		return s.Cond == nil || s.Post == nil
	case *ast.RangeStmt:
		return s.Value == nil
	}
	return false
}

// sitesText returns Go code that declares the file's sites as static data, so a start allocates
// nothing.
func (m *marker) sitesText() string {
	path, _ := json.Marshal(m.real)
	return fmt.Sprintf("var %[1]s = [...]raftsimSites.Site{\n%[2]s}\n"+
		"var %[1]sFile = raftsimSites.File{Path: %[3]q, Sites: %[1]s[:]}\nvar _ = raftsimSites.Add(&%[1]sFile)\n",
		m.table(), strings.Join(m.sites, ""), path)
}
