// Package metamorphic tests two rules: a disturbance changes no result, and neither does a new release. It has only tests.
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
//	go test -tags extra ./actor/fleet/internal/testing/metamorphic -run Seeds/sqlite -from 17 -seeds 1 -count 20
//
// Add -log to see what the fleet logs. To cover more of the released API, give it a verb or an operation in
// program_test.go, and carry that out in code_test.go or workflow_test.go.
//
// versions_test.go gives the programs a version, edits them, and deploys the edits. clock_test.go makes them log, and
// branch on the time. outage_test.go uses up their default attempts, and renamed_test.go deploys a renamed field.
//
// # Comparing releases
//
// TestCompatBehaviourOfPrograms builds this package with the library of a release and with this tree, and compares
// what the two make of the same seeds on SQLite. Here the programs also have sensitive features, whose results a
// disturbance may change, and a cancelled or failed run has to end in the same way on both sides. So nothing is left
// to the order of goroutines: code waits at a mishap until all else has come to rest, and no process crashes.
// It takes -from and -seeds too. After a change to the programs, compare a release with itself over some hundred seeds:
//
//	QUORATE_LONG=1 QUORATE_COMPARE=b878574..b878574 go test -tags extra ./actor/fleet/internal/testing/metamorphic -run Compat -seeds 500
//
// That build has the tag "compared", and a file that imports an internal package excludes itself from it. The
// exception is lenient_test.go, by which an upgrade meets runs that keep the rules of 0.12 on both sides.
//
// API that is not released yet goes into a feature with a file of its own: see feature_test.go. The file begins with
// the constraint !upto_COMMIT, which names the newest release that lacks the API. Both sides
// then leave the feature out if either is that release or an older one. Remove the line after the next release.
package metamorphic
