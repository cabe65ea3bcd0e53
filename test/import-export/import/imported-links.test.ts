import { createHash } from 'node:crypto';
import { expect, it, onTestFinished } from 'vitest';
import { convertedNotes } from '../../support/members/converted-notes.ts';
import { icon, iconAddress, writeFolder } from '../../support/members/folders.ts';
import { Laptops } from '../../support/members/harness.ts';

const pdf = `attachments/${createHash('sha256').update('%PDF').digest('hex')}.pdf`;
const cover = `![Cover](${iconAddress})`;

it.each([
  ['[![Cover](cover.png)](Offer.pdf)', `${cover} [Offer.pdf](${pdf})`],
  ['[![Cover](cover.png) more](Budget.md)', `${cover} more [[Budget]]`],
  ['[![Cover](cover.png)](https://example.org)', `[${cover}](https://example.org)`],
  ['[![Cover][c]][b]\n\n[c]: cover.png\n[b]: Budget.md\n', `![Cover][c] [[Budget]]\n\n[c]: ${iconAddress}\n`],
  [
    '[the costs][1], [budget][] and [Budget]\n\n[1]: Budget.md#Tents "Title"\n[budget]: <Budget.md>\nEnd',
    '[[Budget#Tents|the costs]], [[Budget|budget]] and [[Budget]]\n\nEnd',
  ],
  ['[offer][1]\n\n[1]: Offer.pdf\n[2]: Budget.md', `[offer][1]\n\n[1]: ${pdf}\n[2]: Budget.md`],
  ['| [costs][1] |\n|-|\n\n[1]: Budget.md', '| [[Budget\\|costs]] |\n|-|\n\n'],
  ['> [the **whole**\n> budget](Budget.md)', '> [[Budget|the whole budget]]'],
  ['<a href="Budget.md">the <b>costs</b></a> <A HREF=Offer.pdf>offer</A>', `[[Budget|the costs]] [offer](${pdf})`],
  ['<a href="Offer.pdf"><img src=cover.png alt="Cover"></a>', `${cover} [Offer.pdf](${pdf})`],
  ['<embed src="Offer.pdf"> <iframe src="Offer.pdf"></iframe>', `[Offer.pdf](${pdf}) [Offer.pdf](${pdf})`],
  ['![Cover](cover.png?raw=true) [a](Budget.html) [b](Trips/)', `${cover} [[Budget|a]] [[README|b]]`],
])('the links in %j work after an import', async (text, converted) => {
  const laptops = new Laptops();
  onTestFinished(() => laptops.close());
  const files = { 'A.md': text, 'Budget.md': '', 'Trips/README.md': '', 'cover.png': icon, 'Offer.pdf': '%PDF' };
  const { notes, remarks } = await convertedNotes(await writeFolder(await laptops.folder(), files));
  expect(notes['A']).toBe(converted);
  expect(remarks.filter((remark) => remark.startsWith('missing-target'))).toEqual([]);
});
