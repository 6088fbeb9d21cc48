package main

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/store"
)

// dataset makes what all modes write. Every mode gets executions of its own, alike in number
// and size, so that none finds what another one left.
type dataset struct {
	noise string        // random text, so that a server that compresses gains nothing from made-up data
	used  atomic.Uint64 // bytes of noise handed out
	state int           // bytes of an execution's document
	pad   int           // bytes of noise in it

	event, child, step store.Object
}

func newDataset(state int, seed uint64) (*dataset, error) {
	noise := make([]byte, max(1<<20, 4*state))
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], seed)
	_, _ = rand.NewChaCha8(key).Read(noise) // never fails
	d := &dataset{noise: base64.StdEncoding.EncodeToString(noise), state: state}
	least, err := d.execution().MarshalJSON()
	if err != nil {
		return nil, err
	}
	if d.pad = state - len(least); d.pad < 0 {
		return nil, fmt.Errorf("-state is %d, less than the %d bytes of an empty execution", state, len(least))
	}
	d.event = object(`{"amount":1250,"currency":"EUR","reference":"` + d.text(40) + `"}`)
	d.child = object(`{"attempt":1,"note":"` + d.text(64) + `"}`)
	d.step = object(`{"kind":"step","path":"/work","note":"` + d.text(48) + `"}`)
	return d, nil
}

// text returns n random bytes of text, without copying.
func (d *dataset) text(n int) string {
	at := int(d.used.Add(uint64(n)) % uint64(len(d.noise)-n))
	return d.noise[at : at+n]
}

func object(text string) store.Object {
	o, err := store.ParseObject(text)
	if err != nil {
		panic(err) // the text is ours
	}
	return o
}

// execution returns a new execution whose document has the wanted size.
func (d *dataset) execution() *store.Execution {
	e := store.NewExecution("bench")
	e.Status, e.RootPath = store.StatusRunning, "/work"
	e.Context = object(`{"pad":"` + d.text(d.pad) + `"}`)
	return e
}

func (d *dataset) executions(n int) []*store.Execution {
	execs := make([]*store.Execution, n)
	for i := range execs {
		execs[i] = d.execution()
	}
	return execs
}

// perRequest is how many executions are created with one request.
func (d *dataset) perRequest() int { return max(1, min(512, 1<<20/d.state)) }

// emit returns an event for an execution.
func (d *dataset) emit(target string) store.Emit {
	return store.Emit{Target: target, Event: store.Event{ID: store.NewID(), Kind: "charge", CreatedTime: farAhead, Data: d.event}}
}

// farAhead is when timers are due: in no run.
var farAhead = time.Unix(4102444800, 0)

// fill adds everything that a commit can carry.
func (d *dataset) fill(c *store.Commit) {
	id := c.Execution.ID
	c.ProcessedEvent = store.NewID()
	c.Emits = []store.Emit{d.emit(id), d.emit(id)}
	c.Timers = []store.TimerOp{{Path: "/step/timeout", FireAt: farAhead}}
	c.Spawns = []store.Spawn{{ChildID: store.NewID(), RootPath: "/child", Context: d.child}}
	c.Trace = &d.step
}
