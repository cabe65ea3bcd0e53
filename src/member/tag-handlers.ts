import type { TagProgress, TagResults } from '../api/contract.ts';
import type { ClusterParts } from './cluster/cluster-parts.ts';
import type { Client, Handlers } from './server/rpc.ts';

/** Implements the methods of `src/api/notes/tags.ts`. */
export function tagHandlers(parts: () => ClusterParts): Pick<Handlers, keyof TagResults> {
  return {
    'tags.list': async () => ({ tags: await parts().noteIndex.tags() }),
    'tags.tree': ({ withinMs = Infinity }) => parts().noteIndex.tree(withinMs),
    'tags.notes': async ({ tag }) => ({ notes: await parts().noteIndex.tagged(tag) }),
    'tags.add': ({ tag, notes }, client) => parts().tagEditor.edit({ type: 'add', tag }, notes, progressTo(client)),
    'tags.rename': ({ tag, to }, client) =>
      parts().tagEditor.edit({ type: 'rename', tag, to }, null, progressTo(client)),
    'tags.remove': ({ tag }, client) => parts().tagEditor.edit({ type: 'remove', tag }, null, progressTo(client)),
    'tags.undo': ({ change }, client) => parts().tagEditor.undo(change, progressTo(client)),
  };
}

function progressTo(client: Client): (progress: TagProgress) => void {
  return (progress) => {
    if (client.topics.has('retagging')) client.notify('retagging', progress);
  };
}
