/** The team commits Chen's edit without his knowledge. He continues alone and commits it again, so both epochs have it. */
import { describe, expect, it } from 'vitest';
import { SplitGroup, textsOn } from './split-group.ts';

describe.each(['Chen rejoins the team', 'the team rejoins Chen'])('When %s, his unconfirmed word', (direction) => {
  it.each([
    ['appears once', 'Ana', 'Plan', 'Trip', 'Trip\n- long rope bag\n- maps'],
    ['appears once if the team has typed before it', 'Ana', ' bag', ' tent bag', 'Plan\n- long rope tent bag\n- maps'],
    ['appears once if the team has typed after it', 'Ana', ' bag', ' bag clip', 'Plan\n- long rope bag clip\n- maps'],
    ['stays deleted if the team has deleted it', 'Ana', ' bag', '', 'Plan\n- long rope\n- maps'],
    ['stays deleted if the team has deleted its line', 'Ana', '\n- long rope bag', '', 'Plan\n- maps'],
    ['appears once if he has typed before it', 'Chen', ' bag', ' tent bag', 'Plan\n- long rope tent bag\n- maps'],
    ['stays deleted if he has deleted it', 'Chen', ' bag', '', 'Plan\n- long rope\n- maps'],
    ['stays deleted if he has deleted its line', 'Chen', '\n- long rope bag', '', 'Plan\n- maps'],
  ])('%s', async (_name, editor, old, insert, expected) => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('Plan\n- long rope\n- maps');
    await group.lead(ana);
    await group.untilLogged(ana, () =>
      chen.call('notes.edit', { note, splices: [{ from: 16, to: 16, insert: ' bag' }] }),
    );
    await group.arrange('AB');
    await group.recover(chen);
    await group.replace(editor === 'Ana' ? ana : chen, note, old, insert);
    await group.arrange('ABC');
    for (const laptop of direction === 'Chen rejoins the team' ? [chen] : [ana, bo]) await group.rejoin(laptop);
    expect([textsOn(ana), group.copies(), group.office.warningsIn(note).length]).toEqual([[expected], [], 0]);
  });
});

it('An unconfirmed word appears once if it reaches a third epoch with a colleague, who then edits its line', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo, chen] = group.laptops;
  const note = await group.office.createNote('Plan\n- long rope\n- maps');
  await group.lead(ana);
  await group.arrange('AC');
  await group.recover(bo);
  await group.untilLogged(ana, () =>
    chen.call('notes.edit', { note, splices: [{ from: 16, to: 16, insert: ' bag' }] }),
  );
  await group.arrange('AB');
  await group.rejoin(ana);
  await group.replace(ana, note, ' bag', ' tent bag');
  await group.arrange('ABC');
  await group.rejoin(chen);
  expect(textsOn(bo)).toEqual(['Plan\n- long rope tent bag\n- maps']);
});
