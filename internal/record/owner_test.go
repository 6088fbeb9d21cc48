package record

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestNoOtherPackageUsesTheKeys(t *testing.T) {
	use := regexp.MustCompile(`\.(History|Meta)\.(Get|Has|Set|Delete|Keys|Decode)\(`)
	for _, root := range []string{"../../actor", "../../client", "../../internal"} {
		err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || filepath.Base(filepath.Dir(path)) == "record" {
				return err
			}
			source, err := os.ReadFile(path)
			if found := use.Find(source); found != nil {
				t.Errorf("%s has %s: add a function to package record", path, found)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
