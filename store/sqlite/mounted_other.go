//go:build !linux

package sqlite

// isMount is false: containers that mount single files run on Linux.
func isMount(string) bool { return false }
