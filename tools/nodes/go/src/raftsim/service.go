// Passes requests of raftsim's clients to the server's key-value service: Raft.Put, Get, Append and
// Delete.

package raftsim

import (
	"errors"
	"fmt"
)

// ErrRefused is for Put, Append and Delete, if the write can never take effect. raftsim checks
// that.
var ErrRefused = errors.New("refused")

// keyOfReads is the key that the default Propose writes. If a Raft has Put but no Propose,
// raftsim's clients read by sending a command through the log, and that command is stored under
// this key.
const keyOfReads = "reads"

// A result is the outcome of one client request, as it is reported to raftsim.
type result struct {
	ID      uint64 `json:"id"`      // the request's ID
	Outcome string `json:"outcome"` // "ok", "refused" or "unknown"
	// Get's value, or "" in its place if it is malformed; nil if the key has none
	Values []string `json:"values,omitempty"`
	// after a refusal, the node to ask instead; 0: unknown
	Leader int `json:"leader,omitempty"`
	// what the function returned, in words, for traces and errors
	Reason string `json:"reason,omitempty"`
	// advice that raftsim prints to the user if Get's value is malformed
	Mismatch string `json:"mismatch,omitempty"`
}

// splitFeatures divides Options.Features into Raft's features and the service's calls, in protocol
// names.
func splitFeatures(names []string) (features, service []string) {
	for _, name := range names {
		if call := map[string]string{"put": "write", "get": "read", "append": "append", "delete": "delete"}[name]; call != "" {
			service = append(service, call)
		} else {
			features = append(features, name)
		}
	}
	return features, service
}

// checkService fails unless the Raft has exactly the service functions that Options.Features names.
// It also makes a Propose from Put if there is none.
func (n *Node) checkService() {
	r, features := &n.raft, n.options.Features
	if (r.Put != nil) != contains(features, "put") || (r.Get != nil) != contains(features, "get") {
		Fail(`the functions Put and Get of the raftsim.Raft go with "put" and "get" in Options.Features`)
	}
	if (r.Append != nil) != contains(features, "append") || (r.Delete != nil) != contains(features, "delete") {
		Fail(`the functions Append and Delete of the raftsim.Raft go with "append" and "delete" in Options.Features`)
	}
	if r.Propose == nil && r.Put != nil {
		r.Propose = func(command string) bool {
			return n.step.reported.state.Leads && !errors.Is(r.Put(keyOfReads, command), ErrRefused)
		}
	}
}

// put runs a client's write, append or delete, and records the result. It blocks until the server
// answers.
func (n *Node) put(in *input) {
	switch in.Input {
	case "append":
		n.addResult(in, "Append", "", n.raft.Append(in.Key, in.Value))
	case "delete":
		n.addResult(in, "Delete", "", n.raft.Delete(in.Key))
	default:
		n.addResult(in, "Put", "", n.raft.Put(in.Key, in.Value))
	}
}

func (n *Node) get(in *input) {
	value, err := n.raft.Get(in.Key)
	n.addResult(in, "Get", value, err)
}

// addResult adds to the output for raftsim the value and err that the Raft's function `name`
// returned for in.
func (n *Node) addResult(in *input, name, value string, err error) {
	r := result{ID: in.ID, Outcome: "ok"}
	if value != "" {
		// Get must return the value with nothing around it, so any other text is reported as "".
		r.Values, r.Reason = []string{clientCommand(value)}, fmt.Sprintf("Get returned %.200q", value)
		r.Mismatch = `Return the value that Put was given, or "" if the server says that the key has none. ` +
			"Return an error if the server refuses, fails or does not answer."
	}
	if err != nil {
		r = result{ID: in.ID, Outcome: "unknown", Reason: fmt.Sprintf("%s returned %q", name, err)}
	}
	if errors.Is(err, ErrRefused) {
		r.Outcome, r.Leader = "refused", n.step.reported.state.Leader
	}
	n.step.output.Results = append(n.step.output.Results, r)
}
