// Package operatetest holds black-box tests of cancelling, replaying, discarding and deleting work that waits or is parked.
package operatetest
