// Package queue compares a fleet that has few workers and slow jobs with an ideal queue: one line for all machines,
// served by priority and then by age, at no cost. The ideal is computed from the same arrivals and durations.
// Everything runs in fake time on SQLite, so the machine's speed does not matter.
//
//	go test -tags extra ./bench/queue -v                          # a few small loads
//	go test -tags extra ./bench/queue -v -run Loads -seeds 10     # all loads, of which each has to pass for nine seeds of ten
//	go test -tags extra ./bench/queue -v -run Loads/burst -seeds 1 -machines 8 -workers 1 -median 2s -distance 20ms
//
// Each line of the output has the waits beside those of the ideal, and the requests to the database for each job.
// Those include what the processes ask meanwhile whether there are jobs or not.
package queue
