import type { TagProgress, TagResults } from '../api/contract.ts';
import type { ClusterParts } from './cluster/cluster-parts.ts';
import { ApiError } from './errors.ts';
import type { Client, Handlers } from './server/rpc.ts';
import type { Visits } from './visitors/visits.ts';

/** Implements the methods of `src/api/notes/tags.ts`. */
export function tagHandlers(
  parts: () => ClusterParts,
  visits: Pick<Visits, 'previewRename'>,
): Pick<Handlers, keyof TagResults> {
  return {
    'tags.list': async () => ({ tags: await parts().noteIndex.tags() }),
    'tags.tree': ({ withinMs = Infinity }) => parts().noteIndex.tree(withinMs),
    'tags.notes': async ({ tag }) => ({ notes: await parts().noteIndex.tagged(tag) }),
    'tags.add': async ({ tag, notes }, client) => {
      const { tagEditor, sharing } = parts();
      const result = await tagEditor.edit({ type: 'add', tag }, notes, progressTo(client));
      // Some notes may have had the tag already, unfinished.
      await sharing.ownEdits.shareNow(notes, tag);
      return result;
    },
    'tags.rename': async ({ tag, to, shareMore = false }, client) => {
      if (!shareMore && (await visits.previewRename(tag, to)).notes.length > 0) throw sharesMoreError();
      return parts().tagEditor.edit({ type: 'rename', tag, to }, null, progressTo(client));
    },
    'tags.remove': ({ tag, notes = null }, client) =>
      parts().tagEditor.edit({ type: 'remove', tag }, notes, progressTo(client)),
    'tags.undo': ({ change }, client) => parts().tagEditor.undo(change, progressTo(client)),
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
    'A link for visitors, of this or another laptop, shares the new tag, and would then share more notes. Nothing was changed. End the link, or confirm with `shareMore`.',
  );
