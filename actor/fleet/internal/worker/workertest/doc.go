// Package workertest tests workers through whole fleets. These tests have their own folder because package worker also has
// internal tests, next to which Go would compile the fleet a second time.
package workertest
