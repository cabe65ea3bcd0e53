import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { DocumentState, Events, PersonLine } from '../../../src/api/contract.ts';
import type { LocalNote } from '../../../src/notebook/editing/documents.ts';
import { Presence } from '../../../src/notebook/editing/presence.ts';
import { ConnectedPeers } from '../../../src/consensus/connected-peers.ts';
import type { SharedSelection, PeerFrame } from '../../../src/network/types.ts';
import { NoteSession } from '../../../src/sync/session/note-session.ts';
import { asMemberId, type MemberId } from '../../../src/raft/types.ts';
import { MemberEvents } from '../../../src/rpc/member-events.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { machineWithNote, note } from '../../notes/support/commands.ts';
import { ControlClient, idOf, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { step, story } from '../../support/story.ts';

const bo = asMemberId('bo');

describe("other people's cursors", () => {
  /** Sets up presence tracking for one member, whose note text is `machine.text`. */
  function begin(peers = [bo]) {
    vi.useFakeTimers();
    const machine = machineWithNote();
    const opened = NoteSession.open(machine, { note, editor: 'me', epoch: 'epoch', saved: null });
    if (opened.type !== 'open') throw new Error('not open');
    const { session } = opened;
    const sent: PeerFrame[] = [];
    const receivers: MemberId[] = [];
    const network = {
      send: (peer: MemberId, frame: PeerFrame): boolean => {
        receivers.push(peer);
        sent.push(frame);
        return true;
      },
    };
    const connected = new ConnectedPeers(network, { membershipOf: () => ({ type: 'member' }) });
    for (const peer of peers) connected.add(peer);
    const memberEvents = new MemberEvents(systemClock);
    const presence = new Presence({
      clock: systemClock,
      self: asMemberId('me'),
      own: { has: (author) => author === 'me' },
      notes: machine,
      documents: { local: (): LocalNote => session },
      connected,
      network,
      memberEvents,
    });
    const edit = (by: string, from: number, insert: string): void => {
      const { length } = machine.text;
      const sequence = machine.lastSequence(note, by) + 1;
      const changes = [...(from > 0 ? [from] : []), [0, insert], ...(from < length ? [length - from] : [])];
      const { events } = machine.edit(by, sequence, machine.note(note)!.version, changes as never);
      for (const event of events) if (event.type === 'note-edited') session.log.applied(event);
      presence.edited(note);
    };
    const receive = (place: SharedSelection | null): void => {
      presence.received(bo, { place });
      vi.advanceTimersByTime(1_000);
    };
    const head = (): number | undefined => presence.people(new Set([note]))[0]?.selection?.head;
    return { machine, presence, memberEvents, session, sent, receivers, edit, receive, head };
  }

  it('a cursor waits for the text that it refers to, and then moves with the text', () => {
    const { edit, receive, head } = begin();
    edit('ana', 0, 'one two');
    receive({ note, version: 1, anchor: 3, head: 3 });
    receive({ note, version: 2, anchor: 9, head: 9 });
    expect(head()).toBe(3);
    edit('ana', 0, '## ');
    expect(head()).toBe(9);
    edit('ana', 0, 'x');
    expect(head()).toBe(10);
    edit('bo', 10, '!!');
    expect(head()).toBe(12);
  });

  it('messages from a malicious member cause neither errors nor out-of-range positions', () => {
    const { edit, receive, head, machine, presence, memberEvents } = begin();
    edit('ana', 0, 'short');
    for (const version of [0, 1, 2, 2 ** 48 - 1]) {
      for (const position of [0, 5, 6, 2 ** 48 - 1]) {
        receive({ note, version, anchor: position, head: position });
        expect(head()).toBeLessThanOrEqual(machine.text.length);
        receive({ note: 'f'.repeat(32), version, anchor: position, head: 0 });
        edit('ana', 0, 'x');
      }
    }
    const heard = vi.fn();
    memberEvents.presenceChanged.listen(heard);
    for (let i = 0; i < 10_000; i += 1) presence.received(bo, { place: { note, version: 0, anchor: 0, head: i % 2 } });
    vi.advanceTimersByTime(1);
    expect(heard).toHaveBeenCalledTimes(1);
  });

  it('in a large group, everyone learns which note is open, but only those viewing it get every selection', () => {
    const others = Array.from({ length: 20 }, (_, at) => asMemberId(`student ${at}`));
    const { edit, presence, session, sent, receivers, receive } = begin([bo, ...others]);
    edit('ana', 0, 'one two three');
    const show = (head: number): MemberId[] => {
      presence.show(presence, { note, ...session.position(), anchor: head, head });
      vi.advanceTimersByTime(1_000);
      return receivers.splice(0);
    };
    expect(show(1)).toHaveLength(21);
    expect(show(2)).toEqual([]);
    receive({ note, version: 1, anchor: 0, head: 0 });
    expect(receivers.splice(0)).toEqual([bo]);
    expect(sent.at(-1)).toMatchObject({ place: { head: 2 } });
    expect(show(3)).toEqual([bo]);
    presence.show(presence, null);
    vi.advanceTimersByTime(1_000);
    expect(receivers).toHaveLength(21);
  });

  it('a member sends at most ten cursor updates per second, and none if the others can derive the position', () => {
    const { edit, presence, session, sent } = begin();
    edit('ana', 0, 'one two three');
    const show = (head: number): void => presence.show(presence, { note, ...session.position(), anchor: head, head });
    for (let i = 0; i < 1_000; i += 1) {
      show(i % 7);
      vi.advanceTimersByTime(1);
    }
    expect(sent.length).toBeGreaterThan(5);
    expect(sent.length).toBeLessThanOrEqual(11);
    show(7);
    vi.advanceTimersByTime(1_000);
    sent.length = 0;
    for (let i = 0; i < 5; i += 1) {
      edit('ana', 0, 'x'); // a remote edit before the cursor
      show(8 + 2 * i);
      edit('me', 8 + 2 * i, 'y'); // a local edit at the cursor
      show(9 + 2 * i);
      vi.advanceTimersByTime(1_000);
    }
    expect(sent).toEqual([]);
    presence.show(presence, null);
    vi.advanceTimersByTime(1_000);
    expect(sent).toEqual([{ type: 'presence', place: null }]);
    expect(vi.getTimerCount()).toBe(0); // an idle member does not wake up
  });
});

describe('two members', () => {
  const laptops = new Laptops();
  let ana: Window;
  let bo: Window;
  let members: MemberProcess[];
  let shared: string;

  /** A client that subscribes to everyone's presence, as the app's window does. */
  class Window {
    readonly client: ControlClient;
    document!: DocumentState;
    people: readonly PersonLine[] = [];
    version = 0;
    readonly #checks = new Set<() => void>();

    constructor(client: ControlClient) {
      this.client = client;
      client.on('presence', ({ people }) => {
        this.people = people;
        for (const check of this.#checks) check();
      });
      client.on('document', (event: Events['document']) => {
        if (event.type === 'updates') this.version = event.fromVersion + event.updates.length;
      });
    }

    static async open(member: MemberProcess): Promise<Window> {
      const window = new Window(await ControlClient.connect(member.dataDirectory));
      await window.client.call('subscribe', { topics: ['presence', 'document'] });
      window.document = await window.client.call('notes.open', { note: shared });
      ({ version: window.version } = window.document);
      return window;
    }

    async show(head: number): Promise<void> {
      const { epoch } = this.document;
      const selection = { note: shared, epoch, version: this.version, anchor: head, head };
      await this.client.call('presence.show', { selection });
    }

    insert(from: number, insert: string): Promise<unknown> {
      return this.client.call('notes.edit', { note: shared, splices: [{ from, to: from, insert }], committed: true });
    }

    until(holds: (people: readonly PersonLine[]) => boolean): Promise<void> {
      return new Promise((resolve) => {
        const check = (): void => {
          if (!holds(this.people)) return;
          this.#checks.delete(check);
          resolve();
        };
        this.#checks.add(check);
        check();
      });
    }
  }

  beforeAll(async () => {
    members = await laptops.cluster('Ana', 'Bo');
    const [first, second] = members as [MemberProcess, MemberProcess];
    ({ note: shared } = await first.call('notes.create', { title: 'Camp' }));
    await first.call('notes.edit', { note: shared, splices: [{ from: 0, to: 0, insert: 'one two' }], committed: true });
    await second.call('notes.list', { linearizable: true });
    ana = await Window.open(first);
    bo = await Window.open(second);
  });
  afterAll(() => laptops.close());

  it('see each other’s cursor until its window or its member is gone', story, async () => {
    await step('a cursor keeps its place in the text', async () => {
      await Promise.all([ana.show(3), bo.show(7)]);
      await ana.until(([person]) => person?.selection?.head === 7);
      await bo.until(([person]) => person?.selection?.head === 3);
      expect(ana.people).toMatchObject([{ member: idOf(members[1]!), note: shared }]);
      await ana.insert(0, '## ');
      await ana.until(([person]) => person?.selection?.head === 10);
      await bo.until(([person]) => person?.selection?.head === 6);
    });

    await step('a cursor disappears when its window closes or its member exits', async () => {
      bo.client.close();
      await ana.until((people) => people.length === 0);
      bo = await Window.open(members[1]!);
      await bo.show(1);
      await ana.until((people) => people.length === 1);
      await members[1]!.end('SIGKILL');
      await ana.until((people) => people.length === 0);
    });
  });
});
