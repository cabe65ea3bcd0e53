// Your own Raft. Fill in the handlers from figure 2 of the paper, and run: raftpad check -- node raft.mjs
//
// Use no clock, random numbers, promises or global variables. console.log() appears under its step in the report.
import { createInterface } from 'node:readline';

class Server {
  role = 'follower'; // or 'candidate' or 'leader'
  currentTerm = 0;
  votedFor = null;
  log = []; // { term: 1, command: 'milk' }. The entry with index i is this.log[i - 1]
  commitIndex = 0;
  lastApplied = 0;
  nextIndex = {}; // by server
  matchIndex = {};

  /** Runs at the first start and after each crash. `saved` is null, or has all that you gave to out.save(). */
  constructor(me, servers, saved, out) {
    this.me = me;
    this.peers = servers.filter((server) => server !== me);
    this.out = out;
  }

  onElectionTimeout() {}

  /** args: term, candidateId, lastLogIndex, lastLogTerm. Return { term, voteGranted }. */
  onRequestVote(from, args) {}

  /** `args` is the request that you sent, perhaps long ago. */
  onRequestVoteReply(from, args, reply) {}

  /** Only a leader gets this event. */
  onHeartbeatTimeout() {}

  /** args: term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit. Return { term, success }. */
  onAppendEntries(from, args) {}

  /** `args` is the request that you sent, perhaps long ago. */
  onAppendEntriesReply(from, args, reply) {}

  /** Only a leader gets this event. */
  onCommand(command) {}
}

/** All that a server can do besides replying. Call these methods as this.out.send(…) and so on. */
class Output {
  answer = {};

  /** `rpc` is 'RequestVote' or 'AppendEntries'. */
  send(to, rpc, args) {
    (this.answer.send ??= []).push({ to, rpc, args });
  }

  resetElectionTimer() {
    this.answer.resetElectionTimer = true;
  }

  apply(index, command) {
    (this.answer.apply ??= []).push({ index, command });
  }

  /** Writes to the disk, before any message of this event leaves. */
  save(currentTerm, votedFor, log) {
    this.answer.save = { currentTerm, votedFor, log: [...log] };
  }
}

// The rest talks to the checker. You need not change it.

function handle(servers, { me, event, from, args, reply, ...rest }, out) {
  if (event === 'start') servers[me] = new Server(me, rest.servers, rest.saved, out);
  const server = servers[me];
  if (event === 'electionTimeout') server.onElectionTimeout();
  if (event === 'heartbeatTimeout') server.onHeartbeatTimeout();
  if (event === 'command') server.onCommand(rest.command);
  if (event === 'RequestVote') out.answer.reply = server.onRequestVote(from, args);
  if (event === 'AppendEntries') out.answer.reply = server.onAppendEntries(from, args);
  if (event === 'RequestVoteReply') server.onRequestVoteReply(from, args, reply);
  if (event === 'AppendEntriesReply') server.onAppendEntriesReply(from, args, reply);
  const { role, currentTerm, votedFor, log, commitIndex, nextIndex, matchIndex } = server;
  out.answer.state = { role, currentTerm, votedFor, log, commitIndex, nextIndex, matchIndex };
}

function main() {
  globalThis.console = new console.Console(process.stderr);
  const servers = [];
  const out = new Output();
  createInterface({ input: process.stdin }).on('line', (line) => {
    const event = JSON.parse(line);
    out.answer = { id: event.id };
    try {
      handle(servers, event, out);
    } catch (error) {
      console.error(error);
      out.answer = { id: event.id, error: String(error) };
    }
    process.stdout.write(`${JSON.stringify(out.answer)}\n`);
  });
}

main();
