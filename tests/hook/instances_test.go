// Tests of instances, hashes, the applies of services, and hangs in Kill.

package labrpc

import (
	"encoding/gob"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"
)

type serviceMsg struct {
	CommandValid, SnapshotValid bool
	Command                     interface{}
	CommandIndex, SnapshotIndex int
	Snapshot                    []byte
}

// The first 8 bytes of the SHA-256 hash of "abc".
const hashOfABC = `"ba7816bf8f01cfea"`

func commandAt(index int) serviceMsg { return serviceMsg{CommandValid: true, CommandIndex: index} }

func snapshotAt(index int) serviceMsg {
	return serviceMsg{SnapshotValid: true, SnapshotIndex: index, Snapshot: []byte("abc")}
}

// Starts a server and returns its applyCh.
func startService(gid, at int) chan serviceMsg {
	rf, _ := startServer(gid, at)
	applyCh := make(chan serviceMsg)
	GlassChannel(applyCh, rf.persister)
	return applyCh
}

func TestAnApplyHasTheInstanceOfItsChannel(t *testing.T) {
	leftover := startService(0, 1)
	lines := beginTest(t)
	glassStarts = 0
	old, restarted := startService(3, 0), startService(3, 0)
	GlassReceive(leftover, commandAt(1))
	GlassReceive(old, commandAt(2))
	GlassReceive(old, snapshotAt(3))
	GlassReceive(restarted, snapshotAt(4))
	GlassApply(0, nil, commandAt(5))
	expectFields(t, lines(), "event index instance group",
		`[["start",null,1,3],["start",null,2,3],["apply",2,1,3],["apply-snapshot",4,2,3],["apply",5,null,null]]`)
}

func TestOneSnapshotHasOneHash(t *testing.T) {
	lines, disk := beginTest(t), &restoredDisk{}
	GlassStart(nil, 0, 0, disk)
	GlassSnapshot(0, nil, 9, []byte("abc"))
	saved := GlassSave(disk, nil, nil) // as in SaveRaftState, the argument does not determine the snapshot on the disk
	disk.snapshot = "abc"
	saved()
	GlassApplySnapshot(0, nil, snapshotAt(9))
	one := &struct{ Data []byte }{[]byte("abc")}
	for _, args := range []interface{}{&one, struct{ A, B []byte }{}} {
		glassHandle(reflect.ValueOf(&Raft{}), reqMsg{svcMeth: "Raft.InstallSnapshot"}, reflect.ValueOf(args), reflect.ValueOf(0))()
	}
	expectFields(t, lines(), "hash", `[[""],`+strings.Repeat("["+hashOfABC+"],", 4)+`[null]]`)
}

func TestCommandsInAnAcceptedSnapshotAreIgnored(t *testing.T) {
	lines, applyCh := beginTest(t), startService(0, 0)
	GlassReceiveCommand(applyCh, snapshotAt(9))
	GlassAcceptSnapshot(applyCh, snapshotAt(5))
	GlassReceiveCommand(applyCh, commandAt(5))
	GlassReceiveCommand(applyCh, commandAt(6))
	expectFields(t, lines()[1:], "event index", `[["apply-snapshot",5],["apply",6]]`)
}

func TestTheLeaderAppliesWhatItsFollowersReceive(t *testing.T) {
	type op struct{ Keys []string }
	gob.Register(op{})
	lines, applyCh := beginTest(t), startService(0, 0)
	GlassReceive(applyCh, serviceMsg{CommandValid: true, Command: op{[]string{}}})
	expectFields(t, lines()[1:], "command", `[[{"Keys":null}]]`)
}

func (rf *Raft) Kill() {
	rf.mu.Lock()
	rf.mu.Lock()
}

func TestOnlyAKillThatWaitsForItsOwnLockHangsAtOnce(t *testing.T) {
	lines := beginTest(t)
	for at := 0; at < 2; at++ {
		rf, _ := startServer(6, at)
		glassWatchStart(reflect.ValueOf(rf))
		if at == 0 {
			rf.mu.Lock() // another goroutine may still release it
		}
		GlassAt("crash", 6, at)
		go func() {
			GlassKill(rf)
			rf.Kill()
		}()
		defer GlassKilled(rf)
	}
	Glass("end")
	for began := time.Now(); len(lines()) == 5 && time.Since(began) < glassKillPatience; {
		time.Sleep(glassAgain)
	}
	hangs := lines()[5:]
	expectFields(t, hangs, "event at", `[["hang",1]]`)
	if !strings.Contains(fmt.Sprint(hangs), "in:Kill") {
		t.Error(hangs)
	}
}
