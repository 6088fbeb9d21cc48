//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet"
)

func TestLastAttempt(t *testing.T) {
	// A letter is an attempt, and the digits behind it are its entries.
	for text, right := range map[string]bool{
		"a0123456789": true, "a012b0123456789": true,
		"": false, "a012456789": false, "a01123456789": false, "a0123456789b01": false, "a01b0a0123456789": false,
	} {
		var heard []fleet.Entry[word]
		attempt := ""
		for _, c := range text {
			if c > '9' {
				attempt = string(c)
			} else {
				heard = append(heard, fleet.Entry[word]{Attempt: attempt, Data: word{N: int(c - '0')}})
			}
		}
		if _, err := lastAttempt(heard); (err == nil) != right {
			t.Errorf("%q: %v", text, err)
		}
	}
}
