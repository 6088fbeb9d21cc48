// Package crosstest crosses the fleet's features with one another through its public API: cancellation, reuse, second
// tries, questions, timers and streams, in several processes. Its cases follow failures that users of similar software have reported.
package crosstest
