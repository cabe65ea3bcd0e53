import type { Text } from '@codemirror/state';
import { pieceLength } from '../../../notes/session/waiting-commands.ts';
import { titleKey } from '../../../notes/text/tags-and-links.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { EarlierImports } from './earlier-imports.ts';
import { isAsImported, originIn, type TitledText } from './imported-ids.ts';
import { markedTitle, withUnmarkedLinks } from './marked-titles.ts';

/** The facts by which an import recognises a note. */
export interface SoughtNote {
  readonly title: string;
  /** See `originOf`. */
  readonly origin: string;
  /** The ID of the note in a backup. */
  readonly original?: NoteId;
  /** Returns the texts that an import may make of `text`, with the one for this import first. */
  readonly forms?: (text: string) => readonly string[];
  /** Present for a file. */
  readonly earlier?: EarlierImports;
}

interface KnownNote {
  readonly note: NoteId;
  readonly title: string;
}

/** The notes that existed before the import, with the waiting edits of this laptop. Compares titles as links do. */
export class ExistingNotes {
  readonly #parts: Pick<Cluster['parts'], 'notes' | 'documents'>;
  readonly #mark: string;
  readonly #incomingKeys: ReadonlySet<string>;
  readonly #byTitle = new Map<string, KnownNote[]>();
  readonly #byOrigin = new Map<string, KnownNote[]>();
  readonly #taken = new Set<NoteId>();

  /** `incomingKeys`: the keys of all titles in the import. */
  constructor(parts: Cluster['parts'], mark: string, incomingKeys: ReadonlySet<string>) {
    this.#parts = parts;
    this.#mark = mark;
    this.#incomingKeys = incomingKeys;
    for (const { note, title } of parts.notes.notes()) {
      addTo(this.#byTitle, titleKey(title), { note, title });
      addTo(this.#byOrigin, originIn(note), { note, title });
    }
  }

  knowsTitle(title: string): boolean {
    return this.#byTitle.has(titleKey(title));
  }

  /** False: `find` would find nothing. Needs no text. */
  mayHave(sought: SoughtNote): boolean {
    return sought.original !== undefined || this.#byOrigin.has(sought.origin) || this.#namesakes(sought).length > 0;
  }

  /** Returns the title by which links reach the note, or null if the cluster lacks the note. */
  async find(sought: SoughtNote, text: string): Promise<string | null> {
    const { title, original, origin, earlier } = sought;
    const forms = sought.forms?.(text) ?? [text];
    if (original !== undefined && this.#hasAny(original, forms)) return title;
    const namesakes = this.#namesakes(sought);
    const same = namesakes.find(({ note }) => this.#hasAny(note, forms));
    if (same !== undefined) return same.title;
    // All releases import the text of a backup as it is.
    if (earlier === undefined) return null;
    for (const known of this.#byOrigin.get(origin) ?? []) {
      const content = this.#contentOf(known);
      // The origin does not cover the attachments.
      if (isAsImported(known.note, content) && (await earlier.hasSameAttachments(content.text, text)))
        return known.title;
    }
    for (const known of namesakes) {
      const content = this.#contentOf(known);
      if (!isAsImported(known.note, content) && (await earlier.made(content.text, text))) return known.title;
    }
    return null;
  }

  /**
   * Returns, once, a note that an interrupted import has left behind. It is empty, or has the first edits of a long text. `form`
   * is the whole text.
   */
  takeUnfinished(title: string, form: string): NoteId | undefined {
    const found = this.#byTitle
      .get(titleKey(title))
      ?.find(({ note, title: own }) => own === title && !this.#taken.has(note) && this.#isBeginningOf(form, note));
    if (found !== undefined) this.#taken.add(found.note);
    return found?.note;
  }

  #isBeginningOf(form: string, note: NoteId): boolean {
    const { notes, documents } = this.#parts;
    const document = notes.document(note);
    if (document === null || documents.isWaiting(note)) return false;
    // Each edit was as long as possible, apart from half a surrogate pair. So no person has typed here.
    if (document.text.length < document.version * (pieceLength - 1)) return false;
    // The text may end within a link.
    const beginning = document.text.toString().replace(/\[\[[^\n\]]{0,600}\]?$/, '');
    return this.#unmarked(form).startsWith(this.#unmarked(beginning));
  }

  /** Returns the notes with the title or an earlier one, with or without a mark. */
  #namesakes({ title, earlier }: SoughtNote): KnownNote[] {
    // A title that another file has today belongs to that file.
    const earlierTitles = earlier?.titles().filter((each) => !this.#incomingKeys.has(titleKey(each))) ?? [];
    const found = new Set<KnownNote>();
    for (const wanted of new Set([title, ...earlierTitles])) {
      for (let attempt = 0; ; attempt += 1) {
        const notes = this.#byTitle.get(titleKey(markedTitle(wanted, this.#mark, attempt)));
        for (const known of notes ?? []) found.add(known);
        if (this.#mark === '' || (notes === undefined && attempt > 0)) break;
      }
    }
    return [...found];
  }

  /** An earlier import may have marked the links. */
  #hasAny(note: NoteId, forms: readonly string[]): boolean {
    const known = this.#textOf(note);
    if (known === undefined) return false;
    return forms.some((form) => {
      if (form.length === known.length) return form === known.toString();
      return form.includes('[[') && this.#unmarked(form) === this.#unmarked(known.toString());
    });
  }

  #contentOf({ note, title }: KnownNote): TitledText {
    return { title, text: this.#textOf(note)?.toString() ?? '' };
  }

  #textOf(note: NoteId): Text | undefined {
    const { notes, documents } = this.#parts;
    const local = documents.isWaiting(note) ? documents.local(note) : null;
    return (local ?? notes.document(note))?.text;
  }

  #unmarked(text: string): string {
    return withUnmarkedLinks(text, this.#mark);
  }
}

function addTo(index: Map<string, KnownNote[]>, key: string, known: KnownNote): void {
  const notes = index.get(key);
  if (notes === undefined) index.set(key, [known]);
  else notes.push(known);
}
