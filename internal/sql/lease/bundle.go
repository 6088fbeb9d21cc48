package lease

// A bundle is one row that stands for all slots of a definition. Only the fleet of a test takes one: see package
// coordination.
const (
	// BundleName ends the row's name, in place of a slot's number.
	BundleName = "0-63"
	// BundleSize is the number of slots that the row stands for.
	BundleSize = 64
	// BundleNumber is the bundle's number as a slot.
	BundleNumber = -1
)
