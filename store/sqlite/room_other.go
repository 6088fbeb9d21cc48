//go:build !linux

package sqlite

func lacksRoom(string) bool { return false }
