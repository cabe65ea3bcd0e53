/** Random stories with exactly one right answer: each person edits only their own section, which must end as they left it. */
import { ChangeSet, Text } from '@codemirror/state';
import { mergeNotes } from '../../../src/merge/merge-notes.ts';
import { nextStamp } from '../../../src/notes/stamps/version-vector.ts';
import { applyStep } from '../../../src/notes/stamps/steps.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { sectionedNote, sectionOf, type SectionsResult } from '../../notes/support/sections.ts';
import { editsOf, everydayEdits, mechanicalEdits, structuralEdits } from './edit-kinds.ts';
import { PhraseGenerator } from './phrase-generator.ts';
import { committed, firstVersion, log, mergeContext } from './play.ts';

/** Ana's edits go directly to the log. */
const names = ['Ana', 'Bo', 'Chen'];
/** In each plan, a single initial means that the person edits, and a pair means that those two laptops merge. */
const plans = ['A B AB', 'A B C BC AB', 'A B C AB AC', 'B C BC B AC A AB', 'A B C BC B C AB A B AC AB'];
const deeds = [...everydayEdits, ...structuralEdits].filter((deed) => !mechanicalEdits.includes(deed));

export function playOwnSections(seed: number): SectionsResult {
  const random = new Random(seed);
  const phrases = new PhraseGenerator(seed % 7 === 0 ? 'Chinese' : 'Latin', random, new Set());
  const blocks = (): string => Array.from({ length: 2 + random.below(2) }, () => phrases.block()).join('\n\n');
  const sections = new Map(names.map((name) => [name, blocks()]));
  const start = firstVersion(sectionedNote(sections));
  const notes = new Map(names.map((name) => [name, start]));
  const trace = [`All have ${JSON.stringify(start.text.toString())}`];
  let sequence = 0;

  function edit(who: string): void {
    const deed = random.pick(deeds);
    let note = notes.get(who)!;
    const { from: offset, text } = sectionOf(note.text.toString(), who);
    for (const splices of editsOf(deed, random.below(2 ** 32), Text.of(text.split('\n')), phrases)) {
      const shifted = splices.map(({ from, to, insert }) => ({ from: offset + from, to: offset + to, insert }));
      const name = { editor: who, sequence: ++sequence, atMs: 1e9 + 1_000 * sequence };
      note = applyStep(
        note,
        ChangeSet.of(shifted, note.text.length),
        nextStamp(note.vector, who === 'Ana' ? log : who),
        name,
      );
    }
    notes.set(who, note);
    sections.set(who, sectionOf(note.text.toString(), who).text);
    trace.push(`${who} ${deed}: ${JSON.stringify(sections.get(who))}`);
  }

  function meet(who: string, merger: string): void {
    const theirs = notes.get(who)!;
    const own = notes.get(merger)!;
    const { note } = mergeNotes(theirs, own, mergeContext(merger, own));
    const result = who === 'Ana' && note !== theirs ? committed(note) : note;
    notes.set(who, result).set(merger, result);
    trace.push(`${merger} meets ${who}: ${JSON.stringify(note.text.toString())}`);
  }

  const problemsOf = (viewer: string, owner = viewer): string[] => {
    const { text } = sectionOf(notes.get(viewer)!.text.toString(), owner);
    const wanted = sections.get(owner);
    return text === wanted
      ? []
      : [`${viewer} has ${JSON.stringify(text)}, but ${owner} left ${JSON.stringify(wanted)}`];
  };

  for (const step of plans.at(seed % plans.length)!.split(' ')) {
    const [who, other] = names.filter((name) => step.includes(name.charAt(0))) as [string, string?];
    if (other !== undefined) meet(who, other);
    else for (let count = 1 + random.below(4); count > 0; count--) edit(who);
    const problems = names.flatMap((name) => problemsOf(name));
    if (problems.length > 0) return { problems, trace };
  }
  return { problems: names.flatMap((owner) => problemsOf('Ana', owner)), trace };
}
