package raftsim

import "math/rand"

// draws has the goroutine scheduler's random generators, one for each kind of decision. A number
// depends only on the seed, the step, the kind and its earlier draws in that step, so one more lock
// moves no later step. incarnation chooses the settings at a node's start; yield, whether to give
// way at a lock; delay, whether to sleep there; preemption, whether to stop at a statement;
// arrival, whether an input ends a delay; service, how late the application calls the Raft; and
// idle, how long an idle node's timers are put off.
type draws struct {
	incarnation, yield, delay, preemption, arrival, service, idle *rand.Rand
}

// newDraws seeds the generators.
func newDraws(seed uint64) draws {
	incarnation, purpose := rand.New(rand.NewSource(int64(seed)+1)), uint64(0)
	next := func() *rand.Rand {
		purpose++
		return rand.New(&stepSource{key: mix(seed) + purpose<<56})
	}
	return draws{incarnation, next(), next(), next(), next(), next(), next()}
}

// A stepSource is a rand.Source that begins anew in each step.
type stepSource struct{ key, step, count uint64 } // key: its seed; count: the draws so far in step

func (s *stepSource) Seed(int64) {}

func (s *stepSource) Int63() int64 {
	if s.step != theNode.step.number {
		s.step, s.count = theNode.step.number, 0
	}
	s.count++
	return int64(mix(mix(s.key+s.step)+s.count) >> 1)
}

// mix is the output function of SplitMix64.
func mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
