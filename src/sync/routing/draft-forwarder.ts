import { versionId } from '../drafts/version-id.ts';
import type { VersionWithFindings } from '../../notes/stamps/findings.ts';
import { covers } from '../../notes/stamps/version-vector.ts';
import type { EditorId, NoteId } from '../../notes/types.ts';
import type { DraftProposer } from './draft-proposer.ts';
import type { LaptopParts } from './notes-in-use.ts';
import type { Neighbourhood } from './neighbourhood.ts';

/**
 * Serves neighbours that cannot reach this laptop's leader. They receive the committed notes and do all the merging;
 * this laptop only proposes the results.
 */
export class DraftForwarder {
  readonly #parts: LaptopParts;
  readonly #neighbourhood: Neighbourhood;
  readonly #proposer: DraftProposer;
  readonly #served = new Set<EditorId>();
  readonly #changed = new Set<NoteId>();

  constructor(parts: LaptopParts, neighbourhood: Neighbourhood, proposer: DraftProposer) {
    this.#parts = parts;
    this.#neighbourhood = neighbourhood;
    this.#proposer = proposer;
  }

  serve(peer: EditorId): void {
    this.#served.add(peer);
  }

  committed(note: NoteId): void {
    if (this.#served.size === 0) return;
    this.#changed.add(note);
    this.#parts.wantsTick();
  }

  receivedVersion(from: EditorId, note: NoteId, forwarded: VersionWithFindings): void {
    const { notes } = this.#parts;
    const version = forwarded.note;
    const vector = notes.find(note)?.vector ?? null;
    if (vector !== null && !covers(version.vector, vector)) this.#send(from, note);
    else if (vector === null ? !notes.isDeleted(note) : !covers(vector, version.vector))
      this.#proposer.forward(note, forwarded);
  }

  tick(): void {
    for (const peer of this.#served) {
      if (this.#neighbourhood.hasNoLeader || !this.#neighbourhood.neighbours.hasNoLeader(peer))
        this.#served.delete(peer);
      else for (const note of this.#changed) this.#send(peer, note);
    }
    this.#changed.clear();
  }

  #send(peer: EditorId, note: NoteId): void {
    const { notes, self } = this.#parts;
    const version = notes.document(note) === null ? null : (notes.find(note)?.stamped() ?? null);
    if (version === null) return;
    this.#neighbourhood.sendVersion(peer, note, version);
    this.#neighbourhood.send(peer, { type: 'saved', note, id: versionId(version.vector), members: [self] });
  }
}
