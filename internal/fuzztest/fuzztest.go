// Package fuzztest gives the fuzz targets of parsers their inputs for a plain go test.
package fuzztest

import (
	"math/rand/v2"
	"strings"
	"testing"
)

// mutations is how many changed texts Add makes of each example.
const mutations = 100

// pieces have a meaning in many formats.
var pieces = append(strings.Fields(`" ' { } [ ] ( ) {{ }} {% %} ${ $( $$ : - , . = # \ | & * < % @ / ; null -1 0
	99999999999999999999 é`), "", "\n", "\r", " ", "\t", "\x00", "\xff", "\ufeff")

// Add adds the examples to the seeds of a target, and the same mutations of them in each run.
func Add(f *testing.F, examples ...string) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, example := range examples {
		f.Add(example)
		for range mutations {
			f.Add(Mutate(random, example))
		}
	}
}

// Mutate replaces up to three short parts of a text, by a piece of syntax or by another part. It can cut off the end.
func Mutate(random *rand.Rand, text string) string {
	span := func(most int) (from, to int) {
		from = random.IntN(len(text) + 1)
		return from, min(from+random.IntN(most), len(text))
	}
	for range 1 + random.IntN(3) {
		from, to := span(8)
		piece := pieces[random.IntN(len(pieces))]
		switch random.IntN(10) {
		case 0:
			to = len(text)
		case 1, 2:
			start, end := span(40)
			piece = text[start:end]
		}
		text = text[:from] + piece + text[to:]
	}
	return text
}
