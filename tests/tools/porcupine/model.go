package main

import (
	"maps"
	"slices"
	"strings"
)

// keyValue is a key as reads and watch events show it. A deletion has only Key and Mod.
type keyValue struct {
	Key, Value           string
	Create, Mod, Version int64
}

type request struct {
	// GET, LIST or LOCAL_LIST (of all keys), PUT, DELETE, or SWAP: a transaction that puts the value if
	// the key's mod revision is Expected, and otherwise gets the key.
	Kind       string
	Key, Value string
	Expected   int64
}

func (r request) writes() bool {
	return r.Kind == "PUT" || r.Kind == "DELETE" || r.Kind == "SWAP"
}

type response struct {
	Revision int64
	Changed  bool
	Found    []keyValue
}

// store is the state of a single etcd. Porcupine keeps old states, so none is ever changed.
type store struct {
	revision int64
	keys     map[string]keyValue
}

// apply returns the next state, the response, and the watch event if the request changes a key.
func (s store) apply(r request) (store, response, keyValue) {
	old, exists := s.keys[r.Key]
	switch {
	case r.Kind == "PUT", r.Kind == "SWAP" && old.Mod == r.Expected:
		event := keyValue{r.Key, r.Value, old.Create, s.revision + 1, old.Version + 1}
		if !exists {
			event.Create = event.Mod
		}
		return s.change(event)
	case r.Kind == "DELETE" && exists:
		return s.change(keyValue{Key: r.Key, Mod: s.revision + 1})
	}
	answer := response{Revision: s.revision}
	for _, key := range slices.Sorted(maps.Keys(s.keys)) {
		if strings.HasSuffix(r.Kind, "LIST") || key == r.Key {
			answer.Found = append(answer.Found, s.keys[key])
		}
	}
	return s, answer, keyValue{}
}

func (s store) change(event keyValue) (store, response, keyValue) {
	next := store{event.Mod, maps.Clone(s.keys)}
	if event.Version == 0 {
		delete(next.keys, event.Key)
	} else {
		next.keys[event.Key] = event
	}
	return next, response{Revision: event.Mod, Changed: true}, event
}

func (s store) equal(other store) bool {
	return s.revision == other.revision && maps.Equal(s.keys, other.keys)
}

func (r response) equal(other response) bool {
	return r.Revision == other.Revision && r.Changed == other.Changed && slices.Equal(r.Found, other.Found)
}
