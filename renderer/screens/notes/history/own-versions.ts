import type { VersionLine } from '../../../../src/api/contract.ts';
import { withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
import type { Member } from '../../../client/rpc.ts';
import type { LocalUser } from '../../../state/notes/own-change.ts';

/** Each version costs a call. */
const maxVersions = 20;

/**
 * Whether the history proves that only the user has changed a note since it read `seen`, which excludes comments. If the
 * visit ended in the middle of a version, that is only certain for a note that nobody else has edited.
 */
export async function isOwnWorkSince(
  seen: string,
  note: string,
  member: Pick<Member, 'call'>,
  user: LocalUser,
): Promise<boolean> {
  const isOwn = ({ authors }: VersionLine): boolean =>
    authors.length > 0 && authors.every((author) => author.visitor === undefined && user.isOwn(author.member));
  const { versions } = await member.call('history.list', { note, local: true });
  const lastByOthers = versions.findIndex((version) => !isOwn(version));
  if (lastByOthers === -1) return versions.length > 0;
  for (const { index } of versions.slice(0, Math.min(lastByOthers + 1, maxVersions))) {
    const { text } = await member.call('history.read', { note, index, local: true });
    if (withoutCriticMarks(text) === seen) return true;
  }
  return false;
}
