/** The texts that this window showed last. The history cannot tell them, because a visit may end in the middle of a version. */
import { forget, groupKey, remember, remembered } from '../../ui/window-memory.ts';

/** For all groups together. The window reads its whole storage at the start, and needs the rest for other things. */
const maxTexts = 50;
const maxCharacters = 1_000_000;

const listKey = 'raftpad.seenTexts';
const keyOf = (note: string): string => groupKey(`raftpad.seenText.${note}`);

type KeptText = readonly [key: string, length: number];

export function seenTextOf(note: string): string | null {
  const text = remembered(keyOf(note));
  return typeof text === 'string' ? text : null;
}

/** The texts that were seen longest ago make room. */
export function keepSeenText(note: string, text: string): void {
  const key = keyOf(note);
  const all: KeptText[] = [[key, text.length], ...keptTexts().filter(([other]) => other !== key)];
  let characters = 0;
  keepOnly(all, ([, length], place) => place < maxTexts && (characters += length) <= maxCharacters);
  remember(key, text);
}

/** Forgets the texts of this group whose notes are gone. */
export function forgetSeenTexts(isGone: (note: string) => boolean): void {
  const prefix = keyOf('');
  keepOnly(keptTexts(), ([key]) => !key.startsWith(prefix) || !isGone(key.slice(prefix.length)));
}

function keepOnly(all: readonly KeptText[], stays: (text: KeptText, place: number) => boolean): void {
  const kept = all.filter(stays);
  for (const text of all) if (!kept.includes(text)) forget(text[0]);
  remember(listKey, kept);
}

/** The latest comes first. */
function keptTexts(): KeptText[] {
  const list = remembered(listKey);
  const isKept = (each: unknown): each is KeptText =>
    Array.isArray(each) && typeof each[0] === 'string' && typeof each[1] === 'number';
  return Array.isArray(list) ? list.filter(isKept) : [];
}
