// Package calls counts the requests and round trips of every public call that reaches the database. It has only tests,
// which "make bench-calls" runs. The result is testdata/calls.txt.
//
// Each call is made alone, and then by 1,000 concurrent callers on different ids. The database is a simulated rqlite
// cluster that is 20 ms away in fake time. A request is one of HTTP, so a read that follows a barrier counts twice.
package calls
