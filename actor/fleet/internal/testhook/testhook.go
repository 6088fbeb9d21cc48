// Package testhook gives fleettest what package fleet does not export.
package testhook

import "github.com/quorate/quorate/store"

// MigratedState returns an execution's state as the definitions of a *fleet.Fleet see it.
var MigratedState func(fleet any, x *store.Execution) (store.Object, error)
