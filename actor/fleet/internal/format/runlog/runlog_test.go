package runlog

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

// Runs in flight and other services hold these texts.
func TestStoredNamesAndKeys(t *testing.T) {
	for want, got := range map[string]string{
		"pay":                               Name(Step, "pay", 1),
		"pay#2":                             Name(Sleep, "pay", 2),
		"pay##2":                            Name(Step, "pay#2", 1),
		"pay#undo#3":                        Name(Undo, "pay", 3),
		"pay#change":                        Name(Change, "pay", 1),
		"9ae5d632d04a9135d710f58023ccdd86/": KeyPrefix("trip", "rome", "event"),
	} {
		if got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

const storedRow = `{"name":"pay","kind":"step","state":"done","began":1,"ended":2,"due":3,"attempts":4,"forgiven":1,"child":"c","event":"e","error":{"text":"a: b","causes":["b"]},"value":[12345678901234567890]}`

func TestStoredRow(t *testing.T) {
	e, err := Decode(1, storedRow)
	if err != nil || e.encode() != storedRow {
		t.Errorf("%+v, %v", e, err)
	}
}

func TestErrorMatchesSentinels(t *testing.T) {
	long := errors.New(strings.Repeat("é\xff", 5000))
	inner := NewError(errors.Join(fmt.Errorf("read: %w", io.EOF), long, engine.ErrNotApplied))
	outer := NewError(fmt.Errorf("child: %w", inner))
	for target, want := range map[error]bool{io.EOF: true, long: true, io.ErrUnexpectedEOF: false, engine.ErrNotApplied: false} {
		if errors.Is(outer, target) != want || len(outer.Text) > maxText {
			t.Errorf("%.20q: want %t; the text has %d bytes", target, want, len(outer.Text))
		}
	}
}

func FuzzDecode(f *testing.F) {
	for _, row := range []string{storedRow, `null`, `{"kind":"step","state":"failed"}`, `{"kind":"input","state":"done"}`, `{"kind":"step","state":"done","shape":".Ab-_."}`} {
		f.Add(row)
	}
	f.Fuzz(func(t *testing.T, row string) {
		e, err := Decode(1, row)
		if err != nil {
			return
		}
		if again, err := Decode(1, e.encode()); err != nil || again.encode() != e.encode() || again.Shape != e.Shape {
			t.Errorf("%s does not decode to itself: %v", e.encode(), err)
		}
		if e.Kind == "" || e.Kind == Input || e.State == Failed && e.Error == nil {
			t.Errorf("accepted %+v", e)
		}
	})
}
