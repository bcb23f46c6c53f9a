package lab

import (
	"hash/fnv"
	"reflect"
	"regexp"
	"strings"
)

// place is a field of a struct, possibly within other structs.
type place struct {
	Name string // "log.entries"
	Path []int  // numbers of fields; in a slice, 0 is its first element
	Add  int64  // makes a number ours, as where it counts from 0, and a flag's "yes" 0

	isBool bool // known in the survey only
}

// inside follows pointers and interfaces.
func inside(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Ptr || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

// in returns the zero Value if the place is unknown, or v does not have it now.
func (p *place) in(v reflect.Value) reflect.Value {
	if p == nil {
		return reflect.Value{}
	}
	for _, i := range p.Path {
		switch v = inside(v); {
		case v.Kind() == reflect.Struct && i < v.NumField():
			v = v.Field(i)
		case v.Kind() == reflect.Slice && i < v.Len():
			v = v.Index(i)
		default:
			return reflect.Value{}
		}
	}
	return inside(v)
}

// scalar makes a number of an integer, a bool or a string.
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

// number is 0 for what is negative, which stands for "none", or missing.
func (p *place) number(v reflect.Value) uint64 {
	if n, ok := scalar(p.in(v)); ok && n+p.Add > 0 {
		return uint64(n + p.Add)
	}
	return 0
}

// set needs an exported field.
func (p *place) set(v reflect.Value, number uint64) {
	if v = p.in(v); v.CanSet() && v.CanInt() {
		v.SetInt(int64(number) - p.Add)
	} else if v.CanSet() && v.CanUint() {
		v.SetUint(number - uint64(p.Add))
	}
}

func (p *place) yes(v reflect.Value) bool {
	n, ok := scalar(p.in(v))
	return ok && n+p.Add == 0
}

func (p *place) length(v reflect.Value) int {
	if v = p.in(v); v.Kind() == reflect.Slice {
		return v.Len()
	}
	return 0
}

// walk visits the fields of root and of the structs of its module within it.
func walk(root reflect.Value, visit func(place, reflect.Value)) {
	const deepest = 5
	if root = inside(root); !root.IsValid() {
		return
	}
	module := func(v reflect.Value) string { return strings.Split(v.Type().PkgPath(), "/")[0] }
	var enter func(place, reflect.Value)
	enter = func(at place, v reflect.Value) {
		step := func(i int, name string, v reflect.Value) {
			next := place{Name: strings.TrimPrefix(at.Name+name, "."), Path: append(at.Path[:len(at.Path):len(at.Path)], i)}
			if v = inside(v); v.IsValid() && v.Type() != root.Type() && len(next.Path) <= deepest {
				visit(next, v)
				enter(next, v)
			}
		}
		if v.Kind() == reflect.Slice && v.Len() > 0 && inside(v.Index(0)).Kind() == reflect.Struct {
			step(0, "[0]", v.Index(0))
		}
		if v.Kind() == reflect.Struct && (module(v) == module(root) || v.Type().PkgPath() == "sync/atomic") {
			for i := 0; i < v.NumField(); i++ {
				step(i, "."+v.Type().Field(i).Name, v.Field(i))
			}
		}
	}
	enter(place{}, root)
}

// holding is a slice with commands in its elements.
type holding struct {
	slice, command place
	positions      map[string]int // of the commands
}

// holdings finds those of root.
func holdings(root reflect.Value) (all []holding) {
	walk(root, func(at place, slice reflect.Value) {
		if slice.Kind() != reflect.Slice || slice.Type().Elem().Kind() == reflect.Uint8 {
			return
		}
		found := holding{slice: at, positions: map[string]int{}}
		for i := 0; i < slice.Len(); i++ {
			walk(slice.Index(i), func(at place, v reflect.Value) {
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

// isCalled reports whether name is the place's, or the end of it.
func (p *place) isCalled(name string) bool {
	return strings.HasSuffix(strings.ToLower("."+p.Name), strings.ToLower("."+name))
}

// samples are values of one type in which the same fact was known, such as the
// term. The field that goes with the fact is the one that holds it.
type samples struct {
	places []place // all that were seen
	facts  []uint64
	values []map[string]int64 // for each fact, by the name of the place
}

func (s *samples) add(root reflect.Value, fact uint64) {
	values := map[string]int64{}
	walk(root, func(at place, v reflect.Value) {
		n, ok := scalar(v)
		if !ok {
			return
		}
		values[at.Name] = n
		for _, known := range s.places {
			if known.Name == at.Name {
				return
			}
		}
		at.isBool = v.Kind() == reflect.Bool
		s.places = append(s.places, at)
	})
	s.facts, s.values = append(s.facts, fact), append(s.values, values)
}

// agreement is the share of samples in which the place has the fact. Each
// different fact weighs the same, so that a constant does not score.
func (s *samples) agreement(p place, isFlag bool) float64 {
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

// additions are the values of Add that are worth a try for a place.
func (s *samples) additions(p place, isFlag bool) []int64 {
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

// steadyFlags are the bools that are the same in every "yes".
func (s *samples) steadyFlags() (steady []place) {
	for _, p := range s.places {
		if values := s.additions(p, true); p.isBool && len(values) == 1 {
			p.Add = values[0]
			steady = append(steady, p)
		}
	}
	return steady
}

// best returns the place that agrees most; nil if none does enough. A name that
// the user has given counts alone, if the type has it. The usual name only
// decides between equals.
func (s *samples) best(m *meaning, given string) (best *place) {
	places, most := s.places, m.enough
	for _, p := range s.places {
		if given != "" && p.isCalled(given) {
			places, most = []place{p}, 0
		}
	}
	usual := regexp.MustCompile("(?i)" + m.usual)
	for _, p := range places {
		for _, p.Add = range s.additions(p, m.isFlag) {
			score := s.agreement(p, m.isFlag) + 1e-5*float64(10-len(p.Path))
			if usual.MatchString(p.Name) {
				score += 1e-4
			}
			if found := p; score > most {
				best, most = &found, score
			}
		}
	}
	return best
}
