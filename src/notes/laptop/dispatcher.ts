import type { DraftMessage } from '../drafts/messages.ts';
import { stalledMs } from '../session/waiting-commands.ts';
import type { NoteSession } from '../session/note-session.ts';
import { covers } from '../stamps/clock.ts';
import { findingsAbout } from '../stamps/findings.ts';
import type { Applied } from '../state/applied.ts';
import type { ApplyContext, Command, EditorId } from '../types.ts';
import { DraftProposer } from './draft-proposer.ts';
import { CommittedChanges } from './committed-changes.ts';
import { DraftKeeper } from './draft-keeper.ts';
import type { LaptopParts, NoteInUse, NotesInUse } from './notes-in-use.ts';
import { DraftRelay } from './draft-relay.ts';
import { Neighbourhood } from './neighbourhood.ts';
import { DraftExchange } from './draft-exchange.ts';

type Leadership =
  | { readonly type: 'lost'; readonly sinceMs: number }
  /** Drafts are brought only after `caughtUp`: a merge with an old version would be in vain. */
  | { readonly type: 'heard'; readonly askedAtMs: number | null }
  | { readonly type: 'caught-up' };

/** Decides where the changes of this laptop go: to the log, into a draft, or to the neighbours. */
export class Dispatcher {
  readonly #parts: LaptopParts;
  readonly #inUse: NotesInUse;
  readonly #committed: CommittedChanges;
  readonly #drafts: DraftKeeper;
  readonly #proposer: DraftProposer;
  readonly #neighbourhood: Neighbourhood;
  readonly #exchange: DraftExchange;
  readonly #relay: DraftRelay;
  /** Notes with a change of the text that waits for an answer. */
  readonly #waiting = new Set<NoteInUse>();
  /** Notes whose next command did not fit into the queue of proposals. */
  readonly #postponed = new Set<NoteInUse>();
  #leadership: Leadership;
  /** False while the entries from before this start are replayed. */
  #isStarted = false;
  #index = 0;
  /** While the log answers commands of this laptop, the others only stand in line. */
  #answeredAtMs = -Infinity;
  #checkedAtMs = 0;

  constructor(parts: LaptopParts, inUse: NotesInUse) {
    this.#parts = parts;
    this.#inUse = inUse;
    this.#committed = new CommittedChanges(parts, inUse);
    this.#drafts = new DraftKeeper(parts, inUse);
    this.#proposer = new DraftProposer(parts, inUse, this.#drafts);
    this.#neighbourhood = new Neighbourhood(parts, inUse);
    this.#exchange = new DraftExchange(parts, inUse, this.#drafts, this.#neighbourhood);
    this.#relay = new DraftRelay(parts, this.#neighbourhood, this.#proposer);
    this.#leadership = { type: 'lost', sinceMs: parts.host.now() };
  }

