// Package trial tests from outside that a deployment, a retry or a busy moment changes no result. Its cases follow bug
// reports of other systems. Those that fail show open faults.
package trial
