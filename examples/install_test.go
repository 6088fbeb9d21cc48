//go:build extra && unix

package examples

import (
	"archive/zip"
	"bytes"
	"net"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
)

const (
	module = "github.com/quorate/quorate"
	// Each way of publishing has the same version, so that the build cache serves all but the first.
	version = "v0.0.1"
	// Builds that cannot take this module from the cache compile it faster this way.
	notInlined = "-gcflags=" + module + "/...=-l"
)

// newcomer is a user with an empty folder and an empty module cache. Quorate comes from this
// source tree and its dependencies from the real module cache, so nothing needs the network.
type newcomer struct {
	t     *testing.T
	dir   string
	env   []string
	proxy string // a directory in the layout of a module proxy
}

func arrive(t *testing.T) *newcomer {
	testkit.LongOnly(t)
	u := &newcomer{t: t, dir: t.TempDir(), env: os.Environ(), proxy: t.TempDir()}
	cache, bin := strings.TrimSpace(u.run("go env GOMODCACHE")), t.TempDir()
	u.env = append(u.env,
		"GOPROXY=file://"+u.proxy+",file://"+cache+"/cache/download", "GONOPROXY=none", "GOSUMDB=off", "GOTOOLCHAIN=local",
		"GOMODCACHE="+t.TempDir(), "GOFLAGS=-modcacherw -trimpath "+notInlined, "GOWORK=off", "GOBIN="+bin, "PATH="+bin+":"+os.Getenv("PATH"),
		"GIT_ALLOW_PROTOCOL=file", "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CONFIG_NOSYSTEM=1", "QUORATE_DB=")
	return u
}

func (u *newcomer) command(script string) *exec.Cmd {
	cmd := exec.CommandContext(u.t.Context(), "sh", "-ec", script)
	cmd.Dir, cmd.Env = u.dir, u.env
	return cmd
}

