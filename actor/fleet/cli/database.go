package cli

import (
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

// database is a DATABASE argument. Exactly one of file, nodes and server is set.
type database struct {
	file     string
	nodes    []string // of rqlite
	server   string   // a connection string for PostgreSQL
	readOnly bool     // the name says so, by mode=ro
}

var (
	urlScheme     = regexp.MustCompile(`^(?i:jdbc:)?([a-zA-Z][a-zA-Z0-9]*)(?:\+\w+)?:`) // also as JDBC and SQLAlchemy write it
	libpqSettings = regexp.MustCompile(`^([a-z_]+\s*=.*\s)?(host|hostaddr|port|dbname|user|service)\s*=`)
	adoSettings   = regexp.MustCompile(`(?i)^(host|server|data source|database|port|user ?(id|name)|password)\s*=[^\s;']*\s*;`)
)

// parseDatabase reads the ways in which people name a database. The name of an existing file is
// that file, unless it is surely an address. No error contains a password.
func parseDatabase(text string) (database, error) {
	if exists(text) {
		return database{file: text}, checkExistingFile(text)
	}
	text, readOnly := cutReadOnly(strings.TrimSpace(text))
	db, err := parseName(text)
	db.readOnly = db.readOnly || readOnly
	return db, err
}

var (
	readOnlyFirst = regexp.MustCompile(`([?&])mode=ro&`)
	readOnlyLast  = regexp.MustCompile(`(?:[?&]|\s+)mode=ro($|[,\s])`)
)

// cutReadOnly removes mode=ro from the parameters of a name, since it means nothing to a server.
func cutReadOnly(text string) (rest string, found bool) {
	rest = readOnlyFirst.ReplaceAllString(text, "$1")
	rest = readOnlyLast.ReplaceAllString(rest, "$1")
	return rest, rest != text
}

func parseName(text string) (database, error) {
	scheme, rest := "", text
	if m := urlScheme.FindStringSubmatch(text); m != nil {
		scheme, rest = strings.ToLower(m[1]), text[len(m[0]):]
	}
	switch {
	case text == "":
		return database{}, usageError("the name of the database is empty")
	case scheme == "sqlite" || scheme == "sqlite3" || scheme == "file":
		return parseFileURI(scheme, rest)
	case adoSettings.MatchString(text):
		return database{}, usageError("connection strings with semicolons are not supported: write 'host=… dbname=… user=…', or postgres://…")
	case libpqSettings.MatchString(text):
		return database{server: text}, nil
	case scheme == "" || !strings.HasPrefix(rest, "//"):
		if home, err := os.UserHomeDir(); err == nil && strings.HasPrefix(text, "~/") { // shells leave -db=~/x alone
			text = filepath.Join(home, text[2:])
		}
		return database{file: text}, checkExistingFile(text)
	case scheme == "http" || scheme == "https":
		return database{nodes: strings.FieldsFunc(text, func(r rune) bool { return r == ',' || unicode.IsSpace(r) })}, nil
	case scheme == "postgres" || scheme == "postgresql":
		return database{server: "postgres:" + rest}, nil
	}
	return database{}, usagef("a database cannot begin with %s://: give the path of a SQLite file, http://…, or postgres://…", scheme)
}

// parseFileURI reads what follows "file:" or "sqlite:". Parameters other than the mode tune the
// application's own connection, and do not change which database is meant.
func parseFileURI(scheme, rest string) (database, error) {
	path, query, _ := strings.Cut(rest, "?")
	path, pathErr := url.PathUnescape(path)
	params, queryErr := url.ParseQuery(query)
	if strings.HasPrefix(path, "//localhost/") {
		path = strings.TrimPrefix(path, "//localhost")
	} else if after, ok := strings.CutPrefix(path, "//"); ok {
		path = after
		// sqlite:///x is the relative path x for SQLAlchemy, and /x for most other tools.
		if relative, ok := strings.CutPrefix(path, "/"); ok && scheme != "file" && exists(relative) {
			if exists(path) && !isSameFile(path, relative) {
				return database{}, usagef("this may mean %s or ./%s, and both exist: give the path alone", path, relative)
			}
			path = relative
		}
	}
	if drive, ok := strings.CutPrefix(path, "/"); ok && strings.HasSuffix(filepath.VolumeName(drive), ":") {
		path = drive // file:///C:/x on Windows
	}
	switch {
	case pathErr != nil || queryErr != nil || path == "":
		return database{}, usagef("the %s: URI cannot be read: give the path of the file alone", scheme)
	case path == ":memory:" || params.Get("mode") == "memory" || params.Get("vfs") == "memdb":
		return database{}, usageError("an in-memory database cannot be opened from another process")
	}
	return database{file: path, readOnly: params.Get("mode") == "ro" || params.Get("immutable") == "1"}, nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func isSameFile(a, b string) bool {
	x, errA := os.Stat(a)
	y, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(x, y)
}

// access is what a command does to a database.
type access int

const (
	reading  access = iota
	writing         // to a database that exists
	creating        // a SQLite file is created if it is missing
)

// sourceOf returns what opens a database.
func (c *call) sourceOf(text string, a access) (engine.Source, error) {
	return c.loggingSourceOf(text, a, slog.New(slog.DiscardHandler))
}

func (c *call) loggingSourceOf(text string, a access, log *slog.Logger) (engine.Source, error) {
	db, err := parseDatabase(text)
	if err != nil {
		return nil, err
	}
	switch {
	case db.readOnly && a != reading:
		return nil, usageError("this command writes, and the URI of the database says read-only")
	case db.nodes != nil:
		return c.cluster(db.nodes, log), nil
	case db.server != "":
		return postgres.Server(db.server, postgres.WithLogger(log), postgres.WithRetryTimeout(5*time.Second)), nil
	case withoutPassword(db.file) != db.file && !exists(db.file):
		// A mistyped connection string must not reach an error message, or become the name of a file.
		return nil, noDatabase(db.file)
	case a == reading:
		return sqlite.File(db.file, sqlite.WithReadOnly(), sqlite.WithLogger(log)), nil
	case a == writing:
		return sqlite.File(db.file, sqlite.WithMustExist(), sqlite.WithLogger(log)), nil
	}
	if err := checkNewFile(db.file); err != nil {
		return nil, err
	}
	return sqlite.File(db.file, sqlite.WithLogger(log)), nil
}

// isSame reports whether two arguments surely name one database.
func (db database) isSame(other database) bool {
	sameServer := db.server != "" && db.server == other.server
	sharesNode := slices.ContainsFunc(db.nodes, func(node string) bool { return slices.Contains(other.nodes, node) })
	return isSameFile(db.file, other.file) || sameServer || sharesNode
}

var (
	secretSetting = regexp.MustCompile(`(?is):.*@|(pass|pwd|secret|token|key)\w*\s*[=:]`)
	harmlessQuery = regexp.MustCompile(`^((search_path|sslmode|trusted_owners|mode|cache)=[\w,-]*(&|$))*$`)
)

// withoutPassword returns text, or a placeholder if it may be a connection string with a credential.
func withoutPassword(text string) string {
	address, query, _ := strings.Cut(text, "?")
	if secretSetting.MatchString(text) || strings.Contains(address, ":") && !harmlessQuery.MatchString(query) {
		return "DATABASE"
	}
	return text
}
