package fault

import (
	"errors"
	"testing"
)

type byText string

func (e byText) Error() string        { return string(e) }
func (e byText) Is(target error) bool { return target.Error() == string(e) }

func TestErrorThatComparesTextsStaysAsItIs(t *testing.T) {
	err := Safely(func() error { return Permanent(byText("declined")) })
	if !is[permanent](err) || !errors.Is(err, errors.New("declined")) || Text(err) != "declined" {
		t.Errorf("it has become: %v", err)
	}
}
