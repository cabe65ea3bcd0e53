import type { TracedEvent, TraceLine } from '../../../../src/api/cluster/trace.ts';

export const startMs = Date.UTC(2026, 10, 22, 14);
const allNames = [
  'Ana Bo Chen Dee Eli Fay Gus Hana Ivo Jasmine Kai Leonardo Mei Noor Olga Priya Quinn Rafael Sofia Tariq Uma Viktor',
  'Wen Ximena Yusuf Zoe Amara Bruno Carmen Dmitri Esther Farid Greta Hiroshi Ines Jonas Keiko Lars Maximiliane Nils',
].flatMap((names) => names.split(' '));
export const idOf = (member: number): string => `12D3KooW${String(member).padEnd(44, 'x')}`;
export const laptops = (count: number) => allNames.slice(0, count).map((name, member) => [idOf(member), name] as const);
export const line = (member: number, ms: number, event: TracedEvent): TraceLine => ({
  member: idOf(member),
  atMs: startMs + ms,
  event,
});

/** The state of each member, with one committed entry. */
export function states(members: number, ms: number, leader: number, term: number): TraceLine[] {
  const voters = laptops(members).map(([id]) => id);
  return voters.map((_, member) =>
    line(member, ms, {
      ...role(member, leader, term),
      type: 'state',
      votedFor: null,
      commitIndex: 1,
      lastIndex: 1,
      durableIndex: 1,
      snapshotIndex: 0,
      log: [{ from: 1, to: 1, term: 1, kind: 'no-op' }],
      voters,
      votersOutgoing: [],
      learners: [],
    }),
  );
}

export function role(member: number, leader: number, term: number): Extract<TracedEvent, { type: 'role' }> {
  return { type: 'role', role: member === leader ? 'leader' : 'follower', term, leader: idOf(leader) };
}

/** Generates ten minutes of commands, with an election every minute. A disk write takes 1 ms, and a commit 3 ms. */
export function exampleTrace(members: number, count: number): TraceLine[] {
  const lines = states(members, 0, 0, 1);
  const all = laptops(members).map((_, member) => member);
  let term = 1;
  for (let index = 2; lines.length < count; index += 1) {
    const ms = Math.floor((600_000 * lines.length) / count);
    const isElection = ms >= term * 60_000;
    if (isElection) term += 1;
    const leader = (term - 1) % members;
    if (isElection) {
      lines.push(
        line(leader, ms, { type: 'role', role: 'candidate', term, leader: null }),
        ...all.map((member) => line(member, ms, role(member, leader, term))),
      );
    }
    const appended = { type: 'appended', from: index, to: index, term, kind: 'command' } as const;
    const stored = { type: 'stored', index, tookMs: 1 } as const;
    const round = all.flatMap((member) => {
      if (member === leader) return [line(leader, ms, appended), line(leader, ms + 1, stored)];
      const id = index * members + member;
      return [
        line(leader, ms, { type: 'sent', id, to: idOf(member), kind: 'entries', term, index }),
        line(member, ms + 1, { type: 'received', id, from: idOf(leader) }),
        line(member, ms + 1, appended),
        line(member, ms + 2, stored),
        line(member, ms + 2, { type: 'sent', id, to: idOf(leader), kind: 'stored', term, index }),
        line(leader, ms + 3, { type: 'received', id, from: idOf(member) }),
      ];
    });
    lines.push(
      ...round.sort((a, b) => a.atMs - b.atMs),
      ...all.map((member) => line(member, ms + 3, { type: 'committed', index })),
    );
  }
  return lines.slice(0, count);
}
