package record

import (
	"encoding/json"
	"testing"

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
