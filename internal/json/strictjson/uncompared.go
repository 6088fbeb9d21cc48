//go:build go1.28

package strictjson

// isComparedGo is false because this release of Go may obey methods or tags that the direct writer and reader ignore.
const isComparedGo = false
