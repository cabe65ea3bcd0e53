import type { DocumentState } from '../../../src/api/contract.ts';
import { insertion } from '../../visitors/support.ts';
import { Reader } from './reader.ts';

/** A visitor who writes. No method advances time. */
export class Writer extends Reader {
  override opensNotes = false;
  #editors = 0;

  /** Inserts text after the first occurrence of `after`, in the note as this visitor currently sees it. */
  async write(note: string, after: string, insert: string): Promise<string | null> {
    const state: DocumentState = await this.call('notes.open', { note });
    const { refused } = await this.call(
      'notes.push',
      insertion(state, state.text.indexOf(after) + after.length, insert),
    );
    return refused;
  }

  /** Inserts a text at a position, if the note still reads as `expected`. Returns true if the host accepted it. */
  async writeAt(note: string, expected: string, at: number, insert: string): Promise<boolean> {
    const state = await this.call('notes.open', { note });
    if (state.text !== expected) return false;
    // Calls may overlap, and the host would mistake one editor's second batch on the same version for a resend.
    const push = insertion(state, at, insert, `editor${this.#editors++}`);
    return (await this.call('notes.push', push)).refused === null;
  }
}
