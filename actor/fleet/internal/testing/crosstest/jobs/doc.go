// Package jobs crosses backoffs, the states of jobs, mends of failed jobs and named limits with the fleet's other
// features, through its public API.
package jobs
