package asked

import (
	"bytes"
	"runtime"
	"runtime/debug"
	"sync"
)

// The methods of a Step take no context, and the function of a Memo may use its handler's. So only the goroutine tells
// for which checkpoint they work. It is looked up only once an attempt has used a checkpoint.

// goroutine is one that has called the ledger, or has started one that did.
type goroutine struct {
	creator *goroutine      // nil if it is not known
	memo    *Memo           // the innermost whose function it runs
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

// areStacksUnderstood tests the format of stack traces, which Go does not promise. With another format, a checkpoint
// would silently keep the requests of other goroutines.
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

// numberAfter returns the digits behind the first marker in a stack trace.
func numberAfter(stack []byte, marker string) string {
	_, rest, _ := bytes.Cut(stack, []byte(marker))
	digits := len(rest) - len(bytes.TrimLeft(rest, "0123456789"))
	return string(rest[:digits])
}

// descendsFrom reports whether other has started g, or one of those that led to it. g may be nil.
func (g *goroutine) descendsFrom(other *goroutine) bool {
	for ; g != nil; g = g.creator {
		if g.creator == other {
			return true
		}
	}
	return false
}

// hasOnlyOtherCursors reports whether g, or else the nearest of its creators that has any, works for other cursors
// than this one. g may be nil.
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
