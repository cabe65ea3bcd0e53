/** Builds notes by nesting every construct. Each part records what readers should see, independently of the parser. */
import * as fc from 'fast-check';

export interface NotePart {
  readonly source: string;
  /** The text that the editor shows, without bullets. Ignore whitespace when comparing it. */
  readonly shown: string;
  /** The text in an export: like `shown`, but without comments, front matter, block IDs and used link definitions. */
  readonly exported: string;
  readonly tags: readonly string[];
  /** The titles of linked notes. */
  readonly links: readonly string[];
}

const part = (source: string, shown = source, more: Partial<NotePart> = {}): NotePart => ({
  source,
  shown,
  exported: shown,
  tags: [],
  links: [],
  ...more,
});
const marks = (source: string): NotePart => part(source, '');

function joined(parts: readonly NotePart[], separator = ''): NotePart {
  return {
    source: parts.map(({ source }) => source).join(separator),
    shown: parts.map(({ shown }) => shown).join(''),
    exported: parts.map(({ exported }) => exported).join(''),
    tags: parts.flatMap(({ tags }) => tags),
    links: parts.flatMap(({ links }) => links),
  };
}

const picture = `attachments/${'ab'.repeat(32)}.png`;
const word = fc.constantFrom('tent', 'Boats', 'rope', '帐篷', '出发', 'café').map((text) => part(text));

const literal = fc.constantFrom(
  ...['grid[2][3]', '[TODO]', '[^a-z]', 'Done![4]', 'a_b_c', 'C#', '2 * 3', 'AT&T', '<abbr>', 'x==y'].map((text) =>
    part(text),
  ),
  part('`a*b #no [[No]]`', 'a*b #no [[No]]'),
  part('`` a`b ``', 'a`b'),
  part('$x_1 + y_2$', 'x_1 + y_2'),
  part('`{==a==}{>>b<<}`', '{==a==}{>>b<<}'),
  part('{++new++}'),
  part('\\*', '*'),
  part('&amp;', '&'),
  part('H<sub>2</sub>O', 'H2O'),
  part('m<sup>3</sup>', 'm3'),
  part('$1 - p$', '1 - p'),
  part('<kbd>Ctrl</kbd>+<kbd>*</kbd>', 'Ctrl+*'),
  part('<u>under</u><mark class="a_b">lined</mark>', 'underlined'),
  part('swim<br>eat', 'swimeat'),
  part(`![plan](${picture})`, 'plan'),
  part(`![plan [2]|300](${picture})`, 'plan [2]'),
  part('![plan][picture]', 'plan'),
);

const link = fc.constantFrom(
  part('#trip/spain', undefined, { tags: ['trip/spain'] }),
  part('#🎁', undefined, { tags: ['🎁'] }),
  part('[[Plan]]', 'Plan', { links: ['Plan'] }),
  part('[[计划#预算|钱]]', '钱', { links: ['计划'] }),
  part('![[Map#^abc]]', 'Map#^abc', { links: ['Map'] }),
  part('https://example.org/a_(b)#no'),
  part('<ana@example.org>', 'ana@example.org'),
  part('[Site]', 'Site'),
  part('[[1]](https://example.org)', '[1]'),
  part('fact[^1]', 'fact1'),
  part('fact^[aside]', 'fact[aside]'),
  part('%%private%%', undefined, { exported: '' }),
  part('<!-- private -->', undefined, { exported: '' }),
);

const comment = '{>>Ana · 2026-03-14T09:30:00Z · k3f9x2: **#no** [[No]] &#124; $5<<}';

/** Wraps a part in comment marks, which need not be paired and can appear at the edge of any construct. */
const commented = (inner: NotePart): fc.Arbitrary<NotePart> =>
  fc
    .tuple(fc.constantFrom('', '{==', '{>>#k3f9x2<<}{=='), fc.constantFrom('', '==}', `==}${comment}`, '{>>Why?<<}'))
    .map(([start, end]) => joined([marks(start), inner, marks(end)]));

const pairs = ['**', '_', '~~', '=='];
const linkEnds = ['](https://example.org "Title")', '](<a b.pdf>)', '][site]'];

/**
 * Generates inline content. It starts with a word, so that it cannot open a block. `unused` lists the formatting marks
 * that do not already enclose it.
 */
function inline(hasComments: boolean, unused: readonly string[] = pairs, isInLink = false): fc.Arbitrary<NotePart> {
  const choices = [word, literal, ...(isInLink ? [] : [link])];
  // Keep deep nesting rare.
  for (const mark of unused.length > 2 ? unused : []) {
    const others = unused.filter((other) => other !== mark);
    choices.push(inline(hasComments, others, isInLink).map((inner) => joined([marks(mark), inner, marks(mark)])));
  }
  if (!isInLink) {
    const text = fc.tuple(inline(hasComments, unused, true), fc.constantFrom(...linkEnds));
    choices.push(text.map(([inner, end]) => joined([marks('['), inner, marks(end)])));
  }
  if (unused.includes('**'))
    choices.push(fc.constant(part('请看**“行程”**和**注意：**明天', '请看“行程”和注意：明天')));
  const edge = hasComments ? fc.oneof(word, word.chain(commented)) : word;
  if (hasComments) choices.push(fc.oneof(...choices).chain(commented));
  return fc
    .tuple(edge, fc.array(fc.oneof(...choices), { maxLength: 2 }), edge)
    .map(([first, middle, last]) => joined([first, ...middle, last], ' '));
}

