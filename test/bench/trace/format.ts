/** Editing traces as published in https://github.com/josephg/editing-traces. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

export interface Trace {
  readonly endContent: string;
  /** The number of authors. Omitted if there is only one. */
  readonly numAgents?: number;
  readonly txns: readonly Transaction[];
}

interface Transaction {
  /** The indexes of the transactions that this one builds on. Defaults to the previous transaction. */
  readonly parents?: readonly number[];
  readonly agent?: number;
  /** Applied one after the other. */
  readonly patches: readonly Patch[];
}

export type Patch = readonly [position: number, deleted: number, inserted: string];

export function readTrace(path: string): Trace {
  const bytes = readFileSync(path);
  const isCompressed = bytes[0] === 0x1f && bytes[1] === 0x8b;
  const trace = JSON.parse((isCompressed ? gunzipSync(bytes) : bytes).toString('utf8')) as Trace & {
    startContent?: string;
  };
  if (!Array.isArray(trace.txns) || typeof trace.endContent !== 'string' || (trace.startContent ?? '') !== '')
    throw new Error(`${path} is not an editing trace that begins with an empty text`);
  return trace;
}
