// Package shareddbtest holds black-box tests of fleets beside an application's own pgxpool, in fake and in real time.
package shareddbtest
