package labrpc

import (
	"fmt"
	"os"
	"os/exec"
	"testing"
)

func TestLaterProcessSharesTheClock(t *testing.T) {
	if os.Getenv("PRINT_TIME") != "" {
		fmt.Println(micros())
		return
	}
	// The second origin is that of a run whose wall clock has since been set back by an hour.
	for _, step := range []int64{0, 3600e6} {
		server := exec.Command(os.Args[0], "-test.run", t.Name())
		server.Env = append(os.Environ(), "PRINT_TIME=1", "RAFTGLASS=")
		if step != 0 {
			server.Env = append(server.Env, fmt.Sprint(glassOriginVariable, "=", glassOrigin+step))
		}
		before := micros() + step
		output, err := server.Output()
		after := micros() + step
		var printed int64
		fmt.Sscan(string(output), &printed)
		if err != nil || printed < before || printed > after {
			t.Errorf("%d is not between %d and %d: %v", printed, before, after, err)
		}
	}
}
