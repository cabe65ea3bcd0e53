/** A session's responses to windows and scripts. */
import type { ChangeDesc } from '@codemirror/state';
import { changesToJson, type WireChange } from '../../notes/text/change-json.ts';
import type { LocalUpdate, PushRefusal } from './local-document.ts';

export type PendingRanges = readonly (readonly [from: number, to: number])[];

/** A change to send to the windows. Without updates, only `pending` has changed. */
export interface DocumentChange {
  /** The local version before `updates`. */
  readonly fromVersion: number;
  readonly updates: readonly {
    readonly clientId: string;
    readonly changes: WireChange;
    readonly continues: boolean;
  }[];
  /** The uncommitted ranges of the local text after `updates`. */
  readonly pending: PendingRanges;
}

export type LocalEditResult =
  /** `isTooLong` means that some edits made the note too long, and were undone. */
  { readonly type: 'accepted'; readonly change: DocumentChange; readonly isTooLong: boolean } | LocalRefusal;

export interface LocalRefusal {
  readonly type: 'refused';
  readonly reason: PushRefusal;
  readonly message: string;
}

/** `version` is the local version after `updates`. */
export function documentChange(
  version: number,
  updates: readonly LocalUpdate[],
  pending: PendingRanges,
): DocumentChange {
  return {
    fromVersion: version - updates.length,
    updates: updates.map((update) => ({ ...update, changes: changesToJson(update.changes) })),
    pending,
  };
}

/** `uncommitted` is the change from the committed text to the local one, if any. */
export function pendingRangesOf(uncommitted: ChangeDesc | undefined): PendingRanges {
  const ranges: [number, number][] = [];
  uncommitted?.iterChangedRanges((_fromA, _toA, from, to) => {
    if (to > from) ranges.push([from, to]);
  });
  return ranges;
}

const refusalMessages: Readonly<Record<PushRefusal, string>> = {
  'stale-document':
    'The edit was made on a text that is no longer known here. Nothing was changed. Open the note again.',
  'bad-change': 'The edit does not fit the text it was made on. Nothing was changed. Open the note again.',
  'too-large':
    'The note would be longer than a million characters. Nothing was changed. Shorten it, or go on in another note.',
};

export function refusedEdit(reason: PushRefusal): LocalRefusal {
  return { type: 'refused', reason, message: refusalMessages[reason] };
}
