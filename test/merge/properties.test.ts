import { ChangeSet } from '@codemirror/state';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { resolvePropertyConflict, propertyConflictAt } from '../../src/markdown/property-versions.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { boHeading, committed, edited, log, merge, type Change } from './apart.ts';
import { keystrokes, typed } from './typing.ts';

const note = (yaml: string): StampedNote => committed(`---\n${yaml}\n---\nText`);

/** Parses a note's front matter. Throws if it is invalid or has a duplicate key. */
function read({ text }: StampedNote): [properties: unknown, below: string] {
  const [, yaml = '', below = ''] = text.toString().split(/^---\n/m);
  const { tags, ...others } = parse(yaml) as { tags?: string[] | string };
  const names = [tags ?? []].flat().flatMap((each) => each.split(/, |、/));
  return [{ ...others, ...(tags !== undefined && { tags: names.sort() }) }, below];
}

function merged(yaml: string, ana: Change[], bo: Change[]): StampedNote {
  return merge(edited(note(yaml), 'Ana', ana, log), edited(note(yaml), 'Bo', bo)).note;
}

const quote = (name: string, ...lines: string[]): string =>
  `${boHeading} (↑ ${name})\n${lines.map((line) => `> ${line}\n`).join('')}\nText`;

// prettier-ignore
it.each<[string, Change[], Change[], object, string]>([
  ['status: draft\nday: 1', ['{draft>final}'], ['{draft>review}'], { status: 'final', day: 1 }, quote('status', 'status: review')],
  ['by: Ana\nday: 1', ['Ana{>\ndue: May}'], ['Ana{>\ndue: June}'], { by: 'Ana', day: 1, due: 'May' }, quote('due', 'due: June')],
  ['by: Ana\nday: 1', ['Ana{>\n截止: 五月}'], ['1{>\n截止: 六月}'], { by: 'Ana', day: 1, 截止: '五月' }, quote('截止', '截止: 六月')],
  ['by: Ana\nkind: task', ['{kind>type}'], ['{>type: memo\n}by'], { by: 'Ana', type: 'task' }, quote('type', 'type: memo')],
  ['by:\n  - Ana\n  - Dee', ['{Dee>Eva}'], ['{Dee>Fay}'], { by: ['Ana', 'Eva'] }, quote('by', 'by:', '  - Ana', '  - Fay')],
  ['by:\n  - Ana', ['by:{\n  -> }'], ['Ana{>\n  - Bo}'], { by: 'Ana' }, quote('by', 'by:', '  - Ana', '  - Bo')],
  ['sum: |\n  We met.\n  Open.', ['sum: {|\n  We met.\n  Open.>Off}'], ['Open.{>\n  Bo pays.}'], { sum: 'Off' }, quote('sum', 'sum: |', '  We met.', '  Open.', '  Bo pays.')],
  ['day: 1\nby:\n  - Ana', ['1{\nby:\n  - Ana>}'], ['Ana{>\n  - Bo}'], { day: 1, by: ['Ana', 'Bo'] }, 'Text'],
  ['by:\n  - Ana', ['Ana{>\nday: 1}'], ['Ana{>\n  - Bo}'], { day: 1, by: ['Ana', 'Bo'] }, 'Text'],
  ['trip:\n  from: Oslo', ['Oslo{>\n  to: Paris}'], ['Oslo{>\n  to: Rome}'], { trip: { from: 'Oslo', to: 'Paris' } }, quote('trip', 'trip:', '  from: Oslo', '  to: Rome')],
  ['tags: 旅行、美食', ['{旅行、>}'], ['美食{>、京都}'], { tags: ['京都', '美食'] }, 'Text'],
  ['tags: x y', ['{y>v}'], ['{y>w}'], { tags: ['v', 'w', 'x'] }, 'Text'],
  ['tags: x#y', ['{x#>}'], ['{x>w}'], { tags: ['w', 'y'] }, 'Text'],
  ['tags: [a, b]', ['{b>c}'], ['{b>d}'], { tags: ['a', 'c', 'd'] }, 'Text'],
  ['tags: [a, b]', ['{b>c}'], ['{a, b>d, b, a}'], { tags: ['a', 'c', 'd'] }, 'Text'],
  ['by:\n  - alpha\n  - kappa\ntags:\n  - delta', ['kappa{\ntags:\n  - delta>}'], ['{by:\n  - alpha\n  - kappa\n>}', 'delta{>\n  - alpha}'], { tags: ['alpha'] }, 'Text'],
  ['tags: []', ['[{>x}]'], ['[{>y}]'], { tags: ['x', 'y'] }, 'Text'],
  ['tags: a, b', ['{, b>}'], ['b{>, c}'], { tags: ['a', 'c'] }, 'Text'],
  ['tags: [a, b]', ['{ [a, b]>\n  - a\n  - c}'], ['b{>, d}'], { tags: ['a', 'c', 'd'] }, 'Text'],
  ['tags:\n  - x\n  - b', ['{b>c}'], ['{b>d}', '{>  - c\n}  - x'], { tags: ['c', 'd', 'x'] }, 'Text'],
  ['day: 1', ['1{>\ntags: [a]}'], ['{>tags:\n- b\n}day'], { day: 1, tags: ['a', 'b'] }, 'Text'],
])('the properties %j are still valid after merging the edits %j and %j', (yaml, ana, bo, properties, below) => {
  expect(read(merged(yaml, ana, bo))).toEqual([properties, below]);
});

it('a merge in the middle of a word leaves no partial value or tag', () => {
  const base = note('status: draft\ntags: [club]');
  const ana = typed(base, 'Ana', ['{draft>final}', 'club{>, tea}']);
  const steps = keystrokes(base, 'Bo', ['{draft>review}', 'club{>, workshop}'], log);
  const calm = read(merge(ana, steps.at(-1)!).note);
  expect(calm[0]).toMatchObject({ tags: ['club', 'tea', 'workshop'] });
  for (const early of [steps[7]!, steps.at(-5)!])
    expect(read(merge(merge(ana, early).note, steps.at(-1)!, 'later').note)).toEqual(calm);
});

it.each([
  ['first', '---\nstatus: final\nday: 1\n---\nText'],
  ['second', '---\nstatus: review\nday: 1\n---\nText'],
  ['both', '---\nstatus: final\nday: 1\n---\nstatus: review\nText'],
] as const)('a property conflict can be resolved by keeping the %s version', (choice, result) => {
  const { text } = merged('status: draft\nday: 1', ['{draft>final}'], ['{draft>review}']);
  const splices = resolvePropertyConflict(propertyConflictAt(text, text.line(5))!, choice);
  expect(ChangeSet.of(splices, text.length).apply(text).toString()).toBe(result);
});
