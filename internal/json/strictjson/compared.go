//go:build !go1.28

package strictjson

// isComparedGo tells whether the direct writer and reader have been compared with the encoding/json of this release
// of Go. CONTRIBUTING.md says how to add a release.
const isComparedGo = true
