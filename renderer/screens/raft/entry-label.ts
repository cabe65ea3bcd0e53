import type { LogLine } from '../../../src/api/contract.ts';
import type { Messages } from '../../i18n/en/index.ts';
import { insertedText } from './log-sentence.ts';

/** Says what an entry holds, in a word or two that fit in its box. */
export function entryLabel(t: Messages['live']['panel'], what: LogLine['what']): string {
  if (what.type === 'configuration') {
    const [first] = what.changes;
    if (what.joint === 'begins' || first === undefined) return t.joint;
    return t.changes[first.change](what.changes.length === 1 ? first.memberName : String(what.changes.length));
  }
  if (what.type !== 'edit-note') return t.labels[what.type];
  const inserted = insertedText(what);
  if (inserted === '') return what.deletedLength > 0 ? `−${what.deletedLength}` : t.labels['edit-note'];
  return inserted.trim() || (inserted.includes('\n') ? '⏎' : '␣');
}
