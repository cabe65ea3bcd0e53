import { describe, expect, it } from 'vitest';
import { withoutCriticMarks } from '../../src/notes/text/critic-marks.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
import { planReview } from '../../src/word/review/plan-review.ts';
import { rebaseReview, applySplices } from '../../src/word/review/review-edit.ts';
import { comment, exported } from './support/exported.ts';
import { documentOf, reviewed, withoutFingerprints } from './support/reviewed.ts';
import { afterAcceptingAll, threadsIn } from './support/threads.ts';
import type { WordParts } from './support/word-parts.ts';

/**
 * Imports a review into `note`. Also checks that the underlying text is unchanged, and that a second import adds
 * nothing.
 */
async function imported(file: string | WordParts, note: string) {
  const document = await documentOf(typeof file === 'string' ? await reviewed(file) : file);
  const plan = planReview(document, note, new Date())!;
  const text = applySplices(note, plan.splices);
  expect(withoutCriticMarks(text)).toBe(withoutCriticMarks(note));
  expect(planReview(document, text, new Date())!.splices).toEqual([]);
  return { ...plan, text, threads: threadsIn(text) };
}

const rejected = (marked: string): string => marked.replace(/⟦.*?⟧|⌈.*?⌉|[⟪⟫⌊⌋]/gs, '');
const accepted = (marked: string): string => marked.replace(/⟪.*?⟫|⌊.*?⌋|[⟦⟧⌈⌉]/gs, '');
const table = '| Who | What |\n| --- | --- |\n';

