//go:build extra

package compat_test

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

// components are the parts that own tables. open does what a program does when it starts.
var components = []struct {
	name string
	open func(context.Context, engine.Engine) error
}{
	{"store", func(ctx context.Context, eng engine.Engine) error {
		_, err := store.New(ctx, eng)
		return err
	}},
	{"coordination", func(ctx context.Context, eng engine.Engine) error {
		p, err := coordination.New(ctx, eng)
		if err != nil {
			return err
		}
		return p.Close(ctx)
	}},
	{"workspace", func(ctx context.Context, eng engine.Engine) error {
		ws, err := workspace.New(ctx, eng)
		if err != nil {
			return err
		}
		return ws.Close()
	}},
	{"rules", func(ctx context.Context, eng engine.Engine) error {
		ws, err := workspace.New(ctx, eng)
		if err != nil {
			return err
		}
		defer ws.Close()
		_, err = rules.New(ctx, ws)
		return err
	}},
}

// ddlLog notes each schema statement as one line.
type ddlLog struct {
	engine.Engine
	lines []string
}

func (e *ddlLog) Define(ctx context.Context, ddl []string) error {
	for _, sql := range ddl {
		e.lines = append(e.lines, strings.Join(strings.Fields(sql), " "))
	}
	return e.Engine.Define(ctx, ddl)
}

func versionOf(t *testing.T, eng engine.Engine, component string) string {
	from := "quorate_migrations WHERE component='" + component + "'"
	if component == "store" {
		from = "quorate_schema"
	}
	return compat.Texts(t, eng, "SELECT CAST(max(version) AS TEXT) AS version FROM "+from)[0]
}

// The DDL of a version that was released never changes. A baseline is the version, then the DDL.
func TestCompatSchemaVersions(t *testing.T) {
	for _, dialect := range []string{compat.SQLite, compat.Postgres} {
		t.Run(dialect, func(t *testing.T) {
			eng := compat.NewDatabase(t, dialect).Open(t)
			for _, c := range components {
				ddl := &ddlLog{Engine: eng}
				check(t, c.open(t.Context(), ddl))
				now := append([]string{versionOf(t, eng, c.name)}, ddl.lines...)
				file := "ddl." + c.name + "." + dialect + ".txt"
				if compat.Recording() {
					compat.Record(t, file, strings.Join(now, "\n")+"\n")
				}
				for release, text := range compat.Recorded(t, file) {
					then := strings.Split(strings.TrimSpace(text), "\n")
					raised := must(strconv.Atoi(now[0]))(t) > must(strconv.Atoi(then[0]))(t)
					if changes := diff(withoutRewritten(then), withoutRewritten(now)); changes != "" && !raised {
						t.Errorf("the schema of %s differs from release %s: raise its version above %s\n%s", c.name, release, then[0], changes)
					}
				}
			}
		})
	}
}

// withoutRewritten drops the bodies of views and of one trigger, and two parts of quorate_send, from statements or from a
// catalog. They are rewritten with the same results for a fleet: see rewritten_test.go and trigger_test.go.
func withoutRewritten(ddl []string) (lines []string) {
	for _, line := range ddl {
		if isViewOfPostgres := strings.HasPrefix(line, " SELECT ") || strings.HasPrefix(line, " WITH "); isViewOfPostgres {
			continue
		}
		line = compat.WithoutSendRewrites(line)
		if strings.HasPrefix(line, "CREATE VIEW ") || strings.HasPrefix(line, "CREATE OR REPLACE VIEW ") {
			line, _, _ = strings.Cut(line, " AS ")
		}
		if strings.HasPrefix(line, "CREATE TRIGGER IF NOT EXISTS quorate_others_updated ") {
			line, _, _ = strings.Cut(line, " BEGIN ")
		}
		lines = append(lines, line)
	}
	return lines
}

// diff lists the lines that only one side has.
func diff(before, after []string) string {
	var b strings.Builder
	for _, line := range before {
		if !slices.Contains(after, line) {
			b.WriteString("- " + line + "\n")
		}
	}
	for _, line := range after {
		if !slices.Contains(before, line) {
			b.WriteString("+ " + line + "\n")
		}
	}
	return b.String()
}
