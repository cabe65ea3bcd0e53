import type { Notice } from '../../src/api/contract.ts';
import { isConflictHeading } from '../../src/text/second-version.ts';
import type { Member } from '../client/rpc.ts';

type MergeNotice = Extract<Notice, { type: 'two-versions' | 'check-merge' }>;

/** Whether a notice's note still has an open question: a conflict, or a merge warning for this laptop. */
export async function hasOpenQuestion(
  member: Member<'notes.read' | 'doubts.list'>,
  notice: MergeNotice,
): Promise<boolean> {
  const { type, note, at } = notice;
  if (at !== undefined && (await member.call('doubts.list', { note, mine: true, limit: 0 })).total > 0) return true;
  if (type === 'check-merge') return false;
  const { text } = await member.call('notes.read', { note, local: true });
  return text.split('\n').some(isConflictHeading);
}
