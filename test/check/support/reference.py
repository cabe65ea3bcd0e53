"""The Python starter with its handlers filled in. With the argument figure-8, it also commits old entries by counting."""

import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parents[3] / "src" / "command" / "check" / "starters"))
import raft

COMMITS_OLD_ENTRIES = "figure-8" in sys.argv


class Server(raft.Server):
    def __init__(self, me, servers, saved, out):
        super().__init__(me, servers, saved, out)
        self.majority = len(servers) // 2 + 1
        self.votes = set()
        if saved:
            self.current_term, self.voted_for, self.log = saved["currentTerm"], saved["votedFor"], saved["log"]

    def on_election_timeout(self):
        self.role, self.voted_for, self.votes = "candidate", self.me, {self.me}
        self.current_term += 1
        self.save()
        self.out.reset_election_timer()
        last = len(self.log)
        args = {"term": self.current_term, "candidateId": self.me, "lastLogIndex": last, "lastLogTerm": self.term_at(last)}
        for peer in self.peers:
            self.out.send(peer, "RequestVote", args)

    def on_request_vote(self, sender, args):
        self.see(args["term"])
        is_up_to_date = (args["lastLogTerm"], args["lastLogIndex"]) >= (self.term_at(len(self.log)), len(self.log))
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
            self.next_index = {peer: len(self.log) + 1 for peer in self.peers}
            self.match_index = {peer: 0 for peer in self.peers}
            self.on_heartbeat_timeout()

    def on_heartbeat_timeout(self):
        for peer in self.peers:
            self.replicate(peer)

    def on_append_entries(self, sender, args):
        self.see(args["term"])
        if args["term"] < self.current_term:
            return {"term": self.current_term, "success": False}
        self.role = "follower"
        self.out.reset_election_timer()
        index = args["prevLogIndex"]
        if index > len(self.log) or self.term_at(index) != args["prevLogTerm"]:
            return {"term": self.current_term, "success": False}
        for entry in args["entries"]:
            index += 1
            if index > len(self.log) or self.term_at(index) != entry["term"]:
                self.log[index - 1 :] = [entry]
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
        self.match_index[sender] = max(self.match_index[sender], args["prevLogIndex"] + len(args["entries"]))
        self.next_index[sender] = self.match_index[sender] + 1
        stored = sorted([len(self.log), *self.match_index.values()])[-self.majority]
        if self.term_at(stored) == self.current_term or COMMITS_OLD_ENTRIES:
            self.commit(stored)

    def on_command(self, command):
        self.log.append({"term": self.current_term, "command": command})
        self.save()
        self.on_heartbeat_timeout()

    def see(self, term):
        if term > self.current_term:
            self.role, self.current_term, self.voted_for = "follower", term, None
            self.save()

    def replicate(self, peer):
        previous = self.next_index[peer] - 1
        args = {
            "term": self.current_term,
            "leaderId": self.me,
            "prevLogIndex": previous,
            "prevLogTerm": self.term_at(previous),
            "entries": self.log[previous:],
            "leaderCommit": self.commit_index,
        }
        self.out.send(peer, "AppendEntries", args)

    def commit(self, index):
        self.commit_index = max(self.commit_index, index)
        while self.last_applied < self.commit_index:
            self.last_applied += 1
            self.out.apply(self.last_applied, self.log[self.last_applied - 1]["command"])

    def term_at(self, index):
        return self.log[index - 1]["term"] if index else 0

    def save(self):
        self.out.save(self.current_term, self.voted_for, self.log)


raft.Server = Server
raft.main()
