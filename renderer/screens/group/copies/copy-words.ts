import type { CopyLine } from '../../../../src/api/notes/copies.ts';
import type { Messages } from '../../../i18n/en/index.ts';

/** States how and when this laptop left the group. */
export function originOf(words: Messages['copies'], { cameOver, copied, by }: CopyLine, time: string): string {
  if (copied) return words.copied(time);
  if (cameOver) return words.over(time);
  if (by === null) return words.left(time);
  return by === '' ? words.removed(time) : words.removedBy(by, time);
}
