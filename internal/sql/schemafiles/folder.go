package schemafiles

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Report says what [Add] has done, by the paths of files.
type Report struct {
	Added []string
	// Different are the files that were there with another text than this release's.
	Different []string
}

// Add writes the steps that a folder lacks, and numbers them after its last migration. It creates the folder if
// it is missing. It changes no file, since databases may have run it. The report holds also after an error.
func Add(dir string, tool Tool, now time.Time) (Report, error) {
	var report Report
	steps, err := allSteps()
	if err != nil {
		return report, err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return report, err
	}
	for _, s := range steps {
		number, err := numberOf(s, dir, tool, now)
		if err != nil {
			return report, err
		}
		for _, f := range tool.files(s) {
			if err := report.add(filepath.Join(dir, number+"_"+f.name), f.text); err != nil {
				return report, err
			}
		}
	}
	return report, nil
}

func (r *Report) add(path, text string) error {
	present, err := os.ReadFile(path)
	if err == nil {
		// Git may have changed the ends of lines.
		if strings.ReplaceAll(string(present), "\r\n", "\n") != text {
			r.Different = append(r.Different, path)
		}
		return nil
	}
	if !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		_ = os.Remove(path) // A part of the file would pass for one that was edited.
		return err
	}
	r.Added = append(r.Added, path)
	return nil
}

// migrationName matches the name of a migration: its number, its title and its ending. Goose also has some in Go.
var migrationName = regexp.MustCompile(`^(\d+)(?:_(.*?))?(\.up\.sql|\.down\.sql|\.sql|\.go)$`)

// numberOf returns the number that a step has in the folder, or else the next one.
func numberOf(s step, dir string, tool Tool, now time.Time) (string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", err
	}
	var last string
	var highest uint64
	for _, entry := range entries {
		match := migrationName.FindStringSubmatch(entry.Name())
		if match == nil {
			continue
		}
		number, title, ending := match[1], match[2], match[3]
		if title == s.name() {
			isPaired := ending != ".sql"
			if isPaired != (tool == GolangMigrate) {
				return "", fmt.Errorf("%s is not a migration file of %s; check -tool and the folder", filepath.Join(dir, entry.Name()), tool)
			}
			return number, nil
		}
		value, err := strconv.ParseUint(number, 10, 63)
		if err != nil {
			return "", fmt.Errorf("the number of %s: %w", filepath.Join(dir, entry.Name()), err)
		}
		if value >= highest {
			last, highest = number, value
		}
	}
	if last == "" {
		return tool.firstNumber(), nil
	}
	const timestamp = "20060102150405"
	if written, err := time.Parse(timestamp, last); err == nil {
		return max(now.UTC().Format(timestamp), written.Add(time.Second).Format(timestamp)), nil
	}
	return fmt.Sprintf("%0*d", len(last), highest+1), nil
}
