package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// Whatever is no URL counts as the path of a file. This file has the names that hardly mean one.

const (
	hostPattern = `([\w.-]*|\[[\da-f:]+\])`
	// addressEnd is further nodes, a database or parameters.
	addressEnd = `([, ].*|(/[\w-]*)?(\?.*)?)$`
)

var (
	// sureAddress is refused even if a file has that name, which an earlier mistake has most likely made.
	sureAddress = regexp.MustCompile(`(?i)^(//)?([\w.-]+@)?(` + hostPattern + `:\d{4,5}|(localhost|\d+(\.\d+){3})(:\d+)?|::1)` + addressEnd)
	// likelyAddress is also what a time of day in the name of a backup looks like.
	likelyAddress = regexp.MustCompile(`(?i)^(//)?([\w.-]+@)?` + hostPattern + `:\d{2,5}` + addressEnd)
	brokenURL     = regexp.MustCompile(`(?i)^(https?|postgres(ql)?|rqlite|sqlite3?|file)(:|//)`)
	postgresSign  = regexp.MustCompile(`@|:[56]432\b|:\d+/\w`)
	// unexpanded is what a shell would have replaced, and a file of settings does not.
	unexpanded = regexp.MustCompile(`^(".*"|'.*'|\$\w+|\$\{\w+\}|%\w+%)$`)
)

// likelyMeaning says how an address without a scheme is written.
func likelyMeaning(address string) string {
	const advice = "this looks like a server's address: begin it with http:// for rqlite, postgres:// for PostgreSQL, or ./ for a file"
	address = strings.TrimPrefix(address, "//")
	switch {
	case withoutPassword(address) != address, strings.ContainsAny(address, ", "):
		return advice
	case postgresSign.MatchString(address):
		return advice + "; did you mean postgres://" + address + "?"
	}
	return advice + "; did you mean http://" + address + "?"
}

// checkExistingFile refuses the name of a file that exists, if it rather means a server.
func checkExistingFile(name string) error {
	info, err := os.Stat(name)
	if err != nil || !sureAddress.MatchString(name) || info.IsDir() {
		return nil
	}
	return usageError(likelyMeaning(name) + "\n  There is also a file of that name.")
}

// checkNewFile refuses a name that hardly means a file to be made, or under which none can be made.
func checkNewFile(name string) error {
	info, err := os.Stat(name)
	switch {
	case name == ":memory:":
		return usageError("an in-memory database ends with this command: give the path of a file")
	case err == nil && info.IsDir():
		return fmt.Errorf("%s is a folder: give the path of a file in it", withoutPassword(name))
	case err == nil:
		return nil
	case brokenURL.MatchString(name):
		return usageError("this looks like a URL, but would name a new file: write http://HOST or postgres://HOST for a server, and a file's path alone")
	case sureAddress.MatchString(name), likelyAddress.MatchString(name):
		return usageError(likelyMeaning(name))
	case withoutPassword(name) != name:
		return checkFolder(name, "of that file")
	case unexpanded.MatchString(name):
		return usagef("%s has quotes or a variable that no shell has replaced; if that is the file's name, begin it with ./", name)
	case hasStray(name):
		return usageError(strayText(name))
	}
	return checkFolder(name, filepath.Dir(name))
}

// checkFolder returns an error if the folder of a file is missing.
func checkFolder(file, shownAs string) error {
	info, err := os.Stat(filepath.Dir(file))
	if errors.Is(err, fs.ErrNotExist) || err == nil && !info.IsDir() {
		return fmt.Errorf("nothing was written: the folder %s does not exist; make it first", shownAs)
	}
	return nil
}
