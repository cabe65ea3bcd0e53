import type { TagProgress, TagResults } from '../../api/contract.ts';
import type { ColourTagPredicate } from '../../notebook/catalog/note-index.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { Client, Handlers } from '../../rpc/server/rpc.ts';
import { previewStep } from '../../visitors/links/sharing-preview.ts';
import type { HandlerContext } from './handler-context.ts';

/** Implements the methods of `src/api/notes/tags.ts`. */
export function tagHandlers({ member: { shareLinks }, soundParts }: HandlerContext): Pick<Handlers, keyof TagResults> {
  /** A colour that a link shares always counts as a tag, so that users can see what visitors get. */
  const colourTest = (colours = true): ColourTagPredicate => {
    const shared = new Set(
      soundParts()
        .sharing.links.forTags()
        .map(({ tag }) => tag),
    );
    return (tag) => colours || shared.has(tag);
  };
  return {
    'tags.list': async ({ colours, notes }) => ({
      tags: await soundParts().noteIndex.tags(colourTest(colours), notes && new Set(notes)),
    }),
    'tags.tree': ({ withinMs = Infinity, colours }) => soundParts().noteIndex.tree(withinMs, colourTest(colours)),
    'tags.notes': async ({ tag, colours }) => {
      const { noteIndex } = soundParts();
      return { notes: await (tag === null ? noteIndex.untagged(colourTest(colours)) : noteIndex.tagged(tag)) };
    },
    'tags.add': async ({ tag, notes }, client) => {
      const { tagEditor, sharing } = soundParts();
      const result = await tagEditor.edit({ type: 'add', tag }, notes, progressTo(client));
      // Some notes may already have had the tag, but been held back as possibly unfinished.
      await sharing.ownEdits.shareNow(notes, tag);
      return result;
    },
    'tags.move': async ({ tag, to, notes, shareMore = false }, client) => {
      const { tagEditor, sharing } = soundParts();
      const step = { type: 'move-tag', tag, to, notes } as const;
      if (!shareMore && (await previewStep(soundParts(), step)).notes.length > 0) throw sharesMoreError();
      const result = await tagEditor.edit({ type: 'move', tag, to }, notes, progressTo(client));
      await sharing.ownEdits.shareNow(notes, to);
      return result;
    },
    'tags.rename': async ({ tag, to, shareMore = false }, client) => {
      if (!shareMore && (await shareLinks.previewRename(tag, to)).notes.length > 0) throw sharesMoreError();
      return soundParts().tagEditor.edit({ type: 'rename', tag, to }, null, progressTo(client));
    },
    'tags.remove': ({ tag, notes = null }, client) =>
      soundParts().tagEditor.edit({ type: 'remove', tag }, notes, progressTo(client)),
    'tags.undo': ({ change }, client) => soundParts().tagEditor.undo(change, progressTo(client)),
  };
}

function progressTo(client: Client): (progress: TagProgress) => void {
  return (progress) => {
    if (client.topics.has('retagging')) client.notify('retagging', progress);
  };
}

const sharesMoreError = (): ApiError =>
  new ApiError(
    'shares-more',
    'The new tag is shared by a visitor link on this or another laptop, so this would share more notes. Nothing was changed. Revoke the link, or confirm with `shareMore`.',
  );
