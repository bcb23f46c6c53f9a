package raftsim

import (
	"errors"
	"fmt"

	"raftsim/tracing"
)

// ErrRefused is for Put, Append and Delete, if the write can never take effect. raftsim checks that.
var ErrRefused = errors.New("refused")

// keyOfReads takes raftsim's own reads through the log, if there is only Put.
const keyOfReads = "reads"

// result is what the Raft's service told a client.
type result struct {
	ID       uint64   `json:"id"`
	Outcome  string   `json:"outcome"`
	Values   []string `json:"values,omitempty"` // nil if the key has no value
	Leader   int      `json:"leader,omitempty"`
	Reason   string   `json:"reason,omitempty"`
	Mismatch string   `json:"mismatch,omitempty"`
}

// splitFeatures returns the features of the protocol, and the calls of the service.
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

func (n *Node) addResult(in *input, name, value string, err error) {
	r := result{ID: in.ID, Outcome: "ok"}
	if value != "" {
		// Get returns the value alone, so anything around it is damage.
		r.Values, r.Reason = []string{clientCommand(value)}, fmt.Sprintf("Get returned %.200q", value)
		r.Mismatch = `Return the value that Put was given, or "" if the server says that the key has none. ` +
			"Return an error if the server refuses, fails or does not answer."
	}
	if err != nil {
		r = result{ID: in.ID, Outcome: "unknown", Reason: fmt.Sprintf("%s returned %q", name, err)}
	} else {
		tracing.Responds()
	}
	if errors.Is(err, ErrRefused) {
		r.Outcome, r.Leader = "refused", n.step.reported.state.Leader
	}
	n.step.output.Results = append(n.step.output.Results, r)
}
