package statejson_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"log/slog"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// recordings hold the texts of the cases that made the round trip with release 0.8, by the version of Go that built it.
// The last one is for the rules of this Go.
var recordings = []string{"testdata/0.8-go1.26.json.gz"}

type recorded struct {
	Text string
	// IsLucky tells that other values of the type did not make the round trip, so its stored form may change.
	IsLucky bool `json:",omitempty"`
}

var record = flag.Bool("record", false, "write the recording for this version of Go")

// TestRecordForms makes a recording. After adding cases, copy the files forms_*.go and testdata into a checkout of
// release 0.8, run this test there with -record and each version of Go, and copy testdata back.
func TestRecordForms(t *testing.T) {
	if !*record {
		t.Skip("needs -record")
	}
	texts := make(map[string]recorded)
	for c := range formCases() {
		roundTrip := func(seed uint64) (string, bool) {
			text, err := strictjson.Marshal(c.argument(c.value(seed)))
			return text, err == nil && readsAs(text, c.value(seed)) == nil
		}
		isLucky := false
		for seed := range uint64(10) {
			_, ok := roundTrip(seed)
			isLucky = isLucky || !ok
		}
		if text, ok := roundTrip(0); ok {
			texts[c.name] = recorded{text, isLucky}
		}
	}
	var file bytes.Buffer
	w := gzip.NewWriter(&file)
	if err := errors.Join(json.NewEncoder(w).Encode(texts), w.Close()); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(recordings[len(recordings)-1], file.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

func readRecording(t *testing.T, name string) (texts map[string]recorded) {
	file, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	r, err := gzip.NewReader(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	if err := json.NewDecoder(r).Decode(&texts); err != nil {
		t.Fatal(err)
	}
	return texts
}

// warningsByType outlives each test, because a process warns only once of a type.
var warningsByType = make(map[string]int)

func recordWarnings(t *testing.T) map[string]int {
	logger, output, flags := slog.Default(), log.Writer(), log.Flags()
	t.Cleanup(func() {
		slog.SetDefault(logger)
		log.SetOutput(output)
		log.SetFlags(flags)
	})
	count := func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == "type" {
			warningsByType[a.Value.String()]++
		}
		return a
	}
	slog.SetDefault(slog.New(slog.NewTextHandler(io.Discard, &slog.HandlerOptions{ReplaceAttr: count})))
	return warningsByType
}

var errChanged = errors.New("the value has changed")

// readsAs returns an error unless text decodes to the value that want points to.
func readsAs(text string, want any) error {
	got := reflect.New(reflect.TypeOf(want).Elem()).Interface()
	if err := strictjson.Unmarshal(text, got); err != nil {
		return err
	}
	if !reflect.DeepEqual(got, want) {
		return fmt.Errorf("%w: %s gives %+v, want %+v", errChanged, text, got, want)
	}
	return nil
}

// checkChange replaces a stored state, to which another program has added a field. It reports whether that was accepted.
func (c formCase) checkChange(t *testing.T, stored string, next any) bool {
	t.Helper()
	const added = `{"Added":1,`
	text, err := statejson.New(c.t).Encode(added+stored[1:], new(string), next)
	if err != nil {
		return false
	}
	if err := readsAs(text, next); err != nil || !strings.HasPrefix(text, added) {
		t.Errorf("%s: the change of %s to %s: %v", c.name, stored, text, err)
	}
	return true
}

func TestGeneratedValuesComeBackOrAreReported(t *testing.T) {
	testkit.Slow(t)
	warnings := recordWarnings(t)
	var equal, refused, reported, changes int
	for c := range formCases() {
		isV1 := strings.HasPrefix(c.name, "v1")
		for seed := range uint64(testkit.Size(3, 30)) {
			value := c.value(seed)
			text, err := strictjson.Marshal(c.argument(value))
			if err != nil {
				refused++
				if isV1 || !strings.Contains(err.Error(), "MarshalJSONTo") && !isFormatError(err) {
					t.Errorf("%s, seed %d: %v", c.name, seed, err)
				}
				continue
			}
			err = readsAs(text, value)
			// Only a type with a method for a single direction may come back changed, as with encoding/json.
			mayChange := strings.HasPrefix(c.name, "only") && warnings[c.t.String()] == 1
			// Go 1.26 calls UnmarshalText, but not the AppendText that belongs to it.
			mayFail := len(recordings) == 1 && strings.HasPrefix(c.name, "append")
			switch {
			case err == nil:
				equal++
				if c.checkChange(t, text, c.value(seed+1)) {
					changes++
				} else if isV1 {
					t.Errorf("%s, seed %d: a change is refused", c.name, seed)
				}
			case mayChange, mayFail && !errors.Is(err, errChanged):
				reported++
			default:
				t.Errorf("%s, seed %d: %v", c.name, seed, err)
			}
		}
		if n := warnings[c.t.String()]; n > 1 || isV1 && n > 0 {
			t.Errorf("%s has %d warnings", c.name, n)
		}
	}
	t.Logf("%d values came back, %d were refused and %d reported; %d changes were stored", equal, refused, reported, changes)
	if equal < 5000 || changes < equal*9/10 {
		t.Error("too few values were stored")
	}
}

// isFormatError reports whether encoding/json has refused the tag option format, as it does in Go 1.27.
func isFormatError(err error) bool { return err != nil && strings.Contains(err.Error(), "`format`") }

func TestValuesOfRelease08AreStillRead(t *testing.T) {
	testkit.Slow(t)
	recordWarnings(t)
	for i, name := range recordings {
		texts, found := readRecording(t, name), 0
		isSameGo := i == len(recordings)-1
		for c := range formCases() {
			entry, ok := texts[c.name]
			if !ok {
				continue
			}
			found++
			hasV2Marshaler := strings.HasPrefix(c.name, "v2") || strings.HasPrefix(c.name, "only to") || strings.HasPrefix(c.name, "only append")
			stored, keepsForm := entry.Text, isSameGo && !entry.IsLucky && !hasV2Marshaler
			err := readsAs(stored, c.value(0))
			if err != nil {
				t.Errorf("%s, %s: %v", name, c.name, err)
			}
			c.checkChange(t, stored, c.value(1))
			if text, err := strictjson.Marshal(c.argument(c.value(0))); keepsForm && text != stored {
				t.Errorf("%s, %s: written as %s, %v; was %s", name, c.name, text, err, stored)
			}
		}
		if found != len(texts) || found < 1500 {
			t.Errorf("%s: %d of %d texts have a case", name, found, len(texts))
		}
		t.Logf("%s has %d texts", name, found)
	}
}
