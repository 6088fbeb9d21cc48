package testkit

import (
	"bytes"
	"os"
	"os/exec"
	"syscall"
	"testing"
)

const envOwnMounts = "QUORATE_TEST_OWN_MOUNTS"

// WithOwnMounts runs f, the whole of a top-level test, in a child process that is root in a user
// and mount namespace of its own. It skips the test where the system allows none.
func WithOwnMounts(t *testing.T, f func()) {
	t.Helper()
	if os.Getenv(envOwnMounts) == t.Name() {
		if err := syscall.Mount("", "/", "", syscall.MS_REC|syscall.MS_PRIVATE, ""); err != nil {
			t.Skip("may not mount:", err)
		}
		f()
		return
	}
	var out bytes.Buffer
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")
	child.Env = append(os.Environ(), envOwnMounts+"="+t.Name())
	child.Stdout, child.Stderr = &out, &out
	child.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNS,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getegid(), Size: 1}},
	}
	if err := child.Start(); err != nil {
		t.Skip("no mount namespace:", err)
	}
	if err := child.Wait(); err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}
	if !bytes.Contains(out.Bytes(), []byte("--- PASS: "+t.Name()+" ")) {
		t.Skip(&out)
	}
}

// Mount mounts source at target until the test ends. It is for tests [WithOwnMounts].
func Mount(t *testing.T, source, target, fsType string, flags uintptr, options string) {
	t.Helper()
	if err := syscall.Mount(source, target, fsType, flags, options); err != nil {
		t.Fatalf("mount %s at %s: %v", source, target, err)
	}
	t.Cleanup(func() { _ = syscall.Unmount(target, syscall.MNT_DETACH) })
}
