// Package fromtemporal has the recipes of docs/from-temporal.md, for workflows that come from Temporal or DBOS. Copy
// the ones that you need.
package fromtemporal
