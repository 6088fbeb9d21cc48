package main

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
)

// The definitions, and what they publish to.
const (
	chain  = "chain"  // gets the events of one sender
	mirror = "mirror" // gets what a chain sends on
	child  = "child"  // is spawned by a chain
	world  = "world"
)

// state is the state of a chain and of a mirror: what took effect.
type state struct {
	Got     []int    // the numbers of the events, in their order
	By      []string // the processes that handled them
	Set     int      // timers
	Fired   int
	Pending bool // a timer is set
	Spawned int  // children
	Joined  int

	Results map[string]int `json:",omitempty"` // of a workflow's steps
}

type item struct{ N int }

// The kinds of the events that are sent. Only newer programs know the second one.
const (
	known = "item"
	newer = "newer item"
)

func kindOf(n int) string {
	if n%30 == 11 {
		return newer
	}
	return known
}

// What a chain does beside keeping the number of an event.
func sendsOn(n int) bool   { return n%4 == 0 }
func publishes(n int) bool { return n%5 == 0 }
func setsTimer(n int) bool { return n%7 == 0 }
func spawns(n int) bool    { return n%25 == 0 }

var errChance = errors.New("a handler fails now and then")

func define(f *fleet.Fleet, process string, isNewer bool) {
	d := fleet.Define[state](f, chain)
	handle := func(_ context.Context, s *fleet.Step[state], e item) error {
		s.State.Got, s.State.By = append(s.State.Got, e.N), append(s.State.By, process)
		credit(s, e.N)
		if sendsOn(e.N) {
			s.Send(mirror, mirrorOf(s.ID), known, e)
		}
		if publishes(e.N) {
			s.Publish(world, e)
		}
		if setsTimer(e.N) && !s.State.Pending {
			s.After("tick", time.Duration(e.N%3)*20*time.Millisecond)
			s.State.Pending = true
			s.State.Set++
		}
		if spawns(e.N) {
			s.Spawn(child, e)
			s.State.Spawned++
		}
		if rand.IntN(100) == 0 {
			return errChance
		}
		return nil
	}
	fleet.On(d, known, handle)
	if isNewer {
		fleet.On(d, newer, handle)
	}
	fleet.OnTimer(d, "tick", func(_ context.Context, s *fleet.Step[state]) error {
		s.State.Pending = false
		s.State.Fired++
		return nil
	})
	fleet.OnChild(d, child, func(_ context.Context, s *fleet.Step[state], _ fleet.Child) error {
		s.State.Joined++
		return nil
	})
	fleet.On(fleet.Define[state](f, mirror), known, func(_ context.Context, s *fleet.Step[state], e item) error {
		s.State.Got, s.State.By = append(s.State.Got, e.N), append(s.State.By, process)
		return nil
	})
	fleet.On(fleet.Define[state](f, child), fleet.Start, func(_ context.Context, s *fleet.Step[state], _ item) error {
		s.Finish("done")
		return nil
	})
	eng := f.Store().Sync().Engine()
	f.Publisher(world, func(ctx context.Context, messages []fleet.Message) error {
		rows := make([]engine.Statement, len(messages))
		for i, m := range messages {
			var e item
			if err := m.Data.Decode(&e); err != nil {
				return err
			}
			rows[i] = engine.Statement{
				SQL:  "INSERT INTO chaos_world(execution,n,id) VALUES(?,?,?)",
				Args: []engine.Value{engine.Text(m.Execution), engine.Int(int64(e.N)), engine.Text(m.ID)},
			}
		}
		if rand.IntN(100) == 0 {
			return errChance
		}
		_, err := eng.Exec(ctx, rows)
		return err
	})
}

func mirrorOf(id string) string { return "mirror of " + id }
