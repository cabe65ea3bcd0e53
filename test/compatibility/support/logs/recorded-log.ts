/**
 * A log written by a release's code, with the fingerprints that its state machine produced. Commands are stored as
 * bytes, so a replay does not depend on how the current version builds drafts.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { decodeCommand } from '../../../../src/replica/raft/command-codec.ts';
import { NotesState } from '../../../../src/notes/state/state-machine.ts';
import { restoreState } from '../../../../src/notes/state/state-restorer.ts';
import type { Command } from '../../../../src/notes/types.ts';
import { snapshotOf } from '../../../notes/support/snapshots.ts';

export type LogStep =
  | { readonly type: 'members'; readonly members: readonly string[]; readonly observers?: readonly string[] }
  | { readonly type: 'epoch'; readonly index: number; readonly member: string; readonly term: number }
  /** `bytes` is a Latin-1 string with one character per byte, which compresses better than Base64. */
  | { readonly type: 'command'; readonly index: number; readonly member: string; readonly bytes: string }
  | { readonly type: 'check'; readonly expected: Fingerprints };

export interface Fingerprints {
  /** A hash of the outcomes and events since the previous check. */
  readonly results: string;
  readonly digest: string;
  /** A hash of the bytes of a snapshot. */
  readonly snapshot: string;
}

/** Applies the steps of a log to the state machine of this checkout. */
export class Replay {
  state = new NotesState();
  #members: readonly string[] = [];
  #observers: readonly string[] = [];
  #results = createHash('sha256');

  apply(step: Exclude<LogStep, { type: 'check' }>): void {
    switch (step.type) {
      case 'members':
        this.#members = step.members;
        this.#observers = step.observers ?? [];
        return this.state.configured(this.#members, this.#observers);
      case 'epoch':
        return this.state.beginEpoch(step, step.term);
      case 'command': {
        const command = decodeCommand(new Uint8Array(Buffer.from(step.bytes, 'latin1'))) as Command; // a story compares no digests
        const { index, member } = step;
        this.#results.update(inRecordedWords(JSON.stringify(this.state.apply(command, { index, member }))));
      }
    }
  }

  takeFingerprints(): Fingerprints {
    const results = this.#results.digest('hex').slice(0, 16);
    this.#results = createHash('sha256');
    const snapshot = createHash('sha256').update(snapshotOf(this.state)).digest('hex').slice(0, 16);
    return { results, digest: this.state.digest(), snapshot };
  }

  /** Simulates a restart by taking a snapshot and restoring from it. */
  restart(): void {
    this.state = restoreState([snapshotOf(this.state)]);
    this.state.configured(this.#members, this.#observers);
  }
}

/** The recorded fingerprints hash the results with the API's word for a merge warning. */
function inRecordedWords(result: string): string {
  return result.replaceAll('"kind":"warning"', '"kind":"doubt"').replaceAll('"warning-settled"', '"doubt-settled"');
}

export const logExtension = '.json.br';

export function readRecordedLog(path: string): LogStep[] {
  return JSON.parse(brotliDecompressSync(readFileSync(path)).toString()) as LogStep[];
}

export function writeRecordedLog(path: string, steps: readonly LogStep[]): void {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  writeFileSync(path, brotliCompressSync(JSON.stringify(steps), { params }));
}
