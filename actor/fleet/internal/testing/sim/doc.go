// Package sim tests the scheduler by simulation. One thread of control runs the real packages feed,
// sched and attempt of several processes, against models of the database, the leases and the handlers.
// A seed decides the limits, the load, the faults and every delay, so it always gives the same trace.
//
//	go test ./actor/fleet/internal/testing/sim                         # fixed seeds
//	make simulate SEEDS=100000                                 # or FOR=10m
//	go test ./actor/fleet/internal/testing/sim -run Seeds -seed 17 -v  # the trace of one
package sim
