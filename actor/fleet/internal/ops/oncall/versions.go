package oncall

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strconv"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// Versions counts the unfinished runs of each workflow by version. It reads all unfinished executions, page by page,
// since somebody will delete the code of a version that it does not list.
var Versions = List[Version]{
	Title: "Versions", Empty: "No run of a workflow is under way.",
	Headings: []string{"Workflow", "Version", "Runs", "Example"},
	read:     allVersions,
}

// Version is the unfinished runs of a workflow that have one version.
type Version struct {
	DefinitionID string
	Version      int
	Runs         store.Count
	// Example is the id of one.
	Example string
}

// Cells implements [Row].
func (v Version) Cells() []string {
	return []string{v.DefinitionID, strconv.Itoa(v.Version), words.Count(v.Runs), v.Example}
}

func allVersions(ctx context.Context, s *store.Store, q Query) (all []Version, _ error) {
	names, err := standing.Definitions(ctx, s, q.Definition)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		versions, err := VersionsOf(ctx, s, name, math.MaxInt)
		if err != nil {
			return nil, err
		}
		all = append(all, versions...)
	}
	return all, nil
}

// VersionsOf counts up to about limit unfinished runs of a definition, and returns the lowest version first.
func VersionsOf(ctx context.Context, s *store.Store, definition string, limit int) ([]Version, error) {
	q := store.ListQuery{DefinitionID: definition, Status: []store.Status{store.StatusRunning, store.StatusSuspended}, Limit: samplePage}
	byNumber := make(map[int]Version)
	for read := 0; read < limit; read += samplePage {
		page, err := s.List(ctx, q)
		if err != nil {
			return nil, err
		}
		if err := addVersions(ctx, s, page.Items, byNumber); err != nil {
			return nil, err
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			break
		}
	}
	versions := slices.SortedFunc(maps.Values(byNumber), func(a, b Version) int { return cmp.Compare(a.Version, b.Version) })
	for i := range versions {
		versions[i].Runs.More = q.Cursor != ""
	}
	return versions, nil
}

func addVersions(ctx context.Context, s *store.Store, items []store.Summary, byNumber map[int]Version) error {
	if len(items) == 0 {
		return nil
	}
	ids := make([]string, len(items))
	for i, it := range items {
		ids[i] = it.ID
	}
	counts, err := tables.Executions{Store: s}.Versions(ctx, ids)
	for _, c := range counts {
		v, known := byNumber[c.Version]
		if !known {
			v = Version{DefinitionID: items[0].DefinitionID, Version: c.Version, Example: c.Example}
		}
		v.Runs.N += c.Runs
		byNumber[c.Version] = v
	}
	return err
}

// Stranded says how many runs of a definition wait for other code. It is empty if none does.
func Stranded(s *fleet.Status) string {
	if s.Stranded.Runs.N == 0 {
		return ""
	}
	noun := "run"
	if s.Jobs != nil {
		noun = "job"
	}
	return words.Number(s.Stranded.Runs, noun) + " waiting for other code"
}
