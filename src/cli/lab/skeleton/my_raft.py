"""A Raft server for `raftglass lab`. Figure 2 of the paper says what to write.

    raftglass lab elections -- python3 my_raft.py

Each handler reads an event and fills in the answer. A field that it does not set has no effect.

    answer["timer"] = 150                                calls timer() in 150 ms; replaces the running timer
    answer["send"] = [{"to": 2, "rpc": "RequestVote", "args": {"term": 1}}]
    answer["reply"] = {"term": 1, "voteGranted": True}   replies to a request
    answer["index"] = 1                                  tells the client where its command is in the log
    answer["apply"] = [{"index": 1, "command": "x"}]     applies committed entries, in order
    answer["save"] = {"currentTerm": 1}                  writes values to the disk

The loop at the end of this file adds "term" and "leader" to every answer.

docs/reference/lab-protocol.md of Raftglass has all events and answers. Print to sys.stderr, not to standard output.
"""
import json
import sys


class Server:
    def __init__(self, event):
        self.id = event["id"]  # this server's number: 1, 2, 3, ...
        self.peers = event["peers"]  # the numbers of the other servers
        self.current_term = 0
        self.role = "follower"  # or "candidate", or "leader"

    def start(self, event, answer):
        """Called first, also after a crash. event["disk"] has the saved values, and is {} at first."""
        # Each event has a new random number from 0 to 1.
        answer["timer"] = 250 + 250 * event["random"]

    def timer(self, event, answer):
        """Called when it is time for an election, or for a leader's next heartbeat."""

    def request(self, event, answer):
        """The server event["from"] has sent event["rpc"] with event["args"]."""
        answer["reply"] = {}

    def reply(self, event, answer):
        """The server event["from"] has replied event["reply"] to this server's event["rpc"] with event["args"]."""

    def command(self, event, answer):
        """Called on a leader to append event["command"] to its log. Set answer["index"] to its index."""


for line in sys.stdin:
    event, answer = json.loads(line), {}
    if event["event"] == "start":
        server = Server(event)
    getattr(server, event["event"])(event, answer)
    answer["term"], answer["leader"] = server.current_term, server.role == "leader"
    print(json.dumps(answer), flush=True)
