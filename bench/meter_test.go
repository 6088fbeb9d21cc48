//go:build extra

package main

import (
	"os"
	"reflect"
	"runtime"
	"testing"
	"time"

	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

func TestCountingHidesNoMethod(t *testing.T) {
	for _, eng := range []engine.Engine{new(sqlite.Engine), new(postgres.Engine), new(client.Engine)} {
		counted := new(meter.Counts).Wrap(eng)
		if got, want := reflect.TypeOf(counted).NumMethod(), reflect.TypeOf(eng).NumMethod(); got != want {
			t.Errorf("%T has %d methods, and %d when it is counted", eng, want, got)
		}
	}
}

func TestProcAgreesWithRusage(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux's /proc")
	}
	for meter.Read().CPU < 50*time.Millisecond {
		runtime.Gosched()
	}
	least := meter.Read().CPU - 20*time.Millisecond // user and system time are rounded down to ticks
	self, _ := meter.FindProcess(os.Getpid())
	if got := (meter.Server{Root: self.ID, Name: self.Name}).CPU(); self.Parent != os.Getppid() || got < least {
		t.Errorf("%+v has used %v, want at least %v", self, got, least)
	}
}
