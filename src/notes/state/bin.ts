import { Hasher } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import { bytesOf } from './note-blocks.ts';
import type { NoteCapture } from './note-capture.ts';
import type { Note } from './note.ts';
import type { LazyHash } from './state-digest.ts';
import { limits } from '../types.ts';
import type { ApplyContext, NoteId } from '../types.ts';

/** Whether a command deletes notes permanently. */
export function erasesNotes(command: { readonly type: string } | null): boolean {
  return command?.type === 'erase-notes' || command?.type === 'empty-bin';
}

export interface Deletion {
  /** The log index of the deletion. */
  readonly index: number;
  /** The member that deleted the note. */
  readonly by: string;
  /** See `Command`. */
  readonly atMs: number;
  /** The note's size in a snapshot, which counts towards the bin's limit. */
  readonly bytes: number;
  /** See `Command`. */
  readonly moved?: true;
}

/** Returns `{ moved: true }` or an empty object, for spreading. */
export function movedFlag({ moved }: { readonly moved?: unknown }): Pick<Deletion, 'moved'> {
  return moved === true ? { moved } : {};
}

export interface BinnedNote<View = Note> {
  readonly note: View;
  readonly deletion: Deletion;
}

export interface DeletedNoteCapture {
  readonly note: NoteCapture;
  readonly deletion: Deletion;
}

/** Deleted notes with their text and history, in the order of deletion. */
export class Bin {
  readonly #notes = new Map<NoteId, BinnedNote>();
  #bytes = 0;
  #hash: Hash128 | null = null;

  get size(): number {
    return this.#notes.size;
  }

  get(id: NoteId): BinnedNote | undefined {
    return this.#notes.get(id);
  }

  /** Returns the notes, most recently deleted first. */
  notes(): BinnedNote[] {
    return [...this.#notes.values()].reverse();
  }

  hasRoomFor(note: Note): boolean {
    return this.size < limits.notes && this.#bytes + bytesOf(note.capture()) <= limits.binBytes;
  }

  add(note: Note, { index, member }: ApplyContext, deletion: Pick<Deletion, 'atMs' | 'moved'>): void {
    this.restore(note, { index, by: member, ...deletion, bytes: bytesOf(note.capture()) });
  }

  /** Only for replaying logs below feature level 8. Drops and returns the oldest notes until the bin fits, except `newest`. */
  evict(newest: Note): Note[] {
    const left: Note[] = [];
    for (const { note: oldest } of this.#notes.values()) {
      const fits = this.#bytes <= limits.binBytes && this.size <= limits.notes;
      if (fits || oldest === newest) break;
      this.remove(oldest.id);
      left.push(oldest);
    }
    return left;
  }

  /** Adds a note from a snapshot. */
  restore(note: Note, deletion: Deletion): void {
    this.#notes.set(note.id, { note, deletion });
    this.#bytes += deletion.bytes;
    this.#hash = null;
  }

  remove(id: NoteId): void {
    this.#bytes -= this.#notes.get(id)?.deletion.bytes ?? 0;
    this.#notes.delete(id);
    this.#hash = null;
  }

  captures(): DeletedNoteCapture[] {
    return Array.from(this.#notes.values(), ({ note, deletion }) => ({ note: note.capture(), deletion }));
  }

  *hashings(): Generator<LazyHash> {
    for (const { note } of this.#notes.values()) yield note.hashing();
    yield (this.#hash ??= this.#hashOfDeletions());
  }

  #hashOfDeletions(): Hash128 {
    const hasher = new Hasher().number(this.size);
    for (const { index, by, atMs, bytes, moved } of Array.from(this.#notes.values(), ({ deletion }) => deletion)) {
      hasher.number(index).text(by).number(atMs).number(bytes);
      if (moved === true) hasher.text('moved');
    }
    return hasher.finish();
  }
}
