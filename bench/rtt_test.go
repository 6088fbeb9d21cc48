//go:build extra

package main

import (
	"encoding/json"
	"encoding/xml"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/delay"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestPiecesOfARequestAreDelayedOnce(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		conn, began := delay.Wrap(near, time.Second), time.Now()
		defer conn.Close()
		for piece := []byte("a"); piece[0] <= 'c'; piece[0]++ {
			if _, err := conn.Write(piece); err != nil {
				t.Fatal(err)
			}
		}
		got := make([]byte, 3)
		if _, err := io.ReadFull(far, got); err != nil || string(got) != "abc" || time.Since(began) != time.Second {
			t.Errorf("read %q after %v: %v", got, time.Since(began), err)
		}
		conn.Close()
		if _, err := conn.Write(got); err == nil {
			t.Error("wrote to a closed connection")
		}
	})
}

func TestDelayReachesTheModesAndTheChart(t *testing.T) {
	for engine, modes := range map[string]string{"rqlite": "gorqlite,actor", "postgres": "sync-pool,actor"} {
		t.Run(engine, func(t *testing.T) {
			if engine == "postgres" {
				postgrestest.Require(t)
			}
			t.Setenv("RQLITED", filepath.Join(t.TempDir(), "none"))
			path := filepath.Join(t.TempDir(), "chart.svg")
			code, out, errs := bench(t, quick("-engine", engine, "-mode", modes, "-op", "commit", "-callers", "1", "-rtt", "0,5ms", "-svg", path, "-json")...)
			if code != 0 {
				t.Fatalf("exit status %d: %s", code, errs)
			}
			image, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			var chart struct {
				Bars []struct {
					Mode  string `xml:"class,attr"`
					Width int    `xml:"width,attr"`
				} `xml:"g>rect"`
			}
			if err := xml.Unmarshal(image, &chart); err != nil || len(chart.Bars) != 4 {
				t.Fatalf("%v in\n%s", err, image)
			}
			lines, longest := json.NewDecoder(strings.NewReader(out)), 0
			for i, rtt := range []float64{0, 0, 5, 5} {
				var l line
				// The histogram rounds by up to 1 %.
				if err := lines.Decode(&l); err != nil || l.RTT != rtt || l.P50 < 0.99*rtt || l.Mode != chart.Bars[i].Mode {
					t.Errorf("%v, line %+v, bar %+v", err, l, chart.Bars[i])
				}
				longest = max(longest, chart.Bars[i].Width)
			}
			if longest != barLongest {
				t.Errorf("the longest bar has %d pixels", longest)
			}
		})
	}
}

func TestDistanceBetweenNodesDelaysEveryCommit(t *testing.T) {
	testkit.Slow(t)
	path := filepath.Join(t.TempDir(), "chart.svg")
	code, out, errs := bench(t, quick("-engine", "rqlite", "-mode", "bare,actor", "-op", "commit", "-callers", "1", "-node-rtt", "0,10ms", "-svg", path, "-json")...)
	if code != 0 {
		t.Fatalf("exit status %d: %s", code, errs)
	}
	lines := json.NewDecoder(strings.NewReader(out))
	for _, rtt := range []float64{0, 0, 10, 10} {
		var l line
		if err := lines.Decode(&l); err != nil || l.NodeRTT != rtt || l.P50 < 0.99*rtt {
			t.Errorf("%v, line %+v", err, l)
		}
	}
	if image, err := os.ReadFile(path); err != nil || !strings.Contains(string(image), ">10 ms<") {
		t.Errorf("%v, the chart lacks the distance:\n%s", err, image)
	}
}
