// Package states crosses the states of jobs in lists, counts, SQL and the web UI with the fleet's other features.
package states
