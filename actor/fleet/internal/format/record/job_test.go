package record

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// FuzzJobRecord reads any text as the record of a job, and then keeps that text as a job's input and error.
func FuzzJobRecord(f *testing.F) {
	f.Add(`{"attempts":2,"sent":1767225600000,"errors":["down"],"input":{"$value":1},"key":"k","meta":{"quorate_unique":true}}`)
	f.Add(`{"input":null,"key":"k","meta":7}`)
	f.Fuzz(func(t *testing.T, text string) {
		x := New("job", "j")
		End(x, store.StatusFailed, Failed, "")
		if x.History.Set(jobKey, json.RawMessage(text)) == nil {
			job, _ := JobOf(x)
			if start, ok := job.StartAgain(); ok && IsUnique(&start) {
				t.Errorf("a mended job is unique: %s", start.Meta.Raw())
			}
		}

		input, err := store.ParseObject(text)
		if err != nil {
			return
		}
		x.History = store.Object{}
		KeepJob(x, JobEnd{Start: &store.Event{ID: "k", Data: input}, Attempts: 3, Errors: []string{text}}, 1<<30)
		job, found := JobOf(x)
		if !found || job.Attempts != 3 || len(job.Errors) != 1 {
			t.Fatalf("the record is %s", x.History.Raw())
		}
		if start, ok := job.StartAgain(); ok && (start.Data.Raw() != input.Raw() || MendsOf(&start) != 1) {
			t.Errorf("%s runs again as %+v", text, start)
		}
	})
}

// FuzzReadEarlierJob reads any text as a row of the history. What it accepts has to make a row that tells the same.
func FuzzReadEarlierJob(f *testing.F) {
	f.Add(`{"status":"FAILED","error":"no \"route\"\n","context":{},"history":{"quorate_job":{"attempts":2,"input":{"$value":1},"key":"k","meta":{}}}}`)
	f.Add(`{"status":"DONE","error":"","context":{"$value":7},"history":{"quorate_job":{"errors":["down"]}}}`)
	f.Add(`{"status":"CANCELLED","error":7,"context":[],"history":{"quorate_job":null}}`)
	f.Add(`{"status":"RUNNING","history":{"quorate_job":{}}}`)
	f.Add(`{"status":"DONE"}`)
	f.Add(`[`)
	f.Fuzz(func(t *testing.T, text string) {
		finished := time.UnixMicro(1)
		x, err := ReadEarlierJob("job", "j", finished, text)
		if err != nil {
			return
		}
		row := RowOfJob(x, 2)
		if row == nil {
			t.Fatalf("%s is taken for a finished job", text)
		}
		again, err := ReadEarlierJob("job", "j", finished, row.Data)
		if err != nil {
			t.Fatalf("%s cannot be read: %v", row.Data, err)
		}
		job, _ := JobOf(x)
		jobAgain, _ := JobOf(again)
		endsAlike := again.Status == x.Status && again.Error == x.Error && again.Context.Raw() == x.Context.Raw()
		if !endsAlike || jobAgain.Key != job.Key || jobAgain.Attempts != job.Attempts {
			t.Errorf("%s has become %s", text, row.Data)
		}
	})
}

// FuzzErrorOfEarlierJob cuts the row of a failed job anywhere.
func FuzzErrorOfEarlierJob(f *testing.F) {
	f.Add("no \"route\"\n\x01 für \\")
	f.Fuzz(func(t *testing.T, failure string) {
		ErrorOfEarlierJob(failure)
		x := New("job", "j")
		End(x, store.StatusFailed, Failed, errortext.Storable(failure, 100))
		KeepJob(x, JobEnd{Start: &store.Event{ID: "k"}}, 1<<30)
		data, got := RowOfJob(x, 0).Data, ""
		for end := range data {
			before := got
			if got = ErrorOfEarlierJob(data[:end]); !strings.HasPrefix(x.Error, got) || len(got) < len(before) {
				t.Fatalf("%s gives %q, want a beginning of %q with at least %q", data[:end], got, x.Error, before)
			}
		}
		if got != x.Error {
			t.Errorf("the whole row gives %q, want %q", got, x.Error)
		}
	})
}
