import { afterEach, expect, it } from 'vitest';
import { restartAsCopy } from '../support/members/copied-directory.ts';
import { addressOf, Laptops } from '../support/members/harness.ts';
import { addImage, waitForImage } from '../support/members/images.ts';
import { appendText, notesOf, writeNote } from '../support/members/notes.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

it('a member that is not listening has no address, and refuses invites, joins and network tests', async () => {
  const [diary, [ana]] = await Promise.all([
    laptops.start({ name: 'Diary', listen: 'none', mdns: true }),
    laptops.cluster('Ana'),
  ]);
  const { link } = await ana!.call('createInvite', {});
  const address = addressOf(ana!);
  expect(diary.status.self).toMatchObject({ addresses: [], mdns: false });
  await expect(diary.call('joinByInvite', { link })).rejects.toThrow('private');
  await expect(diary.call('requestJoin', { address })).rejects.toThrow('private');
  await expect(diary.call('testPeer', { address })).rejects.toThrow('private');
  await diary.call('create', { clusterName: 'Private' });
  await expect(diary.call('createInvite', {})).rejects.toThrow('private');
});

it('the notes of a copied directory are restored with their history and images', async () => {
  const diary = await laptops.start({ name: 'Diary', listen: 'none' });
  await diary.call('create', { clusterName: 'Private' });
  await expect(diary.call('backup.restoreCopied', { clusterName: 'Private' })).rejects.toThrow('not a copy');
  const image = await addImage(diary);
  const note = await writeNote(diary, 'Monday', 'Rain ');
  await appendText(diary, note, image.markdown);
  const { versions } = await diary.call('history.list', { note });

  const moved = await restartAsCopy(laptops, diary);
  expect(moved.status.phase.type).toBe('copied');
  await moved.call('backup.restoreCopied', { clusterName: 'Private' });
  expect(await notesOf(moved)).toEqual([['Monday', `Rain ${image.markdown}`]]);
  expect((await moved.call('history.list', { note })).versions).toHaveLength(versions.length);
  await waitForImage(moved, image);
});
