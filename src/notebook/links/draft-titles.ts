import type { ChangeDesc } from '@codemirror/state';
import { isLogWriter } from '../../notes/stamps/version-vector.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { diffText } from '../../text/text-diff.ts';
import type { NoteId, TitleRecord } from '../../notes/types.ts';
import { Emitter } from '../../system/emitter.ts';
import type { Documents, LocalNote } from '../editing/documents.ts';
import { uncommitted } from './note-links.ts';

interface DraftTitlesOptions {
  readonly notes: Pick<NotesState, 'find'>;
  readonly documents: Pick<Documents, 'local' | 'waitingNotes' | 'noteChanged' | 'takingTitle'>;
}

/** Notices the titles that other laptops give to notes in shared drafts, which the log reports only much later. */
export class DraftTitles {
  /** `before` has the titles that the note had on this laptop until then, and is empty for a new note. */
  readonly arrived = new Emitter<{ readonly note: NoteId; readonly before: readonly TitleRecord[] }>();
  readonly #options: DraftTitlesOptions;
  /** The local titles of the notes with uncommitted changes. */
  readonly #shown = new Map<NoteId, string>();

  /** Create this once the outbox is restored, because its titles are no news. */
  constructor(options: DraftTitlesOptions) {
    this.#options = options;
    const { documents } = options;
    for (const note of documents.waitingNotes()) this.#record(note);
    documents.takingTitle.listen(({ note, title }) => this.#shown.set(note, title));
    documents.noteChanged.listen((note) => this.#changed(note));
  }

  #changed(note: NoteId): void {
    const shown = this.#shown.get(note);
    const title = this.#record(note);
    if (title === null || title === shown) return;
    const committed = this.#options.notes.find(note)?.titles ?? [];
    const isCommitted = (each: string): boolean => each === committed.at(-1)?.title;
    if (isCommitted(title)) return;
    const drafted = shown === undefined || isCommitted(shown) ? [] : [{ title: shown, index: uncommitted }];
    this.arrived.emit({ note, before: [...committed, ...drafted] });
  }

  #record(note: NoteId): string | null {
    const title = this.#options.documents.local(note)?.title ?? null;
    if (title === null) this.#shown.delete(note);
    else this.#shown.set(note, title);
    return title;
  }
}

/** Returns a test for whether a position of the present local text is in a line with an uncommitted edit by this laptop. */
export function ownLineTest(local: LocalNote | null): (position: number) => boolean {
  if (local === null) return () => false;
  const { editor, text, draft, base } = local;
  const earlier = draft?.version.text ?? base?.text ?? text;
  const runs = draft?.version.runs;
  let back: ChangeDesc | undefined;
  return (position) => {
    back ??= diffText(text, earlier);
    const line = earlier.lineAt(back.mapPos(position, 1));
    if (line.text !== text.lineAt(position).text) return true;
    const [run] = runs?.slice(line.number - 1, line.number) ?? [];
    return run?.edit?.editor === editor && !isLogWriter((run.stamp.logged ?? run.stamp).writer);
  };
}
