//go:build extra

package monitor_test

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"sync"
	"testing"
)

// tab is a page in a real browser without a window, driven through a pipe by the protocol that its
// developer tools speak.
type tab struct {
	t       *testing.T
	to      io.Writer
	session string

	mu       sync.Mutex
	last     int
	answers  map[int]chan answer
	loaded   chan struct{}
	problems []string // what the browser has complained of
}

type answer struct {
	ID     int
	Method string
	Params json.RawMessage
	Result json.RawMessage
	Error  *struct{ Message string }
}

// browse starts the browser, or skips the test if there is none.
func browse(t *testing.T) *tab {
	t.Helper()
	var path string
	for _, name := range []string{os.Getenv("CHROMIUM"), "chromium", "chromium-browser", "google-chrome"} {
		if found, err := exec.LookPath(name); path == "" && err == nil {
			path = found
		}
	}
	if path == "" {
		t.Skip("no chromium: install Debian's chromium, or set CHROMIUM to the path of a browser like it, to run this")
	}
	theirs, to, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	from, theirs2, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(path, "--headless=new", "--remote-debugging-pipe", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
		"--no-first-run", "--disable-background-networking", "--user-data-dir="+t.TempDir(), "about:blank")
	cmd.ExtraFiles = []*os.File{theirs, theirs2} // it expects them as 3 and 4
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	theirs.Close()
	theirs2.Close()
	b := &tab{t: t, to: to, answers: make(map[int]chan answer), loaded: make(chan struct{}, 100)}
	read := make(chan struct{})
	go func() {
		defer close(read)
		b.read(from)
	}()
	t.Cleanup(func() {
		b.session = ""
		b.do("Browser.close", nil, nil)
		<-read
		_ = cmd.Wait()
		to.Close()
		from.Close()
	})
	var target struct{ TargetID string }
	b.do("Target.createTarget", map[string]any{"url": "about:blank"}, &target)
	var attached struct{ SessionID string }
	b.do("Target.attachToTarget", map[string]any{"targetId": target.TargetID, "flatten": true}, &attached)
	b.session = attached.SessionID
	for _, domain := range []string{"Page", "Runtime", "Log"} {
		b.do(domain+".enable", nil, nil)
	}
	return b
}

func (b *tab) read(from io.Reader) {
	in := bufio.NewReader(from)
	for {
		text, err := in.ReadBytes(0)
		if err != nil {
			b.mu.Lock()
			defer b.mu.Unlock()
			for _, waits := range b.answers {
				close(waits)
			}
			b.answers = nil
			return
		}
		var a answer
		_ = json.Unmarshal(bytes.TrimSuffix(text, []byte{0}), &a)
		b.mu.Lock()
		switch {
		case a.ID != 0:
			b.answers[a.ID] <- a
			delete(b.answers, a.ID)
		case a.Method == "Page.loadEventFired", a.Method == "Page.frameNavigated" && bytes.Contains(a.Params, []byte("BackForwardCacheRestore")):
			b.loaded <- struct{}{}
		case a.Method == "Runtime.exceptionThrown", a.Method == "Log.entryAdded", a.Method == "Runtime.consoleAPICalled":
			b.problems = append(b.problems, string(a.Params))
		}
		b.mu.Unlock()
	}
}

// do carries out one command of the protocol.
func (b *tab) do(method string, params map[string]any, result any) {
	b.t.Helper()
	waits := make(chan answer, 1)
	b.mu.Lock()
	if b.answers == nil {
		b.mu.Unlock()
		b.t.Fatal("the browser has ended")
	}
	b.last++
	b.answers[b.last] = waits
	command := map[string]any{"id": b.last, "method": method, "params": params}
	if params == nil {
		delete(command, "params")
	}
	if b.session != "" {
		command["sessionId"] = b.session
	}
	text, err := json.Marshal(command)
	if err == nil {
		_, err = b.to.Write(append(text, 0))
	}
	b.mu.Unlock()
	if err != nil {
		b.t.Fatal(err)
	}
	a, ok := <-waits
	if !ok && method != "Browser.close" || a.Error != nil {
		b.t.Fatalf("%s: %+v", method, a.Error)
	}
	if result != nil {
		if err := json.Unmarshal(a.Result, result); err != nil {
			b.t.Fatal(err)
		}
	}
}

// open goes to an address and waits for the page.
func (b *tab) open(url string) {
	b.t.Helper()
	b.do("Page.navigate", map[string]any{"url": url}, nil)
	<-b.loaded
}

// js returns what a script returns, which may be a promise.
func (b *tab) js(script string) any {
	b.t.Helper()
	var out struct {
		Result           struct{ Value any }
		ExceptionDetails any
	}
	b.do("Runtime.evaluate", map[string]any{"expression": script, "awaitPromise": true, "returnByValue": true}, &out)
	if out.ExceptionDetails != nil {
		b.t.Fatalf("%.200s: %v", script, out.ExceptionDetails)
	}
	return out.Result.Value
}

// text returns what can be read on the page.
func (b *tab) text() string { b.t.Helper(); return fmt.Sprint(b.js("document.body.innerText")) }

// click presses the first link or button with this text, and waits for the page that it leads to.
func (b *tab) click(name string) {
	b.t.Helper()
	if b.js(fmt.Sprintf(`(() => { const e = [...document.querySelectorAll("a, button")].find(e => e.innerText.trim() === %q); e?.click(); return !!e })()`, name)) != true {
		b.t.Fatalf("there is no %q on the page:\n%s", name, b.text())
	}
	<-b.loaded
}

// complaints returns what the browser has complained of.
func (b *tab) complaints() []string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.problems)
}
