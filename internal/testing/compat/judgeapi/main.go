// Judgeapi reads the incompatible changes that .ci/api has found, one a line. It fails unless breaks.txt lists exactly those.
package main

import (
	"fmt"
	"io"
	"log"
	"os"
	"strings"

	"github.com/quorate/quorate/internal/testing/compat"
)

func main() {
	changes, err := io.ReadAll(os.Stdin)
	if err != nil {
		log.Fatal(err)
	}
	var differences []compat.Difference
	for line := range strings.Lines(string(changes)) {
		differences = append(differences, compat.Difference{Name: strings.TrimSpace(line)})
	}
	complaints := compat.Complaints(compat.Pair{Earlier: compat.Newest, Later: compat.ThisTree}, compat.API, differences)
	if len(complaints) > 0 {
		fmt.Println(strings.Join(complaints, "\n"))
		os.Exit(1)
	}
}
