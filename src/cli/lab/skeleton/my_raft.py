"""A Raft server for `raftglass lab`: an event in, what the server does out. Figure 2 of the paper says what to write.

    raftglass lab elections -- python3 my_raft.py

docs/reference/lab-protocol.md of Raftglass has all events and answers. Print to sys.stderr, not to standard output.
"""
import json
import sys


class Server:
    def __init__(self, event):
        self.id = event["id"]        # who this server is: 1, 2, 3, ...
        self.peers = event["peers"]  # the others
        self.disk = event["disk"]    # what it has saved before it was restarted; {} at first

    def start(self, event):
        # event["random"] is a new random number from 0 to 1 each time.
        return {"timer": 250 + 250 * event["random"]}  # milliseconds until the event "timer"

    def timer(self, event):
        # To ask for votes: {"send": [{"to": 2, "rpc": "RequestVote", "args": {"term": 1, ...}}, ...]}
        return {}

    def request(self, event):
        # event["from"] has sent event["rpc"] with event["args"].
        return {"reply": {}}

    def reply(self, event):
        # event["from"] has replied event["reply"] to this server's event["rpc"] with event["args"].
        return {}

    def command(self, event):
        # This server leads, and a client wants event["command"] in the log.
        return {}


server = None
for line in sys.stdin:
    event = json.loads(line)
    if event["event"] == "start":
        server = Server(event)
    answer = getattr(server, event["event"])(event)
    print(json.dumps(answer), flush=True)
