// Finds by reflection which fields of an unknown Raft hold known values, such as its term, and
// reads them.

package lab

import (
	"hash/fnv"
	"reflect"
	"strings"
)

// field is the path to a field of a struct, possibly within other structs.
type field struct {
	Name string // the field's dotted name, such as "log.entries"
	Path []int  // the field's index at each level of nesting; in a slice, 0 is its first element
	// an offset to raftsim's numbering (1 if the Raft counts from 0); for a flag, minus its "yes"
	// value
	Add int64

	isBool bool // whether its type is bool; set only in the trial run that finds the fields
}

// dereference follows pointers and interfaces.
func dereference(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Ptr || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

// in returns the field's value in v, or the zero Value if the field is unknown or v does not have
// it now.
func (p *field) in(v reflect.Value) reflect.Value {
	if p == nil {
		return reflect.Value{}
	}
	for _, i := range p.Path {
		switch v = dereference(v); {
		case v.Kind() == reflect.Struct && i < v.NumField():
			v = v.Field(i)
		case v.Kind() == reflect.Slice && i < v.Len():
			v = v.Index(i)
		default:
			return reflect.Value{}
		}
	}
	return dereference(v)
}

// scalar returns a number for an integer, a bool or a string, and false for other values.
func scalar(v reflect.Value) (int64, bool) {
	switch {
	case v.CanInt():
		return v.Int(), true
	case v.CanUint():
		return int64(v.Uint()), true
	case v.Kind() == reflect.Bool && v.Bool():
		return 1, true
	case v.Kind() == reflect.String:
		hash := fnv.New32()
		hash.Write([]byte(v.String()))
		return int64(hash.Sum32()), true
	}
	return 0, v.Kind() == reflect.Bool
}

// number returns the field's value in raftsim's numbering, or 0 if the field is missing or
// negative.
func (p *field) number(v reflect.Value) uint64 {
	if n, ok := scalar(p.in(v)); ok && n+p.Add > 0 {
		return uint64(n + p.Add)
	}
	return 0
}

// set is the reverse of number. It changes only an exported field.
func (p *field) set(v reflect.Value, number uint64) {
	if v = p.in(v); v.CanSet() && v.CanInt() {
		v.SetInt(int64(number) - p.Add)
	} else if v.CanSet() && v.CanUint() {
		v.SetUint(number - uint64(p.Add))
	}
}

// yes reports whether a flag has its "yes" value in v.
func (p *field) yes(v reflect.Value) bool {
	n, ok := scalar(p.in(v))
	return ok && n+p.Add == 0
}

func (p *field) length(v reflect.Value) int {
	if v = p.in(v); v.Kind() == reflect.Slice {
		return v.Len()
	}
	return 0
}

// walk visits the fields of root and of the structs of its module within it.
func walk(root reflect.Value, visit func(field, reflect.Value)) {
	const deepest = 5
	if root = dereference(root); !root.IsValid() {
		return
	}
	module := func(v reflect.Value) string { return strings.Split(v.Type().PkgPath(), "/")[0] }
	// A struct type without a name has no module.
	isOwn := func(v reflect.Value) bool { return module(v) == module(root) || module(v) == "" || module(root) == "" }
	var enter func(field, reflect.Value)
	enter = func(at field, v reflect.Value) {
		step := func(i int, name string, v reflect.Value) {
			next := field{Name: strings.TrimPrefix(at.Name+name, "."), Path: append(at.Path[:len(at.Path):len(at.Path)], i)}
			if v = dereference(v); v.IsValid() && v.Type() != root.Type() && len(next.Path) <= deepest {
				visit(next, v)
				enter(next, v)
			}
		}
		if v.Kind() == reflect.Slice && v.Len() > 0 && dereference(v.Index(0)).Kind() == reflect.Struct {
			step(0, "[0]", v.Index(0))
		}
		if v.Kind() == reflect.Struct && (isOwn(v) || v.Type().PkgPath() == "sync/atomic") {
			for i := 0; i < v.NumField(); i++ {
				step(i, "."+v.Type().Field(i).Name, v.Field(i))
			}
		}
	}
	enter(field{}, root)
}

// commandSlice is a slice with commands in its elements.
type commandSlice struct {
	slice, command field          // slice is the path to it, and command the path within an element
	positions      map[string]int // the index in the slice of each command
}

// commandSlices returns each slice within root that has a client's command in an element.
func commandSlices(root reflect.Value) (all []commandSlice) {
	walk(root, func(at field, slice reflect.Value) {
		if slice.Kind() != reflect.Slice || slice.Type().Elem().Kind() == reflect.Uint8 {
			return
		}
		found := commandSlice{slice: at, positions: map[string]int{}}
		for i := 0; i < slice.Len(); i++ {
			walk(slice.Index(i), func(at field, v reflect.Value) {
				if command := commandOf(v); command != "" {
					found.command, found.positions[command] = at, i
				}
			})
		}
		if len(found.positions) > 0 {
			all = append(all, found)
		}
	})
	return all
}

// nameScore returns 2 if name is the field's whole dotted name, 1 if it is its last parts, and
// otherwise 0.
func (p *field) nameScore(name string) int {
	if p.Name == name {
		return 2
	} else if strings.HasSuffix(strings.ToLower("."+p.Name), strings.ToLower("."+name)) {
		return 1
	}
	return 0
}

// samples are values of one type, each with a fact that was known about it, such as the
// term. The field that changes with the fact is the one that holds it.
type samples struct {
	fields []field            // the scalar fields that any sample had
	facts  []uint64           // the known value for each sample
	values []map[string]int64 // for each fact, the value of each field by its name
}

func (s *samples) add(root reflect.Value, fact uint64) {
	values := map[string]int64{}
	walk(root, func(at field, v reflect.Value) {
		n, ok := scalar(v)
		if !ok {
			return
		}
		values[at.Name] = n
		for _, known := range s.fields {
			if known.Name == at.Name {
				return
			}
		}
		at.isBool = v.Kind() == reflect.Bool
		s.fields = append(s.fields, at)
	})
	s.facts, s.values = append(s.facts, fact), append(s.values, values)
}

// agreement returns the share of samples in which the field has the fact. Each different
// fact weighs the same, so that a constant does not score. isFlag: the fact is a yes (not 0) or a
// no.
func (s *samples) agreement(p field, isFlag bool) float64 {
	all, right := map[uint64]int{}, map[uint64]int{}
	for i, fact := range s.facts {
		n, ok := s.values[i][p.Name]
		agrees := n+p.Add == int64(fact) || n+p.Add < 0 && fact == 0
		if isFlag {
			agrees = (n+p.Add == 0) == (fact != 0)
		}
		// A field behind a nil pointer counts as 0.
		if all[fact]++; ok && agrees || !ok && !isFlag && fact == 0 {
			right[fact]++
		}
	}
	sum := 0 // in integers, so that the map's order does not count
	for fact := range all {
		sum += 1000 * right[fact] / all[fact]
	}
	if len(all) < 2 {
		return 0
	}
	return float64(sum) / float64(1000*len(all))
}

// additions returns the values of Add that are worth a try for a field.
func (s *samples) additions(p field, isFlag bool) []int64 {
	if !isFlag {
		return []int64{0, 1, -1}
	}
	var all []int64
	seen := map[int64]bool{}
	for i, fact := range s.facts {
		if n := s.values[i][p.Name]; fact != 0 && !seen[n] {
			seen[n], all = true, append(all, -n)
		}
	}
	return all
}

// steadyFlags returns the bool fields that have one value in all samples whose fact is true.
func (s *samples) steadyFlags() (steady []field) {
	for _, p := range s.fields {
		if values := s.additions(p, true); p.isBool && len(values) == 1 {
			p.Add = values[0]
			steady = append(steady, p)
		}
	}
	return steady
}

// best returns the field that agrees most with the facts of m, or nil if none agrees enough. The
// user's name for it (given) outweighs any agreement. The usual name, and then the shorter path,
// only break ties.
func (s *samples) best(m *meaning, given string) (best *field) {
	most := m.minAgreement
	for _, p := range s.fields {
		for _, p.Add = range s.additions(p, m.isFlag) {
			score := 2*float64(p.nameScore(given)) + s.agreement(p, m.isFlag) + 1e-5*float64(10-len(p.Path))
			if m.isUsualName(p.Name) {
				score += 1e-4
			}
			if found := p; score > most {
				best, most = &found, score
			}
		}
	}
	return best
}
