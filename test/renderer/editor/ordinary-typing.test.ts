/** Types ordinary strings at random places, and compares the text that a reader sees. */
import { expect, it } from 'vitest';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import { seededRandom, seeds } from '../../support/seeded-random.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';
import { sampleSize } from '../../support/thorough.ts';

freezeTime();

const strings = [
  ...String.raw`D:\photos C:\Users\mia\ \\nas\team\_archive ..\.git\config C:\*.txt %APPDATA%\(old) TEAM\ana`.split(
    ' ',
  ),
  ...['/usr/local/bin', '~/notes/my_file_2.md', 'mia_k@example.org', 'https://example.org/a_b?c=1&d=2', '10.0.0.1:80'],
  ...['$5', '$5 or $6', '20$', 'US$ 1,200.50', '€9.99', '50%', '2*3*4', 'a<b', 'x > y', 'R&D', 'C++', 'No. 5', 'a|b'],
  ...['(see p. 4)', '[sic]', 'Look!', '"ok"', 'a==b', '5^2', '~10', '+44 20', '价格：¥5', '12 Main St.'],
];

/** Text can be typed at each `‸`. */
const notes = [
  'The‸ files‸ are on ‸the server‸.‸\nSee‸ (‸folder‸)‸, or "‸ask‸"‸: now‸!',
  '# Plan‸ B‸\n\n- [ ] Buy‸ milk‸?\n- Tea‸\n\n1. One‸; two‸\n\n> Said‸ so‸\n> twice‸',
  'Some ‸**bo‸ld‸**‸, ‸*sla‸nted‸*‸ and ~~go‸ne‸~~‸ or ==li‸t‸== text',
  'A ‸[li‸nk‸](https://x.org)‸ to ‸[[Plan]]‸, ‸`co‸de‸`‸ and ‸$a^2$‸ here',
  '| Item‸ | Price‸ |\n|-|-|\n|Tent‸|12‸|\n| ‸Rope | 3‸.50 |',
  'It costs ‸$3 or so‸, or less‸.',
  'It is‸ in ‸C:\\‸temp‸, or‸ \\*‸free\\*‸ &amp;‸ more',
  'The ‸{==ha‸ll‸==}{>>Bo · 2026-03-14T09:30:00Z · k3f9x2: Which?<<}‸ is booked',
];

const visibleOf = (text: string): VisibleText => new VisibleText(ParsedNote.of(text));

it('typing an ordinary string adds exactly that string to the visible text', () => {
  const failures: string[] = [];
  for (const seed of seeds(sampleSize(1_500))) {
    const random = seededRandom(seed);
    const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;
    const parts = pick(notes).split('‸');
    const note = parts.join('');
    const at = parts.slice(0, 1 + Math.floor(random() * (parts.length - 1))).join('').length;
    const typed = pick(['', ' ']) + pick(strings) + pick(['', ' ']);
    const before = visibleOf(note);
    const place = before.positionOf(at);
    const expected = before.text.slice(0, place) + typed + before.text.slice(place);
    const { state } = new Keyboard(note, at).press(`"${typed}"`);
    // A space keeps a pair out of a web address, and a digit out of a formula.
    const needsSpace = typed.includes('://') || note.endsWith('$', at);
    const comparable = (text: string): string => (needsSpace ? text.replaceAll(' ', '') : text);
    if (comparable(visibleOf(state.doc.toString()).text) !== comparable(expected))
      failures.push(`seed ${seed}: "${typed}" gives ${state.doc.lineAt(state.selection.main.head).text}`);
  }
  expect(failures).toEqual([]);
});
