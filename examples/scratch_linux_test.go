//go:build extra

package examples

import (
	"bufio"
	"context"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// scratch is a read-only root that has static programs and the writable folder /data, but no /tmp,
// /proc, /dev or /etc.
type scratch struct {
	t    *testing.T
	ctx  context.Context
	root string
}

func newScratch(t *testing.T, packages ...string) scratch {
	root := t.TempDir()
	testkit.Mount(t, "tmpfs", root, "tmpfs", 0, "")
	build := exec.Command("go", append([]string{"build", notInlined, "-ldflags=-s -w", "-o", root}, packages...)...)
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	data := filepath.Join(root, "data")
	must(t, os.Mkdir(data, 0o755))
	testkit.Mount(t, t.TempDir(), data, "", syscall.MS_BIND, "")
	must(t, syscall.Mount("", root, "", syscall.MS_REMOUNT|syscall.MS_RDONLY, ""))
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(cancel)
	return scratch{t, ctx, root}
}

func (s scratch) command(line string) *exec.Cmd {
	words := strings.Fields(line)
	cmd := exec.CommandContext(s.ctx, "/"+words[0], words[1:]...)
	cmd.Dir, cmd.Env, cmd.SysProcAttr = "/data", []string{}, &syscall.SysProcAttr{Chroot: s.root}
	return cmd
}

func (s scratch) expect(line, want string) {
	s.t.Helper()
	if out, err := s.command(line).CombinedOutput(); err != nil || !strings.Contains(string(out), want) {
		s.t.Fatalf("%s: %v, want %q in:\n%s", line, err, want, out)
	}
}

// serveOrders starts examples/order, and returns it with its URL.
func (s scratch) serveOrders() (*exec.Cmd, string) {
	cmd := s.command("order -listen 127.0.0.1:0")
	log, err := cmd.StderrPipe()
	must(s.t, err)
	must(s.t, cmd.Start())
	line, _ := bufio.NewReader(log).ReadString('\n')
	_, address, ok := strings.Cut(strings.TrimSpace(line), "listening on ")
	if !ok {
		s.t.Fatal(line)
	}
	go io.Copy(os.Stderr, log)
	return cmd, "http://" + address
}

// request returns the status and the body.
func (s scratch) request(method, url, body string) string {
	req, err := http.NewRequestWithContext(s.ctx, method, url, strings.NewReader(body))
	must(s.t, err)
	req.Close = true
	res, err := http.DefaultClient.Do(req)
	must(s.t, err)
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	must(s.t, err)
	return res.Status + string(text)
}

func TestProgramsRunInAnEmptyRoot(t *testing.T) {
	testkit.LongOnly(t)
	testkit.WithOwnMounts(t, func() {
		s := newScratch(t, "./first", "./order", "../client/quorate")
		s.expect("first", "sent a mail to ann")

		server, url := s.serveOrders()
		post := func(path, body string) {
			if got := s.request("POST", url+path, body); !strings.HasPrefix(got, "202") {
				t.Fatalf("POST %s: %s", path, got)
			}
		}
		await := func(want string) {
			for !strings.Contains(s.request("GET", url+"/orders/o-17", ""), want) {
				time.Sleep(20 * time.Millisecond)
			}
		}
		// SQLite wants a temporary file to replace a large state by one of the same size.
		for _, letter := range "abcde" {
			item := strings.Repeat(string(letter), 100_000)
			post("/orders/o-17", `{"item":"`+item+`"}`)
			await(item)
		}
		must(t, server.Process.Signal(syscall.SIGTERM))
		must(t, server.Wait())

		server, url = s.serveOrders()
		post("/orders/o-17/payment", "")
		await(`"outcome":"paid"`)
		s.expect("quorate -db orders.db backup backup.db", "backup.db")
		must(t, server.Process.Signal(syscall.SIGTERM))
		must(t, server.Wait())

		s.expect("quorate copy orders.db copy.db", "verified")
		s.expect("quorate -db backup.db check", "")
		s.expect("quorate -db copy.db list", "o-17")
	})
}
