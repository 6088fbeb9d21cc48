package lease

import "context"

// A lease's name is a hash, so only a label tells which workspace it belongs to. The label is stored in the column
// released, which only a lock with a fencing token otherwise uses.

type labelKey struct{}

// WithLabel returns a context in which an acquired lease gets a label.
func WithLabel(ctx context.Context, label string) context.Context {
	return context.WithValue(ctx, labelKey{}, label)
}

// Label returns the label of [WithLabel], or an empty one.
func Label(ctx context.Context) string {
	label, _ := ctx.Value(labelKey{}).(string)
	return label
}
