/** The features for a person with several laptops. */
import assert from 'node:assert/strict';
import { everyoneVotes, idOf, joinAt } from '../../support/members/harness.ts';
import { inviteRoom } from '../room-invite.ts';
import { probed, shortNoteId, startWithNotebook, timeoutMs, type Feature } from './trial.ts';

export const peopleFeatures = {
  /** Ana's first laptop wrote every note and deleted half of them. Guests fill the group up to 4 or 40 laptops. */
  async 'own-laptop'(laptops, inputs) {
    const { member: first, count } = await startWithNotebook(laptops, inputs);
    const deleted = Array.from({ length: Math.floor(count / 2) }, (_, number) => shortNoteId(number));
    for (let start = 0; start < deleted.length; start += 50)
      await Promise.all(
        deleted.slice(start, start + 50).map((note) => first.call('notes.delete', { note, timeoutMs })),
      );
    const second = await laptops.start(probed('Ana'));
    await joinAt(first, second);
    await everyoneVotes([first, second]);
    const { link } = await inviteRoom(first, { timeoutMs });
    for (let size = 2; size < 4 * inputs.scale; size += 1) {
      const guest = await laptops.start({ name: `Guest ${size}` });
      await guest.call('joinByInvite', { link });
      await guest.end('SIGKILL');
    }
    const run = async (): Promise<void> => {
      await second.call('setOwnLaptop', { member: idOf(first), isMine: true });
      assert.equal((await second.call('inbox.list', {})).deletions.total, deleted.length);
      assert.equal((await second.now()).cluster?.members.length, 4 * inputs.scale);
    };
    return { members: [second], run };
  },
} satisfies Record<string, Feature>;
