/**
 * Everything that visitors may do. A method without the trait `visitors`, or a topic that is not listed here, is refused.
 */
import type { FileLine } from '../../api/attachments/images.ts';
import type { ClosedThreadLine, EventTopic } from '../../api/contract.ts';
import { methodTraits, type MethodWith, type VisitorAudience } from '../../api/method-traits.ts';
import { mayHaveRemarks, suggestsRemark, titleBeforeRemark } from '../../markdown/remarks.ts';
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { runToCompletion } from '../../notes/text/run-to-completion.ts';
import { titleKey } from '../../notes/text/tags-and-links.ts';
import { listClosedThreads } from '../../notebook/catalog/closed-thread-lines.ts';
import { ApiError, missingAttachmentError } from '../../rpc/errors.ts';
import type { Handlers } from '../../rpc/server/rpc.ts';
import type { ShareLink } from '../links/links-file.ts';
import { VisitorComments } from './visitor-comments.ts';
import type { VisitorEvents } from './visitor-events.ts';
import { VisitorFiles } from './visitor-files.ts';
import { linkTarget, listedTargetsIn } from './visitor-note-links.ts';
import type { VisitorView } from './visitor-view.ts';

const isInAudience: Readonly<Record<VisitorAudience, (link: ShareLink) => boolean>> = {
  everyone: () => true,
  // `reviewEdit` further restricts what reviewers can change.
  reviewers: ({ access }) => access !== 'read',
  writers: ({ access }) => access === 'write',
  'several-notes': ({ scope }) => scope.type === 'tag' || scope.type === 'all',
};

const visitorTopics: ReadonlySet<EventTopic> = new Set(['status', 'notes', 'document', 'presence', 'images', 'files']);

type VisitorMethod = MethodWith<'visitors'>;

const defaultHits = 20;

/** Returns the handlers of the methods that the visitor's link allows. None is shared with the member's other clients. */
export function visitorHandlers(view: VisitorView, events: VisitorEvents): Partial<Handlers> {
  const isAllowed = (method: string): boolean => {
    const audience = methodTraits[method as VisitorMethod].visitors;
    return audience !== undefined && isInAudience[audience](view.link);
  };
  return Object.fromEntries(Object.entries(allHandlers(view, events)).filter(([method]) => isAllowed(method)));
}

function allHandlers(view: VisitorView, events: VisitorEvents): Pick<Handlers, VisitorMethod> {
  const { host } = view;
  const files = new VisitorFiles();
  const listedAttachments = async <Line extends FileLine>(lines: readonly Line[]): Promise<Line[]> => {
    const names = await view.attachments();
    for (const name of names) view.listedAttachments.add(name);
    return lines.filter(({ name }) => names.has(name));
  };
  return {
    // The client, which is shared with the app, subscribes to all topics. It only gets those that visitors may have.
    subscribe: ({ topics }) => {
      events.subscribe(topics.filter((topic) => visitorTopics.has(topic)));
      return {};
    },
    status: () => host.status.now(),

    'notes.list': async ({ named }) => {
      const shared = await view.shared();
      const lines = view.parts.noteList.lines(
        ({ note, title }) =>
          shared.has(note) && (named === undefined || note === named || titleBeforeRemark(title) === named),
      );
      return { notes: await view.listed(lines) };
    },
    search: async ({ text, limit = defaultHits, operators = false, all = false }) => {
      const request = { text, limit: all ? Infinity : limit, operators, among: await view.searchedTexts() };
      const hits = await host.searches.run(() => view.parts.search.find(view, request));
      if (hits === null) return { hits };
      const lines = new Map((await view.listed(hits.map(({ line }) => line))).map((line) => [line.note, line]));
      return {
        hits: hits.flatMap((hit) => {
          const line = lines.get(hit.line.note);
          if (line === undefined) return [];
          return { ...hit, line, titleMatches: hit.titleMatches.filter(([, to]) => to <= line.title.length) };
        }),
      };
    },

    'links.targets': ({ title, note: source, at = 0 }) =>
      host.searches.run(async () => {
        if (title === undefined) return { targets: source === undefined ? [] : await listedTargetsIn(view, source) };
        const note = await linkTarget(view, title, source === undefined ? undefined : { note: source, at });
        return { targets: note === null ? [] : [{ title: titleKey(title), note }] };
      }),

    'notes.open': async ({ note }) => {
      await view.requireShared(note);
      const opening = view.open(note);
      events.opened(note);
      const state = await opening;
      // The note may have lost its tag during the first check.
      await view.requireShared(note).catch((error: unknown) => {
        view.close(note);
        throw error;
      });
      if (state === null) throw new ApiError('note-paused', 'This note is paused.');
      return state;
    },
    'notes.close': ({ note }) => {
      view.close(note);
      return {};
    },
    'notes.push': ({ updates, ...position }) =>
      host.edits.push(view, { ...position, updates: updates.map((update) => view.withPrefix(update)) }),
    'threads.closed': async ({ note }) => {
      await view.requireShared(note);
      const own = new VisitorComments(view, note);
      const threads = listClosedThreads(view.parts, note).filter(({ comments }) =>
        comments.some((each) => own.owns(each)),
      );
      const [shown] = await host.shared.redactedAmong(view.link, [note]);
      const hasLoss = view.parts.sharing.pauses.hasLoss({ visit: view.link.keys.id }, note);
      // A passage may have been closed inside a remark that has since been deleted, so only words that remain are safe.
      const remaining = hasLoss ? withoutCriticMarks(shown?.text.toString() ?? '') : null;
      const mayQuote = (passage: string): boolean =>
        shown?.isPaused === false && (remaining?.includes(passage) ?? true);
      return { threads: threads.map((thread) => redactThread(thread, mayQuote)) };
    },
    'presence.show': ({ selection }) => {
      view.show(selection);
      return { version: selection && (view.parts.notes.document(selection.note)?.version ?? null) };
    },

    'images.addPiece': async (piece) => ({ name: await host.photos.addPiece(view, piece) }),
    'images.list': async () => ({ images: await listedAttachments((await view.parts.attachments.lines()).images) }),
    'files.list': async () => ({ files: await listedAttachments((await view.parts.attachments.lines()).files) }),
    'files.read': async ({ name, offset = 0 }) => {
      const isShared = (await view.attachments([...view.openNotes])).has(name) || (await view.attachments()).has(name);
      if (!isShared) throw missingAttachmentError();
      return files.readPiece(view.parts.attachments, name, offset);
    },
  };
}

/** Omits the surrounding text, which may date from before the note was shared, and anything that quotes a remark. */
function redactThread(thread: ClosedThreadLine, mayQuote: (passage: string) => boolean): ClosedThreadLine {
  const passage = mayQuote(thread.passage) && !mayHaveRemarks(thread.passage) ? thread.passage : '';
  const comments = thread.comments.filter(({ source }) => !runToCompletion(suggestsRemark(source)));
  return { ...thread, passage, comments, prefix: '', suffix: '' };
}
