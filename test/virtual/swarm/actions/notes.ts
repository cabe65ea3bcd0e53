/** Actions on whole notes. */
import { localClosedThreads } from '../../../../src/notebook/editing/thread-records.ts';
import { canManage, isMember, partsOf } from '../model/member-state.ts';
import { shortNoteId } from '../model/words.ts';
import { Skip } from '../model/world.ts';
import { noteAction, SeenNote } from './seen-note.ts';
import type { Actions, Turn } from './turn.ts';

/** Kept low, so that people often edit the same note. */
const maxNotes = 3;

/** Each `_` becomes a word. */
const layouts = [
  '# _\n\n- _ _\n- [ ] _\n- _ _ _',
  '# _ _\n\n_ **_ _** _. _ _.\n\n| _ | _ |\n| --- | --- |\n| _ _ | _ |\n\n周五_出发，带上_帐篷。\n\n- _ _\n- [ ] _ _',
];

/** Generates a new note's ID, title and text. Skips the step if there are already enough notes. */
export async function draftNote(turn: Turn): Promise<{ note: string; title: string; text: string }> {
  if ((await turn.call('notes.list', {})).notes.length >= maxNotes) throw new Skip();
  const { id } = turn.step;
  const text = turn.random.pick(layouts).replaceAll('_', () => turn.newWord());
  return { note: String(id).padStart(4, '0').padEnd(32, 'a'), title: `Title${id}`, text };
}

export const creating = {
  async create(turn) {
    const { note, title, text } = await draftNote(turn);
    const created = turn.call('notes.create', { note, title, timeoutMs: 50 });
    turn.ledger.assigns(turn.attempt(created, note), 'title', title);
    await created;
    (await SeenNote.read(turn, note)).edit({ from: 0, to: 0, insert: text });
  },
} satisfies Actions;

export const titles = {
  rename: noteAction((seen, turn) => {
    const title = `Title${turn.step.id}`;
    seen.say(`${seen.title} → ${title}`);
    const attempt = seen.changesTo(seen.text, turn.call('notes.rename', { note: seen.note, title }));
    turn.ledger.assigns(attempt, 'title', title);
  }),
  link: noteAction(async (seen, turn) => {
    const { notes } = await turn.call('notes.list', {});
    const target = turn.choose(
      notes.filter(({ note, title }) => note !== seen.note && title !== ''),
      ({ note }) => note,
    );
    const word = turn.newWord();
    seen.addItem(`${word} [[${target.title}]]`);
    turn.ledger.items.get(word)!.linksTo = target.note;
  }),
} satisfies Actions;

export const pins = {
  async pin(turn) {
    const { notes } = await turn.call('notes.list', {});
    const line = turn.choose(notes, ({ note }) => note);
    const note = line.note;
    const pinned = !line.pinned;
    turn.say(`${shortNoteId(note)} ${pinned}`);
    turn.ledger.assigns(turn.attempt(turn.call('notes.pin', { note, pinned }), note), 'pinned', pinned);
  },
} satisfies Actions;

export const bin = {
  delete: noteAction((seen, turn) => {
    const { note, text } = seen;
    seen.say();
    if (!isMember(turn.laptop)) throw new Skip();
    const { notes, documents } = partsOf(turn.laptop);
    const closed = localClosedThreads(notes, note, documents.local(note)).flatMap(({ comments }) => comments);
    const known = [...turn.ledger.itemsOf(text + closed.join('')), ...turn.ledger.itemsInFlight(turn.laptop, note)];
    for (const item of known) item.mayBeBinned = true;
    const deleted = turn.call('notes.delete', { note });
    const attempt = turn.attempt(deleted, note);
    turn.ledger.assigns(attempt, 'exists', false);
    deleted.catch((error: unknown) => {
      if (String(error).includes('Someone else changed the note')) turn.ledger.withdrawnDeletions.push(attempt);
    });
  }),
  async undelete(turn) {
    const { notes } = await turn.call('bin.list', {});
    const { note } = turn.choose(notes, (line) => line.note);
    turn.say(shortNoteId(note));
    turn.ledger.record(note, 'restored from bin');
    turn.ledger.assigns(turn.attempt(turn.call('bin.restore', { note }), note), 'exists', true);
  },
  async dismissDeletion(turn) {
    const { deletions } = await turn.call('inbox.list', {});
    const listed = deletions.lines.flatMap((line) => ('note' in line ? line.note : line.notes));
    const note = turn.choose(listed, (each) => each);
    turn.say(shortNoteId(note));
    turn.ledger.dismissals.add(`${turn.laptop.name} ${note}`);
    await turn.call('inbox.dismiss', { notes: [note] });
  },
} satisfies Actions;

