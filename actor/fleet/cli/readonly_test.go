//go:build extra

package cli

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestReadsWorkOnAPrimaryThatRefusesWrites(t *testing.T) {
	db := postgrestest.Schema(t)
	st, err := store.Open(t.Context(), postgres.Server(db))
	if err != nil {
		t.Fatal(err)
	}
	defer st.Close()
	db += "&default_transaction_read_only=on&role=pg_read_all_data"
	for _, command := range []string{"status", "list", "parked"} {
		var out strings.Builder
		if code := run(t.Context(), []string{command}, db, nil, &out, &out); code != 0 {
			t.Errorf("%s: exit code %d: %s", command, code, &out)
		}
	}

	ctx, stop := context.WithCancel(t.Context())
	from, to := io.Pipe()
	go func() {
		defer to.Close()
		run(ctx, []string{"serve", "-listen", "127.0.0.1:0"}, db, nil, to, to)
	}()
	defer func() {
		http.DefaultClient.CloseIdleConnections()
		stop()
		_, _ = io.Copy(io.Discard, from)
	}()
	var address string
	if _, err := fmt.Fscanf(from, "Open %s\n", &address); err != nil {
		t.Fatal(err)
	}
	answer, err := http.Get(address + "ready")
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		t.Errorf("/ready: %s", answer.Status)
	}
}
