package schemafiles

// Tool is a program that runs migration files.
type Tool string

// The tools, as the command line spells them.
const (
	Goose         Tool = "goose"
	GolangMigrate Tool = "golang-migrate"
	Atlas         Tool = "atlas"
)

// Tools lists them all.
var Tools = []Tool{Goose, GolangMigrate, Atlas}

// file is a migration file. Its name still lacks the number.
type file struct{ name, text string }

// files returns a step in the tool's format.
func (t Tool) files(s step) []file {
	switch t {
	case Goose:
		return []file{{s.name() + ".sql", gooseSection("Up", s.up) + "\n" + gooseSection("Down", s.down)}}
	case GolangMigrate:
		return []file{{s.name() + ".up.sql", s.up}, {s.name() + ".down.sql", s.down}}
	default: // Atlas has no files for the way down.
		return []file{{s.name() + ".sql", s.up}}
	}
}

// gooseSection marks the statement, since goose would otherwise cut it at each semicolon.
func gooseSection(direction, statement string) string {
	return "-- +goose " + direction + "\n-- +goose StatementBegin\n" + statement + "-- +goose StatementEnd\n"
}

// firstNumber is the one that the tool would give to the first file of a sequence.
func (t Tool) firstNumber() string {
	if t == Goose {
		return "00001"
	}
	return "000001"
}
