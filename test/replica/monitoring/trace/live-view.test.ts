import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { TraceLine } from '../../../../src/api/contract.ts';
import { everyoneVotes, idOf, Laptops, leaderOf, type MemberProcess } from '../../../support/members/harness.ts';
import { writeNote } from '../../../support/members/notes.ts';
import { TraceViewer } from '../../../support/members/trace-viewer.ts';
import { step, story } from '../../../support/story.ts';

const secret = 'Treffpunkt am Steg';

/** Compares the events of a real cluster with the status of its members. */
describe('the live view', () => {
  const laptops = new Laptops();
  let members: MemberProcess[];
  let leader: MemberProcess;
  let followers: MemberProcess[];
  let viewer: TraceViewer;

  beforeAll(async () => {
    members = await laptops.cluster('Ana', 'Bo', 'Chen');
    leader = await leaderOf(members);
    followers = members.filter((member) => member !== leader);
    viewer = await TraceViewer.open(followers[0]!, members);
  });
  afterAll(() => laptops.close());

  /** Resolves when the state derived from the events matches what each member reports. */
  async function expectAgreement(): Promise<void> {
    for (const member of members) {
      const difference = async (): Promise<string> => {
        const { cluster } = await member.now();
        const state = viewer.stateOf(member);
        const own = [cluster?.term, cluster?.leader, cluster?.lastIndex, cluster?.commitIndex, cluster?.members.length];
        const seen = [state?.term, state?.leader, state?.lastIndex, state?.commitIndex, state?.voters.length];
        const isSameRole = (cluster?.role === 'leader') === (state?.role === 'leader');
        return isSameRole && own.join() === seen.join() ? '' : `${own.join()} is shown as ${seen.join()}`;
      };
      await expect.poll(difference).toBe('');
    }
  }

  it('shows a command, a crash and an election in the order they happened', story, async () => {
    await step("every member's past role changes and votes arrive first, followed by their states", () => {
      const [first] = viewer.batches;
      expect(first?.isPast).toBe(true);
      const types = new Set(first?.lines.map(({ event }) => event.type));
      types.delete('vote'); // the founder needs nobody else's vote
      expect(types).toEqual(new Set(['role', 'group']));
      expect(new Set(first?.lines.map(({ member }) => member)).size).toBe(3);
      for (const member of members) {
        expect(viewer.live.find((line) => line.member === idOf(member))?.event.type).toBe('state');
      }
    });

    await step('a command reaches the leader, is persisted by a majority, and is committed', async () => {
      const { lastIndex } = viewer.stateOf(leader)!;
      await writeNote(followers[0]!, 'Camp', secret);
      await expectAgreement();
      const find = (member: MemberProcess, type: string, index: number): number =>
        viewer.live.findIndex(
          ({ member: id, event }) =>
            id === idOf(member) &&
            event.type === type &&
            (('index' in event && event.index) || ('to' in event && event.to)) === index,
        );
      const index = lastIndex + 1;
      // The other two are a majority, so a follower with a slow disk learns of the commit before it has stored the entry.
      for (const last of ['stored', 'committed']) {
        await expect.poll(() => find(followers[1]!, last, index)).not.toBe(-1);
        const order = [
          find(leader, 'appended', index),
          find(followers[1]!, 'appended', index),
          find(followers[1]!, last, index),
        ];
        expect(order).not.toContain(-1);
        expect(order).toEqual([...order].sort((a, b) => a - b));
      }
    });

    await step('the events show the leader crashing, the election and the old leader returning', async () => {
      await leader.end('SIGKILL');
      await viewer.until('the crash', () => viewer.states.get(idOf(leader)) === null);
      await viewer.until('a new leader', () => followers.some((member) => viewer.stateOf(member)?.role === 'leader'));
      const successor = followers.find((member) => viewer.stateOf(member)?.role === 'leader')!;
      const voter = followers.find((member) => member !== successor)!;
      const { term } = viewer.stateOf(successor)!;
      const isVote = ({ member, event }: TraceLine): boolean =>
        member === idOf(voter) && event.type === 'vote' && !event.isPreVote && event.granted && event.term === term;
      const isElected = ({ member, event }: TraceLine): boolean =>
        member === idOf(successor) && event.type === 'role' && event.role === 'leader';
      expect(viewer.live.findIndex(isVote)).toBeGreaterThan(0);
      expect(viewer.live.findIndex(isElected)).toBeGreaterThan(viewer.live.findIndex(isVote));

      const returned = await laptops.restart(leader);
      members = [returned, ...followers];
      await everyoneVotes(members);
      await viewer.until('the return', () => viewer.stateOf(returned) !== null);
      await writeNote(successor, 'Menu', secret);
      await expectAgreement();
    });

    await step('times never decrease, and each message is received after it was sent', () => {
      const sent = new Set<string>();
      let lastMs = 0;
      for (const { member, atMs, event } of viewer.live) {
        expect(atMs).toBeGreaterThanOrEqual(lastMs);
        lastMs = atMs;
        if (event.type === 'sent') sent.add(`${member} ${event.id}`);
        if (event.type === 'received') expect(sent).toContain(`${event.from} ${event.id}`);
      }
      const received = viewer.live.filter(({ event }) => event.type === 'received').length;
      expect(received).toBeGreaterThan(0.8 * sent.size);
    });

    await step('events contain no note text', () => {
      expect(JSON.stringify(viewer.batches)).not.toContain('Steg');
    });
  });
});
