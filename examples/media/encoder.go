package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// encoderEnv makes this program stand in for ffmpeg.
const encoderEnv = "QUORATE_EXAMPLE_ENCODER"

// exitBadInput is the encoder's status for a file that is no video.
const exitBadInput = 65

// encodeInSubprocess is an [Encoder]. A cancellation or a deployment ends ctx, which kills the subprocess.
func encodeInSubprocess(ctx context.Context, r Rendition) (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	output := fmt.Sprintf("%s-%dp.mp4", r.File, r.Height)
	encoder := exec.CommandContext(ctx, self, r.File, output)
	encoder.Env = append(os.Environ(), encoderEnv+"=1")
	said, err := encoder.CombinedOutput()

	var exit *exec.ExitError
	if errors.As(err, &exit) && exit.ExitCode() == exitBadInput {
		return "", fleet.Permanent(errors.New(string(said)))
	}
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, said)
	}
	return output, nil
}

// standIn takes its time to copy a file, and returns an exit status.
func standIn(input, output string) int {
	video, err := os.ReadFile(input)
	if err != nil {
		fmt.Print(err)
		return 1
	}
	if !bytes.HasPrefix(video, []byte("video")) {
		fmt.Print("this is no video")
		return exitBadInput
	}
	time.Sleep(time.Second)
	if err := os.WriteFile(output, video, 0o600); err != nil {
		fmt.Print(err)
		return 1
	}
	return 0
}
