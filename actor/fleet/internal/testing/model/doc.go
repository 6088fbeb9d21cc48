// Package model has only tests. They judge what events and operators' actions mean: a seed makes a
// script, a real fleet runs it in fake time through its public API, and after each step all that the API
// shows has to be what a reference model allows. That model is written from the docs, and imports nothing
// of the product. A script that fails is shrunk, and printed as a case for TestCases.
//
// A script has sends, calls, operators' actions, erasures, restarts and lost leases, and runs on SQLite. Where the
// docs leave an order open, the model follows each one.
//
// The keys of Enqueue have scripts and a reference of their own: see receipts_test.go. So do outages that outlast the default
// attempts, and renamed fields: see orders_test.go. And so do the sends and tenants of jobs: see chains_test.go.
package model
