import type { ChangeSet, Extension, Text } from '@codemirror/state';
import { visitLimits } from '../../../src/api/visits/visitor.ts';
import { estimateSuggestions } from '../../../src/text/suggestions.ts';
import { sizeLimit } from '../../editor/text-limit.ts';
import { batchSize, sizeInBatch } from '../../session/batches.ts';

/** Refuses changes that are too large for the host. The inverse must fit in a call too, because undo bypasses filters. */
export function stepLimit(onRefused: () => void): Extension {
  return sizeLimit({
    allows: (changes, doc) =>
      Math.max(sizeInBatch(changes), sizeInBatch(changes.invert(doc))) <= batchSize &&
      addedSuggestions(changes, doc) <= visitLimits.updates,
    onRefused,
  });
}

function addedSuggestions(changes: ChangeSet, doc: Text): number {
  let count = 0;
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    count += estimateSuggestions(inserted.toString()) - estimateSuggestions(doc.sliceString(from, to));
  });
  return count;
}