func (u *newcomer) run(script string) string {
	u.t.Helper()
	out, err := u.command(script).CombinedOutput()
	if err != nil {
		u.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

func write(t *testing.T, dir, name, text string) {
	t.Helper()
	name = filepath.Join(dir, name)
	must(t, os.MkdirAll(filepath.Dir(name), 0o755))
	must(t, os.WriteFile(name, []byte(text), 0o644))
}

// fromGit makes the go command clone Quorate from a local repository.
func (u *newcomer) fromGit() {
	if _, err := exec.LookPath("git"); err != nil {
		u.t.Skip("no git on PATH")
	}
	origin := &newcomer{t: u.t, dir: u.t.TempDir(), env: u.env}
	for name, text := range repository(u.t, "") {
		write(u.t, origin.dir, name, text)
	}
	origin.run("git init -q; git add .; git -c user.name=test -c user.email=test@example.com -c maintenance.auto=false commit -qm snapshot")
	origin.run("git tag " + version)
	u.env = append(u.env, "GONOPROXY="+module, "GIT_CONFIG_COUNT=1",
		"GIT_CONFIG_KEY_0=url.file://"+origin.dir+".insteadOf", "GIT_CONFIG_VALUE_0=https://"+module)
}

// fromZip makes the go command download Quorate as a module zip, which leaves out nested modules.
func (u *newcomer) fromZip() {
	files := repository(u.t, "")
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	for name, text := range files {
		dir := path.Dir(name)
		for dir != "." && files[dir+"/go.mod"] == "" {
			dir = path.Dir(dir)
		}
		if dir == "." {
			f, err := w.CreateHeader(&zip.FileHeader{Name: module + "@" + version + "/" + name})
			must(u.t, err)
			_, err = f.Write([]byte(text))
			must(u.t, err)
		}
	}
	must(u.t, w.Close())
	dir := filepath.Join(u.proxy, module, "@v")
	write(u.t, dir, "list", version)
	write(u.t, dir, version+".info", `{"Version":"`+version+`"}`)
	write(u.t, dir, version+".mod", files["go.mod"])
	write(u.t, dir, version+".zip", archive.String())
}

// besideClone moves the user to an empty folder beside a copy of this source tree.
func (u *newcomer) besideClone() {
	for name, text := range repository(u.t, "") {
		write(u.t, filepath.Join(u.dir, "quorate"), name, text)
	}
	u.dir = filepath.Join(u.dir, "shop")
	must(u.t, os.Mkdir(u.dir, 0o755))
}

func TestInstallAsTheReadmeSays(t *testing.T) {
	blocks := make(map[string][]string) // by language
	for _, block := range fenced.FindAllStringSubmatch(repository(t, "README.md")["README.md"], -1) {
		blocks[block[1]] = append(blocks[block[1]], block[2])
	}
	fromClone := blocks["sh"][2]
	storeProgram, jobProgram := blocks["go"][0], blocks["go"][2]
	lines := strings.SplitAfter(fromClone, "\n")
	published := lines[0] + "go install " + module + "/client/quorate@latest"

	for name, way := range map[string]struct {
		provide func(*newcomer)
		script  string
	}{
		"clone": {(*newcomer).besideClone, fromClone},
		"git":   {(*newcomer).fromGit, published},
		"zip":   {(*newcomer).fromZip, published},
	} {
		t.Run(name, func(t *testing.T) {
			u := arrive(t)
			way.provide(u)
			u.run(way.script)
			write(t, u.dir, "main.go", storeProgram)
			if out := u.run("go run -mod=mod ."); !strings.Contains(out, "\n10000 commits in ") || !strings.HasSuffix(out, "{tea 2}\n") {
				t.Errorf("the store program prints %q", out)
			}
			write(t, u.dir, "main.go", jobProgram)
			if out := u.run("go run -mod=mod ."); !strings.HasSuffix(out, "sent a mail to ann\n") {
				t.Errorf("the job program prints %q", out)
			}
			if out := u.run("quorate -db fleet.db jobs"); !strings.Contains(out, "welcome") || !strings.Contains(out, "done") {
				t.Errorf("the CLI lists %q", out)
			}
		})
	}
}

// In the tutorial, a go block is saved under the file name that precedes it, and a sh block is run. A console block
// is one command with parts of its output, which "…" separates. A text block is such output of the service. A diff block
// changes the workflow.
func TestInstallAndFollowTheTutorial(t *testing.T) {
	if _, err := exec.LookPath("curl"); err != nil {
		t.Skip("no curl on PATH")
	}
	u := arrive(t)
	u.fromZip()
	u.env = append(u.env, "no_proxy=127.0.0.1")
	page := strings.ReplaceAll(repository(t, "tutorial.md")["docs/tutorial.md"], "127.0.0.1:8081", freeAddress(t))
	fileName := regexp.MustCompile("`(\\w+\\.go)`:\n\n$")
	receipt, lastID := regexp.MustCompile(`"ID":"([^"]+)"`), ""
	killService, checked := func() {}, 0
	defer func() { killService() }()
	for _, at := range fenced.FindAllStringSubmatchIndex(page, -1) {
		switch text := page[at[4]:at[5]]; page[at[2]:at[3]] {
		case "go":
			name := fileName.FindStringSubmatch(page[:at[0]])
			if name == nil {
				t.Fatalf("no file name for:\n%s", text)
			}
			write(t, u.dir, name[1], text)
		case "diff":
			u.patch("refund.go", text)
		case "sh":
			u.run(text)
		case "text":
			u.await("cat service.log", text)
			checked++
		case "console":
			command, want, _ := strings.Cut(strings.TrimPrefix(text, "$ "), "\n")
			if command == "./shop" {
				killService()
				write(t, u.dir, "service.log", "")
				service := u.command("exec ./shop >>service.log 2>&1")
				must(t, service.Start())
				killService = func() { _ = service.Process.Kill(); _ = service.Wait() }
				command = "cat service.log"
			}
			out := u.await(strings.ReplaceAll(command, "THE_ID", lastID), want)
			if id := receipt.FindStringSubmatch(out); id != nil {
				lastID = id[1]
			}
			checked++
		}
	}
	if checked < 10 {
		t.Errorf("checked only %d outputs", checked)
	}
}

// patch changes a file by a diff that has one hunk and no header.
func (u *newcomer) patch(name, diff string) {
	u.t.Helper()
	var before, after string
	for line := range strings.Lines(diff) {
		if line[0] != '+' {
			before += line[1:]
		}
		if line[0] != '-' {
			after += line[1:]
		}
	}
	text := u.run("cat " + name)
	if n := strings.Count(text, before); n != 1 {
		u.t.Fatalf("%s has %d places for this change:\n%s", name, n, diff)
	}
	write(u.t, u.dir, name, strings.Replace(text, before, after, 1))
}

// freeAddress returns an address on which nothing listens, since the tutorial's own may be taken.
func freeAddress(t *testing.T) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer listener.Close()
	return listener.Addr().String()
}

// await repeats a command until it prints what the page shows, apart from white space, and returns that output.
func (u *newcomer) await(command, want string) string {
	u.t.Helper()
	squeeze := func(s string) string { return strings.Join(strings.Fields(s), "") }
	pattern := regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(squeeze(want)), "…", ".*"))
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(200 * time.Millisecond) {
		out, err := u.command(command).CombinedOutput()
		if err == nil && pattern.MatchString(squeeze(string(out))) {
			return string(out)
		}
		if time.Now().After(deadline) {
			u.t.Fatalf("%s: %v\n%s\nwant:\n%s", command, err, out, want)
		}
	}
}
