"""The Python starter with its handlers filled in. With the argument figure-8, it also commits old entries by counting."""

import json
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parents[3] / "src" / "cli" / "check" / "starters"))
import raft

COMMITS_OLD_ENTRIES = "figure-8" in sys.argv


class Server(raft.Server):
    def __init__(self, me, servers, saved, out):
        super().__init__(me, servers, saved, out)
        self.majority = len(servers) // 2 + 1
        self.votes = set()
        if saved:
            self.current_term, self.voted_for, self.log = saved["currentTerm"], saved["votedFor"], saved["log"]
            if saved.get("snapshot"):
                self.snapshot = saved["snapshot"]
                self.restore()

    @property
    def base(self):
        return self.snapshot["lastIncludedIndex"]

    @property
    def last(self):
        return self.base + len(self.log)

    def on_election_timeout(self):
        self.role, self.voted_for, self.votes = "candidate", self.me, {self.me}
        self.current_term += 1
        self.save()
        self.out.reset_election_timer()
        last = self.last
        args = {"term": self.current_term, "candidateId": self.me, "lastLogIndex": last, "lastLogTerm": self.term_at(last)}
        for peer in self.peers:
            self.out.send(peer, "RequestVote", args)

    def on_request_vote(self, sender, args):
        self.see(args["term"])
        is_up_to_date = (args["lastLogTerm"], args["lastLogIndex"]) >= (self.term_at(self.last), self.last)
        is_granted = args["term"] == self.current_term and self.voted_for in (None, sender) and is_up_to_date
        if is_granted:
            self.voted_for = sender
            self.save()
            self.out.reset_election_timer()
        return {"term": self.current_term, "voteGranted": is_granted}

    def on_request_vote_reply(self, sender, args, reply):
        self.see(reply["term"])
        if self.role != "candidate" or args["term"] != self.current_term or not reply["voteGranted"]:
            return
        self.votes.add(sender)
        if len(self.votes) >= self.majority:
            print("elected by", sorted(self.votes))
            self.role = "leader"
            self.next_index = {peer: self.last + 1 for peer in self.peers}
            self.match_index = {peer: 0 for peer in self.peers}
            self.on_heartbeat_timeout()

    def on_heartbeat_timeout(self):
        for peer in self.peers:
            self.replicate(peer)

    def on_append_entries(self, sender, args):
        if not self.follow(args["term"]):
            return {"term": self.current_term, "success": False}
        index = args["prevLogIndex"]
        if index >= self.base and self.term_at(index) != args["prevLogTerm"]:
            return {"term": self.current_term, "success": False}
        for entry in args["entries"]:
            index += 1
            if index > self.base and self.term_at(index) != entry["term"]:
                self.log[index - self.base - 1 :] = [entry]
                self.save()
        self.commit(min(args["leaderCommit"], index))
        return {"term": self.current_term, "success": True}

    def on_append_entries_reply(self, sender, args, reply):
        self.see(reply["term"])
        if self.role != "leader" or args["term"] != self.current_term:
            return
        if not reply["success"]:
            self.next_index[sender] = max(1, args["prevLogIndex"])
            self.replicate(sender)
            return
        self.confirm(sender, args["prevLogIndex"] + len(args["entries"]))

    def confirm(self, peer, index):
        self.match_index[peer] = max(self.match_index[peer], index)
        self.next_index[peer] = self.match_index[peer] + 1
        stored = sorted([self.last, *self.match_index.values()])[-self.majority]
        if self.term_at(stored) == self.current_term or COMMITS_OLD_ENTRIES:
            self.commit(stored)

    def on_command(self, command):
        self.log.append({"term": self.current_term, "command": command})
        self.save()
        self.on_heartbeat_timeout()

    def on_compact(self, index, data):
        self.take({"lastIncludedIndex": index, "lastIncludedTerm": self.term_at(index), "data": data})

    def on_install_snapshot(self, sender, args):
        if self.follow(args["term"]) and args["lastIncludedIndex"] > self.commit_index:
            self.take({field: args[field] for field in self.snapshot})
            self.restore()
        return {"term": self.current_term}

    def on_install_snapshot_reply(self, sender, args, reply):
        self.see(reply["term"])
        if self.role == "leader" and args["term"] == self.current_term:
            self.confirm(sender, args["lastIncludedIndex"])

    def on_request(self, request):
        if self.role == "leader":
            self.on_command(json.dumps(request))

    def take(self, snapshot):
        index = snapshot["lastIncludedIndex"]
        self.log = self.log[index - self.base :] if self.term_at(index) == snapshot["lastIncludedTerm"] else []
        self.snapshot = snapshot
        self.out.save_snapshot(snapshot)
        self.save()

    def restore(self):
        self.commit_index = self.last_applied = self.base
        self.out.restore(self.base, self.snapshot["data"])

    def follow(self, term):
        self.see(term)
        if term == self.current_term:
            self.role = "follower"
            self.out.reset_election_timer()
        return term == self.current_term

    def see(self, term):
        if term > self.current_term:
            self.role, self.current_term, self.voted_for = "follower", term, None
            self.save()

    def replicate(self, peer):
        previous = self.next_index[peer] - 1
        if previous < self.base:
            self.out.send(peer, "InstallSnapshot", {"term": self.current_term, "leaderId": self.me, **self.snapshot})
            return
        args = {
            "term": self.current_term,
            "leaderId": self.me,
            "prevLogIndex": previous,
            "prevLogTerm": self.term_at(previous),
            "entries": self.log[previous - self.base :],
            "leaderCommit": self.commit_index,
        }
        self.out.send(peer, "AppendEntries", args)

    def commit(self, index):
        self.commit_index = max(self.commit_index, index)
        while self.last_applied < self.commit_index:
            self.last_applied += 1
            self.out.apply(self.last_applied, self.log[self.last_applied - self.base - 1]["command"])

    def term_at(self, index):
        if index == self.base:
            return self.snapshot["lastIncludedTerm"]
        return self.log[index - self.base - 1]["term"] if self.base < index <= self.last else None

    def save(self):
        self.out.save(self.current_term, self.voted_for, self.log)


class Store(raft.Store):
    def on_apply(self, command):
        request = json.loads(command)
        client, key = str(request["client"]), request["key"]
        if request["number"] > self.clients.get(client, [0])[0]:
            kept = "" if request["op"] == "put" else self.values.get(key, "")
            self.values[key] = kept + request["value"]
            self.clients[client] = [request["number"], self.values[key]]
        self.out.respond(request["client"], *self.clients[client])

    def snapshot(self):
        return json.dumps([self.values, self.clients])

    def on_restore(self, data):
        self.values, self.clients = json.loads(data)


raft.Server, raft.Store, raft.STAGES = Server, Store, ["snapshots", "clients"]
raft.main()
