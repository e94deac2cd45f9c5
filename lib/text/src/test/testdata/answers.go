// Writes Go's answers into answers.txt: go run answers.go
// To add a case, add a line with an operation, a tab and the quoted input.
package main

import (
	"encoding/json"
	"encoding/pem"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func answer(operation, input string) string {
	switch operation {
	case "quote":
		return strconv.Quote(input) + " " + string(must(json.Marshal(input)))
	case "duration":
		duration, err := time.ParseDuration(input)
		if err != nil {
			return err.Error()
		}
		return duration.String()
	case "float":
		value := must(strconv.ParseFloat(input, 64))
		return fmt.Sprintf("%v %s", value, must(json.Marshal(value)))
	case "json":
		return fmt.Sprint(json.Unmarshal([]byte(input), new(json.RawMessage)))
	case "pem":
		found := ""
		for block, rest := pem.Decode([]byte(input)); block != nil; block, rest = pem.Decode(rest) {
			found += fmt.Sprintf("[%s %d %x]", block.Type, len(block.Headers), block.Bytes)
		}
		return found
	}
	panic(operation)
}

func main() {
	lines := strings.Split(strings.TrimSpace(string(must(os.ReadFile("answers.txt")))), "\n")
	out := must(os.Create("answers.txt"))
	for _, line := range lines {
		words := strings.Split(line, "\t")
		input := must(strconv.Unquote(words[1]))
		must(fmt.Fprintf(out, "%s\t%q\t%q\n", words[0], input, answer(words[0], input)))
	}
}
