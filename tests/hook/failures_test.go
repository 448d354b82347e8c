// Tests of failure messages and panics. Each runs this test program again, with a scenario that fails.

package labrpc

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"sync"
	"testing"
)

func TestScenario(t *testing.T) {
	switch os.Getenv("SCENARIO") {
	case "fatal":
		t.Log("not a failure")
		fmt.Println("panic: only printed")
		fmt.Fprintln(os.Stderr, "between")
		fmt.Println("Fatal: only printed")
		defer Glass("end")
		t.Fatalf("no\nagreement")
	case "log":
		GlassFatalf("apply error: %v", strings.Repeat("x", 5000))
		log.Fatalf("apply error")
	case "goroutine":
		go func() { panic("in a goroutine") }()
		select {}
	case "handler":
		rf, _ := startServer(0, 1)
		defer glassHandle(reflect.ValueOf(rf), reqMsg{svcMeth: "Raft.Vote"}, reflect.ValueOf(0), reflect.ValueOf(0))()
		panic("in a handler")
	case "unlock":
		new(sync.Mutex).Unlock()
	case "server":
		GlassEnds(nil, 0, 2)
		program, _ := os.Executable()
		server := exec.Cmd{Path: program, Args: []string{"raft1d", "-test.run=TestScenario"}, Stdout: os.Stdout, Stderr: os.Stderr}
		server.Env = append(os.Environ(), "SCENARIO=in server")
		server.Run()
	case "in server":
		GlassStart(nil, 0, 2, &Persister{})
		go func() { panic("in a server") }()
		select {}
	}
}

// Begins the next test of the lab right after a failure.
func TestScenarioNext(t *testing.T) {
	if os.Getenv("SCENARIO") == "fatal" {
		Glass("test")
	}
}

// Returns the output and the exit status of a scenario.
func runScenario(name, trace string, flags ...string) (string, int) {
	command := exec.Command(os.Args[0], append(flags, "-test.run=TestScenario")...)
	command.Args[0] = "tester" // as after `go test -c -o tester`
	command.Env = append(os.Environ(), "RAFTGLASS_RUN=", "SCENARIO="+name, "RAFTGLASS="+trace)
	output, _ := command.CombinedOutput()
	return string(output), command.ProcessState.ExitCode()
}

func traceScenario(t *testing.T, name string, flags ...string) (lines []traceLine) {
	path := filepath.Join(t.TempDir(), "trace")
	runScenario(name, path, flags...)
	trace, _ := os.ReadFile(path)
	for decoder := json.NewDecoder(bytes.NewReader(trace)); decoder.More(); {
		var line traceLine
		if err := decoder.Decode(&line); err != nil {
			t.Fatal(err)
		}
		lines = append(lines, line)
	}
	return lines
}

func TestAFailureHasItsLineBeforeTheNextTest(t *testing.T) {
	expectFields(t, traceScenario(t, "fatal"), "event message", `[["end",null],["fail","no\nagreement"],["test",null]]`)
	verbose := traceScenario(t, "fatal", "-test.v")
	if all := glassJSON(verbose); len(verbose) != 3 || !strings.Contains(all, `"where":"failures_test.go:`) {
		t.Error(all)
	}
}

func TestAMessageIsShortened(t *testing.T) {
	message := "apply error: " + strings.Repeat("x", glassMaxMessageBytes)
	expectFields(t, traceScenario(t, "log"), "message", `[["`+message[:glassMaxMessageBytes]+`…"]]`)
}

func TestPanics(t *testing.T) {
	expectFields(t, traceScenario(t, "goroutine"), "event message code",
		`[["panic","in a goroutine","go func() { panic(\"in a goroutine\") }()"]]`)
	expectFields(t, traceScenario(t, "handler"), "event message at", `[["start",null,1],["panic","in a handler",1]]`)
	expectFields(t, traceScenario(t, "unlock"), "message code",
		`[["fatal error: sync: unlock of unlocked mutex","new(sync.Mutex).Unlock()"]]`)
	expectFields(t, traceScenario(t, "server"), "event at instance", `[["start",2,1],["panic",2,null]]`)
}

func TestTheWatcherChangesNeitherOutputNorStatus(t *testing.T) {
	for _, name := range []string{"none", "fatal", "goroutine"} {
		var results [2]string
		for i, trace := range []string{"", filepath.Join(t.TempDir(), "trace")} {
			output, status := runScenario(name, trace)
			results[i] = fmt.Sprint(status, varying.ReplaceAllString(output, ""))
		}
		if results[0] != results[1] {
			t.Errorf("without the hook:\n%s\nwith it:\n%s", results[0], results[1])
		}
	}
}

// Matches durations and the numbers of goroutines.
var varying = regexp.MustCompile(`\d+\.\d+s|goroutine \d+`)

func TestFatalfOfTheTesterSince2025(t *testing.T) {
	lines := beginTest(t)
	output := "Fatal: no leader\ndebug output\n        /lab/raft1/test.go:7\n        /lab/raft1/raft_test.go:9\n"
	glassRelay(strings.NewReader(output), new(bytes.Buffer), nil, false)
	expectFields(t, lines(), "event message where", `[["fail","no leader","test.go:7"]]`)
}
