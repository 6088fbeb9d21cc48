// Package sim tests the scheduler by simulation. One thread of control runs the real packages feed,
// sched and attempt of several processes, against models of the database, the leases and the handlers.
// A seed decides the limits, the load, the faults and every delay, so it always gives the same trace.
//
//	go test -tags extra ./actor/fleet/internal/testing/sim                         # fixed seeds
//	make simulate SEEDS=100000                                                     # or FOR=10m
//	go test -tags extra ./actor/fleet/internal/testing/sim -run Seeds -seed 17 -v  # the trace of one
//
// The processes have tiny limits, and run the real package permit too. The faults are lost responses, late numbers,
// crashes, stalls, clock skew, rollbacks, old programs and operators' commands. Order, overlap, timers, backoff and
// counters are checked at each step, and progress once the faults stop. One seed in sixteen gives few workers slow jobs,
// with crashes and cancels, and checks that none begins while a more urgent or much older one waits. Another
// fills one of several unequal machines, and checks that no timer or retry waits beside an idle worker. All seeds bound
// the requests that bring no progress.
//
// Models cannot judge the driver, the executors or a commit's SQL. So make simulate also runs TestJobsInAStorm of
// package jobstest: whole fleets in fake time on each engine, under kills, lost responses and repeated requests.
// There a seed fixes the load and the faults, but not the order of goroutines. make simulate-faults plants faults in
// the real code, and expects each to be found.
package sim
