/** Prints the bytes retained per edit. Needs a fresh process with `--expose-gc`. */
import { ChangeSet, Text } from '@codemirror/state';
import { LocalDocument } from '../../../src/sync/session/local-document.ts';
import { machineWithNote } from '../support/commands.ts';

// The text stays one character long, so any growth is due to the edits.
const change = (version: number): [[number, string]] => [[Math.min(version, 1), version % 2 === 0 ? 'a' : 'b']];

function committedNote(edits: number): object {
  const machine = machineWithNote();
  for (let version = 0; version < edits; version += 1) machine.edit('ann', version + 1, version, change(version));
  if (machine.notes()[0]?.version !== edits) throw new Error('an edit was rejected');
  return machine;
}

function localText(edits: number): object {
  const document = new LocalDocument('epoch', Text.empty);
  document.keepUpdates();
  for (let version = 0; version < edits; version += 1) document.edit(ChangeSet.fromJSON(change(version)));
  if (document.version !== edits) throw new Error('an edit was rejected');
  return document;
}

function bytesPerEdit(write: (edits: number) => object): number {
  const notes = 10;
  const edits = 2_000;
  const kept = [write(edits)]; // compiles the code
  const before = usedBytes();
  for (let note = 0; note < notes; note += 1) kept.push(write(edits));
  return (usedBytes() - before) / ((kept.length - 1) * edits);
}

function usedBytes(): number {
  // The second collection waits until the first one has freed its buffers.
  gc!();
  gc!();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

console.log(JSON.stringify({ committed: bytesPerEdit(committedNote), local: bytesPerEdit(localText) }));