export const purging = {
  delete: bin.delete,
  async emptyBin(turn) {
    turn.passTo(canManage);
    const { ledger, laptop, world } = turn;
    const { notes: state } = partsOf(laptop);
    const { notes, index } = await turn.call('bin.list', {});
    if (notes.length === 0) throw new Skip();
    const doomed = notes.map((line) => aboutToErase(turn, line, { isForced: false }));
    // No run lasts 30 days, so a colleague's word must keep its note in the bin.
    const guarded = doomed.filter(({ note, text }) =>
      ledger.itemsOf(text).some(({ written }) => written.note === note && ledger.isProtectedFrom(laptop, written.by)),
    );
    const isOnlyOwn = (note: string): boolean => {
      const changes = ledger.assignments.filter(({ attempt }) => attempt.note === note);
      return (
        ledger.originalOf(note) === note && changes.length > 0 && changes.every(({ attempt }) => attempt.by === laptop)
      );
    };
    const emptied = turn.call('bin.empty', { upTo: index });
    await recordPurges(turn, emptied, doomed);
    for (const { note } of guarded)
      if (
        state.isPurged(note) &&
        !ledger.erasures.some((each) => each.note === note && (each.isForced || each.by !== laptop))
      )
        world.fail("colleague's note emptied", shortNoteId(note));
    for (const { note } of doomed)
      if (
        (state.inBin(note)?.deletion.index ?? Infinity) <= index &&
        isOnlyOwn(note) &&
        !ledger.had(note, 'restored from bin', 'copied')
      )
        world.fail('own note kept', shortNoteId(note));
  },
  async eraseNow(turn) {
    turn.passTo(canManage);
    const lists = [await turn.call('notes.list', {}), await turn.call('bin.list', {})];
    const line = turn.choose(
      lists.flatMap<{ note: string; title: string }>(({ notes }) => notes),
      ({ note }) => note,
    );
    const doomed = aboutToErase(turn, line, { isForced: true });
    await recordPurges(turn, turn.call('bin.erase', { notes: [line.note] }), [doomed]);
  },
} satisfies Actions;

/** Tells the ledger that the words which this person sees in a note may disappear, and returns them. */
function aboutToErase(
  turn: Turn,
  { note, title }: { note: string; title: string },
  { isForced }: { isForced: boolean },
) {
  const { ledger, laptop } = turn;
  const { notes, documents } = partsOf(laptop);
  const local = isForced ? documents.local(note) : null;
  const text = (local ?? notes.find(note)?.capture() ?? null)?.text.toString() ?? '';
  const closed = localClosedThreads(notes, note, local).flatMap(({ comments }) => comments);
  turn.say(shortNoteId(note));
  ledger.identify(note, text);
  ledger.record(note, 'bin emptied');
  ledger.erasures.push({ by: laptop, note, isForced });
  for (const item of ledger.itemsOf(text + closed.join(''))) item.mayBeGone = true;
  return { note, title, text, closed };
}

async function recordPurges(
  turn: Turn,
  erased: Promise<unknown>,
  doomed: readonly ReturnType<typeof aboutToErase>[],
): Promise<void> {
  const state = partsOf(turn.laptop).notes;
  await erased;
  // Emptying the bin spares the notes of others, and any that someone has restored in the meantime.
  for (const { note, ...content } of doomed)
    if (state.isPurged(note)) turn.ledger.purges.push({ attempt: turn.attempt(erased, note), ...content });
}
