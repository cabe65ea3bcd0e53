import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  countHolders,
  deliveryMs,
  DeliveryTracker,
  DraftDelivery,
  isInFlight,
  noDelivery,
  type Replicas,
} from '../../../../renderer/state/group/delivery.ts';

const keystrokeMs = 250;

/** Models the note header in Ana's window, in a group of three that all have the note. */
class Header {
  readonly members = ['Ana', 'Bo', 'Chen'].map((member) => ({
    member,
    self: member === 'Ana',
    connected: true,
    matchIndex: 10,
  }));
  readonly bo = this.members[1]!;
  readonly chen = this.members[2]!;
  readonly note = { changedIndex: 10, waiting: false };
  lostMajority: Replicas['lostMajority'] = null;
  delivery = noDelivery;
  readonly #watch = new DeliveryTracker((delivery) => (this.delivery = delivery));

  /** Processes a status update, and returns the laptop count that the header shows. */
  look(): number {
    const { changedIndex: index, waiting } = this.note;
    const members = structuredClone(this.members);
    this.#watch.update({ members, commitIndex: index, lastIndex: index, lostMajority: this.lostMajority }, +waiting);
    return this.holders;
  }

  get holders(): number {
    return countHolders(this.members, this.note, this.delivery);
  }

  /**
   * Types for a while, and returns the sequence of counts shown. In each status update, `receivers` lag by one
   * keystroke.
   */
  type(durationMs: number, ...receivers: { matchIndex: number | null }[]): number[] {
    const shown: number[] = [];
    for (let ms = 0; ms < durationMs; ms += keystrokeMs) {
      for (const each of receivers) each.matchIndex = this.note.changedIndex;
      this.note.changedIndex += 1;
      this.note.waiting = true;
      if (this.look() !== shown.at(-1)) shown.push(this.holders);
      vi.advanceTimersByTime(keystrokeMs);
    }
    return shown;
  }
}

describe('The number of laptops that have a note', () => {
  let header: Header;
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
    header = new Header();
    header.look();
  });
  afterEach(() => void vi.useRealTimers());

  it('keeps counting a neighbour that had the draft only while an edit could still be in flight to it', () => {
    let count = 0;
    const draft = new DraftDelivery((holders) => (count = holders));
    const countWith = (...holders: string[]): number => (draft.update(header.members, holders), count);
    expect([countWith('Ana'), countWith('Ana', 'Bo', 'Chen')]).toEqual([1, 3]);
    vi.advanceTimersByTime(10 * deliveryMs);
    expect(countWith('Ana')).toBe(3);
    header.chen.connected = false;
    expect(countWith('Ana')).toBe(2);
    vi.advanceTimersByTime(deliveryMs);
    expect(count).toBe(1);
    expect(countWith('Ana', 'Chen')).toBe(2);
  });

  it('stays steady during typing, even though a keystroke is always in flight', () => {
    expect(header.type(10_000, header.bo, header.chen)).toEqual([3]);
    expect(header.delivery.isHeldUp).toBe(false);
  });

  it('includes a disconnected laptop only until the next keystroke', () => {
    header.chen.connected = false;
    expect(header.look()).toBe(3);
    expect(header.type(10_000, header.bo)).toEqual([2]);
  });

  it('drops a silent laptop once a change is overdue, even without a new status', () => {
    header.type(keystrokeMs, header.bo);
    Object.assign(header.note, { waiting: false });
    header.bo.matchIndex = header.note.changedIndex;
    expect(header.look()).toBe(3);
    vi.advanceTimersByTime(deliveryMs);
    expect(header.holders).toBe(2);
    expect(header.type(10_000, header.bo)).toEqual([2]);
  });

  it('includes a laptop that returns or joins only after it has caught up', () => {
    Object.assign(header.chen, { connected: false, matchIndex: null });
    header.look();
    Object.assign(header.chen, { connected: true, matchIndex: 0 });
    expect(header.type(5_000, header.bo)).toEqual([2]);
    expect(header.type(5_000, header.bo, header.chen)).toEqual([2, 3]);
  });

  it('includes a laptop that reaches only the leader', () => {
    header.chen.connected = false;
    header.look();
    expect(header.type(10_000, header.bo, header.chen)).toEqual([2, 3]);
  });

  it('drops to one immediately without a majority', () => {
    header.lostMajority = { sinceMs: 0, missing: [] };
    header.note.waiting = true;
    expect(header.look()).toBe(1);
  });

  it('stays at one from when commits stall until the last pending edit is committed', () => {
    header.note.waiting = true;
    header.look();
    vi.advanceTimersByTime(deliveryMs);
    expect(header.holders).toBe(1);
    expect(header.type(1_000, header.bo, header.chen)).toEqual([1]);
    header.note.waiting = false;
    header.bo.matchIndex = header.note.changedIndex;
    expect(header.look()).toBe(2);
  });
});

describe('a change from this laptop', () => {
  it('is in flight until every counted laptop has confirmed it, or has stopped counting', () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const header = new Header();
    const look = (): [boolean, number] => {
      const holders = header.look();
      const line = { ...header.note, changedByMember: 'Ana', draftHolders: null };
      return [isInFlight(header.members, line, header.delivery), holders];
    };
    expect(look()).toEqual([false, 3]);
    header.note.waiting = true;
    expect(look()).toEqual([true, 3]);
    Object.assign(header.note, { waiting: false, changedIndex: 11 });
    header.bo.matchIndex = 11;
    expect(look()).toEqual([true, 3]);
    vi.advanceTimersByTime(deliveryMs);
    expect(look()).toEqual([false, 2]);
  });
});
