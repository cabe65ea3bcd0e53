import type { ReviewResults, SuggestionLine, SuggestionResults } from '../../api/contract.ts';
import { Hasher, hashToHex } from '../../notes/encoding/hash128.ts';
import { commentedNote, differsOnlyInComments } from '../../markdown/only-comments.ts';
import { acceptIncrementally, commentFreeNoteOf } from '../../markdown/review/acceptance.ts';
import { replySplices, threadSplices } from '../../text/comment-threads.ts';
import { withoutCriticMarks, writeComment, type NoteComment } from '../../notes/text/critic-marks.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { rangeToQuote } from '../../text/suggestion-places.ts';
import { compatibleSuggestions, linkedSuggestions, withOtherHalves } from '../../text/suggestion-sets.ts';
import {
  readRewording,
  rejectSuggestions,
  findSuggestionsIncrementally,
  writeRewording,
  type Suggestion,
} from '../../text/suggestions.ts';
import { wholeSentences } from '../../text/whole-sentences.ts';
import type { NoteId } from '../../notes/types.ts';
import { rebaseReview } from '../../word/review/review-edit.ts';
import { sliceMs } from '../../notebook/catalog/local-texts.ts';
import { requireTextHash } from '../../notebook/editing/script-edits.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { Handlers, ValidatedParams } from '../../rpc/server/rpc.ts';
import { runInSlices } from '../../system/time-slices.ts';
import type { HandlerContext } from './handler-context.ts';

/** Parsing a long note takes several event loop turns, and is retried if someone types in the meantime. */
const attempts = 5;

/** Implements the methods of `src/api/notes/suggestions.ts`, and the import of reviews. */
export function suggestionHandlers({
  member,
  soundParts,
  limitOf,
}: HandlerContext): Pick<Handlers, keyof SuggestionResults | keyof ReviewResults> {
  const sourceOf = (note: NoteId): string => soundParts().documents.use(note).text.toString();
  const newThread = (): string => member.newNoteId().slice(-6);
  const ownName = (): string => soundParts().agenda.reader().name;

  function signed(thread: string, text: string): string {
    const time = new Date(soundParts().clock.dateMs()).toISOString().replace(/\.\d+/, '');
    return writeComment({ name: ownName(), time, thread }, text);
  }

  async function edit<Result>(
    { note, committed = false, timeoutMs }: ValidatedParams<'suggestions.acceptAll'>,
    plan: (source: string) => Generator<void, { readonly splices: readonly Splice[]; readonly result: Result }>,
  ): Promise<Result & { index: number | null }> {
    for (let attempt = 1; attempt <= attempts; attempt += 1) {
      const source = sourceOf(note);
      const planned = await runInSlices(soundParts().clock, plan(source), sliceMs, {});
      if (planned === null || sourceOf(note) !== source) continue;
      const { documents } = soundParts();
      const limit = committed ? limitOf(timeoutMs) : null;
      return { ...planned.result, index: await documents.edit(note, planned.splices, limit, { intent: 'decide' }) };
    }
    throw new ApiError('busy', 'The note is changing faster than it can be read. Nothing was changed. Try again.');
  }

  function editOne(
    params: ValidatedParams<'suggestions.accept'>,
    plan: (suggestion: Suggestion, all: readonly Suggestion[]) => Splice[],
  ): Promise<{ index: number | null }> {
    return edit(params, function* (source) {
      const all = yield* suggestionsIn(source);
      return { splices: plan(named(params.suggestion, all), all), result: {} };
    });
  }

  return {
    'suggestions.list': async ({ note }) => {
      const suggestions = await runInSlices(soundParts().clock, suggestionsIn(sourceOf(note)), sliceMs, {});
      const linked = linkedSuggestions(suggestions ?? []);
      return { suggestions: Array.from(linked, ([suggestion, halves]) => lineOf(suggestion, halves)) };
    },
    'suggestions.add': ({ from: start, to: end, insert, ifTextHash, ...params }) => {
      const { text } = soundParts().documents.use(params.note);
      if (ifTextHash !== undefined) requireTextHash(text, ifTextHash);
      if (end > text.length || withoutCriticMarks(text.sliceString(start, end)) === '') throw invalidSuggestionError();
      const { from, to } = rangeToQuote(text.toString(), { from: start, to: end, insert });
      const thread = newThread();
      const passage = text.sliceString(from, to);
      const after = text.sliceString(from, start) + insert + text.sliceString(end, to);
      const words = writeRewording({ before: withoutCriticMarks(passage), after });
      if (readRewording({ text: words }) === null) throw invalidSuggestionError();
      const splices = threadSplices(from, passage, thread, signed(thread, words));
      return edit(params, function* (source) {
        if (source.slice(from, to) !== passage) throw changedPassageError();
        const marked = source.slice(0, from) + splices.map((mark) => mark.insert).join(passage) + source.slice(to);
        const added = (yield* suggestionsIn(marked)).find((each) => each.thread.key === thread);
        if (
          added?.changes.length !== 1 ||
          !(yield* differsOnlyInComments(source, marked, ({ signature }) => signature?.name === ownName()))
        )
          throw noPassageError();
        return { splices, result: { suggestion: nameOf(added) } };
      });
    },
    'suggestions.reply': (params) =>
      editOne(params, ({ thread }) =>
        replySplices(thread, signed(thread.comments[0]?.signature?.thread ?? newThread(), params.text)),
      ),
    'suggestions.accept': (params) =>
      edit(params, function* (source) {
        const { parsed, threads } = yield* commentedNote(source);
        const all = yield* findSuggestionsIncrementally(threads, source);
        const chosen = withOtherHalves([named(params.suggestion, all)], all);
        if (compatibleSuggestions(chosen).length === 0) throw changedPassageError();
        return { splices: yield* acceptIncrementally(chosen, yield* commentFreeNoteOf(parsed)), result: {} };
      }),
    'suggestions.acceptAll': (params) => {
      // A repeated attempt must not accept suggestions that arrived after the call.
      let seen: ReadonlySet<string> | undefined;
      return edit(params, function* (source) {
        const { parsed, threads } = yield* commentedNote(source);
        const all = yield* findSuggestionsIncrementally(threads, source);
        const names = (seen ??= new Set(all.map(nameOf)));
        const later = all.filter((suggestion) => !names.has(nameOf(suggestion)));
        const { accepted } = wholeSentences(all, source, new Set(later));
        const splices = yield* acceptIncrementally(accepted, yield* commentFreeNoteOf(parsed));
        return { splices, result: { accepted: accepted.length, remaining: all.length - accepted.length } };
      });
    },
    'suggestions.reject': (params) =>
      editOne(params, (suggestion, all) => rejectSuggestions(withOtherHalves([suggestion], all))),
    'reviews.plan': ({ path, text, note }, client) =>
      member.folders.planReview(client.pathOf(path, 'read'), text, note),
    'reviews.import': async ({ path, ...params }, client) => {
      const planned = sourceOf(params.note);
      const { splices: marks, ...result } = await member.folders.planReview(
        client.pathOf(path, 'read'),
        planned,
        params.note,
      );
      return await edit(params, function* (source) {
        const splices = yield* rebaseReview(planned, source, marks);
        if (splices === null)
          throw new ApiError(
            'busy',
            'The note changed while the file was being read. Nothing was imported. Try again.',
          );
        return { splices, result };
      });
    },
  };
}

