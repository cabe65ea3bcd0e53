import { ByteReader } from '../encoding/byte-reader.ts';
import { checkRecord, readRecord } from '../recent-edits/edit-record.ts';
import type { EditorProgress } from './note-capture.ts';
import type { HistoryCapture } from '../recent-edits/note-history.ts';
import { damaged } from '../encoding/snapshot-error.ts';
import { historyBlockBytes } from './state-format.ts';
import { limits } from '../types.ts';

/**
 * Reads the history of one note from a snapshot. The blocks remain packed, but each record is checked: its format, the
 * length of the text, and the numbers of its editor.
 */
export class HistoryReader {
  readonly #count: number;
  readonly #version: number;
  readonly #editors: readonly EditorProgress[];
  readonly #hasMerges: boolean;
  readonly #blocks: Uint8Array[] = [];
  /** The last edit of each editor, by editor number. */
  readonly #last = new Map<number, { readonly sequence: number; readonly version: number }>();
  #read = 0;
  #weight = 0;
  /** The length of the text after the last edit that was read. */
  #length: number | null = null;

  /** @param count the number of edits up to `version` */
  constructor(count: number, version: number, editors: readonly EditorProgress[], hasMerges: boolean) {
    this.#hasMerges = hasMerges;
    this.#count = count;
    this.#version = version;
    this.#editors = editors;
  }

  get complete(): boolean {
    return this.#read === this.#count;
  }

  /** Copies `block`. Throws a `SnapshotError`. */
  read(block: Uint8Array): void {
    const reader = new ByteReader(block);
    while (!this.complete && reader.position < historyBlockBytes && !reader.atEnd) this.#check(readRecord(reader));
    reader.end();
    if (block.length === 0 || (!this.complete && block.length < historyBlockBytes))
      throw damaged('a history block is too short');
    this.#blocks.push(block.slice());
  }

  finish(textLength: number): HistoryCapture {
    if ((this.#length ?? textLength) !== textLength) throw damaged('a history does not match its text');
    for (const { number, version } of this.#editors) {
      if (version < (this.#last.get(number)?.version ?? 0)) throw damaged('an edit is newer than its editor allows');
    }
    return {
      version: this.#version,
      packed: { blocks: this.#blocks, count: this.#count, weight: this.#weight },
      span: { edits: [], from: 0, to: 0 },
    };
  }

  #check(record: Uint8Array): void {
    const { author, sequence, lengthBefore, lengthAfter, weight } = checkRecord(record);
    this.#read += 1;
    this.#weight += weight;
    if (this.#weight > limits.historyWeight) throw damaged('a history is too heavy');
    if (lengthAfter > limits.noteLength) throw damaged('a history has a text that is too long');
    if (lengthBefore !== (this.#length ?? lengthBefore)) throw damaged('a history has a gap');
    this.#length = lengthAfter;
    const known = this.#editors[author];
    if (this.#hasMerges && sequence === 0 && known !== undefined) return;
    if (
      known === undefined ||
      sequence === 0 ||
      sequence > known.sequence ||
      sequence <= (this.#last.get(author)?.sequence ?? 0)
    )
      throw damaged('an edit does not match its editor');
    this.#last.set(author, { sequence, version: this.#version - this.#count + this.#read });
  }
}
