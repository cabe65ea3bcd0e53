import { closeSync, fstatSync, mkdtempSync, openSync, readSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { runLimits } from '../../api/checked-run/checked-run.ts';

const gap = '\n…\n';
const emptyAtBytes = 1_000_000;

/**
 * Captures a program's stderr in a file. Two pipes are not ordered relative to each other, whereas a file is guaranteed
 * to contain all of an event's output by the time its answer arrives.
 */
export class StderrCapture {
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'raftpad-check-'));
  readonly #file = path.join(this.#folder, 'stderr');
  readonly descriptor = openSync(this.#file, 'a+');
  #position = 0;

  unreadBytes(): number {
    return fstatSync(this.descriptor).size - this.#position;
  }

  /** Keeps both ends of long output, because Go prints the error message first and Python prints it last. */
  take(): string {
    const length = this.unreadBytes();
    if (length === 0) return '';
    const start = this.#position;
    const part = Math.floor((runLimits.printsLength - gap.length) / 2);
    const text =
      length <= runLimits.printsLength
        ? this.#read(start, length)
        : this.#read(start, part) + gap + this.#read(start + length - part, part);
    this.#position += length;
    if (this.#position > emptyAtBytes) {
      truncateSync(this.#file);
      this.#position = 0;
    }
    return text.replaceAll('\r\n', '\n');
  }

  remove(): void {
    closeSync(this.descriptor);
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  }

  /** The length is negative if the program has emptied the file, as `echo >/dev/stderr` does. */
  #read(position: number, length: number): string {
    const bytes = Buffer.alloc(Math.max(length, 0));
    return bytes.toString('utf8', 0, readSync(this.descriptor, bytes, 0, bytes.length, position));
  }
}
