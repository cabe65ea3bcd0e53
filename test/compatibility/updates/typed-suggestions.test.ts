import { afterAll, beforeAll, expect, it } from 'vitest';
import { Laptops } from '../../member/support/harness.ts';
import { readText, writeNote } from '../../member/support/notes.ts';
import { SuggestingEditor } from '../../renderer/editor/support/suggesting.ts';
import { describeReleases } from './chosen-releases.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup } from './updating-group.ts';

const laptops = new Laptops();
let group: UpdatingGroup<'Ana'>;

afterAll(() => laptops.close());

describeReleases(['0.7'], 'A laptop running %s', (release) => {
  beforeAll(async () => void (group = new UpdatingGroup(laptops, await memberOfRelease(release))), buildTimeoutMs);

  it('lists, accepts and rejects what was typed in suggesting mode', async () => {
    const original = 'It cost 950 euros.\n\n- Tea\n\n| a | b |\n| - | - |\n| 7 |  |\n| 8 | |\n| 1 | 2 |';
    const mia = new SuggestingEditor(original);
    mia.clickAfter('950').press('Backspace', '"5"').pause();
    mia.clickAfter('Tea').press('Enter', '"Milk"').pause();
    mia.clickAfter('2').press('Tab', '"3"', 'Tab', '"4"').pause();
    for (const cell of ['7', '8']) mia.clickAfter(cell).press('Tab', '"x"').pause();
    await group.create(['Ana']);
    const ana = group.on('Ana');
    for (const [decision, result] of [
      // Release 0.7 keeps the only space of a cell, in addition to the suggested text.
      ['accept', mia.text.replace(/8 \| x/, '$& ')],
      ['reject', original],
    ] as const) {
      const note = await writeNote(ana, decision, mia.shared.toString());
      const { suggestions } = await ana.call('suggestions.list', { note });
      expect(suggestions).toHaveLength(5);
      for (const { suggestion } of suggestions)
        await ana.call(`suggestions.${decision}`, { note, suggestion, committed: true });
      expect(await readText(ana, note)).toBe(result);
    }
  });
});
