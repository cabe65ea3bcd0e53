import type { Backlink } from '../../api/notes/notes.ts';
import { linkTitlesIn } from '../../markdown/link-titles.ts';
import { findTagsAndLinksIncrementally } from '../../markdown/note-contents.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { ApplyResult } from '../../notes/state/apply-result.ts';
import { isUserEdit, type LinksCommand } from '../../notes/state/link-update.ts';
import type { NoteDocument } from '../../notes/state/notebook.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { linkOwners, outdatedTitles, type NoteTitles } from '../../text/link-owners.ts';
import { titleKey, type NoteLink } from '../../notes/text/tags-and-links.ts';
import { limits, type Command, type TitleRecord, type NoteId } from '../../notes/types.ts';
import { type Clock } from '../../system/clock.ts';
import { logger } from '../../system/logger.ts';
import { ApiError } from '../../replica/errors.ts';
import type { Consensus } from '../../replica/raft/consensus.ts';
import { SerialQueue } from '../../replica/shared/serial-queue.ts';
import { runInSlices } from '../../replica/shared/time-slices.ts';
import type { Documents } from '../editing/documents.ts';
import { localTexts, sliceMs } from './local-texts.ts';
import type { NoteIndex } from './note-index.ts';
import { scheduleTimeout, type ProgressClock, type TimeLimit } from '../../replica/shared/time-limits.ts';

export interface NoteLinksOptions {
  readonly clock: Clock;
  readonly notes: Pick<NotesState, 'texts' | 'document' | 'deletedNotes' | 'titlesOf'>;
  readonly documents: Pick<Documents, 'local' | 'arrivingNotes' | 'rename'>;
  readonly noteIndex: Pick<NoteIndex, 'linksTo'>;
  readonly commitProgress: ProgressClock;
  readonly consensus: Pick<Consensus, 'run'>;
  /** See `LinkContents`. */
  readonly visitorLinks: { titleExposure(): Promise<(note: NoteId, target: NoteId) => boolean> };
}

type NewTitle = Pick<LinksCommand, 'target' | 'titledIndex'> & { readonly title: string };
type Replacement = Pick<LinksCommand, 'target' | 'titledIndex' | 'oldTitle' | 'newTitle'> & {
  readonly places: number[];
};
type LinkingNote = NoteDocument & { readonly note: NoteId };

/** How many notes' link updates are batched into one disk write. */
const notesPerWrite = 16;
/**
 * The maximum number of link updates per note, because each is rebased over the earlier ones. Any remaining links keep
 * the former title, which still resolves.
 */
const maxUpdatesOfNote = 50;

/**
 * Resolves links to notes, and rewrites them after a rename. A link that misses the rewrite still resolves by the
 * former title. That includes links in shared notes, which must not show visitors the new title of an unshared one.
 */
export class NoteLinks {
  readonly #options: NoteLinksOptions;
  readonly #updates = new SerialQueue();

  constructor(options: NoteLinksOptions) {
    this.#options = options;
  }

