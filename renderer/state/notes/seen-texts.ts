import { viewedLimits, withViewedTexts, type ViewedText } from '../../../src/api/notes/viewed-limits.ts';
import type { Member } from '../../client/rpc.ts';
import { forget, groupKey, remember, remembered } from '../../ui/window-memory.ts';

/** The texts that this window showed last. The history cannot supply them, because a visit may end in the middle of a version. */
export class SeenTexts {
  readonly #member: Pick<Member, 'call'>;
  #texts: readonly ViewedText[] = [];
  #unsaved: readonly ViewedText[] = [];

  constructor(member: Pick<Member, 'call'>) {
    this.#member = member;
  }

  /** Call this for each new connection, before an editor opens. Resolves to true after a migration from local storage. */
  async load(): Promise<boolean> {
    const { texts } = await this.#member.call('viewed.read', {});
    const legacy = legacyTexts();
    this.#unsaved = withViewedTexts(legacy ?? [], this.#unsaved);
    this.#texts = withViewedTexts(texts, this.#unsaved);
    if (!(await this.save()) || legacy === null) return false;
    forgetLegacyTexts();
    return legacy.length > 0 || legacyIndex() === null;
  }

  takeRecorded(texts: readonly ViewedText[]): void {
    this.#texts = texts;
  }

  textOf(note: string): string | null {
    return this.#texts.find((each) => each.note === note)?.text ?? null;
  }

  keep(note: string, text: string): void {
    const last = this.#texts.at(-1);
    if (text.length > viewedLimits.characters || (last?.note === note && last.text === text)) return;
    this.#texts = withViewedTexts(this.#texts, [{ note, text }]);
    this.#unsaved = withViewedTexts(this.#unsaved, [{ note, text }]);
    void this.save();
  }

  /** Resolves to false if the member could not store the texts. The next call tries again. */
  async save(): Promise<boolean> {
    const texts = [...this.#unsaved];
    try {
      if (texts.length > 0) await this.#member.call('viewed.write', { texts });
    } catch {
      return false;
    }
    this.#unsaved = this.#unsaved.filter((each) => !texts.includes(each));
    return true;
  }
}

// Releases up to 0.7 kept the texts in local storage, with one index for all groups that lists the newest first.

const indexKey = 'raftpad.seenTexts';
const legacyPrefix = (): string => groupKey('raftpad.seenText.');

type IndexEntry = readonly [key: string, length: number];

function legacyIndex(): IndexEntry[] | null {
  const list = remembered(indexKey);
  const isEntry = (each: unknown): each is IndexEntry => Array.isArray(each) && typeof each[0] === 'string';
  return Array.isArray(list) ? list.filter(isEntry) : null;
}

/** Returns this group's texts, oldest first, or null if every group has been migrated. */
function legacyTexts(): ViewedText[] | null {
  const index = legacyIndex();
  const prefix = legacyPrefix();
  if (index === null) return null;
  return index.reverse().flatMap(([key]) => {
    const text = key.startsWith(prefix) ? remembered(key) : null;
    return typeof text === 'string' ? { note: key.slice(prefix.length), text } : [];
  });
}

function forgetLegacyTexts(): void {
  const prefix = legacyPrefix();
  for (const key of Object.keys(localStorage)) if (key.startsWith(prefix)) forget(key);
  const others = (legacyIndex() ?? []).filter(([key]) => !key.startsWith(prefix));
  if (others.length > 0) remember(indexKey, others);
  else forget(indexKey);
}
