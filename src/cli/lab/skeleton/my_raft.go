// A Raft server for `raftglass lab`. Figure 2 of the paper says what to write.
//
//	go build my_raft.go && raftglass lab elections -- ./my_raft
//
// Each handler reads an event and fills in the answer. Arguments, replies and saved values are maps, or structs of your
// own whose fields are exported:
//
//	answer.Timer = 150
//	answer.Send = append(answer.Send, Message{2, "RequestVote", RequestVoteArgs{Term: 1}})
//	answer.Reply = RequestVoteReply{Term: 1, VoteGranted: true}
//	answer.Index = 1
//	answer.Apply = append(answer.Apply, Applied{1, "x"})
//	answer.Save = Saved{CurrentTerm: 1}
//
// main adds Term and Leader to every answer.
//
// docs/reference/lab-protocol.md of Raftglass has all events and answers. Print with log.Printf, not to standard output.
// No goroutines or locks are needed. Ranging over a map has a random order, so runs would not repeat.
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
)

// Server is the state of one Raft server.
type Server struct {
	id          int   // 1, 2, 3, ...
	peers       []int // the other servers
	currentTerm int   // reported with every answer
	isLeader    bool  // reported with every answer
}

// start is called first, also after a crash. decode(event.Disk, &saved) reads what was saved before.
func (s *Server) start(event Event, answer *Answer) {
	answer.Timer = 250 + 250*event.Random
}

// timer is called when it is time for an election, or for a leader's next heartbeat.
func (s *Server) timer(event Event, answer *Answer) {
}

// request handles event.RPC from the server event.From. decode(event.Args, &args) reads its arguments.
func (s *Server) request(event Event, answer *Answer) {
	answer.Reply = struct{}{}
}

// reply handles event.Reply from the server event.From to this server's event.RPC with event.Args.
func (s *Server) reply(event Event, answer *Answer) {
}

// command is called on a leader to append event.Command to its log. Set answer.Index to its index.
func (s *Server) command(event Event, answer *Answer) {
}

// Event is a line of input. Each kind of event has only some of the fields.
type Event struct {
	Event   string
	Time    float64 // in milliseconds
	Random  float64 // a new random number from 0 to 1
	ID      int
	Peers   []int
	Disk    json.RawMessage
	From    int
	RPC     string
	Args    json.RawMessage
	Reply   json.RawMessage
	Command string
}

// Answer is a line of output. A field that a handler does not set has no effect.
type Answer struct {
	Send   []Message `json:"send,omitempty"`
	Reply  any       `json:"reply,omitempty"`
	Timer  float64   `json:"timer,omitempty"` // milliseconds until timer is called; replaces the running timer
	Index  int       `json:"index,omitempty"`
	Apply  []Applied `json:"apply,omitempty"`
	Save   any       `json:"save,omitempty"` // a struct or map whose fields are written to the disk
	Term   int       `json:"term"`
	Leader bool      `json:"leader"`
}

// Message is an RPC to a peer.
type Message struct {
	To   int    `json:"to"`
	RPC  string `json:"rpc"`
	Args any    `json:"args"`
}

// Applied is a committed entry. The first index is 1.
type Applied struct {
	Index   int    `json:"index"`
	Command string `json:"command"`
}

// decode reads JSON into the struct that target points to.
func decode(data json.RawMessage, target any) {
	if err := json.Unmarshal(data, target); err != nil {
		log.Panic(err)
	}
}

func main() {
	log.SetFlags(0)
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var server Server
	for {
		var event Event
		if err := input.Decode(&event); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		var answer Answer
		switch event.Event {
		case "start":
			server = Server{id: event.ID, peers: event.Peers}
			server.start(event, &answer)
		case "timer":
			server.timer(event, &answer)
		case "request":
			server.request(event, &answer)
		case "reply":
			server.reply(event, &answer)
		case "command":
			server.command(event, &answer)
		}
		answer.Term, answer.Leader = server.currentTerm, server.isLeader
		if err := output.Encode(answer); err != nil {
			log.Fatal(err)
		}
	}
}
