// Package metamorphic tests one rule: a disturbance changes no result. It has only tests.
//
// The model of package model is written from the manual, so it approves of every trap that the manual
// describes. This judge needs no specification. A seed makes a small program: a workflow, a job and a
// record with handlers, which write rows, send, label, publish, emit, store checkpoints, reply, spawn, call
// and compensate. A real fleet runs the program in fake time, once undisturbed and then once under each
// disturbance. The rows, messages, labels, replies and streams must be the same each time.
//
// Some programs also fan out: see batches_test.go. There a job follows its own backoff, fails for good and is mended.
//
// A cancellation does change the result, so it has a rule of its own: the run ends, and each effect either
// has not happened or was compensated afterwards.
//
// A seed fixes the program and where it is disturbed, but not the order of goroutines. Repeat one that has
// failed with -count:
//
//	go test ./actor/fleet/internal/testing/metamorphic -run Seeds/sqlite -from 17 -seeds 1 -count 20
//
// Add -log to see what the fleet logs. To cover a new feature, give it a verb or an operation in
// program_test.go, and carry that out in code_test.go or workflow_test.go.
package metamorphic
