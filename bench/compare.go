package main

import (
	"context"
	"errors"
	"fmt"
	"io"
)

// compareModes measures the operations at each delay, and reports them.
func compareModes(ctx context.Context, cfg *config, stdout, stderr io.Writer) error {
	data, err := newDataset(cfg.state, cfg.seed)
	if err != nil {
		return err
	}
	var rep *report
	for _, nodeRTT := range cfg.nodeRTTs {
		b, err := openBackend(ctx, cfg, nodeRTT)
		if err != nil {
			return err
		}
		if rep == nil {
			rep = newReport(cfg, b, stdout)
		}
		env := &environment{cfg: cfg, backend: b, data: data}
		if err := errors.Join(env.runAtEachRTT(ctx, rep, stderr), b.Close()); err != nil {
			return err
		}
	}
	return rep.finish()
}

func (env *environment) runAtEachRTT(ctx context.Context, rep *report, stderr io.Writer) error {
	for _, rtt := range env.cfg.rtts {
		env.backend.RTT = rtt
		if err := env.runContests(ctx, rep, stderr); err != nil {
			return err
		}
	}
	return nil
}

// runContests opens the modes, measures each operation with each number of callers, and verifies.
func (env *environment) runContests(ctx context.Context, rep *report, stderr io.Writer) (err error) {
	cfg := env.cfg
	targets := make(map[*mode]target)
	defer func() {
		for m, t := range targets {
			if err == nil {
				if err = t.verify(ctx); err != nil {
					err = fmt.Errorf("verifying %s: %w", m.Name, err)
				}
			}
			err = errors.Join(err, t.close(context.WithoutCancel(ctx)))
		}
	}()
	for _, o := range cfg.ops {
		each := cfg.callers
		if o.callers > 0 {
			each = []int{o.callers}
		}
		for _, callers := range each {
			c := &contest{op: o, callers: callers, rtt: env.backend.RTT, nodeRTT: env.backend.NodeRTT}
			for _, m := range modesFor(o) {
				if !m.does(cfg, o) || !cfg.selects(m) {
					continue
				}
				if targets[m] == nil {
					fmt.Fprintf(stderr, "opening %s\n", m.Name)
					t, err := m.open(ctx, env)
					if err != nil {
						return fmt.Errorf("%s: %w", m.Name, err)
					}
					targets[m] = t
				}
				c.results = append(c.results, &result{mode: m, target: targets[m]})
			}
			if len(c.results) == 0 {
				return fmt.Errorf("no mode of these can do %s on %s with these flags", o.name, cfg.engine)
			}
			if err := c.run(ctx, env, func(text string) { fmt.Fprintln(stderr, text) }); err != nil {
				return err
			}
			if err := rep.add(c); err != nil {
				return err
			}
		}
	}
	return nil
}
