package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
)

// The overload workloads first measure a mode's capacity in a closed loop. They then offer multiples of that capacity
// in an open loop, and report the goodput: the rate of operations that succeed before their deadline.
var (
	opOverloadCommit = &op{name: "overload-commit", about: "commits of new executions with a deadline of 1 s, at 0.5 to 3 times each mode's capacity"}
	opOverloadLoad   = &op{name: "overload-load", about: "loads with a deadline of 1 s, at 0.5 to 3 times each mode's capacity"}
)

// offeredLoads are multiples of the capacity.
var offeredLoads = []float64{0.5, 1, 2, 3}

var tryMode = &mode{
	Name:  "actor-try",
	About: "for overload-commit: actor through Try, with WithMaxPending of half a second's work",
	does:  func(_ *config, o *op) bool { return o == opOverloadCommit },
}

func (o *op) isOverload() bool { return o == opOverloadCommit || o == opOverloadLoad }

func (cfg *config) measuresOverload() bool { return slices.ContainsFunc(cfg.ops, (*op).isOverload) }

func (cfg *config) overloadModes(o *op) []*mode {
	all := []*mode{bareMode, poolMode, actorMode}
	if tryMode.does(cfg, o) {
		all = append(all, tryMode)
	}
	return slices.DeleteFunc(all, func(m *mode) bool { return !cfg.selects(m) })
}

// checkOverload refuses what a run of the overload workloads would otherwise ignore.
func (cfg *config) checkOverload(given map[string]bool) error {
	if !cfg.measuresOverload() {
		return nil
	}
	for _, o := range cfg.ops {
		if !o.isOverload() {
			return fmt.Errorf("measure %s and the overload workloads in separate runs", o.name)
		}
		if len(cfg.overloadModes(o)) == 0 {
			return fmt.Errorf("none of these modes can do %s", o.name)
		}
	}
	for _, name := range []string{"ids", "contended", "best", "html"} {
		if given[name] {
			return fmt.Errorf("-%s does not apply to the overload workloads", name)
		}
	}
	if cfg.distances() > 1 || given["callers"] && len(cfg.callers) > 1 {
		return errors.New("the overload workloads take a single -rtt, -node-rtt and -callers")
	}
	if cfg.engine == "null" {
		return errors.New("the overload workloads need a database, not -engine null")
	}
	return nil
}

// measureOverload runs the overload workloads and reports them.
func measureOverload(ctx context.Context, cfg *config, stdout, stderr io.Writer) (err error) {
	data, err := newDataset(cfg.state, cfg.seed)
	if err != nil {
		return err
	}
	b, err := openBackend(ctx, cfg, cfg.nodeRTTs[0])
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	b.RTT = cfg.rtts[0]
	env := &environment{cfg: cfg, backend: b, data: data}
	rep := newGoodputReport(cfg, b, stdout)
	for _, o := range cfg.ops {
		curves, err := env.measureCurves(ctx, o, stderr)
		if err != nil {
			return fmt.Errorf("%s: %w", o.name, err)
		}
		if err := rep.add(o, curves); err != nil {
			return err
		}
	}
	return rep.finish()
}

// measureCurves lets the modes take turns. Each round starts with another mode.
func (env *environment) measureCurves(ctx context.Context, o *op, stderr io.Writer) (curves []*goodputCurve, err error) {
	var targets []*overloadTarget
	defer func() {
		for _, t := range targets {
			err = errors.Join(err, t.close(context.WithoutCancel(ctx)))
		}
	}()
	for _, m := range env.cfg.overloadModes(o) {
		t, err := openOverload(ctx, env, m, o)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", m.Name, err)
		}
		targets = append(targets, t)
		curves = append(curves, &goodputCurve{Op: o.name, Mode: m.Name})
	}
	for round := range env.cfg.rounds {
		for k := range targets {
			i := (round + k) % len(targets)
			fmt.Fprintf(stderr, "%s, round %d of %d: %s\n", o.name, round+1, env.cfg.rounds, curves[i].Mode)
			s, err := targets[i].sweep(ctx)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", curves[i].Mode, err)
			}
			curves[i].add(s)
		}
	}
	return curves, nil
}
