package store

import (
	"strings"
	"testing"
	"unsafe"
)

func TestFinishedHistorySharesTheDocument(t *testing.T) {
	history, err := NewObject(map[string]string{"input": strings.Repeat("x", 20_000)})
	if err != nil {
		t.Fatal(err)
	}
	for status, wantsShared := range map[Status]bool{StatusDone: true, StatusRunning: false} {
		e := &Execution{ID: "a", DefinitionID: "job", Status: status, History: history}
		document, err := encodeExecution(e, 1, 1<<20)
		if err != nil {
			t.Fatal(err)
		}
		e.shareHistoryWith(document)
		inDocument := document[strings.Index(document, history.Raw()):]
		isShared := unsafe.StringData(e.History.Raw()) == unsafe.StringData(inDocument)
		if e.History != history || isShared != wantsShared {
			t.Errorf("%s: the History is equal: %v, shared: %v", status, e.History == history, isShared)
		}
	}
}
