# shellcheck shell=bash
cp "$REPOSITORY/www/traces/example.jsonl" .

# A trace in which S1 deadlocks.
cat >hang.jsonl <<'END'
{"t":900,"event":"start","at":0}
{"t":901,"event":"start","at":1}
{"t":902,"event":"start","at":2}
{"t":950,"event":"test","name":"Test (3B): basic agreement"}
{"t":1000,"n":1,"us":50,"at":1,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}
{"t":1000,"n":2,"us":50,"at":2,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}
{"t":2000,"n":3,"us":50,"at":1,"rpc":"AppendEntries","args":{"Term":1,"LeaderId":0,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":null,"LeaderCommit":0},"reply":{"Term":1,"Success":true}}
{"t":9000000,"event":"hang","at":1,"waits":{"in":"AppendEntries","at":"raft.go:336","code":"rf.mu.Lock()","lock":true},"held":[{"in":"apply","at":"raft.go:990","code":"rf.applyCh <- msg","since":"raft.go:970","lock":false}]}
END
