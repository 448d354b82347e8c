// Tests of calls that outlive their timeout, their sender or their test.

package labrpc

import (
	"reflect"
	"sort"
	"testing"
)

// Passes a call to the network. Returns the request that the network sees, and the channel of the caller.
func send(end interface{}) (reqMsg, chan replyMsg) {
	caller := make(chan replyMsg)
	method, _ := reflect.TypeOf(voter{}).MethodByName("Vote")
	server := &Server{map[string]*Service{"Raft": {map[string]reflect.Method{"Vote": method}}}}
	return glassWatch(reqMsg{end, "Raft.Vote", []byte{1}, caller}, 1, server, true), caller
}

type voter struct{}

func (voter) Vote(args, reply *int) {}

func TestALateHandlerHasItsSenderAndNumber(t *testing.T) {
	lines := beginTest(t)
	_, end := startServer(0, 0)
	glassCalls = 0
	req, caller := send(end)
	glassReach(req, false)
	req.replyCh <- replyMsg{}
	<-caller
	handle(&Raft{me: 1}, req)
	expectFields(t, lines()[1:], "n from lost", `[[1,0,"reply"],[1,0,null]]`)
}

func TestACallOfACrashedServerHasItsSenderButNoNumber(t *testing.T) {
	lines := beginTest(t)
	_, end := startServer(0, 0)
	GlassAt("crash", 0, 0)
	req, _ := send(end)
	handle(&Raft{me: 1}, reqMsg{svcMeth: req.svcMeth, args: req.args})
	expectFields(t, lines()[2:], "n from", `[[null,0]]`)
}

func TestEveryCallHasALineBeforeTheEnd(t *testing.T) {
	lines := beginTest(t)
	_, end := startServer(0, 0)
	glassCalls = 0
	send(end)
	running, caller := send(end)
	glassReach(running, false)
	answered, _ := send(end)
	handle(&Raft{me: 1}, answered)
	Glass("end")
	running.replyCh <- replyMsg{ok: true}
	if (<-caller).ok {
		t.Fatal("a reply that is recorded as lost has arrived")
	}
	got := lines()[1:]
	sort.Slice(got[:3], func(i, j int) bool { return glassJSON(got[i]["n"]) < glassJSON(got[j]["n"]) })
	expectFields(t, got, "n lost event", `[[1,"request",null],[2,"reply",null],[3,null,null],[null,null,"end"]]`)
}

func TestATimeoutIsTheOnlyEnd(t *testing.T) {
	lines := beginTest(t)
	startServer(0, 0)
	GlassTimeout(func() { GlassAt("crash", 0, 0) })
	Glass("end", "failed", true)
	expectFields(t, lines(), "event failed", `[["start",null],["end",true],["crash",null]]`)
}
