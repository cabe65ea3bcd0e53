"""Your own Raft. Fill in the handlers from figure 2 of the paper, and run: raftpad check -- python3 raft.py

Use no clock, random numbers, threads or global variables. print() appears under its step in the report.
"""

import json
import sys
import traceback

STAGES = []  # Add "snapshots" once persistence passes, and then "clients".


class Server:
    def __init__(self, me, servers, saved, out):
        """Runs at the first start and after each crash. `saved` is None, or has all that you have saved."""
        self.me = me
        self.peers = [server for server in servers if server != me]
        self.out = out
        self.role = "follower"  # or "candidate" or "leader"
        self.current_term = 0
        self.voted_for = None
        self.log = []  # {"term": 1, "command": "milk"}. The entry with index i is self.log[i - 1]
        self.commit_index = 0
        self.last_applied = 0
        self.next_index = {}  # by server
        self.match_index = {}
        # With a snapshot, the log has only the later entries: index i is self.log[i - lastIncludedIndex - 1]
        self.snapshot = {"lastIncludedIndex": 0, "lastIncludedTerm": 0, "data": ""}

    def on_election_timeout(self):
        pass

    def on_request_vote(self, sender, args):
        """args: term, candidateId, lastLogIndex, lastLogTerm. Return {"term": ..., "voteGranted": ...}."""

    def on_request_vote_reply(self, sender, args, reply):
        """`args` is the request that you sent, perhaps long ago."""

    def on_heartbeat_timeout(self):
        """Only a leader gets this event."""

    def on_append_entries(self, sender, args):
        """args: term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit. Return {"term": ..., "success": ...}."""

    def on_append_entries_reply(self, sender, args, reply):
        """`args` is the request that you sent, perhaps long ago."""

    def on_command(self, command):
        """Only a leader gets this event."""

    # The stage "snapshots"

    def on_compact(self, index, data):
        """`data` is the state machine after the entry `index`, which you have applied."""

    def on_install_snapshot(self, sender, args):
        """args: term, leaderId, lastIncludedIndex, lastIncludedTerm, data. Return {"term": ...}."""

    def on_install_snapshot_reply(self, sender, args, reply):
        """`args` is the request that you sent, perhaps long ago."""

    # The stage "clients"

    def on_request(self, request):
        """request: client, number, op, key, value. Any server gets this event. Its Store is self.out.store."""


class Store:
    """The state machine of one server in the stage "clients". A crash empties it."""

    def __init__(self, out):
        self.out = out
        self.values = {}  # by key
        self.clients = {}  # by client: its last number and response. The lab shows both tables.

    def on_apply(self, command):
        """Runs in out.apply(), except for a no-op."""

    def snapshot(self):
        """Return all of the store as a text. It becomes the `data` of on_compact()."""

    def on_restore(self, data):
        """Runs in out.restore(). Replace all of the store."""


class Output:
    """All that a server can do besides replying. Call these methods as self.out.send(...) and so on."""

    def __init__(self):
        self.answer = {}
        self.store = None

    def send(self, to, rpc, args):
        """`rpc` is "RequestVote", "AppendEntries" or "InstallSnapshot"."""
        self.answer.setdefault("send", []).append({"to": to, "rpc": rpc, "args": args})

    def reset_election_timer(self):
        self.answer["resetElectionTimer"] = True

    def apply(self, index, command):
        self.answer.setdefault("apply", []).append({"index": index, "command": command})
        if self.store is not None and command is not None:
            self.store.on_apply(command)

    def restore(self, index, data):
        """Replaces the state machine by the snapshot that ends at `index`."""
        self.answer.setdefault("apply", []).append({"index": index, "data": data})
        if self.store is not None:
            self.store.on_restore(data)

    def save(self, current_term, voted_for, log):
        """Writes to the disk, before any message of this event leaves."""
        self.answer.setdefault("save", {}).update(currentTerm=current_term, votedFor=voted_for, log=list(log))

    def save_snapshot(self, snapshot):
        """Call save() too, for the shorter log. The next start has it as saved.get("snapshot")."""
        self.answer.setdefault("save", {}).update(snapshot=dict(snapshot))

    def respond(self, client, number, value):
        self.answer.setdefault("respond", []).append({"client": client, "number": number, "value": value})


# The rest talks to the checker. You need not change it.


def handle(servers, stores, event, out):
    kind, me = event["event"], event["me"]
    if kind == "start":
        stores[me] = Store(out) if event["stage"] == "clients" else None
    out.store = stores[me]
    if kind == "start":
        out.answer["stages"] = STAGES
        servers[me] = Server(me, event["servers"], event["saved"], out)
    server = servers[me]
    if kind == "electionTimeout":
        server.on_election_timeout()
    elif kind == "heartbeatTimeout":
        server.on_heartbeat_timeout()
    elif kind == "command":
        server.on_command(event["command"])
    elif kind == "RequestVote":
        out.answer["reply"] = server.on_request_vote(event["from"], event["args"])
    elif kind == "AppendEntries":
        out.answer["reply"] = server.on_append_entries(event["from"], event["args"])
    elif kind == "RequestVoteReply":
        server.on_request_vote_reply(event["from"], event["args"], event["reply"])
    elif kind == "AppendEntriesReply":
        server.on_append_entries_reply(event["from"], event["args"], event["reply"])
    elif kind == "compact":
        server.on_compact(event["index"], event["data"] if out.store is None else out.store.snapshot())
    elif kind == "InstallSnapshot":
        out.answer["reply"] = server.on_install_snapshot(event["from"], event["args"])
    elif kind == "InstallSnapshotReply":
        server.on_install_snapshot_reply(event["from"], event["args"], event["reply"])
    elif kind == "request":
        server.on_request(event["request"])
    out.answer["state"] = {
        "role": server.role,
        "currentTerm": server.current_term,
        "votedFor": server.voted_for,
        "log": server.log,
        "snapshot": server.snapshot,
        "commitIndex": server.commit_index,
        "nextIndex": server.next_index,
        "matchIndex": server.match_index,
        "store": shown(getattr(out.store, "values", None)),
        "clients": shown(getattr(out.store, "clients", None)),
    }


def shown(table):
    return {str(key): str(value) for key, value in table.items()} if isinstance(table, dict) else None


def main():
    answers, sys.stdout = sys.stdout, sys.stderr
    servers, stores, out = {}, {}, Output()
    for line in sys.stdin:
        event = json.loads(line)
        out.answer = {"id": event["id"]}
        try:
            handle(servers, stores, event, out)
            answer = json.dumps(out.answer)
        except Exception as error:
            traceback.print_exc()
            answer = json.dumps({"id": event["id"], "error": repr(error)})
        sys.stderr.flush()
        answers.write(answer + "\n")
        answers.flush()


if __name__ == "__main__":
    main()
