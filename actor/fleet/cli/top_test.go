//go:build extra

package cli

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// What was handled is what was sent, less what has come to wait; it is not known where that is
// not counted.
func TestRates(t *testing.T) {
	began := time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)
	at := func(seconds int, sent int64, due store.Count) look {
		return look{at: began.Add(time.Duration(seconds) * time.Second), all: []fleet.Status{{Backlog: store.Backlog{DefinitionID: "order", Due: due}}}, sent: sent}
	}
	for _, c := range []struct {
		last, now look
		err       error
		want      string
	}{
		{look{}, at(0, 100, store.Count{}), nil, "12:00:00   events sent -, handled -"},
		{at(0, 100, store.Count{N: 10}), at(2, 300, store.Count{N: 70}), nil, "12:00:02   events sent 100/s, handled 70/s"},
		{at(0, 100, store.Count{N: 70}), at(2, 100, store.Count{N: 10}), nil, "12:00:02   events sent 0/s, handled 30/s"},
		{at(0, 100, store.Count{}), at(2, 5100, store.Count{N: 1000, More: true}), nil, "12:00:02   events sent 2500/s, handled -"},
		{at(0, 100, store.Count{}), at(2, 300, store.Count{}), errors.New("no route"), "so this is old: no route\n\nDEFINITION"},
		{look{}, look{}, errors.New("no route"), "The database is unreachable: no route\n"},
	} {
		var out bytes.Buffer
		printTop(&out, "quorate", c.last, c.now, c.err)
		if !strings.Contains(out.String(), c.want) {
			t.Errorf("%s\nlacks %s", out.String(), c.want)
		}
	}
}

// q and Ctrl-C end it, and so does a terminal that is gone.
func TestKeysThatEndIt(t *testing.T) {
	for keys, want := range map[string]int{"xyq later": 9, "\x03": 1, "abc": 3} {
		in, stops := strings.NewReader(keys), 0
		untilQuit(in, func() { stops++ })
		if read := len(keys) - in.Len(); stops != 1 || read != want {
			t.Errorf("%q: %d stops after %d bytes", keys, stops, read)
		}
	}
}