describe('a tracked change', () => {
  it.each([
    'We meet at ⟪nine⟫⟦ten⟧.',
    '⟦Then ⟧we meet⌈ again⌉.',
    'It is ⟪very ⟫cold⟦:⟧ bring a coat.',
    'It is very⟦ very⟧ cold.',
    'The colo⟦u⟧r⟦s⟧ fade.',
    'It costs 14,⟪000⟫⟦500⟧ until 2026-03-⟪20⟫⟦21⟧.',
    'It costs ⟪14⟫⟦15⟧,⌊000⌋⌈500⌉ euros.',
    'We meet at ⟪nine⟫⌈ten⌉ sharp.',
    'We meet at ⟦about ⟧⌈half past ⌉nine.',
    'Two⟪ ⟫ spaces',
    '我们⟪九⟫⟦十⟧点在⌈老⌉港口见面。',
    'Good 😀⟦ news⟧ 😀',
    '# Plan⟦s⟧\n\n- [ ] ⟦Now ⟧buy ⌊two ⌋tents',
    'A __⟪big⟫⟦small⟧ tent__ and _a⌈ red⌉ flag_',
    'A⟦ **very** [big](https://example.com/)⟧ tent',
    'See [the ⟪old⟫⟦new⟧ map][m].\n\n[m]: https://example.com',
    'See [[Map]]⟦ too⟧ and `npm ⌊ci⌋⌈i⌉`.',
    'Salt ⟪&amp; pepper \\* ⟫and $x^2$⌈ more⌉',
    '> One ⟪line\n> and another ⟫line',
    'Tents[^a] here\n\n[^a]: From ⟪Ana⟫⟦Mia⟧.\n\nMore^[An ⌈odd ⌉aside] text',
    'Tents⟦^[From Ana]⟧ here',
    'One.⟦\n\n## New\n\nText.⟧\n\nTwo.',
    '⟦First.\n\n⟧Second.',
    'One.⟦ More.\n\nLast.⟧',
    'One.\n\n⟪Two.\n\n⟫Three.',
    'One.⟪\n\n## Two\n\nText.⟫\n\nThree.',
    '⟪One.\n\n⟫Two.',
    'One.⟪ ⟫⟦\n\n⟧Two.',
    'One.⟪\n\n⟫⟦ ⟧Two.',
    '* Tents⟦\n* Pegs\n  * Long⟧\n* Rope⌊\n* Maps⌋',
    '- [x] Tents⟦\n- [ ] Pegs⟧',
    '> One.⟦\n>\n> Two.⟧',
    `${table}| Ana | ⟪Tents⟫⟦Pegs \\| rope⟧ |`,
    `${table}| Ana |⟦ Tents⟧ |\n| Mia |⟦ Rope⟧ |\n\nDone.`,
  ])('becomes a suggestion with the same effect: %j', async (marked) => {
    const { text, unplaced, textDiffers } = await imported(marked, rejected(marked));
    expect([afterAcceptingAll(text), unplaced, textDiffers]).toEqual([accepted(marked), 0, false]);
  });

  it.each([
    ['A **big ⟪red** old ⟫tent', 'A **big red** old tent', 'A **big** tent'],
    ['A ⟪**big** ⟫tent', 'A **big** tent', 'A tent'],
    ['A ⟪**big**⟫⟦big⟧ tent', 'A **big** tent', 'A big tent'],
    ['Bring:\n\n- ⟪Tents\n- ⟫Rope', 'Bring:\n\n- Tents\n- Rope', 'Bring:\n\n- Rope'],
    [`${table}| a | b |\n| ⟦c | d⟧ |`, `${table}| a | b |`, `${table}| a | b |\n| c | d |`],
    [`${table}| a | b |\n| ⟪c | d⟫ |`, `${table}| a | b |\n| c | d |`, `${table}| a | b |`],
    [`${table}| ⟦a⟧ | b |\n| c | ⟦d⟧ |`, `${table}|  | b |\n| c |  |`, `${table}| a | b |\n| c | d |`],
    [`${table}| | |\n| ⟦c⟧ | ⌈d⌉ |`, `${table}| | |\n| | |`, `${table}| | |\n| c | d |`],
    [`${table}| a | ⟦b⟧ |\n| ⟦c | d⟧ |`, `${table}| a |  |`, `${table}| a | b |\n| c | d |`],
  ])('keeps the surrounding markup intact: %j', async (marked, note, result) => {
    expect(afterAcceptingAll((await imported(marked, note)).text)).toBe(result);
  });

  it.each(['\n- Maps', '\n\nDone.', ''])(
    'is not reimported if it is our own exported deletion of a list item followed by %j',
    async (rest) => {
      const note = `- Tents\n- {==Rope==}${comment('Bo', '"Rope" → ""')}${rest}`;
      const { parts, body } = await exported(note, { hasComments: true });
      expect(body).toContain('<w:del ');
      for (const now of [note, withoutCriticMarks(note)]) expect((await imported(parts, now)).splices).toEqual([]);
    },
  );

  it('is credited to its own author, even if someone else made an identical change', async () => {
    const { threads } = await imported('At ⟪nine⟫⟦ten⟧ or ⌊nine⌋⌈ten⌉.', 'At nine or nine.');
    expect(threads).toEqual([
      ['nine', 'Bo: "nine" → "ten"'],
      ['nine', 'Chen: "nine" → "ten"'],
    ]);
  });

  it('credits a second reviewer who has edited the inserted text', async () => {
    const { threads } = await imported('Bring⟦ two ⌊old⌋⌈new⌉ red⟧ tents.', 'Bring tents.');
    expect(threads).toEqual([['Bring', 'Bo: "Bring" → "Bring two new red"', 'Chen: “old” → “new”']]);
  });

  it('is placed correctly even after the note has been edited and reordered', async () => {
    const file = 'Bring ⟪two⟫⟦six⟧ tents.\n\nOn Monday we meet at ⟪nine⟫⟦ten⟧ by the gate.\n\nCall Ana.\n\nPay Mia.';
    const note =
      'New: nine, two.\n\nOn Friday we meet at nine by the gate.\n\nCall Ana.\n\nPay Mia.\n\nBring two tents.';
    const { text, textDiffers } = await imported(file, note);
    expect(afterAcceptingAll(text)).toBe(note.replace('at nine', 'at ten').replace('two tents', 'six tents'));
    expect(textDiffers).toBe(true);
  });

  it.each([
    ['We meet at ⟪nine⟫⟦ten⟧.', 'We meet at noon.', '“We meet at nine.” → “We meet at ten.”'],
    ['Run:\n\n```sh\nnpm ⟪ci⟫⟦i⟧\n```', 'Run:\n\n```sh\nnpm ci\n```', '“npm ci” → “npm i”'],
    ['Pay ⟪Ana%%900%% and ⟫Mia', 'Pay Ana%%900%% and Mia', '“Pay Ana and Mia” → “Pay Mia”'],
  ])('becomes a comment that quotes it if it cannot be placed: %j', async (marked, note, quote) => {
    expect(await imported(marked, note)).toMatchObject({
      suggestions: 0,
      unplaced: 1,
      threads: [[expect.any(String), `Bo: ${quote}`]],
    });
  });

  it('is not imported again once it has been accepted', async () => {
    const marked = 'We meet at ⟪nine⟫⟦ten⟧ ⌊sharp⌋⌈or so⌉.\n\nBring tents.⟦\n\nAnd rope.⟧';
    expect(await imported(marked, accepted(marked))).toMatchObject({ skipped: 3, splices: [] });
  });
});

