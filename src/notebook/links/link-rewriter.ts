import { ChangeSet } from '@codemirror/state';
import { linkTitlesIn, retitlerOf } from '../../markdown/link-titles.ts';
import { findTagsAndLinksIncrementally, type WrittenLink } from '../../markdown/note-contents.ts';
import { titleBeforeRemark } from '../../markdown/remarks.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { LinksCommand } from '../../notes/state/link-update.ts';
import { lateSplices } from '../../text/late-changes.ts';
import { limits, type NoteId, type TitleRecord } from '../../notes/types.ts';
import type { Clock } from '../../system/clock.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { ProgressClock } from '../../system/time-limits.ts';
import { inPacedBatches } from '../../system/paced-batches.ts';
import { runInSlices } from '../../system/time-slices.ts';
import { sliceMs } from '../catalog/local-texts.ts';
import type { Documents } from '../editing/documents.ts';

type TitleExposure = (note: NoteId, target: NoteId) => boolean;

export interface LinkRewriterOptions {
  readonly clock: Clock;
  readonly documents: Pick<Documents, 'use' | 'retag'>;
  readonly commitProgress: ProgressClock;
  readonly consensus: Pick<NotesConsensus, 'run'>;
  /** See `LinkContents`. */
  readonly visitorLinks: { titleExposure(): Promise<TitleExposure> };
}

/** A note's text as it was when its links became outdated. `version` is absent for a local text. */
export interface LinkingNote extends SearchableNote {
  readonly version?: number;
}

/** The current title of a link's note. */
export interface NewTitle extends TitleRecord {
  readonly target: NoteId;
}

/** Returns undefined for a link that is up to date. */
export type NewTitleOf = (link: WrittenLink, note: LinkingNote) => NewTitle | undefined;

interface OutdatedLink {
  readonly link: WrittenLink;
  readonly renamed: NewTitle;
}

interface NoteChanges extends LinkingNote {
  readonly changes: ChangeSet;
}

type Replacement = Pick<LinksCommand, 'target' | 'titledIndex' | 'oldTitle' | 'newTitle'> & {
  readonly places: number[];
};

/** How many notes' link updates are batched into one disk write. */
const notesPerWrite = 16;
/**
 * The maximum number of link updates per note, because each is rebased over the earlier ones. Any remaining links keep
 * the former title, which still resolves.
 */
const maxUpdatesOfNote = 50;
/** Each batch of edits waits this long for a majority, so that keystrokes never queue behind hundreds of notes. */
const commitWaitMs = 500;

/**
 * Writes new titles into links. The command `update-links` leaves no trace in a note, but only changes `[[links]]` in
 * committed text. All other links are changed by a mechanical edit, which is nobody's writing either.
 */
export class LinkRewriter {
  readonly #options: LinkRewriterOptions;

  constructor(options: LinkRewriterOptions) {
    this.#options = options;
  }

  /** Skips links that have changed since, or whose new title would tell visitors something. Throws ApiError. */
  async rewrite(notes: readonly LinkingNote[], newTitleOf: NewTitleOf): Promise<void> {
    if (notes.length === 0) return;
    const { clock, visitorLinks, consensus, commitProgress } = this.#options;
    const wouldExpose = await visitorLinks.titleExposure();
    const commands: LinksCommand[] = [];
    const edits: NoteChanges[] = [];
    for (const each of notes) {
      const { note, version: base } = each;
      const text = each.text.toString();
      const outdated = await this.#outdatedIn(each, newTitleOf, wouldExpose);
      const edited = outdated.filter(({ link }) => base === undefined || link.address !== undefined);
      if (edited.length > 0) edits.push({ ...each, changes: changesIn(text, edited) });
      if (base === undefined) continue;
      for (const replacement of replacementsIn(text, outdated).slice(0, maxUpdatesOfNote))
        commands.push({ type: 'update-links', note, sequence: 0, base, ...replacement });
    }
    const limit = commitProgress.stallLimit();
    while (commands.length > 0) {
      const batch = commands.splice(0, notesPerWrite);
      await Promise.all(batch.map((command) => consensus.run(command, 'The update of links', limit)));
    }
    // The oldest note comes first, so that the edited notes keep their order in the list.
    await inPacedBatches(clock, edits.reverse(), (batch) => Promise.resolve(batch.map((edit) => this.#edit(edit))));
  }

  /** Like `rewrite`, but only returns the changes, for a text that is not in its note yet. */
  async changesFor(note: LinkingNote, newTitleOf: NewTitleOf): Promise<ChangeSet> {
    const wouldExpose = await this.#options.visitorLinks.titleExposure();
    return changesIn(note.text.toString(), await this.#outdatedIn(note, newTitleOf, wouldExpose));
  }

  async #outdatedIn(source: LinkingNote, newTitleOf: NewTitleOf, wouldExpose: TitleExposure): Promise<OutdatedLink[]> {
    const steps = findTagsAndLinksIncrementally(source.text.toString());
    const contents = await runInSlices(this.#options.clock, steps, sliceMs, {});
    return (contents?.links ?? []).flatMap((link) => {
      const renamed = newTitleOf(link, source);
      return renamed === undefined || hasRemark(renamed) || wouldExpose(source.note, renamed.target)
        ? []
        : { link, renamed };
    });
  }

  async #edit({ note, text, changes }: NoteChanges): Promise<void> {
    const { documents } = this.#options;
    try {
      const splices = lateSplices(changes, text, documents.use(note).text);
      if (splices.length > 0) await documents.retag(note, [splices], commitWaitMs);
    } catch (error) {
      // A note that is deleted or full must not hold up the others.
      if (!(error instanceof ApiError)) throw error;
    }
  }
}

/** Inside a link, the marks of a remark would hide nothing from visitors and exports. */
const hasRemark = ({ title }: NewTitle): boolean => titleBeforeRemark(title) !== title;

function changesIn(text: string, links: readonly OutdatedLink[]): ChangeSet {
  const retitle = retitlerOf(text);
  return ChangeSet.of(
    links.map(({ link, renamed }) => retitle(link, renamed.title)),
    text.length,
  );
}

/** Groups the positions of `[[links]]` by their old and new spelling. Each group fits in one command. */
function replacementsIn(text: string, links: readonly OutdatedLink[]): Replacement[] {
  const titleAt = linkTitlesIn(text);
  const groups: Replacement[] = [];
  const open = new Map<string, number[]>();
  for (const { link, renamed } of links) {
    if (link.address !== undefined) continue;
    const oldTitle = link.title;
    const newTitle = titleAt(renamed.title, link.from);
    const spellings = `${oldTitle}\n${newTitle}\n${renamed.target}`;
    let places = open.get(spellings);
    if (places === undefined || places.length === limits.updatedLinks) {
      open.set(spellings, (places = []));
      groups.push({ target: renamed.target, titledIndex: renamed.index, oldTitle, newTitle, places });
    }
    places.push(link.from + 2);
  }
  return groups;
}
