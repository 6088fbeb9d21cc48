//go:build extra

package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestAnAddressIsNotTakenForANewFile(t *testing.T) {
	o := sqliteOperator(t)
	t.Chdir(t.TempDir())
	for name, want := range map[string]string{
		"localhost:4001": "http://", "a:4001,b:4001": "http://", "[::1]:4001": "http://", "127.0.0.1": "http://",
		"localhost": "http://", "localhost:5432/shop": "postgres://", ":memory:": "in-memory",
	} {
		o.expect(exitUsage, want, "copy", name)
		o.expect(exitUsage, want, "backup", name)
		o.expect(exitUsage, want, "-db", name, "migrate")
	}
	if files, err := os.ReadDir("."); err != nil || len(files) > 0 {
		t.Errorf("the folder has %v, %v", files, err)
	}
	o.expect(exitUsage, "the same database", "copy", o.db)
	o.expect(exitUsage, "the same database", "copy", "sqlite:"+filepath.Dir(o.db)+"/./"+filepath.Base(o.db))
	o.expect(0, "The copy in ./backup-10:30 is complete", "copy", "./backup-10:30")
}

func TestOutputKeepsIDsApartAndHarmless(t *testing.T) {
	o := sqliteOperator(t)
	const uuid, steering = "123e4567-e89b-12d3-a456-426614174000", "a\u009b2J\u202e\x7f\U000e0001é"
	o.fail("order", uuid+"/"+uuid, steering)
	o.expect(0, uuid+"/"+uuid, "list")
	o.expect(0, uuid+"/"+uuid, "parked")
	o.expect(0, uuid+"/"+uuid, "show", uuid+"/"+uuid)

	var listed store.Summary
	out := o.expect(0, `a\u009b2J\u202e\u007f\udb40\udc01é`, "list", "-json", "-status", "failed")
	if err := json.Unmarshal([]byte(out), &listed); err != nil || listed.Error != steering {
		t.Errorf("the error is %q, %v", listed.Error, err)
	}
}

func TestPauseRefusesWhatNoDefinitionIsCalled(t *testing.T) {
	o := sqliteOperator(t)
	o.expect(exitUsage, "2000 bytes", "pause", "-yes", strings.Repeat("x", 2000))
	o.expect(exitUsage, "UTF-8", "pause", "-yes", "\xff")
}

func TestEventsByPrefix(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		for _, id := range []string{"acme/1", "acme/2", "Acme/3", "other/1"} {
			o.fail("order", id, "declined")
		}
		o.objects(2, "", "parked", "-prefix", "p-acme/")
		o.objects(0, "", "parked", "-prefix", "p-a%")
		o.expect(0, "-prefix p-acme/", "parked", "-prefix", "p-acme/", "-by", "error")
		o.expect(0, "1 event", "replay", "-prefix", "p-Acme/", "-yes")
		o.expect(0, "2 events", "discard", "-prefix", "p-acme/", "-yes")
		o.objects(1, "other/1", "parked")
	})
}

func TestShowHasTheStackOfAPanic(t *testing.T) {
	o := sqliteOperator(t)
	o.fail("order", "1", "panic: boom\n\ngoroutine 7 [running]:\nmain.pay()\n\tpay.go:12")
	o.save("order", "p-1", store.StatusRunning, "")
	o.expect(0, "pay.go:12", "show", "p-1")
}
