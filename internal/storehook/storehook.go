// Package storehook gives the fleet what is no part of the store's API. Package store sets it.
package storehook

import "context"

// Uncreate removes a *store.Execution from a *store.Store as Delete does, but leaves the events that
// wait for it, their keys and their replies. It reports false if the row has changed or is gone.
var Uncreate func(ctx context.Context, store, execution any) (bool, error)
