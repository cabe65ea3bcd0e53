// Your own Raft. Fill in the handlers from figure 2 of the paper, and run: raftpad check -- node raft.mjs
//
// Use no clock, random numbers, promises or global variables. console.log() appears under its step in the report.
import { createInterface } from 'node:readline';

const stages = []; // Add 'snapshots' once persistence passes, and then 'clients'.

class Server {
  role = 'follower'; // or 'candidate' or 'leader'
  currentTerm = 0;
  votedFor = null;
  log = []; // { term: 1, command: 'milk' }. The entry with index i is this.log[i - 1]
  commitIndex = 0;
  lastApplied = 0;
  nextIndex = {}; // by server
  matchIndex = {};
  // With a snapshot, the log has only the later entries: index i is this.log[i - lastIncludedIndex - 1]
  snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, data: '' };

  /** Runs at the first start and after each crash. `saved` is null, or has all that you have saved. */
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

  // The stage 'snapshots'

  /** `data` is the state machine after the entry `index`, which you have applied. */
  onCompact(index, data) {}

  /** args: term, leaderId, lastIncludedIndex, lastIncludedTerm, data. Return { term }. */
  onInstallSnapshot(from, args) {}

  /** `args` is the request that you sent, perhaps long ago. */
  onInstallSnapshotReply(from, args, reply) {}

  // The stage 'clients'

  /** request: client, number, op, key, value. Any server gets this event. Its Store is this.out.store. */
  onRequest(request) {}
}

/** The state machine of one server in the stage 'clients'. A crash empties it. */
class Store {
  values = {}; // by key
  clients = {}; // by client: its last number and response. The lab shows both tables.

  constructor(out) {
    this.out = out;
  }

  /** Runs in out.apply(), except for a no-op. */
  onApply(command) {}

  /** Return all of the store as a text. It becomes the `data` of onCompact(). */
  snapshot() {}

  /** Runs in out.restore(). Replace all of the store. */
  onRestore(data) {}
}

/** All that a server can do besides replying. Call these methods as this.out.send(…) and so on. */
class Output {
  answer = {};
  store = null;

  /** `rpc` is 'RequestVote', 'AppendEntries' or 'InstallSnapshot'. */
  send(to, rpc, args) {
    (this.answer.send ??= []).push({ to, rpc, args });
  }

  resetElectionTimer() {
    this.answer.resetElectionTimer = true;
  }

  apply(index, command) {
    (this.answer.apply ??= []).push({ index, command });
    if (typeof command === 'string') this.store?.onApply(command);
  }

  /** Replaces the state machine by the snapshot that ends at `index`. */
  restore(index, data) {
    (this.answer.apply ??= []).push({ index, data });
    this.store?.onRestore(data);
  }

  /** Writes to the disk, before any message of this event leaves. */
  save(currentTerm, votedFor, log) {
    this.answer.save = { ...this.answer.save, currentTerm, votedFor, log: [...log] };
  }

  /** Call save() too, for the shorter log. The next start has it as saved.snapshot. */
  saveSnapshot(snapshot) {
    this.answer.save = { ...this.answer.save, snapshot: { ...snapshot } };
  }

  respond(client, number, value) {
    (this.answer.respond ??= []).push({ client, number, value });
  }
}

// The rest talks to the checker. You need not change it.

function handle(servers, stores, { me, event, from, args, reply, ...rest }, out) {
  if (event === 'start') stores[me] = rest.stage === 'clients' ? new Store(out) : null;
  out.store = stores[me];
  if (event === 'start') out.answer.stages = stages;
  if (event === 'start') servers[me] = new Server(me, rest.servers, rest.saved, out);
  const server = servers[me];
  if (event === 'electionTimeout') server.onElectionTimeout();
  if (event === 'heartbeatTimeout') server.onHeartbeatTimeout();
  if (event === 'command') server.onCommand(rest.command);
  if (event === 'RequestVote') out.answer.reply = server.onRequestVote(from, args);
  if (event === 'AppendEntries') out.answer.reply = server.onAppendEntries(from, args);
  if (event === 'RequestVoteReply') server.onRequestVoteReply(from, args, reply);
  if (event === 'AppendEntriesReply') server.onAppendEntriesReply(from, args, reply);
  if (event === 'compact') server.onCompact(rest.index, rest.data ?? out.store.snapshot());
  if (event === 'InstallSnapshot') out.answer.reply = server.onInstallSnapshot(from, args);
  if (event === 'InstallSnapshotReply') server.onInstallSnapshotReply(from, args, reply);
  if (event === 'request') server.onRequest(rest.request);
  const { role, currentTerm, votedFor, log, snapshot, commitIndex, nextIndex, matchIndex } = server;
  out.answer.state = { role, currentTerm, votedFor, log, snapshot, commitIndex, nextIndex, matchIndex };
  const shown = (table) => (table instanceof Map ? Object.fromEntries(table) : table);
  Object.assign(out.answer.state, { store: shown(out.store?.values), clients: shown(out.store?.clients) });
}

function main() {
  globalThis.console = new console.Console(process.stderr);
  const servers = [];
  const stores = [];
  const out = new Output();
  createInterface({ input: process.stdin }).on('line', (line) => {
    const event = JSON.parse(line);
    out.answer = { id: event.id };
    try {
      handle(servers, stores, event, out);
    } catch (error) {
      console.error(error);
      out.answer = { id: event.id, error: String(error) };
    }
    process.stdout.write(`${JSON.stringify(out.answer)}\n`);
  });
}

main();
