// Package cost compares what a job, a workflow's step and a commit cost with the newest release and with this tree. It has only tests.
// It measures them in bulk, and also single jobs and single workflows, which share no request.
//
// Timing cannot resolve a few percent, so it counts: allocations, their bytes and, with -instructions, the instructions of the
// Go process under valgrind. Those include SQLite's, and leave out PostgreSQL, the kernel and the collector. The loads run in
// fake time on one thread, so their batches do not depend on the machine's speed.
//
//	make cost ARGS=-instructions
//
// This folder is also compiled within the release, so it can use only what that has.
package cost
