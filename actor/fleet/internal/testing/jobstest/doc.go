// Package jobstest has black-box tests of calls, jobs, checkpoints and schedules. They run on each
// engine in fake time.
package jobstest
