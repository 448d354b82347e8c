// Tests of the Go hook. tools/dev/hook.sh runs them in one package with hook/*.go. The types below are the part of a lab that the hook uses.

package labrpc

import (
	"os"
	"reflect"
	"regexp"
	"strings"
	"sync"
	"testing"
)

type (
	replyMsg struct{ ok bool }
	reqMsg   struct {
		endname interface{}
		svcMeth string
		args    []byte
		replyCh chan replyMsg
	}
	ClientEnd struct{ endname interface{} }
	Service   struct{ methods map[string]reflect.Method }
	Server    struct{ services map[string]*Service }
	Persister struct{ state []byte }
	Raft      struct {
		persister *Persister
		me        int
		mu, peer  sync.Mutex
		ready     chan bool
	}
)

// Whether a call that this server handles has a line.
func isWritten(rf *Raft, name string) bool {
	glassHandle(reflect.ValueOf(rf), reqMsg{svcMeth: "Raft." + name}, reflect.ValueOf(0), reflect.ValueOf(0))()
	trace, _ := os.ReadFile(os.Getenv("RAFTGLASS"))
	return strings.Contains(string(trace), name)
}

func TestReplaced(t *testing.T) {
	old, restarted := &Raft{persister: &Persister{}}, &Raft{persister: &Persister{}}
	GlassStart(nil, 0, 0, old.persister)
	GlassAt("crash", 0, 0)
	if !isWritten(old, "BeforeRestart") {
		t.Error("a crashed server may still apply what it is told, so that the trace needs its calls")
	}
	GlassStart(nil, 0, 0, restarted.persister)
	if isWritten(old, "AfterRestart") {
		t.Error("the reply of the crashed server looks like one of the restarted server")
	}
	if !isWritten(restarted, "ToRestarted") || !isWritten(&Raft{persister: &Persister{}}, "WithOwnCopy") {
		t.Error("a server that runs has no line")
	}
	GlassStart(nil, 0, 0, old.persister)
	if !isWritten(old, "WithSameDisk") {
		t.Error("a server that has got an earlier Persister has no line")
	}
}

func (rf *Raft) applier(applyCh chan int) {
	rf.mu.Lock()
	rf.ready <- true
	applyCh <- 1
	rf.mu.Unlock()
}

// Holds a lock of its own, which holds up nobody.
func (rf *Raft) replicator() {
	rf.peer.Lock()
	rf.ready <- true
	rf.mu.Lock()
	rf.mu.Unlock()
	rf.peer.Unlock()
}

func (rf *Raft) AppendEntries() {
	rf.mu.Lock()
	rf.mu.Unlock()
}

// Here the hook is in the package of the Raft, so that it has to look like another server not to be taken for one that goes on.
func (other *Raft) look(rf *Raft) {
	glassLook(reflect.ValueOf(rf), glassID{at: 7}, 0)
}

func TestOnlyTheLockThatIsWaitedFor(t *testing.T) {
	rf := &Raft{ready: make(chan bool)}
	go rf.applier(make(chan int))
	<-rf.ready
	go rf.replicator()
	<-rf.ready
	go rf.AppendEntries()
	var hang string
	for try := 0; try < 3 && hang == ""; try++ {
		new(Raft).look(rf)
		trace, _ := os.ReadFile(os.Getenv("RAFTGLASS"))
		hang = regexp.MustCompile(`"hang","at":7.*`).FindString(string(trace))
	}
	held := regexp.MustCompile(`"held":.*`).FindString(hang)
	if !strings.Contains(held, "applier") || strings.Contains(held, "replicator") {
		t.Error(hang)
	}
}

func TestNoLookAtAServerThatWasStopped(t *testing.T) {
	rf := reflect.ValueOf(&Raft{})
	GlassAt("crash", 0, 8)
	if allocations := testing.AllocsPerRun(1, func() { glassLook(rf, glassID{at: 8}, 0) }); allocations > 10 {
		t.Error(allocations)
	}
}

func TestALineIsParsedOnce(t *testing.T) {
	const waiting = 200
	rf := &Raft{}
	rf.mu.Lock()
	for i := 0; i < waiting; i++ {
		go rf.AppendEntries()
	}
	each := testing.AllocsPerRun(1, func() { glassHangOf(reflect.ValueOf(rf)) }) / waiting
	if each > 200 {
		t.Error(each)
	}
}
