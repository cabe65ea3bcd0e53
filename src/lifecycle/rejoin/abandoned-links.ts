import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { LinkUpdates } from '../../notebook/links/link-updates.ts';
import { uncommitted } from '../../notebook/links/note-links.ts';
import { derivedId, mechanicalSequence } from '../../notes/stamps/lines.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { applyStep } from '../../notes/stamps/steps.ts';
import { hasSeen, type VersionVector } from '../../notes/stamps/version-vector.ts';
import type { NoteId, NoteTitles } from '../../notes/types.ts';

type AbandonedLinksParts = Pick<ClusterParts, 'linkUpdates' | 'notes' | 'self'>;

/**
 * Keeps the abandoned side's new links pointing to their notes, whose titles the surviving side may have given to others.
 * They are rewritten before the merge, because afterwards nothing tells them from the links that mean those others.
 */
export class AbandonedLinks {
  readonly #surviving: AbandonedLinksParts;
  readonly #changesIn: ReturnType<LinkUpdates['forArrivingTexts']>;

  /**
   * @param titles the titles that the abandoned side showed
   * @param commonIndex the last log index that both sides share
   */
  constructor(titles: readonly NoteTitles[], commonIndex: number, surviving: AbandonedLinksParts) {
    this.#surviving = surviving;
    const merged = new Map(surviving.notes.allTitles().map((each) => [each.note, each]));
    for (const { note, titles: own, deletedIndex } of titles) {
      const theirs = merged.get(note);
      const isKnown = (title: string): boolean => theirs?.titles.some((held) => held.title === title) === true;
      const arriving = own.flatMap(({ title, index }) =>
        index > commonIndex && !isKnown(title) ? { title, index: uncommitted } : [],
      );
      if (arriving.length === 0 || surviving.notes.isPurged(note)) continue;
      merged.set(note, { note, deletedIndex, ...theirs, titles: [...(theirs?.titles ?? []), ...arriving] });
    }
    this.#changesIn = surviving.linkUpdates.forArrivingTexts(titles, [...merged.values()]);
  }

  /** Returns the draft with one more step, if any of the lines that the surviving note lacks has such a link. */
  async updated(note: NoteId, draft: StampedNote): Promise<StampedNote> {
    const { self, notes } = this.#surviving;
    const { text, runs, title, vector } = draft;
    const theirs: VersionVector = notes.find(note)?.vector ?? new Map();
    const changes = await this.#changesIn({ note, title: title.text, text }, ({ from }) => {
      const { number } = text.lineAt(from);
      return runs.slice(number - 1, number).some(({ stamp }) => !hasSeen(theirs, stamp));
    });
    if (changes.empty) return draft;
    // A second attempt after a crash must produce the same step.
    const writer = derivedId(self, note, JSON.stringify([[...vector], changes])).toString(36);
    const atMs = runs.slice().reduce((latest, { edit }) => Math.max(latest, edit?.atMs ?? 0), 0);
    return applyStep(draft, changes, { writer, step: 1 }, { editor: self, sequence: mechanicalSequence, atMs });
  }
}
