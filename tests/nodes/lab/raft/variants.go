package raft

import "os"

// The program's argument plants a defect, or chooses another way to be right.
var variant = os.Args[len(os.Args)-1]

// Defects.
var (
	forgetsVote   = variant == "forgotten-vote" // a vote is not saved before the reply
	commitsOld    = variant == "figure-8"       // replicas of earlier terms are counted
	halfSuffices  = variant == "even-majority"  // 2 of 4 commit
	checksTooSoon = variant == "race"           // a leader unlocks between check and request
	installsOld   = variant == "old-snapshot"   // a late snapshot replaces a newer state
	dropsSnapshot = variant == "lost-snapshot"  // the state is saved without the snapshot
)

// Habits that are harmless.
var (
	votesForLeader = variant == "leader-as-vote" // the term's leader replaces the vote
	repliesOldTerm = variant == "old-term"       // a reply has the term from before the call
	asksFirst      = variant == "pre-vote"       // dissertation, 9.6
	beginsTerm     = variant == "no-op"          // a leader begins with an empty entry
)
