package compat

import (
	"bytes"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/base/scrub"
)

const (
	// Newest is the commit of the newest release.
	Newest = "a181a70e"
	// ThisTree stands for the working tree where a release is named.
	ThisTree = "tree"

	// compareVariable chooses the pair: EARLIER..LATER, or EARLIER alone for a comparison with this tree.
	compareVariable = "QUORATE_COMPARE"
)

// A Pair is the two trees whose behavior is compared. Each is a commit or ThisTree.
type Pair struct{ Earlier, Later string }

func (p Pair) String() string { return p.Earlier + ".." + p.Later }

// Compared returns the pair that QUORATE_COMPARE names, or else the newest release and this tree.
func Compared(t testing.TB) Pair {
	t.Helper()
	chosen := os.Getenv(compareVariable)
	if chosen == "" {
		return Pair{Newest, ThisTree}
	}
	earlier, later, both := strings.Cut(chosen, "..")
	if !both {
		later = ThisTree
	}
	// Unpack would skip the test, and a mistyped commit would then look like a pass.
	for _, release := range []string{earlier, later} {
		if release != ThisTree && !inHistory(t, release) {
			t.Fatalf("%s=%s: git knows no commit %q here", compareVariable, chosen, release)
		}
	}
	return Pair{earlier, later}
}

// Tree returns the root of the module as a release has it. For ThisTree that is the working tree, which must not be changed.
func Tree(t testing.TB, release string) string {
	t.Helper()
	if release == ThisTree {
		return root(t)
	}
	return Unpack(t, release)
}

// Unpack returns a temporary folder with the tree of a release. It skips the test if git's history lacks the release.
func Unpack(t testing.TB, release string) string {
	t.Helper()
	if !inHistory(t, release) {
		t.Skipf("git has no history with release %s here", release)
	}
	archive := filepath.Join(t.TempDir(), "release.tar")
	RunTool(t, root(t), "git", "archive", "-o", archive, release)
	tree := t.TempDir()
	RunTool(t, tree, "tar", "-x", "-f", archive)
	check(t, os.Remove(archive))
	return tree
}

// ReleasesFrom returns the releases that a commit is or comes before. ThisTree comes before none.
func ReleasesFrom(t testing.TB, commit string) []string {
	t.Helper()
	if commit == ThisTree {
		return nil
	}
	baselines, err := os.ReadDir(testdata(t))
	check(t, err)
	var releases []string
	for _, baseline := range baselines {
		if baseline.IsDir() && gitAgrees(t, "merge-base", "--is-ancestor", commit, baseline.Name()) {
			releases = append(releases, baseline.Name())
		}
	}
	return releases
}

// Build compiles the main package at a path within a tree, such as "./client/quorate", and returns the program.
func Build(t testing.TB, tree, pkg string) string {
	t.Helper()
	program := filepath.Join(t.TempDir(), filepath.Base(pkg))
	RunTool(t, tree, "go", "build", "-o", program, pkg)
	return program
}

// RunTool runs a tool in a folder, and ends the test with its output if it fails.
func RunTool(t testing.TB, dir, tool string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), tool, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s in %s: %v\n%s", withoutPasswords(cmd.Args), dir, err, bytes.TrimSpace(out))
	}
}

// withoutPasswords returns a command line without the passwords of its URLs.
func withoutPasswords(args []string) string {
	var passwords []string
	for _, arg := range args {
		if u, err := url.Parse(arg); err == nil {
			password, _ := u.User.Password()
			passwords = append(passwords, password, u.Query().Get("password"))
		}
	}
	return scrub.New(passwords...).Text(strings.Join(args, " "))
}

func inHistory(t testing.TB, release string) bool {
	return gitAgrees(t, "cat-file", "-e", release+"^{commit}")
}

func gitAgrees(t testing.TB, args ...string) bool {
	cmd := exec.CommandContext(t.Context(), "git", args...)
	cmd.Dir = root(t)
	return cmd.Run() == nil
}

// root returns the root of the working tree.
func root(t testing.TB) string {
	t.Helper()
	dir, err := filepath.Abs(filepath.Join(testdata(t), "..", "..", "..", ".."))
	check(t, err)
	return dir
}
