package main

import (
	"encoding/json"
	"math/rand/v2"
	"sync"

	"github.com/quorate/quorate/store"
)

// A value is what each system stores, as JSON.
type value struct {
	N    int64  `json:"n"`
	Text string `json:"text"`

	// These repeat the key and its prefix, in a run that indexes them.
	Name  string `json:"name,omitempty"`
	Group string `json:"group,omitempty"`
	// Rank falls within a group, in a run that sorts.
	Rank int `json:"rank,omitempty"`
}

// padded returns v with a text that brings its JSON to size bytes.
func (v value) padded(size int) value {
	v.Text = randomText(size - len(v.encode()))
	return v
}

// plus also replaces the text, so that no database can skip the write.
func (v value) plus(n int64) value {
	v.N, v.Text = v.N+n, randomText(len(v.Text))
	return v
}

func (v value) encode() []byte {
	text, _ := json.Marshal(v) // Numbers and strings never fail.
	return text
}

// A record is a value at a version. Each later change of its key has a higher version.
type record struct {
	value
	version   int64
	execution *store.Execution // from Quorate's untyped calls
}

func decode(text []byte, version int64) (record, error) {
	var v value
	err := json.Unmarshal(text, &v)
	return record{value: v, version: version}, err
}

// letters are random, and many more than a compressor's window holds, so they shrink by two fifths at most.
var letters = sync.OnceValue(func() string {
	all := make([]byte, 2<<20)
	for i := range all {
		all[i] = 'a' + rand.N[byte](26)
	}
	return string(all)
})

func randomText(length int) string { return letters()[rand.N(len(letters())-length):][:length] }