describe('an edit without Track Changes', () => {
  it.each([true, false])(
    'is discouraged by turning tracking on in exports that include comments (comments: %s)',
    async (hasComments) => {
      const { parts } = await exported('Tents', { hasComments });
      expect(parts['word/settings.xml']!.includes('<w:trackRevisions/>')).toBe(hasComments);
    },
  );

  it.each([
    [
      'It costs 68,000 euros⟦ net⟧.',
      'It costs 86,000 euros.',
      { prefix: 'It costs ', note: '86,000', file: '68,000', suffix: ' euros.' },
    ],
    ['- [x] Pay Ana', '- [ ] Pay Ana', { note: '☐', file: '☑' }],
    [`${table}| Ana | Rope |`, `${table}| Ana | |`, { note: '', file: ' | Rope' }],
  ])('is reported as a difference: %j', async (file, note, difference) => {
    expect(await imported(file, note)).toMatchObject({ textDiffers: true, differences: [difference] });
  });

  it.each([
    ['Take $d=2.5m$ daily.', 'Take $d = 25 m$ daily.', '$d = 25 m$', '$d=2.5m$'],
    ['$$\nx^{23}\n$$', '$$\nx^2 3\n$$', '$x^2 3$', '$x^{23}$'],
    ['Take $\\frac{b}{a}$.', 'Take $\\frac{a}{b}$.', '$\\frac{a}{b}$', '$\\frac{b}{a}$'],
    ['Take it.', 'Take it$x$.', '$x$', ''],
    [
      'Pay [here](https://b.example/).',
      'Pay [here](https://a.example/).',
      '<https://a.example/>',
      '<https://b.example/>',
    ],
    ['Pay here.', 'Pay [here][a].\n\n[a]: https://a.example/', '<https://a.example/>', ''],
    ['Pay [a.example](https://b.example/)', 'Pay a.example', '', '<https://b.example/>'],
    ['[https://a.example](https://b.example/)', '<https://a.example>', '', '<https://b.example/>'],
    ['A^[[B](mailto:b@x.example)]', 'A^[[B](mailto:a@x.example)]', '<mailto:a@x.example>', '<mailto:b@x.example>'],
  ])('to a formula or an address is reported: %j', async (edited, text, note, file) => {
    const { differences } = await imported(edited, text);
    expect(differences.map((each) => [each.note.trim(), each.file.trim()])).toEqual([[note, file]]);
  });

  it.each([
    String.raw`$\alpha \le \sum_{i=1}^n \frac{x_i}{2}$ and $\sin x - \mathbf{ab} \text{ if } \left( y \right)$`,
    '$$\n\\begin{aligned} a &= \\sqrt[3]{b} \\\\ c &= \\hat d \\tag{1} \\end{aligned}\n$$',
    String.raw`Broken: $\nonsense{x}$, blank: $\,$`,
    '[**A** b $x$](<https://example.org/a b(c)?d=ü#e>) [c](https://EXAMPLE.org) www.example.org ana@example.org',
    '# Top\n\n[Up](#top), [[Map]], [file](file:///etc) and [![A](https://example.org/a.png)](https://example.org/b)',
    `${table}| [a](https://example.org) | [b](https://example.org) $x$ |`,
  ])('is not reported for the unchanged formulas and links in %j', async (note) => {
    expect((await imported(note, note)).differences).toEqual([]);
  });
});

describe('a comment', () => {
  const thread = comment('Ana', 'Too early?');
  const note = `We meet at {==nine==}${thread} with {==tents==}${comment('Ana', '"tents" → "rope"', 'aaaaaa')}.`;

  it('is imported with its passage and replies, even if the passage contains a suggestion', async () => {
    const file = withoutFingerprints(await reviewed(`We {==meet at ⟪nine⟫⟦ten⟧==}${thread}${comment('Mia', 'No.')}.`));
    const { threads, text } = await imported(file, 'We meet at nine.');
    expect(threads).toEqual([
      ['nine', 'Bo: "nine" → "ten"'],
      ['meet at nine', 'Ana: Too early?', 'Mia: No.'],
    ]);
    expect(text).toContain('Ana · 2026-03-14T09:30:00Z');
  });

  it('quotes its passage if the note no longer contains it', async () => {
    const { threads } = await imported(withoutFingerprints(await reviewed(`At {==nine==}${thread}.`)), 'Cancelled.');
    expect(threads).toEqual([['Cancelled', 'Ana: “nine”\nToo early?']]);
  });

  it('is skipped if it came from the export, even after its thread was resolved', async () => {
    for (const now of [note, withoutCriticMarks(note)])
      expect(await imported(note, now)).toMatchObject({ skipped: 2, splices: [] });
  });

  it('joins the thread that it replies to, in an export from release 0.6', async () => {
    const answered = note.replace(thread, thread + comment('Bo', 'No.'));
    expect(await imported(withoutFingerprints(await reviewed(answered)), note)).toMatchObject({
      text: answered,
      comments: 1,
    });
  });
});

it('rebases a review over edits made while the file was being read, unless they would turn its marks into text', async () => {
  const note = 'We meet at nine.';
  const { splices, text } = await imported('We meet at ⟪nine⟫⟦ten⟧.', note);
  const rebased = (current: string) => runToCompletion(rebaseReview(note, current, splices));
  expect(applySplices(`Hi. ${note}`, rebased(`Hi. ${note}`)!)).toBe(`Hi. ${text}`);
  expect([rebased(`\`${note}\``), rebased(text)]).toEqual([null, null]);
});
