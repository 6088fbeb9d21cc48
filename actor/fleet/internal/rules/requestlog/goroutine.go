package requestlog

import (
	"bytes"
	"runtime"
	"runtime/debug"
	"sync"
)

// The methods of a Step take no context, and the function of a Memo may use its handler's context. So only the calling
// goroutine shows to which checkpoint a request belongs. The goroutine is identified only once an attempt has used a
// checkpoint.

// goroutine describes a goroutine that has used the log, or has started one that did.
type goroutine struct {
	creator *goroutine      // nil if it is not known
	memo    *Memo           // the innermost Memo whose function it runs
	hadMemo bool            // it has called Memo
	cursors map[string]bool // the names that it has read or stored
}

// caller returns the calling goroutine.
func (t *tracking) caller() *goroutine {
	if !areStacksUnderstood() {
		panic("fleet: checkpoints cannot parse the stack traces of " + runtime.Version() + "; update Quorate, or use an earlier release of Go")
	}
	g := t.goroutine(ownID())
	if g.creator == nil {
		if creator := creatorID(); creator != "" {
			g.creator = t.goroutine(creator)
		}
	}
	return g
}

func (t *tracking) goroutine(id string) *goroutine {
	if t.goroutines[id] == nil {
		t.goroutines[id] = new(goroutine)
	}
	return t.goroutines[id]
}

// areStacksUnderstood tests the format of stack traces, which Go does not guarantee. With another format, a checkpoint
// would silently save the requests of other goroutines.
var areStacksUnderstood = sync.OnceValue(func() bool {
	creator := make(chan string)
	go func() { creator <- creatorID() }()
	id := ownID()
	return <-creator == id && id != ""
})

func ownID() string {
	var header [64]byte
	return numberAfter(header[:runtime.Stack(header[:], false)], "goroutine ")
}

// creatorID returns the id of the goroutine that has started the calling one, or "" if there is none.
func creatorID() string {
	_, origin, _ := bytes.Cut(debug.Stack(), []byte("\ncreated by "))
	return numberAfter(origin, " in goroutine ")
}

// numberAfter returns the digits after the first occurrence of marker in a stack trace.
func numberAfter(stack []byte, marker string) string {
	_, rest, _ := bytes.Cut(stack, []byte(marker))
	digits := len(rest) - len(bytes.TrimLeft(rest, "0123456789"))
	return string(rest[:digits])
}

// descendsFrom reports whether other has started g, directly or indirectly. g may be nil.
func (g *goroutine) descendsFrom(other *goroutine) bool {
	for ; g != nil; g = g.creator {
		if g.creator == other {
			return true
		}
	}
	return false
}

// hasOnlyOtherCursors reports whether g uses cursors, but not the named one. If g uses none, its nearest creator that
// does decides. g may be nil.
func (g *goroutine) hasOnlyOtherCursors(name string) bool {
	for ; g != nil; g = g.creator {
		if len(g.cursors) > 0 {
			return !g.cursors[name]
		}
	}
	return false
}

func (g *goroutine) uses(cursor string) {
	if g.cursors == nil {
		g.cursors = make(map[string]bool)
	}
	g.cursors[cursor] = true
}
