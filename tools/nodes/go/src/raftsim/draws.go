package raftsim

import "math/rand"

// draws has the scheduler's random numbers. Each depends only on the incarnation, the step, its purpose
// and the earlier draws for that purpose in that step. So an edit that takes one more lock, as
// gob does in a call of persist, moves no timer and no later step.
type draws struct {
	incarnation, yield, delay, preemption, arrival, service, idle *rand.Rand
}

func newDraws(seed uint64, hasOneStream bool) draws {
	shared, purpose := rand.New(rand.NewSource(int64(seed)+1)), uint64(0)
	next := func() *rand.Rand {
		if purpose++; hasOneStream {
			return shared
		}
		return rand.New(&stepSource{key: mix(seed) + purpose<<56})
	}
	return draws{shared, next(), next(), next(), next(), next(), next()}
}

// A stepSource is a rand.Source that begins anew in each step.
type stepSource struct{ key, step, count uint64 }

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
