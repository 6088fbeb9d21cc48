package store

import (
	"encoding/json"
	"testing"
	"time"
)

func TestEventKeepsATimeWhoseZoneHasSeconds(t *testing.T) {
	at := time.Date(1930, 1, 1, 12, 0, 0, 0, time.FixedZone("AMT", 1172))
	text, err := json.Marshal(&Event{ID: "a", Kind: "k", CreatedTime: at, ReceivedTime: at})
	if err != nil {
		t.Fatal(err)
	}
	var got Event
	if err := json.Unmarshal(text, &got); err != nil || !got.CreatedTime.Equal(at) || !got.ReceivedTime.Equal(at) {
		t.Errorf("%s, %v: want the instant %v", text, err, at.UTC())
	}
}
