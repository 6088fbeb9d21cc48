// Package drivertest tests the embedded engine beside another SQLite driver in one process. It is
// a module of its own, so that users of Quorate do not depend on that driver.
//
// Without optimization, the driver's C code compiles in seconds:
//
//	CGO_CFLAGS=-O0 go test -C store/sqlite/drivertest .
package drivertest