  start(): void {
    this.#isStarted = true;
    this.#drafts.restored();
    if (this.#leadership.type === 'lost') this.#leadership = { type: 'lost', sinceMs: this.#parts.host.now() };
    this.#advanceAll([]);
    this.#parts.wantsTick();
  }

  changed(open: NoteInUse): void {
    this.#advanceAll([open]);
  }

  applied(command: Command, { index, member }: ApplyContext, { outcome, events, findings }: Applied): void {
    const { self, host } = this.#parts;
    this.#index = index;
    // After a sleep, entries can come before the next tick.
    if (this.#waiting.size > 0 && Math.abs(host.now() - this.#checkedAtMs) > stalledMs / 3) this.#checkStalled();
    for (const event of events) this.#committed.happened(event, index);
    if (command.type === 'raise-feature-level') return this.#refreshAll();
    if (!('note' in command)) return this.#advanceAll([]);
    if (member === self) {
      this.#answeredAtMs = host.now();
      if (command.type === 'merge-note') this.#proposer.answered(command, outcome, index);
      else if (command.type !== 'update-links')
        this.#committed.settled(command, index, outcome.type === 'no-effect' ? outcome.reason : null);
    }
    if (events.length > 0) this.#relay.committed(command.note);
    const open = this.#inUse.open.get(command.note);
    if (open !== undefined) this.#inUse.refresh(open);
    if (findings !== undefined && this.#isStarted) this.#drafts.tell(command.note, findingsAbout(findings, self));
    this.#advanceAll(open === undefined ? [] : [open]);
  }

  snapshotInstalled(index: number): void {
    this.#index = index;
    this.#checkStalled();
    for (const open of [...this.#waiting]) {
      const { base, note } = open.session;
      if (base !== null && this.#parts.notes.history(note, base.version) === null) this.#separate(open);
    }
    this.#proposer.stop();
    this.#committed.snapshotInstalled(index);
    this.#refreshAll();
  }

  leaderChanged(isHeard: boolean): void {
    if (isHeard === (this.#leadership.type !== 'lost')) return;
    if (!isHeard) {
      this.#leadership = { type: 'lost', sinceMs: this.#parts.host.now() };
      this.#proposer.stop();
      return this.#parts.wantsTick();
    }
    this.#checkStalled();
    this.#leadership = { type: 'heard', askedAtMs: null };
    this.#neighbourhood.leave();
    const waiting = [...this.#inUse.open.values()].filter(({ session }) => session.isWaiting);
    for (const open of waiting) {
      const { draft } = open.session;
      if (draft === null) this.#parts.outbox.save(open.session);
      else if (draft.waiting.sentEdit !== null) this.#drafts.takeWaiting({ open, draft });
    }
    this.#advanceAll(waiting);
  }

  caughtUp(): void {
    if (this.#leadership.type !== 'heard') return;
    this.#leadership = { type: 'caught-up' };
    for (const open of [...this.#inUse.open.values()])
      if (open.session.needsLineMerge) this.#committed.mergeByLine(open, this.#index);
    this.#advanceAll([...this.#inUse.open.values()]);
  }

  prepareRecovery(): void {
    this.#drafts.prepareRecovery();
  }

  connected(peer: EditorId): void {
    this.#neighbourhood.connected(peer);
    if (this.#leadership.type === 'lost') this.#parts.wantsTick();
  }

  disconnected(peer: EditorId): void {
    this.#neighbourhood.disconnected(peer);
    if (this.#neighbourhood.hasNoLeader) this.#arrange();
  }

  received(peer: EditorId, message: DraftMessage): void {
    const neighbourhood = this.#neighbourhood;
    const link = neighbourhood.link(peer);
    if (link === undefined) return;
    if (message.type === 'apart' || message.type === 'led') return this.#heard(peer, message);
    if (message.type === 'summary') {
      if (!neighbourhood.hasNoLeader) this.#relay.serve(peer);
      return neighbourhood.answerSummary(peer, message.hashes);
    }
    if (message.type === 'list') return this.#exchange.receivedList(peer, message);
    const { note } = message;
    if (message.type === 'want') {
      // Also without an answer: this laptop may only have passed the version on.
      if (message.isWhole) link.startOver(note);
      const version = neighbourhood.hasNoLeader ? this.#drafts.newest(note) : this.#parts.notes.stamped(note);
      if (version !== null) neighbourhood.sendVersion(peer, note, version);
    } else if (message.type === 'version') {
      const version = link.unpack(note, message);
      if (version === null) {
        if (message.base !== null) neighbourhood.send(peer, { type: 'want', note, isWhole: true });
      } else if (neighbourhood.hasNoLeader)
        this.#exchange.receivedVersion(peer, note, version.note, { ...message, findings: version.findings });
      else if (neighbourhood.neighbours.hasNoLeader(peer)) this.#relay.receivedVersion(peer, note, version);
    } else if (neighbourhood.hasNoLeader) this.#exchange.received(peer, message);
    this.#advanceAll([]);
  }

  tick(): void {
    const nowMs = this.#parts.host.now();
    const leadership = this.#leadership;
    this.#neighbourhood.tick(nowMs);
    if (
      this.#neighbourhood.hasNoLeader ||
      (leadership.type === 'lost' && Math.abs(nowMs - leadership.sinceMs) >= stalledMs)
    )
      this.#arrange();
    this.#checkStalled();
    this.#exchange.tick(nowMs);
    this.#relay.tick();
    for (const { session } of this.#postponed) if (this.#isInUse(session)) this.#parts.outbox.save(session);
    this.#postponed.clear();
    if (leadership.type === 'heard' && leadership.askedAtMs !== null) this.#catchUp();
    this.#advanceAll([]);
    const isBusy = leadership.type === 'lost' && !(this.#neighbourhood.hasNoLeader && this.#neighbourhood.isEmpty);
    if (isBusy || this.#waiting.size > 0) this.#parts.wantsTick();
  }

  /** Puts the next command of a session in flight, and proposes it after the write. */
  launch(session: NoteSession): void {
    const open = this.#inUse.open.get(session.note);
    if (open?.session !== session || this.#leadership.type === 'lost') return;
    const command = session.takeForSending();
    if (command === null) return;
    open.proposal = command;
    this.#parts.outbox.afterWrite(() => {
      if (open.proposal !== command || !this.#isInUse(session)) return;
      const result = this.#parts.host.propose(command);
      if (result === 'too-large') this.#committed.settled(command, 0, result);
      if (result !== 'busy') return;
      session.sendAgain();
      this.#postponed.add(open);
      this.#parts.wantsTick();
    });
  }

  #heard(peer: EditorId, standing: Extract<DraftMessage, { type: 'apart' | 'led' }>): void {
    if (standing.type === 'apart' && this.#parts.host.nameOf(standing.standIn) === null) return;
    this.#neighbourhood.neighbours.heard(peer, standing, this.#parts.host.now());
    if (this.#leadership.type !== 'lost') {
      if (standing.type === 'apart') this.#neighbourhood.send(peer, { type: 'led' });
    } else if (this.#neighbourhood.hasNoLeader || standing.type === 'apart') this.#arrange();
  }

  /** Takes a place among the laptops without a leader. */
  #arrange(): void {
    if (!this.#neighbourhood.arrange()) return;
    this.#exchange.restart();
    this.#advanceAll([...this.#inUse.open.values()]);
  }

  #refreshAll(): void {
    const all = [...this.#inUse.open.values()];
    for (const open of all) this.#inUse.refresh(open);
    this.#advanceAll(all);
  }

  #advanceAll(notes: readonly NoteInUse[]): void {
    const { outbox, host } = this.#parts;
    for (const open of this.#inUse.takeArrived()) {
      outbox.save(open.session);
      if (open.session.hasDraft || open.session.waitedMs(host.now()) > stalledMs) this.#separate(open);
      this.#advance(open);
    }
    for (const open of notes) if (this.#isInUse(open.session)) this.#advance(open);
    if (!this.#proposer.isWanted) return;
    if (this.#leadership.type === 'caught-up') this.#proposer.advance();
    else this.#catchUp();
  }

  #advance(open: NoteInUse): void {
    const { session } = open;
    const { note, draft } = session;
    const { hasNoLeader } = this.#neighbourhood;
    if (draft !== null && (!hasNoLeader || draft.waiting.isEmpty))
      this.#drafts.endIfCommitted({ open, draft }, this.#index);
    if (hasNoLeader) {
      this.#exchange.advance(open);
      // The log can have gone on since the draft began.
      const [newest, committed] = [session.draft?.version, open.committed];
      if (newest && committed && !covers(newest.clock, committed.clock)) this.#exchange.include(note, committed);
      if (session.base !== null && !session.hasDraft) this.#separate(open);
    } else if (session.hasDraft) this.#proposer.bringOwn(note);
    if (session.needsLineMerge) this.#catchUp();
    if (!session.hasWaitingText || session.needsLineMerge) {
      open.waitingSinceMs = null;
      this.#waiting.delete(open);
    } else {
      open.waitingSinceMs ??= this.#parts.host.now();
      this.#waiting.add(open);
      this.#parts.wantsTick();
    }
  }

  /** Stops waiting for answers that have not come in time. */
  #checkStalled(): void {
    const nowMs = (this.#checkedAtMs = this.#parts.host.now());
    const isLate = (sinceMs: number): boolean => Math.abs(nowMs - sinceMs) > stalledMs;
    for (const open of [...this.#waiting]) {
      const { session } = open;
      // A draft that is on its way to the log takes no edits.
      const isFrozen = session.hasDraft && !this.#neighbourhood.hasNoLeader;
      if (!this.#isInUse(session) || !session.hasWaitingText || session.needsLineMerge || isFrozen)
        this.#waiting.delete(open);
      else if (isLate((open.waitingSinceMs ??= nowMs)) && isLate(this.#answeredAtMs)) {
        this.#separate(open);
        this.#advance(open);
      }
    }
  }

  /** Makes the waiting changes of a note steps of its draft. At feature level 1, they will be merged by line. */
  #separate(open: NoteInUse): void {
    const { session, proposal } = open;
    const each = this.#neighbourhood.hasNoLeader ? null : this.#drafts.begin(open);
    if (each === null) this.#exchange.writeAlone(open);
    else this.#drafts.takeWaiting(each);
    if (session.hasDraft || session.needsLineMerge || session.isNew || session.base === null) return;
    if (proposal?.type === 'edit-note') {
      this.#parts.host.withdraw(proposal);
      open.proposal = null;
    }
    session.requireLineMerge();
    this.#parts.outbox.save(session);
  }

  /** Asks for a call of `caughtUp`, and again after a while without one. */
  #catchUp(): void {
    const { host } = this.#parts;
    const leadership = this.#leadership;
    if (leadership.type === 'lost') return;
    this.#parts.wantsTick();
    const askedAtMs = leadership.type === 'heard' ? leadership.askedAtMs : null;
    if (askedAtMs !== null && Math.abs(host.now() - askedAtMs) < stalledMs) return;
    this.#leadership = { type: 'heard', askedAtMs: host.now() };
    host.catchUp();
  }

  #isInUse(session: NoteSession): boolean {
    return this.#inUse.open.get(session.note)?.session === session;
  }
}
