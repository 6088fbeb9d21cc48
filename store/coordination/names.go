package coordination

import "fmt"

// maxName is the longest name, in bytes.
const maxName = 200

// NameError describes an invalid name. It matches [ErrInvalidName] and [ErrInvalid].
type NameError struct {
	// Kind is the type of the named object, such as "lock".
	Kind string
	// Name is the rejected name.
	Name string
	// Reason says what is wrong with it.
	Reason string
}

// Error returns a message with the invalid name and what is wrong with it. A long name is
// truncated.
func (e *NameError) Error() string {
	name := e.Name
	if len(name) > maxName {
		name = name[:maxName] + "..."
	}
	return fmt.Sprintf("invalid name for a %s: %q %s", e.Kind, name, e.Reason)
}

// Is reports whether target is ErrInvalidName or ErrInvalid.
func (e *NameError) Is(target error) bool { return target == ErrInvalidName || target == ErrInvalid }

// checkName returns a [*NameError] unless name has 1 to 200 bytes from A-Z a-z 0-9 . _ : / - and begins with a letter
// or digit.
func checkName(kind, name string) error {
	switch {
	case name == "":
		return &NameError{kind, name, "is empty"}
	case len(name) > maxName:
		return &NameError{kind, name, fmt.Sprintf("is longer than %d bytes", maxName)}
	}
	for i := range len(name) {
		switch c := name[i]; {
		case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', '0' <= c && c <= '9':
		case i == 0:
			return &NameError{kind, name, "does not begin with a letter or digit"}
		case c == '.', c == '_', c == ':', c == '/', c == '-':
		default:
			return &NameError{kind, name, fmt.Sprintf("has the byte %q, which is none of A-Z a-z 0-9 . _ : / -", c)}
		}
	}
	return nil
}
