import type { ClusterStatus } from '../../../../src/api/contract.ts';
import { soleVoter, spareVoters, writeBlockerOf } from '../../../client/quorum.ts';
import type { Messages } from '../../../i18n/en/index.ts';

/** Says what it takes for new changes to be safe, without mentioning votes or leaders. */
export function safetySentence(
  { people, cluster: words }: Messages,
  cluster: Pick<ClusterStatus, 'members' | 'leader' | 'writable'>,
  nameOf: (member: string) => string,
): string {
  const { members } = cluster;
  const blocker = writeBlockerOf(cluster);
  const spare = spareVoters(members);
  const away = members.flatMap(({ member, self, connected, observer }) =>
    self || connected || observer ? [] : nameOf(member),
  );
  if (blocker === 'no-room') return words.notWritable[blocker];
  if (spare < 0) return people.safety.tooFew(away);
  if (blocker !== null) return people.safety.reconnecting;
  if (members.every(({ self, connected }) => self || !connected)) return people.safety.onlyHere;
  const lone = soleVoter(members);
  if (lone !== null) return people.safety.dependsOn(nameOf(lone.member));
  return spare === 0 ? people.safety.noSpare(away) : people.safety.spare(spare);
}
