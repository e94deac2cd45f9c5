//go:build ignore

// Writes each .jsonl beside it again, with the answers of sigs.k8s.io/yaml to its texts.
//
//	go get sigs.k8s.io/yaml@v1.6.0 && go run answers.go *.jsonl
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"os"

	"sigs.k8s.io/yaml"
)

// An entry has a text, whose characters are its bytes, and what becomes of it.
type entry struct {
	Yaml   string          `json:"yaml"`
	JSON   json.RawMessage `json:"json,omitempty"`
	Error  string          `json:"error,omitempty"`
	Strict string          `json:"strict,omitempty"`
}

func answer(text string) entry {
	raw := make([]byte, 0, len(text))
	for _, c := range text {
		raw = append(raw, byte(c))
	}
	out, err := yaml.YAMLToJSON(raw)
	if err != nil {
		return entry{Yaml: text, Error: err.Error()}
	}
	if _, err := yaml.YAMLToJSONStrict(raw); err != nil {
		return entry{Yaml: text, JSON: out, Strict: err.Error()}
	}
	return entry{Yaml: text, JSON: out}
}

func main() {
	for _, name := range os.Args[1:] {
		before, err := os.ReadFile(name)
		if err != nil {
			panic(err)
		}
		var after bytes.Buffer
		encoder := json.NewEncoder(&after)
		encoder.SetEscapeHTML(false)
		lines := bufio.NewScanner(bytes.NewReader(before))
		for lines.Scan() {
			var given entry
			if err := json.Unmarshal(lines.Bytes(), &given); err != nil {
				panic(err)
			}
			if err := encoder.Encode(answer(given.Yaml)); err != nil {
				panic(err)
			}
		}
		if err := os.WriteFile(name, after.Bytes(), 0o644); err != nil {
			panic(err)
		}
	}
}
