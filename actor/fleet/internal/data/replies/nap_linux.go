package replies

import "syscall"

// nap blocks its thread, since a timer takes a millisecond at least to wake an idle Go program on Linux.
func nap() {
	d := syscall.NsecToTimespec(int64(eagerPause))
	_ = syscall.Nanosleep(&d, nil) // a signal only shortens it
}
