package lease

import "testing"

func TestStoredFormats(t *testing.T) {
	const want = "ws:45171cdfb36e6815694b2077832fdb4a51a68817f3d21999feb066921590e862"
	if got := Name("acme", "orders", "evaluate"); got != want {
		t.Errorf("Name = %q, want %q", got, want)
	}
	if got := Token("worker@host"); got != "worker@host@" {
		t.Errorf("Token = %q", got)
	}
}
