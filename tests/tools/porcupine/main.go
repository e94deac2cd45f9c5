// Command porcupine checks that a history of requests to a new etcd cluster is linearizable, and
// that a watch has shown exactly its changes.
//
//	porcupine < HISTORY.json
//
// It prints "linearizable", or else the first operation that fits nowhere and ends with status 1.
//
// The search has no time limit, because it needs none. Every response has a revision, which fixes
// the order of all changes. Only the requests that change nothing and overlap in time can be
// ordered in several ways, so there are at most operations × 2^clients states.
package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"log"
	"math"
	"os"
	"slices"

	"github.com/anishathalye/porcupine"
)

type history struct {
	Operations []operation
	// What a watch of all keys has shown, from the first revision on.
	Events []keyValue
}

type operation struct {
	Member    string
	Call, End int64
	Request   request
	// Missing after an error, which leaves open whether a write has taken effect.
	Response *response
}

func main() {
	log.SetFlags(0)
	var h history
	decoder := json.NewDecoder(os.Stdin)
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&h); err != nil {
		log.Fatal("porcupine: can't read the history: ", err)
	}
	if err := check(h); err != nil {
		log.Fatal(err)
	}
	fmt.Println("linearizable")
}

func check(h history) error {
	for i, event := range h.Events {
		if event.Mod != int64(i)+2 {
			return fmt.Errorf("the watch shows %+v where revision %d is due", event, i+2)
		}
	}
	operations := resolve(h)
	if !porcupine.CheckOperations(model(h.Events), operations) {
		return explain(h.Events, operations)
	}
	changes := 0
	for _, op := range operations {
		if op.Output.(response).Changed {
			changes++
		}
	}
	if changes < len(h.Events) {
		return fmt.Errorf("the watch shows %+v, which no request has caused", h.Events[changes])
	}
	return nil
}

func model(events []keyValue) porcupine.Model {
	return porcupine.Model{
		// A new cluster is at revision 1, so the first event has revision 2.
		Init: func() any { return store{1, map[string]keyValue{}} },
		Step: func(state, input, output any) (bool, any) {
			next, answer, event := state.(store).apply(input.(request))
			watched := !answer.Changed || event.Mod-2 < int64(len(events)) && events[event.Mod-2] == event
			return watched && answer.equal(output.(response)), next
		},
		Equal: func(a, b any) bool { return a.(store).equal(b.(store)) },
	}
}

// resolve takes the outcome of each unanswered write from the watch: it has caused an event that
// no answered one has, at any time after its call, or it has had no effect. Trying both for each
// would double the search each time. A wrong event can't hide a fault, because an order that
// explains the resolved history also explains the recorded one.
//
// Values are unique, but deletions of one key look alike. The earliest call gets the earliest
// event, which fits whenever any assignment does.
func resolve(h history) []porcupine.Operation {
	answered := map[int64]bool{}
	for _, op := range h.Operations {
		if op.Response != nil && op.Response.Changed {
			answered[op.Response.Revision] = true
		}
	}
	type effect struct{ key, value string }
	unclaimed := map[effect][]int64{}
	for _, event := range h.Events {
		if e := (effect{event.Key, event.Value}); !answered[event.Mod] {
			unclaimed[e] = append(unclaimed[e], event.Mod)
		}
	}
	slices.SortFunc(h.Operations, func(a, b operation) int { return cmp.Compare(a.Call, b.Call) })
	var resolved []porcupine.Operation
	for _, op := range h.Operations {
		if op.Response == nil {
			e := effect{op.Request.Key, op.Request.Value}
			if !op.Request.writes() || len(unclaimed[e]) == 0 {
				continue
			}
			op.Response, op.End = &response{Revision: unclaimed[e][0], Changed: true}, math.MaxInt64
			unclaimed[e] = unclaimed[e][1:]
		}
		resolved = append(resolved, porcupine.Operation{
			ClientId: len(resolved), Metadata: op.Member,
			Call: op.Call, Input: op.Request, Return: op.End, Output: *op.Response,
		})
	}
	return resolved
}

// explain names the operation that returns first among those that the longest legal order lacks.
func explain(events []keyValue, operations []porcupine.Operation) error {
	// Keeping the partial orders takes quadratic time, so only this second search does it.
	_, info := porcupine.CheckOperationsVerbose(model(events), operations, 0)
	var longest []porcupine.Operation
	for _, order := range info.PartialLinearizationsOperations()[0] {
		if len(order) > len(longest) {
			longest = order
		}
	}
	state := model(events).Init().(store)
	placed := map[int]bool{}
	for _, op := range longest {
		state, _, _ = state.apply(op.Input.(request))
		placed[op.ClientId] = true
	}
	left := slices.DeleteFunc(operations, func(op porcupine.Operation) bool { return placed[op.ClientId] })
	stuck := slices.MinFunc(left, func(a, b porcupine.Operation) int { return cmp.Compare(a.Return, b.Return) })
	next := events[state.revision-1:]
	return fmt.Errorf("not linearizable: %s answered %+v with %+v, between the times %d and %d\n"+
		"the longest legal order ends with %+v\nthe watch goes on with %+v",
		stuck.Metadata, stuck.Input, stuck.Output, stuck.Call, stuck.Return, state, next[:min(3, len(next))])
}
