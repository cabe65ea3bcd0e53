/** Checks everything that belongs to a note apart from its text, and the registers. */
import { withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
import type { Field, Ledger } from '../model/ledger.ts';
import { shortNoteId } from '../model/words.ts';
import type { World } from '../model/world.ts';
import type { Outcome } from './outcome.ts';

const attachmentLimitMs = 70_000;

export async function checkNotes(world: World, outcome: Outcome): Promise<void> {
  for (const note of new Set(world.ledger.assignments.map(({ attempt }) => attempt.note)))
    checkFields(world, note, outcome);
  checkLinks(world, outcome);
  checkCounter(world, outcome);
  await checkDoneMentions(world);
  await checkAttachments(world, outcome);
}

function checkFields(world: World, note: string, { list, recovered }: Outcome): void {
  const { ledger } = world;
  if (note.startsWith('imported') || ledger.had(note, 'bin emptied') || recovered.some((each) => each.note === note))
    return;
  const expectPermitted = (field: Field, value: string | boolean): void => {
    if (!ledger.permits(note, field, value)) world.fail(`wrong ${field}`, `${shortNoteId(note)} has ${value}`);
  };
  const line = list.find((each) => each.note === note);
  const deleters = new Set(
    ledger.assignmentsTo(note, 'exists').flatMap(({ attempt, value }) => (value === false ? attempt.by : [])),
  );
  if (line === undefined && wasWithheld(ledger, note)) return;
  if (line === undefined) return expectPermitted('exists', false);
  expectPermitted('title', line.title);
  // If two people delete a note, each may have missed the other's last change, in which case the note survives.
  if (deleters.size < 2) expectPermitted('exists', true);
  if (deleters.size === 0) expectPermitted('pinned', line.pinned);
}

/** Whether a removed laptop created the note, so that the other members only received it as recovered text. */
function wasWithheld(ledger: Ledger, note: string): boolean {
  const creation = ledger.assignmentsTo(note, 'title')[0]?.attempt;
  if (creation === undefined || creation.round < (ledger.departures.get(creation.by) ?? Infinity)) return false;
  return ledger.had(note, 'text withheld');
}

/** Checks that each link still opens the note its author meant, however that note was renamed. */
function checkLinks(world: World, { notes, targets, recovered }: Outcome): void {
  const { ledger } = world;
  for (const [link, word, title] of notes.flatMap(({ text }) => [
    ...withoutCriticMarks(text).matchAll(/(\w+) \[\[(.*?)\]\]/g),
  ])) {
    const meant = notes.find(({ note }) => note === ledger.items.get(word!)?.linksTo)?.note;
    if (meant === undefined || ledger.had(meant, 'copied') || recovered.some(({ note }) => note === meant)) continue;
    const naming = ledger.assignments.find(({ value }) => value === title);
    if (naming !== undefined && !ledger.bindsNote(naming.attempt)) continue;
    if (targets.find((target) => target.title === title!.toLowerCase())?.note !== meant)
      world.fail('link broken', `${link} to ${shortNoteId(meant)}`);
  }
}

function checkCounter(world: World, { counter }: Outcome): void {
  const { increments, recoveries } = world.ledger;
  const count = Buffer.byteLength(counter ?? '', 'base64');
  // Registers are not carried over by a rejoin.
  const least = recoveries.length > 0 ? 0 : increments.filter(({ isAcknowledged }) => isAcknowledged).length;
  if (count < least || count > increments.length)
    world.fail('wrong counter', `${count}, not ${least} to ${increments.length}`);
}

async function checkDoneMentions(world: World): Promise<void> {
  const { ledger } = world;
  for (const { attempt, mention } of ledger.doneMentions) {
    const { by, note, isAcknowledged } = attempt;
    if (!isAcknowledged || ledger.departures.has(by) || ledger.had(note, 'version restored')) continue;
    const { mentions } = await by.call('inbox.list', {});
    const line = mentions.lines.find((each) => each.note === note && each.mention === mention);
    if (line !== undefined) world.fail('done mention returns', `${line.text} for ${by.name} in ${shortNoteId(note)}`);
  }
}

async function checkAttachments(world: World, { notes }: Outcome): Promise<void> {
  const { ledger, time } = world;
  const endMs = time.nowMs + attachmentLimitMs;
  for (const [name, attempt] of ledger.attachments) {
    if (!ledger.isBinding(attempt) || !notes.some(({ text }) => text.includes(name))) continue;
    for (const laptop of world.group)
      while (!(await laptop.call('files.check', { name })).intact) {
        if (time.nowMs > endMs) return world.fail('attachment missing', `${name} on ${laptop.name}`);
        await time.delay(1_000);
      }
  }
}