  /** Returns the note that `title` links to, or the targets of all titles if it is omitted. */
  targets(title?: string): { title: string; note: NoteId }[] {
    const all = Array.from(this.#owners(), ([key, note]) => ({ title: key, note }));
    const wanted = title === undefined ? null : titleKey(title);
    return wanted === null ? all : all.filter((target) => target.title === wanted);
  }

  /** Returns the links in other notes that open `target`. */
  async backlinks(target: NoteId): Promise<Backlink[]> {
    const texts = localTexts(this.#options);
    let owners: ReadonlyMap<string, NoteId> | undefined;
    // Resolving titles means reading every note's, so only do it if some link uses one of this note's titles.
    const local = texts.find(({ note }) => note === target);
    const own = new Set((local === undefined ? [] : this.#titlesOf(local).titles).map(({ title }) => titleKey(title)));
    const opensTarget = (key: string): boolean => own.has(key) && (owners ??= this.#owners(texts)).get(key) === target;
    return (await this.#options.noteIndex.linksTo({ has: opensTarget }, texts)).filter(({ note }) => note !== target);
  }

  /** Like `Documents.rename`. If the rename commits in time, also waits for the links to be updated. */
  async rename(note: NoteId, title: string, limit: TimeLimit): Promise<number | null> {
    const { clock, documents } = this.#options;
    const beganAtMs = clock.awakeMs();
    const index = await documents.rename(note, title, limit);
    if (index === null) return null;
    await new Promise<void>((resolve) => {
      const timer = scheduleTimeout(clock, limit, resolve, beganAtMs);
      void this.#updates.idle().then(() => {
        timer.cancel();
        resolve();
      });
    });
    return index;
  }

  /**
   * Call this immediately after applying each of this member's commands, because the next one may give the old title to
   * another note.
   */
  applied(command: Command, { events }: ApplyResult): void {
    const { notes } = this.#options;
    if (command.type !== 'rename-note' && command.type !== 'merge-note') return;
    // A note from a draft can be new and have former titles.
    const hasFormerTitles = notes.titlesOf(command.note).length > 1;
    if (events.some(({ type }) => type === 'note-renamed' || (type === 'note-created' && hasFormerTitles)))
      this.#update(
        command.note,
        notes.texts().map(({ note }) => note),
      );
    // A draft may link to titles that changed while its authors were offline. The check reads every note's titles, so
    // skip it for tag renames, which cause hundreds of merges but add no links.
    const hasWriting = events.some((event) => event.type === 'note-edited' && isUserEdit({ ...event, isEmpty: false }));
    const text = hasWriting ? notes.document(command.note)?.text : undefined;
    if (text?.toString().includes('[[') === true) this.#update(null, [command.note]);
  }

  #owners(texts = localTexts(this.#options)): Map<string, NoteId> {
    return linkOwners([...texts.map((each) => this.#titlesOf(each)), ...this.#binTitles()]);
  }

  /** Includes uncommitted local titles. At feature level 1, all titles are equally old. */
  #titlesOf({ note, title }: SearchableNote): NoteTitles {
    const titles = this.#options.notes.titlesOf(note);
    const waiting = (each: string): TitleRecord => ({ title: each, index: Number.MAX_SAFE_INTEGER });
    const isUnlogged = (each: string): boolean => each !== title && !titles.some((held) => held.title === each);
    const former = (this.#options.documents.local(note)?.titles ?? []).filter(isUnlogged).map(waiting);
    const all = titles.at(-1)?.title === title ? titles : [...titles, waiting(title)];
    return { note, titles: all.toSpliced(-1, 0, ...former) };
  }

  #binTitles(): NoteTitles[] {
    const { notes } = this.#options;
    return notes.deletedNotes().map(({ note }) => ({ note, titles: notes.titlesOf(note), isDeleted: true }));
  }

  /** Captures the titles and texts synchronously, and searches them later. */
  #update(renamed: NoteId | null, linking: readonly NoteId[]): void {
    const { notes } = this.#options;
    const titled = notes.texts().map(({ note }) => ({ note, titles: notes.titlesOf(note) }));
    const newTitles = new Map<string, NewTitle>();
    for (const [key, target] of outdatedTitles([...titled, ...this.#binTitles()], renamed)) {
      const held = notes.titlesOf(target).at(-1);
      if (held !== undefined) newTitles.set(key, { target, title: held.title, titledIndex: held.index });
    }
    if (newTitles.size === 0) return;
    const documents = linking.flatMap((note) => {
      const document = notes.document(note);
      return document === null ? [] : { note, ...document };
    });
    this.#updates
      .run(() => this.#propose(documents, newTitles))
      .catch((error: unknown) => {
        // Without a majority, the remaining links keep the former title.
        if (!(error instanceof ApiError)) logger.error('links were not updated:', error);
      });
  }

  async #propose(documents: readonly LinkingNote[], newTitles: ReadonlyMap<string, NewTitle>): Promise<void> {
    const { noteIndex, consensus, visitorLinks } = this.#options;
    const linking = new Set((await noteIndex.linksTo(newTitles, documents)).map(({ note }) => note));
    if (linking.size === 0) return;
    const wouldExpose = await visitorLinks.titleExposure();
    const commands: LinksCommand[] = [];
    for (const { note, text, version: base } of documents.filter((each) => linking.has(each.note))) {
      const source = text.toString();
      const contents = await runInSlices(this.#options.clock, findTagsAndLinksIncrementally(source), sliceMs, {});
      for (const replacement of replacementsIn(source, contents?.links ?? [], newTitles).slice(0, maxUpdatesOfNote))
        if (!wouldExpose(note, replacement.target))
          commands.push({ type: 'update-links', note, sequence: 0, base, ...replacement });
    }
    const limit = this.#options.commitProgress.stallLimit();
    while (commands.length > 0) {
      const batch = commands.splice(0, notesPerWrite);
      await Promise.all(batch.map((command) => consensus.run(command, 'The update of links', limit)));
    }
  }
}

/** Groups the positions of outdated links by their old and new spelling. Each group fits in one command. */
function replacementsIn(
  text: string,
  links: readonly NoteLink[],
  newTitles: ReadonlyMap<string, NewTitle>,
): Replacement[] {
  const titleAt = linkTitlesIn(text);
  const groups: Replacement[] = [];
  const open = new Map<string, number[]>();
  for (const { title: oldTitle, from } of links) {
    const renamed = newTitles.get(titleKey(oldTitle));
    if (renamed === undefined) continue;
    const newTitle = titleAt(renamed.title, from);
    const spellings = `${oldTitle}\n${newTitle}`;
    let places = open.get(spellings);
    if (places === undefined || places.length === limits.updatedLinks) {
      open.set(spellings, (places = []));
      groups.push({ target: renamed.target, titledIndex: renamed.titledIndex, oldTitle, newTitle, places });
    }
    places.push(from + 2);
  }
  return groups;
}