function* suggestionsIn(source: string): Generator<void, Suggestion[]> {
  return yield* findSuggestionsIncrementally((yield* commentedNote(source)).threads, source);
}

function named(name: string, suggestions: readonly Suggestion[]): Suggestion {
  const suggestion = suggestions.find((each) => nameOf(each) === name);
  if (suggestion === undefined) throw unknownSuggestionError();
  return suggestion;
}

function nameOf({ thread, before, after }: Suggestion): string {
  return hashToHex(new Hasher().text(thread.key).text(before).text(after).finish()).slice(0, 16);
}

function lineOf(suggestion: Suggestion, halves: readonly Suggestion[]): SuggestionLine {
  const { thread, before, after } = suggestion;
  const [first, ...later] = thread.comments;
  const [{ from, to }] = thread.places;
  const replies = later.map((reply) => ({ ...signatureOf(reply), text: reply.text }));
  return {
    suggestion: nameOf(suggestion),
    place: [from, to],
    before,
    after,
    isOutdated: halves.some(({ changes }) => changes.length === 0),
    ...signatureOf(first),
    replies,
  };
}

function signatureOf(comment: NoteComment | undefined): Pick<SuggestionLine, 'by' | 'atMs'> {
  return { by: comment?.signature?.name ?? null, atMs: Date.parse(comment?.signature?.time ?? '') || null };
}

const unknownSuggestionError = (): ApiError =>
  new ApiError(
    'unknown-suggestion',
    'Someone has accepted, rejected or changed this suggestion. Nothing was changed. List the suggestions again.',
  );

const changedPassageError = (): ApiError =>
  new ApiError(
    'text-changed',
    'The text that this suggestion applies to has changed. Nothing was changed. Read the note again.',
  );

const invalidSuggestionError = (): ApiError =>
  new ApiError(
    'invalid-request',
    'A suggestion needs a non-empty range and a different replacement that contains no comments. Nothing was changed. To insert words, repeat a neighbouring one.',
  );

const noPassageError = (): ApiError =>
  new ApiError(
    'refused',
    'This range cannot take a comment, or already contains the new text. Nothing was changed. The range must start and end outside code, formulas, properties, tags and URLs.',
  );
