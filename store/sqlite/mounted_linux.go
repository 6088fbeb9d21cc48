package sqlite

import (
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

// isMount reports whether something is mounted at path, which has no symbolic links. Device
// numbers cannot tell: they may be equal across a bind mount, and differ within an overlay.
func isMount(path string) bool {
	var stat unix.Statx_t
	if err := unix.Statx(unix.AT_FDCWD, path, 0, 0, &stat); err == nil && stat.Attributes_mask&unix.STATX_ATTR_MOUNT_ROOT != 0 {
		return stat.Attributes&unix.STATX_ATTR_MOUNT_ROOT != 0
	}
	return isListedAsMount(path)
}

// isListedAsMount is isMount before Linux 5.8. It needs /proc.
func isListedAsMount(path string) bool {
	mounts, _ := os.ReadFile("/proc/self/mountinfo")
	listed := strings.NewReplacer(" ", `\040`, "\t", `\011`, "\n", `\012`, `\`, `\134`).Replace(path)
	for line := range strings.Lines(string(mounts)) {
		if fields := strings.Split(line, " "); len(fields) > 4 && fields[4] == listed {
			return true
		}
	}
	return false
}
