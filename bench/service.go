package main

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// service is one replica of an application, as the YCSB and overload workloads use it. Each change of a record
// increments its ProcessedEvents.
type service interface {
	create(ctx context.Context, e *store.Execution) error
	read(ctx context.Context, id string) (*store.Execution, error)
	// set replaces a field of a record, without reading the record if it can.
	set(ctx context.Context, id, field, value string) error
	// modify reads a record, and replaces a field of the version that it has read.
	modify(ctx context.Context, id, field, value string) error
}

// storeService is a service on the synchronous or the asynchronous store.
type storeService struct{ api }

func (s storeService) create(ctx context.Context, e *store.Execution) error {
	_, err := s.Commit(ctx, &store.Commit{Execution: e})
	return err
}

func (s storeService) read(ctx context.Context, id string) (*store.Execution, error) {
	return s.Load(ctx, id)
}

// set has to read the record, because a store commits only whole executions.
func (s storeService) set(ctx context.Context, id, field, value string) error {
	return s.modify(ctx, id, field, value)
}

func (s storeService) modify(ctx context.Context, id, field, value string) error {
	_, err := s.Update(ctx, id, func(c *store.Commit) error {
		c.Execution.ProcessedEvents++
		return c.Execution.Context.Set(field, value)
	})
	return err
}

// deployment is the replicas of one mode, each with its own connections.
type deployment struct {
	env      *environment
	isBare   bool // It has no stores, and env names a cluster of its own.
	conns    []*connection
	services []service
}

// deploy opens the replicas of a mode. Those of a synchronous mode get pool connections each.
func deploy(ctx context.Context, env *environment, m *mode, replicas, pool int) (*deployment, error) {
	d := &deployment{env: env, isBare: m == bareMode}
	if d.isBare {
		cluster, err := openBackend(ctx, env.cfg, env.backend.NodeRTT)
		if err != nil {
			return nil, err
		}
		cluster.RTT = env.backend.RTT
		d.env = &environment{cfg: env.cfg, backend: cluster, data: env.data}
	}
	for range replicas {
		if err := d.addReplica(ctx, m, pool); err != nil {
			return nil, errors.Join(err, d.close(ctx))
		}
	}
	return d, nil
}

func (d *deployment) addReplica(ctx context.Context, m *mode, pool int) error {
	if d.isBare {
		return d.addBareReplica(ctx, pool)
	}
	if m.isAsynchronous() {
		pool = 0
	}
	conn, err := d.env.connect(ctx, pool)
	if err != nil {
		return err
	}
	s := storeService{conn.store.Sync()}
	if m.isAsynchronous() {
		s = storeService{awaiting{conn.store}}
	}
	d.conns = append(d.conns, conn)
	d.services = append(d.services, s)
	return nil
}

func (d *deployment) addBareReplica(ctx context.Context, pool int) error {
	eng, err := d.env.backend.open(ctx, pool)
	if err != nil {
		return err
	}
	conn := new(connection)
	conn.eng = conn.counts.Wrap(eng)
	d.conns = append(d.conns, conn)
	d.services = append(d.services, bareService{conn.eng})
	return eng.Define(ctx, bareTables)
}

// shedAbove replaces the stores with ones that refuse an operation when maxPending others are pending.
func (d *deployment) shedAbove(ctx context.Context, maxPending int) error {
	for i, conn := range d.conns {
		if err := conn.store.Close(ctx); err != nil {
			return err
		}
		s, err := d.env.newActor(conn.store.Sync(), actor.WithMaxPending(maxPending, 0))
		if err != nil {
			return err
		}
		conn.store = s
		d.services[i] = storeService{awaiting{s.Try()}}
	}
	return nil
}

// populate stores n executions from generate in large batches, and returns their ids.
func (d *deployment) populate(ctx context.Context, n int, generate func() *store.Execution) (ids []string, err error) {
	execs := make([]*store.Execution, n)
	for i := range execs {
		execs[i] = generate()
		ids = append(ids, execs[i].ID)
	}
	if d.isBare {
		return ids, bareService{d.conns[0].eng}.createAll(ctx, execs, d.env.data.perRequest())
	}
	return ids, createAll(ctx, d.conns[0].store.Sync(), execs, d.env.data.perRequest())
}

// drain waits for the commits that the stores still send after their callers have left.
func (d *deployment) drain(ctx context.Context) error {
	for _, conn := range d.conns {
		for conn.isWriting() {
			if !retry.Sleep(ctx, 10*time.Millisecond) {
				return ctx.Err()
			}
		}
	}
	return ctx.Err()
}

func (d *deployment) nodes() []string { return d.env.backend.Where }

func (d *deployment) requests() (n uint64) {
	for _, conn := range d.conns {
		n += conn.requests()
	}
	return n
}

func (d *deployment) close(ctx context.Context) (err error) {
	for _, conn := range d.conns {
		err = errors.Join(err, conn.close(ctx))
	}
	if d.isBare {
		err = errors.Join(err, d.env.backend.Close())
	}
	return err
}