/** One line of text with inline constructs. */
export const randomLine = inline(false);
const anyLine = inline(true);

const paragraph = fc.array(anyLine, { minLength: 1, maxLength: 2 }).map((lines) => joined(lines, '\n'));

const table = fc
  .array(fc.tuple(anyLine, fc.oneof(word, fc.constant(part('')))), { minLength: 2, maxLength: 3 })
  .map((cells) => {
    const rows = cells.map((row) => joined([marks('| '), joined(row, ' | '), marks(' |')]));
    return joined([...rows.slice(0, 1), marks('| --- | --: |'), ...rows.slice(1)], '\n');
  });

const leaf = fc.oneof(
  { arbitrary: paragraph, weight: 3 },
  table,
  // Tags are not recognised in headings.
  anyLine.map((text) => ({ ...joined([marks('## '), text]), tags: [] })),
  word.map((text) => joined([text, marks('\n===')])),
  fc.constantFrom(
    part('```js\nlet a = *b* + #no;\n\n  [[No]]\n```', 'js let a = *b* + #no; [[No]]'),
    part('$$\na^2 +\nb_1\n$$', 'a^2 + b_1'),
    part('%%\nprivate\n\nstill\n%%', undefined, { exported: '' }),
    part('<!-- private\n\n# still -->', undefined, { exported: '' }),
    part('<details>\n<summary>Costs</summary>\n\ntent\n</details>', 'Costs tent'),
    part('[Bo]: disagrees'),
    part('[unused]: https://example.org/report'),
    part('tent ^abc123', 'tent ^abc123', { exported: 'tent' }),
    marks('___'),
  ),
);

function prefixed(inner: NotePart, first: string, others: string): NotePart {
  const lines = inner.source.split('\n').map((line, index) => ((index === 0 ? first : others) + line).trimEnd());
  return { ...inner, source: lines.join('\n') };
}

function blocks(depth: number, minLength: number): fc.Arbitrary<NotePart[]> {
  if (depth === 0) return fc.array(leaf, { minLength, maxLength: 2 });
  const inner = blocks(depth - 1, 0);
  const content = fc.tuple(paragraph, inner).map(([first, rest]) => joined([first, ...rest], '\n\n'));
  const items = fc.array(fc.tuple(fc.constantFrom('', '', '[ ] ', '[x] '), content), { minLength: 1, maxLength: 2 });
  const list = fc.tuple(fc.constantFrom('- ', '1. ', '7) '), items).map(([marker, all]) => {
    const number = (index: number): string =>
      marker.replace(/\d|- /, (start) => (start === '- ' ? '' : String(Number(start) + index)));
    const lines = all.map(([box, item], index) =>
      prefixed(joined([part(box, number(index)), item]), marker, ' '.repeat(marker.length)),
    );
    // The leading paragraph stops adjacent lists from merging.
    return joined([part('List:\n'), ...lines], '\n');
  });
  const title = fc.constantFrom(marks(''), part('[!warning]\n', 'warning'), part('[!tip]- **Tide**\n', 'Tide'));
  const quote = fc.tuple(title, content).map((parts) => prefixed(joined(parts), '> ', '> '));
  return fc.array(fc.oneof(leaf, list, quote), { minLength, maxLength: 2 });
}

const frontMatter = fc.constantFrom(
  marks(''),
  part('---\ntags: [north,\n  📚books]\nup: "[[Home]]"\n---\n', 'tags: [north, 📚books] up: "Home"', {
    exported: '',
    tags: ['north', '📚books'],
    links: ['Home'],
  }),
  part('---\nNote: call Bo\nbefore six\n---\n', 'Note: call Bo before six'),
);

const definitions = joined([
  part('Sources [site] ![plan][picture]\n\n', 'Sources site plan'),
  part(`[site]: https://example.org\n[picture]: ${picture}\n`, undefined, { exported: '' }),
  part('[^1]: Ibid.\n\n    **More**', '1 Ibid. More'),
]);

/** Inline footnotes are numbered along with the rest, so `[^1]` must come first to keep its number. */
const footnoteBefore = (body: readonly NotePart[]): NotePart[] =>
  body.some(({ source }) => source.includes('^[')) ? [part('fact[^1]', 'fact1')] : [];

export const randomNote: fc.Arbitrary<NotePart> = fc
  .tuple(frontMatter, blocks(2, 1))
  .map(([head, body]) => joined([head, joined([...footnoteBefore(body), ...body, definitions], '\n\n')]));
