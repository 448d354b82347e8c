// Tests of the facts that the hook records besides RPCs: runs, groups, snapshots, and hangs before the first RPC.

package labrpc

import (
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"
)

type traceLine map[string]interface{}

// Begins a new test of the lab. The returned function parses the lines that have been written since.
func beginTest(t *testing.T) func() []traceLine {
	Glass("end")
	before, _ := os.ReadFile(os.Getenv("RAFTGLASS"))
	return func() (lines []traceLine) {
		trace, _ := os.ReadFile(os.Getenv("RAFTGLASS"))
		for decoder := json.NewDecoder(strings.NewReader(string(trace[len(before):]))); decoder.More(); {
			var line traceLine
			if err := decoder.Decode(&line); err != nil {
				t.Fatal(err)
			}
			lines = append(lines, line)
		}
		return lines
	}
}

// Compares the values of some fields in each line with a JSON list of lists. A missing field is null.
func expectFields(t *testing.T, lines []traceLine, fields, want string) {
	t.Helper()
	rows := make([][]interface{}, len(lines))
	for i, line := range lines {
		for _, field := range strings.Fields(fields) {
			rows[i] = append(rows[i], line[field])
		}
	}
	if got := glassJSON(rows); got != want {
		t.Errorf("%s:\n got %s\nwant %s", fields, got, want)
	}
}

// Starts a server in a group of two, and returns its Raft and the name of the end to its peer.
func startServer(gid, at int) (*Raft, interface{}) {
	rf, ends := &Raft{persister: &Persister{}, me: at}, []*ClientEnd{{new(int)}, {new(int)}}
	GlassStart(ends, gid, at, rf.persister)
	return rf, ends[1-at].endname
}

func handle(rf *Raft, req reqMsg) {
	glassHandle(reflect.ValueOf(rf), req, reflect.ValueOf(0), reflect.ValueOf(0))()
}

func TestEveryLineHasTheRunThatServersInherit(t *testing.T) {
	lines := beginTest(t)
	rf, _ := startServer(0, 0)
	handle(rf, reqMsg{svcMeth: "Raft.RequestVote"})
	run := glassJSON(os.Getenv("RAFTGLASS_RUN"))
	expectFields(t, lines(), "run", "[["+run+"],["+run+"]]")
}

func TestServersOfAnEarlierRunStayOutOfTheTrace(t *testing.T) {
	path := filepath.Join(t.TempDir(), "trace")
	leftover := glassOpenFile(path, false)
	tester, server := glassOpenFile(path, true), glassOpenFile(path, false)
	tester.WriteString("tester ")
	leftover.WriteString("leftover ")
	server.WriteString("server")
	if trace, _ := os.ReadFile(path); string(trace) != "tester server" {
		t.Error(string(trace))
	}
}

func TestGroupsAreSeparate(t *testing.T) {
	lines := beginTest(t)
	first, firstEnd := startServer(0, 0)
	second, secondEnd := startServer(2, 0)
	GlassAt("crash", 0, 0)
	GlassSave(first.persister, nil, nil)()
	GlassSave(second.persister, nil, nil)()
	handle(second, reqMsg{svcMeth: "Raft.RequestVote"})
	glassWatch(reqMsg{endname: firstEnd, svcMeth: "Raft.RequestVote"}, "server-0-1", nil, false)
	glassWatch(reqMsg{endname: secondEnd, svcMeth: "Raft.RequestVote"}, "server-2-1", nil, false)
	expectFields(t, lines(), "event lost group", `[["start",null,null],["start",null,2],["crash",null,null],`+
		`["save",null,null],["save",null,2],[null,null,2],[null,"cut",2]]`)
}

func TestTheGroupOfACallReachesAnotherProcess(t *testing.T) {
	lines := beginTest(t)
	GlassEnds([]string{"to 0", "to 1"}, 3, 0)
	req := glassWatch(reqMsg{endname: "to 1", svcMeth: "Raft.RequestVote", args: []byte{1}}, "server-3-1", &Server{}, true)
	handle(&Raft{me: 1}, reqMsg{svcMeth: req.svcMeth, args: req.args})
	expectFields(t, lines(), "from at group", `[[0,1,3]]`)
}

func TestAReusedGidIsANewGroup(t *testing.T) {
	for test := 0; test < 2; test++ {
		lines := beginTest(t)
		for group := 0; group < 2; group++ {
			GlassNewGroup(4)
			startServer(4, 0)
			startServer(4, 0)
		}
		expectFields(t, lines(), "group", `[[4],[4],[1004],[1004]]`)
	}
}

func TestAPhaseIsNotANewTest(t *testing.T) {
	lines := beginTest(t)
	Glass("test", "name", "first")
	Glass("test", "name", "second phase")
	Glass("end")
	Glass("test", "name", "next")
	expectFields(t, lines(), "event name", `[["test","first"],["end",null],["test","next"]]`)
}

func TestSnapshots(t *testing.T) {
	type applyMsg struct {
		SnapshotValid               bool
		SnapshotIndex, SnapshotTerm int
	}
	old, _ := startServer(0, 1)
	lines := beginTest(t)
	rf, _ := startServer(0, 1)
	GlassSave(rf.persister, []byte("state"), []byte{})()
	GlassSave(rf.persister, []byte("state"), []byte("snapshot"))()
	GlassApplySnapshot(1, rf.persister, applyMsg{})
	GlassApplySnapshot(1, old.persister, applyMsg{true, 5, 1})
	GlassApplySnapshot(1, rf.persister, applyMsg{true, 9, 2})
	expectFields(t, lines()[1:], "event at snapshot index term",
		`[["save",1,null,null,null],["save",1,8,null,null],["apply-snapshot",1,null,9,2]]`)
}

type restoredDisk struct{ state, snapshot string }

func (d *restoredDisk) ReadRaftState() []byte { return []byte(d.state) }
func (d *restoredDisk) ReadSnapshot() []byte  { return []byte(d.snapshot) }

func TestStartsAndSavesDescribeTheirBytes(t *testing.T) {
	defer func(original func(_, _ []byte) string) { glassDescribeState = original }(glassDescribeState)
	glassDescribeState = func(state, snapshot []byte) string { return glassJSON(string(state) + string(snapshot)) }
	lines, disk := beginTest(t), &restoredDisk{"a", "b"}
	GlassStart(nil, 0, 0, disk)
	GlassSave(disk, []byte("c"), []byte("d"))()
	glassDescribeState = nil
	GlassSave(disk, []byte("e"), nil)()
	expectFields(t, lines(), "event state", `[["start","ab"],["save","cd"],["save",null]]`)
}

// Runs as a method of another Raft for the same reason as look.
func (other *Raft) watch(rf *Raft, done chan bool) {
	glassWatchUntilHandled(reflect.ValueOf(rf), glassServerOf(reflect.ValueOf(rf)))
	close(done)
}

func TestLockKeptBeforeAnyRPC(t *testing.T) {
	lines := beginTest(t)
	rf, _ := startServer(5, 1)
	rf.mu.Lock()
	go rf.AppendEntries()
	done := make(chan bool)
	go new(Raft).watch(rf, done)
	select {
	case <-done:
	case <-time.After(20 * time.Second):
	}
	expectFields(t, lines(), "event at group", `[["start",1,5],["hang",1,5]]`)
}
